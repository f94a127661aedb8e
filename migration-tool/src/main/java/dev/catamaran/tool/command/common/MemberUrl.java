package dev.catamaran.tool.command.common;

import dev.catamaran.tool.live.ServerAddress;
import java.net.URI;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The address of a server, as operators write it. */
public final class MemberUrl {

    private MemberUrl() {}

    /** Reads {@code http://ip:port} or {@code ip:port}, and drops the path. */
    public static URI of(String source, CommandSpec verb) {
        // a password in the address must not reach the terminal
        String shown = source.replaceFirst("[^/]*@", "…@").replaceFirst("\\?.*", "?…");
        return parse(source)
                .map(address -> URI.create(address.root()))
                .orElseThrow(
                        () ->
                                new ParameterException(
                                        verb.commandLine(),
                                        shown
                                                + " is no address: write http://ip:port, or"
                                                + " http://[ip]:port for IPv6, and a user by"
                                                + " --from-user"));
    }

    /** An address that is copied from a browser may end in a query or a fragment. */
    static Optional<ServerAddress> parse(String source) {
        String text = source.replaceAll("^[\\h\\s\\p{Cf}]+|[\\h\\s\\p{Cf}]+$|[?#].*", "");
        return ServerAddress.parse(text.contains("://") ? text : "http://" + text);
    }
}

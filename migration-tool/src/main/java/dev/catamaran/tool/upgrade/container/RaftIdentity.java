package dev.catamaran.tool.upgrade.container;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address under which a standalone Nacos 2.x has stored its raft groups. Under any other it
 * elects no leader, so the container of the way back must claim this one.
 *
 * @param ip empty if the server goes by its host name
 */
public record RaftIdentity(Optional<String> ip) {

    /** The file names the voter in plain text. */
    private static final String VOTE =
            EnginePlatform.DATA + "/protocol/raft/naming_service_metadata/meta-data/raft_meta";

    /** Empty for a server without such groups. */
    public static Optional<RaftIdentity> read(ContainerShell shell)
            throws IOException, InterruptedException {
        ByteArrayOutputStream vote = new ByteArrayOutputStream();
        shell.run("[ ! -f %1$s ] || cat %1$s".formatted(VOTE), vote);
        String text = vote.toString(StandardCharsets.ISO_8859_1);
        Matcher voter = Pattern.compile("(\\d+(\\.\\d+){3}):\\d").matcher(text);
        Optional<String> ip = voter.find() ? Optional.of(voter.group(1)) : Optional.empty();
        return vote.size() == 0 ? Optional.empty() : Optional.of(new RaftIdentity(ip));
    }

    public Map<String, String> variables() {
        return ip.map(address -> Map.of("NACOS_SERVER_IP", address)).orElse(Map.of());
    }
}

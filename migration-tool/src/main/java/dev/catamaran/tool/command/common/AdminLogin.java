package dev.catamaran.tool.command.common;

import dev.catamaran.tool.live.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The login of the verbs that give orders. */
public final class AdminLogin {

    private static final String SIDE = "FROM";

    @Option(
            names = "--from-user",
            paramLabel = "USER",
            description =
                    "Log in as this admin; default CATAMARAN_FROM_USER. The password is taken from"
                            + " CATAMARAN_FROM_PASSWORD or --from-password-file.")
    private @Nullable String user;

    @Option(
            names = "--from-password-file",
            paramLabel = "FILE",
            description = "File with the password of --from-user, and nothing else.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with the members' admin token (catamaran.admin.token-file).")
    private @Nullable Path tokenFile;

    public Credentials credentials(CommandSpec verb) throws IOException {
        return new Passwords(SIDE, verb).credentials(user, passwordFile, System.getenv());
    }

    /** The admin token; empty if no file is named. */
    public String token(CommandSpec verb) throws IOException {
        return tokenFile == null ? "" : new Passwords(SIDE, verb).token(tokenFile);
    }
}

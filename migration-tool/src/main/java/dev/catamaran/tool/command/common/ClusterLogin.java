package dev.catamaran.tool.command.common;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.live.nacos.LiveServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The login of the verbs that ask every server of a cluster. */
public final class ClusterLogin {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    @Mixin private SourceLogin user = new SourceLogin();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "File with a token to send instead of logging in: the members'"
                            + " catamaran.admin.token-file, or an admin's access token.")
    private @Nullable Path tokenFile;

    /**
     * Logs in if a user is named.
     *
     * @param written the addresses as the operator wrote them, perhaps with a context path
     * @param servers the same without a path
     */
    public ClusterAccess access(List<String> written, List<URI> servers, CommandSpec verb)
            throws IOException {
        String context = located(servers, context(written));
        if (tokenFile != null) {
            return new ClusterAccess(context, new Passwords("FROM", verb).token(tokenFile));
        }
        Credentials credentials = user.credentials(System.getenv());
        return credentials.isNone()
                ? new ClusterAccess(context, "")
                : ClusterAccess.logIn(servers, context, credentials);
    }

    /** The context path of the first server that answers, which may be the root. */
    private static String located(List<URI> servers, String written) {
        for (URI base : servers) {
            try (LiveServer server =
                    new LiveServer(
                            new ServerAddress(base.toString(), written),
                            Credentials.NONE,
                            ANSWER_LIMIT,
                            ANSWER_LIMIT)) {
                return server.locate().context();
            } catch (IOException silent) {
                // the verb names who does not answer
            }
        }
        return written;
    }

    /** The address of a console page or of the dashboard, copied from a browser, names none. */
    private static String context(List<String> written) {
        return written.stream()
                .flatMap(text -> MemberUrl.parse(text).stream())
                .map(ServerAddress::context)
                .filter(path -> !path.matches("/(nacos|catamaran)(/.*)?"))
                .findFirst()
                .orElse(ClusterAccess.DEFAULT_CONTEXT);
    }
}

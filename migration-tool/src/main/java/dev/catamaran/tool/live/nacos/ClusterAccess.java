package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * What all servers of one cluster have in common for a caller. Shows no token.
 *
 * @param context the path before {@code /v1}
 * @param token accepted by every server of the cluster; empty without a login
 */
public record ClusterAccess(String context, String token) {

    public static final String DEFAULT_CONTEXT = "/nacos";
    public static final ClusterAccess ANONYMOUS = new ClusterAccess(DEFAULT_CONTEXT, "");

    /**
     * Logs in at the first of these servers that can do it. If none is reached there is no token,
     * and the caller finds them unreachable itself.
     *
     * @throws RefusedException if the login is refused, or no server that answers offers one
     */
    public static ClusterAccess logIn(List<URI> servers, String context, Credentials credentials)
            throws RefusedException {
        Optional<String> failure = Optional.empty();
        for (URI base : servers) {
            LiveServer server =
                    new LiveServer(new ServerAddress(base.toString(), context), credentials);
            try (server) {
                String token = server.token();
                return new ClusterAccess(server.address().context(), token);
            } catch (IOException e) {
                if (server.wasReached()) {
                    failure = Optional.of(base.getAuthority() + ": " + e.getMessage());
                }
            }
        }
        if (failure.isPresent()) {
            throw new RefusedException(
                    failure.get() + ". Members also take the admin token: --token-file");
        }
        return new ClusterAccess(context, "");
    }

    /** The refusal for a server that answered 401 or 403. */
    public RefusedException refusedBy(URI server) {
        return new RefusedException(
                server.getAuthority()
                        + (token.isEmpty()
                                ? " wants a login."
                                : " does not accept this login as an admin's.")
                        + " Name an admin by --from-user, or a file with a token by --token-file");
    }

    @Override
    public String toString() {
        return context + (token.isEmpty() ? " without a token" : " with a token");
    }
}

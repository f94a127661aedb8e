package dev.catamaran.server.relay;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The allow-list: which paths below the context path are relayed, and as what. Pure. */
public final class RelayRoutes {

    /** How a relayed call is treated. */
    public enum Kind {
        /** It changes nothing, so any server that is up may answer, and it may be repeated. */
        READ,
        LONG_POLL,
        /** It changes configuration, of which the other servers must hear. */
        CONFIG_WRITE,
        /** It changes users, roles or namespaces, which servers read from the database. */
        OTHER_WRITE,
        /** A configuration path that is not relayed. It must not be answered with 404. */
        REFUSED;

        boolean writes() {
            return this == CONFIG_WRITE || this == OTHER_WRITE;
        }
    }

    private static final List<String> CONFIG =
            List.of(
                    "/v1/cs/configs",
                    "/v1/cs/history",
                    "/v1/cs/listener",
                    "/v1/cs/health",
                    "/v2/cs/config",
                    "/v2/cs/history");

    private static final List<String> CONSOLE_API =
            List.of(
                    "/v1/auth",
                    "/v1/console/namespaces",
                    "/v2/console/namespace",
                    "/v1/console/server/announcement",
                    "/v1/console/server/guide");

    private static final Set<String> LOGINS = Set.of("/v1/auth/login", "/v1/auth/users/login");
    private static final Set<String> PAGES = Set.of("", "/", "/index.html", "/login.html");
    private static final List<String> PAGE_FOLDERS = List.of("/js", "/css", "/img", "/console-ui");

    /** The member answers these itself. */
    private static final List<String> BETWEEN_SERVERS = List.of("/v1/cs/communication");

    private RelayRoutes() {}

    /** The kind of a call; empty if the member's own routes answer it. */
    public static Optional<Kind> kind(String method, String path) {
        boolean read = method.equals("GET") || method.equals("HEAD") || method.equals("OPTIONS");
        if (isConfig(path)) {
            if (isBelow(BETWEEN_SERVERS, path)) {
                return Optional.empty();
            }
            if (!isBelow(CONFIG, path)) {
                return Optional.of(Kind.REFUSED);
            }
            if (read) {
                return Optional.of(Kind.READ);
            }
            return Optional.of(
                    path.equals("/v1/cs/configs/listener") ? Kind.LONG_POLL : Kind.CONFIG_WRITE);
        }
        if (isBelow(CONSOLE_API, path)) {
            return Optional.of(read || LOGINS.contains(path) ? Kind.READ : Kind.OTHER_WRITE);
        }
        return read && (PAGES.contains(path) || isBelow(PAGE_FOLDERS, path))
                ? Optional.of(Kind.READ)
                : Optional.empty();
    }

    static boolean isLogin(String path) {
        return LOGINS.contains(path);
    }

    static boolean isConfig(String path) {
        return path.startsWith("/v1/cs/") || path.startsWith("/v2/cs/");
    }

    private static boolean isBelow(List<String> prefixes, String path) {
        for (String prefix : prefixes) {
            if (path.startsWith(prefix)
                    && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/')) {
                return true;
            }
        }
        return false;
    }
}

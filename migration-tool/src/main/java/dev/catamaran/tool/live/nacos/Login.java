package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** A server's token: fetched when first needed, and again when it is old or was refused. */
public final class Login {

    /** Newest first; older servers do not know the newer paths (spec: jraft-groups 9.1). */
    private static final List<String> PATHS =
            List.of("/v3/auth/user/login", "/v1/auth/login", "/v1/auth/users/login");

    /** A token is renewed when less than a fifth of its life is left. */
    private static final double LIFE_USED = 0.8;

    private static final long DEFAULT_TTL_SECONDS = 18_000;

    /** What other releases issue while authentication is disabled. */
    private static final String NO_TOKEN = "AUTH_DISABLED";

    interface Sender {
        ServerReply send(ServerCall call, String token) throws IOException;
    }

    private final Supplier<Credentials> credentials;
    private final Sender sender;
    private String token = "";
    private long renewAtNanos;
    private volatile long lifetimeSeconds;
    private volatile long loggedInAtNanos;

    Login(Supplier<Credentials> credentials, Sender sender) {
        this.credentials = credentials;
        this.sender = sender;
    }

    /** A token that is good for now; empty if there is no login. */
    synchronized String token() throws IOException {
        if (credentials.get().isNone()) {
            return "";
        }
        if (token.isEmpty() || System.nanoTime() - renewAtNanos > 0) {
            logIn();
        }
        return token;
    }

    /** Logs in anew, and returns how long that token lasts; zero if the server does not tell. */
    synchronized long lifetimeSeconds() throws IOException {
        logIn();
        return lifetimeSeconds;
    }

    /**
     * The same if two logins, at least a second apart, are told the same, and else zero. With its
     * token cache on, a server tells only what is left of a token, and that falls.
     */
    long steadyLifetimeSeconds() throws IOException, InterruptedException {
        // the first of the two may be from before a change of the setting
        for (int attempt = 0; attempt < 2 && !token().isEmpty(); attempt++) {
            long earlier = lifetimeSeconds;
            TimeUnit.NANOSECONDS.sleep(
                    loggedInAtNanos + TimeUnit.SECONDS.toNanos(1) - System.nanoTime());
            if (lifetimeSeconds() == earlier) {
                return earlier;
            }
        }
        return 0;
    }

    /** Another token, after this answer refused the last one. */
    synchronized String again(ServerReply refused) throws IOException {
        if (credentials.get().isNone()) {
            throw new RefusedException(
                    refused.call()
                            + " was refused ("
                            + refused.status()
                            + "): the server wants a login. Name a user by --from-user or --to-user"
                            + " and give its password in the environment or a file, see --help");
        }
        logIn();
        return token;
    }

    /**
     * Some builds answer 500 where others answer 403; seen with 2.2.3 ({@code caused: USER;}) and
     * 2.5.0 ({@code User USER not found}), to an unknown user, and with 3.1.0 ({@code No message
     * available}), to a wrong password.
     */
    private boolean isRefusal(ServerReply reply) {
        String user = credentials.get().user();
        return reply.status() == 401
                || reply.status() == 403
                || (reply.status() == 500
                        && (reply.text().contains("user not found")
                                || reply.text().contains("unknown user")
                                || reply.text().contains("No message available")
                                || reply.text().contains("User " + user + " not found")
                                || reply.text().strip().equals("caused: " + user + ";")));
    }

    /** After a refusal only 503 counts: 3.x answers the older paths with 500. */
    private static boolean isOutage(int status, boolean refused) {
        return refused ? status == 503 : (status >= 500 && status != 501);
    }

    private void logIn() throws IOException {
        ServerReply last = null;
        boolean refused = false;
        for (String path : PATHS) {
            ServerReply reply =
                    sender.send(
                            ServerCall.of("POST", path)
                                    .with("username", credentials.get().user())
                                    .with("password", credentials.get().password()),
                            "");
            JsonNode json = reply.anyJson();
            String fresh =
                    json.path("accessToken")
                            .asString(json.path("data").path("accessToken").asString(""));
            // without authentication, Nacos 2.2.2 to 2.2.4 accept the password, and then fail on
            // their empty token
            boolean lacksToken =
                    reply.header("Authorization").map(String::strip).equals(Optional.of("Bearer"));
            if (lacksToken || (reply.isOk() && !fresh.isEmpty())) {
                token = lacksToken ? NO_TOKEN : fresh;
                long ttl = json.path("tokenTtl").asLong(DEFAULT_TTL_SECONDS);
                lifetimeSeconds = lacksToken ? 0 : ttl;
                loggedInAtNanos = System.nanoTime();
                renewAtNanos =
                        System.nanoTime() + (long) (TimeUnit.SECONDS.toNanos(ttl) * LIFE_USED);
                return;
            }
            // a member with logins on refuses every path that it does not know, so go on
            refused |= isRefusal(reply);
            last = reply;
        }
        if (last != null && isOutage(last.status(), refused)) {
            throw last.unexpected();
        }
        if (last != null && last.redirect().isPresent()) {
            throw new RefusedException("the login failed. " + last.redirect().orElseThrow());
        }
        if (refused) {
            boolean noUpstream = last != null && last.status() == 501;
            throw new RefusedException(
                    "the login of user "
                            + credentials.get().user()
                            + " was refused. Check the user and the password"
                            + (noUpstream
                                    ? ", and for a member that catamaran.config.upstream is set"
                                    : ""));
        }
        throw new RefusedException(
                "the server has no login that is known. Leave the user out if it needs none");
    }

    /** The requests that concern a server's users. */
    public static final class Accounts {
        /**
         * The administrator that the schemas before Nacos 2.4 create. Later releases use its name.
         */
        public static final Credentials STOCK = new Credentials("nacos", "nacos");

        public static final String ADMIN_ROLE = "ROLE_ADMIN";

        private static final String USERS = "/v1/auth/users";

        private Accounts() {}

        /** A login with a token, which the server verifies and returns. It needs no permission. */
        public static ServerCall presentation(ServerKind kind, String token) {
            // the route demands these parameters, and ignores them
            return ServerCall.of("POST", kind.isV3() ? "/v3/auth/user/login" : "/v1/auth/login")
                    .with("username", "-")
                    .with("password", "-")
                    .header("Authorization", "Bearer " + token);
        }

        /** Nacos 2.4 and 2.5 take this from anyone, while there is no administrator. */
        public static ServerCall firstAdministrator(String password) {
            return ServerCall.of("POST", USERS + "/admin").with("password", password);
        }

        /** For a server before 3.x. */
        public static ServerCall passwordChange(Credentials login) {
            return ServerCall.of("PUT", USERS)
                    .with("username", login.user())
                    .with("newPassword", login.password());
        }

        /** On 3.x, this route follows the clients' switch and not that of the admin API. */
        public static ServerCall oldUserList() {
            return ServerCall.of("GET", USERS)
                    .with("search", "accurate")
                    .with("username", "CATAMARAN_UPGRADE")
                    .with("pageNo", "1")
                    .with("pageSize", "1");
        }
    }
}

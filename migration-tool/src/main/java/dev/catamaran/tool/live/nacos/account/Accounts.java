package dev.catamaran.tool.live.nacos.account;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;

/** The requests that concern a server's users. */
public final class Accounts {
    /** The administrator that the schemas before Nacos 2.4 create. Later releases use its name. */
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

package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.json.JsonMapper;

/** The users of a test cluster, and a new secret for their tokens. */
final class Logins {

    static final String ADMIN = "operator";

    /** Reads and writes the default namespace. */
    static final String APPLICATION = "application";

    /** Reads the default namespace. */
    static final String READER = "reader";

    /** Reads and writes another namespace only. */
    static final String NEIGHBOUR = "neighbour";

    static final String PASSWORD = "test-password";

    /** The identity that the harness shows when it calls as a member. */
    static final Map.Entry<String, String> IDENTITY = Map.entry("serverIdentity", "security");

    /** BCrypt at its lowest cost: applications start, and so log in, about once a second. */
    private static final String PASSWORD_HASH =
            "$2a$04$abcdefghijklmnopqrstuuobFaEJANklW4I6zZpcLRbXjrME4Qa2m";

    static final String USERS_SQL =
            """
            INSERT INTO users (username, password, enabled) VALUES
              ('%1$s', '%5$s', TRUE), ('%2$s', '%5$s', TRUE),
              ('%3$s', '%5$s', TRUE), ('%4$s', '%5$s', TRUE);
            INSERT INTO roles (username, role) VALUES
              ('%1$s', 'ROLE_ADMIN'), ('%2$s', 'writers'),
              ('%3$s', 'readers'), ('%4$s', 'neighbours');
            INSERT INTO permissions (role, resource, action) VALUES
              ('writers', ':*:*', 'rw'), ('readers', ':*:*', 'r'), ('neighbours', 'other:*:*', 'rw');
            """
                    .formatted(ADMIN, APPLICATION, READER, NEIGHBOUR, PASSWORD_HASH);

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** With this length, Nacos 1.x signs with HS256 and 2.2.1 on with HS384. */
    private final byte[] secret = new byte[48];

    Logins() {
        new SecureRandom().nextBytes(secret);
    }

    /** The server with logins on; the secret stands only under the name that its version reads. */
    SuppliedServer requiredBy(SuppliedServer server) {
        String owner = server.isOf1x() ? "default" : "plugin.nacos";
        return server.setting("nacos.core.auth.enabled", "true")
                .setting("nacos.core.auth.enable.userAgentAuthWhite", "false")
                .setting("nacos.core.auth.server.identity.key", IDENTITY.getKey())
                .setting("nacos.core.auth.server.identity.value", IDENTITY.getValue())
                .setting(
                        "nacos.core.auth." + owner + ".token.secret.key",
                        Base64.getEncoder().encodeToString(secret));
    }

    /** The properties with which a Java client logs in. */
    static Map<String, String> clientSettings(String user) {
        return Map.of("username", user, "password", PASSWORD);
    }

    /** Logs in, as soon as the server knows the user. */
    static String awaitToken(NacosApi server, String user) {
        return await(user + " to log in at " + server.address())
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> token(server, user), token -> !token.isEmpty());
    }

    static String token(NacosApi server, String user) throws IOException {
        // Nacos answers a login that carries a token with that token
        try (NacosApi anonymous = new NacosApi(server.address())) {
            NacosApi.Reply reply =
                    anonymous.send("POST", "/v1/auth/users/login", clientSettings(user));
            if (!reply.isOk()) {
                throw new IOException(user + " cannot log in: " + reply.text());
            }
            return JsonMapper.shared().readTree(reply.text()).path("accessToken").asString();
        }
    }

    /** Waits until the server has read the roles and permissions. */
    static void awaitGrants(NacosApi server) {
        Map<String, String> token =
                Map.of("Authorization", "Bearer " + awaitToken(server, APPLICATION));
        await(server.address() + " to know the grants")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(
                        () ->
                                server.send(
                                        "GET",
                                        "/v1/ns/service/list",
                                        Map.of("pageNo", "1", "pageSize", "1"),
                                        token),
                        NacosApi.Reply::isOk);
    }

    /** A token under this secret, for the kinds that no server issues. */
    String sign(String user, Instant expiry) throws GeneralSecurityException {
        return sign(secret, user, expiry);
    }

    static String sign(byte[] secret, String user, Instant expiry) throws GeneralSecurityException {
        String claims = "{\"sub\":\"%s\",\"exp\":%d}".formatted(user, expiry.getEpochSecond());
        String signed =
                encode("{\"alg\":\"HS384\"}".getBytes(UTF_8))
                        + "."
                        + encode(claims.getBytes(UTF_8));
        Mac mac = Mac.getInstance("HmacSHA384");
        mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
        return signed + "." + encode(mac.doFinal(signed.getBytes(UTF_8)));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}

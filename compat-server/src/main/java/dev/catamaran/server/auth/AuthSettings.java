package dev.catamaran.server.auth;

import java.util.List;
import java.util.Optional;

/**
 * What a member checks callers against.
 *
 * @param enabled whether Nacos's logins are on
 * @param secrets the token secrets as the home has them, under the old and the new key
 * @param trustsServerAgent whether a member is known by its user agent, as up to Nacos 1.4.0
 * @param adminToken the content of {@code catamaran.admin.token-file}
 * @param ignoresNameCase whether user names match in any case, as when Nacos has its cache off and
 *     asks MySQL
 * @param isJobToken whether the admin token comes from the driver. It then closes no route that
 *     Nacos left open
 */
public record AuthSettings(
        boolean enabled,
        List<String> secrets,
        boolean trustsServerAgent,
        Optional<String> adminToken,
        boolean ignoresNameCase,
        boolean isJobToken) {

    public AuthSettings {
        secrets = List.copyOf(secrets);
    }

    /** Settings under which user names match exactly. */
    public AuthSettings(
            boolean enabled,
            List<String> secrets,
            boolean trustsServerAgent,
            Optional<String> adminToken) {
        this(enabled, secrets, trustsServerAgent, adminToken, false, false);
    }

    /** The same with the driver's admin token. */
    public AuthSettings withJobToken(String token) {
        return new AuthSettings(
                enabled, secrets, trustsServerAgent, Optional.of(token), ignoresNameCase, true);
    }

    @Override
    public String toString() {
        return "AuthSettings[enabled=" + enabled + "]";
    }
}

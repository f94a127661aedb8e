package dev.catamaran.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.settings.JobToken;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Finds out who makes a call and whether they may, for HTTP and gRPC alike. */
public final class Authenticator {

    /** The name under which the audit records a caller with the admin token. */
    public static final String ADMIN_TOKEN_USER = "admin-token";

    private static final String NO_GRANTS =
            "logins are on, and no Nacos server has given this member the roles yet; check"
                    + " catamaran.config.upstream and the server identity";

    private final AuthSettings settings;
    private final UserDirectory users;
    private final TokenVerifier tokens;
    private final PasswordCache passwords;
    private final Clock clock;

    public Authenticator(AuthSettings settings, UserDirectory users, Clock clock) {
        this.settings = settings;
        this.users = users;
        this.tokens = new TokenVerifier(settings.secrets());
        this.passwords = new PasswordCache(clock, users::passwordAge);
        this.clock = clock;
    }

    public AuthSettings settings() {
        return settings;
    }

    /** Why no caller can be checked; empty once logins are off or the grants have been copied. */
    public Optional<String> whyNotReady() {
        return settings.enabled() && users.grants().isEmpty()
                ? Optional.of(NO_GRANTS)
                : Optional.empty();
    }

    /**
     * Checks only who calls, while logins are on.
     *
     * @throws AccessDenied if the caller has no valid login
     */
    public void requireLogin(Credentials credentials) {
        if (!isAdminToken(credentials)) {
            user(credentials);
        }
    }

    /**
     * Checks a call about a service while logins are on.
     *
     * @return whether the caller may also write the service, worked out when asked
     * @throws AccessDenied if the caller may not make the call
     */
    public BooleanSupplier require(Credentials credentials, ServiceKey service, Action action) {
        if (isAdminToken(credentials)) {
            return () -> true;
        }
        String user = user(credentials);
        require(grants -> grants.allows(nameIn(grants, user), service, action));
        return () -> grants().allows(nameIn(grants(), user), service, Action.WRITE);
    }

    /**
     * Checks an operator's call.
     *
     * @return the proved name
     * @throws AccessDenied unless the caller has the admin token, or is an admin while logins are
     *     on
     */
    public String requireAdmin(Credentials credentials) {
        if (isAdminToken(credentials)) {
            return ADMIN_TOKEN_USER;
        }
        if (!settings.enabled()) {
            throw AccessDenied.because(
                    "this call needs the header 'Authorization: Bearer TOKEN' with the token in"
                            + (settings.isJobToken()
                                    ? " the driver's file " + JobToken.FILE
                                    : " catamaran.admin.token-file"));
        }
        String user = user(credentials);
        require(grants -> grants.isAdmin(nameIn(grants, user)));
        return user;
    }

    private boolean isAdminToken(Credentials credentials) {
        return settings.adminToken()
                .filter(token -> isSameSecret(token, credentials.token()))
                .isPresent();
    }

    /** Compares in a time that tells nothing about the secret. */
    public static boolean isSameSecret(String expected, String given) {
        return MessageDigest.isEqual(given.getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    private String user(Credentials credentials) {
        if (!credentials.token().isEmpty()) {
            return tokens.user(credentials.token(), clock.instant());
        }
        if (credentials.username().isBlank() || credentials.password().isBlank()) {
            throw AccessDenied.because("user not found!");
        }
        return passwords.user(
                credentials,
                () ->
                        tokens.user(
                                users.login(credentials.username(), credentials.password()),
                                clock.instant()));
    }

    private String nameIn(Grants grants, String user) {
        return settings.ignoresNameCase() ? grants.storedName(user) : user;
    }

    private void require(Predicate<Grants> allowed) {
        if (!allowed.test(grants())) {
            users.refresh();
            if (!allowed.test(grants())) {
                throw AccessDenied.because("authorization failed!");
            }
        }
    }

    private Grants grants() {
        return users.grants().orElseThrow(() -> AccessDenied.notNow(NO_GRANTS));
    }
}

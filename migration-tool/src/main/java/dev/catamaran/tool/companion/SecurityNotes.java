package dev.catamaran.tool.companion;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.security.SecurityProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a vulnerability scan would still find after the upgrade, since it keeps the settings. Pure.
 */
public final class SecurityNotes {
    /** Begins each such note. */
    public static final String PREFIX = "Security: ";

    /** The key by which the operator accepts that a restart invalidates all tokens. */
    public static final String SECRET_CHANGED = "token-secret";

    /** Nacos knows one secret at a time, and Java clients before 2.5.1 keep a refused token. */
    public static final String ROTATION =
            "do not change the token secret by a restart. Nacos would refuse applications with 403"
                    + " for up to 4.5 hours. Use catamaran upgrade secure --new-secrets.";

    /**
     * The secrets in Nacos's archives, images and manual, as they are written and Base64-encoded.
     */
    private static final List<String> PUBLISHED_SECRETS =
            List.of(
                    "SecretKey0123456789",
                    "U2VjcmV0S2V5MDEyMzQ1Njc4",
                    "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg");

    private static final String ACTUATOR = "management.endpoints.web.exposure.include";

    private static final String SECURE = "After the upgrade, run catamaran upgrade secure.";

    private SecurityNotes() {}

    private static boolean isPublishedSecret(String secret) {
        return PUBLISHED_SECRETS.stream().anyMatch(secret::startsWith);
    }

    static void removePublishedSecrets(Map<String, String> settings) {
        settings.computeIfPresent(
                CompanionSettings.SECRET,
                (key, secret) -> isPublishedSecret(secret) ? null : secret);
        if (SecurityProbe.PUBLISHED_IDENTITIES.contains(
                settings.get(CompanionSettings.IDENTITY_KEY)
                        + "="
                        + settings.get(CompanionSettings.IDENTITY_VALUE))) {
            settings.remove(CompanionSettings.IDENTITY_VALUE);
        }
    }

    /** Whether a note on a server without authentication is void, if 3.x protects its admin API. */
    public static boolean endsWithProtection(String note) {
        return note.startsWith(PREFIX)
                && note.matches(
                        ".*(is a published one|loses its login page|user agent Nacos-Server).*");
    }

    /** One note for each, with its remedy and without any secret. */
    static List<String> of(DatabaseSettings old, CompanionSettings next, boolean logins) {
        List<String> open = new ArrayList<>();
        if (!logins) {
            open.add(
                    "authentication of clients is disabled, so whoever reaches the ports can read"
                            + " and change configs and instances. Give each application a user, and"
                            + " then set nacos.core.auth.enabled=true.");
            if (old.process()
                    .flatMap(process -> MemberVersion.parse(process.version()))
                    .filter(Trait.ALWAYS_SHOWS_LOGIN_PAGE)
                    .isPresent()) {
                open.add(
                        "the console loses its login page, which Nacos shows from 2.2.2 on only"
                            + " with authentication enabled. Enable it, or put the console behind a"
                            + " proxy that asks for credentials.");
            }
        }
        if (isPublishedSecret(next.value(CompanionSettings.SECRET))) {
            open.add(
                    "the token secret is a published one, with which anyone can sign an admin's"
                            + " token. "
                            + SECURE);
            if (next.value(CompanionSettings.IDENTITY_KEY).equals(DerivedIdentity.KEY)) {
                open.add(
                        "the server identity is derived from the published token secret. "
                                + SECURE);
            }
        }
        if (SecurityProbe.PUBLISHED_IDENTITIES.contains(
                next.value(CompanionSettings.IDENTITY_KEY)
                        + "="
                        + next.value(CompanionSettings.IDENTITY_VALUE))) {
            open.add(
                    "the server identity is a published one, and a call with that header needs no"
                            + " credentials. "
                            + SECURE);
        }
        if (Boolean.parseBoolean(next.value(CompanionSettings.TRUST_AGENT))) {
            open.add("a call with the user agent Nacos-Server needs no credentials. " + SECURE);
        }
        String routes = next.carried().properties().getOrDefault(ACTUATOR, "");
        if (!routes.isEmpty()
                && !SecurityProbe.MONITORING_ROUTES.containsAll(
                        List.of(routes.split("\\s*,\\s*", -1)))) {
            open.add(
                    "the actuator routes (%s) need no credentials, and some show settings or the heap. %s"
                            .formatted(routes, SECURE));
        }
        return open.stream().map(PREFIX::concat).toList();
    }
}

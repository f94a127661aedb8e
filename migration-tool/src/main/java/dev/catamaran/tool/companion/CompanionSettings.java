package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.jdbc.SessionTimeZone;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.SettingNames;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.security.TokenSigner;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives the {@code application.properties} of a companion or of Nacos 2.x from a member's
 * settings. Pure.
 */
final class CompanionSettings {

    static final String CONTEXT_PATH = "server.servlet.contextPath";

    private static final String AUTH = "nacos.core.auth.";
    static final String SECRET = AUTH + "plugin.nacos.token.secret.key";
    static final String OLD_SECRET = AUTH + "default.token.secret.key";
    static final String EXPIRY = AUTH + "plugin.nacos.token.expire.seconds";
    static final String OLD_EXPIRY = AUTH + "default.token.expire.seconds";
    static final String IDENTITY_KEY = AUTH + "server.identity.key";
    static final String IDENTITY_VALUE = AUTH + "server.identity.value";
    static final String TRUST_AGENT = AUTH + "enable.userAgentAuthWhite";
    private static final int MIN_KEY_BYTES = 32;

    private static final Pattern ESSENTIAL =
            Pattern.compile("(db\\.pool|nacos\\.config|nacos\\.core\\.auth\\.(ldap|caching))\\..*");

    /** Keys of naming, of the cluster, and of ports and files that the node's own server holds. */
    private static final Pattern NOT_FOR_COMPANION =
            Pattern.compile(
                    "(nacos\\.(naming|istio|cmdb|core\\.member|logs)|address\\.server|management\\.server"
                        + "|logging\\.file)\\..*|server\\.(address|tomcat\\.accesslog\\.directory)");

    /** Prefixes of the distribution's keys that would tie it to another database or cluster. */
    private static final List<String> DROPPED =
            List.of(
                    "db.url",
                    "db.user",
                    "db.password",
                    "nacos.member.list",
                    "nacos.inetutils.",
                    "server.servlet.context",
                    AUTH + "default.",
                    AUTH + "server.identity.",
                    SECRET);

    private final DatabaseSettings database;
    private final NacosProperties member;
    private final String where;
    private final CarriedSettings carried;
    private final SortedMap<String, String> settings = new TreeMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * Works the settings out, and collects every obstacle on the way.
     *
     * @param where the member's home, for messages
     */
    CompanionSettings(DatabaseSettings database, String where) {
        this.database = database;
        this.member = database.properties();
        this.where = where;
        this.carried = new CarriedSettings(database);
        for (Runnable part :
                List.<Runnable>of(
                        this::requireEssentials,
                        this::copyContextPath,
                        this::copyDatabase,
                        this::copyLogin)) {
            try {
                part.run();
            } catch (NacosProperties.UnresolvedException unresolved) {
                findings.add(unreadable(where, unresolved));
            }
        }
    }

    static Finding unreadable(String where, NacosProperties.UnresolvedException unresolved) {
        return new Finding(
                "unreadable-setting",
                "in %s, %s".formatted(where, unresolved.getMessage()),
                "Write the value that the servers use into conf/application.properties.");
    }

    CarriedSettings carried() {
        return carried;
    }

    List<Finding> findings() {
        return findings;
    }

    /** A value of the database or the login, as it will be written; empty text if there is none. */
    String value(String key) {
        return settings.getOrDefault(key, "");
    }

    /**
     * The settings of a companion that do not depend on its address or home.
     *
     * @param base the distribution's own settings
     */
    SortedMap<String, String> forCompanion(Map<String, String> base) throws Refusal {
        if ((database.standalone() || database.offline()) && database.embedded()) {
            throw new Refusal(embeddedStorage().text());
        }
        SortedMap<String, String> all = forSuccessor(base);
        all.keySet().removeIf(NOT_FOR_COMPANION.asMatchPredicate());
        all.put("nacos.core.member.lookup.type", "file");
        return all;
    }

    /** The same for the Nacos 2.x that takes the member's place. */
    SortedMap<String, String> forSuccessor(Map<String, String> base) throws Refusal {
        if (!findings.isEmpty()) {
            throw new Refusal(findings.stream().map(Finding::text).collect(joining("\n")));
        }
        SortedMap<String, String> all = new TreeMap<>();
        base.forEach((key, value) -> all.put(SettingNames.LATEST.earlierName(key), value));
        all.keySet().removeIf(key -> DROPPED.stream().anyMatch(key::startsWith));

        // the distribution's access log records tokens and is never pruned
        all.put("server.tomcat.accesslog.enabled", "false");
        // from 2.3 on, Nacos would refuse long metadata and data ids beyond ASCII, which 1.x takes
        if (database.process()
                .filter(read -> Trait.CHECKS_PARAMETERS.test(read.version()))
                .isEmpty()) {
            all.putIfAbsent("nacos.core.param.check.enabled", "false");
        }
        if (database.embedded()) {
            // Derby boots within the first connection, for which later releases allow only 3 s
            all.putIfAbsent("db.pool.config.connectionTimeout", "30000");
        }
        if (database.offline()) {
            // servers that start together miss each other at first, and would then wait for 30 s
            all.putIfAbsent("nacos.core.protocol.distro.data.load.retryDelayMs", "1000");
        }
        // Nacos 2.0 turns the metrics route on inside its jar
        if (database.process()
                .filter(read -> Trait.EXPOSES_METRICS_BY_DEFAULT.test(read.version()))
                .isPresent()) {
            all.putIfAbsent("management.endpoints.web.exposure.include", "prometheus,health");
        }
        all.put("nacos.core.member.lookup.type", "file");
        Set<String> replaced =
                carried.properties().keySet().stream()
                        .map(NacosProperties::relaxed)
                        .collect(toSet());
        all.keySet().removeIf(key -> replaced.contains(NacosProperties.relaxed(key)));
        all.putAll(carried.properties());
        all.putAll(settings);
        return all;
    }

    /** Throws if a key that must never be dropped has a placeholder without a value. */
    private void requireEssentials() {
        member.keys().stream()
                .map(database.names()::earlierName)
                .filter(ESSENTIAL.asMatchPredicate())
                .forEach(member::get);
    }

    private void copyContextPath() {
        // Spring takes both spellings for one key, so an option or a variable wins in either
        String[] keys =
                Stream.of(CONTEXT_PATH, "server.servlet.context-path", "server.contextPath")
                        .filter(database::reads)
                        .sorted(Comparator.comparing(key -> !member.isOverridden(key)))
                        .toArray(String[]::new);
        boolean setEmpty = Stream.of(keys).anyMatch(key -> member.source(key).isPresent());
        String path = member.get(keys).orElse(setEmpty ? "" : "/nacos").replaceAll("^/+|/+$", "");
        settings.put(CONTEXT_PATH, "/" + path);
    }

    private void copyDatabase() {
        String platform = database.platform();
        if (platform.equals("h2")) {
            found(
                    "database-platform",
                    where
                            + " keeps its configs in H2, which the driver can neither back up nor"
                            + " convert",
                    "Move them to a server on Derby or MySQL with catamaran migrate --include"
                            + " all.");
            return;
        }
        if (!platform.equals("mysql") && !platform.equals("derby") && !database.direct()) {
            found(
                    "database-platform",
                    "the database platform of %s is %s, and only the schema of mysql can be checked"
                            .formatted(where, platform),
                    "With that platform's plugin for the target, "
                            + UpgradePolicy.OFFLINE_OFFER
                            + ".");
            return;
        }
        if (database.embedded()) {
            if (!database.standalone() && !database.offline()) {
                findings.add(embeddedStorage());
            }
            return;
        }
        String count = member.get("db.num").orElse("1");
        if (!count.matches("[1-9]\\d?")) {
            found(
                    "database-settings",
                    "db.num of %s is not a number from 1 to 99".formatted(where),
                    "Set it to the number of db.url entries.");
            return;
        }
        settings.put("spring.sql.init.platform", platform);
        settings.put("spring.datasource.platform", platform);
        settings.put("db.num", count);
        Optional<ZoneId> javaZone = JavaTimeZone.ofConfigStamps(database);
        for (int i = 0; i < Integer.parseInt(count); i++) {
            require(
                    "db.url." + i,
                    database.url(i)
                            .map(
                                    url ->
                                            platform.equals("mysql")
                                                    ? SessionTimeZone.aligned(url, javaZone)
                                                    : url));
            require("db.user." + i, database.user(i));
            settings.put("db.password." + i, database.password(i));
        }
    }

    private Finding embeddedStorage() {
        return new Finding(
                "embedded-storage",
                where
                        + " keeps its configuration in embedded Derby, which "
                        + (database.direct()
                                ? "a roll cannot take along"
                                : "a companion cannot share"),
                DatabaseSettings.embeddedRemedy(where));
    }

    /** Whether an authentication type needs a jar that Nacos does not ship. */
    static boolean isPlugin(String type) {
        return !type.equals("nacos") && !type.equals("ldap");
    }

    private void copyLogin() {
        String type = member.get(AUTH + "system.type").orElse("nacos").toLowerCase(Locale.ROOT);
        // without members, the trial's login shows whether the target has the plugin
        if (isPlugin(type) && !database.direct()) {
            found(
                    "auth-plugin",
                    "%ssystem.type of %s is %s, a plugin whose credentials members cannot check"
                            .formatted(AUTH, where, type),
                    "Change the cluster to nacos or ldap first. Or, with the target's build of the"
                            + " plugin, "
                            + UpgradePolicy.OFFLINE_OFFER
                            + ".");
        }
        boolean enabled = member.logins();
        settings.put(AUTH + "system.type", type);
        settings.put(NacosProperties.LOGINS, Boolean.toString(enabled));
        // members prove themselves by the identity pair, which anyone's user agent would bypass;
        // during a roll, the old servers may have no other proof
        settings.put(TRUST_AGENT, Boolean.toString(database.direct() && member.isOn(TRUST_AGENT)));
        database.inForce(EXPIRY, OLD_EXPIRY).ifPresent(seconds -> settings.put(EXPIRY, seconds));
        copySecret(enabled);
        Optional<String> key = member.get("catamaran.identity.key", IDENTITY_KEY);
        Optional<String> value = member.get("catamaran.identity.value", IDENTITY_VALUE);
        if (key.isPresent() && value.isPresent()) {
            settings.put(IDENTITY_KEY, key.get());
            settings.put(IDENTITY_VALUE, value.get());
        } else if (enabled && settings.containsKey(SECRET)) {
            settings.put(IDENTITY_KEY, DerivedIdentity.KEY);
            settings.put(IDENTITY_VALUE, DerivedIdentity.value(tokenKey()));
        }
    }

    private void copySecret(boolean logins) {
        List<String> secrets =
                Stream.of(SECRET, OLD_SECRET)
                        .flatMap(key -> database.inForce(key).stream())
                        .flatMap(secret -> forNextServers(secret).stream())
                        .distinct()
                        .toList();
        if (logins && secrets.isEmpty()) {
            found(
                    "token-secret",
                    "authentication is enabled in %s, but neither %s nor %s holds a key of %d bytes or more"
                            .formatted(where, OLD_SECRET, SECRET, MIN_KEY_BYTES),
                    "Set the secret with which the servers sign their tokens.");
        }
        if (logins && secrets.size() > 1) {
            found(
                    "token-secret",
                    "%s and %s differ in %s, and a companion takes one secret"
                            .formatted(SECRET, OLD_SECRET, where),
                    "Keep the one that the servers use: the first from Nacos 2.1 on, the second"
                            + " before.");
        }
        secrets.stream().findFirst().ifPresent(secret -> settings.put(SECRET, secret));
    }

    /** The key that signs tokens; empty without a secret. Nacos drops a lone last character. */
    byte[] tokenKey() {
        return TokenSigner.decode(value(SECRET));
    }

    /**
     * Nacos 2.2.1 to 2.2.4 take a secret as raw text unless it is strict Base64, and so have
     * another key than earlier and later releases. A roll that starts at or passes one gets the
     * strict form.
     */
    private Optional<String> forNextServers(String secret) {
        String version = database.process().map(ProcessSettings::version).orElse("");
        if (!Trait.MAY_ROLL_THROUGH_RAW_SECRETS.test(version)) {
            return asBase64(secret);
        }
        Optional<byte[]> key =
                Trait.TAKES_RAW_SECRETS.test(version)
                        ? Optional.of(strictly(secret))
                        : asBase64(secret).map(TokenSigner::decode);
        return key.filter(bytes -> bytes.length >= MIN_KEY_BYTES)
                .map(Base64.getEncoder()::encodeToString);
    }

    private static byte[] strictly(String secret) {
        try {
            return Base64.getDecoder().decode(secret);
        } catch (IllegalArgumentException notBase64) {
            return secret.getBytes(US_ASCII);
        }
    }

    /**
     * The secret as Nacos 2.3 and later read it; empty if it is too short. Every version ignores
     * foreign characters at the ends of Base64. Versions 2.0.4 to 2.1 take any other text as raw.
     */
    private static Optional<String> asBase64(String secret) {
        String trimmed = TokenSigner.trimmed(secret);
        if (trimmed.matches("[A-Za-z0-9+/]*")) {
            return Optional.of(secret).filter(text -> trimmed.length() * 6 / 8 >= MIN_KEY_BYTES);
        }
        return Optional.of(secret.getBytes(UTF_8))
                .filter(key -> key.length >= MIN_KEY_BYTES)
                .map(Base64.getEncoder()::encodeToString);
    }

    private void require(String key, Optional<String> value) {
        value.ifPresentOrElse(
                text -> settings.put(key, text),
                () ->
                        found(
                                "database-settings",
                                "%s is not set in %s".formatted(key, where),
                                "Set it in conf/application.properties."));
    }

    private void found(String check, String evidence, String remedy) {
        findings.add(new Finding(check, evidence, remedy));
    }
}

package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives a companion's {@code application.properties} from a member's settings. Pure. */
final class CompanionSettings {

    static final String CONTEXT_PATH = "server.servlet.contextPath";

    private static final String AUTH = "nacos.core.auth.";
    private static final String SECRET = AUTH + "plugin.nacos.token.secret.key";
    private static final String OLD_SECRET = AUTH + "default.token.secret.key";
    private static final String EXPIRY = AUTH + "plugin.nacos.token.expire.seconds";
    private static final int MIN_KEY_BYTES = 32;

    /** Prefixes of the member's keys that are copied as they are. */
    private static final List<String> COPIED =
            List.of("db.pool.", "nacos.config.", AUTH + "ldap.", AUTH + "caching.");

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

    private final NacosProperties member;
    private final String where;
    private final SortedMap<String, String> settings = new TreeMap<>();

    private CompanionSettings(NacosProperties member, String where) {
        this.member = member;
        this.where = where;
    }

    /**
     * The settings that do not depend on the companion's address or home.
     *
     * @param base the distribution's own settings
     * @param where the member's home, for messages
     */
    static SortedMap<String, String> of(
            Map<String, String> base, DatabaseSettings member, String where)
            throws CompanionRefusal {
        CompanionSettings derived = new CompanionSettings(member.properties(), where);
        derived.settings.putAll(base);
        derived.settings.keySet().removeIf(key -> DROPPED.stream().anyMatch(key::startsWith));
        derived.copyCommon();
        derived.copyDatabase(member);
        derived.copyLogin();
        return derived.settings;
    }

    private void copyCommon() {
        member.fileKeys().stream()
                .filter(key -> COPIED.stream().anyMatch(key::startsWith))
                .forEach(key -> copy(key, key));
        // a variable may set it without a line in the file, and the default purges history sooner
        copy("nacos.config.retention.days", "nacos.config.retention.days");
        String[] keys = {CONTEXT_PATH, "server.servlet.context-path", "server.contextPath"};
        boolean setEmpty = member.fileKeys().stream().anyMatch(List.of(keys)::contains);
        String path = member.get(keys).orElse(setEmpty ? "" : "/nacos").replaceAll("^/+|/+$", "");
        settings.put(CONTEXT_PATH, "/" + path);
        settings.put("nacos.core.member.lookup.type", "file");
    }

    private void copyDatabase(DatabaseSettings database) throws CompanionRefusal {
        String platform = database.platform();
        if (!platform.equals("mysql") && !platform.equals("derby")) {
            throw new CompanionRefusal(
                    ("the database platform of %s is %s, and only the schema of mysql can be"
                         + " checked. Set the companion up by hand, with that platform's plugin.")
                            .formatted(where, platform));
        }
        if (database.embedded()) {
            throw new CompanionRefusal(
                    "%s keeps its configuration in embedded Derby, which a companion cannot share. %s"
                            .formatted(where, DatabaseSettings.embeddedRemedy(where)));
        }
        String count = member.get("db.num").orElse("1");
        if (!count.matches("[1-9]\\d?")) {
            throw new CompanionRefusal(
                    ("db.num of %s is not a number from 1 to 99. Set it to the number of"
                                    + " db.url entries.")
                            .formatted(where));
        }
        settings.put("spring.sql.init.platform", "mysql");
        settings.put("spring.datasource.platform", "mysql");
        settings.put("db.num", count);
        for (int i = 0; i < Integer.parseInt(count); i++) {
            settings.put("db.url." + i, required("db.url." + i, database.url(i)));
            settings.put("db.user." + i, required("db.user." + i, database.user(i)));
            settings.put("db.password." + i, database.password(i));
        }
    }

    private void copyLogin() throws CompanionRefusal {
        String type = member.get(AUTH + "system.type").orElse("nacos").toLowerCase(Locale.ROOT);
        if (!type.equals("nacos") && !type.equals("ldap")) {
            throw new CompanionRefusal(
                    ("%ssystem.type of %s is %s, a plugin whose credentials members cannot"
                                    + " check. Change the cluster to nacos or ldap first.")
                            .formatted(AUTH, where, type));
        }
        boolean enabled = member.isOn(AUTH + "enabled");
        settings.put(AUTH + "system.type", type);
        settings.put(AUTH + "enabled", Boolean.toString(enabled));
        // members prove themselves by the identity pair, which anyone's user agent would bypass
        settings.put(AUTH + "enable.userAgentAuthWhite", "false");
        copy(EXPIRY, EXPIRY, AUTH + "default.token.expire.seconds");
        for (String part : List.of("key", "value")) {
            String key = AUTH + "server.identity." + part;
            copy(key, "catamaran.identity." + part, key);
            if (enabled && !settings.containsKey(key)) {
                throw new CompanionRefusal(
                        ("logins are on in %s, but %s is not set, so members could not call the"
                             + " companion. Set the same identity key and value on every server.")
                                .formatted(where, key));
            }
        }
        List<String> secrets =
                Stream.of(SECRET, OLD_SECRET)
                        .flatMap(
                                key ->
                                        member
                                                .get(key)
                                                .flatMap(CompanionSettings::asBase64)
                                                .stream())
                        .distinct()
                        .toList();
        if (enabled && secrets.isEmpty()) {
            throw new CompanionRefusal(
                    ("logins are on in %s, but neither %s nor %s holds a key of %d bytes or more."
                                    + " Set the secret with which the servers sign their tokens.")
                            .formatted(where, OLD_SECRET, SECRET, MIN_KEY_BYTES));
        }
        if (enabled && secrets.size() > 1) {
            throw new CompanionRefusal(
                    ("%s and %s differ in %s, and a companion takes one secret. Keep the one that"
                         + " the servers use: the first from Nacos 2.1 on, the second before.")
                            .formatted(SECRET, OLD_SECRET, where));
        }
        secrets.stream().findFirst().ifPresent(secret -> settings.put(SECRET, secret));
    }

    /**
     * The secret as Nacos 2.2 and later read it; empty if it is too short. Every version ignores
     * foreign characters at the ends of Base64. Versions 2.0.4 to 2.1 take any other text as raw.
     */
    private static Optional<String> asBase64(String secret) {
        String trimmed = secret.replaceAll("^[^A-Za-z0-9+/]+|[^A-Za-z0-9+/]+$", "");
        if (trimmed.matches("[A-Za-z0-9+/]*")) {
            return Optional.of(secret).filter(text -> trimmed.length() * 6 / 8 >= MIN_KEY_BYTES);
        }
        return Optional.of(secret.getBytes(UTF_8))
                .filter(key -> key.length >= MIN_KEY_BYTES)
                .map(Base64.getEncoder()::encodeToString);
    }

    private void copy(String to, String... from) {
        member.get(from).ifPresent(value -> settings.put(to, value));
    }

    private String required(String key, Optional<String> value) throws CompanionRefusal {
        return value.orElseThrow(
                () ->
                        new CompanionRefusal(
                                "%s is not set in %s. Set it in conf/application.properties."
                                        .formatted(key, where)));
    }
}

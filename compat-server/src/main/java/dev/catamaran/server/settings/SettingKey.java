package dev.catamaran.server.settings;

import dev.catamaran.server.member.MemberListText;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Every key an operator can set. Documented in docs/members/configuration.md. */
public enum SettingKey {
    HOME("catamaran.home", "./catamaran-home", "a directory"),
    ADDRESS("catamaran.address", "127.0.0.1:8848", MemberListText.FORM),
    LISTEN("catamaran.listen", "address", "address or all"),
    MEMBERS("catamaran.members", "", "IP:PORT,IP:PORT,..., http://HOST:PORT/PATH or dns:NAME"),
    MEMBERS_COUNT("catamaran.members.count", "", "a whole number from 1 to 999"),
    PLANNED("catamaran.planned", "", "IP:PORT,IP:PORT,... of catamaran.members"),
    JOIN("catamaran.join", "no", "yes or no"),
    LEGACY_LEADER_TIMEOUT("catamaran.legacy.leader-timeout", "5s", SettingFormats.DURATION),
    LEGACY_BEAT_INTERVAL("catamaran.legacy.beat-interval", "1s", SettingFormats.DURATION),
    LEGACY_RULES("catamaran.legacy.rules", "auto", "auto, own or shared"),
    JRAFT_ELECTION_TIMEOUT("catamaran.jraft.election-timeout", "5s", SettingFormats.DURATION),
    JRAFT_CALLERS("catamaran.jraft.callers", "members", "members or any"),
    JRAFT_TLS_KEYS("catamaran.jraft.tls.keys", "", "a PKCS12 file"),
    JRAFT_TLS_PASSWORD("catamaran.jraft.tls.password-file", "", "a file"),
    WRITE_HOLD("catamaran.write.hold", "2s", SettingFormats.DURATION),
    FENCE_LIMIT("catamaran.fence.limit", "5s", SettingFormats.DURATION),
    FULL_PASS_INTERVAL("catamaran.mirror.full-pass-interval", "60s", SettingFormats.DURATION),
    REPORT_INTERVAL("catamaran.report.interval", "2s", SettingFormats.DURATION),
    HEALTH_CHECKS("catamaran.health-checks", "auto", "auto, all or off"),
    PUSH_NETWORKS("catamaran.push.networks", "", "IPv4 networks, like 10.0.0.0/8,192.168.1.0/24"),
    EMPTY_SERVICES("catamaran.empty-services", "keep", "keep or remove"),
    CONFIG_GROUP("catamaran.config-group", "keep", "keep or give-up"),
    CONFIG_UPSTREAM(
            "catamaran.config.upstream",
            "",
            "http://HOST:PORT[/CONTEXT-PATH], several separated by commas"),
    ADMIN_TOKEN_FILE("catamaran.admin.token-file", "", "a file"),
    IDENTITY_KEY("catamaran.identity.key", "", "a header name"),
    IDENTITY_VALUE("catamaran.identity.value", "", "a secret text"),
    UPGRADE_POLICY("catamaran.upgrade.policy", "operator", "auto or operator"),
    DOWNGRADE_POLICY("catamaran.downgrade.policy", "operator", "auto, operator or never"),
    TARGET_VERSION("catamaran.target-version", "", "a version of Catamaran, like 0.1.0");

    private final String key;
    private final String fallback;
    private final String form;

    SettingKey(String key, String fallback, String form) {
        this.key = key;
        this.fallback = fallback;
        this.form = form;
    }

    /** The key as it is written in files and after {@code --set}. */
    public String key() {
        return key;
    }

    /** The value used when nothing says otherwise; empty when there is none. */
    String fallback() {
        return fallback;
    }

    /** What a value looks like, for messages. */
    String form() {
        return form;
    }

    /** The environment variable that sets it. */
    String variable() {
        return key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    static Optional<SettingKey> ofKey(String text) {
        return Arrays.stream(values()).filter(known -> known.key.equals(text)).findFirst();
    }

    static Optional<SettingKey> ofVariable(String text) {
        return Arrays.stream(values()).filter(known -> known.variable().equals(text)).findFirst();
    }

    static List<String> keys() {
        return Arrays.stream(values()).map(SettingKey::key).toList();
    }

    static List<String> variables() {
        return Arrays.stream(values()).map(SettingKey::variable).toList();
    }
}

package dev.catamaran.tool.companion;

import static java.util.Map.entry;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.Setting.Fate;
import dev.catamaran.tool.release.SettingNames;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Decides for each key and variable of a 1.x server whether the companion and Nacos 2.x get it. An
 * unknown key is carried. {@link CompanionSettings} writes the database and the login. Pure.
 */
final class CarriedSettings {

    private static final String AUTH = "nacos.core.auth.";
    private static final String HEADER_SIZE = "server.max-http-header-size";
    private static final String FORWARD_HEADERS = "server.use-forward-headers";

    /** Old and new name of the keys that Spring Boot renamed between 2.1 and 2.7. */
    private static final Map<String, String> RENAMED =
            Map.ofEntries(
                    tomcat("max-http-post-size", "max-http-form-post-size"),
                    tomcat("max-threads", "threads.max"),
                    tomcat("min-spare-threads", "threads.min-spare"),
                    tomcat("internal-proxies", "remoteip.internal-proxies"),
                    tomcat("protocol-header", "remoteip.protocol-header"),
                    tomcat("protocol-header-https-value", "remoteip.protocol-header-https-value"),
                    tomcat("remote-ip-header", "remoteip.remote-ip-header"),
                    tomcat("host-header", "remoteip.host-header"),
                    tomcat("port-header", "remoteip.port-header"),
                    entry("server.connection-timeout", "server.tomcat.connection-timeout"),
                    entry(FORWARD_HEADERS, "server.forward-headers-strategy"),
                    entry("spring.http.encoding.charset", "server.servlet.encoding.charset"),
                    entry("spring.http.encoding.enabled", "server.servlet.encoding.enabled"),
                    entry("spring.http.encoding.force", "server.servlet.encoding.force"),
                    entry("logging.file", "logging.file.name"),
                    entry("logging.path", "logging.file.path"));

    /** Keys that a variable may set without a line in any file. */
    private static final List<String> WELL_KNOWN =
            List.of(
                    "server.port",
                    "server.address",
                    "server.servlet.context-path",
                    "server.tomcat.accesslog.enabled",
                    "server.tomcat.max-http-form-post-size",
                    "server.tomcat.max-connections",
                    "management.server.port",
                    "management.endpoints.web.exposure.include",
                    "nacos.config.retention.days",
                    SuccessorSettings.APPLY_STORED_SWITCHES,
                    "nacos.naming.expireInstance",
                    "nacos.core.member.lookup.type",
                    "nacos.core.param.check.enabled",
                    "address.server.domain",
                    "address.server.port",
                    "address.server.url",
                    "spring.datasource.platform",
                    NacosProperties.LOGINS,
                    AUTH + "system.type",
                    AUTH + "enable.userAgentAuthWhite",
                    AUTH + "server.identity.key",
                    AUTH + "server.identity.value",
                    CompanionSettings.OLD_SECRET,
                    CompanionSettings.OLD_EXPIRY);

    /** Keys that {@link CompanionSettings} writes in its own form. */
    private static final Pattern REWRITTEN =
            Pattern.compile(
                    "db\\.(num|url|user|password)(\\.\\d+|\\[\\d+])?|spring\\.(datasource|sql\\.init)\\.platform"
                        + "|server\\.(servlet\\.)?context-?[pP]ath|nacos\\.core\\.auth\\.(enabled|system\\.type"
                        + "|server\\.identity\\..*|plugin\\.nacos\\.token\\.(secret\\.key|expire\\.seconds))");

    /** Keys that the next servers do without, and why. */
    private static final List<Map.Entry<String, String>> UNNECESSARY =
            List.of(
                    entry(
                            "server\\.port|nacos\\.(server\\.ip|inetutils\\..*|preferHostnameOverIp)",
                            "each server is given its address"),
                    entry("nacos\\.member\\.list", "the member list is in conf/cluster.conf"),
                    entry(
                            "nacos\\.(home|standalone)|embeddedStorage|loader\\.path|logging\\.config"
                                + "|java\\.ext\\.dirs|user\\.dir|server\\.tomcat\\.basedir"
                                + "|spring\\.(config|profiles)\\..*",
                            "each server is started with its own folders and files"),
                    entry(
                            "nacos\\.core\\.auth\\.enable\\.userAgentAuthWhite",
                            "servers know each other by an identity, not by the user agent"),
                    entry(
                            "nacos\\.naming\\.(empty-service\\..*|distro\\..*|use-new-raft\\..*)",
                            "the target does not need this key"),
                    entry(
                            "nacos\\.naming\\.data\\.warmup",
                            "Nacos 2.x is told to load its data before it answers"),
                    entry(
                            "server\\.ssl\\..*|tls\\..*|nacos\\.remote\\.\\w+\\.rpc\\.tls\\..*",
                            "an upgrade through members works only without TLS"),
                    entry("catamaran\\..*", "only members read it"));

    /**
     * Keys that Spring resolves, and that the driver sets in the file for a trial, a restart or
     * {@code upgrade secure}. An option would override that.
     */
    private static final Pattern SET_BY_DRIVER =
            Pattern.compile(
                    "server\\.(address|tomcat\\.accesslog\\..*)|address\\.server\\..*|management\\..*"
                        + "|nacos\\.(core\\.(auth|member|api)|console|server|istio|ai|extension\\.ai)\\..*"
                        + "|nacos\\.(naming\\.(client\\.expired|clean\\.expired-metadata)|config\\.(gray|namespace))\\..*");

    /** Keys that Spring may resolve, so that a {@code -D} option goes into the file too. */
    private static final Pattern SPRING_KEY =
            Pattern.compile(
                    "(nacos(?!\\.watch-file\\.)|server|spring|db|management|logging|address)\\..*");

    private static final Pattern SETTING_VARIABLE =
            Pattern.compile(
                    "(SERVER_TOMCAT|MANAGEMENT|LOGGING_LEVEL|DB_POOL"
                            + "|NACOS_(CORE|NAMING|CONFIG|CMDB|ISTIO))_\\w+");

    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i).*(pass|pwd|secret|token|credential|key$|identity).*");

    /** What a start script can pass on unquoted; a URL with a login does not match. */
    private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w./:,+|%-]*");

    private final NacosProperties member;
    private final boolean direct;
    private final boolean nacos1;
    private final List<Setting> fates = new ArrayList<>();
    private final SortedMap<String, String> properties = new TreeMap<>();
    private final List<String> options = new ArrayList<>();
    private final SortedMap<String, String> variables = new TreeMap<>();

    /**
     * Decides for all settings.
     *
     * @param database the settings of the old server
     */
    CarriedSettings(DatabaseSettings database) {
        this.member = database.properties();
        this.direct = database.direct();
        this.nacos1 = !direct || database.nacos1();
        Map<String, String> environment =
                database.process().map(ProcessSettings::environment).orElse(Map.of());
        SettingNames names = database.names();
        Set<String> keys = new TreeSet<>(member.keys().stream().map(names::earlierName).toList());
        keys.addAll(WELL_KNOWN);
        keys.addAll(RENAMED.keySet());
        for (String key : keys) {
            member.source(key)
                    .ifPresent(
                            source ->
                                    fates.add(
                                            database.reads(key) || !key.matches("[a-zA-Z.]+")
                                                    ? decide(key, source)
                                                    : Setting.unnecessary(
                                                            key,
                                                            source,
                                                            "the earlier release does not read"
                                                                    + " it")));
        }
        if (database.process()
                .flatMap(read -> MemberVersion.parse(read.version()))
                .filter(Trait.NACOS_3)
                .isPresent()) {
            Nacos3Settings.keepAccess(properties, member);
        }
        if (database.offline() && database.embedded()) {
            // a cluster's server uses Derby only with this option, which -p embedded stands for
            options.add("-DembeddedStorage=true");
        }
        Set<String> used = member.usedVariables(keys.toArray(String[]::new));
        new TreeMap<>(environment)
                .forEach(
                        (name, value) -> {
                            if (!used.contains(name) && SETTING_VARIABLE.matcher(name).matches()) {
                                fates.add(carryVariable(name, value));
                            }
                        });
    }

    List<Setting> fates() {
        return fates;
    }

    /** The entries for {@code application.properties}. */
    SortedMap<String, String> properties() {
        return properties;
    }

    /** The {@code -D} options. No secrets. */
    List<String> options() {
        return options;
    }

    /** The variables whose key cannot be told from their name. No secrets. */
    SortedMap<String, String> variables() {
        return variables;
    }

    private static Map.Entry<String, String> tomcat(String from, String to) {
        return entry("server.tomcat." + from, "server.tomcat." + to);
    }

    private Setting decide(String key, String source) {
        if (!key.matches("[\\w.\\[\\]/$-]+")) {
            // a mistyped separator leaves the value, perhaps a secret, in the key
            String start = key.replaceFirst("(?s)[^\\w.-].*", "");
            return Setting.unnecessary(start + "...", source, "this is no key that Nacos reads");
        }
        if (REWRITTEN.matcher(key).matches()
                || (direct && key.equals(CompanionSettings.TRUST_AGENT))) {
            return Setting.carried(key, source, "");
        }
        if (key.equals(CompanionSettings.OLD_SECRET)) {
            return renamed(key, source, CompanionSettings.SECRET);
        }
        if (key.equals(CompanionSettings.OLD_EXPIRY)) {
            return renamed(key, source, CompanionSettings.EXPIRY);
        }
        Optional<String> value;
        try {
            value = member.get(key);
        } catch (NacosProperties.UnresolvedException unresolved) {
            return Setting.lost(key, source, "a placeholder in its value cannot be filled in");
        }
        Optional<String> loss = value.flatMap(text -> loss(key, text));
        for (Map.Entry<String, String> rule : UNNECESSARY) {
            boolean keepsTls = direct && key.startsWith("nacos.remote.");
            if (loss.isEmpty() && key.matches(rule.getKey()) && !keepsTls) {
                return Setting.unnecessary(key, source, rule.getValue());
            }
        }
        if (value.isEmpty() && !source.startsWith("-D")) {
            // such a line may be the second half of a wrapped secret
            return Setting.unnecessary(
                    key.contains(".") ? key : "(a line without a key)", source, "it has no value");
        }
        if (loss.isPresent() && !key.matches("(nacos\\.(naming|istio)|management)\\..*")) {
            return Setting.lost(key, source, loss.get());
        }
        Setting carried = carry(key, source, value.orElse(""));
        return loss.map(effect -> Setting.lost(key, source, effect)).orElse(carried);
    }

    /** How behaviour changes although, or because, this value was set. */
    private Optional<String> loss(String key, String value) {
        boolean on = member.isOn(key);
        if (key.equals("nacos.naming.expireInstance") && !on && !direct) {
            return Optional.of("members expire silent instances; only Nacos 2.x gets this key");
        }
        if (key.equals("nacos.naming.empty-service.auto-clean") && !on && nacos1) {
            return Optional.of(SettingsReport.REMOVES_EMPTY_SERVICES);
        }
        if (key.equals("nacos.istio.mcp.server.enabled") && on && !direct) {
            return Optional.of("members do not feed Istio; only Nacos 2.x gets this key");
        }
        if (key.equals("management.server.port") && !direct) {
            return Optional.of(
                    "members serve metrics on the HTTP port; only Nacos 2.x gets this key");
        }
        if (key.equals("nacos.deployment.type") && !value.equals("merged")) {
            return Optional.of("the next server runs with its console");
        }
        if (key.equals(DatabaseSettings.FUNCTION_MODE) && DatabaseSettings.omitsModule(value)) {
            return Optional.of("the next servers serve both naming and configuration");
        }
        if (key.equals(HEADER_SIZE)
                && value.matches("\\d{1,18}")
                && Long.parseLong(value) > Distribution.HEADER_BYTES) {
            return Optional.of("the start script of Nacos 2.x limits URL and headers to 512 KB");
        }
        if (key.startsWith("com.sun.management.")) {
            return Optional.of("remote JMX is off, since servers on one node would share its port");
        }
        return Optional.empty();
    }

    private Setting carry(String key, String source, String value) {
        for (Map.Entry<String, String> name : RENAMED.entrySet()) {
            if (NacosProperties.relaxed(name.getKey()).equals(NacosProperties.relaxed(key))) {
                if (member.source(name.getValue()).isPresent()) {
                    return Setting.unnecessary(key, source, name.getValue() + " is set too");
                }
                String strategy = member.isOn(key) ? "native" : "none";
                properties.put(
                        name.getValue(), name.getKey().equals(FORWARD_HEADERS) ? strategy : value);
                return renamed(key, source, name.getValue());
            }
        }
        boolean inFile = !source.startsWith("-D") || SPRING_KEY.matcher(key).matches();
        // Nacos reads some of its keys only from the JVM's options
        boolean asOption =
                source.startsWith("-D")
                        && !SET_BY_DRIVER.matcher(key).matches()
                        && !SECRET_NAME.matcher(key).matches()
                        && PLAIN_VALUE.matcher(value).matches();
        if (inFile) {
            properties.put(key, value);
        }
        if (asOption) {
            options.add("-D" + key + "=" + value);
        }
        return inFile || asOption
                ? Setting.carried(key, source, asOption ? "as a -D option" : "")
                : Setting.lost(
                        key,
                        source,
                        "it may hold a secret or needs quoting, so it is put on no command line");
    }

    private Setting carryVariable(String name, String value) {
        if (SECRET_NAME.matcher(name).matches() || value.contains("@")) {
            String key = name.toLowerCase(Locale.ROOT).replace('_', '.');
            properties.put(key, value);
            return renamed(name, "variable " + name, key);
        }
        variables.put(name, value);
        return Setting.carried(name, "variable " + name, "as a variable");
    }

    private static Setting renamed(String key, String source, String to) {
        return new Setting(key, source, Fate.RENAMED, "now " + to, false);
    }
}

package dev.catamaran.tool.companion;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.SettingNames;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The variables that give the official image of Nacos 2.x the settings of a 1.x container. They are
 * laid over that container's own, and hold secrets. Pure.
 *
 * <p>The image no longer reads {@code custom.properties}, and has variables for only a few keys. So
 * all settings go into {@code SPRING_APPLICATION_JSON}, which also beats a mounted file of 1.x.
 * Where the image has a variable for a key, the JSON refers to it, so that changing it still works.
 */
public final class ImageVariables {

    /** The start script of 3.x demands these variables, and prints their values to the log. */
    public static final List<String> TRACED =
            List.of("NACOS_AUTH_TOKEN", "NACOS_AUTH_IDENTITY_KEY", "NACOS_AUTH_IDENTITY_VALUE");

    /** Begins the name of the variable that has the real value of a {@link #TRACED} one. */
    public static final String PRIVATE = "PRIVATE_";

    /** The value of a traced variable. Nacos would refuse it as a token secret. */
    public static final String PLACEHOLDER = "unused";

    private static final String AUTH = "nacos.core.auth.";
    private static final String BASE_DIR = "server.tomcat.basedir";
    private static final String PLATFORM = "spring.datasource.platform";
    private static final String EXPOSED_ROUTES = "management.endpoints.web.exposure.include";
    private static final String LOOPBACK = "127.0.0.1";

    private static final Map<String, String> VARIABLE_OF_KEY =
            Map.ofEntries(
                    Map.entry("server.port", "NACOS_APPLICATION_PORT"),
                    Map.entry(Nacos3Settings.PORT, "NACOS_APPLICATION_PORT"),
                    Map.entry("spring.sql.init.platform", "SPRING_DATASOURCE_PLATFORM"),
                    Map.entry("db.user.0", "MYSQL_SERVICE_USER"),
                    Map.entry("db.password.0", "MYSQL_SERVICE_PASSWORD"),
                    Map.entry(NacosProperties.LOGINS, "NACOS_AUTH_ENABLE"),
                    Map.entry(AUTH + "caching.enabled", "NACOS_AUTH_CACHE_ENABLE"),
                    Map.entry(
                            CompanionSettings.TRUST_AGENT,
                            "NACOS_AUTH_USER_AGENT_AUTH_WHITE_ENABLE"),
                    Map.entry("server.tomcat.accesslog.enabled", "TOMCAT_ACCESSLOG_ENABLED"),
                    Map.entry(AUTH + "system.type", "NACOS_AUTH_SYSTEM_TYPE"),
                    Map.entry(CompanionSettings.SECRET, "NACOS_AUTH_TOKEN"),
                    Map.entry(CompanionSettings.EXPIRY, "NACOS_AUTH_TOKEN_EXPIRE_SECONDS"),
                    Map.entry(CompanionSettings.IDENTITY_KEY, "NACOS_AUTH_IDENTITY_KEY"),
                    Map.entry(CompanionSettings.IDENTITY_VALUE, "NACOS_AUTH_IDENTITY_VALUE"));

    private static final Pattern SIMPLE_URL =
            Pattern.compile("jdbc:mysql://([\\w.-]+):(\\d+)/([^?]+)\\?(.+)");
    private static final List<String> URL_PARTS =
            List.of(
                    "MYSQL_SERVICE_HOST",
                    "MYSQL_SERVICE_PORT",
                    "MYSQL_SERVICE_DB_NAME",
                    "MYSQL_SERVICE_DB_PARAM");

    /** The images have different defaults for these, so the values in use are written out. */
    private static final Map<String, String> VARIABLE_OF_FLAG =
            Map.of(
                    "-Xms", "JVM_XMS",
                    "-Xmx", "JVM_XMX",
                    "-Xmn", "JVM_XMN",
                    "-XX:MetaspaceSize=", "JVM_MS",
                    "-XX:MaxMetaspaceSize=", "JVM_MMS");

    private final ProcessSettings process;
    private final NacosProperties old;
    private final CompanionSettings derived;
    private final MountedSettings mounted;
    private final SettingNames names;
    private final String release;
    private final boolean nacos3;
    private final boolean ignoresStoredSwitches;
    private final boolean standalone;
    private final Optional<String> seed;

    public ImageVariables(ProcessSettings process) {
        this(process, "2.x", Optional.empty(), List.of());
    }

    /** For the image of this release, in a container with these mount points. */
    public ImageVariables(
            ProcessSettings process, String release, Optional<String> seed, List<String> mounts) {
        this.mounted = new MountedSettings(process, mounts);
        this.seed = seed;
        this.release = release;
        this.names =
                MemberVersion.parse(release).map(SettingNames::of).orElse(SettingNames.EARLIEST);
        this.nacos3 = MemberVersion.parse(release).filter(Trait.NACOS_3).isPresent();
        this.ignoresStoredSwitches =
                MemberVersion.parse(release).filter(Trait.IGNORES_STORED_SWITCHES).isPresent();
        this.standalone = DatabaseSettings.of(process).standalone();
        this.process = process;
        this.old = DatabaseSettings.of(process).properties();
        this.derived = new CompanionSettings(DatabaseSettings.of(process), "the container");
    }

    /** The path before {@code /v1}; a slash alone for the root. */
    public String contextPath() {
        return derived.value(CompanionSettings.CONTEXT_PATH);
    }

    /** For Catamaran's image, which takes everything else from the saved settings. */
    public Map<String, String> member() {
        int heapMb = process.command().heapMb();
        return heapMb == 0 ? Map.of() : Map.of("JVM_XMX", heapMb + "m");
    }

    /** For the Nacos 2.x that takes the container's place. It finds its address as 1.x did. */
    public Map<String, String> nacos2() throws Refusal {
        SortedMap<String, String> settings = derived.forSuccessor(Map.of());
        old.keys().stream()
                .filter(key -> key.startsWith("nacos.inetutils."))
                .forEach(key -> old.get(key).ifPresent(value -> settings.put(key, value)));
        // it then answers no HTTP list before it has loaded the instances
        settings.put("nacos.naming.data.warmup", "true");
        if (ignoresStoredSwitches) {
            settings.put(SuccessorSettings.APPLY_STORED_SWITCHES, "true");
        }
        if (standalone) {
            SuccessorSettings.moveRules(settings);
        } else {
            settings.put(SuccessorSettings.PEER_LOG_LEVEL, "OFF");
        }
        SortedMap<String, String> variables = variables(settings, true, false);
        if (standalone) {
            variables.put("NACOS_SERVER_IP", SuccessorSettings.STANDALONE_IP);
        }
        return variables;
    }

    /** What the operator must know about mounted files, given the result of {@link #nacos2}. */
    public Optional<String> mountedFilesNote(Map<String, String> nacos2) {
        String json = nacos2.getOrDefault("SPRING_APPLICATION_JSON", "{}");
        return mounted.note(
                JsonMapper.shared()
                        .readValue(json, new TypeReference<TreeMap<String, String>>() {}));
    }

    /** The variables of a companion or a trial that listens at another port than the node. */
    public static Map<String, String> atPort(Map<String, String> variables, int port) {
        Map<String, String> moved = new TreeMap<>(variables);
        moved.put("NACOS_APPLICATION_PORT", Integer.toString(port));
        moved.put("NACOS_SERVERS", LOOPBACK + ":" + port);
        return moved;
    }

    /** For a Nacos 2.x in config mode that is a cluster of itself. */
    public Map<String, String> companion() throws Refusal {
        SortedMap<String, String> settings = derived.forCompanion(Map.of());
        // it holds the long polls of the whole cluster
        settings.merge(
                "server.tomcat.max-connections",
                "100000",
                (own, least) -> own.matches("[1-9]\\d{5,}") ? own : least);
        SortedMap<String, String> variables = alone(settings, false);
        variables.put("FUNCTION_MODE", "config");
        variables.putAll(Map.of("JVM_XMS", "512m", "JVM_XMX", "1g", "JVM_XMN", "256m"));
        return variables;
    }

    /** For a trial start of {@link #nacos2} as a cluster of itself. */
    public Map<String, String> trial() throws Refusal {
        SortedMap<String, String> settings = derived.forSuccessor(Map.of());
        // with a warm-up it would wait for ever for a peer to load instances from
        settings.put("nacos.naming.data.warmup", "false");
        settings.putAll(Nacos3Settings.forTrial(nacos3, DatabaseSettings.of(process).embedded()));
        // on the host's network, the running server holds these ports
        Nacos3Settings.extraPorts(key -> settings.get(key)).forEach(key -> settings.put(key, "0"));
        // its own Derby is empty, and so has no user
        boolean isOpen =
                DatabaseSettings.of(process).embedded()
                        && !CompanionSettings.isPlugin(derived.value(AUTH + "system.type"));
        if (isOpen) {
            settings.put(NacosProperties.LOGINS, "false");
        }
        SortedMap<String, String> variables = alone(settings, isOpen);
        if (TrialHeapFlags.fitsIn(process.command().heapMb())) {
            variables.putAll(
                    Map.of(
                            "JVM_XMS",
                            TrialHeapFlags.INITIAL_MB + "m",
                            "JVM_XMN",
                            TrialHeapFlags.YOUNG_MB + "m"));
        }
        return variables;
    }

    private SortedMap<String, String> alone(SortedMap<String, String> settings, boolean isOpen) {
        settings.remove("server.address");
        settings.put("nacos.core.member.lookup.type", "file");
        SortedMap<String, String> variables = variables(settings, false, isOpen);
        variables.put("NACOS_SERVER_IP", LOOPBACK);
        variables.put("NACOS_SERVERS", LOOPBACK + ":" + port());
        variables.put("MEMBER_LIST", "");
        return variables;
    }

    /**
     * Whether the next container gets this key of 1.x and 2.x from the operator's files or
     * variables.
     */
    private boolean staysSet(String key) {
        return mounted.has(key)
                || process.command().options().containsKey(key)
                || process.environment().keySet().stream()
                        .map(NacosProperties::relaxed)
                        .anyMatch(NacosProperties.relaxed(key)::equals);
    }

    private String port() {
        return old.get("server.port").orElse(Integer.toString(Member.DEFAULT_PORT));
    }

    /** Only the container that takes the old one's place is sure to have all its mounts. */
    private SortedMap<String, String> variables(
            SortedMap<String, String> settings, boolean hasAllMounts, boolean isOpen) {
        SortedMap<String, String> variables = new TreeMap<>(derived.carried().variables());
        settings.put("server.port", port());
        // a mounted file of an earlier release stays in force, and has an empty value that later
        // ones refuse
        if (old.source(BASE_DIR).isPresent() && old.get(BASE_DIR).isEmpty()) {
            settings.put(BASE_DIR, "file:.");
        }
        for (String key : List.of(PLATFORM, "spring.sql.init.platform")) {
            if (DatabaseSettings.of(process).embedded() && old.get(key).isPresent()) {
                settings.put(key, "");
            }
        }
        if (nacos3) {
            Nacos3Settings.convert(settings, derived.carried().properties(), seed);
            Nacos3Settings.keepAgents(settings, process.version(), release);
            if (isOpen) {
                Nacos3Settings.openAdminApis(settings);
            }
            if (old.source(EXPOSED_ROUTES).isEmpty() && !staysSet(EXPOSED_ROUTES)) {
                // images from 3.0.3 on replace this default of Spring, which probes rely on
                settings.putIfAbsent(EXPOSED_ROUTES, "health");
            }
        }
        names.addReferences(settings);
        mounted.addImports(settings);
        Map<String, String> references =
                hasAllMounts ? mounted.removeFrom(settings, nacos3) : Map.of();
        VARIABLE_OF_KEY.forEach(
                (key, usual) -> {
                    boolean isTraced = nacos3 && TRACED.contains(usual);
                    String variable = isTraced ? PRIVATE + usual : usual;
                    String value = settings.replace(key, "${" + variable + "}");
                    if (value != null) {
                        variables.put(usual, PLACEHOLDER);
                        variables.put(variable, value);
                    }
                });
        Matcher url = SIMPLE_URL.matcher(settings.getOrDefault("db.url.0", ""));
        if (url.matches()) {
            for (int i = 0; i < URL_PARTS.size(); i++) {
                variables.put(URL_PARTS.get(i), url.group(i + 1));
            }
            settings.put(
                    "db.url.0",
                    "jdbc:mysql://${%s}:${%s}/${%s}?${%s}".formatted(URL_PARTS.toArray()));
        }
        settings.putAll(references);
        if (nacos3 && (staysSet("server.port") || staysSet(CompanionSettings.CONTEXT_PATH))) {
            Nacos3Settings.separateConsole(settings);
        }
        if (standalone) {
            variables.put("MODE", "standalone");
        }
        if (JvmSettings.losesFunctionMode(process)) {
            variables.put("FUNCTION_MODE", "all");
        }
        variables.put("SPRING_APPLICATION_JSON", JsonMapper.shared().writeValueAsString(settings));
        for (String flag : process.command().flags()) {
            VARIABLE_OF_FLAG.forEach(
                    (prefix, variable) -> {
                        if (flag.startsWith(prefix)) {
                            variables.put(variable, flag.substring(prefix.length()));
                        }
                    });
        }
        // Nacos caches each config in a file named by its data id, in the locale's character set
        variables.put("LC_ALL", "C.UTF-8");
        return variables;
    }
}

package dev.catamaran.registry.settings;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value that a Nacos server would use for a key. The strongest source wins: arguments, JVM
 * properties, the key as an environment variable, and the files. Where the process itself was not
 * read, the variables of the official image stand in for its start script and its own file.
 */
public final class NacosProperties {

    /** The files of a home, the weakest first. The official image has the second. */
    public static final List<String> FILES =
            List.of("conf/application.properties", "init.d/custom.properties");

    /** The switch that makes callers log in. */
    public static final String LOGINS = "nacos.core.auth.enabled";

    /**
     * The variable in which the launcher passes on, one per line, the variables with a dot in their
     * name, which some shells drop.
     */
    public static final String DOTTED_VARIABLES = "CATAMARAN_DOTTED_VARIABLES";

    private static final List<String> TLS_SWITCHES =
            List.of(
                    "server.ssl.enabled",
                    "nacos.remote.server.rpc.tls.enable",
                    "nacos.remote.peer.rpc.tls.enable",
                    "tls.enable");

    /** An innermost {@code ${NAME}} or {@code ${NAME:default}}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^{}:]*)(?::([^{}]*))?}");

    /** The name in any placeholder, nested or not. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^{}:$]+)");

    private static final int MAX_NESTING = 16;

    private static final Map<String, String> IMAGE_VARIABLES =
            Map.ofEntries(
                    Map.entry("server.port", "NACOS_APPLICATION_PORT"),
                    Map.entry("nacos.member.list", "MEMBER_LIST"),
                    Map.entry("nacos.core.auth.enabled", "NACOS_AUTH_ENABLE"),
                    Map.entry("nacos.core.auth.system.type", "NACOS_AUTH_SYSTEM_TYPE"),
                    Map.entry("nacos.core.auth.default.token.secret.key", "NACOS_AUTH_TOKEN"),
                    Map.entry("nacos.core.auth.server.identity.key", "NACOS_AUTH_IDENTITY_KEY"),
                    Map.entry("nacos.core.auth.server.identity.value", "NACOS_AUTH_IDENTITY_VALUE"),
                    Map.entry(
                            "nacos.core.auth.enable.userAgentAuthWhite",
                            "NACOS_AUTH_USER_AGENT_AUTH_WHITE_ENABLE"));

    /** The image's start script passes these as JVM properties, so they beat the files. */
    private static final Map<String, String> SCRIPT_VARIABLES =
            Map.of(
                    "nacos.core.auth.enabled", "NACOS_AUTH_ENABLE",
                    "nacos.server.ip", "NACOS_SERVER_IP");

    /** The keys that Nacos 3.x reads in place of Spring's, by Spring's. */
    private static final Map<String, String> KEYS_OF_3X =
            Map.of(
                    "server.port",
                    "nacos.server.main.port",
                    "server.servlet.contextPath",
                    "nacos.server.contextPath");

    private static final String VARIABLE = "variable ";

    private final Map<String, Value> files = new HashMap<>();
    private final Map<String, String> jvm;
    private final Map<String, String> arguments;
    private final Map<String, String> environment;
    private final boolean ofProcess;

    /** For each key, the newer one that the server prefers; the key itself if there is none. */
    private final UnaryOperator<String> preferredKey;

    /** Before 1.4, Nacos reads the login switch past Spring: from a JVM property or the file. */
    private final boolean plainLoginSwitch;

    private record Value(String text, String source) {}

    /** A value that cannot be worked out. Its message names the key and never the value. */
    public static final class UnresolvedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnresolvedException(String message) {
            super(message);
        }
    }

    /**
     * The settings from these sources.
     *
     * @param files the entries of {@link #FILES}, merged in that order
     */
    public NacosProperties(
            Map<String, String> files, Map<String, String> jvm, Map<String, String> environment) {
        files.forEach((key, text) -> this.files.put(key, new Value(text, "the home's files")));
        this.jvm = Map.copyOf(jvm);
        this.arguments = Map.of();
        this.environment = new HashMap<>(environment);
        environment
                .getOrDefault(DOTTED_VARIABLES, "")
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> this.environment.putIfAbsent(pair[0], pair[1]));
        this.ofProcess = false;
        this.preferredKey = UnaryOperator.identity();
        this.plainLoginSwitch = false;
    }

    NacosProperties(ProcessSettings process) {
        for (ProcessSettings.SettingsFile file : process.files()) {
            file.entries().forEach((key, text) -> files.put(key, new Value(text, file.name())));
        }
        this.jvm = process.command().options();
        this.arguments = process.command().arguments();
        this.environment = process.environment();
        this.ofProcess = true;
        Map<String, String> renamed = process.version().startsWith("3.") ? KEYS_OF_3X : Map.of();
        this.preferredKey = key -> renamed.getOrDefault(key, key);
        this.plainLoginSwitch = process.version().matches("1\\.[0-3]\\..*");
    }

    private NacosProperties(NacosProperties same, UnaryOperator<String> newName) {
        this.files.putAll(same.files);
        this.jvm = same.jvm;
        this.arguments = same.arguments;
        this.environment = same.environment;
        this.ofProcess = same.ofProcess;
        this.preferredKey = key -> newName.apply(same.preferredKey.apply(key));
        this.plainLoginSwitch = same.plainLoginSwitch;
    }

    /** The same settings, where a key has the value of its new name if any source sets that. */
    public NacosProperties preferring(UnaryOperator<String> newName) {
        return new NacosProperties(this, newName);
    }

    /**
     * The entries of a properties file.
     *
     * @throws IllegalArgumentException if it has a malformed Unicode escape
     */
    public static Map<String, String> parse(byte[] file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(withoutInvisibleSpaces(SavedText.decode(file))));
        } catch (IOException impossible) {
            throw new AssertionError("a string can be read", impossible);
        }
        Map<String, String> entries = new HashMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> entries.put(key, properties.getProperty(key)));
        return entries;
    }

    /** {@link Properties} would take no-break and zero-width spaces for part of a key or value. */
    private static String withoutInvisibleSpaces(String text) {
        StringBuilder plain = new StringBuilder();
        boolean continued = false;
        for (String line : text.lines().map(SavedText::strip).toList()) {
            int equals = continued ? -1 : line.indexOf('=');
            String key = equals < 0 ? line : SavedText.strip(line.substring(0, equals));
            // in "key: a = b" the equals sign belongs to the value
            boolean isKey = equals >= 0 && key.matches("[^\\s:\\\\]+");
            plain.append(isKey ? key + "=" + SavedText.strip(line.substring(equals + 1)) : line);
            plain.append('\n');
            continued = line.endsWith("\\");
        }
        return plain.toString();
    }

    /** The keys that the files set. */
    public NavigableSet<String> fileKeys() {
        return new TreeSet<>(files.keySet());
    }

    /**
     * The value of the first of these keys that has one, with its placeholders filled in.
     *
     * @throws UnresolvedException if a placeholder has neither a value nor a default
     */
    public Optional<String> get(String... keys) {
        for (String key : keys) {
            Optional<String> value =
                    raw(key).map(text -> resolve(key, text).strip())
                            .filter(text -> !text.isEmpty());
            if (value.isPresent()) {
                return value;
            }
        }
        return Optional.empty();
    }

    /** Whether a switch is on, in any spelling that Spring takes. */
    public boolean isOn(String key) {
        return get(key).filter(value -> value.matches("(?i)true|on|yes|1")).isPresent();
    }

    /**
     * Whether callers must log in.
     *
     * @throws UnresolvedException if the switch is unreadable, which must never pass for "off"
     */
    public boolean logins() {
        if (isOn(LOGINS)) {
            return true;
        }
        Optional<String> value = get(LOGINS).filter(text -> !text.matches("(?i)false|off|no|0"));
        if (value.isPresent()) {
            throw new UnresolvedException(
                    "%s = '%s' is neither true nor false; correct it"
                            .formatted(LOGINS, SavedText.visible(value.get())));
        }
        for (String key : keys()) {
            if (!key.equals(LOGINS) && relaxed(key).contains(relaxed(LOGINS))) {
                throw new UnresolvedException(
                        "a key in %s resembles %s, and Nacos may or may not obey it; write it exactly so"
                                .formatted(source(key).orElse("the settings"), LOGINS));
            }
        }
        return false;
    }

    /** The switches that ask for TLS on the server's HTTP or gRPC ports. */
    public List<String> tlsSwitches() {
        String http = TLS_SWITCHES.get(0);
        boolean hasKeys =
                get("server.ssl.key-store", "server.ssl.certificate").isPresent()
                        && get(http).isEmpty();
        return TLS_SWITCHES.stream()
                .filter(key -> isOn(key) || (hasKeys && key.equals(http)))
                .toList();
    }

    /** A key without case and punctuation, so that the spellings Spring takes compare equal. */
    public static String relaxed(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** The keys that the files, the command, and variables with a dot in their name set. */
    public NavigableSet<String> keys() {
        NavigableSet<String> keys = fileKeys();
        keys.addAll(jvm.keySet());
        keys.addAll(arguments.keySet());
        environment.keySet().stream().filter(name -> name.contains(".")).forEach(keys::add);
        return keys;
    }

    /** Where the value of a key comes from: a file, "argument", "-D option" or "variable NAME". */
    public Optional<String> source(String key) {
        return find(key).map(Value::source);
    }

    /** Whether the command or a variable sets this key, and not a file. */
    public boolean isOverridden(String key) {
        return find(key)
                .filter(
                        value ->
                                !value.equals(files.get(key))
                                        && !value.equals(files.get(preferredKey.apply(key))))
                .isPresent();
    }

    /** The variables that give a value to one of the {@link #keys}, or to one of these. */
    public Set<String> usedVariables(String... moreKeys) {
        Set<String> used = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(keys());
        open.addAll(List.of(moreKeys));
        while (!open.isEmpty()) {
            String key = open.pop();
            Optional<Value> value = seen.add(key) ? findExactly(key) : Optional.empty();
            if (!seen.contains(preferredKey.apply(key))) {
                open.add(preferredKey.apply(key));
            }
            if (value.isPresent()) {
                if (value.get().source().startsWith(VARIABLE)) {
                    used.add(value.get().source().substring(VARIABLE.length()));
                }
                REFERENCE.matcher(value.get().text()).results().forEach(r -> open.add(r.group(1)));
            }
        }
        return used;
    }

    private Optional<String> raw(String key) {
        return find(key).map(Value::text);
    }

    private Optional<Value> find(String key) {
        return findExactly(preferredKey.apply(key)).or(() -> findExactly(key));
    }

    private Optional<Value> findExactly(String key) {
        Optional<Value> option =
                Optional.ofNullable(jvm.get(key)).map(text -> new Value(text, "-D option"));
        Optional<Value> file = Optional.ofNullable(files.get(key));
        if (ofProcess && key.equals(LOGINS)) {
            // Nacos asks for this JVM property before it asks Spring, and skips a blank one
            option = option.filter(value -> !value.text().isBlank());
            if (option.isPresent() || plainLoginSwitch) {
                return option.or(() -> file);
            }
        }
        if (arguments.containsKey(key)) {
            return Optional.of(new Value(arguments.get(key), "argument"));
        }
        String variable = key.replace('.', '_');
        return option.or(
                        () ->
                                imageVariable(SCRIPT_VARIABLES, key)
                                        .filter(set -> !set.text().isBlank()))
                .or(() -> variable(key))
                .or(() -> variable(variable))
                .or(() -> variable(variable.replace("-", "").toUpperCase(Locale.ROOT)))
                .or(() -> variable(variable.replace('-', '_').toUpperCase(Locale.ROOT)))
                .or(() -> file)
                .or(() -> imageVariable(IMAGE_VARIABLES, key));
    }

    private Optional<Value> imageVariable(Map<String, String> names, String key) {
        return ofProcess ? Optional.empty() : variable(names.getOrDefault(key, ""));
    }

    private Optional<Value> variable(String name) {
        return Optional.ofNullable(environment.get(name))
                .map(text -> new Value(text, VARIABLE + name));
    }

    private String resolve(String key, String text) {
        String resolved = text;
        for (int depth = 0; depth < MAX_NESTING; depth++) {
            Matcher placeholders = PLACEHOLDER.matcher(resolved);
            if (!placeholders.find()) {
                return resolved;
            }
            resolved =
                    placeholders.replaceAll(
                            found ->
                                    Matcher.quoteReplacement(
                                            findExactly(found.group(1))
                                                    .map(Value::text)
                                                    .or(() -> Optional.ofNullable(found.group(2)))
                                                    .orElseThrow(
                                                            () ->
                                                                    new UnresolvedException(
                                                                            key
                                                                                    + " refers to"
                                                                                    + " ${"
                                                                                    + found.group(1)
                                                                                    + "}, which is"
                                                                                    + " not set and"
                                                                                    + " has no"
                                                                                    + " default;"
                                                                                    + " set that"
                                                                                    + " variable"))));
        }
        throw new UnresolvedException(
                key + " has placeholders that refer to each other; write its value");
    }
}

package dev.catamaran.registry.settings;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value that a Nacos server would use for a key. The strongest source wins: JVM properties, the
 * key as an environment variable, the home's files, and last the variables of the official image,
 * which its own file names only in placeholders.
 */
public final class NacosProperties {

    /** The files of a home, the weakest first. The official image has the second. */
    public static final List<String> FILES =
            List.of("conf/application.properties", "init.d/custom.properties");

    /** An innermost {@code ${NAME}} or {@code ${NAME:default}}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^{}:]*)(?::([^{}]*))?}");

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

    private final Map<String, String> files;
    private final Map<String, String> jvm;
    private final Map<String, String> environment;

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
        this.files = Map.copyOf(files);
        this.jvm = Map.copyOf(jvm);
        this.environment = Map.copyOf(environment);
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

    private Optional<String> raw(String key) {
        String variable = key.replace('.', '_');
        return Optional.ofNullable(jvm.get(key))
                .or(
                        () ->
                                variable(SCRIPT_VARIABLES.getOrDefault(key, ""))
                                        .filter(set -> !set.isBlank()))
                .or(() -> variable(key))
                .or(() -> variable(variable))
                .or(() -> variable(variable.replace("-", "").toUpperCase(Locale.ROOT)))
                .or(() -> variable(variable.replace('-', '_').toUpperCase(Locale.ROOT)))
                .or(() -> Optional.ofNullable(files.get(key)))
                .or(() -> variable(IMAGE_VARIABLES.getOrDefault(key, "")));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name));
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
                                            raw(found.group(1))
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

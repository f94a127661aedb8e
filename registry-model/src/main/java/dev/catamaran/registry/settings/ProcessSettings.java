package dev.catamaran.registry.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Everything from which a running Nacos server took its settings. It is saved before the server is
 * stopped, and holds secrets.
 *
 * @param version the server's version; empty if its jar does not tell
 * @param files the files that it loaded, the weakest first
 * @param environment those of its variables that are settings
 */
public record ProcessSettings(
        String version,
        List<SettingsFile> files,
        JavaCommand command,
        Map<String, String> environment) {

    /** The variable that names the saved form. */
    public static final String VARIABLE = "CATAMARAN_SETTINGS";

    /** Variables that matter even if no file mentions them. */
    private static final Pattern RELEVANT =
            Pattern.compile(
                    "(?i)(NACOS|SERVER|SPRING|MANAGEMENT|DB|LOGGING|ADDRESS_SERVER|TLS)_.*"
                            + "|.*\\..*|LANG|LC_ALL|LC_CTYPE|TZ");

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .build();

    /**
     * A properties file.
     *
     * @param changed whether it was written after the server started
     */
    public record SettingsFile(String name, Map<String, String> entries, boolean changed) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** The settings of a process, without the variables that no setting depends on. */
    public static ProcessSettings of(
            String version,
            List<SettingsFile> files,
            JavaCommand command,
            Map<String, String> environment) {
        Set<String> used =
                new ProcessSettings(version, files, command, environment)
                        .properties()
                        .usedVariables();
        Map<String, String> kept = new TreeMap<>(environment);
        kept.keySet().removeIf(name -> !used.contains(name) && !RELEVANT.matcher(name).matches());
        return new ProcessSettings(version, files, command, kept);
    }

    /**
     * The places where Spring Boot looks for properties files, the weakest first. A relative one is
     * below the working directory of the process.
     *
     * @param settings the command and the variables, and for the profiles also the plain files
     */
    public static List<String> locations(NacosProperties settings) {
        List<String> places =
                new ArrayList<>(list(settings, "spring.config.location", "./,./config/"));
        if (settings.get("spring.config.location").isEmpty()) {
            places.addAll(list(settings, "spring.config.additional-location", ""));
        }
        List<String> suffixes = new ArrayList<>(List.of(""));
        list(settings, "spring.profiles.active", "").forEach(name -> suffixes.add("-" + name));
        List<String> files = new ArrayList<>();
        for (String suffix : suffixes) {
            for (String place : places) {
                String path = place.replaceFirst("^(optional:)?(file:(//)?)?", "");
                if (path.startsWith("classpath")) {
                    continue;
                }
                if (path.endsWith("/")) {
                    list(settings, "spring.config.name", "application")
                            .forEach(name -> files.add(path + name + suffix + ".properties"));
                } else if (suffix.isEmpty()) {
                    files.add(path);
                }
            }
        }
        return files;
    }

    private static List<String> list(NacosProperties settings, String key, String fallback) {
        return Pattern.compile(",")
                .splitAsStream(settings.get(key).orElse(fallback))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** The values that the server worked out from these sources. */
    public NacosProperties properties() {
        return new NacosProperties(this);
    }

    /** The saved form. */
    public byte[] toJson() {
        return JSON.writeValueAsBytes(this);
    }

    /**
     * Reads the saved form.
     *
     * @throws IllegalArgumentException if it is something else; the message quotes none of it
     */
    public static ProcessSettings fromJson(byte[] saved) {
        try {
            ProcessSettings settings = JSON.readValue(saved, ProcessSettings.class);
            if (settings != null) {
                return settings;
            }
        } catch (JacksonException quotesSecrets) {
            // refused below, without the parser's excerpt
        }
        throw new IllegalArgumentException(
                "it is not a file that 'catamaran upgrade settings --save' wrote");
    }

    @Override
    public String toString() {
        return "ProcessSettings[" + version + ", " + files + "]";
    }
}

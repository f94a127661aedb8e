package dev.catamaran.server.settings;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Gathers raw settings, the strongest first: command line, environment, {@code
 * HOME/conf/application.properties}. What these leave open is taken from the {@link NacosSettings}
 * of the home.
 */
public final class SettingSources {

    /**
     * Variables of the launcher and of the tool, and those that Kubernetes sets for each Service
     * whose name begins with catamaran.
     */
    private static final Pattern OTHER_VARIABLES =
            Pattern.compile(
                    "CATAMARAN_((JAVA|TEST|FROM|TO|JOURNAL|DB|OLD|NEW|SERVICE|PORT)(_.*)?"
                            + "|SETTINGS|DOTTED_VARIABLES"
                            + "|(.+_)?(USER|PASSWORD|TOKEN)"
                            + "|.+_(SERVICE_(HOST|PORT.*)|PORT(_\\d+_.*)?))");

    private static final String OUR_KEYS = "catamaran.";
    private static final String OUR_VARIABLES = "CATAMARAN_";

    /**
     * A value and where it was found.
     *
     * @param value the text
     * @param origin where it came from, for messages
     */
    public record Raw(String value, String origin) {}

    /**
     * What was found.
     *
     * @param values the strongest value of each key
     * @param problems lines about keys nobody knows; {@code nacos} adds to them as it is read
     * @param nacos the settings that the home has as a Nacos server's
     */
    record Gathered(Map<SettingKey, Raw> values, List<String> problems, NacosSettings nacos) {
        Optional<Raw> raw(SettingKey key) {
            return Optional.ofNullable(values.get(key));
        }
    }

    private final Map<SettingKey, Raw> values = new EnumMap<>(SettingKey.class);
    private final List<String> problems = new ArrayList<>();

    private SettingSources() {}

    /**
     * Gathers from all sources.
     *
     * @param commandLine options of the command line, by key
     * @param set values of {@code --set}, by the key as written
     * @param properties all properties of the JVM
     * @param environment all environment variables
     */
    static Gathered gather(
            Map<SettingKey, Raw> commandLine,
            Map<String, String> set,
            Map<String, String> properties,
            Map<String, String> environment) {
        SettingSources sources = new SettingSources();
        commandLine.forEach(sources.values::putIfAbsent);
        sources.addAll(set, "--set on the command line");
        sources.addAll(ours(properties), "-D of the JVM");
        sources.addEnvironment(environment);
        Raw home = sources.values.get(SettingKey.HOME);
        Path directory = Path.of(home == null ? SettingKey.HOME.fallback() : home.value());
        Map<String, String> files = new HashMap<>();
        NacosProperties.FILES.forEach(
                file -> files.putAll(sources.addFile(directory.resolve(file))));
        Optional<ProcessSettings> saved = sources.saved(environment);
        NacosSettings nacos =
                new NacosSettings(
                        saved.map(ProcessSettings::properties)
                                .orElseGet(
                                        () -> new NacosProperties(files, properties, environment)),
                        saved.map(ProcessSettings::environment).orElse(environment),
                        saved.filter(read -> read.version().startsWith("1.")).isPresent(),
                        sources.problems);
        nacos.checkLogins(saved.isPresent() ? Optional.empty() : Optional.of(directory));
        sources.addNacos(nacos, Files.isRegularFile(directory.resolve("conf/cluster.conf")));
        return new Gathered(Map.copyOf(sources.values), sources.problems, nacos);
    }

    /** The reading of the Nacos server that ran in this home, if the environment names one. */
    private Optional<ProcessSettings> saved(Map<String, String> environment) {
        String file = environment.getOrDefault(ProcessSettings.VARIABLE, "");
        try {
            return file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ProcessSettings.fromJson(Files.readAllBytes(Path.of(file))));
        } catch (IOException | IllegalArgumentException unreadable) {
            problems.add(
                    ("%s names %s, which is missing, damaged or another user's; name the file that"
                                    + " 'catamaran upgrade settings --save' wrote")
                            .formatted(ProcessSettings.VARIABLE, file));
            return Optional.empty();
        }
    }

    private static Map<String, String> ours(Map<String, String> properties) {
        Map<String, String> ours = new TreeMap<>(properties);
        ours.keySet().removeIf(key -> !key.startsWith(OUR_KEYS));
        return ours;
    }

    private void addAll(Map<String, String> keys, String origin) {
        keys.forEach((key, value) -> add(key, new Raw(value, origin)));
    }

    private void addEnvironment(Map<String, String> environment) {
        for (Map.Entry<String, String> entry : new TreeMap<>(environment).entrySet()) {
            String variable = entry.getKey();
            if (!variable.startsWith(OUR_VARIABLES)
                    || (SettingKey.ofVariable(variable).isEmpty()
                            && OTHER_VARIABLES.matcher(variable).matches())) {
                continue;
            }
            Raw raw = new Raw(entry.getValue(), "environment variable " + variable);
            SettingKey.ofVariable(variable)
                    .ifPresentOrElse(
                            key -> values.putIfAbsent(key, raw),
                            () ->
                                    problems.add(
                                            "unknown environment variable "
                                                    + variable
                                                    + "; nearest known: "
                                                    + SettingFormats.nearest(
                                                            variable, SettingKey.variables())));
        }
    }

    private Map<String, String> addFile(Path file) {
        if (!Files.isRegularFile(file)) {
            return Map.of();
        }
        Map<String, String> entries;
        try {
            entries = NacosProperties.parse(Files.readAllBytes(file));
        } catch (IOException | IllegalArgumentException e) {
            problems.add("cannot read " + file + ": " + e.getMessage());
            return Map.of();
        }
        ours(entries).forEach((key, value) -> add(key, new Raw(value.trim(), file.toString())));
        return entries;
    }

    private void addNacos(NacosSettings nacos, boolean hasClusterConf) {
        if (!values.containsKey(SettingKey.ADDRESS)) {
            nacos.address().ifPresent(address -> values.put(SettingKey.ADDRESS, address));
        }
        if (!values.containsKey(SettingKey.MEMBERS)) {
            Raw self = values.get(SettingKey.ADDRESS);
            String address = self == null ? SettingKey.ADDRESS.fallback() : self.value();
            nacos.members(hasClusterConf, address.substring(address.lastIndexOf(':') + 1))
                    .ifPresent(members -> values.put(SettingKey.MEMBERS, members));
        }
        if (!values.containsKey(SettingKey.IDENTITY_KEY)) {
            String origin = "nacos.core.auth.server.identity of the Nacos home";
            nacos.identity()
                    .ifPresent(
                            identity -> {
                                values.put(
                                        SettingKey.IDENTITY_KEY, new Raw(identity.key(), origin));
                                values.putIfAbsent(
                                        SettingKey.IDENTITY_VALUE,
                                        new Raw(identity.value(), origin));
                            });
        }
    }

    private void add(String key, Raw raw) {
        SettingKey.ofKey(key)
                .ifPresentOrElse(
                        known -> values.putIfAbsent(known, raw),
                        () ->
                                problems.add(
                                        "unknown key "
                                                + key
                                                + " ("
                                                + raw.origin()
                                                + "); nearest known: "
                                                + SettingFormats.nearest(key, SettingKey.keys())));
    }
}

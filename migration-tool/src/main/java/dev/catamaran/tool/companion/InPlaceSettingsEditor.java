package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.release.SettingNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Edits the operator's own settings file, and keeps out of it the values that came from variables.
 * Pure.
 *
 * @param old the settings of the earlier server
 * @param scripts the text of its start scripts, which are replaced, with any variable that they set
 */
record InPlaceSettingsEditor(NacosProperties old, String scripts) {

    /** The host script that installs the file looks for these words. */
    private static final String SECRET_ADDED =
            "# catamaran: a secret was added, so other users must not read this file";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)[:}]");
    private static final Pattern SECRET = Pattern.compile("(?i)password|secret|identity\\.value");

    byte[] edit(byte[] file, Map<String, String> wanted, UnaryOperator<String> reason) {
        Map<String, String> before = NacosProperties.parse(file);
        Map<String, String> after = new TreeMap<>(wanted);
        after.replaceAll(
                (key, value) ->
                        spellings(key)
                                .flatMap(earlier -> placeholder(earlier, before, value).stream())
                                .findFirst()
                                .orElse(value));
        String text = new String(new PropertiesEditor(after, reason).edit(file), ISO_8859_1);
        boolean addsSecret =
                after.entrySet().stream()
                        .anyMatch(
                                entry ->
                                        isSecret(entry)
                                                && spellings(entry.getKey())
                                                        .map(before::get)
                                                        .noneMatch(entry.getValue()::equals));
        if (addsSecret && !text.contains(SECRET_ADDED)) {
            text += SECRET_ADDED + (text.contains("\r\n") ? "\r\n" : "\n");
        }
        return text.getBytes(ISO_8859_1);
    }

    /** A database URL may hold a password too. */
    private static boolean isSecret(Map.Entry<String, String> entry) {
        return SECRET.matcher(entry.getKey() + "=" + entry.getValue()).find()
                && !entry.getValue().matches("|\\$\\{.*}");
    }

    private static Stream<String> spellings(String key) {
        return earlierKeys(key)
                .flatMap(one -> Stream.of(SettingNames.LATEST.newName(one), one))
                .distinct();
    }

    /** The keys from which this one may have its value. */
    private static Stream<String> earlierKeys(String key) {
        if (key.matches("db\\.\\w+\\.\\d+")) {
            String stem = key.substring(0, key.lastIndexOf('.'));
            return Stream.of(key, stem + ".0", stem);
        }
        return key.equals(CompanionSettings.SECRET)
                ? Stream.of(key, CompanionSettings.OLD_SECRET)
                : Stream.of(key);
    }

    /** The text by which the next server finds this value where the earlier one did. */
    private Optional<String> placeholder(String key, Map<String, String> file, String value) {
        Optional<String> text =
                old.isOverridden(key)
                        ? old.source(key)
                                .filter(
                                        source ->
                                                source.matches("variable \\w+")
                                                        && isSecret(Map.entry(key, value)))
                                .map(
                                        source ->
                                                "${"
                                                        + source.substring(source.indexOf(' ') + 1)
                                                        + "}")
                        : Optional.ofNullable(file.get(key));
        try {
            return text.filter(this::outlastsScripts)
                    .filter(any -> !old.source(key).equals(Optional.of(RunningServer.JAR)))
                    .filter(any -> old.get(key).orElse("").equals(value));
        } catch (NacosProperties.UnresolvedException unused) {
            return Optional.empty();
        }
    }

    /** A name with a dot is another key, which the edit may remove. */
    private boolean outlastsScripts(String text) {
        List<String> names = VARIABLE.matcher(text).results().map(name -> name.group(1)).toList();
        return !names.isEmpty()
                && names.stream()
                        .allMatch(name -> name.matches("\\w+") && !scripts.contains(name + "="));
    }
}

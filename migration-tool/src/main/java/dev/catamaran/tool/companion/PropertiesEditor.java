package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.registry.settings.NacosProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Gives an operator's properties file other entries. Its order, comments, encoding and line ends
 * stay, and each change is marked and explained. Pure.
 *
 * @param reason why a key is added, changed or removed
 */
record PropertiesEditor(Map<String, String> wanted, UnaryOperator<String> reason) {
    private static final String MARK = "# catamaran: ";

    /** An odd number of backslashes continues a line, unless that is a comment. */
    private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\\\R\\z");

    byte[] edit(byte[] file) {
        // one character for each byte, so that text in any encoding is written back as it was
        String text = new String(file, ISO_8859_1);
        String newline = text.contains("\r\n") ? "\r\n" : "\n";
        StringBuilder edited = new StringBuilder();
        Map<String, String> missing = new TreeMap<>(wanted);
        for (String line : logicalLines(text.endsWith("\n") ? text : text + newline)) {
            Optional<Map.Entry<String, String>> entry =
                    NacosProperties.parse(line.getBytes(ISO_8859_1)).entrySet().stream()
                            .findFirst();
            String key = entry.map(Map.Entry::getKey).orElse("");
            missing.remove(key);
            if (entry.isEmpty() || isAsWanted(line, key, entry.get().getValue())) {
                edited.append(line);
                continue;
            }
            edited.append(MARK + reason.apply(key) + newline);
            line.lines().forEach(old -> edited.append("#" + old + newline));
            Optional.ofNullable(wanted.get(key))
                    .ifPresent(value -> edited.append(line(key, value) + newline));
        }
        missing.values().removeIf(String::isEmpty);
        missing.entrySet().stream()
                .collect(
                        Collectors.groupingBy(
                                entry -> reason.apply(entry.getKey()),
                                TreeMap::new,
                                Collectors.toList()))
                .forEach(
                        (why, entries) -> {
                            edited.append(newline + MARK + why + newline);
                            entries.forEach(
                                    entry ->
                                            edited.append(
                                                    line(entry.getKey(), entry.getValue())
                                                            + newline));
                        });
        return edited.toString().getBytes(ISO_8859_1);
    }

    /**
     * Nacos takes a trailing blank for part of the value, and a byte order mark for part of the
     * key.
     */
    private boolean isAsWanted(String line, String key, String value) {
        return value.equals(wanted.getOrDefault(key, ""))
                && (value.isEmpty()
                        || (line.stripLeading().startsWith(key)
                                && !line.matches("(?s).*[ \\t]\\R")));
    }

    private static List<String> logicalLines(String text) {
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String part : text.split("(?<=\n)|(?<=\r)(?!\n)", -1)) {
            line += part;
            if (line.matches("(?s)\\s*[#!].*") || !CONTINUED.matcher(part).find()) {
                lines.add(line);
                line = "";
            }
        }
        return lines;
    }

    /** Escapes only what must be, so that a URL stays readable. */
    private static String line(String key, String value) {
        return Pattern.compile("[^ -\\[\\]-~]")
                .matcher(key + "=" + value)
                .replaceAll(
                        found ->
                                Matcher.quoteReplacement(
                                        found.group()
                                                .chars()
                                                .mapToObj(unit -> "\\u%04x".formatted(unit))
                                                .collect(Collectors.joining())));
    }
}

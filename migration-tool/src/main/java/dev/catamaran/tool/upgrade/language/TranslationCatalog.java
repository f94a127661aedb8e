package dev.catamaran.tool.upgrade.language;

import dev.catamaran.tool.upgrade.process.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates finished English lines by templates. That also covers the lines that a journal has
 * stored, in any release. The resource {@code language/zh.txt} explains the templates.
 */
record TranslationCatalog(List<TranslationCatalog.Phrase> all) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-z]?}|\\(s\\)");
    private static final Pattern REFERENCE = Pattern.compile("\\{(\\d)}");
    private static final Map<String, String> GROUPS =
            Map.of(
                    "{}",
                    "([^;]+?)",
                    "{a}",
                    "(.+?)",
                    "{n}",
                    "([\\d.]+)",
                    "{t}",
                    "(.+?)",
                    "{l}",
                    "([^;]+?)",
                    "(s)",
                    "s?");

    /** A longer line is a quoted log, and would be slow to match. */
    private static final int MAX_CHARS = 2_000;

    static final TranslationCatalog CHINESE = parse(Resources.text("language/zh.txt"));

    /**
     * A template and its translation.
     *
     * @param nested for each value, whether it is text to translate too
     */
    record Phrase(Pattern english, List<Boolean> nested, String translation) {}

    static TranslationCatalog parse(String text) {
        return new TranslationCatalog(
                text.lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> line.split(" => ", 2))
                        .map(pair -> phrase(pair[0], pair[1]))
                        .toList());
    }

    private static Phrase phrase(String english, String translation) {
        StringBuilder regex = new StringBuilder();
        List<Boolean> nested = new ArrayList<>();
        Matcher placeholder = PLACEHOLDER.matcher(english);
        int end = 0;
        while (placeholder.find()) {
            regex.append(literal(english.substring(end, placeholder.start())));
            regex.append(GROUPS.get(placeholder.group()));
            if (placeholder.group().startsWith("{")) {
                nested.add(placeholder.group().matches("\\{[tl]}"));
            }
            end = placeholder.end();
        }
        regex.append(literal(english.substring(end)));
        return new Phrase(Pattern.compile(regex.toString()), nested, translation);
    }

    /** A label is padded to the width of its column. */
    private static String literal(String text) {
        return Pattern.quote(text).replace(": ", ":\\E +\\Q");
    }

    String translate(String line) {
        String text = line.stripLeading();
        return line.length() > MAX_CHARS
                ? line
                : line.substring(0, line.length() - text.length()) + find(text).orElse(text);
    }

    private Optional<String> find(String text) {
        return whole(text)
                .or(() -> sentence(text))
                .or(() -> list(text, "; ", "；"))
                .or(() -> list(text, ", ", "，"));
    }

    private Optional<String> whole(String text) {
        for (Phrase phrase : all) {
            Matcher values = phrase.english().matcher(text);
            if (values.matches()) {
                return Optional.of(fill(phrase, values));
            }
        }
        return Optional.empty();
    }

    private String fill(Phrase phrase, Matcher values) {
        return REFERENCE
                .matcher(phrase.translation())
                .replaceAll(
                        reference -> {
                            int number = Integer.parseInt(reference.group(1));
                            String value = values.group(number);
                            return Matcher.quoteReplacement(
                                    phrase.nested().get(number - 1) ? translate(value) : value);
                        });
    }

    private Optional<String> sentence(String text) {
        return text.endsWith(".") && !text.endsWith("..")
                ? find(text.substring(0, text.length() - 1)).map(found -> found + "。")
                : Optional.empty();
    }

    private Optional<String> list(String text, String separator, String translated) {
        List<String> parts = List.of(text.split(separator, -1));
        if (parts.size() == 1) {
            return Optional.empty();
        }
        List<String> found = parts.stream().map(part -> find(part).orElse(part)).toList();
        return found.equals(parts) ? Optional.empty() : Optional.of(String.join(translated, found));
    }
}

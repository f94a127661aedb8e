package dev.catamaran.tool.upgrade.language;

import java.util.Locale;
import java.util.stream.Collectors;

/** The language of the terminal's output and of the report. */
public enum Language {
    EN,
    ZH;

    /** The language for a locale such as {@code zh_CN.UTF-8}. */
    public static Language ofLocale(String locale) {
        return locale.startsWith("zh") ? ZH : EN;
    }

    /** Its value for {@code --lang}, and for HTML. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Translates English text line by line. What has no translation stays as it is. */
    public String translate(String text) {
        return this == EN
                ? text
                : text.lines()
                        .map(
                                line ->
                                        TranslationCatalog.CHINESE.translate(line)
                                                + ChineseFindingExplanations.explain(line))
                        .collect(Collectors.joining("\n"));
    }
}

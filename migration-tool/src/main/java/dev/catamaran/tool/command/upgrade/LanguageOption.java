package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.language.Language;
import picocli.CommandLine.Option;

/** The option by which the driver's verbs choose their language. */
final class LanguageOption {

    @Option(
            names = "--lang",
            paramLabel = "en|zh",
            description =
                    "The language of the plan, the findings, the summary and the report; default:"
                            + " that of the locale.")
    private Language language = Language.ofLocale(System.getProperty("catamaran.locale", ""));

    Language chosen() {
        return language;
    }
}

package dev.catamaran.registry.decode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** The page on the decoders' limits, which says what the code does. */
public final class LimitsPage {

    private LimitsPage() {}

    /** Fails unless one line of the page has each name, with its value. */
    public static void says(Map<String, Long> limits) throws IOException {
        String page = Files.readString(Path.of("..", "docs", "members", "decoder-limits.md"));
        limits.forEach(
                (name, value) ->
                        assertThat(page.lines().filter(line -> line.contains("`" + name + "`")))
                                .as(name)
                                .singleElement()
                                .asString()
                                .contains("| " + String.format(Locale.ROOT, "%,d", value) + " |"));
    }
}

package dev.catamaran.judgement;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the judge with the table in {@code docs/members/decisions.md}, and with a recorded
 * example of each reason. After changing a message, {@code -Dcatamaran.rewrite=true} records them
 * again.
 */
class RuleDocumentTest {

    private static final Path DOCUMENT = Path.of("..", "docs", "members", "decisions.md");
    private static final Path EXAMPLES = Path.of("src", "test", "resources", "reasons.json");

    /** The table below this heading has the rules that members apply without the judge. */
    private static final String NOT_THE_JUDGES = "## Answers of a member";

    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z0-9-]+)` \\| [^|]+ \\| [^|]+ \\|$");

    @Test
    void theTableGivesEveryRuleAMeaningAndARemedy() throws IOException {
        String text = Files.readString(DOCUMENT);
        String table = text.substring(0, text.indexOf(NOT_THE_JUDGES));

        assertThat(ROW.matcher(table).results().map(row -> row.group(1)))
                .containsExactlyElementsOf(Stream.of(Rule.values()).map(Rule::id).toList());
    }

    @Test
    void theDocumentsExampleIsWhatTheJudgeSays() {
        assertThat(DOCUMENT).content().contains("```json\n" + example(Rule.STALE_REPORT) + "\n```");
    }

    @Test
    void everyReasonIsAsRecorded() throws IOException {
        String examples =
                Stream.of(Rule.values())
                        .map(RuleDocumentTest::example)
                        .collect(joining(",\n", "[\n", "\n]\n"));
        if (Boolean.getBoolean("catamaran.rewrite")) {
            Files.writeString(EXAMPLES, examples);
        }

        assertThat(EXAMPLES).hasContent(examples);
    }

    private static String example(Rule rule) {
        return RuleExamples.json(RuleExamples.of(rule)).strip();
    }
}

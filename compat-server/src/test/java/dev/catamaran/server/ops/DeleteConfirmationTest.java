package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Twelve deletions are held back. */
class DeleteConfirmationTest {

    private static final String CONFIRM = "{\"confirm\":true}";

    @ParameterizedTest
    @ValueSource(
            strings = {CONFIRM, "{\"confirm\":true,\"held\":12}", "{\"confirm\":true,\"held\":13}"})
    void whoHasSeenThemAllLetsThemPass(String body) {
        assertThat(DeleteConfirmation.refusal(12, true, body)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"held":12}                     | repeat with the body
                    yes                             | repeat with the body
                    {"confirm":true,"held":11}      | 12 deletions are held back, not 11
                    {"confirm":true,"held":"three"} | no whole number
                    {"confirm":true,"held":[3]}     | no whole number
                    {"confirm":true,"held":null}    | no whole number
                    """)
    void anyOtherWordIsRefused(String body, String because) {
        assertThat(DeleteConfirmation.refusal(12, true, body).orElseThrow().toString())
                .contains(because);
    }

    @Test
    void nothingPassesOnTheWordOfASourceThatIsNotWholeOrBeforeItIsHeldBack() {
        assertThat(DeleteConfirmation.refusal(12, false, CONFIRM)).isPresent();
        assertThat(DeleteConfirmation.refusal(0, true, CONFIRM)).isPresent();
    }
}

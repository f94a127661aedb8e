package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeleteConfirmationTest {

    @ParameterizedTest
    @ValueSource(strings = {"", ",'held':12", ",'held':13", ",'by':'anna','reason':'CHG-1'"})
    void whoHasSeenThemAllLetsThemPass(String more) {
        assertThat(word("{'confirm':true" + more + "}").refusal(12, "/diff")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    12 | {'held':12}                | repeat with the body
                    12 | {'confirm':true,'held':11} | 12 deletions are held back, not 11
                    0  | {'confirm':true}           | nothing is held back
                    """)
    void anyOtherWordIsRefused(int held, String body, String because) {
        assertThat(word(body).refusal(held, "/diff").orElseThrow().json()).contains(because);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'dryRun':true", "'hold':5", "'held':'three'", "'held':null"})
    void whatIsNotUnderstoodConfirmsNothing(String more) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> word("{'confirm':true," + more + "}"));
    }

    private static DeleteConfirmation.Word word(String body) {
        return DeleteConfirmation.Word.read(
                body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}

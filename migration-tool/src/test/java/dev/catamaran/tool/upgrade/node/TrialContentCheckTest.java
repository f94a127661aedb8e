package dev.catamaran.tool.upgrade.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrialContentCheckTest {
    private static final ContentKey CONFIG =
            ContentKey.of(ContentKey.Type.CONFIG, List.of("shop", "G", "a.yaml"));
    private static final ContentKey USER = new ContentKey(ContentKey.Type.USER, "auditor");

    private final Map<ContentKey, String> running = new HashMap<>(Map.of(CONFIG, "1", USER, ""));
    private final TrialContentCheck content = new TrialContentCheck(serving(running));

    private static TrialContentCheck.Source serving(Map<ContentKey, String> items) {
        return () -> new Content(Map.copyOf(items), Set.of(), 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTrialOnAnEmptyStoreFailsByName(boolean nacos3) {
        assertThatThrownBy(() -> content.requireIn(serving(Map.of()), nacos3))
                .hasMessageContainingAll("config shop/G/a.yaml", "user auditor");
    }

    @Test
    void aTrialOf3xMustHaveTheDefaultNamespace() {
        Map<ContentKey, String> items =
                Map.of(ContentKey.of(ContentKey.Type.CONFIG, List.of("", "G", "b.yaml")), "1");
        assertThatThrownBy(
                        () ->
                                new TrialContentCheck(serving(items))
                                        .requireIn(serving(Map.of()), true))
                .hasMessageContaining("(default)/G/b.yaml");
    }

    @Test
    void anotherValueFailsUnlessItWasPublishedMeanwhile() throws IOException {
        TrialContentCheck.Source trial = serving(Map.of(CONFIG, "2", USER, ""));
        assertThatThrownBy(() -> content.requireIn(trial, false)).hasMessageContaining("a.yaml");
        running.put(CONFIG, "3");
        assertThat(content.requireIn(trial, false)).contains("1 config", "1 user");
    }

    @Test
    void aStoppedServerIsNotTakenForAnEmptyOne() throws IOException {
        TrialContentCheck stopped =
                new TrialContentCheck(
                        () -> {
                            throw new IOException("refused");
                        });
        assertThat(stopped.requireIn(serving(Map.of()), false)).contains("not compared");
        assertThatThrownBy(stopped::requireReadable).hasMessageContaining("cannot be read");
    }
}

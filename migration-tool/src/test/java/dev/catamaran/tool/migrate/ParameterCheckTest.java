package dev.catamaran.tool.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.ServiceKey;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ParameterCheckTest {

    @Test
    void refusesWhatIsBeyondTheDefaultLimits() {
        assertThat(refusal("public", "DEFAULT", 1_023)).isEmpty();
        assertThat(refusal("public", "DEFAULT", 1_024).orElseThrow()).contains("metadata");
        assertThat(refusal("a.b", "DEFAULT", 1).orElseThrow()).contains("namespace");
        assertThat(refusal("public", "c".repeat(65), 1).orElseThrow()).contains("cluster");
    }

    private static Optional<String> refusal(String namespace, String cluster, int valueLength) {
        return ParameterCheck.refusal(
                new ServiceKey(namespace, "G", "orders"),
                cluster,
                "127.0.0.1",
                Map.of("k", "v".repeat(valueLength)));
    }
}

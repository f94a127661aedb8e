package dev.catamaran.tool.upgrade.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FingerprintTest {

    private static Fingerprint node(
            String anonymous, String metrics, String metadata, String push) {
        return new Fingerprint(
                Map.of(
                        "anonymous-list",
                        anonymous,
                        "metrics-route",
                        metrics,
                        "long-metadata",
                        metadata,
                        "switch.pushEnabled",
                        push));
    }

    private final Fingerprint before =
            Fingerprint.sharedBy(
                    List.of(
                            node("refused", "answered 404", "works", "true"),
                            node("refused", "answered 404", "works", "false")));

    @Test
    void whatTheNodesLackedOrDisagreedOnIsNotDemanded() {
        assertThat(before.deviations("a", node("refused", "works", "works", "other"), Set.of()))
                .isEmpty();
    }

    @Test
    void anOpenDoorAndALostCapabilityAreNamedUnlessAccepted() {
        Fingerprint now = node("allowed", "works", "answered 400", "true");

        assertThat(before.deviations("a", now, Set.of()))
                .satisfiesExactly(
                        first ->
                                assertThat(first)
                                        .contains("anonymous-list at a", "refused", "allowed"),
                        second ->
                                assertThat(second)
                                        .contains("answered 400", "--accept long-metadata"));
        assertThat(before.deviations("a", now, Set.of("long-metadata"))).hasSize(1);
    }

    @Test
    void aServerWithOldConfigsIsToBeRestartedIfItsReactorStopped() {
        Fingerprint before =
                new Fingerprint(Map.of(Fingerprint.NEW_CONFIG_VALUE, Fingerprint.WORKS));
        Fingerprint now = new Fingerprint(Map.of(Fingerprint.NEW_CONFIG_VALUE, "old value"));

        assertThat(before.deviations("10.0.0.1:8848", now, Set.of()))
                .singleElement()
                .asString()
                .endsWith("but not if that server logs \"I/O reactor\": restart it instead");
    }
}

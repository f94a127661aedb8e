package dev.catamaran.tool.upgrade.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.watch.Reading.Answer;
import dev.catamaran.tool.upgrade.watch.Reading.NodeReading;
import dev.catamaran.tool.upgrade.watch.Reading.Write;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class VerdictTest {

    private static final int NEVER = -1;
    private static final Expectation REPLACING_C = Expectation.replacing("c", Duration.ZERO);

    private static NodeReading lists(String node, String... instances) {
        return new NodeReading(node, Answer.LISTED, "", Set.of(instances), Set.of(), Map.of());
    }

    private static NodeReading answers(String node, Answer answer) {
        return new NodeReading(node, answer, "error", Set.of(), Set.of(), Map.of());
    }

    /** The second at which readings every 2 s first show harm, within two minutes. */
    private static int harmAt(Expectation expected, IntFunction<List<NodeReading>> nodes) {
        Verdict verdict = Verdict.HEALTHY;
        for (int second = 0; second < 120; second += 2) {
            verdict = verdict.after(new Reading(nodes.apply(second)), second * 1000L, expected);
            if (!verdict.harm(
                            verdict.suspects().stream()
                                    .collect(Collectors.toMap(one -> one, one -> Liveness.ASSUMED)))
                    .isEmpty()) {
                return second;
            }
        }
        return NEVER;
    }

    @Test
    void anInstanceThatOneNodeLacksIsHarmAfter20SecondsEvenAtTheNewServer() {
        assertThat(harmAt(REPLACING_C, at -> List.of(lists("a", "x"), lists("b", "x"), lists("c"))))
                .isEqualTo(20);
    }

    @Test
    void aFlappingInstanceIsHarmToo() {
        assertThat(
                        harmAt(
                                Expectation.CALM,
                                at ->
                                        List.of(
                                                lists("a", "x"),
                                                lists("b", "x"),
                                                at % 6 == 2 ? lists("c", "x") : lists("c"))))
                .isBetween(20, 24);
    }

    @Test
    void instancesThatComeAndGoWithADelayAreNoHarm() {
        assertThat(
                        harmAt(
                                Expectation.CALM,
                                at ->
                                        List.of(
                                                lists("a", "v" + at / 16),
                                                lists("b", "v" + at / 16),
                                                lists("c", "v" + (at - 14) / 16))))
                .isEqualTo(NEVER);
    }

    @Test
    void instancesThatOnlyOneNodeListsAreHarmFromThreeOn() {
        assertThat(
                        harmAt(
                                Expectation.CALM,
                                at -> List.of(lists("a", "x", "y"), lists("b"), lists("c"))))
                .isEqualTo(NEVER);
        assertThat(
                        harmAt(
                                Expectation.CALM,
                                at -> List.of(lists("a", "x", "y", "z"), lists("b"), lists("c"))))
                .isEqualTo(20);
    }

    @Test
    void theReplacedNodeMayBeDownOrStartingButMustNotRefuseLogins() {
        NodeReading seesItDown =
                new NodeReading("a", Answer.LISTED, "", Set.of("x"), Set.of("c"), Map.of());
        for (Answer answer : List.of(Answer.ABSENT, Answer.FAILED)) {
            assertThat(harmAt(REPLACING_C, at -> List.of(seesItDown, answers("c", answer))))
                    .isEqualTo(NEVER);
        }
        assertThat(harmAt(REPLACING_C, at -> List.of(seesItDown, answers("c", Answer.FORBIDDEN))))
                .isEqualTo(20);
        assertThat(harmAt(Expectation.CALM, at -> List.of(seesItDown, answers("c", Answer.ABSENT))))
                .isEqualTo(6);
        assertThat(harmAt(Expectation.CALM, at -> List.of(seesItDown, lists("c", "x"))))
                .isEqualTo(16);
    }

    @Test
    void thePlannedGapExcusesPersistentWritesAlone() {
        Expectation lastServer = Expectation.replacing("c", Duration.ofSeconds(30));
        for (Write write : Write.values()) {
            NodeReading failing =
                    new NodeReading(
                            "a", Answer.LISTED, "", Set.of(), Set.of(), Map.of(write, "503"));

            assertThat(harmAt(lastServer, at -> List.of(failing)))
                    .isEqualTo(write == Write.PERSISTENT ? 50 : 20);
        }
    }
}

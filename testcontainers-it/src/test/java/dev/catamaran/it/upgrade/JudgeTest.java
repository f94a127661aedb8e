package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.upgrade.Observation.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JudgeTest {
    private static Observation seen(Kind kind, long millis, String... problems) {
        return new Observation(kind, 0, millis, "", "", problems.length == 0, List.of(problems));
    }

    private static List<String> violationsWith(Observation one) {
        return Judge.violations(
                Judge.Period.ROLL,
                new Figures(
                        List.of(
                                seen(Kind.CONSUMER_SAMPLE, 1),
                                seen(Kind.GRPC_SAMPLE, 1),
                                one,
                                seen(Kind.EDITS, 1))));
    }

    @ParameterizedTest
    @EnumSource(names = {"CONSUMER_SAMPLE", "GRPC_SAMPLE"})
    void eachConsumerMayMissTwoInstanceSecondsPer100(Kind consumer) {
        assertThat(violationsWith(seen(consumer, 600, "a", "b"))).isEmpty();
        assertThat(violationsWith(seen(consumer, 601, "a", "b"))).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"LISTED_TWICE", "OFFLINE_IN_SERVICE", "STEADY_MISSING", "EDITS"})
    void oneWrongAnswerFailsTheRoll(Kind kind) {
        assertThat(violationsWith(seen(kind, 1, "a"))).containsExactly(kind + ": [a]");
    }

    @Test
    void onlyAStagedUpgradeMayFailOneCall() {
        Figures one = new Figures(List.of(seen(Kind.DEPLOYMENT, 7, "refused")));
        Figures two = new Figures(List.of(seen(Kind.DEPLOYMENT, 7, "refused", "reset")));
        assertThat(Judge.failedCalls(Judge.Period.ROLL, one))
                .containsExactly("00:00:00.000 DEPLOYMENT : refused");
        assertThat(Judge.failedCalls(Judge.Period.STAGED, one)).isEmpty();
        assertThat(Judge.failedCalls(Judge.Period.STAGED, two)).hasSize(2);
        assertThat(one.slowestCallMs()).isEqualTo(7);
    }

    @Test
    void endedInstancesAreOnlyReported() {
        assertThat(violationsWith(seen(Kind.ENDED_LISTED, 1, "a"))).isEmpty();
    }

    @Test
    void aPeriodWithoutObservationsFails() {
        assertThat(Judge.violations(Judge.Period.ROLL, new Figures(List.of()))).hasSize(3);
    }

    @Test
    void aStagedUpgradeReportsEveryViolation() {
        Figures figures =
                new Figures(
                        List.of(
                                seen(Kind.CONSUMER_SAMPLE, 3_001, "a"),
                                seen(Kind.CONFIG_PUBLISH, 1, "refused"),
                                seen(Kind.PERSISTENT_WRITE, 15_001, "refused"),
                                seen(Kind.LISTING, 1, "a"),
                                seen(Kind.CONFIG_WRONG, 1, "absent")));
        assertThat(Judge.violations(Judge.Period.STAGED, figures)).hasSize(5);
        assertThat(Judge.violations(Judge.Period.STAGED_UNDO, figures)).hasSize(1);
        assertThat(Judge.violations(Judge.Period.OUTAGE, figures)).isEmpty();
    }

    @Test
    void aRunNeedsAuditedWritesAndMayLoseNone() {
        assertThat(Judge.violationsOfRun(row(""), new Figures(List.of()))).hasSize(2);
        assertThat(
                        Judge.violationsOfRun(
                                row(""),
                                new Figures(
                                        List.of(
                                                seen(Kind.PERSISTENT_WRITE, 1),
                                                seen(Kind.CONFIG_DELIVERY, 1),
                                                seen(Kind.LOST_WRITE, 1, "a")))))
                .containsExactly("lost persistent writes: 1");
    }

    @Test
    void aRowWithASecondJobAllowsNoStaleConfig() {
        Figures figures =
                new Figures(
                        List.of(
                                seen(Kind.PERSISTENT_WRITE, 1),
                                seen(Kind.CONFIG_DELIVERY, 1),
                                seen(Kind.CONFIG_READ, 1, "200 1000 in place of 6000")));
        assertThat(Judge.violationsOfRun(row(""), figures)).isEmpty();
        assertThat(Judge.violationsOfRun(row("3.1.1"), figures))
                .containsExactly("CONFIG_READ: [200 1000 in place of 6000]");
    }

    private static Scenario row(String then) {
        return Scenario.parse("id,compose,staged,forward,1.4.3,2.5.2," + then + ",");
    }
}

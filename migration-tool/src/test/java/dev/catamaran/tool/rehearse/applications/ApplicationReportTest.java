package dev.catamaran.tool.rehearse.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Outage;
import dev.catamaran.history.instances.Recording.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApplicationReportTest {

    private static final String ADDRESS = "127.78.0.1:8080";
    private static final Map<String, Boolean> HEALTHY = Map.of(ADDRESS, true);
    private static final Map<String, Boolean> UNHEALTHY = Map.of(ADDRESS, false);
    private static final Map<String, Boolean> ABSENT = Map.of();
    private static final String V1 = "old";
    private static final String V2 = "new";
    private static final String POLLER = "poller";

    private final List<Outage> outages = new ArrayList<>();
    private long nowMs;
    private final Recorder recorder = new Recorder(() -> nowMs);

    @BeforeEach
    void oneInstance() {
        recorder.addConsumer1x(V1);
        recorder.add(
                Lifetime.registered("orders", ADDRESS, Holder.HEARTBEATS, new Span(9_900, 10_000)));
    }

    private void got(String consumer, long atMs, Map<String, Boolean> health) {
        nowMs = atMs;
        if (consumer.equals(POLLER)) {
            recorder.polled(consumer, "orders", atMs, health);
        } else {
            recorder.pushed(consumer, "orders", health);
        }
    }

    private void ends(boolean deregistered, long atMs) {
        Ending how = deregistered ? Ending.DEREGISTERED : Ending.CRASHED;
        recorder.update(ADDRESS, one -> one.ended(how, new Span(atMs - 100, atMs)));
    }

    private Recording until(long endMs) {
        nowMs = endMs;
        return recorder.recording(outages);
    }

    private List<String> findings() {
        return ApplicationReport.of(until(300_000)).findings().stream()
                .map(ApplicationFinding::text)
                .toList();
    }

    @Test
    void anInstanceThatIsListedForAsLongAsItLivesPasses() {
        got(V2, 0, ABSENT);
        got(V2, 10_100, HEALTHY);
        ends(true, 50_000);
        got(V2, 49_950, ABSENT);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aGapOfOneMillisecondIsMissedEvenDuringAKill() {
        outages.add(Outage.killed("a", 39_000));
        got(V2, 10_100, HEALTHY);
        got(V2, 40_000, ABSENT);
        got(V2, 40_001, HEALTHY);

        assertThat(findings())
                .containsExactly(
                        "MISSED 1.x instance 127.78.0.1:8080 of orders: at 40.0s new no longer"
                                + " listed it; it was live since 10.0s");
    }

    @Test
    void aLiveInstanceThatTurnsUnhealthyIsMissed() {
        got(POLLER, 10_100, HEALTHY);
        got(POLLER, 26_000, UNHEALTHY);

        assertThat(findings())
                .singleElement()
                .asString()
                .contains("26.0s poller listed it as unhealthy");
    }

    @Test
    void membersMayDifferWhileARegistrationSpreads() {
        got(V1, 10_100, HEALTHY);
        got(V1, 10_500, ABSENT);
        got(V1, 20_500, HEALTHY);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aLossAfterThatIsMissedThoughThePollIntervalHasNotPassed() {
        got(V1, 10_100, HEALTHY);
        got(V1, 14_000, ABSENT);
        got(V1, 15_000, HEALTHY);

        assertThat(findings()).singleElement().asString().contains("14.0s old no longer");
    }

    @Test
    void anInstanceThatShowsLateOrNeverIsMissed() {
        got(V1, 0, ABSENT);
        got(V2, 0, ABSENT);
        got(V2, 13_001, HEALTHY);

        assertThat(findings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("13.0s new had never listed it"),
                        second -> assertThat(second).contains("23.0s old had never listed it"));
    }

    @Test
    void anInstanceThatEndsBeforeItIsDueNeedNotShow() {
        got(V1, 0, ABSENT);
        ends(true, 20_000);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aDeadInstanceIsStaleAfterItsDeadlineEvenIfUnhealthy() {
        ends(false, 50_000);
        got(V1, 10_100, HEALTHY);
        got(V2, 10_100, HEALTHY);
        got(V2, 65_000, UNHEALTHY);
        got(V2, 83_001, ABSENT);
        got(V1, 93_000, ABSENT);

        assertThat(findings())
                .containsExactly(
                        "STALE 1.x instance 127.78.0.1:8080 of orders: at 83.0s new still listed"
                                + " it; it died at 50.0s and was due to be gone at 83.0s");
    }

    @Test
    void aDeregisteredInstanceThatComesBackIsStale() {
        ends(true, 50_000);
        got(POLLER, 50_100, ABSENT);
        got(POLLER, 70_000, HEALTHY);
        got(POLLER, 71_000, ABSENT);

        assertThat(findings()).singleElement().asString().startsWith("STALE").contains("70.0s");
    }

    @Test
    void aPollerIsJudgedByWhenItAskedAndNotWhileItsMemberIsDown() {
        got(POLLER, 9_000, ABSENT);
        got(POLLER, 30_000, HEALTHY);
        ends(true, 50_000);
        nowMs = 60_000;
        recorder.polled(POLLER, "orders", 49_000, HEALTHY);

        assertThat(findings()).isEmpty();
    }

    @Test
    void theSameAddressInAnotherServiceIsAnotherInstance() {
        got(V2, 10_100, HEALTHY);
        nowMs = 40_000;
        recorder.pushed(V2, "stock", ABSENT);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aListedDeadInstanceIsUndecidedUntilItGoesOrItsDeadlinePasses() {
        got(V2, 10_100, HEALTHY);
        ends(false, 50_000);

        assertThat(new EphemeralJudge(until(83_000)).undecided()).isPresent();
        assertThat(new EphemeralJudge(until(83_000)).violations()).isEmpty();
        assertThat(new EphemeralJudge(until(83_001)).undecided()).isEmpty();
        assertThat(new EphemeralJudge(until(83_001)).violations()).hasSize(1);

        got(V2, 80_000, ABSENT);
        assertThat(new EphemeralJudge(until(80_000)).undecided()).isEmpty();
    }

    @Test
    void theReportCountsInstancesAndSamplesTheWorstSubscriber() {
        got(V1, 10_000, HEALTHY);
        got(V2, 10_000, HEALTHY);
        got(POLLER, 20_000, ABSENT);
        got(V2, 30_000, ABSENT);
        ends(false, 40_000);

        ApplicationReport report = ApplicationReport.of(until(50_000));

        assertThat(report.findings()).hasSize(2);
        assertThat(List.of(report.instances(), report.died(), report.missed(), report.stale()))
                .containsExactly(1L, 1L, 1L, 0L);
        assertThat(report.samples())
                .contains(
                        new VisibilitySample(20_000, 1, 1, 1),
                        new VisibilitySample(30_000, 1, 0, 1),
                        new VisibilitySample(40_000, 0, 0, 1));
    }
}

package dev.catamaran.tool.rehearse.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.rehearse.applications.InstanceLife.End;
import dev.catamaran.tool.rehearse.applications.ListConsumer.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApplicationJudgeTest {

    private static final String ADDRESS = "127.78.0.1:8080";
    private static final Map<String, Boolean> HEALTHY = Map.of(ADDRESS, true);
    private static final Map<String, Boolean> UNHEALTHY = Map.of(ADDRESS, false);
    private static final Map<String, Boolean> ABSENT = Map.of();
    private static final ListConsumer V1 = new ListConsumer("old", Kind.SUBSCRIBER_1X);
    private static final ListConsumer V2 = new ListConsumer("new", Kind.SUBSCRIBER_2X);
    private static final ListConsumer POLLER = new ListConsumer("poller", Kind.POLLER);

    private final List<ReceivedList> lists = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private InstanceLife instance =
            new InstanceLife("orders", ADDRESS, Generation.V1, 9_900, 10_000, null);

    private void got(ListConsumer consumer, long atMs, Map<String, Boolean> health) {
        lists.add(new ReceivedList(consumer, "orders", atMs, atMs, health));
    }

    private void ends(boolean deregistered, long atMs) {
        instance = instance.ended(new End(deregistered, atMs - 100, atMs));
    }

    private ApplicationHistory until(long endMs) {
        return new ApplicationHistory(List.of(instance), lists, outages, endMs);
    }

    private List<String> findings() {
        return new ApplicationJudge(until(300_000))
                .findings().stream().map(ApplicationFinding::text).toList();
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
        lists.add(new ReceivedList(POLLER, "orders", 49_000, 60_000, HEALTHY));

        assertThat(findings()).isEmpty();
    }

    @Test
    void theSameAddressInAnotherServiceIsAnotherInstance() {
        got(V2, 10_100, HEALTHY);
        lists.add(new ReceivedList(V2, "stock", 40_000, 40_000, ABSENT));

        assertThat(findings()).isEmpty();
    }

    @Test
    void aListedDeadInstanceIsUndecidedUntilItGoesOrItsDeadlinePasses() {
        got(V2, 10_100, HEALTHY);
        ends(false, 50_000);

        assertThat(new ApplicationJudge(until(83_000)).undecided()).isPresent();
        assertThat(new ApplicationJudge(until(83_000)).findings()).isEmpty();
        assertThat(new ApplicationJudge(until(83_001)).undecided()).isEmpty();
        assertThat(new ApplicationJudge(until(83_001)).findings()).hasSize(1);

        got(V2, 80_000, ABSENT);
        assertThat(new ApplicationJudge(until(80_000)).undecided()).isEmpty();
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

package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.report.UpgradeReport;
import dev.catamaran.tool.upgrade.watch.Event;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a run says about its effect on clients, beforehand and afterwards. */
class ClientImpactTest {
    static String summary(Simulation run, Result result) {
        return String.join(
                "\n",
                new UpgradeReport("job", List.of(), result, run.timeline, List.of(), List.of(), "")
                        .summary());
    }

    @Test
    void aGapAtOneServerIsCountedThoughItIsTooShortToBeHarm() {
        Simulation run = SwapTest.cluster(1, "2.3.2", "2.5.1");
        long[] stoppedMs = {Long.MAX_VALUE};
        SimulatedCluster.Machine peer = run.cluster.leader;
        run.cluster.hook =
                what -> {
                    if (what.startsWith("after stop-old")) {
                        stoppedMs[0] = Math.min(stoppedMs[0], run.cluster.nowMs());
                    }
                    long since = run.cluster.nowMs() - stoppedMs[0];
                    peer.failsWrites = since >= 4_000 && since < 8_000;
                    peer.hidden = peer.failsWrites ? Set.of("app-1", "app-2", "app-3") : Set.of();
                };
        assertThat(summary(run, run.upgrade()))
                .contains(
                        "lacked 3 instances for up to 4 s (12 instance-seconds), and 2 of the"
                                + " driver's probes failed")
                .doesNotContain("harm");
    }

    @Test
    void aServerThatRefusesClientsIsNotCounted() {
        Simulation run = SwapTest.cluster(1, "2.3.2", "2.5.1");
        run.cluster.hook =
                what ->
                        run.cluster.machines.forEach(
                                one ->
                                        one.failsWrites =
                                                run.cluster.restarts.access(one.address)
                                                        == TrafficControl.Access.DRIVER);
        assertThat(summary(run, run.upgrade()))
                .contains("lacked no instance, and none of the driver's probes failed");
    }

    @ParameterizedTest
    @CsvSource({"4000,7", "8000,13"})
    void delayedWritesCountAsTheirWaitForTcpAndNotAsFailures(long detectionMs, int seconds) {
        Simulation run = SwapTest.cluster(1, "2.3.2", "2.5.1");
        run.cluster.dropsCalls = false;
        run.cluster.restarts.delaysWrites = true;
        run.cluster.restarts.detectionMs = detectionMs;
        run.cluster.failsWritesWhileDelayed = true;
        assertThat(summary(run, run.upgrade()))
                .contains(
                        "none of the driver's probes failed",
                        "persistent writes waited or failed for about %d s".formatted(seconds));
    }

    @Test
    void anEndedInstanceThatOnlyAFencedServerListsHasNotComeBack() {
        Simulation run = SwapTest.cluster(1, "2.3.2", "2.5.1");
        long[] stoppedMs = {Long.MAX_VALUE};
        boolean[] listedAgain = {false};
        run.cluster.hook =
                what -> {
                    if (what.startsWith("after stop-old")) {
                        stoppedMs[0] = Math.min(stoppedMs[0], run.cluster.nowMs());
                    }
                    for (SimulatedCluster.Machine one : run.cluster.machines) {
                        long since = run.cluster.nowMs() - stoppedMs[0];
                        boolean hasOldSnapshot =
                                since > 4_000
                                        && since < 40_000
                                        && run.cluster.restarts.access(one.address)
                                                != TrafficControl.Access.EVERYONE;
                        listedAgain[0] |= hasOldSnapshot;
                        one.stale = hasOldSnapshot || since < 0 ? Set.of("ended") : Set.of();
                    }
                };
        run.upgrade();
        assertThat(listedAgain[0]).isTrue();
        assertThat(run.timeline).noneMatch(event -> event.text().contains("came back"));
    }

    @Test
    void aRollbackAnnouncesItsOutageAndDoesNotCallItHarm() {
        Simulation run = new Simulation(1);
        run.until = Optional.of("jraft");
        run.upgrade();
        run.until = Optional.empty();
        run.output.clear();
        Result result = run.rollback();
        run.assertEndsOn(Software.NACOS_1, result, "the rollback");
        assertThat(String.join("\n", run.output))
                .containsSubsequence(
                        "Plan: roll back to Nacos 1.",
                        "all servers at once",
                        "all writes and publishes fail",
                        "] back-to-mirroring");
        assertThat(run.timeline).noneMatch(event -> event.kind() == Event.Kind.HARM);
        assertThat(summary(run, result)).contains("lacked no instance", "no server answered for");
    }

    @Test
    void theCheckNamesTheClientsThatPassThePacketFilter() {
        Simulation run = SwapTest.cluster(1, "2.3.2", "2.5.1");
        run.cluster.swaps.clients =
                List.of(
                        Client.of("10.0.0.2", "Nacos-Java-Client:v1.4.7", false),
                        Client.of("10.0.0.3", "Nacos-Java-Client:v2.5.2", true),
                        Client.of("10.1.1.1", "Nacos-Java-Client:v1.4.7", false));
        run.upgrade();
        assertThat(run.timeline)
                .extracting(Event::text)
                .filteredOn(text -> text.contains("pass its packet filter"))
                .singleElement()
                .asString()
                .endsWith("Nacos-Java-Client 1.4.7 over HTTP at 1 address: 10.0.0.2.");
    }

    @Test
    void aResumedRunDoesNotCountARestartThatIsDone() {
        Simulation run = SwapTest.cluster(1, "2.3.2", "2.5.1");
        run.cluster.failing.add("after-node");
        run.upgrade();
        run.output.clear();
        run.upgrade();
        assertThat(run.output).contains("  Restarts: 2, one server at a time");
    }
}

package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the pause of Nacos's expiry and health checks must not cause. */
class PausedChecksTest {

    private static Simulation cluster(String release) {
        Simulation run =
                release.startsWith("1.")
                        ? new Simulation(1)
                        : SwapTest.cluster(1, release, "2.5.1");
        run.cluster.dropsCalls = false;
        return run;
    }

    @ParameterizedTest
    @CsvSource({"1.4.6, true", "1.4.6, false", "2.2.3, true", "2.4.3, true"})
    @Tag("full")
    void theChecksRunAgainFiveMinutesAfterAKill(String release, boolean nodesRunTimers) {
        boolean killed = true;
        for (int change = 0; killed; change += 7) {
            Simulation run = cluster(release);
            SimulatedCluster cluster = run.cluster;
            cluster.restarts.nodesRunTimers = nodesRunTimers;
            killed = run.isKilledAt(change, run::upgrade);
            for (int second = 0; second < 300; second += 10) {
                cluster.advance(10_000);
            }

            assertThat(cluster.storedChecks).as("change %d", change).isTrue();
            assertThat(cluster.machines)
                    .as("change %d", change)
                    .allMatch(one -> one.checks || !cluster.answers(one));
            assertThat(cluster.violations).as("change %d", change).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"5000, false", "600000, true"})
    void aTimerThatCannotBeSetIsReportedOnlyIfThatLasts(long refusesLoginsMs, boolean warns) {
        Simulation run = cluster("2.4.3");
        run.cluster.advance(5_000);
        run.cluster.restarts.refusesLoginsMs = refusesLoginsMs;

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(run.output.stream().anyMatch(line -> line.contains("may not resume its checks")))
                .isEqualTo(warns);
    }

    /** A server that hears no heartbeat would push shortened lists until it is stopped. */
    @ParameterizedTest
    @CsvSource({"1, 1.4.2", "1, 2.2.3", "3, 1.4.2", "3, 2.0.3"})
    void anOutagePausesTheChecksBeforeItRefusesHeartbeats(int servers, String release) {
        Simulation run =
                servers == 1 ? SwapTest.single(1) : OfflineTest.cluster(1, servers, release);
        SimulatedCluster cluster = run.cluster;
        if (servers == 1) {
            cluster.swaps.begin(release, "2.5.1");
        }
        List<Boolean> checksWhileRefusing = new ArrayList<>();
        cluster.hook =
                cluster.hook.andThen(
                        what -> {
                            if (what.matches("before stop-(old|new).*")) {
                                cluster.machines.stream()
                                        .filter(cluster::answers)
                                        .forEach(one -> checksWhileRefusing.add(one.checks));
                            }
                        });

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(run.rollback().outcome()).isEqualTo(Outcome.ROLLED_BACK);

        assertThat(checksWhileRefusing).hasSizeGreaterThanOrEqualTo(2).containsOnly(false);
        assertThat(cluster.machines).allMatch(one -> one.checks);
        assertThat(cluster.restarts.hasTimers()).isFalse();
    }

    @Test
    void aLivingDriverKeepsThePauseThroughALongRestartAndLeavesNoTimer() {
        Simulation run = cluster("2.4.3");
        SimulatedCluster cluster = run.cluster;
        cluster.hook =
                what -> {
                    if (what.startsWith("after stop-old")) {
                        for (int second = 0; second < 600; second += 2) {
                            cluster.advance(2_000);
                        }
                    }
                };

        SwapTest.assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "slow stops");
        assertThat(cluster.restarts.hasTimers()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "deployed, true, true",
        "deployed, false, false",
        "public##CATAMARAN_UPGRADE@@ephemeral-1/127.0.0.2:9#DEFAULT, false, true"
    })
    void anInstanceThatComesBackIsRemovedUnlessItSendsHeartbeatsOrIsAProbe(
            String instance, boolean sendsHeartbeats, boolean stays) {
        Simulation run = cluster("2.4.3");
        SimulatedCluster cluster = run.cluster;
        run.until = Optional.of("roll-1");
        run.cluster.hook =
                what -> {
                    if (what.startsWith("after start-new")) {
                        cluster.ephemeral.add(instance);
                        cluster.advance(2_000);
                        cluster.ephemeral.remove(instance);
                        cluster.advance(2_000);
                        cluster.ephemeral.add(instance);
                    }
                };
        if (!sendsHeartbeats) {
            cluster.restarts.silent.add(instance);
        }

        Result result = run.upgrade();

        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.PAUSED);
        assertThat(cluster.ephemeral.contains(instance)).isEqualTo(stays);
    }
}

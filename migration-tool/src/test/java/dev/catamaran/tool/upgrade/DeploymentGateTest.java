package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.report.UpgradeReport;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the gate and the summary make of applications that start and end during a restart. */
class DeploymentGateTest {

    private final Simulation run = SwapTest.single(1);
    private final SimulatedCluster cluster = run.cluster;

    private static String instance(String service, int port) {
        return new InstanceKey(ServiceKey.of("public", "G", service), "127.0.0.1", port, "DEFAULT")
                .toString();
    }

    private void register(int services) {
        cluster.ephemeral.clear();
        IntStream.range(0, services).forEach(n -> cluster.ephemeral.add(instance("s" + n, 80)));
    }

    private void duringTheOutage(Runnable change) {
        cluster.hook =
                what -> {
                    if (what.startsWith("after stop-")) {
                        change.run();
                    }
                };
    }

    private String summary(Driver.Result result) {
        return String.join(
                "\n",
                new UpgradeReport("job", List.of(), result, run.timeline, List.of(), List.of(), "")
                        .summary());
    }

    @Test
    void aRedeployedInstanceStopsNeitherAnUpgradeNorItsRollback() {
        register(8);
        for (int port : new int[] {81, 82}) {
            duringTheOutage(
                    () -> {
                        cluster.ephemeral.remove(instance("s0", port - 1));
                        cluster.ephemeral.add(instance("s0", port));
                    });

            Driver.Result result = port == 81 ? run.upgrade() : run.rollback();

            assertThat(result.outcome())
                    .as(result.message())
                    .isIn(Driver.Outcome.UPGRADED, Driver.Outcome.ROLLED_BACK);
            assertThat(run.output).anyMatch(line -> line.contains("(1 redeployed)"));
            assertThat(summary(result))
                    .containsPattern(
                            "Outage: +no server answered for \\d+ s, during the planned restart")
                    .contains("lacked no instance", "every instance is back, or was redeployed");
        }
    }

    @Test
    void anEmptiedServiceIsNamedWithinTheAllowanceToo() {
        register(20);
        duringTheOutage(() -> cluster.ephemeral.remove(instance("s7", 80)));

        Driver.Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Driver.Outcome.UPGRADED);
        assertThat(summary(result))
                .contains("1 instance has not come back", "left without instances: public##G@@s7");
    }

    @Test
    void aLossStopsTheStepOnceNoClientCouldStillReturn() {
        register(1);
        duringTheOutage(cluster.ephemeral::clear);

        Driver.Result result = run.upgrade();

        assertThat(result.message())
                .contains(
                        "1 of 1 ephemeral",
                        "left without instances: public##G@@s0",
                        "--accept-missing");
        assertThat(summary(result))
                .contains("no server answered for", "1 instance has not come back");

        long resumedMs = cluster.nowMs();
        assertThat(run.upgrade().outcome()).isEqualTo(Driver.Outcome.FAILED);
        assertThat(cluster.nowMs() - resumedMs)
                .as("settle, and the slowest SDK")
                .isBetween(65_000L, 80_000L);

        run.acceptMissing = true;
        result = run.upgrade();
        assertThat(result.outcome()).isEqualTo(Driver.Outcome.UPGRADED);
        assertThat(summary(result)).contains("left without instances: public##G@@s0");
    }

    @Test
    void aWaitPrintsAnUnchangedMessageOnce() throws Exception {
        long changesAtMs = cluster.nowMs() + 200_000;

        run.observer()
                .poll(
                        "it",
                        Duration.ofMinutes(5),
                        () -> List.of(cluster.nowMs() < changesAtMs ? "one cause" : "another"));

        assertThat(run.output)
                .containsExactly(
                        "  waiting for it (up to 300 s)",
                        "  still waiting for it: one cause",
                        "  still waiting for it: another");
    }

    @Test
    void theOutageDoesNotCountAsTimeForWhichAServerLackedInstances() {
        cluster.restarts.hasFilter = false;
        SimulatedCluster.Machine server = cluster.leader;
        cluster.hook =
                what -> {
                    if (what.startsWith("before stop-old")) {
                        // a stopping server drops its gRPC clients before it closes its HTTP port
                        server.hidden = Set.of("app-1");
                        cluster.advance(2_000);
                    } else if (what.startsWith("after start-new")) {
                        server.answersAtMs += 20_000;
                    }
                };

        assertThat(summary(run.upgrade())).containsPattern("lacked 1 instance for up to [1-4] s");
    }
}

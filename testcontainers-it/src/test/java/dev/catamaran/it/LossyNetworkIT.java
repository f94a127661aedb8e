package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.catamaran.history.Call;
import dev.catamaran.history.Finding;
import dev.catamaran.history.History;
import dev.catamaran.history.Outcome;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.ClusterStatus;
import dev.catamaran.tool.live.admin.MemberApi;
import dev.catamaran.tool.members.LocalCluster;
import dev.catamaran.tool.members.MemberProcess;
import dev.catamaran.tool.members.PortAllocator;
import dev.catamaran.tool.rehearse.writers.Workload;
import dev.catamaran.tool.rehearse.writers.WorkloadSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three of ten packets between members are lost for a minute. */
@InSuite(Suite.FAULTS)
@Tag("full")
class LossyNetworkIT {

    private static final int WRITES_PER_SECOND = 20;
    private static final Duration LOSSY = Duration.ofSeconds(60);

    @TempDir Path folder;

    @Test
    void aNetworkThatLosesPacketsMovesNothingLosesNothingAndIsNamed() throws Exception {
        try (LossyNetwork network = network();
                LocalCluster fleet =
                        LocalCluster.prepare(
                                network.inside(Distribution.here().server(), folder),
                                folder,
                                LossyNetwork.HOST,
                                PortAllocator.choose(3),
                                List.of());
                MemberApi api = new MemberApi()) {
            MemberCluster cluster = new MemberCluster(api);
            for (MemberProcess member : fleet.members()) {
                member.start();
            }
            fleet.members().forEach(cluster::awaitReady);
            cluster.climb(fleet.addresses(), Phase.MIRRORING);
            cluster.climb(fleet.addresses(), Phase.JRAFT);
            String first = fleet.addresses().get(0);
            long epoch = cluster.status(first).map(ClusterStatus::epoch).orElseThrow();

            History history = new History();
            try (Workload load = load(fleet, history);
                    PhaseWatch watch = PhaseWatch.start(fleet.addresses(), Phase.JRAFT, epoch)) {
                load.start();
                awaitWrites(history);
                network.lose(30);
                long until = System.nanoTime() + LOSSY.toNanos();
                await("a doctor that names it")
                        .atMost(LOSSY)
                        .until(() -> doctor(first).contains("packets-lost"));
                await("the end of a lossy minute")
                        .atMost(LOSSY.multipliedBy(2))
                        .until(() -> System.nanoTime() - until > 0);
                network.lose(0);
                awaitWrites(history);
                load.stop();

                assertThat(watch.strays()).isEmpty();
                assertThat(watch.looks()).isGreaterThan(100);
                List<Finding> wrong = cluster.judge(fleet.addresses(), load, history);
                assertThat(wrong).as(() -> told(history, wrong)).isEmpty();
                System.out.printf(
                        "acknowledged=%d phase-looks=%d%n",
                        acknowledged(history, 0), watch.looks());
            }
        }
    }

    /** All that was done with the first record that is wrong. */
    private static String told(History history, List<Finding> wrong) {
        return wrong.stream()
                .findFirst()
                .map(
                        first ->
                                history.calls().stream()
                                        .map(String::valueOf)
                                        .filter(
                                                call ->
                                                        call.contains(
                                                                String.valueOf(first.record())))
                                        .collect(Collectors.joining("\n")))
                .orElse("");
    }

    private static LossyNetwork network() throws InterruptedException {
        try {
            return LossyNetwork.create();
        } catch (IOException e) {
            return abort("this machine can make no network of its own: " + e.getMessage());
        }
    }

    private static String doctor(String member) throws Exception {
        return Distribution.here().output("doctor", "--members", member);
    }

    private static void awaitWrites(History history) {
        int from = history.size();
        await("acknowledged writes")
                .atMost(MemberCluster.SOON)
                .until(() -> acknowledged(history, from) >= 10);
    }

    private static long acknowledged(History history, int from) {
        return history.since(from).stream()
                .filter(
                        call ->
                                call instanceof Call.Write write
                                        && write.outcome() == Outcome.ACKNOWLEDGED)
                .count();
    }

    private Workload load(LocalCluster fleet, History history) throws Exception {
        long beganNs = System.nanoTime();
        LongSupplier clock = () -> System.nanoTime() - beganNs;
        return Workload.connect(
                new WorkloadSettings(
                        fleet.addresses(), WRITES_PER_SECOND, folder.resolve("clients")),
                history,
                clock,
                address -> fleet.member(address).starts());
    }
}

package dev.catamaran.it;

import static dev.catamaran.it.MemberCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.Call;
import dev.catamaran.history.History;
import dev.catamaran.history.Outcome;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.judgement.Phase;
import dev.catamaran.server.boot.DeadlyClockwork;
import dev.catamaran.server.boot.FaultPlanter;
import dev.catamaran.server.time.Failpoint;
import dev.catamaran.tool.live.admin.MemberApi;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.members.LocalCluster;
import dev.catamaran.tool.members.MemberProcess;
import dev.catamaran.tool.members.PortAllocator;
import dev.catamaran.tool.rehearse.plan.Step;
import dev.catamaran.tool.rehearse.writers.Workload;
import dev.catamaran.tool.rehearse.writers.WorkloadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs by seed with members that are processes: clients write, the cluster is led up or down, and
 * meanwhile a member dies in the midst of its work, is killed, or is halted. Then everybody is
 * there again, all copies are equal, and what the clients were told since the first run holds. The
 * members live on from run to run. {@code -Dcatamaran.it.runs=200} plays so many, {@code
 * -Dcatamaran.it.from=SEED} from another one on.
 */
@InSuite(Suite.FAULTS)
@Tag("full")
class ProcessRunsIT {

    private static final int WRITES_PER_SECOND = 40;
    private static final int MEMBERS = 3;
    private static final List<Failpoint> POINTS = List.of(Failpoint.values());

    /** As long as a move takes, from the order to its end. */
    private static final int MOVE_MS = 1_500;

    /** How long a member has to come where it is to die. */
    private static final Duration TO_THE_POINT = Duration.ofSeconds(5);

    private static final Duration LOOK = Duration.ofMillis(100);

    @TempDir Path folder;

    private final Map<String, Integer> happened = new TreeMap<>();

    @Test
    void losesNothingWhoeverDiesWhenTheClusterMoves() throws Exception {
        int runs = Integer.getInteger("catamaran.it.runs", 4);
        long from = Long.getLong("catamaran.it.from", 1);
        LaunchSpec server = Distribution.here().brokenServer(FaultPlanter.DIES_WHEN_TOLD);
        try (LocalCluster fleet =
                        LocalCluster.prepare(
                                server, folder, PortAllocator.choose(MEMBERS), List.of());
                MemberApi api = new MemberApi()) {
            MemberCluster cluster = new MemberCluster(api);
            for (MemberProcess member : fleet.members()) {
                member.start();
            }
            fleet.members().forEach(cluster::awaitReady);
            cluster.climb(fleet.addresses(), Phase.MIRRORING);
            History history = new History();
            try (Workload load = load(fleet, history)) {
                load.start();
                for (long seed = from; seed < from + runs; seed++) {
                    Witness.seed(seed);
                    if (seed > from) {
                        load.resume();
                    }
                    long began = System.nanoTime();
                    String what = play(new Random(seed), fleet, api, cluster);
                    load.pause();
                    assertThat(cluster.judge(fleet.addresses(), load, history))
                            .as("seed %d: %s", seed, what)
                            .isEmpty();
                    System.out.printf(
                            "seed=%d acknowledged=%d ms=%d %s%n",
                            seed,
                            acknowledged(history),
                            (System.nanoTime() - began) / 1_000_000,
                            what);
                }
                load.resume();
            }
            assertThat(acknowledged(history)).isGreaterThan(20L * runs);
            System.out.printf("runs=%d %s%n", runs, happened);
        }
    }

    /** Leads the cluster somewhere while something happens to a member; tells what. */
    private String play(Random random, LocalCluster fleet, MemberApi api, MemberCluster cluster)
            throws Exception {
        Phase now = cluster.statusOf(fleet.addresses().get(0)).phase();
        Phase to = now == Phase.JRAFT ? Phase.MIRRORING : Phase.JRAFT;
        MemberProcess victim = fleet.members().get(random.nextInt(MEMBERS));
        int delayMs = random.nextInt(MOVE_MS);
        int dice = random.nextInt(10);
        String what;
        if (dice < 6) {
            Failpoint point = POINTS.get(random.nextInt(POINTS.size()));
            what = diesAt(point, to, fleet, api) ? "died at " + point : "did not come to " + point;
        } else {
            order(to, fleet, api);
            TimeUnit.MILLISECONDS.sleep(delayMs);
            if (dice < 8) {
                victim.kill();
                what = "killed after " + delayMs + " ms";
            } else {
                int haltedMs = 500 + random.nextInt(5_000);
                Step.Harm halt = Harms.halt();
                halt.begin(victim);
                TimeUnit.MILLISECONDS.sleep(haltedMs);
                halt.end(victim);
                what = "halted after " + delayMs + " ms for " + haltedMs + " ms";
            }
        }
        happened.merge(what.replaceAll(" [A-Z_0-9]+\\b.*", ""), 1, Integer::sum);
        for (MemberProcess member : fleet.members()) {
            if (!member.isAlive()) {
                member.kill();
                member.start();
            }
        }
        fleet.members().forEach(cluster::awaitReady);
        lead(to, fleet, api, cluster);
        return now + " -> " + to + ", a member " + what;
    }

    /** Whoever comes to a point first dies there; false if nobody does. */
    private static boolean diesAt(Failpoint point, Phase to, LocalCluster fleet, MemberApi api)
            throws Exception {
        for (MemberProcess member : fleet.members()) {
            Files.writeString(DeadlyClockwork.order(member.home()), point.name());
        }
        boolean died;
        try {
            await().atMost(TO_THE_POINT)
                    .pollInterval(LOOK)
                    .until(
                            () -> {
                                order(to, fleet, api);
                                return !fleet.members().stream().allMatch(MemberProcess::isAlive);
                            });
            died = true;
        } catch (ConditionTimeoutException nobodyCameThere) {
            died = false;
        }
        for (MemberProcess member : fleet.members()) {
            if (!Files.deleteIfExists(DeadlyClockwork.order(member.home()))) {
                // it has taken its order; while it is still going down nobody would start it again
                await(member.address() + " dead").atMost(SOON).until(() -> !member.isAlive());
                died = true;
            }
        }
        return died;
    }

    /** Orders it at every member that answers; whether that helps is seen from the phase. */
    private static void order(Phase to, LocalCluster fleet, MemberApi api) {
        for (String address : fleet.addresses()) {
            try {
                if (api.order(address, to, false).isOk()) {
                    return;
                }
            } catch (IOException down) {
                // or just going down
            }
        }
    }

    private static void lead(Phase to, LocalCluster fleet, MemberApi api, MemberCluster cluster) {
        await("phase " + to)
                .atMost(SOON)
                .pollInterval(LOOK)
                .until(
                        () -> {
                            boolean there =
                                    fleet.addresses().stream()
                                            .allMatch(
                                                    address ->
                                                            cluster.status(address)
                                                                    .filter(s -> s.phase() == to)
                                                                    .isPresent());
                            if (!there) {
                                order(to, fleet, api);
                            }
                            return there;
                        });
    }

    private static long acknowledged(History history) {
        return history.calls().stream()
                .filter(Call.Write.class::isInstance)
                .map(Call.Write.class::cast)
                .filter(write -> write.outcome() == Outcome.ACKNOWLEDGED)
                .count();
    }

    private Workload load(LocalCluster fleet, History history) throws Exception {
        long beganNs = System.nanoTime();
        return Workload.connect(
                new WorkloadSettings(
                        fleet.addresses(), WRITES_PER_SECOND, folder.resolve("clients")),
                history,
                () -> System.nanoTime() - beganNs,
                address -> fleet.member(address).starts());
    }
}

package dev.catamaran.it.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.writers.Digests;
import dev.catamaran.it.writers.Writers;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.util.FileSystemUtils;

/** Plays one plan, while clients write, and judges after each step. */
final class RollRun implements AutoCloseable {

    private static final Duration UP = Duration.ofMinutes(10);

    private static final Duration HALT = Duration.ofSeconds(10);

    private static final String RECORDS = "data/naming";

    private final RollPlan plan;
    private final NacosServer first;
    private final NacosServer last;
    private final ServerCluster cluster;

    private RollRun(RollPlan plan) throws IOException {
        this.plan = plan;
        NacosServer from = RealServers.nacos(plan.from()).withExternalDatabase();
        this.first = plan.route().isFrom1x() ? from.as14() : from;
        this.last = RealServers.nacos(plan.to()).withExternalDatabase();
        this.cluster = ClusterPlan.of(first, RollPlan.MEMBERS).prepare();
    }

    static void play(RollPlan plan, Path folder) throws Exception {
        System.out.printf(
                "%s, again by -Dcatamaran.it.seed=%d%n%s%n",
                plan.route(), plan.seed(), plan.text());
        Witness.seed(plan.seed());
        try (RollRun run = new RollRun(plan)) {
            run.play(folder);
        }
    }

    private void play(Path folder) throws Exception {
        try (Writers writers = begin(folder)) {
            writers.judge("the beginning of " + plan.text());
            Phase phase = Phase.LEGACY;
            for (RollStep step : plan.steps()) {
                System.out.printf("%tT %s%n", System.currentTimeMillis(), step.line());
                if (plan.route() == Route.UP_FROM_14
                        && step instanceof RollStep.Ours
                        && reals() > 1) {
                    // real 1.4 servers lose writes just after one has gone
                    writers.holding(
                            () -> {
                                take(step);
                                cluster.awaitUp();
                            });
                } else {
                    take(step);
                }
                writers.judge("\"" + step.line() + "\" of " + plan.text());
                if (step instanceof RollStep.Move move) {
                    if (phase == Phase.LEGACY) {
                        writers.holding(
                                () ->
                                        Digests.assertEqual(
                                                cluster.addresses(), this::confirmDeletes));
                    } else {
                        writers.compareDigests(cluster.addresses());
                    }
                    phase = move.to();
                } else if (!plan.route().isFrom1x() && reals() == 0) {
                    writers.compareDigests(cluster.addresses());
                }
            }
        }
    }

    /**
     * Nothing is mirrored in LEGACY, so the JRaft stack keeps what an earlier mirror or the double
     * write of Nacos 2.0 left there. If the writers have since deleted over 20 % of that, the
     * mirror waits for an operator. The judgement before this has shown that the primary lost
     * nothing.
     */
    private void confirmDeletes() throws IOException {
        HeldDeletes.confirmAny(cluster.node(0).api());
    }

    private Writers begin(Path folder) throws IOException {
        if (plan.steps().get(0) instanceof RollStep.Begin begin) {
            node(begin.member()).become(OurCluster.kind());
        }
        cluster.start();
        List<String> services = new ArrayList<>();
        for (int i = 1; i <= RollPlan.MEMBERS; i++) {
            services.add("written-" + plan.seed() + "-" + i);
        }
        if (plan.route().isFrom1x()) {
            awaitStoreOf1x(plan.route() == Route.UP_FROM_14);
            services.replaceAll(name -> HomeOf14.known(name, cluster.nodes()));
        } else {
            cluster.awaitUp();
            if (NacosServer.of(plan.from()).hasUpgrade()) {
                cluster.awaitUpgraded();
            }
        }
        return Writers.start(cluster.addresses(), services, plan.clients(), plan.seed(), folder);
    }

    private void awaitStoreOf1x(boolean leavesRaft) throws IOException {
        if (!leavesRaft) {
            HomeOf14.awaitLeader(cluster.nodes());
            return;
        }
        cluster.awaitUp();
        await("the switch of 1.4")
                .atMost(UP)
                .until(() -> cluster.nodes().stream().allMatch(HomeOf14::hasLeft));
    }

    private long reals() {
        return cluster.nodes().stream().filter(node -> node.kind() instanceof NacosServer).count();
    }

    private void take(RollStep step) throws IOException {
        if (step instanceof RollStep.Begin) {
            return;
        }
        if (step instanceof RollStep.Ours ours) {
            becomeOurs(node(ours.member()), ours.keepsHome());
        } else if (step instanceof RollStep.Real real) {
            become(node(real.member()), last, real.keepsHome());
        } else if (step instanceof RollStep.Move move) {
            OurCluster.climb(cluster.addresses(), move.to());
        } else if (step instanceof RollStep.Suffer suffer) {
            suffer(node(suffer.member()), suffer.harm());
        } else if (step instanceof RollStep.TurnBack back) {
            turnBack(back.leavesRaft());
        } else {
            throw new AssertionError("no way to do " + step);
        }
    }

    private ServerNode node(int member) {
        return cluster.node(member - 1);
    }

    private void becomeOurs(ServerNode node, boolean keepsHome) throws IOException {
        CatamaranServer ours = OurCluster.kind();
        if (!plan.route().isFrom1x()) {
            ours = ours.setting("catamaran.planned", planned()).setting("catamaran.join", "yes");
            become(node, ours, keepsHome);
            return;
        }
        node.stop();
        HomeOf14.assertNeverUpgraded(node);
        HomeOf14.leaveOutWhat14HasNot(node.home());
        node.become(ours);
        node.start();
    }

    /** All that are ones of ours at some time: each is to know the others before they come. */
    private String planned() {
        return plan.steps().stream()
                .filter(RollStep.Ours.class::isInstance)
                .map(step -> node(((RollStep.Ours) step).member()).address())
                .collect(Collectors.joining(","));
    }

    private static void become(ServerNode node, ServerKind kind, boolean keepsHome)
            throws IOException {
        node.stop();
        if (!keepsHome) {
            node.wipe();
        }
        node.become(kind);
        node.start();
        node.awaitUp(UP);
    }

    private static void suffer(ServerNode node, RollStep.Harm harm) throws IOException {
        switch (harm) {
            case KILLED -> {
                node.kill();
                node.start();
            }
            case RESTARTED -> node.restart();
            case HALTED -> {
                node.pause();
                await().pollDelay(HALT).atMost(HALT.multipliedBy(2)).until(() -> true);
                node.resume();
            }
        }
        node.awaitUp(UP);
    }

    /** As docs/runbooks/rollback.md has it. */
    private void turnBack(boolean leavesRaft) throws IOException {
        ServerNode leader = HomeOf14.awaitLeader(cluster.nodes());
        List<ServerNode> followers =
                cluster.nodes().stream().filter(node -> node != leader).toList();
        followers.get(0).stop();
        // the other two go on acknowledging, so this home falls behind
        await().pollDelay(HALT).atMost(UP).until(() -> true);
        assertThat(HomeOf14.awaitLeader(List.of(leader, followers.get(1)))).isSameAs(leader);
        followers.get(1).stop();
        leader.stop();
        // where the raft of 1.x evens out a last write in doubt, the second's own files must do
        for (ServerNode node : leavesRaft ? followers : followers.subList(0, 1)) {
            Files.move(node.home().resolve(RECORDS), node.home().resolve("naming-before"));
            FileSystemUtils.copyRecursively(
                    leader.home().resolve(RECORDS), node.home().resolve(RECORDS));
        }
        // with a member that never comes 1.4 servers stay on the raft of 1.x
        List<String> listed = new ArrayList<>(cluster.addresses());
        if (!leavesRaft) {
            listed.add("127.0.0.1:9");
        }
        cluster.list(listed);
        for (ServerNode node : cluster.nodes()) {
            HomeOf14.leaveOutWhat14HasNot(node.home());
            // their RocksDB reads no logs of ours
            Files.move(node.home().resolve("data/protocol/raft"), node.home().resolve("groups"));
            node.become(first);
            node.start();
        }
        awaitStoreOf1x(leavesRaft);
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}

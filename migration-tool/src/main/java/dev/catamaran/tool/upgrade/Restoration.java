package dev.catamaran.tool.upgrade;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Puts Nacos 1.x back on a cluster of members in LEGACY. Nacos elects whichever server asks first,
 * and a leader that lacks the last writes undoes them. So the leader stops last, and every home
 * gets its records before any server starts.
 */
record Restoration(
        Observer observer,
        RunningJob job,
        Gate gate,
        Watcher watcher,
        ClientFence fence,
        Step step) {

    private static final String SOURCE = "source";
    private static final String STOPPED = "all stopped";

    void run() throws IOException, StepFailedException, InterruptedException {
        watcher.expect(Expectation.OUTAGE);
        List<String> nodes = observer.file().addresses();
        for (String node : nodes) {
            job.once(CommandName.CHECK_NODE, node);
        }
        gate.takeBaselineFromAnyNode();
        List<InstanceRecord> ephemeral = List.of();
        if (job.mark(STOPPED).isEmpty()) {
            ephemeral = ephemeralInstances();
            stopLeaderLast(nodes);
            job.setMark(STOPPED, "yes");
        }
        String source = job.mark(SOURCE).orElseThrow();
        job.once(CommandName.PACK_RECORDS, source);
        for (String node : nodes) {
            if (!node.equals(source)) {
                job.once(CommandName.UNPACK_RECORDS, node);
            }
            job.once(CommandName.PREPARE_NACOS1, node);
        }
        ManagedServer nacos = ManagedServer.of(Software.NACOS_1);

        for (String node : nodes) {
            // until all have changed their raft, Nacos 1.4 can acknowledge a write that failed
            fence.restrict(node, TrafficControl.Access.PEERS);
            job.start(nacos.start(), nacos.stop(), node, job.answersAs(nacos, node));
        }
        boolean fenced = fence.renew();
        for (String node : nodes) {
            job.awaitStart(nacos.start(), node, job.answersAs(nacos, node));
        }
        gate.awaitReady(step);
        awaitRaft();
        gate.canaries().check();
        if (fenced) {
            new EphemeralSnapshot(ephemeral).restore(observer, nodes.get(0));
        }
        for (String node : nodes) {
            fence.open(node);
        }
        watcher.expect(Expectation.CALM);
        gate.restoreEdits(nodes.get(0));
    }

    /** None if no member can be read, which must not hold up a rollback. */
    private List<InstanceRecord> ephemeralInstances() {
        for (String member : observer.state().running(Software.CATAMARAN)) {
            try {
                return observer.cluster().inventory(member).registered().stream()
                        .filter(InstanceRecord::healthy)
                        .toList();
            } catch (IOException e) {
                observer.log().accept("  " + e.getMessage());
            }
        }
        return List.of();
    }

    private void awaitRaft() throws StepFailedException, InterruptedException {

        // beside a server of 1.3, they keep the old raft
        if (!observer.state().nodes().stream().allMatch(node -> node.runsAtLeast("1.4.0"))) {
            return;
        }
        for (String server : observer.file().addresses()) {
            observer.await(
                    server + " to leave its old raft",
                    () ->
                            observer.cluster().restarts().hasLeftOldRaft(server)
                                    ? List.of()
                                    : List.of("it has not heard from all peers"));
        }
    }

    private void stopLeaderLast(List<String> nodes)
            throws IOException, StepFailedException, InterruptedException {
        while (true) {
            ClusterState cluster =
                    observer.awaitState("a leader of the 1.x store", this::obstacles);
            List<String> running = cluster.running(Software.CATAMARAN);
            Optional<String> leader = hasMajority(cluster) ? source(cluster) : job.mark(SOURCE);
            String source = leader.orElseThrow();
            job.setMark(SOURCE, source);
            List<String> left = new ArrayList<>();
            for (String node : nodes) {
                if (running.contains(node)) {
                    job.forgetCommands(node);
                }
                if (!job.hasRun(CommandName.STOP_CATAMARAN, node)) {
                    left.add(node);
                }
            }
            if (left.isEmpty()) {
                return;
            }
            String next =
                    left.stream().filter(node -> !node.equals(source)).findFirst().orElse(source);
            job.stop(ManagedServer.of(Software.CATAMARAN), next);
        }
    }

    private List<String> obstacles(ClusterState cluster) {
        List<String> obstacles = new ArrayList<>();
        if (hasMajority(cluster)) {
            obstacles.addAll(cluster.membersNotIn(Set.of(Phase.LEGACY)));
            if (source(cluster).isEmpty()) {
                obstacles.add("the members follow no leader");
            }
        } else if (job.mark(SOURCE).isEmpty()) {
            obstacles.add("too few members answer to tell whose records are the newest");
        }
        cluster.running(Software.NACOS_1)
                .forEach(node -> obstacles.add(node + " runs Nacos 1.x already; stop it"));
        return obstacles;
    }

    /**
     * Members cannot lead the group of Nacos 1.4, whose last server may have been half replaced.
     */
    private Optional<String> source(ClusterState cluster) {
        return cluster.legacyLeader()
                .or(() -> job.mark(JobProgress.NODE).filter(node -> cluster.awaitsNacosLeader()));
    }

    private static boolean hasMajority(ClusterState cluster) {
        return cluster.running(Software.CATAMARAN).size() * 2 > cluster.nodes().size();
    }
}

package dev.catamaran.tool.upgrade;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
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
record Restoration(Observer observer, RunningJob job, Gate gate) {

    private static final String SOURCE = "source";
    private static final String STOPPED = "all stopped";

    void run() throws IOException, StepFailedException, InterruptedException {
        List<String> nodes = observer.file().addresses();
        for (String node : nodes) {
            job.once(CommandName.CHECK_NODE, node);
        }
        gate.takeBaselineFromAnyNode();
        if (job.mark(STOPPED).isEmpty()) {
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
        for (String node : nodes) {
            job.start(
                    CommandName.START_NACOS1,
                    CommandName.STOP_NACOS1,
                    node,
                    job.answersAs(Software.NACOS_1, node));
        }
        for (String node : nodes) {
            job.awaitStart(CommandName.START_NACOS1, node, job.answersAs(Software.NACOS_1, node));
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
            job.stop(CommandName.STOP_CATAMARAN, next, Software.CATAMARAN);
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

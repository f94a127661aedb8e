package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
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
record Restoration(Restart restart, Observer observer, RunningJob job, List<String> nodes) {

    static final Action CHECK_NODES =
            Action.always("check-nodes", restart -> of(restart).checkNodes());

    static final Action STOP_MEMBERS =
            Action.unlessStopped("stop-members", restart -> of(restart).stopLeaderLast())
                    .writing(Mark.SOURCE, Mark.ALL_STOPPED);

    static final Action COPY_RECORDS =
            Action.always("copy-records", restart -> of(restart).copyRecords())
                    .reading(Mark.SOURCE);

    static final Action START_SERVERS =
            Action.always("start-all", restart -> of(restart).startServers());

    static final Action AWAIT_RAFT =
            Action.always(
                    "await-raft",
                    restart -> {
                        of(restart).awaitRaft();
                        restart.gate().canaries().check();
                    });

    /** The same without canaries, which would overwrite the last write before the stop. */
    static final Action AWAIT_RAFT_CHANGE =
            Action.always(AWAIT_RAFT.name(), restart -> of(restart).awaitRaft());

    static final Action ADMIT_CLIENTS =
            Action.always("admit-clients-everywhere", restart -> of(restart).admitClients());

    private static Restoration of(Restart restart) {
        return new Restoration(
                restart, restart.observer(), restart.job(), restart.observer().addresses());
    }

    private void checkNodes() throws IOException, StepFailedException, InterruptedException {
        for (String node : nodes) {
            job.once(CommandName.CHECK_NODE, node);
        }
    }

    private void copyRecords() throws IOException, StepFailedException, InterruptedException {
        String source = job.mark(Mark.SOURCE).orElseThrow();
        // all copies come first, so that a job that takes over can pack an unchanged home again
        for (String node : nodes) {
            if (!node.equals(source) && !job.hasRun(CommandName.UNPACK_RECORDS, node)) {
                job.once(CommandName.PACK_RECORDS, source);
                job.once(CommandName.UNPACK_RECORDS, node);
            }
        }
        for (String node : nodes) {
            job.once(CommandName.PREPARE_NACOS1, node);
        }
    }

    private void startServers() throws IOException, StepFailedException, InterruptedException {
        ManagedServer nacos = ManagedServer.NACOS_1;
        for (String node : nodes) {
            // until all have changed their raft, Nacos 1.4 can acknowledge a write that failed
            restart.barrier().restrict(node, TrafficControl.Access.PEERS);
            job.start(nacos.start(), nacos.stop(), node, nacos.answersAt(observer, node));
        }
        restart.barrier().renew();
        for (String node : nodes) {
            job.awaitStart(nacos.start(), node, nacos.answersAt(observer, node));
        }
    }

    private void awaitRaft() throws StepFailedException, InterruptedException {
        // beside a server of 1.3, they keep the old raft
        boolean changesRaft =
                observer.state().nodes().stream()
                        .allMatch(node -> node.runsRelease(Trait.CHANGES_RAFT_AFTER_START));
        for (String server : changesRaft ? nodes : List.<String>of()) {
            observer.await(
                    server + " to leave its old raft",
                    () ->
                            restart.client().hasLeftOldRaft(server)
                                    ? List.of()
                                    : List.of("it has not heard from all peers"));
        }
    }

    private void admitClients() throws StepFailedException, InterruptedException {
        AllServers.admit(restart);
        restart.watcher().expect(Expectation.CALM);
    }

    private void stopLeaderLast() throws IOException, StepFailedException, InterruptedException {
        while (true) {
            ClusterState cluster =
                    observer.awaitState("a leader of the 1.x store", this::obstacles);
            List<String> running = cluster.running(Software.CATAMARAN);
            Optional<String> leader =
                    hasMajority(cluster) ? source(cluster) : job.mark(Mark.SOURCE);
            String source = leader.orElseThrow();
            job.set(Mark.SOURCE, source);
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
                job.set(Mark.ALL_STOPPED);
                return;
            }
            String next =
                    left.stream().filter(node -> !node.equals(source)).findFirst().orElse(source);
            ServerProcess.stop(restart, ManagedServer.MEMBER, next);
        }
    }

    private List<String> obstacles(ClusterState cluster) {
        List<String> obstacles = new ArrayList<>();
        if (hasMajority(cluster)) {
            obstacles.addAll(cluster.membersNotIn(Set.of(Phase.LEGACY)));
            if (source(cluster).isEmpty()) {
                obstacles.add("the members follow no leader");
            }
        } else if (!job.has(Mark.SOURCE)) {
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
                .or(() -> job.mark(Mark.NODE).filter(node -> cluster.awaitsNacosLeader()));
    }

    private static boolean hasMajority(ClusterState cluster) {
        return cluster.running(Software.CATAMARAN).size() * 2 > cluster.nodes().size();
    }
}

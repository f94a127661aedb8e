package dev.catamaran.tool.upgrade;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the server of one node. What it does next follows from what answers there, so it can be
 * entered again at any point.
 *
 * @param stopNew stops the new server, if an attempt to start it hangs
 */
record Replacement(
        Observer observer,
        RunningJob job,
        Gate gate,
        Step step,
        Software from,
        Software to,
        CommandName stopNew) {

    /** Nacos looks for expired instances every 5 s. */
    private static final Duration EXPIRY_ROUND = Duration.ofSeconds(6);

    static Replacement of(Observer observer, RunningJob job, Gate gate, Step step) {
        return switch (step.kind()) {
            case CATAMARAN ->
                    new Replacement(
                            observer,
                            job,
                            gate,
                            step,
                            Software.NACOS_1,
                            Software.CATAMARAN,
                            CommandName.STOP_CATAMARAN);
            case NACOS2 ->
                    new Replacement(
                            observer,
                            job,
                            gate,
                            step,
                            Software.CATAMARAN,
                            Software.NACOS_2,
                            CommandName.STOP_NACOS2);
            case NACOS1 ->
                    new Replacement(
                            observer,
                            job,
                            gate,
                            step,
                            Software.CATAMARAN,
                            Software.NACOS_1,
                            CommandName.STOP_NACOS1);
            default -> throw new IllegalArgumentException(step + " is no replacement");
        };
    }

    void run() throws IOException, StepFailedException, InterruptedException {
        if (job.mark(JobProgress.NODE).isEmpty()) {
            Optional<String> next =
                    observer.awaitState("every node to be ready", this::obstacles)
                            .nextToReplace(from);
            gate.takeBaseline();
            if (next.isEmpty()) {
                return;
            }
            job.setMark(JobProgress.NODE, next.get());
        }
        String node = job.mark(JobProgress.NODE).orElseThrow();
        gate.takeBaselineFromAnyNode();
        ExpiryPause pause = new ExpiryPause(observer, job);

        // the old server may have been started again since an earlier run stopped it
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now -> now.node(node).runs(from) ? obstacles(now) : List.of());
        if (cluster.node(node).runs(from)) {
            job.forgetCommands(node);
        }
        pause.begin(
                cluster.running(Software.NACOS_1).stream()
                        .filter(one -> !one.equals(node))
                        .toList());
        if (!cluster.node(node).runs(to)) {
            swap(node);
        }
        gate.awaitReady(step);
        Duration settle = observer.file().times().settle();
        observer.log().accept("  every node is ready; settling for " + settle.toSeconds() + " s");
        observer.ticker().pause(settle);
        if (pause.isOn()) {
            pause.end();
            // the gate must see what the resumed checks do
            observer.ticker().pause(settle.isZero() ? settle : EXPIRY_ROUND);
        }
    }

    private void swap(String node) throws IOException, StepFailedException, InterruptedException {
        List<CommandName> commands = step.commands();
        CommandName start = commands.get(commands.size() - 1);
        job.stop(commands.get(0), node, from);
        Observer.Check answers = job.answersAs(to, node);
        for (CommandName between : commands.subList(1, commands.size() - 1)) {
            job.once(between, node);
        }
        job.start(start, stopNew, node, answers);
        job.awaitStart(start, node, answers);
    }

    /** Why no server may be stopped now. */
    private List<String> obstacles(ClusterState cluster) {
        if (to == Software.NACOS_1) {
            return rollbackObstacles(cluster);
        }
        List<String> obstacles = new ArrayList<>(gate.unready(step, cluster));
        if (to == Software.NACOS_2) {
            obstacles.addAll(cluster.membersNotIn(Set.of(Phase.FINALIZED)));
        } else {
            cluster.hold().ifPresent(obstacles::add);
            if (obstacles.isEmpty() && cluster.running(from).size() == 1) {
                obstacles.addAll(membersWithoutCompanion(cluster));
            }
        }
        return obstacles;
    }

    /**
     * The member that goes back may be the very reason for the rollback, so it need not be well.
     */
    private List<String> rollbackObstacles(ClusterState cluster) {
        Optional<String> leaving = job.mark(JobProgress.NODE).or(() -> cluster.nextToReplace(from));
        return leaving.map(cluster::unreadyBesides).orElse(List.of());
    }

    /** Members that were started without the upstream show it only when the last Nacos is gone. */
    private List<String> membersWithoutCompanion(ClusterState cluster) {
        List<String> findings = new ArrayList<>();
        if (observer.file().companion().isPresent()) {
            for (String member : cluster.running(Software.CATAMARAN)) {
                try {
                    observer.cluster().preflight(member).stream()
                            .filter(finding -> finding.startsWith("last-config-server"))
                            .forEach(finding -> findings.add(member + ": " + finding));
                } catch (IOException e) {
                    findings.add(String.valueOf(e.getMessage()));
                }
            }
        }
        return findings;
    }
}

package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Planner;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Decides whether a run may begin, and with which steps. It only reads the cluster. */
public final class Admission {

    /** Long enough for a write in flight or an election, short enough for a mistyped address. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /**
     * A job of this cluster that has not ended.
     *
     * @param id its id in the journal
     */
    public record Unfinished(String id, JobProgress progress) {}

    private final Observer observer;
    private final Optional<Unfinished> unfinished;
    private final boolean takeOver;

    /**
     * Prepares the decision.
     *
     * @param takeOver whether to plan anew, whichever job has the cluster
     */
    public Admission(Observer observer, Optional<Unfinished> unfinished, boolean takeOver) {
        this.observer = observer;
        this.unfinished = unfinished;
        this.takeOver = takeOver;
    }

    /** The progress with which an upgrade begins or goes on. */
    public JobProgress upgrade() throws StepFailedException, InterruptedException {
        refuseOtherDrivers();
        Optional<JobProgress> resumed = resumed();
        if (resumed.isPresent()) {
            if (resumed.get().rollback()) {
                throw new StepFailedException(
                        "a rollback of this cluster has not ended. Finish it with catamaran upgrade"
                                + " rollback, or add --take-over to upgrade from here");
            }
            return resumed.get();
        }
        Duration limit = Collections.min(List.of(LIMIT, observer.file().times().gate()));
        List<ClusterState> last = new ArrayList<>();
        refuse(
                "the cluster is not healthy, or cannot be read",
                observer.poll(
                        "a healthy cluster",
                        limit,
                        () -> {
                            last.add(0, observer.state());
                            return last.get(0).unready(Step.of(Step.Kind.PREFLIGHT).allowed());
                        }));
        ClusterState cluster = last.get(0);
        refuse("the upgrade cannot begin", Planner.obstacles(cluster, observer.file()));
        refuse(
                "the nodes hold different records; compare them with catamaran verify",
                observer.poll(
                        "equal records",
                        limit,
                        observer.agreement(Baseline.EMPTY, reading -> List.of())));
        return JobProgress.of(false, Planner.upgrade(cluster, observer.file()), paused());
    }

    /** The progress with which a rollback begins or goes on. */
    public JobProgress rollback() throws StepFailedException {
        refuseOtherDrivers();
        Optional<JobProgress> resumed = resumed();
        if (resumed.isPresent() && resumed.get().rollback()) {
            return resumed.get();
        }
        ClusterState cluster = observer.state();
        Optional<String> replacing =
                unfinished.flatMap(job -> job.progress().mark(JobProgress.NODE));
        refuse("the rollback cannot begin", Planner.rollbackObstacles(cluster, replacing));
        if (unfinished.isEmpty() && !takeOver && cluster.running(Software.CATAMARAN).isEmpty()) {
            throw new StepFailedException("every node runs Nacos 1.x already");
        }
        List<Step> steps = Planner.rollback(cluster, observer.file());
        JobProgress back =
                resumed.map(progress -> progress.turnedBack(steps))
                        .orElseGet(() -> JobProgress.of(true, steps, paused()));
        // a node that was left half replaced goes back first, while the others keep their majority
        Optional<String> down = replacing.filter(node -> cluster.node(node).member().isEmpty());
        return down.filter(node -> !cluster.node(node).runs(Software.NACOS_1))
                .map(node -> back.withMarks(marks -> marks.put(JobProgress.NODE, node)))
                .orElse(back);
    }

    private Optional<JobProgress> resumed() {
        return unfinished.filter(job -> !takeOver).map(Unfinished::progress);
    }

    /** Checks that an abandoned job has turned off are turned on by its successor. */
    private List<String> paused() {
        return unfinished.map(job -> job.progress().paused()).orElse(List.of());
    }

    private void refuseOtherDrivers() throws StepFailedException {
        if (!takeOver) {
            refuse(
                    "another driver has this cluster",
                    observer.otherDrivers(unfinished.map(Unfinished::id).orElse("")));
        }
    }

    private static void refuse(String why, List<String> problems) throws StepFailedException {
        if (!problems.isEmpty()) {
            throw new StepFailedException(why, problems);
        }
    }
}

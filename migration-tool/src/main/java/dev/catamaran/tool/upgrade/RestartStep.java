package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Restarts one server in the release that it runs. It can be entered again at any point. */
record RestartStep(
        Observer observer,
        RunningJob job,
        Gate gate,
        Watcher watcher,
        RestartSequence sequence,
        Step step) {

    /** Marks that the server did not come back as it should. */
    private static final String FAILED = "failed";

    void run() throws IOException, StepFailedException, InterruptedException {
        if (job.mark(JobProgress.NODE).isEmpty()) {
            List<String> done =
                    job.progress().done().stream().map(JobProgress.StepResult::node).toList();
            String next =
                    gate.awaitReady(step)
                            .nextToReplace(one -> !done.contains(one.address()))
                            .orElseThrow();
            gate.takeBaseline();
            job.setMark(JobProgress.NODE, next);
        }
        String node = job.mark(JobProgress.NODE).orElseThrow();
        watcher.expect(new Expectation(Optional.of(node), Duration.ZERO));
        if (job.mark(FAILED).isPresent()) {
            // the operator has probably corrected the setting since
            job.forgetCommands(node);
            job.clearMark(FAILED);
        }
        ManagedServer server =
                new ManagedServer(
                        "Nacos",
                        NodeState::runsNacos2OrLater,
                        CommandName.START_SAME,
                        CommandName.STOP_SAME,
                        !observer.state().running(Software.NACOS_3).isEmpty());
        observer.awaitState(
                "the other nodes to be ready",
                cluster ->
                        job.hasRun(server.stop(), node) ? List.of() : cluster.unreadyBesides(node));
        ExpiryPause pause = new ExpiryPause(observer, job);
        pause.beginForCluster();
        try {
            sequence.stop(server, node);
            sequence.start(server, node);
            // a deleted pod returns by itself, but only this command resumes what its stop has
            // paused
            job.once(server.start(), node);

            sequence.admit(server, node, step);
        } catch (StepFailedException failed) {
            job.setMark(FAILED, "yes");
            throw new StepFailedException(
                    "%s\nNo other server was touched in this step. Correct the settings of %s; the next run restarts it first"
                            .formatted(failed.getMessage(), node));
        }
        pause.endAndWatch();
    }
}

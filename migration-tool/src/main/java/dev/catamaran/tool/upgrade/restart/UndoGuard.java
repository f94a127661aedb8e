package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.UndoPlan;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Ends an undo that would do more harm than the step has done, as {@link UndoPlan} decides. */
final class UndoGuard {

    static final Action REQUIRE_RETURN =
            Action.unlessStarted("require-return", UndoGuard::requireReturn).reading(Mark.ANSWERED);

    /**
     * The only server that can lead needs its own raft log, which this command would move aside.
     */
    static final Action PREPARE_NACOS1 =
            Action.unlessStarted(
                    "prepare-nacos1-unless-leader",
                    restart -> {
                        if (!restart.job().hasBegun(CommandName.START_NACOS1, restart.node())
                                && !UndoPlan.mustLead(restart.observer().state())) {
                            restart.once(CommandName.PREPARE_NACOS1);
                        }
                    });

    private UndoGuard() {}

    /** Fails if the new server must keep running. */
    static void requireStop(Observer observer, RunningJob job, Gate gate, String node)
            throws IOException, StepFailedException, InterruptedException {
        Step step = job.step();
        Optional<String> obstacle =
                job.spec().strategy().hasMembers()
                        ? UndoPlan.obstacle(
                                observer.state(), node, ManagedServer.later(step).software())
                        : UndoPlan.obstacleToSwap(
                                observer.state(),
                                node,
                                step,
                                job.has(Mark.ANSWERED) || peersHaveSeen(observer, step, node));
        if (obstacle.isPresent() && !SingleServerData.saveHalfStarted(observer, job, gate, node)) {
            throw new StepFailedException.NoReturn(
                    "The step was not undone: " + obstacle.get() + ".");
        }
    }

    private static void requireReturn(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        Observer observer = restart.observer();
        ManagedServer stopped = restart.facts().leaving();
        ManagedServer old = restart.facts().coming();
        Optional<String> why = Optional.empty();
        if (job.hasBegun(old.start(), restart.node())) {
            return;
        } else if (job.spec().strategy().hasMembers()) {
            why =
                    UndoPlan.whyNoReturn(
                                    restart.step(),
                                    observer.state(),
                                    observer.file(),
                                    job.has(Mark.ANSWERED))
                            .map("and the other nodes serve without it. "::concat);
        } else if (peersHaveSeen(observer, restart.step(), restart.node())) {
            why =
                    Optional.of(
                            "but its peers have seen it, and would lock %s out. Go on with the upgrade"
                                    .formatted(old.title()));
        }
        if (why.isPresent()) {
            job.forget(List.of(stopped.stop(), stopped.start()), restart.node());
            throw new StepFailedException.NoReturn(
                    "%s at %s was stopped, %s."
                            .formatted(stopped.title(), restart.node(), why.get()));
        }
    }

    /**
     * The peers lock earlier servers out once they have heard of the last later one, which can be
     * before that answers the driver.
     */
    private static boolean peersHaveSeen(Observer observer, Step step, String node)
            throws StepFailedException, InterruptedException {
        if (step.kind() != Step.Kind.LAST_ROLL
                || !NacosReleases.locksOutEarlierServers(
                        NacosReleases.version(step.from()), NacosReleases.version(step.to()))) {
            return false;
        }
        for (String peer : observer.state().runningBesides(Software.NACOS_3, node)) {
            String listed =
                    observer.retry(
                            "the member list of " + peer,
                            Duration.ofSeconds(30),
                            () -> observer.cluster().swaps().listedRelease(peer, node));
            if (NacosReleases.is(
                    listed, one -> one.compareTo(NacosReleases.version(step.to())) >= 0)) {
                return true;
            }
        }
        return false;
    }
}

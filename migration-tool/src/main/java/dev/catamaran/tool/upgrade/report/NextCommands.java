package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The commands with which an operator goes on after a run.
 *
 * @param arguments those with which the job is found again; empty if it cannot be resumed
 */
public record NextCommands(Driver.Result result, String arguments) {

    /** The last lines of the summary; none if the job has ended. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (result.outcome() != Driver.Outcome.REFUSED) {
            resume().ifPresent(command -> lines.add("Go on:     " + command));
            rollback().ifPresent(command -> lines.add("Roll back: " + command));
        }
        return lines;
    }

    /** The first line of a run after which a server is down. */
    public Optional<String> alert(int servers) {
        List<String> down = result.down();
        if (down.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> remedy =
                down.stream().allMatch(this::isStartedByResuming)
                        ? resume().map(" To bring it back, run: "::concat)
                        : resume().map(" Start it as you usually do, and then run: "::concat);
        return Optional.of(describeDown(down, servers) + remedy.orElse(""));
    }

    public static String describeDown(List<String> down, int servers) {
        return "%s is down: there is no answer from %s."
                .formatted(
                        down.size() == servers ? "Nacos" : "Part of the cluster",
                        String.join(", ", down));
    }

    private boolean isStartedByResuming(String node) {
        JobProgress job = result.progress();
        Step.Kind kind = job.current().map(Step::kind).orElse(Step.Kind.COMPARE);
        boolean restartsAll = kind == Step.Kind.REPLACE || kind == Step.Kind.RETURN;
        return kind == Step.Kind.RESTORE
                || job.mark(Mark.NODE).filter(own -> restartsAll || own.equals(node)).isPresent();
    }

    private Optional<String> resume() {
        JobProgress job = result.progress();
        String command =
                job.spec().purpose().command()
                        + (job.rollback() ? " rollback " : " ")
                        + arguments
                        + (result.outcome() == Driver.Outcome.UNCONFIRMED ? " --yes" : "");
        return job.current().filter(any -> !arguments.isEmpty()).map(any -> command);
    }

    private Optional<String> rollback() {
        JobProgress job = result.progress();
        boolean isPossible =
                job.remaining().contains(Step.of(Step.Kind.FINALIZED))
                        || job.current()
                                .filter(step -> step.has(Step.Property.UPGRADES_NACOS))
                                .isPresent();
        return resume().filter(any -> isPossible && !job.rollback())
                .map(any -> "catamaran upgrade rollback " + arguments);
    }
}

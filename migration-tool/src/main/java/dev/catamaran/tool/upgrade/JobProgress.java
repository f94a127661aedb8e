package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * How far a job is. This is the job's plan in the journal.
 *
 * @param rollback whether the remaining steps lead back to Nacos 1.x
 * @param done the results of the first steps
 * @param marks what the current step has chosen and done so far
 * @param paused the Nacos servers whose checks or pushes the job may have turned off, and its
 *     temporary settings
 * @param failures each time that a step stopped the run
 * @param earlier the release before the upgrade; empty if it is unknown
 * @param later the release after the upgrade, also in the staged way; empty if it is unknown
 */
public record JobProgress(
        boolean rollback,
        List<Step> steps,
        List<StepResult> done,
        Map<String, String> marks,
        List<String> paused,
        List<StepResult> failures,
        String earlier,
        String later) {
    /** Jobs of earlier versions name releases only in their steps. */
    public JobProgress {
        earlier = Objects.requireNonNullElse(earlier, steps.isEmpty() ? "" : steps.get(0).from());
        later = Objects.requireNonNullElse(later, steps.isEmpty() ? "" : steps.get(0).to());
    }

    /**
     * Begins a failure that did not stop its step: content that a rollback or undo has not kept.
     */
    public static final String NOT_KEPT = "not kept: ";

    /**
     * How a step ended.
     *
     * @param node the address that it replaced; empty for other steps
     * @param summary what its gate saw, or why it failed
     */
    public record StepResult(
            String step, String node, long beganMs, long endedMs, String summary) {}

    public static JobProgress of(boolean rollback, List<Step> steps, List<String> paused) {
        return new JobProgress(
                rollback,
                steps,
                List.of(),
                Map.of(),
                paused,
                List.of(),
                steps.isEmpty() ? "" : steps.get(0).from(),
                steps.isEmpty() ? "" : steps.get(0).to());
    }

    /** The first step that is not done. */
    public Optional<Step> current() {
        return steps.stream().skip(done.size()).findFirst();
    }

    /** The release that the job leads to; empty in the staged way. */
    public String target() {
        return steps.isEmpty() ? "" : steps.get(0).to();
    }

    /** Whether the job keeps the release, as those of restart, handover and secure do. */
    public boolean restarts() {
        return secures() || step(Step.Kind.RESTART).isPresent();
    }

    /** Whether it is a job of {@code upgrade secure}. */
    public boolean secures() {
        return step(Step.Kind.SECURE_SETTINGS).isPresent();
    }

    /** The first step of a kind. */
    public Optional<Step> step(Step.Kind kind) {
        return steps.stream().filter(step -> step.kind() == kind).findFirst();
    }

    /** The content that a rollback or undo has not kept, or could not compare. */
    public List<String> differences() {
        return failures.stream()
                .map(StepResult::summary)
                .filter(text -> text.startsWith(NOT_KEPT))
                .map(text -> text.substring(NOT_KEPT.length()))
                .distinct()
                .toList();
    }

    /** The entries of {@link #paused} that are no temporary settings. */
    public List<String> pausedSwitches() {
        return paused.stream()
                .filter(entry -> !entry.startsWith(TemporarySettings.PREFIX))
                .toList();
    }

    public List<Step> remaining() {
        return steps.subList(done.size(), steps.size());
    }

    public Optional<String> mark(Mark mark) {
        return Optional.ofNullable(marks.get(mark.key()));
    }

    public boolean has(Mark mark) {
        return marks.containsKey(mark.key());
    }

    public JobProgress with(Mark mark, String value) {
        return withMarks(changed -> changed.put(mark.key(), value));
    }

    /** The key of the mark that tells how far a command has got for a node. */
    static String key(CommandName command, String address) {
        return command.key() + " " + address;
    }

    public boolean hasBegun(CommandName command, String address) {
        return marks.containsKey(key(command, address));
    }

    public boolean hasRun(CommandName command, String address) {
        return RunningJob.State.DONE.text.equals(marks.get(key(command, address)));
    }

    /** Whether the current step has begun to start the earlier server, or not finished its stop. */
    public boolean leftEarlierServerUnsettled(String address) {
        return Stream.of(CommandName.START_NACOS1, CommandName.START_OLD)
                        .anyMatch(start -> hasBegun(start, address))
                || Stream.of(CommandName.STOP_NACOS1, CommandName.STOP_OLD)
                        .anyMatch(stop -> hasBegun(stop, address) && !hasRun(stop, address));
    }

    public JobProgress withMarks(Consumer<Map<String, String>> change) {
        Map<String, String> changed = new TreeMap<>(marks);
        change.accept(changed);
        return new JobProgress(rollback, steps, done, changed, paused, failures, earlier, later);
    }

    public JobProgress withPaused(String address, boolean isPaused) {
        TreeSet<String> changed = new TreeSet<>(paused);
        changed.remove(address);
        if (isPaused) {
            changed.add(address);
        }
        return new JobProgress(
                rollback, steps, done, marks, List.copyOf(changed), failures, earlier, later);
    }

    /** The same with the holds of another job. */
    public JobProgress withHolds(List<String> holds) {
        return new JobProgress(rollback, steps, done, marks, holds, failures, earlier, later);
    }

    public JobProgress withReleases(String from, String to) {
        return new JobProgress(rollback, steps, done, marks, paused, failures, from, to);
    }

    public JobProgress withDone(StepResult result) {
        return new JobProgress(
                rollback, steps, append(done, result), Map.of(), paused, failures, earlier, later);
    }

    public JobProgress withFailure(StepResult result) {
        return new JobProgress(
                rollback, steps, done, marks, paused, append(failures, result), earlier, later);
    }

    /** The same job with the steps of a rollback in place of the remaining ones. */
    public JobProgress turnedBack(List<Step> back) {
        List<Step> all = new ArrayList<>(steps.subList(0, done.size()));
        all.addAll(back);
        return new JobProgress(true, all, done, Map.of(), paused, failures, earlier, later);
    }

    private static List<StepResult> append(List<StepResult> results, StepResult result) {
        return Stream.concat(results.stream(), Stream.of(result)).toList();
    }
}

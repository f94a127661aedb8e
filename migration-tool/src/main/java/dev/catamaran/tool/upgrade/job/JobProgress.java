package dev.catamaran.tool.upgrade.job;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How far a job is. This is the job's plan in the journal.
 *
 * @param rollback whether the remaining steps lead back to the earlier release
 * @param done the results of the first steps
 * @param marks what the current step has chosen and done so far
 * @param holds what the job may have changed for a while, and must release
 * @param failures each time that a step stopped the run
 */
public record JobProgress(
        JobSpec spec,
        boolean rollback,
        List<Step> steps,
        List<StepResult> done,
        Map<String, String> marks,
        List<Held> holds,
        List<StepResult> failures) {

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

    public static JobProgress of(JobSpec spec, List<Step> steps) {
        return new JobProgress(spec, false, steps, List.of(), Map.of(), List.of(), List.of());
    }

    /** The first step that is not done. */
    public Optional<Step> current() {
        return steps.stream().skip(done.size()).findFirst();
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

    /** The holds of one kind. */
    public <T extends Held> List<T> holds(Class<T> kind) {
        return holds.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Whether the job may have paused the expiry checks of any server. */
    public boolean pausesChecks() {
        return !holds(Held.Checks.class).isEmpty() || !holds(Held.StoredChecks.class).isEmpty();
    }

    /** Whether a step of this kind is the current one, or lies ahead. */
    public boolean awaits(Step.Kind kind) {
        return remaining().stream().anyMatch(step -> step.kind() == kind);
    }

    /**
     * Whether the job's restarts now give the servers another token secret, one after the other.
     */
    public boolean restartsWithNewSecret() {
        return step(Step.Kind.CHANGE_SECRETS).isPresent()
                && !awaits(Step.Kind.CHANGE_SECRETS)
                && Trait.KEEPS_TOKEN_SECRET.test(spec.to());
    }

    /** Whether clients need no token meanwhile, since they could not use one at every server. */
    public boolean restartsWithoutAuthentication() {
        return restartsWithNewSecret()
                && awaits(Step.Kind.ENABLE_AUTHENTICATION)
                && !has(Mark.RENEWED);
    }

    /** Whether tokens must stay short, because applications will have to replace theirs. */
    public boolean needsShortTokens() {
        return step(Step.Kind.ENABLE_AUTHENTICATION).isPresent()
                ? awaits(Step.Kind.ENABLE_AUTHENTICATION) && !has(Mark.RENEWED)
                : awaits(Step.Kind.CHANGE_SECRETS) && !has(Mark.SECRETS_CHANGED_AT);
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
        return new JobProgress(spec, rollback, steps, done, changed, holds, failures);
    }

    public JobProgress with(Held hold, boolean isHeld) {
        Set<Held> changed = new LinkedHashSet<>(holds);
        if (isHeld) {
            changed.add(hold);
        } else {
            changed.remove(hold);
        }
        return withHolds(List.copyOf(changed));
    }

    public JobProgress with(JobSpec other) {
        return new JobProgress(other, rollback, steps, done, marks, holds, failures);
    }

    public JobProgress withHolds(List<Held> others) {
        return new JobProgress(spec, rollback, steps, done, marks, others, failures);
    }

    public JobProgress withDone(StepResult result) {
        return new JobProgress(
                spec, rollback, steps, append(done, result), Map.of(), holds, failures);
    }

    public JobProgress withFailure(StepResult result) {
        return new JobProgress(spec, rollback, steps, done, marks, holds, append(failures, result));
    }

    /** The same job with the steps of a rollback in place of the remaining ones. */
    public JobProgress turnedBack(List<Step> back) {
        return new JobProgress(spec, true, doneAnd(back), done, Map.of(), holds, failures);
    }

    /** The same job for another purpose, or with other steps from the current one on. */
    public JobProgress continuedAs(JobSpec.Purpose purpose, List<Step> next) {
        return new JobProgress(
                spec.withPurpose(purpose), rollback, doneAnd(next), done, marks, holds, failures);
    }

    private List<Step> doneAnd(List<Step> next) {
        return Stream.concat(steps.stream().limit(done.size()), next.stream()).toList();
    }

    /** The position of the step with this name; for the name of a kind, that of its last step. */
    public OptionalInt position(String name) {
        Predicate<Step> named =
                step ->
                        step.name().equalsIgnoreCase(name)
                                || step.kind().key().equalsIgnoreCase(name);
        return IntStream.range(0, steps.size()).filter(i -> named.test(steps.get(i))).max();
    }

    private static List<StepResult> append(List<StepResult> results, StepResult result) {
        return Stream.concat(results.stream(), Stream.of(result)).toList();
    }
}

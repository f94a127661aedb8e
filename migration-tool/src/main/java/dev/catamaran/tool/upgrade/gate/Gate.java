package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Departures;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The checks before and after a step. */
public final class Gate {

    /** For this long, the reading that passed a gate serves as the next step's baseline. */
    private static final long REUSE_MS = 10_000;

    /**
     * By then every live client has registered again. The slowest is the Python SDK, which repeats
     * its registrations every 30 s.
     */
    private static final long REGISTRATION_MS = 35_000;

    private record Passed(Baseline baseline, long atMs) {}

    private final Observer observer;
    private final RunningJob job;
    private final Canaries canaries;
    private final Timeline timeline;
    private final Set<String> accepted;
    private Optional<Passed> passed = Optional.empty();

    /** {@code accepted} has the IDs of the changes that the operator accepts. */
    public Gate(
            Observer observer,
            RunningJob job,
            Canaries canaries,
            Timeline timeline,
            Set<String> accepted) {
        this.observer = observer;
        this.job = job;
        this.canaries = canaries;
        this.timeline = timeline;
        this.accepted = accepted;
    }

    public boolean accepts(String id) {
        return accepted.contains(id);
    }

    public Canaries canaries() {
        return canaries;
    }

    public FingerprintGate fingerprint() {
        return new FingerprintGate(observer, job, accepted);
    }

    public EditGate edits() {
        return new EditGate(observer, job, accepted);
    }

    /** Why the cluster is not ready for this step, or after it. */
    public List<String> unready(Step step, ClusterState cluster) {
        List<String> problems = new ArrayList<>(cluster.unready(step.kind().allowed()));
        if (step.has(Step.Property.NEEDS_COMPANION)) {
            observer.file()
                    .companion()
                    .flatMap(companion -> observer.cluster().companionProblem(companion.address()))
                    .ifPresent(problem -> problems.add("the companion: " + problem));
        }
        return problems;
    }

    public ClusterState awaitReady(Step step) throws StepFailedException, InterruptedException {
        return observer.awaitState("every node to be ready", cluster -> unready(step, cluster));
    }

    /** Waits until every node has been ready for the whole settle time. */
    public void settle(Step step, long readySinceMs)
            throws StepFailedException, InterruptedException {
        Duration settle = observer.file().times().settle();
        observer.say("every node is ready; settling for " + settle.toSeconds() + " s");
        stayReady(step, readySinceMs, settle);
    }

    /** Waits until every node has been ready for this long. */
    public void stayReady(Step step, long readySinceMs, Duration settle)
            throws StepFailedException, InterruptedException {
        AtomicLong sinceMs = new AtomicLong(readySinceMs);
        observer.await(
                "every node to stay ready",
                observer.file().times().gate().plus(settle),
                () -> {
                    while (observer.nowMs() - sinceMs.get() < settle.toMillis()) {
                        observer.pause(Duration.ofSeconds(2));
                        List<String> problems = unready(step, observer.state());
                        if (!problems.isEmpty()) {
                            sinceMs.set(observer.nowMs());
                            return problems;
                        }
                    }
                    return List.of();
                });
    }

    /** Records what the nodes show, unless an earlier run of this step has. */
    public void takeBaseline() throws IOException, StepFailedException, InterruptedException {
        if (!job.has(Mark.BASELINE)) {
            renewBaseline();
        }
    }

    public void renewBaseline() throws IOException, StepFailedException, InterruptedException {
        Optional<Passed> recent = passed.filter(one -> observer.nowMs() - one.atMs() <= REUSE_MS);
        passed = Optional.empty();
        if (recent.isPresent()) {
            keep(recent.get().baseline());
            return;
        }
        Collection<Inventory> now = observer.retry("every node's instances", observer::inventories);
        if (edits().areTracked()) {
            edits().require(now);
        }
        keep(Baseline.of(now));
    }

    /** The same for a rollback, which must not wait for a node: without any, the last one stays. */
    public void takeBaselineFromAnyNode()
            throws IOException, StepFailedException, InterruptedException {
        if (!job.has(Mark.BASELINE)) {
            List<Inventory> read = new ArrayList<>();
            for (String address : observer.state().where(node -> !node.runs(Software.NONE))) {
                Observer.Action reading = () -> read.add(observer.cluster().inventory(address));
                observer.poll("the records of " + address, Duration.ZERO, reading.asCheck())
                        .forEach(observer::say);
            }
            keep(read.isEmpty() ? job.store().baseline() : Baseline.of(read));
        }
    }

    private void notePassed(Collection<Inventory> reading) {
        passed = Optional.of(new Passed(Baseline.of(reading), observer.nowMs()));
    }

    public ContentGate content(Step step) {
        return new ContentGate(observer, job, step, accepted);
    }

    private void keep(Baseline baseline) throws IOException {
        job.store().save(Saved.BASELINE, baseline);
        if (job.store().read(Saved.FIRST_BASELINE).isEmpty()) {
            job.store().save(Saved.FIRST_BASELINE, baseline);
        }
        job.set(Mark.BASELINE);
    }

    /**
     * The gate of a step that only prepares. It compares the nodes only if the next step changes a
     * server.
     */
    public String passLight(Step step)
            throws IOException, StepFailedException, InterruptedException {
        awaitReady(step);
        boolean isLast =
                job.progress().remaining().stream()
                        .skip(1)
                        .noneMatch(one -> one.has(Step.Property.PREPARES));
        if (isLast
                || step.kind() == Step.Kind.PREFLIGHT
                || step.has(Step.Property.ENDANGERS_CONTENT)) {
            canaries.check();
        }
        if (isLast || step.has(Step.Property.ENDANGERS_CONTENT)) {
            fingerprint().require(observer.nowMs());
        }
        // the trial's gate compares with the same reading, before any server stops
        boolean precedesTrial =
                job.progress().remaining().stream()
                        .skip(1)
                        .anyMatch(one -> one.kind() == Step.Kind.PROVE);
        String content =
                precedesTrial && step.kind() != Step.Kind.PREFLIGHT ? "" : content(step).pass();
        if (!isLast) {
            return "every node is ready" + content;
        }
        List<Inventory> last = new ArrayList<>();
        awaitAgreement(
                "every node to hold the same records", agreement(Baseline.EMPTY, last, List::of));
        notePassed(last);
        if (edits().areTracked()) {
            edits().require(last);
        }
        return "every node is ready and holds the same records" + content;
    }

    /** Waits until the cluster passes the gate, and returns what was seen. */
    public String pass(Step step, AllowedMissing allowed)
            throws IOException, StepFailedException, InterruptedException {
        awaitReady(step);
        long registeredByMs = observer.nowMs() + REGISTRATION_MS;
        canaries.check();
        fingerprint().require(observer.nowMs());
        Baseline before = job.store().baseline();
        Baseline first = job.store().read(Saved.FIRST_BASELINE).orElse(before);
        List<Inventory> last = new ArrayList<>();
        Supplier<List<String>> missing =
                () ->
                        observer.nowMs() < registeredByMs
                                ? Departures.of(first, before, last).excess(allowed)
                                : List.of();
        try {
            awaitAgreement(
                    "every node to hold the same records and the instances from before the step",
                    agreement(before, last, missing));
        } catch (StepFailedException failed) {
            if (!last.isEmpty()) {
                requireInstances(first, before, last, allowed);
            }
            throw failed;
        }
        Departures departures = requireInstances(first, before, last, allowed);
        notePassed(last);
        if (allowed.equals(AllowedMissing.ALL)) {
            // if the step stops for another reason, the operator need not accept these again
            job.store().save(Saved.BASELINE, before.without(departures.missing()));
        }
        return summary(departures)
                + (step.has(Step.Property.ENDANGERS_EDITS) || edits().areTracked()
                        ? edits().require(last)
                        : "")
                + content(step).pass();
    }

    /** A comparison of the nodes that leaves its latest reading in {@code last}. */
    private Observer.Check agreement(
            Baseline before, List<Inventory> last, Supplier<List<String>> further) {
        return observer.agreement(
                before,
                reading -> {
                    last.clear();
                    last.addAll(reading.values());
                    return further.get();
                });
    }

    /** An undo would not bring back instances that have ended, so the operator is asked. */
    private Departures requireInstances(
            Baseline first, Baseline before, List<Inventory> now, AllowedMissing allowed)
            throws StepFailedException {
        timeline.record(Event.Kind.MISSING, Departures.of(first, first, now).describeMissing());
        Departures departures = Departures.of(first, before, now);
        List<String> excess = departures.excess(allowed);
        if (!excess.isEmpty()) {
            throw new StepFailedException.UndoWouldNotHelp(
                    String.join("\n", excess)
                            + departures.describeEmptied()
                            + "\n"
                            + "If their applications still run, read their logs for refused"
                            + " registrations. If they were stopped on purpose, run the command"
                            + " again with --accept-missing");
        }
        return departures;
    }

    /**
     * Waits for a comparison of the nodes. If it fails, says whether the replaced node is the odd
     * one.
     */
    public void awaitAgreement(String what, Observer.Check comparison)
            throws StepFailedException, InterruptedException {
        Duration limit = observer.file().times().gate();
        List<String> problems = observer.poll(what, limit, comparison);
        if (problems.isEmpty()) {
            return;
        }
        StepFailedException failure =
                new StepFailedException("waited " + limit.toSeconds() + " s for " + what, problems);
        String node = job.mark(Mark.NODE).orElse("");
        List<String> others = new ArrayList<>(observer.addresses());
        if (!others.remove(node) || others.size() < 2) {
            throw failure;
        }
        Observer.Check rest = observer.agreement(others, Baseline.EMPTY, reading -> List.of());
        throw observer.poll("the other nodes to agree", Duration.ZERO, rest).isEmpty()
                ? failure
                : failure.notCausedBy(node);
    }

    private static String summary(Departures seen) {
        Baseline missing = seen.missing();
        return "%d persistent and %d ephemeral instances were compared"
                        .formatted(
                                seen.before().persistent().size(), seen.before().ephemeral().size())
                + (seen.replaced() == 0 ? "" : " (%d redeployed)".formatted(seen.replaced()))
                + (missing.ephemeral().isEmpty()
                        ? ""
                        : " (%d ephemeral left meanwhile, within the allowance)"
                                .formatted(missing.ephemeral().size()))
                + (missing.persistent().isEmpty()
                        ? ""
                        : "; persistent ones that are gone: " + Baseline.some(missing.persistent()))
                + seen.describeEmptied();
    }
}

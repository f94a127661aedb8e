package dev.catamaran.tool.upgrade;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The checks before and after a step.
 *
 * @param accepted the probes of the fingerprint whose outcome may change
 */
record Gate(
        Observer observer,
        RunningJob job,
        Canaries canaries,
        Set<String> accepted,
        AtomicReference<Optional<Gate.Passed>> passed) {
    static final String BASELINE = "baseline";

    /** For this long, the reading that passed a gate serves as the next step's baseline. */
    private static final long REUSE_MS = 10_000;

    record Passed(Baseline baseline, long atMs) {}

    Gate(Observer observer, RunningJob job, Canaries canaries, Set<String> accepted) {
        this(observer, job, canaries, accepted, new AtomicReference<>(Optional.empty()));
    }

    /** Why the cluster is not ready for this step, or after it. */
    List<String> unready(Step step, ClusterState cluster) {
        List<String> problems = new ArrayList<>(cluster.unready(step.allowed()));
        if (step.needsCompanion()) {
            observer.file()
                    .companion()
                    .flatMap(companion -> observer.cluster().companionProblem(companion.address()))
                    .ifPresent(problem -> problems.add("the companion: " + problem));
        }
        return problems;
    }

    ClusterState awaitReady(Step step) throws StepFailedException, InterruptedException {
        return observer.awaitState("every node to be ready", cluster -> unready(step, cluster));
    }

    /** Waits until every node has been ready for the whole settle time. */
    void settle(Step step, long readySinceMs) throws StepFailedException, InterruptedException {
        Duration settle = observer.file().times().settle();
        observer.log().accept("  every node is ready; settling for " + settle.toSeconds() + " s");
        AtomicLong sinceMs = new AtomicLong(readySinceMs);
        observer.await(
                "every node to stay ready",
                observer.file().times().gate().plus(settle),
                () -> {
                    while (observer.ticker().nowMs() - sinceMs.get() < settle.toMillis()) {
                        observer.pause(Duration.ofSeconds(2));
                        List<String> problems = unready(step, observer.state());
                        if (!problems.isEmpty()) {
                            sinceMs.set(observer.ticker().nowMs());
                            return problems;
                        }
                    }
                    return List.of();
                });
    }

    /** Tells the members where config calls go while the last Nacos 1.x server is replaced. */
    void routeConfigWrites(boolean toCompanion) throws StepFailedException, InterruptedException {
        if (observer.file().companion().isPresent()) {
            observer.perform(
                    "the members to change their config upstream",
                    () -> {
                        for (String member : observer.state().running(Software.CATAMARAN)) {
                            observer.cluster().routeConfigWrites(member, toCompanion);
                        }
                    });
        }
    }

    /** Records how the cluster treats its clients, for every later gate. */
    void takeFingerprint() throws StepFailedException, InterruptedException {
        observer.perform(
                "every node's fingerprint",
                () -> {
                    List<Fingerprint> nodes = new ArrayList<>();
                    for (String address : observer.file().addresses()) {
                        nodes.add(fingerprint(address));
                    }
                    job.store().saveFingerprint(Fingerprint.sharedBy(nodes));
                });
    }

    private Fingerprint fingerprint(String address) throws IOException, InterruptedException {
        return observer.cluster().fingerprint(address, observer.file().hasConfigs());
    }

    /** Gives the nodes 20 s from the time since which they are ready, and at least 10 s. */
    void requireFingerprint(long readySinceMs)
            throws IOException, StepFailedException, InterruptedException {
        Fingerprint before = job.store().fingerprint();
        // a member that deviates may be the reason for a rollback
        if (before.probes().isEmpty() || job.progress().rollback()) {
            return;
        }
        Set<String> ignored = new HashSet<>(accepted);
        if (!job.progress().pausedSwitches().isEmpty()) {
            ignored.add(Fingerprint.HEALTH_CHECKS);
        }
        // clients are affected meanwhile, so this does not wait as long as the other checks
        observer.await(
                "every node to behave as before the upgrade",
                Duration.ofMillis(
                        Math.max(10_000, readySinceMs + 20_000 - observer.ticker().nowMs())),
                () -> {
                    List<String> deviations = new ArrayList<>();
                    for (String address : observer.file().addresses()) {
                        Fingerprint now = fingerprint(address);
                        deviations.addAll(before.deviations(address, now, ignored));
                        restoreSwitches(address, before.switchesChangedIn(now, ignored));
                        if (before.checksAre(true)
                                && now.checksAre(false)
                                && !ignored.contains(Fingerprint.HEALTH_CHECKS)
                                && job.mark(JobProgress.NODE).equals(Optional.of(address))) {
                            // a Nacos 1.3 leader hands its paused switch to a new member for good
                            observer.cluster().storeChecks(address, true);
                        }
                    }
                    return deviations;
                });
    }

    /**
     * Some releases store switches without applying them. Their successor must not suddenly obey
     * those.
     */
    private void restoreSwitches(String address, Map<String, String> inForce) throws IOException {
        if (job.mark(JobProgress.NODE).equals(Optional.of(address))
                && job.mark(JobProgress.FROM)
                        .flatMap(MemberVersion::parse)
                        .filter(NacosReleases::ignoresStoredSwitches)
                        .isPresent()) {
            for (Map.Entry<String, String> one : inForce.entrySet()) {
                observer.log()
                        .accept("  storing the switch " + one + ", which was in force before");
                observer.cluster().swaps().storeSwitch(address, one.getKey(), one.getValue());
            }
        }
    }

    /** Records what the nodes show, unless an earlier run of this step has. */
    void takeBaseline() throws IOException, StepFailedException, InterruptedException {
        if (job.mark(BASELINE).isEmpty()) {
            renewBaseline();
        }
    }

    void renewBaseline() throws IOException, StepFailedException, InterruptedException {
        Optional<Passed> recent =
                passed.getAndSet(Optional.empty())
                        .filter(one -> observer.ticker().nowMs() - one.atMs() <= REUSE_MS);
        if (recent.isPresent()) {
            keep(recent.get().baseline());
            return;
        }
        Collection<Inventory> now = observer.retry("every node's instances", observer::inventories);
        if (tracksEdits()) {
            requireEdits(now);
        }
        keep(Baseline.of(now));
    }

    /** The same for a rollback, which must not wait for a node: without any, the last one stays. */
    void takeBaselineFromAnyNode() throws IOException {
        if (job.mark(BASELINE).isEmpty()) {
            List<Inventory> read = new ArrayList<>();
            for (String address : observer.file().addresses()) {
                try {
                    read.add(observer.cluster().inventory(address));
                } catch (IOException down) {
                    observer.log().accept("  " + down.getMessage());
                }
            }
            keep(read.isEmpty() ? job.store().baseline() : Baseline.of(read));
        }
    }

    private void notePassed(Collection<Inventory> reading) {
        passed.set(Optional.of(new Passed(Baseline.of(reading), observer.ticker().nowMs())));
    }

    ContentGate content(Step step) {
        return new ContentGate(observer, job, step, accepted.contains(Content.CHANGED));
    }

    private void keep(Baseline baseline) throws IOException {
        job.store().saveBaseline(baseline);
        job.setMark(BASELINE, "taken");
    }

    /**
     * The gate of a step that only prepares. It compares the nodes only if the next step changes a
     * server.
     */
    String passLight(Step step) throws IOException, StepFailedException, InterruptedException {
        awaitReady(step);
        boolean isLast = job.progress().remaining().stream().skip(1).noneMatch(Step::onlyPrepares);
        if (isLast || step.kind() == Step.Kind.PREFLIGHT || step.endangersContent()) {
            canaries.check();
        }
        if (isLast || step.endangersContent()) {
            requireFingerprint(observer.ticker().nowMs());
        }
        String content = content(step).pass();
        if (!isLast) {
            return "every node is ready" + content;
        }
        List<Inventory> last = new ArrayList<>();
        awaitAgreement(
                "every node to hold the same records",
                observer.agreement(
                        Baseline.EMPTY,
                        reading -> {
                            last.clear();
                            last.addAll(reading.values());
                            return List.of();
                        }));
        notePassed(last);
        if (tracksEdits()) {
            requireEdits(last);
        }
        return "every node is ready and holds the same records" + content;
    }

    /** Waits until the cluster passes the gate, and returns what was seen. */
    String pass(Step step, AllowedMissing allowed)
            throws IOException, StepFailedException, InterruptedException {
        awaitReady(step);
        canaries.check();
        requireFingerprint(observer.ticker().nowMs());
        Baseline before = job.store().baseline();
        List<Inventory> last = new ArrayList<>();
        try {
            awaitAgreement(
                    "every node to hold the same records and the instances from before the step",
                    observer.agreement(
                            before,
                            reading -> {
                                last.clear();
                                last.addAll(reading.values());
                                return before.excess(before.missingFrom(last), allowed);
                            }));
        } catch (StepFailedException failed) {
            // an undo would not bring back instances that have ended, so the operator is asked
            throw last.isEmpty() || before.excess(before.missingFrom(last), allowed).isEmpty()
                    ? failed
                    : new StepFailedException.UndoWouldNotHelp(String.valueOf(failed.getMessage()));
        }
        notePassed(last);
        Baseline missing = before.missingFrom(last);
        if (allowed.equals(AllowedMissing.ALL)) {
            // if the step stops for another reason, the operator need not accept these again
            job.store().saveBaseline(before.without(missing));
        }
        return summary(before, missing)
                + (step.endangersEdits() || tracksEdits() ? requireEdits(last) : "")
                + content(step).pass();
    }

    /**
     * Waits for a comparison of the nodes. If it fails, says whether the replaced node is the odd
     * one.
     */
    void awaitAgreement(String what, Observer.Check comparison)
            throws StepFailedException, InterruptedException {
        Duration limit = observer.file().times().gate();
        List<String> problems = observer.poll(what, limit, comparison);
        if (problems.isEmpty()) {
            return;
        }
        StepFailedException failure =
                new StepFailedException("waited " + limit.toSeconds() + " s for " + what, problems);
        String node = job.mark(JobProgress.NODE).orElse("");
        List<String> others = new ArrayList<>(observer.file().addresses());
        boolean othersDiffer =
                others.remove(node)
                        && others.size() > 1
                        && !observer.poll(
                                        "the other nodes to agree",
                                        Duration.ZERO,
                                        observer.agreement(
                                                others, Baseline.EMPTY, reading -> List.of()))
                                .isEmpty();
        throw othersDiffer ? failure.notCausedBy(node) : failure;
    }

    /**
     * Nacos 2.x also drops edits by itself, so a roll compares each reading with the one before.
     */
    private boolean tracksEdits() {
        return observer.file().way() == Way.ROLLING && !job.progress().rollback();
    }

    /** Compares and saves the edits in a step that takes no baseline. */
    void trackEdits() throws IOException, StepFailedException, InterruptedException {
        if (tracksEdits()) {
            requireEdits(List.of(observer.inventory(observer.file().addresses().get(0))));
        }
    }

    private void saveEdits(Edits edits) throws IOException {
        Baseline saved = job.store().baseline();
        if (!saved.edits().equals(edits)) {
            job.store().saveBaseline(new Baseline(saved.ephemeral(), saved.persistent(), edits));
        }
    }

    /** Returns what the summary should add. */
    private String requireEdits(Collection<Inventory> now) throws IOException, StepFailedException {
        Edits before = job.store().baseline().edits();
        List<String> lost = before.lostIn(now);
        if (!lost.isEmpty() && !accepted.contains(Edits.CHANGED)) {
            saveEdits(before.withLossReported(now));
            throw new StepFailedException.UndoWouldNotHelp(lossMessage(lost));
        }
        if (tracksEdits()) {
            saveEdits(Edits.of(now));
        }
        if (lost.isEmpty()) {
            return before.equals(Edits.NONE)
                    ? ""
                    : "; the weights and offline flags of %s and the settings of %s were compared"
                            .formatted(
                                    count(before.instances().size(), "instance"),
                                    count(before.services().size(), "service"));
        }
        return "; " + Baseline.some(Set.copyOf(lost));
    }

    private static String lossMessage(List<String> lost) {
        return "weights, offline flags or service settings have returned to their defaults:\n  %s\nTo put these values back and go on, repeat the command with --restore-edits. If your operators or applications changed them, add --accept %s instead"
                .formatted(String.join("\n  ", lost), Edits.CHANGED);
    }

    /** Sets the edits again that the last stop has named, unless they have been changed since. */
    void restoreReportedEdits() throws IOException, StepFailedException, InterruptedException {
        Edits saved = job.store().baseline().edits();
        Edits reported = saved.onlyReported();
        String node = observer.file().addresses().get(0);
        if (!saved.reported().isEmpty()) {
            observer.await(
                    "the saved edits to be in force",
                    () -> {
                        Inventory now = observer.cluster().inventory(node);
                        observer.cluster()
                                .restarts()
                                .edit(node, reported.toRestoreAmong(now.instances()));
                        RecordChanges services =
                                new RecordChanges(
                                        reported.servicesToRestoreAt(now),
                                        List.of(),
                                        List.of(),
                                        List.of());
                        if (services.size() > 0) {
                            observer.cluster().swaps().write(node, services);
                        }
                        return reported.lostIn(List.of(now));
                    });
            saveEdits(saved.withLossReported(List.of()));
            observer.log().accept("  restored the edits that the last run named as lost");
        }
    }

    /** What an undo should add to its result. */
    String describeLostEdits() {
        try {
            Edits before = job.store().baseline().edits();
            Collection<Inventory> now = observer.inventories();
            saveEdits(before.withLossReported(now));
            List<String> lost = before.lostIn(now);
            return lost.isEmpty() ? "" : "\nMeanwhile, " + lossMessage(lost);
        } catch (IOException e) {
            return "\nWeights and offline flags could not be compared: " + e.getMessage();
        }
    }

    /**
     * Sets the edits of ephemeral instances again as their clients return, after a stop of all
     * servers. Nacos 1.x keeps these edits only in memory.
     */
    void restoreEdits(String node) throws IOException, StepFailedException, InterruptedException {
        Edits before = job.store().baseline().edits();
        if (before.instances().isEmpty()) {
            return;
        }
        // instances that ended during the outage never return, so running out of time is no failure
        observer.poll(
                "edited instances to register again",
                Duration.ofSeconds(20),
                () -> {
                    Inventory now = observer.cluster().inventory(node);
                    observer.cluster().restarts().edit(node, before.toRestoreAt(now));
                    Set<String> waiting = new HashSet<>(before.instances().keySet());
                    waiting.removeAll(Edits.of(List.of(now)).instances().keySet());
                    return List.copyOf(waiting);
                });
    }

    private static String summary(Baseline before, Baseline missing) {
        return "%d persistent and %d ephemeral instances were compared"
                        .formatted(before.persistent().size(), before.ephemeral().size())
                + (missing.ephemeral().isEmpty()
                        ? ""
                        : " (%d ephemeral left meanwhile, within the allowance)"
                                .formatted(missing.ephemeral().size()))
                + (missing.persistent().isEmpty()
                        ? ""
                        : "; persistent ones that are gone: "
                                + Baseline.some(missing.persistent()));
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}

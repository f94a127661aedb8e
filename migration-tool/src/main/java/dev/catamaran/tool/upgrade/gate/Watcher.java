package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.upgrade.barrier.ClientBarrier;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Expectation;
import dev.catamaran.tool.upgrade.watch.Liveness;
import dev.catamaran.tool.upgrade.watch.Reading;
import dev.catamaran.tool.upgrade.watch.Symptom;
import dev.catamaran.tool.upgrade.watch.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cluster as a client does, beside the driver's thread. It raises the {@link StepAlarm}
 * if the {@link Verdict} finds harm, and hands each reading to the meter and the edit monitor.
 */
public final class Watcher {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The interval while no server and no table is changed. */
    private static final long RARE_INTERVAL_MS = 10_000;

    /** An instance that differs for a shorter time is an update on its way. */
    private static final Duration REPLICATION = Duration.ofSeconds(4);

    private final Observer observer;
    private final Timeline timeline;
    private final ClusterClient cluster;
    private final StepAlarm alarm;
    private final ClientBarrier barrier;
    private final ImpactMeter meter;
    private final EditMonitor edits;
    private final StaleInstanceRemoval staleInstances;

    private volatile Step step = Step.of(Step.Kind.PREFLIGHT);
    private volatile Expectation expected = Expectation.CALM;
    private volatile Consumer<Reading> listener = reading -> {};

    /** The node whose server the current step replaces; empty in other steps. */
    private volatile String replaced = "";

    // guarded by this
    private Verdict verdict = Verdict.HEALTHY;
    private @Nullable Runnable stop;

    /** The driver's probes pass the barrier, so they can meet failures that no client does. */
    public Watcher(
            Timeline timeline, ClusterClient cluster, StepAlarm alarm, ClientBarrier barrier) {
        this.observer = timeline.observer();
        this.timeline = timeline;
        this.cluster = cluster;
        this.alarm = alarm;
        this.barrier = barrier;
        this.meter = new ImpactMeter(timeline);
        this.edits = new EditMonitor(timeline);
        this.staleInstances = new StaleInstanceRemoval(timeline, cluster.restarts());
    }

    public StepAlarm alarm() {
        return alarm;
    }

    /** Adds an event without a text to the timeline. */
    public void record(Event.Kind kind) {
        timeline.record(kind, "");
    }

    public EditMonitor edits() {
        return edits;
    }

    /** Watches from now on, as a step begins. */
    public void watch(Step next) {
        watch(next, Expectation.CALM);
    }

    /** The same for a step that a run resumes in the middle of a disturbance. */
    public synchronized void watch(Step next, Expectation atFirst) {
        step = next;
        replaced = "";
        expected = atFirst;
        alarm.unfollow();
        meter.takeGaps();
        if (stop == null) {
            stop = observer.ticker().repeat(INTERVAL, this::read);
        }
    }

    public void expect(Expectation disturbance) {
        expected = disturbance;
        disturbance.replaced().ifPresent(node -> replaced = node);
    }

    public Expectation expected() {
        return expected;
    }

    /** For the rest of the run, calls this on the watcher's thread after each reading. */
    public void afterEachReading(Consumer<Reading> next) {
        listener = next;
    }

    /** Completes the step's timeline, and says how long writes waited or failed, if any did. */
    public synchronized String endStep() {
        meter.recordReturns();
        Duration delayed = barrier.takeLongestWait();
        if (!delayed.isZero()) {
            // the gaps are counted between readings, and rounded down
            meter.noteNamingGap(delayed.plusMillis(500).minus(INTERVAL));
        }
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, Duration> gap : meter.takeGaps().entrySet()) {
            long seconds = gap.getValue().plus(INTERVAL).toSeconds();
            text.append("; %s waited or failed for about %d s".formatted(gap.getKey(), seconds));
        }
        return text.toString();
    }

    /** Returns when no canary is under way any more. */
    public void close() {
        Runnable running;
        synchronized (this) {
            running = stop;
            stop = null;
        }
        alarm.disarm();
        if (running != null) {
            running.run();
            synchronized (this) {
                recordDisturbances(List.copyOf(verdict.episodes().values()));
                meter.recordReturns();
                meter.countStillAbsent(alarm.hasHarm() ? verdict.suspects() : Set.of());
                verdict = Verdict.HEALTHY;
            }
        }
    }

    private void read() {
        try {
            alarm.checkProcess();
            if (maySkipReading()) {
                return;
            }
            // taken first, so that a slow reading is judged by the step that it began in
            Expectation during = expected;
            long beganMs = observer.nowMs();
            Set<String> closed = new HashSet<>(barrier.closedNodes());
            Reading reading = cluster.observe(observer.addresses(), canaries());
            closed.addAll(barrier.closedNodes());
            if (barrier.hasDelayedWritesSince(beganMs)) {
                reading = reading.withoutFailedNamingWrites();
            }
            judge(take(reading, closed, during), reading, during);
            staleInstances.after(
                    reading.without(closed),
                    !replaced.isEmpty() && !observer.file().replacement().hasOutage());
            listener.accept(reading);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            // it would end the thread's schedule, and the upgrade would go on unwatched
            List<String> found = List.of("the cluster cannot be watched: " + bug);
            alarm.harmed(found, harm(found).notCausedBy(replaced));
        }
    }

    private synchronized boolean maySkipReading() {
        return step.has(Step.Property.PREPARES)
                && !step.has(Step.Property.DISTURBS_WRITES)
                && verdict.episodes().isEmpty()
                && observer.nowMs() - verdict.atMs() < RARE_INTERVAL_MS;
    }

    private List<Canary> canaries() {
        return Canary.ofWatcher(observer.file()).stream()
                .filter(
                        canary ->
                                step.has(Step.Property.DISTURBS_WRITES)
                                        || canary.kind() == Canary.Kind.EPHEMERAL)
                .toList();
    }

    private synchronized Verdict take(Reading reading, Set<String> closed, Expectation during) {
        long now = observer.nowMs();
        meter.countAbsences(reading.without(closed), during, now);
        edits.check(reading, during);
        Verdict earlier = verdict;
        verdict = earlier.after(reading, now, during);
        recordDisturbances(verdict.endedSince(earlier));
        meter.sample(reading, verdict, now);
        return verdict;
    }

    /** An instance that some nodes lack is harm only if its owner still has it in service. */
    private void judge(Verdict now, Reading reading, Expectation during) {
        Map<String, Liveness> suspects = new HashMap<>();
        try {
            suspects.putAll(observer.cluster().liveness(now.suspects(), reading.lists()));
            suspects.values().removeIf(during::excusesDelay);
        } catch (IOException unknown) {
            // the next reading asks again, and the gate waits for an answer
        }
        List<String> found = now.harm(suspects);
        if (found.isEmpty()) {
            alarm.unharmed();
        } else if (replaced.isEmpty() || now.implicates(replaced, suspects)) {
            alarm.harmed(found, harm(found));
        } else {
            alarm.harmed(found, harm(found).notCausedBy(replaced));
        }
    }

    private static StepFailedException harm(List<String> found) {
        return new StepFailedException("the cluster took harm", found);
    }

    private void recordDisturbances(List<Verdict.Episode> ended) {
        List<Verdict.Episode> notable = new ArrayList<>(ended);
        notable.removeIf(
                one ->
                        one.symptom().kind() != Symptom.Kind.FAILED_WRITE
                                && one.length().compareTo(REPLICATION) < 0);
        if (!notable.isEmpty()) {
            timeline.append(
                    Event.of(
                            notable.stream().mapToLong(Verdict.Episode::firstMs).min().orElse(0),
                            Event.Kind.DISTURBANCE,
                            String.join("\n", Verdict.describe(notable))));
        }
    }
}

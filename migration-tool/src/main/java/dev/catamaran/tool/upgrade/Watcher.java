package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.watch.Absences;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Expectation;
import dev.catamaran.tool.upgrade.watch.Impact;
import dev.catamaran.tool.upgrade.watch.Liveness;
import dev.catamaran.tool.upgrade.watch.Reading;
import dev.catamaran.tool.upgrade.watch.Symptom;
import dev.catamaran.tool.upgrade.watch.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cluster as a client does, beside the driver's thread, and writes the job's timeline.
 * Harm ends the driver's next wait.
 */
final class Watcher implements Observer.Alarm {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The interval while no server and no table is changed. */
    private static final long RARE_INTERVAL_MS = 10_000;

    /** A sample that equals the last one is recorded only this often. */
    private static final long SAMPLE_REPEAT_MS = 60_000;

    /** An instance that differs for a shorter time is an update on its way. */
    private static final Duration REPLICATION = Duration.ofSeconds(4);

    private record Started(CommandName command, String address) {}

    private final Observer observer;
    private final Platform platform;
    private final JobStore store;

    private volatile Expectation expected = Expectation.CALM;
    private volatile boolean armed;
    private volatile boolean sendsCanaries;
    private volatile boolean reloadsConfigs;
    private volatile boolean readsRarely;
    private volatile long lastReadingMs;
    private volatile @Nullable Started started;
    private volatile String unmet = "";

    /** The node whose server the current step replaces; empty in other steps. */
    private volatile String replaced = "";

    private volatile String ended = "";

    private volatile ClientFence fence;

    // guarded by this
    private Verdict verdict = Verdict.HEALTHY;
    private Absences absences = Absences.NONE;
    private Absences absencesAtAnyNode = Absences.NONE;
    private final Map<String, Long> returnedInStep = new TreeMap<>();
    private List<String> harm = List.of();
    private boolean undoWouldHelp;
    private Edits edits = Edits.NONE;
    private final Set<String> lostEdits = new TreeSet<>();
    private final Map<String, Duration> longestGaps = new TreeMap<>();
    private OptionalLong outageSinceMs = OptionalLong.empty();
    private Event lastSample = Event.of(0, Event.Kind.SAMPLE, "");
    private @Nullable Runnable stop;

    Watcher(Observer observer, Platform platform, JobStore store) {
        this.observer = observer;
        this.platform = platform;
        this.store = store;
        this.fence = new ClientFence(observer, TrafficControl.NONE);
    }

    /**
     * Watches from now on, as a new step begins.
     *
     * @param stopsTheStep whether harm ends the step; otherwise it is only recorded
     * @param withCanaries whether persistent and config canaries are sent too, besides ephemeral
     *     ones
     */
    synchronized void watch(boolean stopsTheStep, boolean withCanaries) {
        armed = stopsTheStep;
        sendsCanaries = withCanaries;
        reloadsConfigs = false;
        readsRarely = false;
        replaced = "";
        expected = Expectation.CALM;
        started = null;
        longestGaps.clear();
        if (stop == null) {
            stop = observer.ticker().repeat(INTERVAL, this::read);
        }
    }

    /** For the rest of this step, spares the servers most readings while they show no symptom. */
    void readRarely() {
        readsRarely = true;
    }

    private synchronized boolean maySkipReading() {
        return readsRarely
                && verdict.episodes().isEmpty()
                && observer.ticker().nowMs() - lastReadingMs < RARE_INTERVAL_MS;
    }

    void expect(Expectation disturbance) {
        expected = disturbance;
        disturbance.replaced().ifPresent(node -> replaced = node);
    }

    /** Names each of these edits as soon as a reading lacks it. The gate decides what follows. */
    synchronized void watchEdits(Edits saved) {
        edits = saved;
    }

    synchronized boolean sawLostEdits() {
        return !lostEdits.isEmpty();
    }

    private void nameLostEdits(Reading reading, Expectation during) {
        Map<String, Set<String>> unedited = new HashMap<>(reading.unedited());
        // a starting server has the instances before their edits
        during.replaced().ifPresent(unedited::remove);
        edits.instances()
                .forEach(
                        (instance, routing) -> {
                            if (!unedited.isEmpty()
                                    && unedited.values().stream()
                                            .allMatch(listed -> listed.contains(instance))
                                    && lostEdits.add(instance)) {
                                String text =
                                        "%s was %s, and is now listed as online with weight 1"
                                                .formatted(instance, routing);
                                observer.warn(text);
                                record(Event.Kind.DISTURBANCE, text);
                            }
                        });
    }

    void expectHeldPushes(boolean held) {
        Expectation now = expected;
        expected = new Expectation(now.replaced(), now.writeGap(), held);
    }

    /**
     * For the rest of this step, has the 2.x servers reload their configs at every reading. Nacos 3
     * announces a change of the default namespace under another name, so they would learn of it
     * only by their scan every 30 s.
     */
    void reloadConfigsOf2x() {
        reloadsConfigs = true;
    }

    /** Lets the end of this server's process fail the step. */
    void follow(CommandName start, String address) {
        ended = "";
        started = new Started(start, address);
    }

    /** The driver's probes pass this fence, so they can meet failures that no client does. */
    void discount(ClientFence clientFence) {
        fence = clientFence;
    }

    void unfollow() {
        started = null;
    }

    /** Harm no longer ends a wait, so that an undo can run. */
    void disarm() {
        armed = false;
        unfollow();
    }

    /** Returns when no canary is under way any more. */
    void close() {
        Runnable running;
        synchronized (this) {
            running = stop;
            stop = null;
        }
        disarm();
        if (running != null) {
            running.run();
            synchronized (this) {
                recordDisturbances(List.copyOf(verdict.episodes().values()));
                recordReturns();
                // instances that a node still lacks have not been counted by their return
                Map<String, Long> missing = new HashMap<>(absencesAtAnyNode.sinceMs());
                missing.keySet().retainAll(harm.isEmpty() ? Set.of() : verdict.suspects());
                missing.replaceAll((instance, sinceMs) -> lastReadingMs - sinceMs);
                recordImpact(0, missing);
                verdict = Verdict.HEALTHY;
            }
        }
    }

    @Override
    public synchronized void raise() throws StepFailedException {
        if (started != null && !ended.isEmpty()) {
            throw new StepFailedException(ended);
        }
        if (armed && !harm.isEmpty()) {
            StepFailedException failure = new StepFailedException("the cluster took harm", harm);
            throw undoWouldHelp ? failure : failure.notCausedBy(replaced);
        }
    }

    @Override
    public void waitingFor(String check) {
        if (!check.isEmpty() && !check.equals(unmet)) {
            store.log("waiting for " + check);
        }
        unmet = check;
    }

    /** The check that the driver is waiting for; empty if there is none. */
    String unmet() {
        return unmet;
    }

    /** Completes the step's timeline, and says how long writes waited or failed, if any did. */
    synchronized String endStep() {
        recordReturns();
        Duration delayed = fence.takeLongestWait();
        if (!delayed.isZero()) {
            // the gaps are counted between readings, and rounded down
            Duration gap = delayed.plusMillis(500).minus(INTERVAL);
            noteGap(Reading.Write.EPHEMERAL.title(), gap);
            noteGap(Reading.Write.PERSISTENT.title(), gap);
        }
        return longestGaps.entrySet().stream()
                .map(
                        gap ->
                                "; %s waited or failed for about %d s"
                                        .formatted(
                                                gap.getKey(),
                                                gap.getValue().plus(INTERVAL).toSeconds()))
                .collect(Collectors.joining());
    }

    private void read() {
        try {
            Started followed = started;
            if (followed != null && ended.isEmpty()) {
                ended =
                        platform.logIfEnded(followed.command(), followed.address())
                                .filter(log -> followed.equals(started))
                                .map(
                                        log ->
                                                "the server at %s ended after %s. The end of its log:\n%s"
                                                        .formatted(
                                                                followed.address(),
                                                                followed.command().key(),
                                                                log))
                                .orElse("");
            }
            if (maySkipReading()) {
                return;
            }
            // taken first, so that a slow reading is judged by the step that it began in
            Expectation during = expected;
            long beganMs = observer.ticker().nowMs();
            Set<String> unreachable = new HashSet<>(fence.fencedNodes());
            Reading reading = observer.cluster().observe(observer.file().addresses(), canaries());
            unreachable.addAll(fence.fencedNodes());
            if (fence.hasDelayedWritesSince(beganMs)) {
                reading = reading.withoutFailedNamingWrites();
            }
            countImpact(reading.without(unreachable), during);
            judge(liveness(take(reading, during), reading, during));
            if (reloadsConfigs) {
                // the server that is being replaced has clients until it stops
                reading.nodes().stream()
                        .filter(node -> node.answer() != Reading.Answer.ABSENT)
                        .map(Reading.NodeReading::address)
                        .forEach(this::reloadConfigsIf2x);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            // it would end the thread's schedule, and the upgrade would go on unwatched
            harmed(List.of("the cluster cannot be watched: " + bug), false);
        }
    }

    private void reloadConfigsIf2x(String address) {
        try {
            observer.cluster().swaps().reloadConfigsIf2x(address);
        } catch (IOException down) {
            // the reading reports that
        }
    }

    private List<Canary> canaries() {
        return Canary.ofWatcher(observer.file()).stream()
                .filter(canary -> sendsCanaries || canary.kind() == Canary.Kind.EPHEMERAL)
                .toList();
    }

    private Map<String, Liveness> liveness(
            Set<String> suspects, Reading reading, Expectation during) {
        try {
            Map<String, Liveness> known =
                    new HashMap<>(observer.cluster().liveness(suspects, reading.lists()));
            known.values().removeIf(during::excusesDelay);
            return known;
        } catch (IOException unknown) {
            // the next reading asks again, and the gate waits for an answer
            return Map.of();
        }
    }

    /** Records a reading, and returns the instances whose owners must be asked. */
    private synchronized Set<String> take(Reading reading, Expectation during) {
        long now = observer.ticker().nowMs();
        lastReadingMs = now;
        nameLostEdits(reading, during);
        Verdict earlier = verdict;
        verdict = earlier.after(reading, now, during);
        recordDisturbances(verdict.endedSince(earlier));

        for (Verdict.Episode episode : verdict.episodes().values()) {
            if (episode.symptom().kind() == Symptom.Kind.FAILED_WRITE) {
                noteGap(episode.symptom().subject(), episode.length());
            }
        }
        noteOutage(reading, now);
        Set<String> ofApplications = reading.live();
        ofApplications.removeIf(Watcher::isCanary);
        Event sample =
                new Event(
                        now,
                        Event.Kind.SAMPLE,
                        "",
                        ofApplications.size(),
                        reading.leastVisible(ofApplications));
        if (sample.live() != lastSample.live()
                || sample.visible() != lastSample.visible()
                || now - lastSample.atMs() >= SAMPLE_REPEAT_MS) {
            lastSample = sample;
            append(sample);
        }
        return verdict.suspects();
    }

    private synchronized void countImpact(Reading reachable, Expectation during) {
        long now = observer.ticker().nowMs();
        if (reachable.isServed() && !during.outage()) {
            absences = absences.after(reachable, now);
            absences.returned()
                    .forEach(
                            (instance, awayMs) ->
                                    returnedInStep.merge(instance, awayMs, Math::max));
        }
        absencesAtAnyNode = absencesAtAnyNode.atAnyNodeAfter(reachable, now);
        recordImpact(reachable.failedProbes(during), new HashMap<>(absencesAtAnyNode.returned()));
    }

    private void recordImpact(int failedProbes, Map<String, Long> missedMs) {
        missedMs.keySet().removeIf(Watcher::isCanary);
        if (failedProbes > 0 || !missedMs.isEmpty()) {
            append(
                    new Event(
                            observer.ticker().nowMs(),
                            Event.Kind.IMPACT,
                            "",
                            0,
                            0,
                            new Impact(failedProbes, missedMs)));
        }
    }

    private synchronized void judge(Map<String, Liveness> suspects) {
        List<String> found = verdict.harm(suspects);
        if (!found.isEmpty()) {
            harmed(found, replaced.isEmpty() || verdict.implicates(replaced, suspects));
        } else if (!armed) {
            harm = List.of();
        }
    }

    /** While no node serves, no canary is sent, and yet every write fails. */
    private void noteOutage(Reading reading, long now) {
        if (reading.isServed()) {
            outageSinceMs = OptionalLong.empty();
            return;
        }
        outageSinceMs = OptionalLong.of(outageSinceMs.orElse(now));
        Duration length = Duration.ofMillis(now - outageSinceMs.getAsLong());
        noteGap(Reading.Write.EPHEMERAL.title(), length);
        noteGap(Reading.Write.PERSISTENT.title(), length);
        // a starting Nacos server takes configs before it lists instances
        if (observer.file().hasConfigs()
                && reading.nodes().stream()
                        .allMatch(node -> node.answer() == Reading.Answer.ABSENT)) {
            noteGap(Reading.Write.CONFIG.title(), length);
        }
    }

    private void noteGap(String writes, Duration length) {
        longestGaps.merge(writes, length, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    /** While armed, harm is kept until the driver has seen it, even if it has passed by then. */
    private synchronized void harmed(List<String> found, boolean byThisStep) {
        undoWouldHelp = byThisStep;
        if (harm.isEmpty()) {
            observer.log().accept("  harm: " + found.get(0));
            record(Event.Kind.HARM, String.join("\n", found));
        }
        harm = found;
    }

    /** It is harm if more came back than applications may restart, but too late for an undo. */
    private void recordReturns() {
        returnedInStep.keySet().removeIf(Watcher::isCanary);
        if (!returnedInStep.isEmpty()) {
            boolean many =
                    returnedInStep.size() > 1
                            && returnedInStep.size() * 100.0
                                    > absences.live().size()
                                            * observer.file().allowedMissing().ephemeral();
            String text =
                    "%d instances were missing at every node for up to %d s, and came back. Unless their applications restarted, consumers lacked them: %s"
                            .formatted(
                                    returnedInStep.size(),
                                    Collections.max(returnedInStep.values()) / 1000,
                                    Baseline.some(returnedInStep.keySet()));
            if (many) {
                observer.log().accept("  harm: " + text);
            }
            record(many ? Event.Kind.HARM : Event.Kind.DISTURBANCE, text);
            returnedInStep.clear();
        }
    }

    private static boolean isCanary(String instance) {
        return instance.contains("##" + Canary.GROUP + "@@");
    }

    private void recordDisturbances(List<Verdict.Episode> ended) {
        List<Verdict.Episode> notable = new ArrayList<>(ended);
        notable.removeIf(
                one ->
                        one.symptom().kind() != Symptom.Kind.FAILED_WRITE
                                && one.length().compareTo(REPLICATION) < 0);
        if (!notable.isEmpty()) {
            append(
                    Event.of(
                            notable.stream().mapToLong(Verdict.Episode::firstMs).min().orElse(0),
                            Event.Kind.DISTURBANCE,
                            String.join("\n", Verdict.describe(notable))));
        }
    }

    void record(Event.Kind kind, String text) {
        append(Event.of(observer.ticker().nowMs(), kind, text));
    }

    private synchronized void append(Event event) {
        try {
            store.append(event);
        } catch (IOException e) {
            observer.log().accept("  the timeline cannot be written: " + e.getMessage());
        }
    }
}

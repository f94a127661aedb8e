package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.watch.Absences;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Expectation;
import dev.catamaran.tool.upgrade.watch.Impact;
import dev.catamaran.tool.upgrade.watch.Reading;
import dev.catamaran.tool.upgrade.watch.Symptom;
import dev.catamaran.tool.upgrade.watch.Verdict;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures from the watcher's readings which instances the servers lacked, and how long writes
 * failed. It stops nothing. The {@link Watcher} guards it with its lock.
 */
final class ImpactMeter {

    /** A sample that equals the last one is recorded only this often. */
    private static final long SAMPLE_REPEAT_MS = 60_000;

    private final Observer observer;
    private final Timeline timeline;

    private Absences atEveryNode = Absences.NONE;
    private Absences atAnyNode = Absences.NONE;
    private final Map<String, Long> returnedInStep = new TreeMap<>();
    private final Map<String, Duration> longestGaps = new TreeMap<>();
    private OptionalLong outageSinceMs = OptionalLong.empty();
    private Event lastSample = Event.of(0, Event.Kind.SAMPLE, "");

    ImpactMeter(Timeline timeline) {
        this.observer = timeline.observer();
        this.timeline = timeline;
    }

    /** Counts the gaps in what the servers that admit clients have shown. */
    void countAbsences(Reading reachable, Expectation during, long nowMs) {
        if (!during.outage()) {
            atEveryNode = atEveryNode.after(reachable, nowMs);
            atEveryNode.returned().forEach((one, ms) -> returnedInStep.merge(one, ms, Math::max));
        }
        atAnyNode = atAnyNode.atAnyNodeAfter(reachable, nowMs);
        recordImpact(reachable.failedProbes(during), new HashMap<>(atAnyNode.returned()));
    }

    /** Counts those of these instances that a server still lacks, as the watch ends. */
    void countStillAbsent(Set<String> instances) {
        Map<String, Long> missing = new HashMap<>(atAnyNode.sinceMs());
        missing.keySet().retainAll(instances);
        missing.replaceAll((instance, sinceMs) -> atAnyNode.atMs() - sinceMs);
        recordImpact(0, missing);
    }

    private void recordImpact(int failedProbes, Map<String, Long> missedMs) {
        missedMs.keySet().removeIf(ImpactMeter::isCanary);
        if (failedProbes > 0 || !missedMs.isEmpty()) {
            Impact impact = new Impact(failedProbes, missedMs);
            timeline.append(new Event(observer.nowMs(), Event.Kind.IMPACT, "", 0, 0, impact));
        }
    }

    /** Records a point of the report's chart, and notes the writes that fail. */
    void sample(Reading reading, Verdict verdict, long nowMs) {
        for (Verdict.Episode episode : verdict.episodes().values()) {
            if (episode.symptom().kind() == Symptom.Kind.FAILED_WRITE) {
                noteGap(episode.symptom().subject(), episode.length());
            }
        }
        noteOutage(reading, nowMs);
        Set<String> live = reading.live();
        live.removeIf(ImpactMeter::isCanary);
        Event sample =
                new Event(nowMs, Event.Kind.SAMPLE, "", live.size(), reading.leastVisible(live));
        if (sample.live() != lastSample.live()
                || sample.visible() != lastSample.visible()
                || nowMs - lastSample.atMs() >= SAMPLE_REPEAT_MS) {
            lastSample = sample;
            timeline.append(sample);
        }
    }

    /** While no node serves, no canary is sent, and yet every write fails. */
    private void noteOutage(Reading reading, long nowMs) {
        if (reading.isServed()) {
            outageSinceMs = OptionalLong.empty();
            return;
        }
        outageSinceMs = OptionalLong.of(outageSinceMs.orElse(nowMs));
        Duration length = Duration.ofMillis(nowMs - outageSinceMs.getAsLong());
        noteNamingGap(length);
        // a starting Nacos server takes configs before it lists instances
        if (observer.file().hasConfigs()
                && reading.nodes().stream()
                        .allMatch(one -> one.answer() == Reading.Answer.ABSENT)) {
            noteGap(Reading.Write.CONFIG.title(), length);
        }
    }

    void noteNamingGap(Duration length) {
        noteGap(Reading.Write.EPHEMERAL.title(), length);
        noteGap(Reading.Write.PERSISTENT.title(), length);
    }

    private void noteGap(String writes, Duration length) {
        longestGaps.merge(writes, length, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    /** Returns the longest gap of each kind of write since the last call. */
    Map<String, Duration> takeGaps() {
        Map<String, Duration> gaps = new TreeMap<>(longestGaps);
        longestGaps.clear();
        return gaps;
    }

    /** It is harm if more came back than applications may restart, but too late for an undo. */
    void recordReturns() {
        returnedInStep.keySet().removeIf(ImpactMeter::isCanary);
        int count = returnedInStep.size();
        if (count > 0) {
            double allowed =
                    atEveryNode.live().size() * observer.file().allowedMissing().ephemeral();
            boolean many = count > 1 && count * 100.0 > allowed;
            String text =
                    "%d instances were missing at every node for up to %d s, and came back. Unless their applications restarted, consumers lacked them: %s"
                            .formatted(
                                    count,
                                    Collections.max(returnedInStep.values()) / 1000,
                                    Baseline.some(returnedInStep.keySet()));
            if (many) {
                observer.say("harm: " + text);
            }
            timeline.record(many ? Event.Kind.HARM : Event.Kind.DISTURBANCE, text);
            returnedInStep.clear();
        }
    }

    static boolean isCanary(String instance) {
        return instance.contains("##" + Canary.GROUP + "@@");
    }
}

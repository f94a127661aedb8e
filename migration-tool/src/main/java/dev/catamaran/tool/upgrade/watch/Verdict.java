package dev.catamaran.tool.upgrade.watch;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The symptoms of the readings so far, and which of them have lasted long enough to be harm. */
public record Verdict(long atMs, Map<String, Verdict.Episode> episodes) {

    public static final Verdict HEALTHY = new Verdict(0, Map.of());

    /** A symptom that returns within this time has not ended: lost instances flap. */
    private static final long RELAPSE_MS = 5_000;

    /** Nacos alone now and then lists one or two ended instances for too long at one server. */
    private static final int DISPUTED_INSTANCES_THAT_HARM = 3;

    /** A symptom, from its first reading to its latest. */
    public record Episode(Symptom symptom, long firstMs, long lastMs, Duration limit) {

        public Duration length() {
            return Duration.ofMillis(lastMs - firstMs);
        }

        /** This episode, continued by a later one. The longer limit holds. */
        private Episode followedBy(Episode later) {
            Duration longer = Collections.max(List.of(limit, later.limit));
            return new Episode(later.symptom, firstMs, later.lastMs, longer);
        }
    }

    /** The verdict after one more reading. */
    public Verdict after(Reading reading, long nowMs, Expectation expected) {
        Map<String, Episode> next = new TreeMap<>(episodes);
        next.values().removeIf(episode -> atMs - episode.lastMs() > RELAPSE_MS);
        for (Symptom symptom : Symptom.of(reading, expected)) {
            Episode now = new Episode(symptom, nowMs, nowMs, symptom.limit(expected));
            next.merge(symptom.id(), now, Episode::followedBy);
        }
        return new Verdict(nowMs, next);
    }

    private List<Episode> overdue() {
        return present().stream().filter(one -> one.length().compareTo(one.limit()) >= 0).toList();
    }

    /** The instances that a node has lacked for so long that their owners must be asked. */
    public Set<String> suspects() {
        return overdue().stream()
                .map(Episode::symptom)
                .filter(symptom -> symptom.kind().isOfInstance())
                .map(Symptom::subject)
                .collect(Collectors.toSet());
    }

    /** Whether the server at this node may have caused any of the harm. */
    public boolean implicates(String node, Map<String, Liveness> suspects) {
        return harmful(suspects).stream()
                .map(Episode::symptom)
                .anyMatch(
                        symptom ->
                                symptom.implicates(
                                        node,
                                        suspects.getOrDefault(
                                                symptom.subject(), Liveness.ASSUMED)));
    }

    /**
     * The harm in the latest reading, the oldest first; empty if there is none.
     *
     * @param suspects what is known of {@link #suspects}; one that is left out is no harm yet
     */
    public List<String> harm(Map<String, Liveness> suspects) {
        return describe(harmful(suspects));
    }

    private List<Episode> harmful(Map<String, Liveness> suspects) {
        List<Episode> overdue = new ArrayList<>(overdue());
        overdue.removeIf(one -> isOutOfService(one.symptom(), suspects));
        boolean fewDisputed =
                overdue.stream()
                                .filter(Verdict::isDisputed)
                                .map(one -> one.symptom().subject())
                                .distinct()
                                .count()
                        < DISPUTED_INSTANCES_THAT_HARM;
        return overdue.stream().filter(one -> !(fewDisputed && isDisputed(one))).toList();
    }

    private static boolean isOutOfService(Symptom symptom, Map<String, Liveness> suspects) {
        return symptom.kind().isOfInstance()
                && !suspects.getOrDefault(symptom.subject(), Liveness.NOT_IN_SERVICE).inService();
    }

    private static boolean isDisputed(Episode episode) {
        return episode.symptom().kind() == Symptom.Kind.DISPUTED_INSTANCE;
    }

    private List<Episode> present() {
        return episodes.values().stream().filter(one -> one.lastMs() == atMs).toList();
    }

    /** The episodes of an earlier verdict that are over in this one. */
    public List<Episode> endedSince(Verdict earlier) {
        return earlier.episodes.entrySet().stream()
                .filter(
                        entry -> {
                            Episode now = episodes.get(entry.getKey());
                            return now == null || now.firstMs() != entry.getValue().firstMs();
                        })
                .map(Map.Entry::getValue)
                .toList();
    }

    /** One line for each episode, and one for all instances that a node lacks. */
    public static List<String> describe(List<Episode> episodes) {
        return episodes.stream()
                .sorted(Comparator.comparingLong(Episode::firstMs))
                .collect(groupingBy(Verdict::group, LinkedHashMap::new, toList()))
                .values()
                .stream()
                .map(Verdict::line)
                .toList();
    }

    private static String line(List<Episode> group) {
        long seconds = group.get(0).length().toSeconds();
        String length = seconds == 0 ? "briefly" : "for " + seconds + " s";
        return length + ", " + group.get(0).symptom().describe(group.size() - 1);
    }

    private static String group(Episode episode) {
        Symptom symptom = episode.symptom();
        return symptom.kind().isOfInstance() ? symptom.node() : symptom.id();
    }
}

package dev.catamaran.tool.upgrade.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Instances that no node lists any more. While they are away they look like applications that have
 * ended; only their return shows that consumers may have lacked live ones.
 *
 * @param sinceMs when each was first missed
 * @param returned those that the latest reading lists again, with their milliseconds away
 */
public record Absences(
        long atMs, Set<String> live, Map<String, Long> sinceMs, Map<String, Long> returned) {

    public static final Absences NONE = new Absences(0, Set.of(), Map.of(), Map.of());

    /** Nacos drops a silent instance after 30 s, and its client's next heartbeat brings it back. */
    private static final long LONGEST_MS = 60_000;

    /** The absences after one more reading. */
    public Absences after(Reading reading, long nowMs) {
        return after(reading, reading.live(), nowMs);
    }

    /** The same, where an instance is away as soon as one node lacks it. */
    public Absences atAnyNodeAfter(Reading reading, long nowMs) {
        Set<String> everywhere = reading.live();
        reading.lists().values().forEach(everywhere::retainAll);
        return after(reading, everywhere, nowMs);
    }

    private Absences after(Reading reading, Set<String> now, long nowMs) {
        if (reading.listing().isEmpty()) {
            // an outage is counted by itself, so it does not lengthen an absence
            Map<String, Long> shifted = new HashMap<>(sinceMs);
            shifted.replaceAll((instance, since) -> since + nowMs - atMs);
            return new Absences(nowMs, live, shifted, Map.of());
        }
        Set<String> anywhere = reading.live();
        Map<String, Long> away = new HashMap<>(sinceMs);
        away.entrySet()
                .removeIf(
                        one ->
                                nowMs - one.getValue() > LONGEST_MS
                                        && !anywhere.contains(one.getKey()));
        Map<String, Long> back = new HashMap<>(away);
        back.keySet().retainAll(now);
        back.replaceAll((instance, since) -> nowMs - since);
        live.forEach(instance -> away.put(instance, nowMs));
        away.keySet().removeAll(now);
        return new Absences(nowMs, now, away, back);
    }
}

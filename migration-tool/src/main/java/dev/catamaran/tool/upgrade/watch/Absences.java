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
public record Absences(Set<String> live, Map<String, Long> sinceMs, Map<String, Long> returned) {

    public static final Absences NONE = new Absences(Set.of(), Map.of(), Map.of());

    /** Nacos drops a silent instance after 30 s, and its client's next heartbeat brings it back. */
    private static final long LONGEST_MS = 60_000;

    /** The absences after one more reading. */
    public Absences after(Reading reading, long nowMs) {
        if (reading.listing().isEmpty()) {
            return new Absences(live, sinceMs, Map.of());
        }
        Set<String> now = reading.live();
        Map<String, Long> away = new HashMap<>(sinceMs);
        away.values().removeIf(since -> nowMs - since > LONGEST_MS);
        Map<String, Long> back = new HashMap<>(away);
        back.keySet().retainAll(now);
        back.replaceAll((instance, since) -> nowMs - since);
        live.forEach(instance -> away.put(instance, nowMs));
        away.keySet().removeAll(now);
        return new Absences(now, away, back);
    }

    /** Forgets that these instances were away. */
    public Absences without(Set<String> instances) {
        Map<String, Long> away = new HashMap<>(sinceMs);
        away.keySet().removeAll(instances);
        return new Absences(live, away, Map.of());
    }
}

package dev.catamaran.tool.upgrade.watch;

import static java.util.function.Predicate.not;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The instances that have left a server's list and come back. A starting Nacos sends its peers old
 * copies, which undo the deregistrations of the last seconds.
 *
 * @param lists what each node listed in the last reading
 * @param left the instances that have left any list
 * @param returned when each of those came back, as long as it is listed
 */
public record Returns(
        Map<String, Set<String>> lists, Set<String> left, Map<String, Long> returned) {

    public static final Returns NONE = new Returns(Map.of(), Set.of(), Map.of());

    /** The state after one more reading. */
    public Returns after(Reading reading, long nowMs) {
        Set<String> gone = new HashSet<>(left);
        Map<String, Long> back = new HashMap<>(returned);
        reading.lists()
                .forEach(
                        (node, now) -> {
                            Set<String> before = lists.getOrDefault(node, Set.of());
                            before.stream().filter(not(now::contains)).forEach(gone::add);
                            now.stream()
                                    .filter(one -> left.contains(one) && !before.contains(one))
                                    .forEach(one -> back.putIfAbsent(one, nowMs));
                        });
        back.keySet().retainAll(reading.live());
        return new Returns(reading.lists(), gone, back);
    }

    /** The instances that came back between these times. */
    public Set<String> between(long fromMs, long untilMs) {
        return returned.entrySet().stream()
                .filter(one -> one.getValue() >= fromMs && one.getValue() <= untilMs)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}

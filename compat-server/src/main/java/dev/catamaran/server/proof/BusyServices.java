package dev.catamaran.server.proof;

import dev.catamaran.server.proof.Copies.Place;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares single records where the digests of a service differ but never stand still: a member may
 * lack one instance while another changes all the time. Takes a few services at a time, in turn.
 * For one look at a time.
 */
final class BusyServices {

    /** Services that are begun at one look; each costs a question to every member. */
    private static final int BEGUN = 4;

    private static final int MOST_FOLLOWED = 16;

    /** What differs in each service that is followed, by member and record. Keys name no member. */
    private Map<Place, Lasting<Odd>> followed = Map.of();

    private Optional<Place> lastBegun = Optional.empty();

    private record Odd(String member, String record) implements Comparable<Odd> {
        @Override
        public int compareTo(Odd other) {
            int order = member.compareTo(other.member);
            return order != 0 ? order : record.compareTo(other.record);
        }
    }

    /**
     * The first record that has come to stay different.
     *
     * @param sinceMs when it was first seen, in epoch milliseconds
     * @param alike the most members that hold one and the same of it
     */
    record Found(String record, long sinceMs, int alike) {}

    /**
     * One more look.
     *
     * @param busy where digests differ otherwise than they did
     * @param ask a service's records by name, for each member that tells them
     */
    Map<Place, Found> look(
            Collection<Place> busy,
            Function<Place, Map<String, SortedMap<String, String>>> ask,
            long nowMs) {
        Map<Place, Lasting<Odd>> next = new HashMap<>();
        Map<Place, Found> found = new TreeMap<>();
        for (Place service : turn(busy)) {
            Map<String, SortedMap<String, String>> copies = ask.apply(service);
            Lasting<Odd> now =
                    followed.getOrDefault(service, Lasting.nothing()).next(odd(copies), nowMs);
            boolean stands = now.seen().values().stream().anyMatch(one -> one.looks() > 1);
            if (stands || !followed.containsKey(service)) {
                next.put(service, now);
            }
            now.counting()
                    .forEach(
                            (odd, sinceMs) ->
                                    found.putIfAbsent(
                                            at(odd.member(), service),
                                            new Found(
                                                    odd.record(),
                                                    sinceMs,
                                                    alike(copies, odd.record()))));
        }
        followed = next;
        return found;
    }

    private Set<Place> turn(Collection<Place> busy) {
        TreeSet<Place> all = new TreeSet<>(busy.stream().map(place -> at("", place)).toList());
        Set<Place> turn = new TreeSet<>(followed.keySet());
        List<Place> begun =
                Stream.concat(
                                lastBegun.stream()
                                        .flatMap(last -> all.tailSet(last, false).stream()),
                                all.stream())
                        .filter(service -> !turn.contains(service))
                        .limit(Math.min(BEGUN, MOST_FOLLOWED - turn.size()))
                        .toList();
        if (!begun.isEmpty()) {
            lastBegun = Optional.of(begun.get(begun.size() - 1));
        }
        turn.addAll(begun);
        return turn;
    }

    private static Place at(String member, Place place) {
        return new Place(member, place.stack(), place.service());
    }

    private static List<String> held(Map<String, SortedMap<String, String>> copies, String name) {
        return copies.values().stream().map(copy -> copy.getOrDefault(name, "")).toList();
    }

    private static int alike(Map<String, SortedMap<String, String>> copies, String name) {
        List<String> all = held(copies, name);
        return all.stream().mapToInt(one -> Collections.frequency(all, one)).max().orElse(0);
    }

    /** Who holds a record otherwise than more than half do, with what both hold. */
    private static Map<Odd, String> odd(Map<String, SortedMap<String, String>> copies) {
        Set<String> names = new TreeSet<>();
        copies.values().forEach(copy -> names.addAll(copy.keySet()));
        Map<Odd, String> odd = new HashMap<>();
        for (String name : names) {
            List<String> all = held(copies, name);
            Optional<String> most =
                    all.stream()
                            .filter(one -> 2 * Collections.frequency(all, one) > all.size())
                            .findAny();
            copies.forEach(
                    (member, copy) -> {
                        String has = copy.getOrDefault(name, "");
                        if (most.isPresent() && !most.get().equals(has)) {
                            odd.put(new Odd(member, name), has + " " + most.get());
                        }
                    });
        }
        return odd;
    }
}

package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which members hold something else than the others, so that a list changes when somebody asks
 * again. Pure: each look makes the next one.
 *
 * @param lookedAtMs when they were last compared, in epoch milliseconds; empty before the first
 *     look
 * @param members who was compared then, sorted
 * @param differing what differed in the last look
 */
public record Copies(OptionalLong lookedAtMs, List<String> members, Lasting<Place> differing) {

    /** More are not followed: whoever differs in so much differs in all. */
    private static final int MOST = 1_000;

    private static final String NONE = "none";

    /** Nobody has looked yet. */
    public static final Copies UNSEEN =
            new Copies(OptionalLong.empty(), List.of(), Lasting.nothing());

    /**
     * Where a member differs.
     *
     * @param member who holds something else than most
     * @param stack in which of its copies
     * @param service in which service
     */
    public record Place(String member, Stack stack, ServiceKey service)
            implements Comparable<Place> {

        private static final Comparator<Place> ORDER =
                Comparator.comparing(Place::member)
                        .thenComparing(Place::stack)
                        .thenComparing(Place::service);

        public Place {
            requireNonNull(member, "member is null");
            requireNonNull(stack, "stack is null");
            requireNonNull(service, "service is null");
        }

        @Override
        public int compareTo(Place other) {
            return ORDER.compare(this, other);
        }
    }

    public Copies {
        requireNonNull(lookedAtMs, "lookedAtMs is null");
        members = List.copyOf(members);
        requireNonNull(differing, "differing is null");
    }

    /**
     * After one more look.
     *
     * @param digests what each member holds, by stack: digests by service. Who holds the same as
     *     another one may be given the same map
     * @param self whose word counts where as many hold one thing as another
     */
    Copies next(
            SortedMap<String, Map<Stack, Map<ServiceKey, String>>> digests,
            String self,
            long nowMs) {
        Map<Place, String> found = new TreeMap<>();
        for (Stack stack : Stack.values()) {
            SortedMap<String, Map<ServiceKey, String>> copies = new TreeMap<>();
            digests.forEach((member, all) -> copies.put(member, all.getOrDefault(stack, Map.of())));
            for (ServiceKey service : differing(copies.values())) {
                odd(copies, service, self)
                        .forEach(
                                (member, sides) ->
                                        found.put(new Place(member, stack, service), sides));
                if (found.size() >= MOST) {
                    break;
                }
            }
        }
        return new Copies(
                OptionalLong.of(nowMs),
                List.copyOf(digests.keySet()),
                differing.next(found, nowMs));
    }

    @SuppressWarnings("ReferenceEquality") // the same map is equal without a look
    private static Set<ServiceKey> differing(Collection<Map<ServiceKey, String>> copies) {
        Set<ServiceKey> found = new TreeSet<>();
        Map<ServiceKey, String> first = copies.stream().findFirst().orElse(Map.of());
        for (Map<ServiceKey, String> other : copies) {
            if (other != first) {
                addDifferent(first, other, found);
                addDifferent(other, first, found);
            }
        }
        return found;
    }

    private static void addDifferent(
            Map<ServiceKey, String> one, Map<ServiceKey, String> other, Set<ServiceKey> into) {
        one.forEach(
                (service, digest) -> {
                    if (!digest.equals(other.get(service))) {
                        into.add(service);
                    }
                });
    }

    /** Members that hold something else than most, each with what both sides hold. */
    private static Map<String, String> odd(
            SortedMap<String, Map<ServiceKey, String>> copies, ServiceKey service, String self) {
        Map<String, Integer> votes = new HashMap<>();
        copies.values().forEach(copy -> votes.merge(held(copy, service), 1, Integer::sum));
        String own = held(copies.getOrDefault(self, Map.of()), service);
        int best = Collections.max(votes.values());
        String most =
                Objects.equals(votes.get(own), best)
                        ? own
                        : votes.entrySet().stream()
                                .filter(entry -> entry.getValue() == best)
                                .map(Map.Entry::getKey)
                                .min(Comparator.naturalOrder())
                                .orElseThrow();
        Map<String, String> odd = new TreeMap<>();
        copies.forEach(
                (member, copy) -> {
                    String has = held(copy, service);
                    if (!has.equals(most)) {
                        odd.put(member, has + " " + most);
                    }
                });
        return odd;
    }

    private static String held(Map<ServiceKey, String> copy, ServiceKey service) {
        return copy.getOrDefault(service, NONE);
    }

    /**
     * Whether more than half of all members hold the service of a place alike. If not, nothing says
     * who is right.
     *
     * @param planned how many members there are, compared or not
     */
    boolean hasMajority(Place place, int planned) {
        long odd =
                members.stream()
                        .map(member -> new Place(member, place.stack(), place.service()))
                        .filter(other -> differing.seen().containsKey(other))
                        .count();
        return 2 * (members.size() - odd) > planned;
    }

    /** Whether the member of a place was compared, and is one of such a majority. */
    boolean isWithMost(Place place, int planned) {
        return members.contains(place.member())
                && !differing.seen().containsKey(place)
                && hasMajority(place, planned);
    }

    /** Those compared that differ nowhere for good, sorted. */
    List<String> sound() {
        Set<String> odd = new TreeSet<>();
        counting().keySet().forEach(place -> odd.add(place.member()));
        return members.stream().filter(member -> !odd.contains(member)).toList();
    }

    /** Where members differ for good, with when that was first seen. */
    public SortedMap<Place, Long> counting() {
        return differing.counting();
    }
}

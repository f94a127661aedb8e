package dev.catamaran.server.scale;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A cluster at the moment in which a member shall come or go. All are addresses of members.
 *
 * @param listed the list that the member goes by who looks
 * @param seats what each member of ours says that answered now; one that shall join as well
 * @param real those of the list that run a real server
 * @param groups raft groups of ours by name
 */
public record Scene(
        List<String> listed,
        Map<String, Seat> seats,
        Set<String> real,
        SortedMap<String, Group> groups) {

    /**
     * A raft group.
     *
     * @param leader who leads it; empty while nobody does
     * @param voters who votes in it, sorted
     * @param cutOff members that answer, and know no leader of it
     */
    public record Group(Optional<String> leader, List<String> voters, Set<String> cutOff) {
        public Group {
            voters = voters.stream().sorted().toList();
            cutOff = Set.copyOf(cutOff);
        }
    }

    public Scene {
        listed = listed.stream().sorted().toList();
        seats = Map.copyOf(seats);
        real = Set.copyOf(real);
        groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
    }

    /** Members other than this one. */
    List<String> others(String member) {
        return listed.stream().filter(one -> !one.equals(member)).toList();
    }

    /** Groups in which this one votes. */
    List<String> votesIn(String member) {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().voters().contains(member))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether it answers, and follows the leader of each group that has one. */
    boolean follows(String member) {
        return seats.containsKey(member)
                && groups.values().stream()
                        .filter(group -> group.leader().isPresent())
                        .noneMatch(group -> group.cutOff().contains(member));
    }

    /** Groups that this one leads. */
    List<String> leads(String member) {
        return groups.entrySet().stream()
                .filter(group -> group.getValue().leader().equals(Optional.of(member)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What the last change still waits for, one line each; empty once the next may come. */
    public List<String> waitsFor() {
        List<String> waits = new ArrayList<>();
        for (String member : listed) {
            Seat seat = seats.get(member);
            if (real.contains(member)) {
                continue;
            }
            if (seat == null) {
                waits.add(member + " does not answer");
            } else if (!seat.listed().equals(listed) || seat.notTaken().isPresent()) {
                waits.add(
                        member
                                + " uses "
                                + seat.listed()
                                + seat.notTaken().map(why -> ": " + why).orElse(""));
            } else if (!seat.ready()) {
                waits.add(member + " is not ready");
            }
        }
        List<String> ours = listed.stream().filter(member -> !real.contains(member)).toList();
        groups.forEach(
                (name, group) -> {
                    if (group.leader().isEmpty()) {
                        waits.add(name + " has no leader");
                    } else if (!group.voters().equals(ours) && !group.voters().equals(listed)) {
                        waits.add("in " + name + " vote " + group.voters());
                    }
                });
        return waits;
    }
}

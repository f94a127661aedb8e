package dev.catamaran.server.proof;

import dev.catamaran.judgement.Doubts;
import dev.catamaran.judgement.Doubts.Doubt;
import dev.catamaran.judgement.Stack;
import dev.catamaran.server.proof.Copies.Place;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What deciding members have found and nobody has seen mended. It is told to all, so that the next
 * one to decide does not begin by knowing nothing, and an odd member learns that it is. Pure.
 *
 * @param copies where members differ for good
 * @param homes whose way back is broken
 */
record Findings(SortedMap<Place, Finding> copies, List<Doubt> homes) {

    static final Findings NONE = new Findings(new TreeMap<>(), List.of());

    /**
     * Looks for which a finding stands that is neither found again nor seen mended. Copies of a
     * service that changes all the time may never be seen alike.
     */
    static final int MOST_OPEN = 30;

    /**
     * One of them.
     *
     * @param outvoted whether a majority has held something else; if not, nobody knows who is right
     * @param open looks since it was last found
     */
    record Finding(boolean outvoted, int open) {}

    Findings {
        copies = Collections.unmodifiableSortedMap(new TreeMap<>(copies));
        homes = List.copyOf(homes);
    }

    /** With the copies that another member was told of. */
    Findings and(Findings other) {
        SortedMap<Place, Finding> both = new TreeMap<>(other.copies);
        both.putAll(copies);
        return new Findings(both, homes);
    }

    /**
     * After one more look.
     *
     * @param running members that run, whether they answered in it or not
     */
    Findings next(CopiesCheck.Report report, Set<String> running) {
        SortedMap<Place, Finding> next = new TreeMap<>();
        copies.forEach(
                (place, found) -> {
                    if (running.contains(place.member())
                            && !report.copies().isWithMost(place, report.planned())
                            && found.open() < MOST_OPEN) {
                        next.put(place, new Finding(found.outvoted(), found.open() + 1));
                    }
                });
        for (Place place : report.copies().counting().keySet()) {
            Finding before = next.get(place);
            boolean outvoted = report.outvoted().contains(place);
            next.put(place, new Finding(outvoted || (before != null && before.outvoted()), 0));
        }
        return new Findings(
                next,
                report.wayBack().entrySet().stream()
                        .filter(home -> !home.getValue().trouble().isEmpty())
                        .map(home -> new Doubt(home.getKey(), home.getValue().trouble()))
                        .toList());
    }

    /** Whether a majority has held another legacy copy than this member. */
    boolean isOddInLegacy(String member) {
        return copies.entrySet().stream()
                .filter(one -> one.getValue().outvoted())
                .map(one -> one.getKey())
                .anyMatch(place -> place.stack() == Stack.LEGACY && place.member().equals(member));
    }

    /** What stands in the way of a switch, in the words of the judge. */
    Doubts doubts() {
        return new Doubts(
                copies.entrySet().stream().map(one -> doubt(one.getKey(), one.getValue())).toList(),
                homes);
    }

    private static Doubt doubt(Place place, Finding found) {
        String where = place.service() + " in the " + CopyForm.word(place.stack()) + " stack";
        return new Doubt(
                place.member(),
                found.outvoted() ? where : where + "; no majority says which one is right");
    }
}

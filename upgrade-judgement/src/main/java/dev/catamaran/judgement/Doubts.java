package dev.catamaran.judgement;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * What the comparisons in the background have found to be wrong for good. They take some looks, so
 * to have none proves nothing.
 *
 * @param copies members that hold another copy of a record than most
 * @param homes members in whose homes a 1.x server would not find what the cluster holds
 */
public record Doubts(List<Doubt> copies, List<Doubt> homes) {

    /** Nothing was found. */
    public static final Doubts NONE = new Doubts(List.of(), List.of());

    /**
     * One finding.
     *
     * @param member its address
     * @param what for people
     */
    public record Doubt(String member, String what) {
        public Doubt {
            requireNonNull(member, "member is null");
            requireNonNull(what, "what is null");
        }
    }

    public Doubts {
        copies = List.copyOf(copies);
        homes = List.copyOf(homes);
    }
}

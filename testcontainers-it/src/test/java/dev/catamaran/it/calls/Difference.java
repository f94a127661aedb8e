package dev.catamaran.it.calls;

import java.util.List;

/**
 * One aspect in which a server answers the last call of a sequence unlike its predecessor.
 *
 * @param before what the predecessor shows
 */
public record Difference(
        String server, Sequence sequence, String aspect, String before, String after) {

    /** What stays the same while the sequence shrinks. Values vary with the sequence. */
    List<String> kind() {
        String change = aspect.matches("status|type .*") ? before + " " + after : "";
        return List.of(server, sequence.last().operation().name(), aspect, change);
    }

    /** Whether the other difference is this one, in a sequence that may be longer. */
    boolean explains(Difference other) {
        return kind().equals(other.kind()) && other.sequence.includes(sequence);
    }

    public static Difference parse(String line, Generator generator) {
        String[] columns = line.split(" \\| ", 4);
        String[] change = columns[3].split(" ->( |$)", 2);
        return new Difference(
                columns[0], generator.parse(columns[1]), columns[2], change[0], change[1]);
    }

    @Override
    public String toString() {
        return "%s | %s | %s | %s -> %s".formatted(server, sequence, aspect, before, after).strip();
    }
}

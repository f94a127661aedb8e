package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How far a full pass of the mirror has come, as the transition group keeps it: what an operator
 * can count on when the member that ran it is gone. No mirror skips anything because of it.
 *
 * @param epoch epoch of the mirror
 * @param position by group of the primary; everything up to it has been copied
 * @param digest of the primary as the pass read it, at that position or later
 */
public record Checkpoint(long epoch, SortedMap<String, Long> position, String digest) {

    public Checkpoint {
        position = Collections.unmodifiableSortedMap(new TreeMap<>(position));
        requireNonNull(digest, "digest is null");
    }
}

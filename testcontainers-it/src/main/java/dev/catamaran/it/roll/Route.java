package dev.catamaran.it.roll;

import java.util.List;

/** From which servers to which. */
public enum Route {
    /** From the store of 1.x through all phases to real servers of 2.x. */
    UP_FROM_1X("2.0.4"),
    /** The same from 1.4 servers alone, which have left the raft of 1.x for a group of JRaft. */
    UP_FROM_14("2.0.4"),
    /** Up to JRAFT and back under load, and then the old servers again. */
    UP_AND_BACK("2.0.4"),
    /** Ours take some or all seats of a 2.x cluster, and later servers take all seats. */
    THROUGH_2X("2.0.4 2.1.2 2.2.3 2.3.2 2.4.3");

    /** Each can open a home of ours, whose files need 2.2.1 or later, and of those before it. */
    static final List<String> LATER = List.of("2.2.3", "2.3.2", "2.4.3", "2.5.0");

    private final String begins;

    Route(String begins) {
        this.begins = begins;
    }

    /** The versions that it may begin with; a 2.0.4 that comes from 1.x takes itself for 1.4.2. */
    public List<String> begins() {
        return List.of(begins.split(" ", -1));
    }

    /** Whether its first servers keep their records in the store of 1.x. */
    public boolean isFrom1x() {
        return this != THROUGH_2X;
    }
}

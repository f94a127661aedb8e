package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.digest.RegistryTable;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Collects, from several threads, what keeps a {@link LiveReading} from being complete. */
final class Gaps {

    private final NavigableSet<String> missing = new ConcurrentSkipListSet<>();
    private final Set<String> doubts = new ConcurrentSkipListSet<>();

    void missing(String record, String why) {
        missing.add(record + ": " + why);
    }

    /** Whether this record is among the missing ones already. */
    boolean names(String record) {
        String next = missing.ceiling(record + ": ");
        return next != null && next.startsWith(record + ": ");
    }

    void doubt(String why) {
        doubts.add(why);
    }

    LiveReading around(RegistryTable table) {
        return new LiveReading(table, List.copyOf(missing), List.copyOf(doubts));
    }
}

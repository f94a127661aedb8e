package dev.catamaran.server.relay;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The recent change notices for one side, numbered, so that each server can be told them from where
 * it stands. A server that appears later is told all of them: it may have read the database before
 * they were written. Pure, and not thread-safe.
 */
final class NoticeLog {

    /** Far longer than a Nacos server takes from reading the database to answering. */
    static final long RETENTION_MS = 10 * 60_000;

    static final long MAX_BYTES = 16 << 20;

    record Entry(long number, long addedMs, ChangeNotice notice) {}

    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private long last;
    private long bytes;

    void add(ChangeNotice notice, long nowMs) {
        last++;
        entries.put(last, new Entry(last, nowMs, notice));
        bytes += notice.bytes();
        trim(nowMs);
    }

    /** The first entry after this number; 0 stands before all. */
    Optional<Entry> after(long number, long nowMs) {
        trim(nowMs);
        return Optional.ofNullable(entries.higherEntry(number)).map(Map.Entry::getValue);
    }

    private void trim(long nowMs) {
        while (!entries.isEmpty()
                && (bytes > MAX_BYTES
                        || nowMs - entries.firstEntry().getValue().addedMs() > RETENTION_MS)) {
            bytes -= entries.pollFirstEntry().getValue().notice().bytes();
        }
    }
}

package dev.catamaran.tool.explain.logs;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes entries that were read before, in a copy of a log or in an overlapping part of it. It
 * keeps 64-bit hashes in an open-addressing table, because logs have millions of entries.
 */
final class SeenEntries {

    /** Half of the slots are used: four million entries in 64 MiB. Later ones are not kept. */
    private static final int MAX_SLOTS = 1 << 23;

    private static final long FNV_PRIME = 0x100000001b3L;

    private long[] slots = new long[1 << 12];
    private int size;

    /** A server may write the same text twice in a millisecond, and both count. */
    private final Map<Long, Integer> repeats = new HashMap<>();

    private LocalDateTime repeatsAt = LocalDateTime.MIN;

    void beginFile() {
        repeats.clear();
    }

    /** Whether the entry is new. */
    boolean add(int server, LogLine entry) {
        if (!entry.at().equals(repeatsAt) || repeats.size() > 100_000) {
            repeats.clear();
            repeatsAt = entry.at();
        }
        long hash = mix(server, entry.at().toInstant(ZoneOffset.UTC).toEpochMilli());
        String message = entry.message();
        for (int i = 0; i < message.length(); i++) {
            hash = (hash ^ message.charAt(i)) * FNV_PRIME;
        }
        return add(mix(hash, repeats.merge(hash, 1, Integer::sum)) | 1);
    }

    private boolean add(long hash) {
        int slot = slot(slots, hash);
        if (slots[slot] == hash) {
            return false;
        }
        if (size < MAX_SLOTS / 2) {
            slots[slot] = hash;
            if (++size > slots.length / 2) {
                grow();
            }
        }
        return true;
    }

    private void grow() {
        long[] larger = new long[2 * slots.length];
        for (long hash : slots) {
            if (hash != 0) {
                larger[slot(larger, hash)] = hash;
            }
        }
        slots = larger;
    }

    private static int slot(long[] table, long hash) {
        int slot = (int) (hash >>> 32) & (table.length - 1);
        while (table[slot] != 0 && table[slot] != hash) {
            slot = (slot + 1) & (table.length - 1);
        }
        return slot;
    }

    private static long mix(long hash, long value) {
        long mixed = (hash * FNV_PRIME + value) * 0x9e3779b97f4a7c15L;
        return mixed ^ (mixed >>> 29);
    }
}

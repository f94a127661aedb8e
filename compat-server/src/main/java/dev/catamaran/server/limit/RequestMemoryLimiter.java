package dev.catamaran.server.limit;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the memory taken by request bodies that are being read, in total and per caller, so that a
 * peer cannot exhaust the heap of this member (spec: legacy-raft 9.2 S3).
 */
public final class RequestMemoryLimiter {

    /** A third of the heap for all bodies, and three quarters of that for those of one address. */
    private static final int PART_OF_HEAP = 3;

    private final long most;
    private final long mostOfOne;

    /** Addresses whose bodies are being read only. */
    private final Map<String, Long> taken = new HashMap<>();

    private long all;

    public RequestMemoryLimiter(long most) {
        this.most = most;
        this.mostOfOne = most / 4 * 3;
    }

    public static RequestMemoryLimiter ofThisHeap() {
        return new RequestMemoryLimiter(Runtime.getRuntime().maxMemory() / PART_OF_HEAP);
    }

    /** There is no room for a body now. */
    public static final class Full extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Full(String message) {
            super(message, null, false, false);
        }
    }

    /** Room for one body; close it when nothing of the body is left. */
    public Place open(String source) {
        return new Place(source);
    }

    private synchronized void take(String source, long bytes) {
        long own = taken.getOrDefault(source, 0L) + bytes;
        if (own > mostOfOne || all + bytes > most) {
            throw new Full(
                    "bodies of "
                            + source
                            + " that are read now would take "
                            + own
                            + " bytes, with those of others "
                            + (all + bytes)
                            + "; the limits are "
                            + mostOfOne
                            + " and "
                            + most
                            + ", and grow with the heap");
        }
        taken.put(source, own);
        all += bytes;
    }

    private synchronized void give(String source, long bytes) {
        all -= bytes;
        taken.computeIfPresent(source, (any, own) -> own > bytes ? own - bytes : null);
    }

    /** Bytes that are taken now. */
    public synchronized long taken() {
        return all;
    }

    /** What one body takes. */
    public final class Place implements AutoCloseable {

        private final String source;
        private long bytes;

        private Place(String source) {
            this.source = source;
        }

        /** Takes more, or throws {@link Full}. */
        public synchronized void take(long more) {
            RequestMemoryLimiter.this.take(source, more);
            bytes += more;
        }

        /** Takes more, or returns false. */
        public boolean tryTake(long more) {
            try {
                take(more);
                return true;
            } catch (Full full) {
                return false;
            }
        }

        /** Gives all back; the place may be used again. */
        @Override
        public synchronized void close() {
            if (bytes > 0) {
                give(source, bytes);
            }
            bytes = 0;
        }
    }
}

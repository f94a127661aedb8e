package dev.catamaran.server.web.connector;

import dev.catamaran.server.limit.RequestMemoryLimiter;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The bytes that have arrived on a connection. It grows with them, and counts what it takes. */
final class RequestBuffer {

    /** Part of the cost of a connection, so that ordinary calls work while the limit is reached. */
    private static final int UNCOUNTED_BYTES = 1 << 10;

    private static final byte[] NONE = {};

    private final RequestMemoryLimiter.Place memory;
    private RequestFramer framer = new RequestFramer();
    private byte[] bytes = NONE;
    private int count;
    private int counted;

    RequestBuffer(RequestMemoryLimiter.Place memory) {
        this.memory = memory;
    }

    boolean isEmpty() {
        return count == 0;
    }

    RequestFramer.State state() {
        return framer.advance(bytes, count);
    }

    boolean expectsContinue() {
        return framer.expectsContinue();
    }

    /** Adds bytes, or throws {@link RequestMemoryLimiter.Full}. */
    void append(byte[] source, int from, int to) {
        int start = from;
        // old clients end a form with a line break that they do not count
        while (count == 0 && start < to && (source[start] == '\r' || source[start] == '\n')) {
            start++;
        }
        int needed = count + to - start;
        if (needed > bytes.length) {
            int capacity = Math.max(needed, Math.min(2 * bytes.length, framer.length()));
            if (capacity > WholeRequestProcessor.BUFFER_BYTES) {
                countUpTo(capacity);
            }
            bytes = Arrays.copyOf(bytes, capacity);
        }
        System.arraycopy(source, start, bytes, count, to - start);
        count = needed;
    }

    /** Counts the bytes that now wait for more, or throws {@link RequestMemoryLimiter.Full}. */
    void keep() {
        if (bytes.length > UNCOUNTED_BYTES) {
            countUpTo(bytes.length);
        }
    }

    private void countUpTo(int capacity) {
        if (capacity > counted) {
            memory.take(capacity - counted);
            counted = capacity;
        }
    }

    /**
     * Removes the first request, or all if it is not complete. It counts until {@link #release}.
     */
    ByteBuffer remove() {
        int length = state() == RequestFramer.State.COMPLETE ? framer.length() : count;
        byte[] all = bytes;
        int end = count;
        discard();
        append(all, length, end);
        return ByteBuffer.wrap(all, 0, length);
    }

    void discard() {
        bytes = NONE;
        count = 0;
        framer = new RequestFramer();
    }

    /** Stops counting the request that was removed last. */
    void release() {
        if (counted > 0) {
            counted = 0;
            memory.close();
        }
    }
}

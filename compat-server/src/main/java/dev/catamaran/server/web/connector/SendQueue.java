package dev.catamaran.server.web.connector;

import dev.catamaran.server.limit.CallerLimits;
import dev.catamaran.server.limit.RequestMemoryLimiter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayDeque;
import java.util.Queue;

/** Keeps what a socket does not take at once, so that no thread waits for a caller to read. */
final class SendQueue {

    /** The objects around the bytes of one entry. */
    private static final int ENTRY_BYTES = 100;

    private final WritableByteChannel socket;
    private final RequestMemoryLimiter.Place memory;
    private Queue<ByteBuffer> unsent = new ArrayDeque<>(0);

    SendQueue(WritableByteChannel socket, RequestMemoryLimiter.Place memory) {
        this.socket = socket;
        this.memory = memory;
    }

    /** Takes all of {@code bytes}. It fails, and closes the socket, if there is no room. */
    synchronized void write(ByteBuffer bytes) throws IOException {
        if (flush()) {
            socket.write(bytes);
        }
        if (bytes.hasRemaining()) {
            try {
                // the connection keeps its processor until the queue is empty
                int extra = unsent.isEmpty() ? CallerLimits.HTTP_CALL_BYTES : ENTRY_BYTES;
                memory.take(bytes.remaining() + extra);
            } catch (RequestMemoryLimiter.Full full) {
                socket.close();
                throw new IOException("the caller reads its answer too slowly", full);
            }
            unsent.add(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
        }
    }

    /** Sends what the socket takes now; true if nothing is left. */
    synchronized boolean flush() throws IOException {
        for (ByteBuffer first = unsent.peek(); first != null; first = unsent.peek()) {
            socket.write(first);
            if (first.hasRemaining()) {
                return false;
            }
            unsent.remove();
            if (unsent.isEmpty()) {
                clear();
            }
        }
        return true;
    }

    synchronized boolean isEmpty() {
        return unsent.isEmpty();
    }

    synchronized void clear() {
        unsent = new ArrayDeque<>(0);
        memory.close();
    }
}

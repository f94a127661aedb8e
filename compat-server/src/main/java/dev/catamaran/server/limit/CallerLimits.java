package dev.catamaran.server.limit;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Divides the heap and the open files of a process among the things that callers make it hold. */
public final class CallerLimits {

    public static final CallerLimits OF_THIS_PROCESS =
            new CallerLimits(Runtime.getRuntime().maxMemory(), fileLimit(), Duration.ofSeconds(5));

    /** The heap of an HTTP connection between its requests. */
    private static final int HTTP_CONNECTION_BYTES = 5_500;

    /** The heap of Tomcat's buffers for a request that is being answered. */
    public static final int HTTP_CALL_BYTES = 115_000;

    /** As a JSON tree, the three bytes of an empty object and its comma take eighty. */
    private static final long PARSED_BYTES_PER_BYTE = 32;

    private final long heap;
    private final long files;
    private final Duration arrivalTimeout;
    private final RequestMemoryLimiter inFlight;
    private final RequestMemoryLimiter openCalls;
    private final Semaphore parsingKb;
    private final AtomicInteger sockets = new AtomicInteger();

    /**
     * Limits.
     *
     * @param heap in bytes
     * @param files how many the process may have open
     * @param arrivalTimeout see {@link ArrivalDeadline}
     */
    public CallerLimits(long heap, long files, Duration arrivalTimeout) {
        this.heap = heap;
        this.files = files;
        this.arrivalTimeout = arrivalTimeout;
        this.inFlight = new RequestMemoryLimiter(heap / 5);
        this.openCalls = new RequestMemoryLimiter(heap / 5);
        this.parsingKb = new Semaphore(parsingKb(heap), true);
    }

    private static long fileLimit() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os
                        && os.getMaxFileDescriptorCount() > 0
                ? os.getMaxFileDescriptorCount()
                : Integer.MAX_VALUE;
    }

    public Duration arrivalTimeout() {
        return arrivalTimeout;
    }

    /** For the bytes of requests until they are handled, and of answers until they are sent. */
    public RequestMemoryLimiter inFlight() {
        return inFlight;
    }

    /** For calls that wait for their answer, other than long polls. */
    public RequestMemoryLimiter openCalls() {
        return openCalls;
    }

    /**
     * Waits until there is room for what parsers can make of a long request. Only threads that are
     * at work hold this room, so the wait is short.
     *
     * @return gives the room back
     */
    public Runnable awaitRoomToParse(int requestBytes) {
        int kb = parsingKb(requestBytes * PARSED_BYTES_PER_BYTE);
        parsingKb.acquireUninterruptibly(kb);
        return () -> parsingKb.release(kb);
    }

    private int parsingKb(long bytes) {
        return (int) (Math.min(bytes, heap / 8) >> 10);
    }

    /** The heap for relayed calls other than long polls; less than {@link #openCalls} allows. */
    public long relayedCallBytes() {
        return heap / 7;
    }

    /** The heap for long polls, with both of their connections. */
    public long longPollBytes() {
        return heap / 20 * 11;
    }

    /** More than {@link #longPollBytes} has room for, so that other calls still get in. */
    public long httpConnections() {
        return heap / 4 / HTTP_CONNECTION_BYTES;
    }

    /** The heap for the connections of gRPC clients. */
    long grpcConnectionBytes() {
        return heap / 3;
    }

    /** The heap for the calls at one port between servers. */
    long peerBytes() {
        return heap / 3;
    }

    /** Counts sockets that were opened for callers, or closed if {@code change} is negative. */
    public void countSockets(int change) {
        sockets.addAndGet(change);
    }

    /** Whether the files that are left are needed by the member's stores and peers. */
    public boolean isOutOfSockets() {
        return sockets.get() > files - spareFiles();
    }

    /** Whether the files that are left are needed for short calls. */
    public boolean isShortOfSockets() {
        return sockets.get() > files - 2 * spareFiles();
    }

    private long spareFiles() {
        return Math.min(400, files / 8);
    }
}

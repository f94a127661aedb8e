package dev.catamaran.server.limit;

import static java.util.Objects.requireNonNull;

import io.grpc.Context;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The memory and the deadline of one call at a port that has a {@link GrpcGuard}. */
public final class GrpcCall extends ServerStreamTracer {

    /** Part of the cost of a call, so that ordinary calls work while large ones are refused. */
    static final int UNCOUNTED_BYTES = 2_000;

    /** The objects around each piece of a message, which may be a single byte. */
    private static final int PIECE_BYTES = 200;

    private static final Context.Key<GrpcCall> CURRENT = Context.key("call");

    private record Admitted(
            SocketAddress remote,
            RequestMemoryLimiter.Place call,
            RequestMemoryLimiter.Place bytes) {}

    private final Duration timeout;
    private final Set<GrpcCall> arriving;
    private @Nullable Admitted admitted;
    private @Nullable ArrivalDeadline deadline;

    /** Time is counted in ticks, so that a stall of this process is not blamed on the caller. */
    private long nowNanos;

    private long total;
    private boolean compressed;
    private boolean held;
    private boolean closed;

    /**
     * A call.
     *
     * @param arriving has this call while one of its messages is due
     */
    GrpcCall(Duration timeout, Set<GrpcCall> arriving) {
        this.timeout = timeout;
        this.arriving = arriving;
    }

    /** The call that this thread handles. */
    public static GrpcCall current() {
        return requireNonNull(CURRENT.get(), "no guarded call");
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    /** gRPC reads no message before this. */
    synchronized void admit(
            SocketAddress remote,
            boolean unary,
            RequestMemoryLimiter.Place call,
            RequestMemoryLimiter.Place bytes) {
        admitted = new Admitted(remote, call, bytes);
        if (unary) {
            startDeadline();
        }
        releaseIfOver();
    }

    synchronized SocketAddress remote() {
        return requireNonNull(admitted).remote();
    }

    private void startDeadline() {
        if (deadline == null && !closed) {
            deadline = ArrivalDeadline.start(nowNanos, timeout);
            arriving.add(this);
        }
    }

    private void endDeadline() {
        deadline = null;
        arriving.remove(this);
    }

    synchronized boolean isLateAfter(long tickMs) {
        nowNanos += tickMs * 1_000_000;
        return deadline != null && deadline.leftNanos(nowNanos) < 0;
    }

    @Override
    public synchronized void inboundMessage(int number) {
        startDeadline();
    }

    @Override
    public synchronized void inboundWireSize(long count) {
        if (deadline != null) {
            deadline = deadline.after(count, nowNanos);
        }
        require(count + PIECE_BYTES);
    }

    @Override
    public synchronized void inboundMessageRead(int number, long wireSize, long plainSize) {
        compressed = plainSize < 0;
        endDeadline();
    }

    /** A compressed message is counted again while it is inflated. */
    @Override
    public synchronized void inboundUncompressedSize(long count) {
        if (compressed) {
            require(count);
        }
    }

    /** gRPC ends the call with the status of what is thrown here. */
    private void require(long count) {
        if (!tryTake(count)) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription(
                            "not now: messages in flight fill their share of this member's heap;"
                                    + " try again")
                    .asRuntimeException();
        }
    }

    /** Counts bytes until the call is over, such as those of its answer; false without room. */
    public synchronized boolean tryTake(long count) {
        total += count;
        long counted = Math.min(count, total - UNCOUNTED_BYTES);
        return counted <= 0 || (!closed && requireNonNull(admitted).bytes().tryTake(counted));
    }

    /** Stops counting the messages of a stream that have been handled. */
    public synchronized void messageHandled() {
        total = 0;
        requireNonNull(admitted).bytes().close();
    }

    /** Keeps the call counted until {@link #release}, even if its caller cancels it. */
    public synchronized void hold() {
        held = true;
    }

    public synchronized void release() {
        held = false;
        releaseIfOver();
    }

    @Override
    public synchronized void streamClosed(Status status) {
        closed = true;
        endDeadline();
        releaseIfOver();
    }

    private void releaseIfOver() {
        if (closed && !held && admitted != null) {
            admitted.call().close();
            admitted.bytes().close();
        }
    }
}

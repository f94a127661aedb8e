package dev.catamaran.server.web.connector;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import dev.catamaran.server.limit.ArrivalDeadline;
import dev.catamaran.server.limit.CallerLimits;
import dev.catamaran.server.limit.RequestMemoryLimiter;
import dev.catamaran.server.relay.CallerConnection;
import dev.catamaran.server.web.connector.RequestFramer.State;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.tomcat.util.net.ApplicationBufferHandler;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that Tomcat sees as idle until a whole request has arrived, and again while a long
 * poll is parked on it. Tomcat's lock of the connection guards its state.
 */
final class WholeRequestChannel extends NioChannel implements CallerConnection {

    private static final Logger LOG = LoggerFactory.getLogger(WholeRequestChannel.class);

    private static final int IDLE_MS = 60_000;

    private final CallerLimits limits;
    private final SocketChannel socket;
    private final String source;
    private final RequestMemoryLimiter.Place requestMemory;
    private final RequestMemoryLimiter.Place callMemory;
    private final RequestBuffer received;
    private final SendQueue unsent;

    /** What to run if the connection is closed while it is parked; null if it is not parked. */
    private final AtomicReference<@Nullable Runnable> parked = new AtomicReference<>();

    private final AtomicBoolean freed = new AtomicBoolean();
    private @Nullable NioSocketWrapper wrapper;
    private @Nullable WholeRequestProcessor processor;
    private @Nullable ArrivalDeadline deadline;
    private boolean callCounted;
    private boolean continued;
    private boolean inputEnded;
    private boolean closing;

    WholeRequestChannel(SocketChannel socket, CallerLimits limits) {
        super(new SocketBuffers());
        this.limits = limits;
        this.socket = socket;
        this.source =
                socket.socket().getRemoteSocketAddress() instanceof InetSocketAddress remote
                        ? remote.getAddress().getHostAddress()
                        : "";
        this.requestMemory = limits.inFlight().open(source);
        this.callMemory = limits.openCalls().open(source);
        this.received = new RequestBuffer(requestMemory);
        this.unsent = new SendQueue(socket, limits.inFlight().open(source));
    }

    @Override
    public void reset(@Nullable SocketChannel channel, @Nullable NioSocketWrapper socketWrapper)
            throws IOException {
        super.reset(channel, socketWrapper);
        if (socketWrapper != null) {
            wrapper = socketWrapper;
            limits.countSockets(1);
        }
    }

    @Override
    public void close() throws IOException {
        free();
        super.close();
    }

    /** Gives back what the connection has taken. Tomcat calls this, {@link #close} or both. */
    @Override
    public void free() {
        if (freed.getAndSet(true)) {
            return;
        }
        limits.countSockets(-1);
        releaseMemory();
        Runnable onClose = unpark();
        if (onClose != null) {
            onClose.run();
        }
    }

    void releaseMemory() {
        requestMemory.close();
        callMemory.close();
        unsent.clear();
    }

    /** Tomcat's channel would keep it, and through it the last processor and its request. */
    @Override
    public void setAppReadBufHandler(ApplicationBufferHandler handler) {}

    String source() {
        return source;
    }

    SendQueue unsent() {
        return unsent;
    }

    /** Names the processor that reads from now on; null when it is done with its requests. */
    void attach(@Nullable WholeRequestProcessor reader) {
        processor = reader;
        SocketBuffers buffers = (SocketBuffers) getBufHandler();
        if (reader == null) {
            buffers.giveBack();
        } else {
            buffers.borrow(reader.writeBuffer());
        }
        if (reader == null && deadline == null) {
            received.release();
        }
        if (reader == null && callCounted) {
            callCounted = false;
            callMemory.close();
        }
    }

    /** A call that waits for its answer keeps its processor; one too many loses its connection. */
    void countOpenCall() {
        if (!callCounted) {
            callCounted = true;
            try {
                callMemory.take(CallerLimits.HTTP_CALL_BYTES);
            } catch (RequestMemoryLimiter.Full full) {
                requireNonNull(wrapper).setError(new IOException("too many calls are open", full));
                wrapper.processSocket(SocketEvent.ERROR, true);
            }
        }
    }

    /** Gives the processor a whole request or nothing. It never waits. */
    @Override
    public int read(ByteBuffer target) throws IOException {
        // a processor that has a request and wants more does not agree on where that ends
        if (target.position() > 0 || (inputEnded && !isParked())) {
            return -1;
        }
        WholeRequestProcessor reader = requireNonNull(processor);
        if (deadline == null) {
            received.release();
        }
        try {
            return isParked() ? watch(reader) : unsent.isEmpty() ? collect(reader) : 0;
        } catch (RequestMemoryLimiter.Full full) {
            return refuse(503, "not now: " + full.getMessage());
        }
    }

    private int collect(WholeRequestProcessor reader) throws IOException {
        State state = received.state();
        long arrived = 0;
        while (state == State.INCOMPLETE && reader.mayRead()) {
            int count = receive(reader);
            if (count == 0) {
                break;
            }
            arrived += count;
            state = count < 0 ? State.UNFRAMED : received.state();
        }
        if (state == State.INCOMPLETE) {
            return received.isEmpty() ? 0 : awaitMore(arrived);
        }
        if (state == State.TOO_LARGE) {
            return refuse(
                    413, "the body is longer than " + RequestFramer.MAX_BODY_BYTES + " bytes");
        }
        deadline = null;
        continued = false;
        inputEnded = state == State.UNFRAMED;
        return received.isEmpty() ? -1 : reader.accept(received.remove(), this);
    }

    private int receive(WholeRequestProcessor reader) throws IOException {
        ByteBuffer scratch = reader.scratch();
        int count = socket.read(scratch);
        int start = scratch.arrayOffset();
        received.append(scratch.array(), start, start + scratch.position());
        return count;
    }

    private int awaitMore(long arrived) throws IOException {
        received.keep();
        long now = System.nanoTime();
        deadline =
                deadline == null
                        ? ArrivalDeadline.start(now, limits.arrivalTimeout())
                        : deadline.after(arrived, now);
        long leftMs = deadline.leftNanos(now) / 1_000_000;
        if (leftMs <= 0) {
            return -1;
        }
        requireNonNull(wrapper).setReadTimeout(leftMs);
        if (received.expectsContinue() && !continued) {
            continued = true;
            unsent.write(ByteBuffer.wrap("HTTP/1.1 100 \r\n\r\n".getBytes(ISO_8859_1)));
        }
        return 0;
    }

    /**
     * Notices that the caller of a parked request has gone. A request that it sends behind that one
     * is dropped, and the answer closes the connection, which tells it to send that again.
     */
    private int watch(WholeRequestProcessor reader) throws IOException {
        int count = reader.hasRequest() ? 0 : receive(reader);
        if (!received.isEmpty()) {
            closing = true;
            received.discard();
        }
        return Math.min(count, 0);
    }

    private int refuse(int status, String reason) throws IOException {
        closing = true;
        send(
                status,
                List.of(new BasicHeader("Content-Type", "text/plain;charset=UTF-8")),
                (reason + "\n").getBytes(ISO_8859_1));
        return -1;
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int count = bytes.remaining();
        if (isParked()) {
            bytes.position(bytes.limit());
        } else {
            unsent.write(bytes);
        }
        return count;
    }

    @Override
    public boolean park(Runnable onClose) {
        if (limits.isShortOfSockets()) {
            return false;
        }
        // the poll's connection to its upstream
        limits.countSockets(1);
        parked.set(onClose);
        return true;
    }

    private @Nullable Runnable unpark() {
        Runnable onClose = parked.getAndSet(null);
        if (onClose != null) {
            limits.countSockets(-1);
        }
        return onClose;
    }

    boolean isParked() {
        return parked.get() != null;
    }

    /** Has the connection closed when its answer has been sent. */
    void closeAfterAnswer() {
        closing = true;
    }

    boolean closesAfterAnswer() {
        return closing;
    }

    @Override
    public void answer(int status, List<Header> headers, byte[] body) {
        NioSocketWrapper connection = requireNonNull(wrapper);
        connection.getLock().lock();
        try {
            if (unpark() == null) {
                return;
            }
            // as Tomcat does, so that a refused client connects anew
            closing |= status >= 500;
            send(status, headers, body);
            connection.updateLastRead();
            connection.setReadTimeout(IDLE_MS);
            if (!unsent.isEmpty()) {
                connection.updateLastWrite();
                connection.registerWriteInterest();
            } else if (closing) {
                connection.close();
            }
        } catch (IOException callerGone) {
            LOG.debug("client-gone because=\"{}\"", callerGone.getMessage());
            connection.close();
        } finally {
            connection.getLock().unlock();
        }
    }

    private void send(int status, List<Header> headers, byte[] body) throws IOException {
        StringBuilder text = new StringBuilder("HTTP/1.1 " + status + " \r\n");
        for (Header header : headers) {
            text.append(header.getName()).append(": ").append(header.getValue()).append("\r\n");
        }
        text.append("Content-Length: ").append(body.length);
        text.append(closing ? "\r\nConnection: close" : "\r\nConnection: keep-alive");
        byte[] head = text.append("\r\n\r\n").toString().getBytes(ISO_8859_1);
        unsent.write(ByteBuffer.allocate(head.length + body.length).put(head).put(body).flip());
    }
}

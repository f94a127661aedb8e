package dev.catamaran.server.web.connector;

import dev.catamaran.server.relay.CallerConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.coyote.http11.Http11InputBuffer;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat's processor, fed by a {@link WholeRequestChannel}. It parses a long request in the array
 * that the channel has collected, so its own buffer need not be as large as the longest URL.
 */
final class WholeRequestProcessor extends Http11Processor {

    static final int BUFFER_BYTES = 16 << 10;

    /** After so many requests a connection goes to the end of the queue for a thread. */
    private static final int REQUESTS_PER_TURN = 16;

    /**
     * Tomcat allocates a buffer for the longest head unless it finds one. It never writes to this
     * one, because {@link #accept} replaces it before the first byte is read.
     */
    private static final byte[] PLACEHOLDER = new byte[RequestFramer.MAX_HEAD_BYTES];

    private final WholeRequestProtocol protocol;
    private final Http11InputBuffer input = (Http11InputBuffer) request.getInputBuffer();
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private final SocketBufferHandler writeBuffer = new SocketBufferHandler(0, BUFFER_BYTES, false);
    private int requestsInTurn;

    /** Tomcat's request keeps references into an array that it has parsed, also when recycled. */
    private boolean sawLongRequest;

    private boolean draining;
    private @Nullable Runnable endParsing;

    WholeRequestProcessor(WholeRequestProtocol protocol) {
        super(protocol, protocol.getAdapter());
        this.protocol = protocol;
    }

    @Override
    public SocketState service(SocketWrapperBase<?> connection) throws IOException {
        input.setByteBuffer(ByteBuffer.wrap(PLACEHOLDER, 0, 0));
        return super.service(connection);
    }

    SocketBufferHandler writeBuffer() {
        return writeBuffer;
    }

    /** An empty buffer to read from the socket; only between requests. */
    ByteBuffer scratch() {
        return buffer.duplicate().clear();
    }

    /** Whether the channel may read from the socket for a further request in this turn. */
    boolean mayRead() {
        return !hasRequest() || (requestsInTurn < REQUESTS_PER_TURN && !sawLongRequest);
    }

    /** Whether a request was accepted in this turn. */
    boolean hasRequest() {
        return requestsInTurn > 0;
    }

    /** Presents a request to the parser as if it had been read; returns its length. */
    int accept(ByteBuffer whole, CallerConnection connection) {
        int length = whole.remaining();
        requestsInTurn++;
        if (length <= BUFFER_BYTES) {
            input.setByteBuffer(buffer.clear().put(whole));
        } else {
            sawLongRequest = true;
            endParsing = protocol.limits().awaitRoomToParse(length);
            input.setByteBuffer(whole.position(length));
        }
        request.setAttribute(CallerConnection.ATTRIBUTE, connection);
        return length;
    }

    @Override
    public SocketState process(SocketWrapperBase<?> wrapper, SocketEvent event) throws IOException {
        if (!(wrapper.getSocket() instanceof WholeRequestChannel channel)) {
            return SocketState.CLOSED;
        }
        NioSocketWrapper connection = (NioSocketWrapper) wrapper;
        SocketState state = SocketState.CLOSED;
        requestsInTurn = 0;
        channel.attach(this);
        try {
            state = turn(connection, channel, event);
            return state;
        } finally {
            if (endParsing != null) {
                endParsing.run();
                endParsing = null;
            }
            if (state == SocketState.LONG && isAsync()) {
                channel.countOpenCall();
            } else {
                channel.attach(null);
            }
            if (connection.isClosed()) {
                channel.releaseMemory();
            }
            if ((state == SocketState.OPEN || state == SocketState.CLOSED) && !sawLongRequest) {
                draining = false;
                protocol.keepForThisThread(this);
            }
        }
    }

    private SocketState turn(
            NioSocketWrapper connection, WholeRequestChannel channel, SocketEvent event)
            throws IOException {
        boolean ready = event == SocketEvent.OPEN_READ || event == SocketEvent.OPEN_WRITE;
        boolean betweenRequests = draining || !isAsync();
        if (betweenRequests) {
            if (!ready) {
                return SocketState.CLOSED;
            }
            if (!channel.unsent().flush()) {
                return drain(connection);
            }
            if (channel.closesAfterAnswer() && !channel.isParked()) {
                return SocketState.CLOSED;
            }
            draining = false;
        }
        SocketState state =
                super.process(connection, betweenRequests ? SocketEvent.OPEN_READ : event);
        if (state == SocketState.LONG && isAsync()) {
            return state;
        }
        // LONG is also the state of a head that Tomcat finds incomplete, although the channel did
        // not
        if (state != SocketState.OPEN) {
            channel.closeAfterAnswer();
        }
        if (channel.isParked() && (state == SocketState.OPEN || hasRequest())) {
            // the relay ends every poll
            connection.setReadTimeout(-1);
            return SocketState.OPEN;
        }
        if (!channel.unsent().isEmpty()) {
            return drain(connection);
        }
        return state == SocketState.OPEN ? state : SocketState.CLOSED;
    }

    /** Reads nothing more until the socket has taken the rest of the answer. */
    private SocketState drain(NioSocketWrapper connection) {
        draining = true;
        connection.updateLastWrite();
        connection.registerWriteInterest();
        return SocketState.SUSPENDED;
    }
}

package dev.catamaran.server.web;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;
import org.apache.coyote.InputBuffer;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.tomcat.util.net.ApplicationBufferHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;

/**
 * Bounds the time that a request body may hold a thread. It is a valve because Tomcat reads forms
 * itself, below every filter.
 */
public final class BodyDeadlineValve extends ValveBase {
    /** Each byte extends the deadline by this much, so a body of 10 KB a second never misses it. */
    private static final long NANOS_PER_BYTE = 100_000;

    /** How long an address is remembered after one of its bodies has timed out. */
    private static final long SUSPECT_NANOS = Duration.ofSeconds(30).toNanos();

    /** As Tomcat's {@code maxSwallowSize}; past it the connection is closed. */
    private static final int MAX_DISCARDED_BYTES = 2 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(BodyDeadlineValve.class);

    private final Duration timeout;
    private final int maxWaiting;
    private final AtomicInteger waiting = new AtomicInteger();
    private final Map<String, Long> timedOutAt = new ConcurrentHashMap<>();

    /**
     * A valve.
     *
     * @param timeout how long a body may be silent, and how long a short one may take
     * @param maxWaiting with so many threads waiting for bodies, an address whose body has timed
     *     out gets no further one to wait for it
     */
    public BodyDeadlineValve(Duration timeout, int maxWaiting) {
        super(true);
        this.timeout = timeout;
        this.maxWaiting = maxWaiting;
    }

    /** Adds this valve, and the socket timeout that ends a silent read. */
    public void install(TomcatServletWebServerFactory factory) {
        factory.addEngineValves(this);
        factory.addConnectorCustomizers(
                connector -> {
                    if (connector.getProtocolHandler() instanceof AbstractHttp11Protocol<?> http) {
                        http.setDisableUploadTimeout(false);
                        http.setConnectionUploadTimeout((int) timeout.toMillis());
                    }
                });
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        org.apache.coyote.Request raw = request.getCoyoteRequest();
        InputBuffer body = raw.getInputBuffer();
        if (request.isAsync() || !mayWait(request, body)) {
            getNext().invoke(request, response);
            return;
        }
        String source = request.getRemoteAddr();
        if (waiting.get() >= maxWaiting && isSuspect(source)) {
            raw.action(ActionCode.DISABLE_SWALLOW_INPUT, null);
            response.setStatus(503);
            response.setContentType("text/plain;charset=UTF-8");
            response.getWriter()
                    .write("not now: request bodies from " + source + " have stalled; try again\n");
            return;
        }
        raw.setInputBuffer(new TimedBody(body, source));
        try {
            getNext().invoke(request, response);
            if (!request.isAsync() && !raw.isFinished()) {
                response.finishResponse();
                discardRest(raw);
            }
        } finally {
            raw.setInputBuffer(body);
        }
    }

    /** Tomcat would wait without a deadline for the part of a body that no handler has read. */
    private static void discardRest(org.apache.coyote.Request raw) {
        try {
            Discard discard = new Discard();
            long end = raw.getBytesRead() + MAX_DISCARDED_BYTES;
            while (!raw.isExceptionPresent() && raw.getBytesRead() < end) {
                if (raw.doRead(discard) < 0) {
                    return;
                }
            }
        } catch (IOException unread) {
            LOG.debug("client-gone because=\"{}\"", unread.getMessage());
        }
        raw.action(ActionCode.DISABLE_SWALLOW_INPUT, null);
    }

    private static final class Discard implements ApplicationBufferHandler {
        private ByteBuffer buffer = ByteBuffer.allocate(0);

        @Override
        public void setByteBuffer(ByteBuffer next) {
            buffer = next;
        }

        @Override
        public ByteBuffer getByteBuffer() {
            return buffer;
        }

        @Override
        public void expand(int size) {
            // nothing is kept
        }
    }

    /** Most bodies have arrived together with their headers. */
    private static boolean mayWait(Request request, InputBuffer body) {
        long length = request.getContentLengthLong();
        return length > 0
                ? length > body.available()
                : request.getHeader("Transfer-Encoding") != null;
    }

    private boolean isSuspect(String source) {
        Long at = timedOutAt.get(source);
        return at != null && System.nanoTime() - at < SUSPECT_NANOS;
    }

    private final class TimedBody implements InputBuffer {
        private final InputBuffer body;
        private final String source;
        private long leftNanos = timeout.toNanos();

        TimedBody(InputBuffer body, String source) {
            this.body = body;
            this.source = source;
        }

        @Override
        public int doRead(ApplicationBufferHandler handler) throws IOException {
            long start = System.nanoTime();
            waiting.incrementAndGet();
            try {
                if (leftNanos < 0) {
                    throw new SocketTimeoutException("the body arrives too slowly");
                }
                int read = body.doRead(handler);
                leftNanos += Math.max(0, read) * NANOS_PER_BYTE - (System.nanoTime() - start);
                // a fast start earns no credit for a slow rest
                leftNanos = Math.min(leftNanos, timeout.toNanos());
                return read;
            } catch (SocketTimeoutException late) {
                long now = System.nanoTime();
                timedOutAt.values().removeIf(at -> now - at >= SUSPECT_NANOS);
                timedOutAt.put(source, now);
                throw late;
            } finally {
                waiting.decrementAndGet();
            }
        }

        @Override
        public int available() {
            return body.available();
        }
    }
}

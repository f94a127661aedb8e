package dev.catamaran.server.relay;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.HttpMemberClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.nio.AsyncResponseConsumer;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.nio.support.classic.SharedInputBuffer;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One HTTP call on its way through the relay. It takes a thread only while its answer flows. */
final class RelayedCall {

    private static final Logger LOG = LoggerFactory.getLogger(RelayedCall.class);

    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final long MAX_POLL_MS = 600_000;
    private static final int BUFFER_BYTES = 8 << 10;
    private static final int UNAVAILABLE = 503;

    /** One change can answer all long polls at once. */
    private static final int POLL_BUFFER_BYTES = 256;

    /** How long an unsent call waits: half of the 3 s in which a client may also try elsewhere. */
    private static final Duration HOLD = Duration.ofMillis(1_500);

    private static final long RETRY_MS = 100;

    /** The servers that can take the call now, and what to answer if there is none. */
    record Targets(List<Upstream> servers, String whyNone) {}

    private final long holdEndNanos = System.nanoTime() + HOLD.toNanos();
    private final Supplier<Targets> targets;
    private final RelayedRequest request;
    private final RelayRoutes.Kind kind;
    private final Reply reply;
    private final String contextPath;
    private final UpstreamClient client;
    private final Executor writers;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private volatile @Nullable Attempt attempt;

    RelayedCall(
            RelayedRequest request,
            RelayRoutes.Kind kind,
            Supplier<Targets> targets,
            Reply reply,
            String contextPath,
            UpstreamClient client,
            Executor writers) {
        this.request = request;
        this.kind = kind;
        this.targets = targets;
        this.reply = reply;
        this.contextPath = contextPath;
        this.client = client;
        this.writers = writers;
    }

    /**
     * Tries the servers in turn.
     *
     * @return the status that the caller got, when the call has ended
     */
    CompletableFuture<Integer> start() {
        route();
        return status;
    }

    /** Whether the call may have reached a companion. */
    boolean reachedCompanion() {
        Attempt last = attempt;
        return last != null && !last.server.member();
    }

    private void route() {
        Targets now = targets.get();
        if (now.servers().isEmpty()) {
            holdOrRefuse(true, now.whyNone());
        } else {
            send(now.servers());
        }
    }

    /** Routes a call that no server has received again after a pause, or refuses it. */
    private void holdOrRefuse(boolean hold, String reason) {
        attempt = null;
        if (hold && System.nanoTime() - holdEndNanos < 0) {
            CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, writers)
                    .execute(this::route);
        } else {
            status.complete(UNAVAILABLE);
            writers.execute(() -> reply.refuse(UNAVAILABLE, "not now: " + reason));
        }
    }

    private void send(List<Upstream> servers) {
        Attempt next = new Attempt(servers.get(0), servers.subList(1, servers.size()));
        attempt = next;
        CompletableFuture<Boolean> sent = client.send(request.to(next.server), next, silence());
        sent.whenComplete((done, failure) -> next.end(failure));
        next.ended.whenComplete(
                (done, failure) -> {
                    if (failure != null) {
                        sent.completeExceptionally(failure);
                    }
                });
    }

    private Duration silence() {
        String asked = request.header("Long-Pulling-Timeout");
        return kind == RelayRoutes.Kind.LONG_POLL && asked.matches("\\d{1,9}")
                ? SILENCE.plusMillis(Math.min(Long.parseLong(asked), MAX_POLL_MS))
                : SILENCE;
    }

    void abandonUnless(Set<String> addresses) {
        Attempt current = attempt;
        if (current != null && !addresses.contains(current.server.address())) {
            current.end(new Abandoned());
        }
    }

    private static final class Abandoned extends IOException {
        private static final long serialVersionUID = 1L;

        Abandoned() {
            super("it is down, or this member is stopping");
        }
    }

    /** The call to one server. */
    private final class Attempt implements AsyncResponseConsumer<Boolean> {
        private final Upstream server;
        private final List<Upstream> others;
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private @Nullable SharedInputBuffer body;
        private @Nullable FutureCallback<Boolean> callback;

        Attempt(Upstream server, List<Upstream> others) {
            this.server = server;
            this.others = others;
        }

        @Override
        public synchronized void consumeResponse(
                HttpResponse head,
                @Nullable EntityDetails entity,
                HttpContext context,
                FutureCallback<Boolean> done)
                throws IOException {
            if (ended.isDone()) {
                throw new Abandoned();
            }
            SharedInputBuffer buffer =
                    new SharedInputBuffer(
                            kind == RelayRoutes.Kind.LONG_POLL ? POLL_BUFFER_BYTES : BUFFER_BYTES);
            body = buffer;
            callback = done;
            writers.execute(() -> copy(head, buffer));
            if (entity == null) {
                streamEnd(List.of());
            }
        }

        @Override
        public synchronized void updateCapacity(CapacityChannel channel) throws IOException {
            requireNonNull(body).updateCapacity(channel);
        }

        @Override
        public synchronized void consume(ByteBuffer bytes) {
            requireNonNull(body).fill(bytes);
        }

        @Override
        public synchronized void streamEnd(@Nullable List<? extends Header> trailers) {
            ended.complete(true);
            requireNonNull(body).markEndStream();
            requireNonNull(callback).completed(true);
        }

        @Override
        public void informationResponse(HttpResponse head, HttpContext context) {}

        @Override
        public void failed(Exception failure) {
            end(failure);
        }

        @Override
        public void releaseResources() {}

        private void end(@Nullable Throwable failure) {
            if (failure == null || !ended.completeExceptionally(failure)) {
                return;
            }
            synchronized (this) {
                if (body != null) {
                    body.abort();
                    return;
                }
            }
            boolean notSent = failure instanceof Exception known && HttpMemberClient.notSent(known);
            if (!others.isEmpty()
                    && (notSent
                            || (kind == RelayRoutes.Kind.READ
                                    && !(failure instanceof Abandoned)))) {
                send(others);
            } else if (notSent) {
                writers.execute(
                        () ->
                                holdOrRefuse(
                                        kind.writes(),
                                        "the Nacos server "
                                                + server.address()
                                                + " cannot be reached; try again"));
            } else {
                writers.execute(() -> fail("did not answer"));
            }
        }

        private void fail(String what) {
            boolean unknown = kind.writes();
            status.complete(UNAVAILABLE);
            reply.refuse(
                    UNAVAILABLE,
                    (unknown ? "outcome unknown: " : "not now: ")
                            + "the Nacos server "
                            + server.address()
                            + " "
                            + what
                            + (unknown
                                    ? "; read the value before you repeat the write"
                                    : "; try again"));
        }

        private void copy(HttpResponse head, SharedInputBuffer buffer) {
            try {
                writeHead(head);
                byte[] bytes = new byte[BUFFER_BYTES];
                for (int count = read(buffer, bytes); count >= 0; count = read(buffer, bytes)) {
                    reply.write(bytes, count);
                }
                if (!ended.isCompletedExceptionally()) {
                    status.complete(head.getCode());
                    reply.complete();
                } else if (reply.resetOrAbort()) {
                    fail("cut its answer off");
                }
            } catch (IOException | RuntimeException callerGone) {
                LOG.debug("relay-caller-gone because=\"{}\"", callerGone.toString());
                end(callerGone);
                reply.complete();
            } finally {
                status.complete(head.getCode());
            }
        }

        /** Gives -1 at the end of the answer, also if it was cut off. */
        private int read(SharedInputBuffer buffer, byte[] bytes) {
            try {
                return buffer.read(bytes, 0, bytes.length);
            } catch (IOException aborted) {
                end(aborted);
                return -1;
            }
        }

        private void writeHead(HttpResponse head) {
            List<Header> headers = new ArrayList<>();
            for (Header header : head.getHeaders()) {
                if (header.getName().equalsIgnoreCase("Location")) {
                    headers.add(new BasicHeader("Location", relocated(header.getValue())));
                } else if (!RelayedRequest.isHopByHop(header.getName())) {
                    headers.add(header);
                }
            }
            reply.head(head.getCode(), headers);
        }

        /** A redirect must lead back to this member: the caller may not reach the upstream. */
        private String relocated(String location) {
            String path = location.replaceFirst("^https?://[^/]*", "");
            String base = server.base().getRawPath();
            return path.startsWith(base + "/")
                    ? contextPath + path.substring(base.length())
                    : location;
        }
    }
}

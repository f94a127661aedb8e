package dev.catamaran.server.relay;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.coyote.CloseNowException;

/**
 * Relays the HTTP calls of {@link RelayRoutes}. Its own failures are 503, on which clients try
 * another server; on 404 they would erase their snapshot.
 */
public final class HttpRelay implements Filter, AutoCloseable {

    /** Above the 10 MB that Nacos takes as a configuration or an upload. */
    static final int MAX_BODY_BYTES = 16 << 20;

    /** The buffers that Tomcat and the HTTP client keep for one open call. */
    private static final int CALL_KB = 186;

    private static final int PIECE_BYTES = 64 << 10;

    /** Threads that copy answers; a call that waits for its answer has none. */
    private static final int WRITERS = 32;

    private final String contextPath;
    private final Supplier<Routing> routing;
    private final UpstreamClient client;
    private final NoticeForwarder notices;
    private final Semaphore freeKb;
    private final ThreadPoolExecutor writers;
    private final Set<RelayedCall> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * A relay.
     *
     * @param maxBytes the memory that open calls may take
     */
    public HttpRelay(
            String contextPath,
            Supplier<Routing> routing,
            UpstreamClient client,
            NoticeForwarder notices,
            long maxBytes) {
        this.contextPath = contextPath;
        this.routing = routing;
        this.client = client;
        this.notices = notices;
        this.freeKb = new Semaphore((int) Math.min(Integer.MAX_VALUE, maxBytes >> 10));
        java.util.concurrent.ThreadFactory threads =
                task -> {
                    Thread thread = new Thread(task, "relay");
                    thread.setDaemon(true);
                    return thread;
                };
        this.writers =
                new ThreadPoolExecutor(
                        WRITERS,
                        WRITERS,
                        30,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        threads);
        writers.allowCoreThreadTimeOut(true);
    }

    @Override
    public void doFilter(
            ServletRequest servletRequest, ServletResponse servletResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) servletRequest;
        if (request.getDispatcherType() == DispatcherType.ASYNC) {
            if (request.getAttribute(RelayedCall.ABORT) != null) {
                throw new CloseNowException("the upstream's answer was cut off");
            }
            chain.doFilter(request, servletResponse);
            return;
        }
        String whole = request.getServletPath();
        String path =
                whole.startsWith(RelaySettings.DEFAULT_CONTEXT_PATH)
                        ? whole.substring(RelaySettings.DEFAULT_CONTEXT_PATH.length())
                        : "-";
        Optional<RelayRoutes.Kind> kind = RelayRoutes.kind(request.getMethod(), path);
        if (kind.isEmpty()) {
            chain.doFilter(request, servletResponse);
            return;
        }
        HttpServletResponse response = (HttpServletResponse) servletResponse;
        try {
            check(request, path, kind.get());
            relay(request, response, path, kind.get());
        } catch (Refused refused) {
            // asynchronously, because Tomcat would otherwise wait for a body that was left unread
            RelayedCall.refuse(request.startAsync(), response, refused.status, refused.reason);
        }
    }

    private void check(HttpServletRequest request, String path, RelayRoutes.Kind kind)
            throws Refused {
        if (kind == RelayRoutes.Kind.REFUSED) {
            throw new Refused(
                    403, "a member does not relay this path; call a Nacos server directly");
        }
        // The path goes upstream as Tomcat has decoded it, so it must mean the same there.
        if (!path.matches("[\\w./@~+-]*") || path.contains("..")) {
            throw new Refused(
                    400, "the path has characters that no relayed route has; send it plain");
        }
        if (request.getHeader(UpstreamClient.RELAYED) != null) {
            throw notNow(
                    "this is a Catamaran member, not a Nacos server; correct"
                            + " catamaran.config.upstream");
        }
        if (closed) {
            throw notNow("this member is stopping; try another");
        }
        if (request.getContentLengthLong() > MAX_BODY_BYTES) {
            throw tooLarge();
        }
    }

    private void relay(
            HttpServletRequest request,
            HttpServletResponse response,
            String path,
            RelayRoutes.Kind kind)
            throws IOException, Refused {
        Routing now = routing.get();
        // a write waits a moment for a server, unless none is listed or configured
        if (kind.writes() ? now.isEmpty() : now.forReads().isEmpty()) {
            throw now.isEmpty() && !RelayRoutes.isConfig(path)
                    ? new Refused(501, now.whyNone())
                    : notNow(now.whyNone());
        }
        reserve(CALL_KB);
        int kb = CALL_KB;
        boolean started = false;
        try {
            // memory is reserved as the body arrives, so that a stalled upload holds none
            InputStream in = request.getInputStream();
            List<byte[]> pieces = new ArrayList<>();
            int length = 0;
            byte[] piece;
            do {
                piece = in.readNBytes(PIECE_BYTES);
                length += piece.length;
                if (length > MAX_BODY_BYTES) {
                    throw tooLarge();
                }
                reserve(piece.length >> 10);
                kb += piece.length >> 10;
                pieces.add(piece);
            } while (piece.length == PIECE_BYTES);
            ByteBuffer body = ByteBuffer.allocate(length);
            pieces.forEach(body::put);
            RelayedRequest relayed = RelayedRequest.of(request, path, body.array());
            List<ChangeNotice> changes =
                    kind == RelayRoutes.Kind.CONFIG_WRITE
                            ? relayed.changes(System.currentTimeMillis())
                            : List.of();
            RelayedCall call =
                    new RelayedCall(
                            relayed,
                            kind,
                            () -> targets(path, kind, !changes.isEmpty()),
                            request.startAsync(),
                            response,
                            contextPath,
                            client,
                            writers);
            int held = kb;
            open.add(call);
            started = true;
            call.start()
                    .thenAccept(
                            status -> {
                                open.remove(call);
                                freeKb.release(held);
                                if (call.reachedCompanion() && (status < 400 || status >= 500)) {
                                    changes.forEach(notices::toMembers);
                                }
                            });
        } finally {
            if (!started) {
                freeKb.release(kb);
            }
        }
    }

    private void reserve(int kb) throws Refused {
        if (!freeKb.tryAcquire(kb)) {
            throw notNow(
                    "relayed calls fill a third of this member's heap; try another, or give it"
                            + " more");
        }
    }

    private RelayedCall.Targets targets(String path, RelayRoutes.Kind kind, boolean namesKeys) {
        Routing now = routing.get();
        if (!kind.writes()) {
            return new RelayedCall.Targets(
                    RelayRoutes.isLogin(path) ? now.forLogins() : now.forReads(), now.whyNone());
        }
        List<Upstream> servers = now.forWrites();
        if (kind == RelayRoutes.Kind.CONFIG_WRITE
                && !namesKeys
                && !now.onlyCatamaran()
                && servers.stream().anyMatch(server -> !server.member())) {
            return new RelayedCall.Targets(
                    List.of(),
                    "this call names no single dataId, and a Nacos server may be starting that"
                            + " would miss it; repeat it when every member answers");
        }
        return new RelayedCall.Targets(servers, now.whyNone());
    }

    /** Ends the calls to servers that are down: a long poll there would miss changes. */
    public void follow(Routing now) {
        Set<String> up =
                now.servers().stream()
                        .filter(Upstream::isUp)
                        .map(Upstream::address)
                        .collect(Collectors.toSet());
        open.forEach(call -> call.abandonUnless(up));
    }

    /** The calls that wait for an upstream, most of them long polls. */
    public int size() {
        return open.size();
    }

    /** Sends every caller to another server. */
    @Override
    public void close() {
        closed = true;
        open.forEach(call -> call.abandonUnless(Set.of()));
    }

    private static Refused notNow(String reason) {
        return new Refused(503, "not now: " + reason);
    }

    private static Refused tooLarge() {
        return new Refused(
                413, "the body is longer than " + MAX_BODY_BYTES + " bytes; split the upload");
    }

    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;
        private final int status;
        private final String reason;

        Refused(int status, String reason) {
            super(reason, null, false, false);
            this.status = status;
            this.reason = reason;
        }
    }
}

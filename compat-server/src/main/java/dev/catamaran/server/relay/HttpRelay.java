package dev.catamaran.server.relay;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.limit.CallerLimits;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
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

    /** The measured heap of a long poll without its request: two connections and the call. */
    private static final int POLL_BYTES = 12_500;

    /** Threads that copy answers; a call that waits for its answer has none. */
    private static final int WRITERS = 32;

    private final String contextPath;
    private final Supplier<Routing> routing;
    private final UpstreamClient client;
    private final NoticeForwarder notices;
    private final Semaphore freeCallKb;
    private final Semaphore freePollKb;
    private final ThreadPoolExecutor writers;
    private final Set<RelayedCall> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public HttpRelay(
            String contextPath,
            Supplier<Routing> routing,
            UpstreamClient client,
            NoticeForwarder notices,
            CallerLimits limits) {
        this.contextPath = contextPath;
        this.routing = routing;
        this.client = client;
        this.notices = notices;
        this.freeCallKb = new Semaphore((int) (limits.relayedCallBytes() >> 10));
        this.freePollKb = new Semaphore((int) (limits.longPollBytes() >> 10));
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
            if (request.getAttribute(Reply.ABORT) != null) {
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
            new Reply.Streamed(request.startAsync(), response)
                    .refuse(refused.status, refused.reason);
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
        byte[] body = request.getInputStream().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw tooLarge();
        }
        RelayedRequest relayed = RelayedRequest.of(request, path, body);
        List<ChangeNotice> changes =
                kind == RelayRoutes.Kind.CONFIG_WRITE
                        ? relayed.changes(System.currentTimeMillis())
                        : List.of();
        // polls have their own share, so that reads and writes go on when it is used up
        boolean poll = kind == RelayRoutes.Kind.LONG_POLL;
        Semaphore freeKb = poll ? freePollKb : freeCallKb;
        int callBytes = POLL_BYTES + (poll ? 0 : CallerLimits.HTTP_CALL_BYTES);
        int kb = (callBytes + relayed.heapBytes() + 512) >> 10;
        if (!freeKb.tryAcquire(kb)) {
            throw notNow(
                    (poll ? "long polls" : "relayed calls")
                            + " fill their share of this member's heap; try another, or give it"
                            + " more");
        }
        CallerConnection connection =
                (CallerConnection) requireNonNull(request.getAttribute(CallerConnection.ATTRIBUTE));
        RelayedCall call =
                new RelayedCall(
                        relayed,
                        kind,
                        () -> targets(path, kind, !changes.isEmpty()),
                        poll
                                ? new Reply.Parked(connection)
                                : new Reply.Streamed(request.startAsync(), response),
                        contextPath,
                        client,
                        writers);
        if (poll && !connection.park(() -> call.abandonUnless(Set.of()))) {
            freeKb.release(kb);
            throw notNow(
                    "this member is short of open files; try another, or raise its limit (ulimit"
                            + " -n)");
        }
        open.add(call);
        call.start()
                .thenAccept(
                        status -> {
                            open.remove(call);
                            freeKb.release(kb);
                            if (call.reachedCompanion() && (status < 400 || status >= 500)) {
                                changes.forEach(notices::toMembers);
                            }
                        });
    }

    private RelayedCall.Targets targets(String path, RelayRoutes.Kind kind, boolean namesKeys) {
        Routing now = routing.get();
        if (!kind.writes()) {
            return new RelayedCall.Targets(
                    RelayRoutes.isLogin(path) ? now.forLogins() : now.forRelayedReads(),
                    now.whyNone());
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

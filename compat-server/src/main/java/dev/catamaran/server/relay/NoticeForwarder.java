package dev.catamaran.server.relay;

import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.time.Steady;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Carries change notices between Nacos members and companions, which do not know each other. */
public final class NoticeForwarder {

    private static final Logger LOG = LoggerFactory.getLogger(NoticeForwarder.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final long RETRY_MS = 250;

    private final Supplier<Routing> routing;
    private final UpstreamClient http;
    private final ServerRpc grpc;
    private final ScheduledExecutorService thread;
    private final NoticeLog forMembers = new NoticeLog();
    private final NoticeLog forCompanions = new NoticeLog();
    private final Map<String, Progress> progress = new HashMap<>();

    private static final class Progress {
        private long delivered;
        private boolean sending;
    }

    private enum Outcome {
        DELIVERED,
        /** The server will never take this notice; repeating it would hold up all others. */
        REJECTED,
        FAILED
    }

    /**
     * A forwarder.
     *
     * @param thread a single thread, which owns all state here
     */
    public NoticeForwarder(
            Supplier<Routing> routing,
            UpstreamClient http,
            ServerRpc grpc,
            ScheduledExecutorService thread) {
        this.routing = routing;
        this.http = http;
        this.grpc = grpc;
        this.thread = thread;
    }

    public void start() {
        thread.scheduleWithFixedDelay(
                Steady.work("forwarding-notices", this::sendAll),
                0,
                RETRY_MS,
                TimeUnit.MILLISECONDS);
    }

    /** Takes a notice from a Nacos member. */
    public void toCompanions(ChangeNotice notice) {
        add(forCompanions, notice);
    }

    /** Takes the notice of a write that was relayed to a companion. */
    void toMembers(ChangeNotice notice) {
        add(forMembers, notice);
    }

    private void add(NoticeLog log, ChangeNotice notice) {
        thread.execute(
                () -> {
                    log.add(notice, nowMs());
                    sendAll();
                });
    }

    private void sendAll() {
        List<Upstream> servers = routing.get().servers();
        progress.keySet().retainAll(servers.stream().map(Upstream::address).toList());
        servers.forEach(
                server ->
                        sendNext(
                                server,
                                progress.computeIfAbsent(
                                        server.address(), added -> new Progress())));
    }

    private void sendNext(Upstream server, Progress told) {
        Optional<NoticeLog.Entry> next =
                (server.member() ? forMembers : forCompanions).after(told.delivered, nowMs());
        if (told.sending || next.isEmpty()) {
            return;
        }
        ChangeNotice notice = next.get().notice();
        told.sending = true;
        deliver(server, notice)
                .thenAcceptAsync(
                        outcome -> {
                            told.sending = false;
                            if (outcome == Outcome.REJECTED) {
                                LOG.warn(
                                        "notice-rejected upstream={} notice=\"{}\" advice=publish"
                                                + " it again if that server serves an old value",
                                        server.address(),
                                        notice.httpPath());
                            }
                            if (outcome != Outcome.FAILED) {
                                told.delivered = next.get().number();
                                sendNext(server, told);
                            }
                        },
                        thread);
    }

    /**
     * Nacos takes HTTP up to 2.2.0 and gRPC from 2.0, but drops the tag of a gRPC notice up to
     * 2.2.3.
     */
    private CompletableFuture<Outcome> deliver(Upstream server, ChangeNotice notice) {
        boolean httpFirst = !server.hasGrpc() || !notice.tag().isEmpty();
        return (httpFirst ? overHttp(server, notice) : overGrpc(server, notice))
                .thenCompose(
                        outcome -> {
                            if (outcome != Outcome.FAILED) {
                                return CompletableFuture.completedFuture(outcome);
                            }
                            return httpFirst ? overGrpc(server, notice) : overHttp(server, notice);
                        });
    }

    private CompletableFuture<Outcome> overHttp(Upstream server, ChangeNotice notice) {
        return http.get(server, notice.httpPath(), notice.httpHeaders())
                .thenApply(
                        response ->
                                switch (response.getCode()) {
                                    case 200 -> Outcome.DELIVERED;
                                    case 400 -> Outcome.REJECTED;
                                    default -> Outcome.FAILED;
                                })
                .exceptionally(failure -> Outcome.FAILED);
    }

    private CompletableFuture<Outcome> overGrpc(Upstream server, ChangeNotice notice) {
        return grpc.request(
                        server.address(),
                        "ConfigChangeClusterSyncRequest",
                        JsonMapper.shared().writeValueAsString(notice),
                        TIMEOUT)
                .thenApply(
                        response -> {
                            if (Replies.isOk(response)) {
                                return Outcome.DELIVERED;
                            }
                            return Replies.read(response.json()).path("errorCode").asInt(0)
                                            == Replies.ILLEGAL
                                    ? Outcome.REJECTED
                                    : Outcome.FAILED;
                        })
                .exceptionally(failure -> Outcome.FAILED);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}

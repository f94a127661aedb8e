package dev.catamaran.server.member.report;

import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.rpc.UnaryCall;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's connections to the cluster ports of real servers (spec: jraft-groups 7.2, 7.5). One
 * is set up with the first report, and again with the next one after it has ended.
 */
public final class PeerConnections implements GrpcReports, ServerRpc, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    /** As in Nacos: a Distro snapshot is one message. */
    private static final int MAX_INBOUND_BYTES = 10 << 20;

    /** A server refuses calls until it has read the set-up, which travels on another stream. */
    private static final long SETUP_MS = 200;

    /** Reports in a row after which a connection is given up; the first may overtake its set-up. */
    private static final int MAX_FAILURES = 3;

    private static final String SETUP =
            """
            {"clientVersion":"Nacos-Server:v%s","labels":{"source":"cluster"},"module":"internal"}
            """
                    .formatted(SelfFacts.SPEAKS);

    private final Map<String, String> identity;
    private final Map<String, Connection> open = new ConcurrentHashMap<>();

    /**
     * No connections yet.
     *
     * @param identity header that proves membership to its secret; empty when none is configured
     */
    public PeerConnections(Map<String, String> identity) {
        this.identity = Map.copyOf(identity);
    }

    @Override
    public CompletableFuture<Boolean> send(String address, String member, Duration timeout) {
        Connection connection;
        try {
            connection = connection(address);
        } catch (IllegalArgumentException noAuthority) {
            // gRPC takes fewer host names than HTTP does
            return CompletableFuture.completedFuture(false);
        }
        String json = "{\"module\":\"cluster\",\"node\":" + member + "}";
        return connection.report(
                new Payload("MemberReportRequest", identity, json.getBytes(StandardCharsets.UTF_8)),
                timeout);
    }

    private Connection connection(String address) {
        return open.compute(
                address,
                (to, known) ->
                        known == null || known.channel.isShutdown() ? new Connection(to) : known);
    }

    @Override
    public CompletableFuture<Payload> request(
            String address, String type, String json, Duration timeout) {
        try {
            Connection connection = connection(address);
            Payload request = new Payload(type, identity, json.getBytes(StandardCharsets.UTF_8));
            return connection.setUp.thenCompose(ready -> connection.call(request, timeout));
        } catch (IllegalArgumentException noAuthority) {
            return CompletableFuture.failedFuture(noAuthority);
        }
    }

    /** Ends the connections to all who are not among these members. */
    public void retain(Collection<String> members) {
        open.forEach(
                (address, connection) -> {
                    if (!members.contains(address) && open.remove(address, connection)) {
                        connection.channel.shutdownNow();
                    }
                });
    }

    @Override
    public void close() {
        retain(List.of());
    }

    /** A server takes calls on a transport for as long as the stream that set it up is open. */
    private static final class Connection implements StreamObserver<Payload> {

        private final String address;
        private final ManagedChannel channel;
        private final CompletableFuture<StreamObserver<Payload>> stream = new CompletableFuture<>();
        private final CompletableFuture<Boolean> setUp =
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, SETUP_MS, TimeUnit.MILLISECONDS);
        private final AtomicInteger failures = new AtomicInteger();
        private final AtomicBoolean told = new AtomicBoolean();

        private Connection(String address) {
            int colon = address.lastIndexOf(':');
            int port = Integer.parseInt(address.substring(colon + 1)) + RpcPort.FOR_SERVERS;
            this.address = address;
            this.channel =
                    NettyChannelBuilder.forAddress(address.substring(0, colon), port)
                            .usePlaintext()
                            .maxInboundMessageSize(MAX_INBOUND_BYTES)
                            .build();
            StreamObserver<Payload> out =
                    ClientCalls.asyncBidiStreamingCall(
                            channel.newCall(RpcPort.STREAM, CallOptions.DEFAULT), this);
            out.onNext(Payload.of("ConnectionSetupRequest", SETUP));
            stream.complete(out);
        }

        private CompletableFuture<Payload> call(Payload request, Duration timeout) {
            return UnaryCall.send(channel, request, timeout);
        }

        private CompletableFuture<Boolean> report(Payload report, Duration timeout) {
            return call(report, timeout)
                    .handle(
                            (said, failure) ->
                                    said != null
                                            && said.type().equals("MemberReportResponse")
                                            && Replies.isOk(said))
                    .whenComplete((taken, never) -> count(taken));
        }

        private void count(boolean taken) {
            if (taken) {
                failures.set(0);
                if (!told.getAndSet(true)) {
                    LOG.info("reports-over-grpc member={}", address);
                }
            } else if (failures.incrementAndGet() >= MAX_FAILURES) {
                channel.shutdownNow();
            }
        }

        @Override
        public void onNext(Payload asked) {
            if (asked.type().equals("ClientDetectionRequest")) {
                Payload alive =
                        Replies.say(
                                "ClientDetectionResponse", Replies.ok(Replies.read(asked.json())));
                stream.thenAccept(out -> out.onNext(alive));
            }
        }

        @Override
        public void onError(Throwable broken) {
            channel.shutdownNow();
        }

        @Override
        public void onCompleted() {
            channel.shutdownNow();
        }
    }
}

package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.rpc.UnaryCall;
import dev.catamaran.tool.members.LaunchSpec;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * How long a member with a heap of 300 MB takes to get rid of oversized and stalled calls. It fails
 * if one of them is served or kept, or if another caller from the same address is not served.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class OverloadFiguresIT {

    private static final Duration LIMIT = Duration.ofSeconds(50);
    private static final String FORM =
            """
            POST /nacos/v1/ns/instance HTTP/1.1\r
            Host: a\r
            Content-Type: application/x-www-form-urlencoded\r
            """;
    private static final Map<String, String> INSTANCE =
            Map.of("serviceName", "orders", "ip", "127.0.0.9", "port", "80");

    private final ExecutorService load = Executors.newSingleThreadExecutor();
    private final List<Socket> sockets = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private ServerNode member;
    private URI at;

    static CatamaranServer smallMember() throws IOException {
        LaunchSpec launch = OurCluster.lasting().launch();
        List<String> flags = new ArrayList<>(launch.jvmOptions());
        flags.add("-Xmx300m");
        return new CatamaranServer(
                new LaunchSpec(launch.java(), flags, launch.classPath(), launch.mainClass()),
                List.of());
    }

    @Test
    void oversizedAndStalledCallsEndWhileOthersAreServed() throws Exception {
        try (ServerCluster cluster = ClusterPlan.of(smallMember(), 1).prepare()) {
            cluster.start();
            cluster.awaitUp();
            member = cluster.node(0);
            at = URI.create("http://" + member.address());
            await().atMost(LIMIT)
                    .until(() -> member.api().get("/v1/ns/instance/list", INSTANCE).isOk());
            measure("no load", () -> "none");
            measure("a gRPC message of 9.9 MB, no set-up", () -> largeMessages(1, false));
            measure("a gRPC message of 9.9 MB", () -> largeMessages(1, true));
            measure("50 gRPC messages of 9.9 MB, no set-up", () -> largeMessages(50, false));
            measure("50 gRPC messages of 9.9 MB", () -> largeMessages(50, true));
            measure("60 forms with 120,000 JSON objects", () -> forms(120_000));
            measure("60 forms with 1.3 million JSON objects", () -> forms(1_300_000));
            measure("1,000 stalled bodies", () -> stall(0, FORM + "Content-Length: 100\r\n\r\na="));
            measure(
                    "1,000 stalled chunked bodies",
                    () -> stall(0, FORM + "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n"));
            measure(
                    "1,000 bodies stalled after 500 KB",
                    () -> stall(0, FORM + "Content-Length: 4000000\r\n\r\n" + "x".repeat(500_000)));
            measure(
                    "1,000 URLs stalled after 500 KB",
                    () -> stall(0, "GET /?" + "x".repeat(500_000)));
            for (int offset : List.of(RpcPort.FOR_CLIENTS, RpcPort.FOR_SERVERS, -1_000)) {
                measure(
                        "1,000 silent connections to port %+d".formatted(offset),
                        () -> stall(offset, ""));
            }
            measure("18,000 idle HTTP connections", () -> keep(18_000, ""));
            String longUrl = "GET /?" + "x".repeat(100_000) + " HTTP/1.1\r\nHost: a\r\n\r\n";
            measure("3,000 connections that are idle after a long URL", () -> keep(3_000, longUrl));
            String page = "GET /catamaran/dashboard.css HTTP/1.1\r\nHost: a\r\n\r\n";
            measure("100 connections that read no answers", () -> keep(100, page.repeat(1_000)));
            measure("1,000 gRPC clients", this::grpcClients);
        }
    }

    /** Runs a load, and meanwhile calls over HTTP, on new connections, and over gRPC. */
    private void measure(String title, Callable<String> overload) throws Exception {
        try (GrpcConnection grpc = new GrpcConnection(member.address(), "naming")) {
            long start = System.nanoTime();
            Future<String> outcome = load.submit(overload);
            long slowest = 0;
            int rounds = 0;
            do {
                long from = System.nanoTime();
                try (NacosApi http = new NacosApi(member.address())) {
                    assertThat(http.send("POST", "/v1/ns/instance", INSTANCE).text())
                            .as(title)
                            .isEqualTo("ok");
                    assertThat(http.get("/v1/ns/instance/list", INSTANCE).text())
                            .as(title)
                            .contains("127.0.0.9");
                }
                assertThat(grpc.send("HealthCheckRequest", Map.of(), Map.of()))
                        .as(title)
                        .isEqualTo(200);
                slowest = Math.max(slowest, System.nanoTime() - from);
                rounds++;
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            } while (!outcome.isDone());
            String value =
                    "%s in %.1f s; the slowest of %d rounds of three other calls took %d ms"
                            .formatted(
                                    outcome.get(),
                                    (System.nanoTime() - start) / 1e9,
                                    rounds,
                                    slowest / 1_000_000);
            value += "; live heap %.0f MB".formatted(RelayFiguresIT.liveHeap(member) / 1e6);
            Witness.figure(title, "catamaran", value);
            System.err.println("FIGURE " + title + ": " + value);
        } finally {
            disconnect();
        }
    }

    private ManagedChannel channel(boolean setUp) {
        ManagedChannel channel =
                ManagedChannelBuilder.forAddress(at.getHost(), at.getPort() + RpcPort.FOR_CLIENTS)
                        .usePlaintext()
                        .disableRetry()
                        .build();
        channels.add(channel);
        if (setUp) {
            ClientCall<Payload, Payload> stream =
                    channel.newCall(RpcPort.STREAM, CallOptions.DEFAULT);
            stream.start(new ClientCall.Listener<>() {}, new Metadata());
            stream.sendMessage(Payload.of("ConnectionSetupRequest", "{}"));
            Payload check = Payload.of("HealthCheckRequest", "{}");
            await().atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> Replies.isOk(UnaryCall.send(channel, check, LIMIT).join()));
        }
        return channel;
    }

    /** Sends batches of 3.3 million empty instances at once, over up to ten connections. */
    private String largeMessages(int count, boolean setUp) {
        Payload batch =
                Payload.of(
                        "BatchInstanceRequest",
                        "{\"instances\":[" + "{},".repeat(3_300_000) + "{}]}");
        while (channels.size() < Math.min(count, 10)) {
            channel(setUp);
        }
        List<CompletableFuture<String>> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            calls.add(
                    UnaryCall.send(channels.get(i % channels.size()), batch, LIMIT)
                            .handle(
                                    (reply, failure) ->
                                            reply == null
                                                    ? Status.fromThrowable(failure).getCode().name()
                                                    : Replies.read(reply.json())
                                                            .path("errorCode")
                                                            .asString()));
        }
        Map<String, Integer> outcomes = new TreeMap<>();
        calls.forEach(call -> outcomes.merge(call.join(), 1, Integer::sum));
        assertThat(outcomes.keySet()).isSubsetOf("301", "400", "RESOURCE_EXHAUSTED");
        return "refused " + outcomes;
    }

    /**
     * The last byte of each form comes when all else has been sent, so that all are due at once.
     */
    private String forms(int objects) throws IOException {
        String form =
                "serviceName=a&ip=127.0.0.9&port=80&metadata={\"a\":["
                        + "{},".repeat(objects)
                        + "{}]";
        connect(
                60,
                0,
                FORM
                        + "Connection: close\r\nContent-Length: "
                        + (form.length() + 1)
                        + "\r\n\r\n"
                        + form);
        sockets.forEach(socket -> write(socket, new byte[] {'}'}));
        return awaitClosed();
    }

    private String stall(int portOffset, String start) throws IOException {
        connect(1_000, portOffset, start);
        return awaitClosed();
    }

    private String awaitClosed() throws IOException {
        for (Socket socket : sockets) {
            try {
                assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                        .doesNotStartWith("HTTP/1.1 2");
            } catch (SocketException reset) {
                // closed with unread bytes
            }
        }
        return "all closed";
    }

    private String keep(int count, String requests) throws IOException {
        connect(count, 0, requests);
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));
        return "kept open";
    }

    private String grpcClients() {
        while (channels.size() < 1_000) {
            channel(true);
        }
        return "set up";
    }

    private void connect(int count, int portOffset, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        while (sockets.size() < count) {
            Socket socket = new Socket();
            sockets.add(socket);
            socket.setReceiveBufferSize(4_096);
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.connect(new InetSocketAddress(at.getHost(), at.getPort() + portOffset));
            write(socket, bytes);
        }
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException refused) {
            // the member had no room for it
        }
    }

    private void disconnect() throws IOException {
        for (Socket socket : List.copyOf(sockets)) {
            socket.close();
        }
        sockets.clear();
        channels.forEach(ManagedChannel::shutdownNow);
        channels.clear();
    }

    @AfterEach
    void stopLoad() {
        load.shutdownNow();
    }
}

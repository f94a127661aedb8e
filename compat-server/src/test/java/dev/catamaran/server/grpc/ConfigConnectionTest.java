package dev.catamaran.server.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.auth.NoLogins;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.naming.MemoryRegistry;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.relay.GrpcRelay;
import dev.catamaran.server.relay.NoticeForwarder;
import dev.catamaran.server.relay.Routing;
import dev.catamaran.server.relay.Upstream;
import dev.catamaran.server.relay.UpstreamClient;
import dev.catamaran.server.rpc.Desk;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.rpc.RpcCaller;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.Caller;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** gRPC config connections at the client port, with a scripted server behind it. */
@Tag("full")
class ConfigConnectionTest {

    private static final String SETUP = "{\"labels\":{\"module\":\"config\"},\"abilityTable\":{}}";

    private final ScheduledExecutorService thread = Clockwork.MACHINE.thread("test");
    private final UpstreamClient http = new UpstreamClient(Map.of());
    private final List<Payload> atServer = new CopyOnWriteArrayList<>();
    private final List<String> noticed = new CopyOnWriteArrayList<>();
    private final CompletableFuture<StreamObserver<Payload>> serverStream =
            new CompletableFuture<>();
    private volatile Routing routing = new Routing(List.of(), true, true);
    private volatile boolean serverSawEnd;
    private GrpcRelay relay;
    private RpcPort upstream;
    private RpcPort port;
    private RpcCaller client;
    private Upstream companion;

    private final class Server implements Desk {
        @Override
        public String callers() {
            return "relays";
        }

        @Override
        public String otherwise() {
            return "the test fails";
        }

        @Override
        public CompletableFuture<Payload> answer(Payload asked, Caller from) {
            if (!serverStream.isDone()) {
                return CompletableFuture.completedFuture(
                        Replies.error(Replies.UNKNOWN_CONNECTION, "not set up"));
            }
            atServer.add(asked);
            return CompletableFuture.completedFuture(
                    Payload.of(
                            asked.type().replace("Request", "Response"), "{\"resultCode\":200}"));
        }

        @Override
        public void heard(Payload message, Caller from, StreamObserver<Payload> out) {
            atServer.add(message);
            serverStream.complete(out);
        }

        @Override
        public void gone(Caller from) {
            serverSawEnd = true;
        }
    }

    @BeforeEach
    void open() throws IOException {
        String server = "127.0.0.1:" + (RpcCaller.freePort() - RpcPort.FOR_CLIENTS);
        upstream = new RpcPort(new Server());
        upstream.open(server, RpcPort.FOR_CLIENTS);
        companion =
                new Upstream(
                        URI.create("http://" + server + "/nacos"), false, true, Upstream.State.UP);
        NoticeForwarder notices =
                new NoticeForwarder(
                        () -> routing,
                        http,
                        (address, type, json, timeout) -> {
                            noticed.add(json);
                            return CompletableFuture.completedFuture(
                                    Payload.of("Response", "{\"resultCode\":200}"));
                        },
                        thread);
        relay = new GrpcRelay(() -> routing, notices);
        LeaseService leases = LoadedLeases.of("127.0.0.1:1");
        NamingService naming =
                new MemoryRegistry(new MemoryStack(Stack.JRAFT)).naming("127.0.0.1:1", leases);
        ClientConnections connections =
                new ClientConnections(
                        leases, new PushService(naming.view(), Clockwork.MACHINE, thread, 1 << 20));
        port =
                new RpcPort(
                        new ClientRequestHandler(
                                naming,
                                connections,
                                Optional::empty,
                                NoLogins.authenticator(),
                                relay));
        int free = RpcCaller.freePort();
        port.open("127.0.0.1:" + (free - RpcPort.FOR_CLIENTS), RpcPort.FOR_CLIENTS);
        client = new RpcCaller(free);
    }

    @AfterEach
    void close() {
        client.close();
        port.close();
        upstream.close();
        thread.shutdownNow();
        http.close();
    }

    private StreamObserver<Payload> connect(String setup) {
        StreamObserver<Payload> out = client.stream();
        out.onNext(
                new Payload(
                        "ConnectionSetupRequest", Map.of(), setup.getBytes(UTF_8), "127.0.0.77"));
        await().until(() -> !client.told().isEmpty());
        return out;
    }

    @Test
    void withoutAnUpstreamTheClientIsSentElsewhereAndNeverToldNotFound() {
        connect(SETUP);

        await().until(() -> client.told().size() == 2);
        assertThat(client.told())
                .extracting(Payload::type)
                .containsExactly("ErrorResponse", "ConnectResetRequest");
        assertThat(RpcCaller.json(client.told().element()).path("message").asString())
                .contains("catamaran.config.upstream");
        assertThat(RpcCaller.json(client.ask("ConfigQueryRequest", "{}")).path("errorCode").asInt())
                .isEqualTo(301);
        assertThatThrownBy(() -> client.ask("ConfigBatchListenRequest", "{}"))
                .hasMessageStartingWith("UNAVAILABLE");
        await().until(() -> client.failure() == Status.Code.UNAVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {SETUP, "{\"abilityTable\":{}}"})
    void relaysRequestsPushesAndAcknowledgementsUnchanged(String setup) {
        routing = new Routing(List.of(companion), true, true);
        StreamObserver<Payload> out = connect(setup);

        Payload response =
                client.ask("ConfigQueryRequest", "{\"dataId\":\"a\"}", Map.of("accessToken", "t"));
        serverStream
                .join()
                .onNext(Payload.of("ConfigChangeNotifyRequest", "{\"requestId\":\"9\"}"));
        await().until(
                        () ->
                                client.told().stream()
                                        .anyMatch(
                                                told ->
                                                        told.type()
                                                                .equals(
                                                                        "ConfigChangeNotifyRequest")));
        out.onNext(Payload.of("ConfigChangeNotifyResponse", "{\"requestId\":\"9\"}"));

        await().until(() -> atServer.size() == 4);
        assertThat(response.type()).isEqualTo("ConfigQueryResponse");
        assertThat(atServer)
                .extracting(Payload::type)
                .containsExactly(
                        "ConnectionSetupRequest",
                        "HealthCheckRequest",
                        "ConfigQueryRequest",
                        "ConfigChangeNotifyResponse");
        assertThat(atServer.get(0).clientIp()).isEqualTo("127.0.0.77");
        assertThat(atServer.get(2).headers()).isEqualTo(Map.of("accessToken", "t"));
    }

    @Test
    void aStartingNacosMemberHearsOfAPublishAtACompanion() {
        routing =
                new Routing(
                        List.of(
                                companion,
                                new Upstream(
                                        URI.create("http://127.0.0.1:1/nacos"),
                                        true,
                                        true,
                                        Upstream.State.STARTING)),
                        true,
                        false);
        connect(SETUP);

        client.ask(
                "ConfigPublishRequest",
                "{\"dataId\":\"a\",\"group\":\"G\",\"additionMap\":{\"betaIps\":\"127.0.0.2\"}}");

        await().until(() -> noticed.size() == 1);
        assertThat(noticed.get(0)).contains("\"dataId\":\"a\"", "\"beta\":true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "server", "routing"})
    void whenOneSideEndsSoDoesTheOther(String side) {
        routing = new Routing(List.of(companion), true, true);
        connect(SETUP);
        client.ask("HealthCheckRequest", "{}");

        switch (side) {
            case "client" -> client.close();
            case "server" -> upstream.close();
            default -> relay.follow(new Routing(List.of(), true, true));
        }

        await().until(() -> serverSawEnd && client.ended() && relay.size() == 0);
        // the Python SDK connects again only if the stream breaks
        assertThat(client.failure()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(RpcCaller.json(client.told().element()).path("headers")).hasToString("{}");
    }
}

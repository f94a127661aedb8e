package dev.catamaran.server.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.MemoryRegistry;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Push over UDP, the repeats of any push, and the detection of dead gRPC clients. */
class PushTest {
    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");
    private static final String AGENT = "Nacos-Java-Client:v1.4.7";
    private static final Selection ALL = new Selection("", false, true);

    private final LeaseService leases = LoadedLeases.of("127.0.0.1:1");
    private final NamingService naming =
            new MemoryRegistry(new MemoryStack(Stack.LEGACY)).naming("127.0.0.1:1", leases);
    private final ScheduledExecutorService thread = Clockwork.MACHINE.thread("push");
    private final PushService push =
            new PushService(naming.view(), Clockwork.MACHINE, thread, 1 << 20);
    private final UdpPush udp =
            new UdpPush(
                    "127.0.0.1",
                    List.of(Ipv4Network.parse("127.0.8.0/24").orElseThrow()),
                    push,
                    () -> SwitchRecord.DEFAULTS);

    @AfterEach
    void close() {
        udp.close();
        thread.shutdownNow();
    }

    private static InstanceRecord instance(int port) {
        return new InstanceRecord(
                new InstanceKey(ORDERS, "127.0.0.9", port, ""),
                1,
                true,
                true,
                true,
                new TreeMap<>(),
                "",
                LegacyExtras.NONE);
    }

    private ServiceSnapshot now() {
        return naming.view().snapshot(ORDERS);
    }

    @Test
    void pushesAChangeOverUdpAndCompressesALargeOne() throws IOException {
        push.start();
        udp.start(thread);
        try (DatagramSocket client =
                new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            client.setSoTimeout(30_000);
            assertThat(
                            udp.subscribe(
                                    now(),
                                    "",
                                    new Subscriber("127.0.0.1", client.getLocalPort(), AGENT, ""),
                                    "127.0.0.1"))
                    .isTrue();

            leases.run(
                    table ->
                            IntStream.range(0, 20).forEach(port -> table.register(instance(port))));

            DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
            client.receive(packet);
            JsonNode message =
                    Forms.JSON.readTree(
                            new GZIPInputStream(
                                    new ByteArrayInputStream(
                                            packet.getData(), 0, packet.getLength())));
            assertThat(message.path("type").asString()).isEqualTo("dom");
            assertThat(Forms.JSON.readTree(message.path("data").asString()).path("hosts"))
                    .hasSize(20);
        }
    }

    /** After a push, a 1.x client's next poll only renews the subscription: it drops the answer. */
    @Test
    void aPollBetweenAChangeAndItsPushDoesNotReplaceThePush() throws IOException {
        udp.start(thread);
        try (DatagramSocket client =
                new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            client.setSoTimeout(30_000);
            Subscriber caller = new Subscriber("127.0.0.1", client.getLocalPort(), AGENT, "");
            udp.subscribe(now(), "", caller, "");
            naming.register(instance(4711));

            udp.subscribe(now(), "", caller, "");

            DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
            client.receive(packet);
            assertThat(new String(packet.getData(), 0, packet.getLength(), UTF_8)).contains("4711");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.8.5, 127.0.8.5, true",
        "127.0.9.5, 127.0.0.1, false",
        "localhost, 127.0.0.1, false",
        "127.0.8.0/24, 127.0.0.1, false"
    })
    void pushesToANamedAddressOnlyInAConfiguredNetwork(
            String named, String target, boolean reliable) {
        udp.start(thread);

        assertThat(udp.subscribe(now(), "", new Subscriber("127.0.0.1", 9, AGENT, ""), named))
                .isEqualTo(reliable);

        assertThat(push.subscriptions(any -> true))
                .extracting(one -> one.subscriber().ip())
                .containsExactly(target);
    }

    @Test
    void repeatsAPushUntilItIsAcknowledgedAndNeverGoesBackInTime() {
        List<Long> times = new ArrayList<>();
        Subscription subscription =
                new Subscription(
                        ORDERS,
                        ALL,
                        new Subscriber("127.0.0.1", 0, AGENT, ""),
                        new Subscription.Channel() {
                            @Override
                            public Optional<String> push(
                                    Subscription to, ServiceSnapshot snapshot, long lastRefTime) {
                                times.add(lastRefTime);
                                return Optional.of("id" + times.size());
                            }

                            @Override
                            public void forget(String id) {}

                            @Override
                            public int maxRepeats() {
                                return 9;
                            }
                        });
        AtomicLong nowMs = new AtomicLong(8_040);
        PushCounts counts = new PushCounts(nowMs::get);
        subscription.answered(now(), 0, 500);
        assertThat(subscription.update(now(), 2_000, 500, counts)).isFalse();

        naming.register(instance(1));
        subscription.update(now(), 3_000, 400, counts);
        subscription.update(now(), 7_999, 400, counts);
        subscription.update(now(), 8_000, 400, counts);
        subscription.acknowledged("id2");

        assertThat(subscription.update(now(), 60_000, 400, counts)).isFalse();
        assertThat(times).containsExactly(501L, 502L);
        assertThat(counts.failed()).isEqualTo(1);
        nowMs.set(119_999);
        assertThat(counts.recentLatency().getMax()).isEqualTo(40);
        nowMs.set(120_000);
        assertThat(counts.recentLatency().getCount()).isZero();
    }

    /** Opens the connection "c", and returns what it is told from now on. */
    private static List<String> open(ClientConnections connections) {
        return open(connections, AGENT);
    }

    private static List<String> open(ClientConnections connections, String agent) {
        List<String> told = new ArrayList<>();
        connections.open(
                "c",
                new Subscriber("127.0.0.1", 0, agent, ""),
                new StreamObserver<>() {
                    @Override
                    public void onNext(Payload message) {
                        told.add(message.type());
                    }

                    @Override
                    public void onError(Throwable broken) {
                        told.add("error");
                    }

                    @Override
                    public void onCompleted() {
                        told.add("end");
                    }
                });
        return told;
    }

    @Test
    void breaksTheStreamOfAClientThatIgnoresAReset() {
        ClientConnections connections = new ClientConnections(leases, push);
        List<String> told = open(connections);

        connections.all().get(0).reset();
        for (int second = 0; second < 5; second++) {
            assertThat(connections.heardFrom("c")).isPresent();
            connections.everySecond();
        }

        assertThat(told).containsExactly("ConnectResetRequest", "error");
        assertThat(connections.size()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "Nacos-Java-Client:v2.5.1, 20000, 0",
        "Nacos-Python-Client:v2.0.0, 40000, 1",
        "Nacos-Python-Client:v2.0.0, 50000, 0"
    })
    void aResetClientKeepsItsInstanceUntilItsSdkRegistersAgain(String agent, long ms, int left) {
        ClientConnections connections = new ClientConnections(leases, push);
        open(connections, agent);
        leases.run(table -> table.publish("c", ORDERS, List.of(instance(1))));

        connections.all().get(0).reset();
        connections.closed("c");

        assertThat(LoadedLeases.sizeAfter(leases, ms)).isEqualTo(left);
    }

    @Test
    void asksAnIdleClientAndClosesItIfItStaysSilent() {
        ClientConnections connections = new ClientConnections(leases, push);
        List<String> told = open(connections);

        IntStream.range(0, 23).forEach(second -> connections.everySecond());
        connections.heardFrom("c");
        IntStream.range(0, 23).forEach(second -> connections.everySecond());
        assertThat(connections.size()).isEqualTo(1);

        connections.everySecond();
        assertThat(told)
                .containsExactly("ClientDetectionRequest", "ClientDetectionRequest", "error");
        assertThat(naming.publish("c", ORDERS, List.of(instance(1))))
                .isInstanceOf(WriteResult.NotNow.class);
    }
}

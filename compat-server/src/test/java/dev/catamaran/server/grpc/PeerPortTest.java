package dev.catamaran.server.grpc;

import static dev.catamaran.server.rpc.RpcCaller.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.client.Subscriber;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.lease.distro.GrpcDistroImporter;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.PeerConnections;
import dev.catamaran.server.member.report.SelfFacts;
import dev.catamaran.server.naming.MemoryRegistry;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.relay.ChangeNotice;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcCaller;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.time.Clockwork;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Calls the port as servers of 2.2.1 and later do. */
class PeerPortTest {

    private static final String REAL = "127.0.0.1:9";

    private final List<ChangeNotice> notices = new CopyOnWriteArrayList<>();
    private MemberRoster roster;
    private RpcPort port;
    private LeaseService leases;
    private RpcCaller caller;

    private final ScheduledExecutorService pushThread = Clockwork.MACHINE.thread("push");
    private ClientConnections clients;

    @BeforeEach
    void open() throws IOException {
        int grpc = RpcCaller.freePort();
        String self = "127.0.0.1:" + (grpc - 1001);
        Membership list = new Membership(self, List.of(self, REAL), List.of(self), true, "");
        roster =
                new MemberRoster(
                        () -> list,
                        () ->
                                new SelfFacts(
                                        Optional.of(Phase.FINALIZED),
                                        7,
                                        true,
                                        true,
                                        Optional.empty(),
                                        new TreeMap<>(),
                                        LegacyNeighbour.OWN,
                                        Belonging.UNTOLD,
                                        Optional.empty()),
                        Duration.ofSeconds(2),
                        System::nanoTime);
        leases = LoadedLeases.of(self);
        ServerRpc nobody = (address, type, json, timeout) -> new CompletableFuture<>();
        GrpcDistroImporter distro =
                new GrpcDistroImporter(leases, LoadedLeases.alone(self, leases), nobody);
        ServiceView view =
                new MemoryRegistry(new MemoryStack(Stack.JRAFT)).naming(self, leases).view();
        clients =
                new ClientConnections(
                        leases, new PushService(view, Clockwork.MACHINE, pushThread, 1 << 20));
        ConnectionBalancer balancer =
                new ConnectionBalancer(clients, self, roster::addresses, nobody);
        port =
                new RpcPort(
                        new ServerRequestHandler(
                                roster, Map.of("key", "secret"), distro, balancer, notices::add));
        port.open(self, RpcPort.FOR_SERVERS);
        caller = new RpcCaller(grpc);
    }

    @AfterEach
    void close() {
        caller.close();
        port.close();
        pushThread.shutdownNow();
    }

    @Test
    void reportsItsLoadAndShedsClientsToAnotherServer() {
        List<Payload> told = new CopyOnWriteArrayList<>();
        StreamObserver<Payload> out =
                new StreamObserver<>() {
                    @Override
                    public void onNext(Payload message) {
                        told.add(message);
                    }

                    @Override
                    public void onError(Throwable failure) {}

                    @Override
                    public void onCompleted() {}
                };
        for (int i = 0; i < 20; i++) {
            clients.open("c" + i, new Subscriber("127.0.0.1", 0, "", ""), out);
        }

        assertThat(
                        json(caller.ask("ServerLoaderInfoRequest", "{}"))
                                .at("/loaderMetrics/sdkConCount")
                                .asString())
                .isEqualTo("20");
        assertThat(reload(20, REAL).path("message").asString()).isEqualTo("ignore");
        assertThat(reload(5, "127.0.0.77:8848").path("errorCode").asInt()).isEqualTo(400);
        assertThat(told).isEmpty();

        assertThat(reload(5, REAL).path("message").asString()).isEqualTo("ok");
        assertThat(told)
                .extracting(Payload::type)
                .containsExactly("ConnectResetRequest", "ConnectResetRequest");
        JsonNode reset = json(told.get(0));
        assertThat(reset.path("serverIp").asString() + ":" + reset.path("serverPort").asString())
                .isEqualTo(REAL);
    }

    private JsonNode reload(int count, String server) {
        return json(
                caller.ask(
                        "ServerReloadRequest",
                        "{\"reloadCount\":" + count + ",\"reloadServer\":\"" + server + "\"}"));
    }

    @Test
    void letsAServerConnectAndKeepsItsStreamOpen() {
        JsonNode check = json(caller.ask("ServerCheckRequest", "{}", Map.of()));
        assertThat(check.path("resultCode").asInt(0)).isEqualTo(200);
        assertThat(check.path("connectionId").asString("")).matches("\\d+_127\\.0\\.0\\.1_\\d+");

        StreamObserver<Payload> out = caller.stream();
        out.onNext(Payload.of("ConnectionSetupRequest", "{\"labels\":{\"source\":\"cluster\"}}"));
        assertThat(
                        json(caller.ask("HealthCheckRequest", "{}", Map.of()))
                                .path("resultCode")
                                .asInt(0))
                .isEqualTo(200);
        assertThat(caller.ended()).isFalse();
        out.onCompleted();
        await().atMost(Duration.ofSeconds(20)).until(caller::ended);
    }

    @Test
    void takesAReportAndAnswersWithItsOwn() {
        String node =
                "{\"node\":{\"ip\":\"127.0.0.1\",\"port\":9,\"state\":\"UP\","
                        + "\"extendInfo\":{\"version\":\"2.4.3\"}},\"requestId\":\"3\"}";

        Payload answer = caller.ask("MemberReportRequest", node, Map.of("key", "secret"));

        assertThat(answer.type()).isEqualTo("MemberReportResponse");
        assertThat(json(answer).path("requestId").asString("")).isEqualTo("3");
        assertThat(json(answer).at("/node/extendInfo/version").asString("")).isEqualTo("2.1.2");
        assertThat(roster.members())
                .filteredOn(member -> member.address().equals(REAL))
                .extracting(MemberInfo::version)
                .containsExactly(Optional.of("2.4.3"));
    }

    @Test
    void sendsAServerToHttpThatCannotProveItselfHere() {
        Payload answer = caller.ask("MemberReportRequest", "{\"node\":{}}", Map.of());

        assertThat(answer.type()).isEqualTo("ErrorResponse");
        assertThat(json(answer).path("errorCode").asInt(0)).isEqualTo(302);
    }

    @Test
    void acknowledgesAChangeOfConfiguration() {
        String config = "{\"dataId\":\"a\",\"group\":\"b\"}";
        assertThat(json(caller.ask("ConfigChangeClusterSyncRequest", config, Map.of())).toString())
                .contains("\"resultCode\":200");
        assertThat(notices).containsExactly(new ChangeNotice("a", "b", "", "", false, "", -1));
    }

    @Test
    void takesAClientOfNacosVerifiesItAndGivesItBack() {
        String client =
                """
                {"clientId":"1_10.0.0.1_5","attributes":{"clientAttributes":{"revision":3}},
                 "namespaces":["public"],"groupNames":["G"],"serviceNames":["orders"],
                 "instancePublishInfos":[{"ip":"10.0.0.1","port":80,"healthy":true,"cluster":"A",
                   "metadataId":"10.0.0.1:80:A","extendDatum":{"k":"v","publishInstanceWeight":2.0}}],
                 "batchInstanceData":{"namespaces":["public"],"groupNames":["G"],"serviceNames":["stock"],
                   "batchInstancePublishInfos":[{"instancePublishInfos":[{"ip":"10.0.0.2","port":1},
                     {"ip":"10.0.0.3","port":1,"extendDatum":{"publishInstanceEnable":false}}]}]}}
                """;
        String verification = "{\"clientId\":\"1_10.0.0.1_5\",\"revision\":3}";
        assertThat(distro("VERIFY", verification).path("resultCode").asInt(0)).isEqualTo(500);

        assertThat(distro("ADD", client).path("resultCode").asInt(0)).isEqualTo(200);

        assertThat(
                        leases.<List<InstanceRecord>>call(
                                table -> table.instances(ServiceKey.of("", "G", "orders"))))
                .singleElement()
                .satisfies(
                        one -> {
                            assertThat(one.weight()).isEqualTo(2);
                            assertThat(one.metadata()).isEqualTo(Map.of("k", "v"));
                        });
        assertThat(
                        leases.<List<InstanceRecord>>call(
                                table -> table.instances(ServiceKey.of("", "G", "stock"))))
                .extracting(InstanceRecord::enabled)
                .containsExactly(true, false);
        assertThat(distro("VERIFY", verification).path("resultCode").asInt(0)).isEqualTo(200);
        assertThat(distro("VERIFY", verification.replace(":3}", ":4}")).path("resultCode").asInt(0))
                .isEqualTo(500);
        String snapshot =
                new String(
                        Base64.getDecoder()
                                .decode(
                                        distro("SNAPSHOT", "")
                                                .at("/distroData/content")
                                                .asString()),
                        UTF_8);
        assertThat(snapshot)
                .contains("\"publishInstanceWeight\":2.0", "\"clientId\":\"1_10.0.0.1_5-1\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|clientId",
                "{\"clientId\":\"c\",\"instancePublishInfos\":[{\"ip\":\"a\",\"port\":1}]}|namespaces[0]",
                "{\"clientId\":\"c\",\"instancePublishInfos\":[{\"port\":\"x\"}]}|instancePublishInfos[0].port",
                "[|distroData.content"
            })
    void aMalformedClientNamesTheFieldAndChangesNothing(String client, String field) {
        JsonNode refused = distro("CHANGE", client);

        assertThat(refused.path("resultCode").asInt(0)).isEqualTo(500);
        assertThat(refused.path("message").asString("")).contains(field);
        assertThat(leases.call(LeaseTable::services)).isEmpty();
    }

    @Test
    void refusesAClientWithMoreValuesThanAnyBatch() {
        String client = "{\"clientId\":\"c\",\"other\":[" + "1,".repeat(1_500_000) + "1]}";

        assertThat(distro("CHANGE", client).path("message").asString("")).contains("malformed");
    }

    private JsonNode distro(String operation, String content) {
        String request =
                "{\"dataOperation\":\"%s\",\"distroData\":{\"content\":\"%s\"}}"
                        .formatted(
                                operation,
                                Base64.getEncoder().encodeToString(content.getBytes(UTF_8)));
        return json(caller.ask("DistroDataRequest", request));
    }

    @Test
    void aReportOfOursCountsAsTakenOnlyWhenThePortSaysSo() {
        String member = "{\"ip\":\"127.0.0.1\",\"port\":9}";
        Duration patience = Duration.ofSeconds(20);
        try (PeerConnections known = new PeerConnections(Map.of("key", "secret"));
                PeerConnections unknown = new PeerConnections(Map.of())) {
            assertThat(known.send(roster.self(), member, patience).join()).isTrue();
            assertThat(unknown.send(roster.self(), member, patience).join()).isFalse();
            port.close();
            await().until(() -> !known.send(roster.self(), member, patience).join());
            port.open(roster.self(), RpcPort.FOR_SERVERS);
            await().until(() -> known.send(roster.self(), member, patience).join());
        }
    }
}

package dev.catamaran.server.grpc;

import static dev.catamaran.server.rpc.RpcCaller.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.auth.NoLogins;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.naming.MemoryRegistry;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.relay.GrpcRelay;
import dev.catamaran.server.relay.Routing;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.rpc.RpcCaller;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Calls the port as clients of 2.x do. */
class ClientPortTest {

    private static final ServiceKey ORDERS = ServiceKey.of("public", "DEFAULT_GROUP", "orders");
    private static final String NAMED =
            "\"namespace\":\"public\",\"groupName\":\"DEFAULT_GROUP\",\"serviceName\":\"orders\"";
    private static final String INSTANCE =
            "\"instance\":{\"ip\":\"10.0.0.1\",\"port\":80,\"weight\":2.5,\"healthy\":true,"
                    + "\"enabled\":true,\"ephemeral\":false,\"metadata\":{\"k\":\"a+b\"}}";

    private final MemoryStack stack = new MemoryStack(Stack.JRAFT);
    private static final String EPHEMERAL =
            INSTANCE.replace("\"ephemeral\":false", "\"ephemeral\":true");

    private final LeaseService leases = LoadedLeases.of("127.0.0.1:1");
    private final NamingService naming = new MemoryRegistry(stack).naming("127.0.0.1:1", leases);
    private final ScheduledExecutorService thread = Clockwork.MACHINE.thread("push");
    private final PushService push =
            new PushService(naming.view(), Clockwork.MACHINE, thread, 1 << 20);
    private final ClientConnections streams = new ClientConnections(leases, push);
    private Optional<String> outOfService = Optional.empty();
    private RpcPort port;
    private RpcCaller client;

    @BeforeEach
    void open() throws IOException {
        int free = RpcCaller.freePort();
        port =
                new RpcPort(
                        new ClientRequestHandler(
                                naming,
                                streams,
                                () -> outOfService,
                                NoLogins.authenticator(),
                                new GrpcRelay(() -> new Routing(List.of(), true, true), null)));
        push.start();
        port.open("127.0.0.1:" + (free - RpcPort.FOR_CLIENTS), RpcPort.FOR_CLIENTS);
        client = new RpcCaller(free);
    }

    @AfterEach
    void close() {
        client.close();
        port.close();
        thread.shutdownNow();
    }

    private StreamObserver<Payload> connect(String setup) {
        assertThat(ask("ServerCheckRequest", "").path("supportAbilityNegotiation").asBoolean(false))
                .isTrue();
        StreamObserver<Payload> out = client.stream();
        out.onNext(Payload.of("ConnectionSetupRequest", "{" + setup + "}"));
        await().until(() -> streams.size() == 1);
        return out;
    }

    private JsonNode ask(String type, String json) {
        return json(client.ask(type, "{" + json + "}"));
    }

    @Test
    void tellsAClientThatItHasToConnectFirst() {
        assertThat(ask("ServiceListRequest", "").path("errorCode").asInt(0)).isEqualTo(301);
        connect("");
        assertThat(ask("HealthCheckRequest", "").path("resultCode").asInt(0)).isEqualTo(200);
    }

    @Test
    void aHealthCheckNeverFailsWithACodeThatGoAndPythonTakeForHealthy() {
        assertThat(ask("HealthCheckRequest", "").path("errorCode").asInt(0)).isEqualTo(503);
        connect("");
        outOfService = Optional.of("it has left");
        assertThat(ask("HealthCheckRequest", "").path("errorCode").asInt(0)).isEqualTo(503);
    }

    @Test
    void saysWhatItCanDoToWhoeverAsks() {
        connect("\"abilityTable\":{}");

        await().until(() -> !client.told().isEmpty());

        assertThat(client.told().element().type()).isEqualTo("SetupAckRequest");
        assertThat(json(client.told().element()).path("abilityTable").toString())
                .isEqualTo("{\"supportPersistentInstanceByGrpc\":true}");
    }

    @Test
    void registersFindsListsAndRemovesAPersistentInstance() {
        connect("");

        JsonNode made =
                ask(
                        "PersistentInstanceRequest",
                        NAMED + ",\"type\":\"registerInstance\"," + INSTANCE);
        assertThat(made.path("type").asString("")).isEqualTo("registerInstance");
        JsonNode found =
                ask("ServiceQueryRequest", NAMED + ",\"cluster\":\"\"").path("serviceInfo");
        assertThat(found.path("name").asString("")).isEqualTo("orders");
        assertThat(found.at("/hosts/0/metadata/k").asString("")).isEqualTo("a+b");
        assertThat(found.at("/hosts/0/weight").asDouble(0)).isEqualTo(2.5);
        assertThat(
                        ask("ServiceListRequest", NAMED + ",\"pageNo\":1,\"pageSize\":10")
                                .path("serviceNames")
                                .toString())
                .isEqualTo("[\"orders\"]");

        ask("InstanceRequest", NAMED + ",\"type\":\"deregisterInstance\"," + INSTANCE);
        assertThat(stack.table().instanceCount()).isZero();
    }

    @Test
    void refusesWhatItDoesNotKeepWithTheReason() {
        connect("");

        assertThat(ask("LockOperationRequest", "").path("errorCode").asInt(0)).isEqualTo(302);

        stack.gate((command, origin) -> new WriteResult.NotNow("an election is on"));
        JsonNode later =
                ask("InstanceRequest", NAMED + ",\"type\":\"registerInstance\"," + INSTANCE);
        assertThat(later.path("message").asString("")).isEqualTo("not now: an election is on");
    }

    @Test
    void tellsWhatBrokeInsteadOfEndingTheCall() {
        connect("");
        stack.gate(
                (command, origin) -> {
                    throw new IllegalStateException("the stack is broken");
                });

        JsonNode broken =
                ask("InstanceRequest", NAMED + ",\"type\":\"registerInstance\"," + INSTANCE);

        assertThat(broken.path("errorCode").asInt(0)).isEqualTo(500);
        assertThat(broken.path("message").asString("")).contains("the stack is broken");
    }

    @Test
    void tellsASubscriberOfEachChangeUntilItHasIt() {
        StreamObserver<Payload> out = connect("");
        ask("SubscribeServiceRequest", NAMED + ",\"subscribe\":true,\"clusters\":\"\"");
        assertThat(client.told()).isEmpty();

        put("10.0.0.1");
        await().until(() -> !client.told().isEmpty());
        JsonNode news = json(client.told().remove());
        assertThat(news.at("/serviceInfo/hosts/0/ip").asString("")).isEqualTo("10.0.0.1");

        out.onNext(
                Payload.of(
                        "NotifySubscriberResponse",
                        "{\"requestId\":\"" + news.path("requestId").asString("") + "\"}"));
        ask("SubscribeServiceRequest", NAMED + ",\"subscribe\":false,\"clusters\":\"\"");
        assertThat(push.size()).isZero();
    }

    @Test
    void aConnectionHoldsOneInstanceOrOneBatchInAService() {
        connect("");

        ask("InstanceRequest", NAMED + ",\"type\":\"registerInstance\"," + EPHEMERAL);
        assertThat(hosts()).containsExactly("10.0.0.1");
        assertThat(stack.table().instanceCount()).isZero();

        JsonNode batch =
                ask(
                        "BatchInstanceRequest",
                        NAMED
                                + ",\"type\":\"batchRegisterInstance\",\"instances\":[{\"ip\":\"10.0.0.2\",\"port\":1},{\"ip\":\"10.0.0.3\",\"port\":1}]");
        assertThat(batch.path("resultCode").asInt(0)).isEqualTo(200);
        assertThat(hosts()).containsExactly("10.0.0.2", "10.0.0.3");

        // as in Nacos, the address that a deregistration names does not matter
        ask("InstanceRequest", NAMED + ",\"type\":\"deregisterInstance\"," + EPHEMERAL);
        assertThat(hosts()).isEmpty();
    }

    @Test
    void theInstancesOfAClosedConnectionLingerForItsRedo() {
        connect("");
        ask("InstanceRequest", NAMED + ",\"type\":\"registerInstance\"," + EPHEMERAL);
        InstanceKey key = new InstanceKey(ORDERS, "10.0.0.1", 80, "");

        client.close();

        await().until(
                        () ->
                                leases.call(table -> table.holders(key)).stream()
                                        .noneMatch(LeaseTable.Held::confirmed));
        assertThat(naming.view().instance(key)).isPresent();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"instance\":{\"port\":1}|instance.ip",
                "\"instance\":{\"ip\":\"10.0.0.1\",\"port\":\"x\"}|instance.port",
                "\"instance\":{\"ip\":\"10.0.0.1\",\"port\":1,\"weight\":[]}|instance.weight",
                "\"instance\":{\"ip\":\"10.0.0.1\",\"port\":1,\"metadata\":7}|instance.metadata",
                "\"instance\":{\"ip\":\"10.0.0.1\",\"port\":1,\"metadata\":{\"a\":\"\\ud83d\"}}|metadata",
                "\"instance\":3|instance"
            })
    void aMalformedRegistrationNamesTheFieldAndChangesNothing(String instance, String field) {
        connect("");

        JsonNode refused =
                ask("InstanceRequest", NAMED + ",\"type\":\"registerInstance\"," + instance);

        assertThat(refused.path("errorCode").asInt(0)).isEqualTo(400);
        assertThat(refused.path("message").asString("")).contains("'" + field + "'");
        assertThat(leases.call(LeaseTable::services)).isEmpty();
    }

    @Test
    void refusesSubscriptionsPastTheLimitsAndKeepsServing() {
        connect("");

        JsonNode tooLong =
                ask(
                        "SubscribeServiceRequest",
                        NAMED + ",\"clusters\":\"" + "c".repeat(2_000) + "\"");
        assertThat(tooLong.path("message").asString("")).contains("'clusters'", "1024");

        String message = "success";
        for (int i = 0; i < 1_000 && message.equals("success"); i++) {
            message =
                    ask(
                                    "SubscribeServiceRequest",
                                    NAMED + ",\"clusters\":\"" + i + "c".repeat(1_000) + "\"")
                            .path("message")
                            .asString("");
        }
        assertThat(message).contains("subscriptions fill this member's limit");
        assertThat(ask("HealthCheckRequest", "").path("resultCode").asInt(0)).isEqualTo(200);
    }

    private List<String> hosts() {
        return ask("ServiceQueryRequest", NAMED)
                .at("/serviceInfo/hosts")
                .valueStream()
                .map(host -> host.path("ip").asString())
                .toList();
    }

    private void put(String ip) {
        stack.put(
                new RegistryCommand.PutInstance(
                        InstanceRecord.persistent(
                                new InstanceKey(ORDERS, ip, 80, "DEFAULT"), 1, true, Map.of())));
    }

    @Test
    void forgetsAClientThatHasGone() {
        connect("");
        client.close();
        await().until(() -> streams.size() == 0);
    }

    @Test
    void sendsClientsAwayWhileItIsOutOfServiceAndSaysWhy() {
        outOfService = Optional.of("it has left");
        JsonNode refused = ask("ServerCheckRequest", "");
        assertThat(refused.path("errorCode").asInt(0)).isEqualTo(300);
        assertThat(refused.path("message").asString("")).isEqualTo("not now: it has left");
    }

    @ParameterizedTest
    @CsvSource({"BatchInstanceRequest, 800000", "InstanceRequest, 30000"})
    void refusesAMessageWithTooManyValues(String type, int objects) {
        String json = NAMED + ",\"instances\":[" + "{},".repeat(objects) + "{}]";
        assertThat(ask(type, json).path("errorCode").asInt(0)).isEqualTo(301);
        connect("");

        JsonNode refused = ask(type, json);

        assertThat(refused.path("errorCode").asInt(0)).isEqualTo(400);
        assertThat(refused.path("message").asString("")).contains("too many values");
    }

    @Test
    void readsTheLargestBatchThatAConnectionMayHold() {
        String labels =
                IntStream.range(0, 15).mapToObj(i -> "\"k" + i + "\":\"v\"").collect(joining(","));
        String fields =
                IntStream.range(0, 13).mapToObj(i -> "\"f" + i + "\":1,").collect(joining());
        String instance = "{" + fields + "\"metadata\":{" + labels + "}}";
        String batch = "{\"instances\":[" + (instance + ",").repeat(19_999) + instance + "]}";

        assertThat(Replies.readBatch(batch.getBytes(UTF_8)).orElseThrow().path("instances").size())
                .isEqualTo(20_000);
    }

    @Test
    void refusesAnEnvelopeWithTooManyHeaders() {
        Map<String, String> headers =
                IntStream.range(0, 2_000).boxed().collect(toMap(i -> "h" + i, i -> ""));

        assertThatThrownBy(
                        () ->
                                Payload.FORM.parse(
                                        Payload.FORM.stream(
                                                new Payload("x", headers, new byte[0]))))
                .hasMessageContaining("headers");
    }

    /** The Go SDK up to 2.2.4 reads only success; the Rust SDK drops a request without headers. */
    @Test
    void repliesAndRequestsHaveTheFieldsThatOtherSdksNeed() {
        connect("\"abilityTable\":{}");

        JsonNode subscribed = ask("SubscribeServiceRequest", NAMED);
        JsonNode refused = ask("InstanceRequest", NAMED + ",\"type\":\"other\"," + INSTANCE);
        put("127.0.0.9");
        await().until(() -> client.told().size() == 2);
        streams.all().get(0).reset();
        await().until(() -> client.told().size() == 3);

        assertThat(subscribed.path("success")).hasToString("true");
        assertThat(subscribed.path("message").asString("")).isEqualTo("success");
        assertThat(subscribed.at("/serviceInfo/valid")).hasToString("true");
        assertThat(refused.path("success")).hasToString("false");
        assertThat(refused.path("resultCode").asInt(0)).isEqualTo(400);
        assertThat(client.told())
                .allSatisfy(request -> assertThat(json(request).path("headers")).hasToString("{}"));
    }
}

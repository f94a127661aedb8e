package dev.catamaran.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.auth.NoLogins;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.grpc.ClientRequestHandler;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.naming.MemoryRegistry;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.relay.GrpcRelay;
import dev.catamaran.server.relay.Routing;
import dev.catamaran.server.rpc.Desk;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.time.Clockwork;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import tools.jackson.databind.JsonNode;

/** The gRPC envelope and the JSON of clients' messages are read or refused, whatever comes. */
class GrpcFuzzTest {
    private static final String SELF = "127.0.0.1:1";
    private static final Desk.Caller CALLER = new Desk.Caller("1_127.0.0.9_4000", "127.0.0.9");
    private static final String SETUP =
            """
            {"clientVersion":"Nacos-Java-Client:v2.5.1","labels":{"module":"naming","AppName":"a"},
             "abilityTable":{},"requestId":"1"}\
            """;
    private static final String INSTANCE =
            """
            {"ip":"127.0.0.9","port":80,"weight":2.5,"healthy":true,"enabled":true,"ephemeral":true,
             "clusterName":"C","instanceId":"i","metadata":{"k":"v","preserved.heart.beat.timeout":"15000"}}\
            """;
    private static final List<Payload> REQUESTS =
            List.of(
                    request(
                            "InstanceRequest",
                            "\"type\":\"registerInstance\",\"instance\":" + INSTANCE),
                    request(
                            "PersistentInstanceRequest",
                            "\"type\":\"registerInstance\",\"instance\":" + INSTANCE),
                    request(
                            "BatchInstanceRequest",
                            "\"type\":\"batchRegisterInstance\",\"instances\":[" + INSTANCE + "]"),
                    request("ServiceQueryRequest", "\"cluster\":\"C\",\"healthyOnly\":false"),
                    request("ServiceListRequest", "\"pageNo\":1,\"pageSize\":10"),
                    request("SubscribeServiceRequest", "\"clusters\":\"C\",\"subscribe\":true"),
                    request(
                            "InstanceRequest",
                            "\"type\":\"deregisterInstance\",\"instance\":" + INSTANCE),
                    request("HealthCheckRequest", "\"module\":\"internal\""),
                    request("ServerCheckRequest", "\"module\":\"internal\""));

    private static Payload request(String type, String fields) {
        return Payload.of(
                type,
                "{\"requestId\":\"1\",\"namespace\":\"public\",\"groupName\":\"G\",\"serviceName\":\"s\","
                        + fields
                        + "}");
    }

    @Property(seed = "1", shrinking = ShrinkingMode.OFF)
    void anEnvelopeIsReadOrRefusedAsAnInvalidArgument(@ForAll long seed) throws IOException {
        Payload valid =
                new Payload(
                        "InstanceRequest",
                        Map.of("accessToken", "t"),
                        "{}".getBytes(UTF_8),
                        "127.0.0.9");
        Mutator mutator = new Mutator(seed);
        byte[] input = Payload.FORM.stream(valid).readAllBytes();
        for (int round = 0; round < 3; round++) {
            input = mutator.bytes(input);
            ByteArrayInputStream stream = new ByteArrayInputStream(input);
            Mutator.check(
                    input,
                    () -> {
                        try {
                            Payload.FORM.parse(stream);
                        } catch (StatusRuntimeException refusal) {
                            assertThat(refusal.getStatus().getCode())
                                    .isEqualTo(Status.Code.INVALID_ARGUMENT);
                        }
                    });
        }
    }

    @Property(seed = "1", shrinking = ShrinkingMode.OFF)
    void aRequestIsAnsweredOrRefusedWith400(@ForAll long seed) {
        ScheduledExecutorService thread = Clockwork.MACHINE.thread("push");
        try {
            Desk desk = desk(thread);
            Mutator mutator = new Mutator(seed);
            for (String type : List.of("ConnectionSetupRequest", "NotifySubscriberResponse")) {
                byte[] input = mutator.json(SETUP);
                Mutator.check(
                        input,
                        () ->
                                desk.heard(
                                        new Payload(type, Map.of(), input),
                                        CALLER,
                                        new Discarding()));
            }
            for (Payload valid : REQUESTS) {
                byte[] input = mutator.json(new String(valid.json(), UTF_8));
                Mutator.check(
                        input,
                        () -> assertAnswered(desk, new Payload(valid.type(), Map.of(), input)));
            }
        } finally {
            thread.shutdownNow();
        }
    }

    private static void assertAnswered(Desk desk, Payload request) {
        JsonNode reply = Replies.read(desk.answer(request, CALLER).join().json());
        assertThat(reply.path("resultCode").asInt()).as("%s", reply).isIn(200, Replies.ILLEGAL);
    }

    @Example
    void theUndamagedRequestsSucceed() {
        ScheduledExecutorService thread = Clockwork.MACHINE.thread("push");
        try {
            Desk desk = desk(thread);
            desk.heard(Payload.of("ConnectionSetupRequest", SETUP), CALLER, new Discarding());
            assertThat(REQUESTS).allMatch(valid -> Replies.isOk(desk.answer(valid, CALLER).join()));
        } finally {
            thread.shutdownNow();
        }
    }

    private static Desk desk(ScheduledExecutorService thread) {
        LeaseService leases = LoadedLeases.of(SELF);
        NamingService naming =
                new MemoryRegistry(new MemoryStack(Stack.JRAFT)).naming(SELF, leases);
        PushService push = new PushService(naming.view(), Clockwork.MACHINE, thread, 1 << 20);
        return new ClientRequestHandler(
                naming,
                new ClientConnections(leases, push),
                Optional::empty,
                NoLogins.authenticator(),
                new GrpcRelay(() -> new Routing(List.of(), true, true), null));
    }

    private static final class Discarding implements StreamObserver<Payload> {
        @Override
        public void onNext(Payload message) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}

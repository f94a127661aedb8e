package dev.catamaran.server.lease.distro;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member sends to the Nacos server that owns an instance. */
class OwnerForwarderTest {
    private static final String SELF = "127.0.0.1:1";
    private static final InstanceKey KEY =
            new InstanceKey(ServiceKey.of("", "", "orders"), "127.0.0.9", 80, "");

    private final LeaseService leases = LoadedLeases.of(SELF);
    private final List<String> requests = new ArrayList<>();
    private MemberResponse response = new MemberResponse(200, "ok".getBytes(UTF_8));

    private Topology topology = new Topology(SELF, List.of());

    private static Topology.Server server(String address, Dialect dialect) {
        return new Topology.Server(address, dialect, true, false, true, false);
    }

    /** This member and a Nacos 1.x server, in the order that gives the instance to one of them. */
    private static Topology ownedBy(Dialect owner) {
        return Stream.of("127.0.0.0:1", "127.0.0.2:1")
                .map(
                        nacos ->
                                new Topology(
                                        SELF,
                                        List.of(
                                                server(SELF, Dialect.CATAMARAN),
                                                server(nacos, Dialect.HTTP))))
                .filter(one -> one.owner(KEY.service()).dialect() == owner)
                .findAny()
                .orElseThrow();
    }

    private OwnerForwarder forwarder(Dialect dialect) {
        topology = new Topology(SELF, List.of(server("127.0.0.2:1", dialect)));
        return new OwnerForwarder(
                leases,
                () -> topology,
                (method, address, path, type, body, timeout) -> {
                    requests.add(method + " " + path + " | " + new String(body, UTF_8));
                    return CompletableFuture.completedFuture(response);
                });
    }

    private static InstanceRecord instance(String label) {
        return new InstanceRecord(
                KEY,
                3,
                false,
                true,
                true,
                new TreeMap<>(Map.of("k", label)),
                "",
                LegacyExtras.NONE);
    }

    /** Nacos 1.x consumes the body of a POST before it reads the parameters, and takes defaults. */
    @ParameterizedTest
    @CsvSource({
        "HTTP, 1, POST.*enabled=false.* \\| ",
        "HTTP, 9000, PUT.* \\| .*enabled=false.*",
        "GRPC, 9000, POST.* \\| .*enabled=false.*"
    })
    void sendsTheFieldsWhereTheOwnerReadsThem(Dialect dialect, int length, String form) {
        forwarder(dialect).register(instance("v".repeat(length))).join();

        assertThat(requests).singleElement().asString().matches(form + " ?");
    }

    @ParameterizedTest
    @CsvSource({"register, POST", "edit, POST", "deregister, DELETE", "withdraw, DELETE"})
    void aWriteReachesANacosServerThatInheritsTheServiceAMomentLater(String write, String method) {
        OwnerForwarder forwarder = forwarder(Dialect.HTTP);
        topology = ownedBy(Dialect.CATAMARAN);
        if (write.equals("withdraw")) {
            leases.run(table -> table.connected("c"));
            leases.call(table -> table.publish("c", KEY.service(), List.of(instance("v"))));
        } else {
            leases.run(table -> table.register(instance("v")));
        }
        forwarder.tick();

        switch (write) {
            case "register" -> forwarder.register(instance("w")).join();
            case "edit" -> forwarder.edited(KEY);
            case "deregister" -> forwarder.deregister(KEY).join();
            default -> leases.run(table -> table.withdraw("c", KEY));
        }
        forwarder.tick();
        assertThat(requests).isEmpty();
        assertThat(forwarder.isFlushed()).isTrue();
        topology = ownedBy(Dialect.HTTP);
        forwarder.tick();

        assertThat(requests).singleElement().asString().startsWith(method);
    }

    @Test
    void anInstanceThatTheOwnerRefusesIsNotRegistered() {
        response = new MemberResponse(400, "caused: too much metadata;".getBytes(UTF_8));

        assertThat(forwarder(Dialect.GRPC).register(instance("v")).join())
                .contains("caused: too much metadata;");
        assertThat(leases.call(LeaseTable::size)).isZero();
    }

    @Test
    void aWriteThatTheOwnerDoesNotTakeCountsAndIsRepeated() {
        OwnerForwarder forwarder = forwarder(Dialect.HTTP);
        response =
                new MemberResponse(
                        400, "receive invalid redirect request from peer".getBytes(UTF_8));
        assertThat(forwarder.register(instance("v")).join()).isEmpty();
        assertThat(leases.call(LeaseTable::size)).isEqualTo(1);

        response = new MemberResponse(200, "ok".getBytes(UTF_8));
        forwarder.tick();

        assertThat(requests).hasSize(2).containsOnly(requests.get(0));
        assertThat(forwarder.isFlushed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    200 | {"clientBeatInterval":5000,"code":10200}  | true
                    200 | {"clientBeatInterval":10200,"code":20404} | false
                    500 | caused: service not found: orders-10200;  | false
                    """)
    void aHeartbeatOfAnUnknownInstanceCountsOnlyByTheOwnersCode(
            int status, String body, boolean known) {
        response = new MemberResponse(status, body.getBytes(UTF_8));

        assertThat(forwarder(Dialect.HTTP).beat(KEY).join()).isEqualTo(known);
    }
}

package dev.catamaran.server.lease.distro;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.lease.distro.DistroMessage.Operation;
import dev.catamaran.server.rpc.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member tells a Nacos 2.x server of deregistrations while ownership moves. */
class GrpcDistroExporterTest {
    private static final String SELF = "127.0.0.1:1";
    private static final String OTHER = "127.0.0.1:3";

    private final LeaseService leases = LoadedLeases.of(SELF);
    private final TopologyWatch topology = LoadedLeases.joinedByNacos2(SELF, leases);
    private final GrpcDistroImporter importer =
            new GrpcDistroImporter(leases, topology, this::request);
    private final InstanceKey key =
            keys().filter(one -> !topology.get().owner(one.address()).isNacos())
                    .findFirst()
                    .orElseThrow();
    private final List<Operation> sent = new ArrayList<>();

    /** The member doubts this removal, but must not undo it: it may be a deregistration. */
    private void nacosListsTheInstanceAndThenLeavesItOut() {
        report(List.of(instance(key)));
        assertThat(snapshot()).hasSize(1);
        report(List.of());
        assertThat(leases.call(LeaseTable::size)).isEqualTo(1);
    }

    @Test
    void aStartingServerIsNotGivenAnInstanceThatNacosRemoved() {
        nacosListsTheInstanceAndThenLeavesItOut();

        assertThat(snapshot()).isEmpty();
    }

    @Test
    void anInstanceThatNacosRemovedIsSentOnlyAfterAHeartbeat() {
        nacosListsTheInstanceAndThenLeavesItOut();
        new GrpcDistroExporter(leases, topology, this::request, Runnable::run).tick();
        assertThat(sent).isEmpty();

        leases.run(
                table -> {
                    table.advance(leases.nowMs() + 1_000, System.currentTimeMillis() + 1_000);
                    table.beat(key, false);
                });

        new GrpcDistroExporter(leases, topology, this::request, Runnable::run).tick();
        assertThat(sent).containsExactly(Operation.CHANGE);
    }

    @Test
    void aDeregistrationIsWithdrawnWhenTheMemberThatShouldHaveDoneSoIsGone() {
        AtomicReference<Topology> now = new AtomicReference<>(withOtherMember(true));
        InstanceKey ofOther =
                keys().filter(one -> now.get().owner(one.address()).address().equals(OTHER))
                        .filter(one -> withOtherMember(false).owner(one.address()).isNacos())
                        .findFirst()
                        .orElseThrow();
        GrpcDistroExporter exporter =
                new GrpcDistroExporter(leases, now::get, this::request, Runnable::run);
        exporter.tick();
        leases.run(table -> table.register(instance(ofOther)));
        leases.run(table -> table.deregister(ofOther));
        exporter.tick();
        assertThat(sent).isEmpty();

        now.set(withOtherMember(false));
        exporter.tick();

        assertThat(sent).containsExactly(Operation.DELETE);
    }

    /** The joining server has loaded its snapshot before, and would list the instance again. */
    @ParameterizedTest
    @ValueSource(strings = {SELF, "127.0.0.1:2"})
    void aDeregistrationIsWithdrawnOnceNacosHasJoinedWhoeverOwnsTheAddress(String nextOwner) {
        Topology joined = withOtherMember(true);
        AtomicReference<Topology> now = new AtomicReference<>(withNacosAway(joined));
        InstanceKey moving =
                keys().filter(one -> now.get().owner(one.address()).address().equals(OTHER))
                        .filter(one -> joined.owner(one.address()).address().equals(nextOwner))
                        .findFirst()
                        .orElseThrow();
        GrpcDistroExporter exporter =
                new GrpcDistroExporter(leases, now::get, this::request, Runnable::run);
        leases.run(table -> table.register(instance(moving)));
        leases.run(table -> table.deregister(moving));

        now.set(joined);
        exporter.tick();

        assertThat(sent).containsExactly(Operation.DELETE);
    }

    private static Topology withNacosAway(Topology all) {
        return new Topology(
                SELF,
                all.servers().stream()
                        .map(
                                one ->
                                        new Topology.Server(
                                                one.address(),
                                                one.dialect(),
                                                !one.isNacos(),
                                                false,
                                                true,
                                                false))
                        .toList());
    }

    private Topology withOtherMember(boolean present) {
        List<Topology.Server> servers = new ArrayList<>(topology.get().servers());
        servers.add(
                new Topology.Server(
                        OTHER, Topology.Dialect.CATAMARAN, present, false, true, false));
        return new Topology(SELF, servers);
    }

    private static Stream<InstanceKey> keys() {
        return IntStream.range(80, 100)
                .mapToObj(
                        port ->
                                new InstanceKey(
                                        ServiceKey.of("", "", "orders"), "127.0.0.9", port, ""));
    }

    private static InstanceRecord instance(InstanceKey key) {
        return new InstanceRecord(key, 1, true, true, true, new TreeMap<>(), "", LegacyExtras.NONE);
    }

    private void report(List<InstanceRecord> instances) {
        String client = ClientIds.beating(key);
        answer(DistroMessage.of(Operation.CHANGE, client, ClientData.single(client, instances)));
    }

    private List<ClientData> snapshot() {
        Payload response = answer(new DistroMessage(Operation.SNAPSHOT, null));
        return DistroMessage.read(response.json(), DistroMessage.class, "response")
                .content(DistroMessage.Snapshot.class)
                .clientSyncDataList();
    }

    private Payload answer(DistroMessage request) {
        return importer.answer(DistroMessage.JSON.writeValueAsBytes(request), "connection");
    }

    private CompletableFuture<Payload> request(
            String address, String type, String json, Duration timeout) {
        sent.add(
                DistroMessage.read(json.getBytes(UTF_8), DistroMessage.class, type)
                        .dataOperation());
        return new CompletableFuture<>();
    }
}

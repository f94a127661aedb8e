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
import dev.catamaran.server.rpc.Replies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** What a member tells a Nacos 2.x server of deregistrations while ownership moves. */
class GrpcDistroExporterTest {
    private static final String SELF = "127.0.0.1:1";
    private static final String OTHER = "127.0.0.1:3";

    private final ManualClock clock = new ManualClock();
    private final LeaseService leases = LoadedLeases.of(SELF, clock);
    private final TopologyWatch topology = LoadedLeases.joinedByNacos2(SELF, leases);
    private final GrpcDistroImporter importer =
            new GrpcDistroImporter(leases, topology, this::request);
    private final InstanceKey key =
            keys().filter(one -> !topology.get().owner(one.address()).isNacos())
                    .findFirst()
                    .orElseThrow();
    private final List<Operation> sent = new ArrayList<>();

    /** Null while the server does not know the client. */
    private @Nullable List<InstanceRecord> atNacos;

    /** Calls of this kind time out. */
    private @Nullable Operation failing;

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

        new GrpcDistroExporter(leases, topology, this::nacos, Runnable::run).tick();
        assertThat(atNacos).containsExactly(instance(key));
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

    @ParameterizedTest
    @ValueSource(strings = {SELF, "127.0.0.1:2"})
    void aMovingAddressKeepsADeregistrationThatNacosHasNotReportedYet(String nextOwner) {
        InstanceRecord kept = registerFor(nextOwner, "orders");
        registerFor(nextOwner, "billing");
        atNacos = List.of(kept);

        new GrpcDistroExporter(leases, topology, this::nacos, Runnable::run).tick();

        assertThat(atNacos).containsExactly(kept);
        assertThat(sent).containsExactly(Operation.QUERY, Operation.VERIFY);
    }

    @ParameterizedTest
    @ValueSource(strings = {SELF, "127.0.0.1:2"})
    void aMovingAddressIsSentToAServerThatLacksIt(String nextOwner) {
        InstanceRecord instance = registerFor(nextOwner, "orders");

        new GrpcDistroExporter(leases, topology, this::nacos, Runnable::run).tick();

        assertThat(atNacos).containsExactly(instance);
    }

    @ParameterizedTest
    @ValueSource(strings = {SELF, "127.0.0.1:2"})
    void aMovingAddressCorrectsAnOutdatedCopy(String nextOwner) {
        InstanceRecord instance = registerFor(nextOwner, "orders");
        atNacos = List.of(instance.withHealthy(false));

        new GrpcDistroExporter(leases, topology, this::nacos, Runnable::run).tick();

        assertThat(atNacos).containsExactly(instance);
    }

    @Test
    void aNewRegistrationIsSentAtOnceToAServerThatHasItsEmptyClient() {
        atNacos = List.of();
        GrpcDistroExporter exporter =
                new GrpcDistroExporter(leases, topology, this::nacos, Runnable::run);
        exporter.tick();

        InstanceRecord instance = registerFor(SELF, "orders");
        exporter.tick();

        assertThat(atNacos).containsExactly(instance);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUERY", "VERIFY", "CHANGE"})
    void aRetryKeepsAnUnreportedDeregistration(Operation failed) {
        InstanceRecord kept = registerFor(SELF, "orders");
        registerFor(SELF, "billing");
        atNacos = List.of(kept.withHealthy(failed != Operation.CHANGE));
        GrpcDistroExporter exporter = exporter();
        failing = failed;
        exporter.tick();
        assertThat(sent).endsWith(failed);

        failing = null;
        clock.advance(3_000);
        exporter.tick();

        assertThat(atNacos).containsExactly(kept);
        assertThat(exporter.isFlushed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeregistrationAtTheMemberKeepsAnUnreportedOne(boolean reconciledBefore) {
        InstanceRecord kept = registerFor(SELF, "orders");
        InstanceRecord removed = registerFor(SELF, "stock");
        registerFor(SELF, "billing");
        atNacos = List.of(kept, removed);
        GrpcDistroExporter exporter = exporter();
        if (reconciledBefore) {
            exporter.tick();
        }

        leases.run(table -> table.deregister(removed.key()));
        exporter.tick();

        assertThat(atNacos).containsExactly(kept);
    }

    @Test
    void aVerificationAddsAMissingInstanceOnlyAfterNacosHadTimeToReport() {
        InstanceRecord kept = registerFor(SELF, "orders");
        InstanceRecord missing = registerFor(SELF, "billing");
        atNacos = List.of(kept);
        GrpcDistroExporter exporter = exporter();
        failing = Operation.QUERY;
        exporter.tick();
        failing = null;
        clock.advance(4_800);
        exporter.tick();

        clock.advance(200);
        exporter.tick();
        assertThat(atNacos).containsExactly(kept);

        clock.advance(5_000);
        exporter.tick();
        assertThat(atNacos).containsExactlyInAnyOrder(kept, missing);
    }

    @Test
    void aNewRegistrationAtAnAddressThatHasJustMovedIsSentAtOnce() {
        InstanceRecord first = registerFor(SELF, "orders");
        GrpcDistroExporter exporter = exporter();
        exporter.tick();

        InstanceRecord second = registerFor(SELF, "billing");
        exporter.tick();

        assertThat(atNacos).containsExactlyInAnyOrder(first, second);
    }

    private GrpcDistroExporter exporter() {
        return new GrpcDistroExporter(leases, topology, this::nacos, Runnable::run);
    }

    /** Registers an instance at the first address that hashes to this owner. */
    private InstanceRecord registerFor(String owner, String service) {
        InstanceKey address =
                keys().filter(one -> topology.get().owner(one.address()).address().equals(owner))
                        .findFirst()
                        .orElseThrow();
        InstanceRecord instance =
                instance(
                        new InstanceKey(
                                ServiceKey.of("", "", service), address.ip(), address.port(), ""));
        leases.run(table -> table.register(instance));
        return instance;
    }

    /** Answers as a Nacos server whose only client is {@link #atNacos}. */
    private CompletableFuture<Payload> nacos(
            String address, String type, String json, Duration timeout) {
        DistroMessage request = DistroMessage.read(json.getBytes(UTF_8), DistroMessage.class, type);
        sent.add(request.dataOperation());
        if (request.dataOperation() == failing) {
            return CompletableFuture.failedFuture(new TimeoutException());
        }
        ObjectNode response = Replies.ok(DistroMessage.JSON.missingNode());
        if (request.dataOperation() == Operation.CHANGE
                || request.dataOperation() == Operation.ADD) {
            atNacos = request.content(ClientData.class).instances();
        } else if (request.dataOperation() == Operation.VERIFY) {
            long revision = request.content(DistroMessage.Verification.class).revision();
            if (atNacos == null
                    || revision != ClientData.single(request.key(), atNacos).revision()) {
                response.put("resultCode", Replies.FAILED);
            }
        } else if (request.dataOperation() == Operation.QUERY && atNacos != null) {
            ClientData client = ClientData.single(request.key(), atNacos);
            response.putObject("distroData")
                    .put("content", DistroMessage.JSON.writeValueAsBytes(client));
        }
        return CompletableFuture.completedFuture(Replies.say("DistroDataResponse", response));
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

package dev.catamaran.server.lease.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.LeaseBatch;
import dev.catamaran.server.lease.LeaseFile;
import dev.catamaran.server.lease.LeaseLimits;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseReplicator;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LeaseTransport;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.lease.distro.GrpcDistroExporter;
import dev.catamaran.server.lease.distro.GrpcDistroImporter;
import dev.catamaran.server.lease.distro.HttpDistroExporter;
import dev.catamaran.server.lease.distro.HttpDistroImporter;
import dev.catamaran.server.lease.distro.OwnerForwarder;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The production lease classes of one member, wired to the simulated clock and network. */
final class SimLeaseMember extends SimServer implements Clockwork {
    final LeaseService leases;
    final OwnerForwarder forwarder;
    long wallOffsetMs;
    boolean draining;
    boolean checksEnabled = true;

    /** How long it takes to read another member's table, as on a cold JVM. */
    long loadDelayMs;

    private final LeaseReplicator replicator;
    private final HttpDistroImporter httpImporter;
    private final HttpDistroExporter httpExporter;
    private final GrpcDistroImporter grpcImporter;
    private final GrpcDistroExporter grpcExporter;
    private final long clockOffsetMs;

    SimLeaseMember(SimWorld world, String address, Path home, boolean replacesNacos) {
        super(world, address, Dialect.CATAMARAN, 2_000);
        clockOffsetMs = world.between(-1_000_000, 1_000_000);
        leases = new LeaseService(address, LeaseLimits.forHeap(1 << 30), this);
        TopologyWatch topology =
                new TopologyWatch(
                        address,
                        () -> new Topology(address, List.copyOf(known.values())),
                        leases::nowMs);
        MemberClient client =
                (method, to, path, type, body, timeout) ->
                        send(to, Request.parse(method, path, body));
        ServerRpc rpc =
                (to, type, json, timeout) ->
                        world.call(
                                this,
                                to,
                                timeout.toMillis(),
                                target ->
                                        CompletableFuture.completedFuture(
                                                target.rpc(this, json.getBytes(UTF_8))));
        ScheduledExecutorService thread = thread("leases");
        replicator = new LeaseReplicator(leases, this::sendBatch, this);
        forwarder = new OwnerForwarder(leases, topology, client);
        httpImporter = new HttpDistroImporter(leases, topology, client);
        httpExporter = new HttpDistroExporter(leases, topology, httpImporter, client, this);
        grpcImporter = new GrpcDistroImporter(leases, topology, rpc);
        grpcExporter = new GrpcDistroExporter(leases, topology, rpc, thread);
        List<LeaseNode.Adapter> adapters =
                List.of(forwarder, httpImporter, httpExporter, grpcImporter, grpcExporter);
        new LeaseNode(
                        leases,
                        replicator,
                        topology,
                        adapters,
                        new LeaseFile(home, replacesNacos),
                        () -> checksEnabled,
                        thread)
                .start();
    }

    private CompletableFuture<LeaseBatch.Reply> sendBatch(String to, LeaseBatch batch) {
        LeaseBatch sent =
                !world.dropRenewals
                        ? batch
                        : new LeaseBatch(
                                batch.sender(),
                                batch.clock(),
                                batch.wallMs(),
                                batch.leases(),
                                List.of(),
                                batch.overrides(),
                                batch.unconfirmed(),
                                List.of(),
                                batch.fetchFrom());
        return world.<LeaseBatch.Reply>call(
                        this,
                        to,
                        3_000,
                        target ->
                                target instanceof SimLeaseMember member
                                        ? CompletableFuture.completedFuture(
                                                member.replicator.receive(sent))
                                        : CompletableFuture.failedFuture(
                                                new ConnectException("no such route")))
                .thenCompose(reply -> read(batch, reply))
                .exceptionallyCompose(
                        failure ->
                                CompletableFuture.failedFuture(
                                        MemberClient.isPortClosed(failure)
                                                ? new LeaseTransport.AbsentException(to)
                                                : failure));
    }

    private CompletableFuture<LeaseBatch.Reply> read(LeaseBatch batch, LeaseBatch.Reply reply) {
        if (loadDelayMs == 0 || batch.fetchFrom() == LeaseBatch.NO_FETCH) {
            return CompletableFuture.completedFuture(reply);
        }
        CompletableFuture<LeaseBatch.Reply> read = new CompletableFuture<>();
        later(loadDelayMs, () -> read.complete(reply));
        return read;
    }

    @Override
    CompletableFuture<MemberResponse> http(Request request) {
        boolean loading = leases.status() == LeaseService.Status.LOADING;
        String route = request.method() + " " + request.path().substring("/nacos/v1/ns/".length());
        return switch (route) {
            case "POST instance" ->
                    forwarder.register(request.instance()).thenCompose(done -> answer(200, "ok"));
            case "DELETE instance" ->
                    forwarder
                            .deregister(request.instance().key())
                            .thenCompose(done -> answer(200, "ok"));
            case "PUT instance/beat" ->
                    loading
                            ? answer(503, "")
                            : forwarder
                                    .beat(request.instance().key())
                                    .thenCompose(SimServer::beatAnswer);
            case "PUT distro/datum" ->
                    answer(httpImporter.receive(request.body()) > 0 ? 200 : 400, "ok");
            case "PUT distro/checksum" -> {
                if (!loading) {
                    httpImporter.verify(request.params().get("source"), request.body());
                }
                yield answer(200, "ok");
            }
            default -> throw new AssertionError("no route " + route);
        };
    }

    @Override
    Payload rpc(SimServer from, byte[] json) {
        return grpcImporter.answer(json, connectionOf(from));
    }

    @Override
    void serverGone(SimServer other) {
        grpcImporter.disconnected(connectionOf(other));
    }

    private static String connectionOf(SimServer server) {
        return server.address;
    }

    @Override
    Optional<List<InstanceRecord>> list(ServiceKey service) {
        return leases.isLoaded()
                ? Optional.of(leases.call(table -> table.instances(service)))
                : Optional.empty();
    }

    @Override
    boolean takesConnections() {
        return !draining && leases.status() != LeaseService.Status.LOADING;
    }

    @Override
    void connect(String connection) {
        leases.run(table -> table.connected(connection));
    }

    @Override
    void publish(String connection, InstanceRecord instance) {
        leases.run(table -> table.publish(connection, instance.service(), List.of(instance)));
    }

    @Override
    void withdraw(String connection, InstanceKey key) {
        leases.run(table -> table.withdraw(connection, key));
    }

    @Override
    void disconnect(String connection) {
        leases.run(
                table ->
                        table.disconnected(
                                connection,
                                draining ? LeaseTable.RECONNECT_MS : LeaseTable.LINGER_MS));
    }

    void lastExport() {
        httpExporter.exportAll();
        grpcExporter.withdrawConnections();
    }

    @Override
    public long nanoTime() {
        return (world.now + clockOffsetMs) * 1_000_000;
    }

    @Override
    public long wallMs() {
        return NacosModel.EPOCH_MS + world.now + wallOffsetMs;
    }

    /** Starts no thread: every task is an event of the simulation. */
    @Override
    public ScheduledExecutorService thread(String name) {
        return new ScheduledThreadPoolExecutor(0) {
            @Override
            public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
                later(unit.toMillis(delay), task);
                return null;
            }

            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(
                    Runnable task, long first, long delay, TimeUnit unit) {
                return schedule(() -> repeat(unit.toMillis(delay), task), first, unit);
            }
        };
    }

    @Override
    public <T> T await(CompletableFuture<T> answer, Duration timeout) {
        throw new AssertionError("the lease code never blocks");
    }

    @Override
    public <T> CompletableFuture<T> within(CompletableFuture<T> answer, Duration timeout) {
        throw new AssertionError("the transports set the timeouts");
    }

    @Override
    public void reach(Failpoint point) {}
}

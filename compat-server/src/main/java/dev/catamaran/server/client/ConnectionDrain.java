package dev.catamaran.server.client;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.Topology;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a member's gRPC clients to the other servers before it stops, so that no consumer misses
 * their instances, and tells the other servers everything that they must still hear.
 */
public final class ConnectionDrain {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionDrain.class);

    /** The resets are spread over at most this time, so the other servers are not overrun. */
    private static final long RESETS_MS = 5_000;

    private static final long STEP_MS = 50;
    private static final int RESETS_PER_STEP = 20;

    /** A client registers again within three seconds of connecting. */
    private static final long REDO_MS = 15_000;

    private static final long FLUSH_MS = 3_000;

    private final ClientConnections connections;
    private final LeaseService leases;
    private final Supplier<Topology> topology;
    private final Runnable lastExport;
    private final BooleanSupplier isFlushed;

    /**
     * A drain.
     *
     * @param lastExport has Nacos servers told once more what this member owns
     * @param isFlushed whether all servers have been told everything
     */
    public ConnectionDrain(
            ClientConnections connections,
            LeaseService leases,
            Supplier<Topology> topology,
            Runnable lastExport,
            BooleanSupplier isFlushed) {
        this.connections = connections;
        this.leases = leases;
        this.topology = topology;
        this.lastExport = lastExport;
        this.isFlushed = isFlushed;
    }

    /** Blocks for up to 23 seconds; for a few while all is well, and hardly without clients. */
    public void run() throws InterruptedException {
        connections.refuseNew();
        if (!hasOthers()) {
            return;
        }
        List<ClientConnection> all = connections.all();
        Set<String> ids = all.stream().map(ClientConnection::id).collect(Collectors.toSet());
        List<InstanceKey> held =
                leases.call(
                        table ->
                                ids.stream()
                                        .flatMap(id -> table.heldBy(id).stream())
                                        .map(lease -> lease.instance().key())
                                        .toList());
        if (!all.isEmpty()) {
            LOG.info("draining connections={} instances={}", all.size(), held.size());
            reset(all);
            waitUntil(() -> !hasOthers() || notMoved(held, ids) == 0, REDO_MS);
            LOG.info("drained instances-not-moved={}", notMoved(held, ids));
            ids.forEach(connections::closed);
        }
        lastExport.run();
        waitUntil(isFlushed, FLUSH_MS);
    }

    private boolean hasOthers() {
        return topology.get().servers().stream().filter(Topology.Server::present).count() > 1;
    }

    private static void reset(List<ClientConnection> all) throws InterruptedException {
        long perStep = Math.max(RESETS_PER_STEP, all.size() * STEP_MS / RESETS_MS + 1);
        for (int i = 0; i < all.size(); i++) {
            all.get(i).reset();
            if ((i + 1) % perStep == 0) {
                TimeUnit.MILLISECONDS.sleep(STEP_MS);
            }
        }
    }

    /** The instances that only the drained connections hold. */
    private long notMoved(List<InstanceKey> held, Set<String> drained) {
        return leases.call(
                table ->
                        held.stream()
                                .map(table::holders)
                                .filter(
                                        holders ->
                                                !holders.isEmpty()
                                                        && holders.stream()
                                                                .allMatch(
                                                                        lease ->
                                                                                drained.contains(
                                                                                        lease
                                                                                                .client())))
                                .count());
    }

    private void waitUntil(BooleanSupplier done, long limitMs) throws InterruptedException {
        long deadline = leases.nowMs() + limitMs;
        while (!done.getAsBoolean() && leases.nowMs() < deadline) {
            TimeUnit.MILLISECONDS.sleep(STEP_MS);
        }
    }
}

package dev.catamaran.server.lease;

import dev.catamaran.server.time.Steady;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a member's part in the ephemeral instances: loads the table at the start, then drives the
 * timers, the replication and the Distro adapters from one thread.
 */
public final class LeaseNode {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseNode.class);

    private static final long TICK_MS = 250;

    /** Writes that follow each other this closely share a batch. */
    private static final long FLUSH_GAP_MS = 20;

    /** Three heartbeat intervals, or a client's reconnect and redo. */
    private static final long WARM_UP_MS = 15_000;

    private final LeaseService leases;
    private final LeaseReplicator replicator;
    private final TopologyWatch topology;
    private final List<Adapter> adapters;
    private final LeaseFile file;
    private final BooleanSupplier checksEnabled;
    private final ScheduledExecutorService thread;
    private final AtomicBoolean flushScheduled = new AtomicBoolean();
    private final AtomicBoolean overridesChanged = new AtomicBoolean();
    private volatile long flushedAt = Lease.NEVER;
    private volatile long warmAt;
    private volatile boolean loadWanted;
    private volatile boolean timersStopped;
    private boolean saveFails;

    /** Exchanges ephemeral instances with Nacos servers. */
    public interface Adapter {
        /** Does what is due; called a few times a second once the table is loaded. */
        void tick();

        /** Loads the table from Nacos servers; the result says whether one of them answered. */
        default CompletableFuture<Boolean> load() {
            return CompletableFuture.completedFuture(false);
        }

        /** Reads from Nacos servers what the member that supplied the table had not heard yet. */
        default void catchUp() {}

        /** Whether everything that Nacos servers must hear has been sent. */
        boolean isFlushed();
    }

    /**
     * A node that does nothing before {@link #start}.
     *
     * @param checksEnabled the switch {@code healthCheckEnabled}; no heartbeat expires without it
     * @param thread owned by the caller
     */
    public LeaseNode(
            LeaseService leases,
            LeaseReplicator replicator,
            TopologyWatch topology,
            List<Adapter> adapters,
            LeaseFile file,
            BooleanSupplier checksEnabled,
            ScheduledExecutorService thread) {
        this.leases = leases;
        this.replicator = replicator;
        this.topology = topology;
        this.adapters = List.copyOf(adapters);
        this.file = file;
        this.checksEnabled = checksEnabled;
        this.thread = thread;
    }

    /** Starts once the ports are open, so that no write falls between the load and the batches. */
    public void start() {
        leases.onChange(this::changed);
        loadWanted = true;
        warmAt = leases.nowMs() + WARM_UP_MS;
        thread.scheduleWithFixedDelay(
                Steady.work("lease-tick", this::tick), 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Stops timing out leases, before the ports close. No heartbeat arrives after that, so a slow
     * shutdown would push live instances to their consumers as unhealthy.
     */
    public void stopTimers() {
        timersStopped = true;
    }

    private void changed(LeaseChanges changes) {
        if (changes.overrides()) {
            overridesChanged.set(true);
        }
        if (flushScheduled.compareAndSet(false, true) && !thread.isShutdown()) {
            long delay = Math.max(0, flushedAt + FLUSH_GAP_MS - leases.nowMs());
            thread.schedule(Steady.work("lease-flush", this::flush), delay, TimeUnit.MILLISECONDS);
        }
    }

    private void flush() {
        flushScheduled.set(false);
        flushedAt = leases.nowMs();
        replicator.flush();
    }

    private void tick() {
        topology.refresh();
        Topology now = topology.get();
        replicator.setPeers(now.peers());
        if (loadWanted) {
            loadWanted = false;
            load(now);
        }
        if (leases.status() == LeaseService.Status.WARMING_UP && leases.nowMs() >= warmAt) {
            loaded("clients");
        }
        Set<String> silent = new HashSet<>(replicator.silent());
        silent.addAll(topology.silentServers());
        LeaseTimers.Conditions conditions =
                new LeaseTimers.Conditions(
                        checksEnabled.getAsBoolean(),
                        replicator.heard(),
                        silent,
                        key -> now.nacosOwner(key).isPresent(),
                        topology.serverConnections());
        if (!timersStopped) {
            leases.run(table -> table.sweep(conditions));
        }
        replicator.flush();
        if (leases.isLoaded()) {
            adapters.forEach(Adapter::tick);
            saveIfChanged();
        }
    }

    /** Another member's table is enough. Without one, every server must have answered or failed. */
    private void load(Topology now) {
        boolean lastAttempt = !now.speaks(Topology.Dialect.UNKNOWN) || leases.nowMs() >= warmAt;
        fetchFromMembers(now)
                .thenAccept(
                        fetched -> {
                            if (fetched) {
                                loaded("members");
                                adapters.forEach(Adapter::catchUp);
                            } else if (lastAttempt) {
                                loadFromNacos();
                            } else {
                                loadWanted = true;
                            }
                        });
    }

    /**
     * Completes with the first whole table, so that a stalled member does not hold up the start.
     */
    private CompletableFuture<Boolean> fetchFromMembers(Topology now) {
        List<CompletableFuture<Boolean>> fetches =
                now.peers().stream()
                        .filter(now.present(Topology.Dialect.CATAMARAN)::contains)
                        .map(peer -> replicator.fetch(peer, 0))
                        .toList();
        CompletableFuture<Boolean> first = any(fetches);
        for (CompletableFuture<Boolean> fetch : fetches) {
            fetch.thenAccept(
                    whole -> {
                        if (whole) {
                            first.complete(true);
                        }
                    });
        }
        return first;
    }

    private void loadFromNacos() {
        any(adapters.stream()
                        .map(
                                adapter ->
                                        CompletableFuture.completedFuture(adapter)
                                                .thenCompose(Adapter::load))
                        .toList())
                .thenAccept(
                        answered -> {
                            if (answered) {
                                loaded("nacos");
                            } else {
                                startCold();
                            }
                        });
    }

    /** Waits for all loads; true if one of them succeeded. */
    public static CompletableFuture<Boolean> any(List<CompletableFuture<Boolean>> loads) {
        CompletableFuture<Boolean> any = CompletableFuture.completedFuture(false);
        for (CompletableFuture<Boolean> load : loads) {
            any = any.thenCombine(load.exceptionally(failure -> false), Boolean::logicalOr);
        }
        return any;
    }

    private void startCold() {
        LeaseFile.Saved saved = file.saved();
        leases.run(table -> saved.overrides().forEach(table.exchange()::merge));
        if (saved.hadLeases()) {
            warmAt = leases.nowMs() + WARM_UP_MS;
            leases.setStatus(LeaseService.Status.WARMING_UP);
            LOG.info("leases-warming-up for={}ms because=\"no other server has them\"", WARM_UP_MS);
        } else {
            loaded("none");
        }
    }

    private void loaded(String source) {
        overridesChanged.set(true);
        leases.setStatus(LeaseService.Status.LOADED);
        LOG.info("leases-loaded from={} leases={}", source, leases.call(LeaseTable::size));
    }

    private void saveIfChanged() {
        boolean hasLeases = leases.call(LeaseTable::size) > 0;
        if (overridesChanged.getAndSet(false) || hasLeases != file.saved().hadLeases()) {
            try {
                save();
                saveFails = false;
            } catch (IOException e) {
                overridesChanged.set(true);
                if (!saveFails) {
                    LOG.warn("lease-file-not-saved because=\"{}\"; free the disk", e.toString());
                }
                saveFails = true;
            }
        }
    }

    /** Puts operators' overrides on disk now. */
    public void save() throws IOException {
        file.save(leases);
    }

    /** Whether the other servers have been told everything, so that this member may stop. */
    public boolean isFlushed() {
        return replicator.isFlushed()
                && (!leases.isLoaded() || adapters.stream().allMatch(Adapter::isFlushed));
    }
}

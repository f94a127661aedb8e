package dev.catamaran.tool.bridge.sync;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgeRegistration;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.plan.CopyPlan;
import dev.catamaran.tool.bridge.plan.RemovalHold;
import dev.catamaran.tool.live.RefusedException;
import dev.failsafe.RateLimiter;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running bridge: its threads, and the schedule of its services. Stopping it removes nothing. */
public final class Bridge implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Bridge.class);

    private static final int WORKERS = 8;
    private static final int RENEWERS_PER_CLUSTER = 16;

    /** One for each repeating task, so that a cluster that hangs delays no other task. */
    private static final int TIMERS = 9;

    private static final long TICK_MILLIS = 50;
    private static final long ELECTION_MILLIS = 2_000;
    private static final long DISCOVERY_MILLIS = 10_000;

    /**
     * What a bridge does besides copying instances.
     *
     * @param writesPerSecond limits registrations, removals and published configs
     */
    public record Settings(int writesPerSecond, boolean configs, boolean deleteConfigs) {}

    private final BridgeContext context;
    private final ClusterPair pair;
    private final Settings settings;
    private final Election election;
    private final ChangePoller oldWatcher;
    private final ChangePoller newWatcher;
    private final Map<ServiceKey, BridgedService> services = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timers = Executors.newScheduledThreadPool(TIMERS);
    private final ExecutorService workers = Executors.newFixedThreadPool(WORKERS);
    private final ExecutorService oldRenewers = Executors.newFixedThreadPool(RENEWERS_PER_CLUSTER);
    private final ExecutorService newRenewers = Executors.newFixedThreadPool(RENEWERS_PER_CLUSTER);
    private final CountDownLatch finished = new CountDownLatch(1);
    private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();
    private volatile boolean active;
    private volatile boolean closed;

    /**
     * Starts nothing yet.
     *
     * @param notices takes each event and problem as a sentence, from any thread
     */
    public Bridge(ClusterPair pair, Settings settings, Consumer<String> notices) {
        this.pair = pair;
        this.settings = settings;
        context =
                new BridgeContext(
                        pair,
                        new ProblemLog(
                                text -> {
                                    // stopping interrupts calls, and that is no news
                                    if (!closed) {
                                        notices.accept(text);
                                    }
                                }),
                        RateLimiter.smoothBuilder(settings.writesPerSecond(), Duration.ofSeconds(1))
                                .build());
        election =
                new Election(
                        context,
                        settings.configs()
                                ? BridgeRegistration.Role.SERVICES_AND_CONFIGS
                                : BridgeRegistration.Role.SERVICES);
        oldWatcher = new ChangePoller(context, pair.toOld(), this::changed);
        newWatcher = new ChangePoller(context, pair.toNew(), this::changed);
    }

    /**
     * Reads both clusters once and starts the threads.
     *
     * @throws RefusedException if the clusters cannot be bridged; nothing was written
     */
    public void start() throws IOException {
        checkClusters();
        for (ChangePoller watcher : List.of(oldWatcher, newWatcher)) {
            election.exchange(watcher.cluster());
            repeat(TICK_MILLIS, watcher::pollIfDue);
            repeat(DISCOVERY_MILLIS, watcher::discover);
            repeat(ELECTION_MILLIS, () -> election.exchange(watcher.cluster()));
        }
        if (!election.isActive()) {
            context.notices().say("another bridge is active; this one stands by");
        }
        repeat(TICK_MILLIS, this::tick);
        repeat(DISCOVERY_MILLIS, whileActive(new NamespaceCopier(context)::copy));
        if (settings.configs()) {
            ConfigCopier configs = new ConfigCopier(context, settings.deleteConfigs());
            repeat(TICK_MILLIS, whileActive(configs::copyIfDue));
        }
    }

    /**
     * A cluster that cannot be read is a mistake on a first start. If the other one holds copies,
     * this is a restart, and refusing would let those copies expire.
     */
    private void checkClusters() throws IOException {
        Map<BridgedCluster, String> failures = new LinkedHashMap<>();
        for (ChangePoller watcher : List.of(oldWatcher, newWatcher)) {
            BridgedCluster cluster = watcher.cluster();
            try {
                cluster.connect();
                watcher.discover();
                watcher.poll();
            } catch (IOException e) {
                failures.put(cluster, cluster.explain(e));
            }
        }
        if (failures.isEmpty()) {
            pair.connect();
            context.notices()
                    .say(
                            "bridging %s and %s"
                                    .formatted(
                                            pair.older().member().kind(),
                                            pair.newer().member().kind()));
        } else if (oldWatcher.sawCopies() || newWatcher.sawCopies()) {
            failures.forEach(
                    (cluster, why) ->
                            context.notices()
                                    .once(why + ". Copies of its instances stay", cluster));
        } else {
            throw new RefusedException(String.join("; ", failures.values()));
        }
    }

    private void changed(ServiceKey key) {
        services.compute(
                key,
                (same, known) -> {
                    BridgedService service = known == null ? newService(key) : known;
                    service.changed();
                    return service;
                });
    }

    private BridgedService newService(ServiceKey key) {
        return new BridgedService(
                context,
                key,
                source -> (source.equals(pair.older()) ? oldWatcher : newWatcher).copied(key));
    }

    private void tick() {
        if (election.isFinishing()) {
            active = false;
            finished.countDown();
        }
        if (finished.getCount() == 0) {
            return;
        }
        if (active != election.isActive()) {
            active = !active;
            context.notices().say(active ? "this bridge is active" : "this bridge stands by");
            // what was known before a pause is outdated: adopt all copies anew
            services.replaceAll((key, before) -> newService(key));
        }
        if (active) {
            long now = BridgeContext.now();
            services.forEach((key, service) -> schedule(key, service, now));
        }
    }

    private void schedule(ServiceKey key, BridgedService service, long now) {
        if (service.claim(now)) {
            workers.execute(guarded(service::reconcile));
        } else if (service.isGone(now)) {
            services.computeIfPresent(key, (same, known) -> known.isGone(now) ? null : known);
        }
        for (InstanceCopier copier : service.copiers()) {
            if (copier.leases().claim(now)) {
                boolean atOld = copier.direction().target().equals(pair.older());
                (atOld ? oldRenewers : newRenewers)
                        .execute(guarded(() -> renew(service, copier, atOld)));
            }
        }
    }

    private void renew(BridgedService service, InstanceCopier copier, boolean atOld) {
        if (!copier.leases().renew(context.notices())) {
            service.changed();
        } else if (atOld && oldWatcher.losesHeartbeats()) {
            copier.replicateHeartbeats();
            service.changed();
        }
    }

    private void repeat(long pauseMillis, Runnable task) {
        timers.scheduleWithFixedDelay(guarded(task), 0, pauseMillis, MILLISECONDS);
    }

    private Runnable whileActive(Runnable task) {
        return () -> {
            if (active) {
                task.run();
            }
        };
    }

    /** An exception would silently end a repeating task, and the other services must go on. */
    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                if (!closed && logged.add(e.getClass())) {
                    LOG.error("internal error, please report it", e);
                }
            }
        };
    }

    /** Waits for {@code bridge finish} to ask this bridge to stop; returns whether it has. */
    public boolean awaitFinish(Duration limit) throws InterruptedException {
        return finished.await(limit.toMillis(), MILLISECONDS);
    }

    public BridgeStatus status() {
        return new BridgeStatus(
                active,
                services.size(),
                (int) services.values().stream().filter(BridgedService::hasProblem).count(),
                side(pair.older()),
                side(pair.newer()));
    }

    private BridgeStatus.Side side(BridgedCluster cluster) {
        int copies = 0;
        int held = 0;
        int pending = 0;
        for (BridgedService service : services.values()) {
            for (InstanceCopier copier : service.copiers()) {
                if (copier.direction().target().equals(cluster)) {
                    CopyPlan plan = copier.plan();
                    copies += plan.kept().size();
                    held += plan.held();
                    pending += plan.writes().size();
                }
            }
        }
        RemovalHold hold = cluster.hold();
        return new BridgeStatus.Side(
                hold.isAnswering(), hold.isOn(BridgeContext.now()), copies, held, pending);
    }

    /** Stops all writes, and then tells the other bridges. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        List<ExecutorService> pools = List.of(timers, workers, oldRenewers, newRenewers);
        pools.forEach(ExecutorService::shutdownNow);
        try {
            for (ExecutorService pool : pools) {
                pool.awaitTermination(2, SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        election.leave();
    }
}

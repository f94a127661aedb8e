package dev.catamaran.server.client;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Steady;
import dev.catamaran.server.write.ReadView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds all subscriptions by service, and pushes a service to its subscribers when it changes. */
public final class PushService {
    private static final Logger LOG = LoggerFactory.getLogger(PushService.class);

    /** Changes that follow each other this closely are pushed as one. */
    private static final long MERGE_MS = 100;

    private static final long RETRY_MS = 1_000;

    /** A stack that installs a snapshot does not name every service that it changes. */
    private static final long RECHECK_MS = 10_000;

    private final ServiceView view;
    private final Clockwork clock;
    private final ScheduledExecutorService thread;
    private final long maxBytes;
    private final PushCounts counts = new PushCounts(this::nowMs);
    private final Map<ServiceKey, Set<Subscription>> index = new ConcurrentHashMap<>();
    private final Set<ServiceKey> changed = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final AtomicLong bytes = new AtomicLong();

    /** Subscriptions that wait for an acknowledgement or for their channel. */
    private final Set<Subscription> waiting = ConcurrentHashMap.newKeySet();

    /**
     * A service that pushes nothing before {@link #start}.
     *
     * @param thread owned by the caller
     * @param maxBytes the heap that all subscriptions may take
     */
    public PushService(
            ServiceView view, Clockwork clock, ScheduledExecutorService thread, long maxBytes) {
        this.view = view;
        this.clock = clock;
        this.thread = thread;
        this.maxBytes = maxBytes;
    }

    public void start() {
        view.onChange(this::changed);
        thread.scheduleWithFixedDelay(
                this::changedAll, RECHECK_MS, RECHECK_MS, TimeUnit.MILLISECONDS);
        thread.scheduleWithFixedDelay(
                Steady.work("push-retry", this::retry), RETRY_MS, RETRY_MS, TimeUnit.MILLISECONDS);
    }

    /** Looks at every service that has subscribers, as after a switch of the stack. */
    public void changedAll() {
        index.keySet().forEach(this::changed);
    }

    private void changed(ServiceKey service) {
        if (index.containsKey(service)) {
            changed.add(service);
            if (scheduled.compareAndSet(false, true) && !thread.isShutdown()) {
                thread.schedule(
                        Steady.work("push", this::pushChanged), MERGE_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void pushChanged() {
        scheduled.set(false);
        for (ServiceKey service : List.copyOf(changed)) {
            changed.remove(service);
            update(service, index.getOrDefault(service, Set.of()));
        }
    }

    private void retry() {
        for (Subscription subscription : List.copyOf(waiting)) {
            waiting.remove(subscription);
            if (index.getOrDefault(subscription.service(), Set.of()).contains(subscription)) {
                update(subscription.service(), List.of(subscription));
            }
        }
    }

    private void update(ServiceKey service, Collection<Subscription> subscriptions) {
        ServiceSnapshot snapshot;
        try {
            snapshot = view.snapshot(service);
        } catch (ReadView.NotLoaded | BadRequest notYet) {
            waiting.addAll(subscriptions);
            return;
        }
        LOG.debug("push service={} subscribers={}", service, subscriptions.size());
        for (Subscription subscription : subscriptions) {
            if (subscription.update(snapshot, nowMs(), clock.wallMs(), counts)) {
                waiting.add(subscription);
            }
        }
    }

    /** Adds a subscription; false if this member's limit is reached. */
    boolean add(Subscription subscription) {
        if (bytes.addAndGet(subscription.bytes()) > maxBytes) {
            bytes.addAndGet(-subscription.bytes());
            return false;
        }
        index.compute(
                subscription.service(),
                (service, known) -> {
                    Set<Subscription> all = known == null ? ConcurrentHashMap.newKeySet() : known;
                    all.add(subscription);
                    return all;
                });
        return true;
    }

    /**
     * Notes that a subscriber is answered with a snapshot.
     *
     * @return the time to put in the answer
     */
    long answered(Subscription subscription, ServiceSnapshot snapshot) {
        long lastRefTime = subscription.answered(snapshot, nowMs(), clock.wallMs());
        // the service may have changed between the snapshot and the subscription
        if (!view.snapshot(snapshot.key())
                .hosts(subscription.selection())
                .equals(snapshot.hosts(subscription.selection()))) {
            changed(snapshot.key());
        }
        return lastRefTime;
    }

    /** Notes that a subscriber has polled, and may not use the answer. */
    void polled(Subscription subscription, ServiceSnapshot snapshot) {
        if (subscription.polled(snapshot, nowMs())) {
            changed(snapshot.key());
        }
    }

    void remove(Subscription subscription) {
        subscription.cancel();
        index.computeIfPresent(
                subscription.service(),
                (service, all) -> {
                    if (all.remove(subscription)) {
                        bytes.addAndGet(-subscription.bytes());
                    }
                    return all.isEmpty() ? null : all;
                });
    }

    /** The subscriptions at this member to the services that match. */
    public List<Subscription> subscriptions(Predicate<ServiceKey> wanted) {
        return index.entrySet().stream()
                .filter(service -> wanted.test(service.getKey()))
                .flatMap(service -> service.getValue().stream())
                .toList();
    }

    /** The number of subscriptions at this member. */
    public long size() {
        return index.values().stream().mapToLong(Set::size).sum();
    }

    /** The number of services whose changes have not been pushed yet. */
    public int pending() {
        return changed.size();
    }

    public PushCounts counts() {
        return counts;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
    }
}

package dev.catamaran.server.mirror;

import dev.catamaran.registry.records.ServiceKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Services that changed in the source and are not yet known to be equal in the target, each with
 * the time since when. Bounded by the number of services: changes of one service coalesce.
 */
final class DirtyServices {

    /**
     * Records in the 1.x lists of a slice: some milliseconds of work, which is all that a client
     * may wait behind.
     */
    static final int SLICE = 500;

    /**
     * Time constant of the rate of changes: a second after clients have stopped, little is left.
     */
    private static final double MEMORY_NANOS = 250e6;

    private final Map<ServiceKey, Long> sinceNanos = new LinkedHashMap<>();

    /** Up to when the slices so far have done the work that fell due. */
    private OptionalLong paidNanos = OptionalLong.empty();

    private boolean hurried;
    private double lastPerSecond;
    private long lastNanos;

    /** The next batch does not linger. */
    synchronized void hurry() {
        hurried = true;
    }

    synchronized void add(ServiceKey key, long nowNanos) {
        sinceNanos.putIfAbsent(key, nowNanos);
        lastPerSecond = perSecond(nowNanos) + 1e9 / MEMORY_NANOS;
        lastNanos = nowNanos;
    }

    /** How many changes come in a second, as an exponentially weighted moving average. */
    synchronized double perSecond(long nowNanos) {
        return lastPerSecond * Math.exp(-Math.max(0, nowNanos - lastNanos) / MEMORY_NANOS);
    }

    /** Whether a whole batch is to be copied now: it is full, or hurried. */
    synchronized boolean isUrgent(int batch) {
        return hurried || size() >= batch;
    }

    /**
     * Takes a whole batch if that is urgent. Else the work is spread over the time that changes may
     * linger: it takes, oldest first, the share that has fallen due since the last slice, once that
     * is worth a {@link #SLICE} or the oldest has lingered, and all that are a third overdue.
     *
     * @param work what a service takes of a slice
     */
    synchronized Map<ServiceKey, Long> takeDue(
            int batch, Duration linger, ToIntFunction<ServiceKey> work, long nowNanos) {
        if (isUrgent(batch) || linger.isZero()) {
            hurried = false;
            return take(batch);
        }
        long oldestNanos = oldestNanos(nowNanos);
        long dueNanos = Math.min(oldestNanos, nowNanos - paidNanos.orElse(nowNanos - oldestNanos));
        long all = sinceNanos.keySet().stream().mapToLong(work::applyAsInt).sum();
        double share = (double) all * dueNanos / linger.toNanos();
        if (share < SLICE && oldestNanos < linger.toNanos()) {
            return Map.of();
        }
        Map<ServiceKey, Long> taken = new LinkedHashMap<>();
        long slice = 0;
        for (Map.Entry<ServiceKey, Long> one : sinceNanos.entrySet()) {
            boolean overdue = nowNanos - one.getValue() >= linger.toNanos() * 4 / 3;
            if (overdue || slice < Math.max(SLICE, share)) {
                taken.put(one.getKey(), one.getValue());
                slice += work.applyAsInt(one.getKey());
            }
        }
        sinceNanos.keySet().removeAll(taken.keySet());
        // a service is taken whole; what that is more than was due puts the next slice off
        double ahead = Math.max(0, slice - Math.max(0, share)) / Math.max(1, all);
        paidNanos = OptionalLong.of(nowNanos + (long) (ahead * linger.toNanos()));
        return taken;
    }

    /** Takes up to {@code most} services, oldest first. */
    synchronized Map<ServiceKey, Long> take(int most) {
        Map<ServiceKey, Long> taken = new LinkedHashMap<>();
        for (Map.Entry<ServiceKey, Long> entry : sinceNanos.entrySet()) {
            if (taken.size() == most) {
                break;
            }
            taken.put(entry.getKey(), entry.getValue());
        }
        sinceNanos.keySet().removeAll(taken.keySet());
        return taken;
    }

    /**
     * Puts back what could not be copied, with its age; a newer change does not make it younger.
     */
    synchronized void putBack(ServiceKey key, long changedAtNanos) {
        sinceNanos.merge(key, changedAtNanos, (a, b) -> a - b < 0 ? a : b);
    }

    synchronized void clear() {
        sinceNanos.clear();
    }

    synchronized int size() {
        return sinceNanos.size();
    }

    synchronized Set<ServiceKey> keys() {
        return new LinkedHashSet<>(sinceNanos.keySet());
    }

    /** Age of the oldest in milliseconds; 0 when there is none. */
    synchronized long oldestMs(long nowNanos) {
        return oldestNanos(nowNanos) / 1_000_000;
    }

    private long oldestNanos(long nowNanos) {
        long oldest = 0;
        for (long since : sinceNanos.values()) {
            oldest = Math.max(oldest, nowNanos - since);
        }
        return oldest;
    }
}

package dev.catamaran.server.mirror;

import dev.catamaran.registry.records.ServiceKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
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

    /**
     * Takes a whole batch if that is full or hurried. Else, once the oldest has lingered for so
     * long, a slice, and besides all that are a third overdue because slices do not keep up.
     *
     * @param work what a service takes of a {@link #SLICE}
     */
    synchronized Map<ServiceKey, Long> takeDue(
            int batch, Duration linger, ToIntFunction<ServiceKey> work, long nowNanos) {
        if (hurried || size() >= batch) {
            hurried = false;
            return take(batch);
        }
        if (oldestMs(nowNanos) < linger.toMillis()) {
            return Map.of();
        }
        Map<ServiceKey, Long> taken = new LinkedHashMap<>();
        int room = SLICE;
        for (Map.Entry<ServiceKey, Long> one : sinceNanos.entrySet()) {
            if (room > 0 || nowNanos - one.getValue() >= linger.toNanos() * 4 / 3) {
                taken.put(one.getKey(), one.getValue());
                room -= work.applyAsInt(one.getKey());
            }
        }
        sinceNanos.keySet().removeAll(taken.keySet());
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
        long oldest = 0;
        for (long since : sinceNanos.values()) {
            oldest = Math.max(oldest, nowNanos - since);
        }
        return oldest / 1_000_000;
    }
}

package dev.catamaran.server.stack.jraft;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.v2.InstanceAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Follows single instances through the log, and tells what they would be without certain entries.
 */
final class InstanceWatches {

    private final Map<InstanceAddress, Watch> open = new ConcurrentHashMap<>();

    /**
     * An instance at one index of the log; empty where there is none.
     *
     * @param held by all entries
     * @param meant by those of others than the watcher
     */
    record Seen(Optional<InstanceRecord> held, Optional<InstanceRecord> meant) {

        /** Whether the watcher's entries have changed more than its health. */
        boolean isUndone() {
            return !held.map(one -> one.withHealthy(true))
                    .equals(meant.map(one -> one.withHealthy(true)));
        }
    }

    /** One instance that is followed. */
    static final class Watch {
        private final Set<ByteBuffer> own = new HashSet<>();
        private final Supplier<Optional<InstanceRecord>> now;
        private Seen seen = new Seen(Optional.empty(), Optional.empty());

        private Watch(Supplier<Optional<InstanceRecord>> now) {
            this.now = now;
        }

        synchronized Seen seen() {
            return seen;
        }

        /** An entry with this payload is the watcher's; a payload has its millisecond in it. */
        synchronized void owns(byte[] payload) {
            own.add(ByteBuffer.wrap(payload));
        }

        private synchronized void begin() {
            Optional<InstanceRecord> there = now.get();
            seen = new Seen(there, there);
        }

        private synchronized void loaded() {
            if (!now.get().equals(seen.held())) {
                begin();
            }
        }

        private synchronized void applied(
                byte[] payload, UnaryOperator<Optional<InstanceRecord>> effect) {
            boolean isOwn = own.contains(ByteBuffer.wrap(payload));
            seen =
                    new Seen(
                            effect.apply(seen.held()),
                            isOwn ? seen.meant() : effect.apply(seen.meant()));
        }
    }

    /** Begins with what {@code now} reads; empty while somebody else watches that instance. */
    Optional<Watch> open(InstanceAddress address, Supplier<Optional<InstanceRecord>> now) {
        Watch watch = new Watch(now);
        if (open.putIfAbsent(address, watch) != null) {
            return Optional.empty();
        }
        // only now: an entry may count twice, but none may be missed
        watch.begin();
        return Optional.of(watch);
    }

    void close(InstanceAddress address) {
        open.remove(address);
    }

    /** Called after an entry has had this effect on the registry. */
    void applied(
            InstanceAddress address,
            byte[] payload,
            UnaryOperator<Optional<InstanceRecord>> effect) {
        Watch watch = open.get(address);
        if (watch != null) {
            watch.applied(payload, effect);
        }
    }

    /** Called after a snapshot was loaded, which does not say who wrote what. */
    void loaded() {
        open.values().forEach(Watch::loaded);
    }
}

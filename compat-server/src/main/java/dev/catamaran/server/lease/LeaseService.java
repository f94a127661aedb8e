package dev.catamaran.server.lease;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.time.Clockwork;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Makes the {@link LeaseTable} safe for many threads, supplies its time, and reports changes. */
public final class LeaseService {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseService.class);

    private final LeaseTable table;
    private final Clockwork clock;
    private final List<Consumer<LeaseChanges>> listeners = new CopyOnWriteArrayList<>();
    private final Map<LeaseState, LongAdder> removals = new EnumMap<>(LeaseState.class);

    private volatile Status status = Status.LOADING;

    /** How complete the table is. */
    public enum Status {
        /** The member has not heard yet what the other servers hold. */
        LOADING,
        /** No server had a table to give, so clients are given time to register again. */
        WARMING_UP,
        LOADED
    }

    public LeaseService(String self, LeaseLimits limits, Clockwork clock) {
        this.table = new LeaseTable(self, limits);
        this.clock = clock;
        Arrays.stream(LeaseState.values())
                .filter(state -> !state.isLive())
                .forEach(cause -> removals.put(cause, new LongAdder()));
        onChange(changes -> changes.removals().forEach(this::removed));
    }

    private void removed(LeaseChanges.Removal removal) {
        requireNonNull(removals.get(removal.cause())).increment();
        LOG.atLevel(removal.cause() == LeaseState.DEREGISTERED ? Level.DEBUG : Level.INFO)
                .log(
                        "lease-ended instance={} client={} cause={}",
                        removal.key(),
                        removal.client(),
                        removal.cause());
    }

    /** Takes one step on the table. The step must not block or keep the table. */
    public <T> T call(Function<LeaseTable, T> step) {
        T result;
        Optional<LeaseChanges> changes;
        synchronized (table) {
            table.advance(nowMs(), clock.wallMs());
            result = step.apply(table);
            changes = table.takeChanges();
        }
        if (changes.isPresent()) {
            listeners.forEach(listener -> listener.accept(changes.get()));
        }
        return result;
    }

    /** As {@link #call}, for a step without a result. */
    public void run(Consumer<LeaseTable> step) {
        call(
                held -> {
                    step.accept(held);
                    return true;
                });
    }

    /** Calls a listener after each step that changed something, on the thread of that step. */
    public void onChange(Consumer<LeaseChanges> listener) {
        listeners.add(listener);
    }

    /** The monotonic clock of the table. */
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
    }

    public Status status() {
        return status;
    }

    public boolean isLoaded() {
        return status == Status.LOADED;
    }

    void setStatus(Status next) {
        status = next;
    }

    /** How many leases have ended for each cause since the start. */
    public Map<LeaseState, Long> removals() {
        Map<LeaseState, Long> counts = new EnumMap<>(LeaseState.class);
        removals.forEach((cause, count) -> counts.put(cause, count.sum()));
        return counts;
    }
}

package dev.catamaran.server.naming;

import dev.catamaran.registry.records.SwitchRecord;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What {@code debug=true} has set on this member alone. As in Nacos it lasts until the cluster's
 * switches change, so one call without {@code debug} resets all servers.
 */
public final class LocalSwitches {
    private record Change(SwitchRecord stored, SwitchRecord local) {}

    private final AtomicReference<@Nullable Change> change = new AtomicReference<>();

    /** The switches that this member goes by. */
    public SwitchRecord over(SwitchRecord stored) {
        Change last = change.get();
        if (last == null) {
            return stored;
        }
        if (last.stored().equals(stored) || last.stored().sameAs(stored)) {
            return last.local();
        }
        change.compareAndSet(last, null);
        return stored;
    }

    /** Changes the switches that this member goes by. */
    public synchronized void change(SwitchRecord stored, UnaryOperator<SwitchRecord> edit) {
        change.set(new Change(stored, edit.apply(over(stored))));
    }
}

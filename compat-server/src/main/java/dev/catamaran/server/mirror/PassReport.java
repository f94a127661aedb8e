package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.stack.Checkpoint;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the last full pass came to.
 *
 * @param took from its first part to its last; empty before one has ended
 * @param heldBack records held back, by their kind
 * @param because why something is held back; empty when nothing is
 * @param reached how far everything is copied; empty if something was left out
 */
public record PassReport(
        Optional<Duration> took,
        Map<CommandKind, Long> heldBack,
        String because,
        Optional<Checkpoint> reached) {

    /** None has ended. */
    public static final PassReport NONE =
            new PassReport(Optional.empty(), Map.of(), "", Optional.empty());

    public PassReport {
        requireNonNull(took, "took is null");
        heldBack = Collections.unmodifiableMap(new EnumMap<>(withAll(heldBack)));
        requireNonNull(because, "because is null");
    }

    static PassReport of(
            ReconcilePlan<RegistryCommand> plan,
            Optional<Checkpoint> reached,
            long begunNanos,
            long endedNanos) {
        Map<CommandKind, Long> held = new EnumMap<>(CommandKind.class);
        plan.quarantined()
                .forEach(command -> held.merge(CommandKind.of(command), 1L, Math::addExact));
        return new PassReport(
                Optional.of(Duration.ofNanos(endedNanos - begunNanos)),
                held,
                plan.because(),
                reached);
    }

    private static Map<CommandKind, Long> withAll(Map<CommandKind, Long> some) {
        Map<CommandKind, Long> all = new EnumMap<>(CommandKind.class);
        for (CommandKind kind : CommandKind.values()) {
            all.put(kind, some.getOrDefault(kind, 0L));
        }
        return all;
    }
}

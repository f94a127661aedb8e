package dev.catamaran.server.mirror;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack.Copy;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Plans what one assignment of the mirror copies, without the deletes that wait for a person. A
 * record that is held back stays so until the source has it again or somebody confirms: neither a
 * write to its service, nor a registry that grows, nor a new leader takes it from the other stack.
 * Touched by the mirror's thread only.
 */
final class Quarantine {

    /** Deletes of one batch before a pass has looked. */
    private static final int UNWEIGHED = 50;

    /** A tenth of a mass delete is near to one. */
    private static final int NEAR = 10;

    private final ReconcileLimits limits;

    /** One removal for each record that is held back. */
    private final Map<ServiceKey, Set<RegistryCommand>> held = new HashMap<>();

    private String because =
            "an earlier mirror has held deletions back, and nobody has confirmed them";
    private boolean inherited;
    private boolean weighed;
    private boolean healed;
    private long loads;
    private long confirmed;

    /** Records removed for each command of the last tail. */
    private double removalShare;

    /**
     * Nothing is weighed yet.
     *
     * @param loads {@link Copy#loads} of the source now
     * @param inherited whether the mirror before has left a quarantine open; then all that the
     *     source lacks is held back
     */
    Quarantine(ReconcileLimits limits, long loads, boolean inherited) {
        this.limits = limits;
        this.loads = loads;
        this.inherited = inherited;
    }

    /**
     * Lets the next pass through, unless more records are held back by then, or of a later load.
     */
    void confirm(long records) {
        confirmed = records;
    }

    /** Whether it is confirmed, or all has come back: a full pass ends it. */
    boolean wantsPass() {
        return confirmed > 0 || healed;
    }

    /** How many records are held back as a mass delete; empty while that is not known. */
    OptionalInt size() {
        return weighed && !inherited
                ? OptionalInt.of(held.values().stream().mapToInt(Set::size).sum())
                : OptionalInt.empty();
    }

    /** A full pass has ended; a confirmation was for that one. */
    void passed() {
        healed = false;
        confirmed = 0;
    }

    /** Whether the source was loaded anew since it was weighed: what it lacks may be lost. */
    boolean isReloaded(Copy source) {
        return source.loads() != loads;
    }

    /**
     * Whether so many removals linger that the next mirror might take them for a loss.
     *
     * @param changes about how many linger; sizes do not show instances that were replaced
     */
    boolean isNear(
            Collection<ServiceKey> changed,
            double changes,
            RegistryTable source,
            RegistryTable target) {
        double shrunk = 0;
        for (ServiceKey key : changed) {
            shrunk +=
                    Math.max(0, Tail.records(target.entry(key)) - Tail.records(source.entry(key)));
        }
        return Math.max(shrunk, changes * removalShare) * NEAR
                > Math.min(limits.maxDeletes(), limits.maxDeleteShare() * target.recordCount());
    }

    /** What makes the target equal without a person's word; what is held back is told by record. */
    ReconcilePlan<RegistryCommand> weigh(Copy source, Copy target) {
        release(List.copyOf(held.keySet()), source, target);
        boolean open = inherited || !held.isEmpty();
        ReconcilePlan<RegistryCommand> plan =
                plan(
                        source,
                        target,
                        open ? new ReconcileLimits(0, 0, limits.maxCommands()) : limits);
        if (plan.held() == 0 || !source.complete()) {
            return plan;
        }
        List<RegistryCommand> missing =
                source.table().differing(target.table(), Integer.MAX_VALUE).stream()
                        .flatMap(key -> Tail.missing(key, source, target).stream())
                        .toList();
        return new ReconcilePlan<>(
                plan.commands(),
                plan.more(),
                missing,
                Math.max(plan.held(), missing.size()),
                open ? because : plan.because());
    }

    /** What a full pass does next. */
    ReconcilePlan<RegistryCommand> pass(Copy source, Copy target) {
        ReconcilePlan<RegistryCommand> plan = weigh(source, target);
        if (isReloaded(source)) {
            confirmed = 0;
        }
        if (plan.held() > 0 && plan.held() <= confirmed) {
            plan = plan(source, target, ReconcileLimits.CONFIRMED);
        }
        if (source.complete()) {
            weighed = true;
            loads = source.loads();
            if (target.complete()) {
                // else a record that is held back may be among those that cannot be read
                inherited = false;
                held.clear();
            }
            plan.quarantined()
                    .forEach(
                            one ->
                                    held.computeIfAbsent(one.service(), any -> new HashSet<>())
                                            .add(one));
            because = plan.held() > 0 ? plan.because() : because;
        }
        return plan;
    }

    private static ReconcilePlan<RegistryCommand> plan(
            Copy source, Copy target, ReconcileLimits most) {
        return Reconcile.all(source.table(), source.complete(), target.table(), most);
    }

    /** What copies the services that changed; empty if a full pass has to weigh what it removes. */
    Optional<Tail> tail(Collection<ServiceKey> changed, Copy source, Copy target) {
        release(changed, source, target);
        Tail tail = Tail.of(changed, source, target, this::holds);
        if (!tail.commands().isEmpty()) {
            removalShare = (double) tail.removed() / tail.commands().size();
        }
        long unasked = inherited || isReloaded(source) ? 0 : weighed ? Long.MAX_VALUE : UNWEIGHED;
        return tail.removed() > unasked || tail.unreplaced() > limits.maxDeletes()
                ? Optional.empty()
                : Optional.of(tail);
    }

    /** What has come back, be it in another cluster, may be removed again like any other record. */
    private void release(Collection<ServiceKey> services, Copy source, Copy target) {
        for (ServiceKey key : services) {
            Set<RegistryCommand> those = held.get(key);
            if (those != null && target.complete()) {
                those.retainAll(Tail.missing(key, source, target));
                held.remove(key, Set.of());
                healed = held.isEmpty();
            }
        }
    }

    /** Whether a command would remove something that is held back. */
    boolean holds(RegistryCommand command) {
        Set<RegistryCommand> those = held.get(command.service());
        return those != null
                && (command instanceof RegistryCommand.RemoveService || those.contains(command));
    }
}

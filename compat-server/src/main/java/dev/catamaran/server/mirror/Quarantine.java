package dev.catamaran.server.mirror;

import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import java.util.Collection;
import java.util.Set;

/**
 * Plans what one assignment of the mirror copies, without the deletes that wait for a person. A
 * write to a service that has lost records must not take them from the other stack, too. Touched by
 * the mirror's thread only.
 */
final class Quarantine {

    /** Deletes of one batch before a pass has looked: the last mirror may have held them back. */
    private static final int UNWEIGHED = 50;

    private final ReconcileLimits limits;
    private Set<RegistryCommand> held = Set.of();
    private boolean moreAreHeld;
    private boolean weighed;
    private long confirmed;

    Quarantine(ReconcileLimits limits) {
        this.limits = limits;
    }

    /** Lets the next pass through, unless more than so many commands are held back by then. */
    void confirm(long commands) {
        confirmed = commands;
    }

    boolean isConfirmed() {
        return confirmed > 0;
    }

    /** A full pass has ended; a confirmation was for that one. */
    void passed() {
        confirmed = 0;
    }

    /** Whether clients delete so fast that a batch which lingered on would look like a loss. */
    boolean isNear(RegistryStack source, RegistryStack target) {
        return target.table().recordCount() - source.table().recordCount()
                > limits.maxDeletes() / 10;
    }

    /** The same by the last batch, for clients that register as many as they delete. */
    boolean isNear(Tail last) {
        return last.commands().stream().filter(Tail::deletes).count() > limits.maxDeletes() / 10;
    }

    /** What a full pass does next. */
    ReconcilePlan<RegistryCommand> pass(RegistryStack.Copy source, RegistryStack.Copy target) {
        ReconcilePlan<RegistryCommand> plan =
                Reconcile.all(source.table(), source.complete(), target.table(), limits);
        if (plan.held() > 0 && plan.held() <= confirmed) {
            plan =
                    Reconcile.all(
                            source.table(),
                            source.complete(),
                            target.table(),
                            ReconcileLimits.CONFIRMED);
        }
        if (source.complete()) {
            weighed = true;
            held = Set.copyOf(plan.quarantined());
            moreAreHeld = plan.held() > plan.quarantined().size();
        }
        return plan;
    }

    /** What copies the services that changed. */
    Tail tail(Collection<ServiceKey> changed, RegistryStack source, RegistryStack target) {
        int most = weighed ? limits.maxDeletes() : Math.min(UNWEIGHED, limits.maxDeletes());
        return Tail.of(changed, source, target, most, this::holds);
    }

    private boolean holds(RegistryCommand removal) {
        return moreAreHeld
                || held.contains(removal)
                || held.contains(new RegistryCommand.RemoveService(removal.service()));
    }
}

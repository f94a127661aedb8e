package dev.catamaran.server.mirror;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack.Copy;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans what one assignment of the mirror copies, without the deletes that wait for a person. A
 * write to a service that has lost records must not take them from the other stack, too. Touched by
 * the mirror's thread only.
 */
final class Quarantine {

    /** Deletes of one batch before a pass has looked: the last mirror may have held them back. */
    private static final int UNWEIGHED = 50;

    /** A tenth of a mass delete is near to one. */
    private static final int NEAR = 10;

    private final ReconcileLimits limits;
    private Set<RegistryCommand> held = Set.of();
    private Set<ServiceKey> heldServices = Set.of();
    private String because = "";
    private boolean moreAreHeld;
    private boolean weighed;
    private long confirmed;

    /** {@link Copy#loads} of the source when it was last weighed, or when the work began. */
    private long loads;

    Quarantine(ReconcileLimits limits, long loads) {
        this.loads = loads;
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

    /**
     * Whether so much is gone from changed services that, if it lingered, it might pass for a loss.
     */
    boolean isNear(Collection<ServiceKey> changed, RegistryTable source, RegistryTable target) {
        long gone = 0;
        for (ServiceKey key : changed) {
            gone += Math.max(0, Tail.records(target.entry(key)) - Tail.records(source.entry(key)));
        }
        return gone * NEAR
                > Math.min(limits.maxDeletes(), limits.maxDeleteShare() * target.recordCount());
    }

    /**
     * What makes the target equal without a person's word. What is held back stays so, however
     * small a share of the registry it becomes.
     */
    ReconcilePlan<RegistryCommand> weigh(Copy source, Copy target) {
        if (!held.isEmpty()) {
            ReconcilePlan<RegistryCommand> none =
                    plan(source, target, new ReconcileLimits(0, 0, limits.maxCommands()));
            if (none.quarantined().stream().anyMatch(this::holds)) {
                return new ReconcilePlan<>(
                        none.commands(), none.more(), none.quarantined(), none.held(), because);
            }
        }
        return plan(source, target, limits);
    }

    /** What a full pass does next. */
    ReconcilePlan<RegistryCommand> pass(Copy source, Copy target) {
        ReconcilePlan<RegistryCommand> plan = weigh(source, target);
        if (plan.held() > 0 && plan.held() <= confirmed) {
            plan = plan(source, target, ReconcileLimits.CONFIRMED);
        }
        if (source.complete()) {
            weighed = true;
            loads = source.loads();
            held = Set.copyOf(plan.quarantined());
            heldServices = held.stream().map(RegistryCommand::service).collect(Collectors.toSet());
            moreAreHeld = plan.held() > plan.quarantined().size();
            because = plan.because();
        }
        return plan;
    }

    private static ReconcilePlan<RegistryCommand> plan(
            Copy source, Copy target, ReconcileLimits most) {
        return Reconcile.all(source.table(), source.complete(), target.table(), most);
    }

    /** What copies the services that changed; empty if a full pass has to weigh what it removes. */
    Optional<Tail> tail(Collection<ServiceKey> changed, Copy source, Copy target) {
        Tail tail = Tail.of(changed, source, target, this::holds);
        long unasked = source.loads() != loads ? 0 : weighed ? Long.MAX_VALUE : UNWEIGHED;
        return tail.removed() > unasked || tail.unreplaced() > limits.maxDeletes()
                ? Optional.empty()
                : Optional.of(tail);
    }

    /** Whether a command would remove something that is held back. */
    boolean holds(RegistryCommand command) {
        if (command instanceof RegistryCommand.RemoveService) {
            return moreAreHeld || heldServices.contains(command.service());
        }
        return Tail.deletes(command)
                && (moreAreHeld
                        || held.contains(command)
                        || held.contains(new RegistryCommand.RemoveService(command.service())));
    }
}

package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.List;

/**
 * Brings both stacks together behind a fence: nothing can change the source any more, so what
 * differs after the target's barrier is copied until nothing does, or until the time is up.
 */
final class Drain {

    /**
     * Between two tries: a target may refuse at once, as it does all that a deposed mirror sends.
     */
    private static final Duration RETRY = Duration.ofMillis(5);

    private final RegistryStack source;
    private final RegistryStack target;

    private final Assignment assignment;
    private final long deadlineNanos;
    private final Waits waits;

    /** Where the target was at the last barrier. */
    private StackPosition reached = StackPosition.NONE;

    Drain(
            RegistryStack source,
            RegistryStack target,
            Assignment assignment,
            long deadlineNanos,
            Waits waits) {
        this.source = requireNonNull(source, "source is null");
        this.target = requireNonNull(target, "target is null");

        this.assignment = assignment;
        this.deadlineNanos = deadlineNanos;
        this.waits = requireNonNull(waits, "waits is null");
    }

    /**
     * @param changed services that the source said have changed: copied first, see {@link Tail}
     */
    Drained run(StackPosition sealed, DirtyServices changed, Quarantine quarantine) {
        String problem = "no time was left to drain";
        waits.reach(Failpoint.DRAIN_BEGUN);
        try {
            waits.get(
                    source.awaitPosition(sealed, waits.left(deadlineNanos)),
                    waits.left(deadlineNanos));
            waits.reach(Failpoint.DRAIN_SOURCE_REACHED);
            while (waits.nowNanos() - deadlineNanos < 0) {
                barrier();
                waits.reach(Failpoint.DRAIN_TARGET_REACHED);
                // looked at here, where the source has come as far as it will
                RegistryStack.Copy all = source.copy();
                if (!all.complete() || !target.complete()) {
                    return Drained.not(
                            sealed, "some records of a stack cannot be read, see its status");
                }
                problem = copyChanged(changed, quarantine);
                waits.reach(Failpoint.DRAIN_CHANGES_COPIED);
                if (!problem.isEmpty()) {
                    waits.pause(RETRY);
                    continue;
                }
                ReconcilePlan<RegistryCommand> plan = quarantine.weigh(all, target.copy());
                if (plan.held() > 0) {
                    return Drained.not(sealed, plan.because());
                }
                waits.reach(Failpoint.DRAIN_PLANNED);
                Copier copier = new Copier(target, assignment, waits.left(deadlineNanos), waits);
                List<RegistryCommand> switches = SwitchCopy.missing(source, target);
                copier.copy(plan.commands());
                copier.copy(switches);
                waits.reach(Failpoint.DRAIN_COPIED);
                problem = copier.problem();
                if (!plan.commands().isEmpty() || !switches.isEmpty()) {
                    // without them the last barrier still says it all, and writers wait for this
                    barrier();
                }
                RegistryStack.Copy still = source.copy();
                String from = still.table().digest().hex();
                String to = target.table().digest().hex();
                if (still.complete()
                        && from.equals(to)
                        && SwitchCopy.missing(source, target).isEmpty()) {
                    waits.reach(Failpoint.DRAIN_COMPARED);
                    return new Drained(true, from, to, sealed, reached, "");
                }
                waits.pause(RETRY);
            }
        } catch (Waits.NotInTime late) {
            problem = late.getMessage();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            problem = "the member is stopping";
        }
        return new Drained(
                false,
                source.table().digest().hex(),
                target.table().digest().hex(),
                sealed,
                StackPosition.NONE,
                problem.isEmpty() ? "the stacks still differ" : problem);
    }

    /** Answers what stood in its way; empty if nothing did. */
    private String copyChanged(DirtyServices changed, Quarantine quarantine)
            throws InterruptedException, Waits.NotInTime {
        List<RegistryCommand> commands =
                quarantine
                        .tail(changed.keys(), source.copy(), target.copy())
                        .map(Tail::commands)
                        .orElse(List.of());
        if (commands.isEmpty()) {
            return "";
        }
        Copier copier = new Copier(target, assignment, waits.left(deadlineNanos), waits);
        copier.copy(commands);
        barrier();
        return copier.problem();
    }

    private void barrier() throws InterruptedException, Waits.NotInTime {
        reached = waits.get(target.barrier(waits.left(deadlineNanos)), waits.left(deadlineNanos));
    }
}

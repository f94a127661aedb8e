package dev.catamaran.server.mirror;

import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * What copies the services of which the source said that they changed. What such a change removed
 * was removed by somebody; only what is missing without one is weighed as a mass delete. So these
 * services are copied before a full pass or a drain looks at everything.
 *
 * @param commands in their order
 * @param tooMany whether they would remove so much at once that a full pass has to weigh it
 * @param whole whether both could be read whole; if not, removals are missing among the commands
 */
record Tail(List<RegistryCommand> commands, boolean tooMany, boolean whole) {

    Tail {
        commands = List.copyOf(commands);
    }

    /** Both stacks are read as they are now; the caller has waited for what must be seen. */
    static Tail of(
            Collection<ServiceKey> changed,
            RegistryStack source,
            RegistryStack target,
            int maxDeletes,
            Predicate<RegistryCommand> heldBack) {
        RegistryStack.Copy from = source.copy();
        RegistryStack.Copy to = target.copy();
        List<RegistryCommand> commands = new ArrayList<>();
        for (ServiceKey key : changed) {
            List<RegistryCommand> all =
                    Reconcile.service(from.table().entry(key), to.table().entry(key));
            commands.addAll(from.complete() ? all : Reconcile.withoutRemovals(all));
        }
        commands.removeIf(command -> deletes(command) && heldBack.test(command));
        long deletes = commands.stream().filter(Tail::deletes).count();
        return new Tail(commands, deletes > maxDeletes, from.complete() && to.complete());
    }

    static boolean deletes(RegistryCommand command) {
        return command instanceof RegistryCommand.RemoveService
                || command instanceof RegistryCommand.RemoveCluster
                || command instanceof RegistryCommand.RemoveInstance;
    }
}

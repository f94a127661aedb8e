package dev.catamaran.server.mirror;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack.Copy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What copies the services of which the source said that they changed. What such a change removed
 * was removed by somebody; only what is missing without one is weighed as a mass delete. So these
 * services are copied before a full pass or a drain looks at everything. Pure.
 *
 * @param commands in their order
 * @param removed how many records they remove
 * @param unreplaced how many of those have no new record of their service come in their place
 * @param whole whether both could be read whole; if not, removals are missing among the commands
 */
record Tail(List<RegistryCommand> commands, long removed, long unreplaced, boolean whole) {

    Tail {
        commands = List.copyOf(commands);
    }

    /** The caller has waited for what must be seen in both copies. */
    static Tail of(
            Collection<ServiceKey> changed,
            Copy from,
            Copy to,
            Predicate<RegistryCommand> heldBack) {
        List<RegistryCommand> commands = new ArrayList<>();
        long removed = 0;
        long unreplaced = 0;
        for (ServiceKey key : changed) {
            Optional<ServiceEntry> wanted = from.table().entry(key);
            Optional<ServiceEntry> present = to.table().entry(key);
            List<RegistryCommand> all = Reconcile.service(wanted, present);
            List<RegistryCommand> going =
                    new ArrayList<>(from.complete() ? all : Reconcile.withoutRemovals(all));
            going.removeIf(heldBack);
            commands.addAll(going);
            long gone = removed(going, to.table());
            removed += gone;
            unreplaced += Math.min(gone, Math.max(0, records(present) - records(wanted)));
        }
        return new Tail(commands, removed, unreplaced, from.complete() && to.complete());
    }

    /**
     * One removal for each record of a service that only the target has, and that has not moved.
     */
    static Set<RegistryCommand> missing(ServiceKey key, Copy from, Copy to) {
        Optional<ServiceEntry> wanted = from.table().entry(key);
        Optional<ServiceEntry> present = to.table().entry(key);
        Set<RegistryCommand> all = new HashSet<>(Reconcile.service(wanted, present));
        if (wanted.isEmpty()) {
            all.addAll(
                    Reconcile.service(
                            present.map(lost -> ServiceEntry.of(lost.service())), present));
        }
        all.removeIf(command -> !deletes(command) || moves(command, wanted, present));
        return all;
    }

    /** Whether it removes an address that comes into another cluster: it must not stand in both. */
    private static boolean moves(
            RegistryCommand command,
            Optional<ServiceEntry> wanted,
            Optional<ServiceEntry> present) {
        return command instanceof RegistryCommand.RemoveInstance remove
                && wanted.flatMap(entry -> entry.instanceAt(remove.key().ip(), remove.key().port()))
                        .filter(now -> !present.orElseThrow().instances().containsKey(now.key()))
                        .isPresent();
    }

    /** How many records commands take from a table; a service goes with all that it has. */
    static long removed(List<RegistryCommand> commands, RegistryTable table) {
        return commands.stream()
                .filter(Tail::deletes)
                .mapToLong(
                        one ->
                                one instanceof RegistryCommand.RemoveService
                                        ? records(table.entry(one.service()))
                                        : 1)
                .sum();
    }

    /** A service, its clusters and its instances, counted. */
    static int records(Optional<ServiceEntry> service) {
        return service.map(one -> 1 + one.clusters().size() + one.instances().size()).orElse(0);
    }

    static boolean deletes(RegistryCommand command) {
        return command instanceof RegistryCommand.RemoveService
                || command instanceof RegistryCommand.RemoveCluster
                || command instanceof RegistryCommand.RemoveInstance;
    }
}

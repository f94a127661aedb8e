package dev.catamaran.server.mirror;

import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What copies one service again. Pure.
 *
 * @param again records that this member's copy of the target has as they should be: written all the
 *     same, because another member's copy may not have them so
 * @param missing what makes the target equal to the source
 */
record ResyncPlan(List<RegistryCommand> again, List<RegistryCommand> missing) {

    ResyncPlan {
        again = List.copyOf(again);
        missing = List.copyOf(missing);
    }

    /**
     * @param complete whether what the source does not have may be removed
     */
    static ResyncPlan of(
            ResyncScope scope,
            Optional<ServiceEntry> source,
            Optional<ServiceEntry> target,
            boolean complete) {
        List<RegistryCommand> needed = Reconcile.service(source, target);
        Set<String> touched =
                needed.stream().map(ResyncScope::name).collect(Collectors.toUnmodifiableSet());
        // what only the target has is in no put of the source, and is not written again either
        Set<String> wanted =
                Reconcile.service(source, Optional.empty()).stream()
                        .map(ResyncScope::name)
                        .collect(Collectors.toUnmodifiableSet());
        List<RegistryCommand> again = new ArrayList<>(Reconcile.service(target, Optional.empty()));
        again.removeIf(
                put ->
                        touched.contains(ResyncScope.name(put))
                                || !wanted.contains(ResyncScope.name(put)));
        List<RegistryCommand> missing = complete ? needed : Reconcile.withoutRemovals(needed);
        return new ResyncPlan(
                again.stream().filter(scope::has).toList(),
                missing.stream().filter(scope::has).toList());
    }

    /** All of it, in the order in which it is to be submitted. */
    List<RegistryCommand> commands() {
        List<RegistryCommand> all = new ArrayList<>(again);
        all.addAll(missing);
        return all;
    }
}

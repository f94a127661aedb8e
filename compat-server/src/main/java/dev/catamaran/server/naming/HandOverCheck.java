package dev.catamaran.server.naming;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.write.ReadView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Finds what a member serves but Nacos 2.x would refuse or merge after a hand-over. */
public final class HandOverCheck implements Supplier<HandOverCheck.Conflicts> {
    private final PersistentRegistry registry;
    private final LeaseService leases;

    /**
     * The conflicts, each as text and in order.
     *
     * @param bothKinds services with persistent and ephemeral instances
     * @param wrongKind services whose record in the JRaft stack names the other kind
     * @param twoClusters addresses that one service has in several clusters
     */
    public record Conflicts(
            List<String> bothKinds, List<String> wrongKind, List<String> twoClusters) {
        public static final Conflicts NONE = new Conflicts(List.of(), List.of(), List.of());
    }

    public HandOverCheck(PersistentRegistry registry, LeaseService leases) {
        this.registry = registry;
        this.leases = leases;
    }

    /** The conflicts now; none are known while this member has no records to answer from. */
    @Override
    public Conflicts get() {
        RegistryTable stored;
        try {
            stored = registry.table();
        } catch (ReadView.NotLoaded early) {
            return Conflicts.NONE;
        }
        SortedSet<ServiceKey> services = new TreeSet<>(stored.entries().keySet());
        services.addAll(leases.call(LeaseTable::services));
        List<String> bothKinds = new ArrayList<>();
        List<String> wrongKind = new ArrayList<>();
        List<String> twoClusters = new ArrayList<>();
        for (ServiceKey key : services) {
            Optional<ServiceEntry> entry = stored.entry(key);
            List<InstanceRecord> persistent =
                    entry.stream().flatMap(one -> one.instances().values().stream()).toList();
            List<InstanceRecord> ephemeral = leases.call(table -> table.instances(key));
            if (!persistent.isEmpty() && !ephemeral.isEmpty()) {
                bothKinds.add(key.text());
            } else if (entry.isPresent()
                    && registry.generation() == Generation.V2
                    && !(entry.get().service().ephemeral() ? persistent : ephemeral).isEmpty()) {
                wrongKind.add(key.text());
            }
            twoClusters.addAll(repeatedAddresses(persistent));
            twoClusters.addAll(repeatedAddresses(ephemeral));
        }
        return new Conflicts(bothKinds, wrongKind, twoClusters);
    }

    private static List<String> repeatedAddresses(List<InstanceRecord> instances) {
        Set<String> seen = new HashSet<>();
        return instances.stream()
                .map(InstanceRecord::key)
                .filter(key -> !seen.add(key.address()))
                .map(key -> key.service().text() + " " + key.address())
                .distinct()
                .toList();
    }
}

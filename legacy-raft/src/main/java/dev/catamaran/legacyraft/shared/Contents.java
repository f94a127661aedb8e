package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What members must hold alike. Health is no matter of the raft: each server has its own opinion of
 * it (spec: legacy-raft 7.5). Real servers also add clusters with defaults to what they hold, by
 * themselves, where instances name them.
 */
public final class Contents {

    private Contents() {}

    /** A digest that is equal for copies of a service between which no client wrote. */
    public static String digest(ServiceEntry entry) {
        ServiceEntry healthy = entry;
        for (ClusterRecord one : entry.clusters().values()) {
            if (one.withExtras(LegacyExtras.NONE).equals(ClusterRecord.ofDefaults(one.key()))) {
                healthy = healthy.withoutCluster(one.key().name());
            }
        }
        for (InstanceRecord one : entry.instances().values()) {
            healthy = healthy.withInstance(one.withHealth(true));
        }
        return RegistryTable.EMPTY.with(healthy).digest().hex();
    }

    /**
     * Whether two values of a key are known to differ in what a client wrote. Never so for the
     * switches: a real server may hold a service in their place (9.1 D7).
     */
    static boolean differ(Datum one, Datum other) {
        if (one.value().equals(other.value())) {
            return false;
        }
        Optional<String> first = read(one).map(Contents::digest);
        Optional<String> second = read(other).map(Contents::digest);
        return first.isPresent() && second.isPresent() && !first.equals(second);
    }

    private static Optional<ServiceEntry> read(Datum datum) {
        return LegacyKey.parse(datum.key()).value().flatMap(key -> read(key, datum.value()));
    }

    private static Optional<ServiceEntry> read(LegacyKey key, String value) {
        if (key instanceof LegacyKey.Instances list) {
            ServiceRecord service = ServiceRecord.ofDefaults(list.key());
            return InstancesJson.decode(list.key(), value)
                    .value()
                    .map(instances -> new ServiceEntry(service, new TreeMap<>(), instances));
        }
        return key.service().flatMap(service -> ServiceJson.decode(service, value).value());
    }
}

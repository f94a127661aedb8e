package dev.catamaran.server.naming;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;

/**
 * One service as clients see it at one moment. It keeps the JSON of its hosts, so a change is
 * encoded once however many clients ask or subscribe.
 */
public final class ServiceSnapshot {
    /** Clients choose the clusters freely, so only the first few selections are kept. */
    private static final int MAX_SELECTIONS = 8;

    private final ServiceKey key;
    private final Optional<ServiceEntry> entry;
    private final Generation generation;
    private final boolean hasMetadata;
    private final Map<Selection, Hosts> encoded = new ConcurrentHashMap<>(2);

    /**
     * Which hosts a client wants.
     *
     * @param clusters names between commas; empty for all
     * @param groupedNames whether hosts in the format of 1.x name their service with its group
     * @param v2 whether hosts have the format of 2.x before the switch too
     */
    public record Selection(
            String clusters, boolean healthyOnly, boolean groupedNames, boolean v2) {

        /** A selection of the v1 HTTP API or of a UDP push. */
        public Selection(String clusters, boolean healthyOnly, boolean groupedNames) {
            this(clusters, healthyOnly, groupedNames, false);
        }

        /** A selection of gRPC or the v2 HTTP API, which only Nacos 2.x has. */
        public static Selection ofV2(String clusters, boolean healthyOnly) {
            return new Selection(clusters, healthyOnly, true, true);
        }
    }

    /**
     * The hosts of a selection.
     *
     * @param protecting whether so few are healthy that all are shown as healthy
     * @param checksum changes when the JSON does
     */
    public record Hosts(String json, boolean protecting, String checksum) {}

    /**
     * A snapshot.
     *
     * @param entry empty if there is no such service
     * @param hasMetadata whether the service has a stored record of its own
     */
    public ServiceSnapshot(
            ServiceKey key,
            Optional<ServiceEntry> entry,
            Generation generation,
            boolean hasMetadata) {
        this.key = key;
        this.entry = entry;
        this.generation = generation;
        this.hasMetadata = hasMetadata;
    }

    public ServiceKey key() {
        return key;
    }

    public Optional<ServiceEntry> entry() {
        return entry;
    }

    public Generation generation() {
        return generation;
    }

    public Hosts hosts(Selection selection) {
        Hosts hosts = encoded.get(selection);
        if (hosts == null) {
            hosts = encode(selection);
            if (encoded.size() < MAX_SELECTIONS) {
                encoded.put(selection, hosts);
            }
        }
        return hosts;
    }

    /** Whether these clusters have an instance, enabled or not. */
    public boolean hasInstancesIn(String clusters) {
        return !inClusters(clusters).isEmpty();
    }

    private Hosts encode(Selection selection) {
        List<InstanceRecord> instances = inClusters(selection.clusters());
        boolean protecting = protects(instances, selection.healthyOnly());
        boolean v2 = selection.v2() || generation == Generation.V2;
        String name = selection.groupedNames() ? key.grouped() : key.name();
        ArrayNode hosts = Forms.JSON.createArrayNode();
        for (InstanceRecord instance : instances) {
            boolean healthy = instance.healthy() || protecting;
            if (instance.enabled() && (healthy || !selection.healthyOnly())) {
                hosts.add(
                        v2 ? Forms.hostV2(instance, healthy) : Forms.host(instance, healthy, name));
            }
        }
        String json = hosts.toString();
        return new Hosts(json, protecting, Integer.toHexString(json.hashCode()));
    }

    private List<InstanceRecord> inClusters(String clusters) {
        Set<String> wanted =
                Arrays.stream(clusters.split(",", -1))
                        .map(String::trim)
                        .collect(Collectors.toSet());
        return entry.stream()
                .flatMap(known -> known.instances().values().stream())
                .filter(instance -> clusters.isBlank() || wanted.contains(instance.key().cluster()))
                .toList();
    }

    /**
     * Nacos 1.x protects every service and counts all its instances. Nacos 2.x protects only those
     * with a stored record, and counts only the instances that it would return.
     */
    private boolean protects(List<InstanceRecord> instances, boolean healthyOnly) {
        if (entry.isEmpty() || (generation == Generation.V2 && !hasMetadata)) {
            return false;
        }
        List<InstanceRecord> counted =
                generation == Generation.V1
                        ? instances
                        : instances.stream()
                                .filter(one -> one.enabled() && (one.healthy() || !healthyOnly))
                                .toList();
        long healthy = counted.stream().filter(InstanceRecord::healthy).count();
        return !counted.isEmpty()
                && (float) healthy / counted.size() <= entry.get().service().protectThreshold();
    }
}

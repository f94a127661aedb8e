package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.reading.LiveRegistry;
import dev.catamaran.tool.migrate.ParameterCheck;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads a server's persistent records, and the ephemeral instances that it lists to clients. */
final class InventoryReader {

    private static final int PARALLEL = 8;

    private InventoryReader() {}

    /**
     * Reads one server.
     *
     * @param namespaces those seen at any server so far, which this one may not list; grows
     * @param listed takes the keys of all its services
     */
    static Inventory read(
            LiveServer server,
            Set<String> namespaces,
            Predicate<ServiceKey> wanted,
            Consumer<List<ServiceKey>> listed)
            throws IOException {
        LiveRegistry registry = LiveRegistry.connect(server, namespaces, PARALLEL);
        List<ServiceKey> services = services(registry, namespaces);
        listed.accept(services);
        List<InstanceRecord> registered = new ArrayList<>();
        RegistryTable records =
                registry.readWithEphemeral(
                        services.stream().filter(wanted).toList(), registered::add);
        // the records say all about a service without ephemeral instances
        List<InstanceRecord> instances =
                instances(
                        server,
                        registry.kind(),
                        registered.stream().map(InstanceRecord::service).distinct().toList());
        List<InstanceRecord> all = new ArrayList<>(instances);
        records.entries().values().forEach(entry -> all.addAll(entry.instances().values()));
        Set<String> overLimits = new HashSet<>();
        for (InstanceRecord instance : all) {
            InstanceKey key = instance.key();
            ParameterCheck.refusal(key.service(), key.cluster(), key.ip(), instance.metadata())
                    .ifPresent(why -> overLimits.add(key.toString()));
        }

        boolean hides = registry.kind().hidesEmptyClusters();
        return new Inventory(records, hides, ephemeral(instances), overLimits, registered);
    }

    /** Reads only the persistent records: of these services, or else of all. */
    static Inventory readRecords(
            LiveServer server, Set<String> namespaces, Optional<Set<ServiceKey>> services)
            throws IOException {
        LiveRegistry registry = LiveRegistry.connect(server, namespaces, PARALLEL);
        RegistryTable records =
                registry.read(
                        services.isPresent() ? services.get() : services(registry, namespaces));
        return new Inventory(
                records, registry.kind().hidesEmptyClusters(), Set.of(), Set.of(), List.of());
    }

    private static List<ServiceKey> services(LiveRegistry registry, Set<String> namespaces)
            throws IOException {
        List<ServiceKey> services =
                registry.serviceKeys().stream().filter(key -> !isCanary(key)).toList();
        services.forEach(key -> namespaces.add(key.namespace()));
        return services;
    }

    private static boolean isCanary(ServiceKey service) {
        return service.group().equals(Canary.GROUP);
    }

    /** The healthy ephemeral instances that a client would get. */
    static Set<String> ephemeral(List<InstanceRecord> instances) {
        return instances.stream()
                .filter(instance -> instance.ephemeral() && instance.healthy())
                .map(instance -> instance.key().toString())
                .collect(Collectors.toSet());
    }

    static List<InstanceRecord> instances(
            LiveServer server, ServerKind kind, List<ServiceKey> services) throws IOException {
        return Parallel.map(services, PARALLEL, new Instances(server::once, kind)::list).stream()
                .flatMap(List::stream)
                .toList();
    }
}

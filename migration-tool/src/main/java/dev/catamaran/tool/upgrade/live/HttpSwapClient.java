package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Detection;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.RegistryWriter;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.StoreApi;
import dev.catamaran.tool.live.reading.LiveRegistry;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.schema.DefaultNamespaceSync;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.SwapClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The calls of the rolling and the single way, over HTTP. */
record HttpSwapClient(Function<String, NodeReader> nodes) implements SwapClient {

    private static final int PARALLEL = 8;

    /** Nacos 3 copies every config, so a few equal pairs show whether it has run. */
    private static final int EQUAL_PAIRS_READ = 20;

    private LiveServer server(String address) {
        return nodes.apply(address).server();
    }

    private ServerApi api(String address) throws IOException {
        return nodes.apply(address).api();
    }

    private ServerApi.Upgrade metrics(String address) throws IOException {
        String problem = address + " does not tell from which store it serves";
        return api(address).upgrade().orElseThrow(() -> new IOException(problem));
    }

    @Override
    public Stores stores(String address) throws IOException {
        // the metrics of 2.1 say that the double write is on even where it never was
        return new Stores(
                metrics(address).upgraded(),
                !"false".equals(api(address).switches().get("doubleWriteEnabled")));
    }

    @Override
    public RegistryTable store1x(String address, RegistryTable known) throws IOException {
        ServerApi.Upgrade metrics = metrics(address);
        Set<ServiceKey> services = new TreeSet<>(known.entries().keySet());
        services.addAll(LiveRegistry.connect(server(address), Set.of(), PARALLEL).serviceKeys());
        metrics.onlyV1().forEach(name -> services.add(ServiceKey.parse(name)));
        services.removeIf(key -> key.group().equals(Canary.GROUP));
        StoreApi store = new StoreApi(server(address)::once);
        RegistryTable table = RegistryTable.EMPTY;
        for (ServiceRecord service : Parallel.map(services, PARALLEL, store::settings)) {
            table = table.with(ServiceEntry.of(service));
        }
        Function<ServiceKey, Collection<InstanceRecord>> expected =
                key -> known.entry(key).map(entry -> entry.instances().values()).orElse(List.of());
        for (List<InstanceRecord> instances :
                Parallel.map(services, PARALLEL, key -> store.list(key, expected.apply(key)))) {
            for (InstanceRecord instance : instances) {
                table = table.with(instance);
            }
        }
        return table;
    }

    @Override
    public void closeDoubleWrite(String address) throws IOException {
        api(address).closeDoubleWrite();
    }

    @Override
    public void write(String address, RecordChanges changes) throws IOException {
        RegistryWriter writer = new RegistryWriter(server(address), Detection.of(server(address)));
        for (InstanceKey key : changes.removals()) {
            writer.remove(key);
        }
        for (InstanceRecord instance : changes.instances()) {
            writer.put(instance);
        }
        Parallel.map(
                changes.services(),
                PARALLEL,
                service -> {
                    writer.put(service, true);
                    return service;
                });
        // Nacos 1.x stores the clusters of a service together
        Parallel.map(
                changes.clusters().stream()
                        .collect(Collectors.groupingBy(ClusterRecord::service))
                        .values(),
                PARALLEL,
                clusters -> {
                    for (ClusterRecord cluster : clusters) {
                        writer.put(cluster);
                    }
                    return clusters;
                });
    }

    @Override
    public List<String> namespaceConflicts(String address, boolean synced) throws IOException {
        ConfigClient configs = new ConfigClient(server(address), Detection.of(server(address)));
        Map<ConfigKey, String> unnamed = configs.list("");
        List<DefaultNamespaceSync.Pair> pairs = new ArrayList<>();
        List<String> orphans = new ArrayList<>();
        int equal = 0;
        for (Map.Entry<ConfigKey, String> named : configs.list(ConfigKey.PUBLIC).entrySet()) {
            ConfigKey key = named.getKey();
            ConfigKey twin = new ConfigKey("", key.group(), key.dataId());
            boolean differs = !named.getValue().equals(unnamed.get(twin));
            String name = key.group() + "/" + key.dataId();
            if (key.group().equals(Canary.GROUP)) {
                // each run begins by removing those of earlier runs
                continue;
            }
            if (!unnamed.containsKey(twin)) {
                orphans.add(name);
            } else if (differs || equal++ < EQUAL_PAIRS_READ) {
                var ofTwin = configs.lastModified(twin);
                var ofKey = configs.lastModified(key);
                pairs.add(new DefaultNamespaceSync.Pair(name, differs, ofTwin, ofKey));
            }
        }
        return synced
                ? DefaultNamespaceSync.conflicts(pairs)
                : DefaultNamespaceSync.conflictsWithoutSync(pairs, orphans);
    }

    @Override
    public boolean takesTokenOf(String address, String issuer) throws IOException {
        String token = server(issuer).token();
        NodeReader node = nodes.apply(address);
        // the driver's own calls would log in again, which applications do only after hours
        ServerCall list =
                new Instances(node.anonymous()::probe, node.kind())
                        .listing(FingerprintReader.SERVICE);
        return token.isEmpty()
                || !node.anonymous()
                        .probe(list.header("Authorization", "Bearer " + token))
                        .isForbidden();
    }

    @Override
    public void reloadConfigs(String address) throws IOException {
        api(address).reloadConfigs();
    }

    @Override
    public void reloadConfigsIf2x(String address) throws IOException {
        if (!nodes.apply(address).kind().isV3()) {
            reloadConfigs(address);
        }
    }

    @Override
    public void storeSwitch(String address, String name, String value) throws IOException {
        api(address).storeSwitch(name, value);
    }

    @Override
    public String listedRelease(String address, String peer) throws IOException {
        return nodes.apply(address).memberList(address).stream()
                .filter(one -> one.address().equals(peer))
                .flatMap(one -> one.version().stream())
                .findFirst()
                .orElse("");
    }
}

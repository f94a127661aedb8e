package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigPages;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.reading.LiveRegistry;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists the applications that use the servers: all gRPC connections, and the HTTP clients that
 * subscribe to, register in or listen to a sample of the services and configs.
 */
final class ClientReader {

    private static final int MAX_SERVICES = 500;

    /** Nacos takes some tenths of a second to name the listeners of one config. */
    private static final int MAX_CONFIGS = 100;

    private static final int PARALLEL = 8;

    /** Nacos sleeps for most of such a call. */
    private static final int PARALLEL_LISTENERS = 34;

    private ClientReader() {}

    static List<Client> read(List<NodeReader> nodes, Set<String> namespaces) throws IOException {
        Set<Client> clients = new HashSet<>();
        Set<String> unnamed = new HashSet<>();
        LiveRegistry registry = LiveRegistry.connect(nodes.get(0).server(), namespaces, PARALLEL);
        ServerKind kind = registry.kind();
        List<ServiceKey> services =
                registry.serviceKeys().stream()
                        .filter(key -> !key.group().equals(Canary.GROUP))
                        .limit(MAX_SERVICES)
                        .toList();
        for (NodeReader node : nodes) {
            ServerApi api = new ServerApi(node.server()::once, node.kind());
            api.connections().forEach(one -> clients.add(Client.of(one.ip(), one.agent(), true)));
            if (kind.generation() == Generation.V2X || kind.isV3()) {
                unnamed.addAll(api.heartbeatAddresses());
            }
        }
        Set<String> withGrpc = clients.stream().map(Client::address).collect(Collectors.toSet());
        for (NodeReader node : nodes) {

            Parallel.map(services, PARALLEL, node.catalog()::subscribers).stream()
                    .flatMap(List::stream)
                    .filter(one -> !clients.contains(Client.of(one.ip(), one.agent(), true)))
                    .forEach(one -> clients.add(Client.of(one.ip(), one.agent(), false)));
        }
        String version = new ServerApi(nodes.get(0).anonymous()::probe).state().version();
        if (Trait.HIDES_REGISTRATION_PROTOCOL.test(version)) {
            Parallel.map(services, PARALLEL, new Instances(nodes.get(0).server()::once)::list)
                    .stream()
                    .flatMap(List::stream)
                    .filter(InstanceRecord::ephemeral)
                    .map(instance -> instance.key().ip())
                    .filter(ip -> !withGrpc.contains(ip))
                    .forEach(unnamed::add);
        }
        if (kind.generation() != Generation.CATAMARAN) {
            listeners(nodes.get(0).server(), kind).stream()
                    .filter(ip -> !withGrpc.contains(ip))
                    .forEach(unnamed::add);
        }
        clients.stream()
                .filter(client -> !client.grpc())
                .map(Client::address)
                .forEach(unnamed::remove);
        unnamed.forEach(ip -> clients.add(Client.of(ip, "", false)));
        return clients.stream()
                .sorted(Comparator.comparing(Client::address).thenComparing(Client::toString))
                .toList();
    }

    private static List<String> listeners(LiveServer server, ServerKind kind) throws IOException {
        List<ConfigKey> configs = new ArrayList<>();
        ConfigPages pages = new ConfigClient(server, kind).pagesOfAllNamespaces();
        while (pages.hasNext() && configs.size() < MAX_CONFIGS) {
            pages.next().forEach(row -> configs.add(row.key()));
        }
        List<ConfigKey> sample = configs.stream().limit(MAX_CONFIGS).toList();
        return Parallel.map(sample, PARALLEL_LISTENERS, new Catalog(server::once, kind)::listeners)
                .stream()
                .flatMap(Set::stream)
                .toList();
    }
}

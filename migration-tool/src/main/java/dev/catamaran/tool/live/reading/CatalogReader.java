package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.Namespaces;
import dev.catamaran.tool.live.nacos.PersistentClients;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerKind;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads a server of any version by its catalog, and looks for namespaces that it does not show. */
final class CatalogReader implements RegistryReader {

    private final LiveServer server;
    private final ServerKind kind;
    private final Catalog catalog;
    private final Set<String> alsoNamespaces;
    private final int parallel;
    private final Gaps gaps;
    private final boolean trustsCount;

    /**
     * @param alsoNamespaces namespaces to read even if the server lists no service in them
     * @param trustsCount whether a 3.x is spared one call for each persistent client if its count
     *     of services adds up. That count can be 15 s old. Earlier releases are then spared the
     *     list of namespaces if they name their services
     */
    CatalogReader(
            LiveServer server,
            ServerKind kind,
            Set<String> alsoNamespaces,
            int parallel,
            Gaps gaps,
            boolean trustsCount) {
        this.trustsCount = trustsCount;
        this.server = server;
        this.kind = kind;
        this.catalog = new Catalog(server::call, kind);
        this.alsoNamespaces = Set.copyOf(alsoNamespaces);
        this.parallel = parallel;
        this.gaps = gaps;
    }

    @Override
    public Collection<ServiceKey> services() throws IOException {
        if (kind.isV3() && trustsCount) {
            Set<ServiceKey> shown = listed(new TreeSet<>());
            if (new ServerApi(server::probe, kind).serviceCount().orElse(-1) == shown.size()) {
                return shown;
            }
        }
        return listed(kind.isV3() ? registered() : new TreeSet<>());
    }

    /** Adds the services of every namespace that is shown, named, or used by one of these keys. */
    private Set<ServiceKey> listed(Set<ServiceKey> keys) throws IOException {
        Set<String> namespaces = new TreeSet<>(alsoNamespaces);
        namespaces.add(ServiceKey.DEFAULT_NAMESPACE);
        keys.forEach(key -> namespaces.add(key.namespace()));
        Optional<Map<String, List<String>>> names = catalog.names(gaps::doubt);
        Namespaces console = new Namespaces(server, kind);
        if (names.isPresent()) {
            namespaces.addAll(names.get().keySet());
            // the console counts the configs of each namespace, which can take seconds
            if (!trustsCount) {
                console.idsIfAvailable().ifPresent(namespaces::addAll);
            }
            names.get().forEach((namespace, its) -> addGrouped(namespace, its, keys));
        } else {
            console.ids().ifPresent(namespaces::addAll);
        }
        Parallel.map(namespaces, parallel, catalog::services).forEach(keys::addAll);
        if (names.isEmpty() && !kind.isV3()) {
            compareWithMetrics(keys.size());
        }
        return keys;
    }

    /** 3.x tells namespaces that nobody created only through the clients registered in them. */
    private Set<ServiceKey> registered() throws IOException {
        PersistentClients clients = new PersistentClients(server, kind);
        Set<ServiceKey> keys = new TreeSet<>();
        Optional<List<String>> addresses = clients.addresses();
        if (addresses.isEmpty()) {
            gaps.doubt(
                    server.address()
                            + " does not list its clients, so namespaces that the console does not"
                            + " show cannot be found. Name an admin as the user, and the server"
                            + " itself rather than a gateway");
        } else {
            Parallel.map(addresses.get(), parallel, clients::services).forEach(keys::addAll);
        }
        return keys;
    }

    /** Without the list of names only the server's own count shows that a namespace is missing. */
    private void compareWithMetrics(int found) throws IOException {
        long count = new ServerApi(server::probe).serviceCount().orElse(0);
        if (count > found) {
            gaps.doubt(
                    "%s counts %d services, and the namespaces that it shows hold %d. Name the other namespaces by --namespace"
                            .formatted(server.address(), count, found));
        }
    }

    /** 2.x gives whole names here, also in namespaces that its catalog refuses; 1.x no groups. */
    private void addGrouped(String namespace, List<String> names, Set<ServiceKey> keys) {
        for (String name : names) {
            if (kind.generation() == Generation.V2X && name.contains(ServiceKey.GROUP_SEPARATOR)) {
                keys.add(ServiceKey.of(namespace, "", name));
            }
        }
    }

    @Override
    public Optional<ServiceEntry> read(ServiceKey key) throws IOException {
        return catalog.records(key, gaps::missing);
    }
}

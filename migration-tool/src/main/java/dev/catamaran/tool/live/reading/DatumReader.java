package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.LegacyRaft;
import dev.catamaran.tool.live.nacos.LiveServer;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads a 1.x server by its raft: whole records, as its files should hold them, with the fields
 * that the catalog leaves out (spec: legacy-raft 1.1). The catalog adds what only the server's
 * memory holds.
 */
final class DatumReader implements RegistryReader {

    private final LegacyRaft raft;
    private final RegistryReader catalog;
    private final Set<ServiceKey> unstored = ConcurrentHashMap.newKeySet();

    /**
     * @param catalog says which services there are, and what the raft does not hold
     */
    DatumReader(LiveServer server, RegistryReader catalog) {
        this.raft = new LegacyRaft(server::call);
        this.catalog = catalog;
    }

    @Override
    public Collection<ServiceKey> services() throws IOException {
        return catalog.services();
    }

    @Override
    public Optional<ServiceEntry> read(ServiceKey key) throws IOException {
        try {
            Optional<ServiceEntry> stored = raft.stored(key);
            if (stored.isEmpty()) {
                unstored.add(key);
                return catalog.read(key);
            }
            ServiceEntry entry = stored.get();
            boolean unprobed =
                    entry.clusters().values().stream()
                            .anyMatch(cluster -> cluster.checker() instanceof HealthChecker.None);
            return entry.instances().isEmpty() || unprobed
                    ? Optional.of(Entries.asShown(entry, catalog.read(key)))
                    : stored;
        } catch (DecodeException e) {
            // the catalog gives the instances one by one, so a bad one does not hide the others
            return catalog.read(key);
        }
    }

    @Override
    public boolean isUnstored(ServiceKey key) {
        return unstored.contains(key);
    }
}

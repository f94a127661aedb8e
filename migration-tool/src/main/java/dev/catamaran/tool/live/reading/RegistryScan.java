package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.Polling;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.UnreachableException;
import dev.catamaran.tool.live.nacos.PersistentClients;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** One reading of all services of a server, with the cross-checks that show it to be complete. */
final class RegistryScan {

    /** More new addresses than this during one reading are a log being replayed. */
    private static final int MAX_NEW_ADDRESSES = 100;

    /** 2.x lists a registration half a second after it has taken it. */
    private static final Duration LISTED_AFTER = Duration.ofMillis(700);

    private static final int MAX_READINGS = 4;

    private final RegistryReader reader;
    private final Gaps gaps;
    private final int parallel;
    private final Map<ServiceKey, ServiceEntry> entries = new ConcurrentHashMap<>();
    private final Set<ServiceKey> unreadable = ConcurrentHashMap.newKeySet();

    RegistryScan(RegistryReader reader, Gaps gaps, int parallel) {
        this.reader = reader;
        this.gaps = gaps;
        this.parallel = parallel;
    }

    /** Reads every service. One that cannot be read is noted and does not hide the others. */
    void readAll(String what, Progress progress) throws IOException {
        read(reader.services(), what, progress);
    }

    /** The same for some services. */
    void read(Collection<ServiceKey> keys, String what, Progress progress) throws IOException {
        progress.begins(what, keys.size());
        try {
            read(keys, progress);
        } finally {
            progress.ended();
        }
        Set<ServiceKey> notFound = new TreeSet<>(keys);
        notFound.removeIf(key -> entries.containsKey(key) || unreadable.contains(key));
        if (!notFound.isEmpty()) {
            // those that are no longer listed were removed meanwhile
            notFound.retainAll(new HashSet<>(reader.services()));
            read(notFound, Progress.SILENT);
            notFound.stream()
                    .filter(key -> !entries.containsKey(key) && !unreadable.contains(key))
                    .forEach(
                            key ->
                                    gaps.missing(
                                            key.text(),
                                            "the server lists it, but does not find it by its name"
                                                    + " (stop the server and name its home)"));
        }
    }

    private void read(Collection<ServiceKey> keys, Progress progress) throws IOException {
        Parallel.map(
                keys,
                parallel,
                key -> {
                    try {
                        reader.read(key).ifPresent(entry -> entries.put(key, entry));
                    } catch (RefusedException | UnreachableException e) {
                        throw e;
                    } catch (IOException e) {
                        unreadable.add(key);
                        gaps.missing(
                                key.text(),
                                e.getMessage() + " (stop the server and name its home)");
                    }
                    progress.advanced(1);
                    return key;
                });
    }

    /** Makes sure that every address which the server holds a client for has been read. */
    void compareWith(PersistentClients clients) throws IOException {
        List<String> addresses = clients.addresses().orElse(List.of());
        Set<String> seen = addressesRead();
        List<String> unseen =
                addresses.stream().filter(address -> !seen.contains(address)).toList();
        if (unseen.isEmpty()) {
            return;
        }
        List<String> hidden =
                Polling.repeat(
                        () -> hidden(clients, unseen),
                        left -> !left.isEmpty(),
                        pace -> pace.withDelay(LISTED_AFTER).withMaxAttempts(MAX_READINGS));
        Set<String> found = addressesRead();
        long fresh = unseen.stream().filter(found::contains).count();
        if (fresh > Math.max(MAX_NEW_ADDRESSES, addresses.size() / 20)) {
            gaps.doubt(
                    fresh
                            + " addresses were registered during the reading: the server is still"
                            + " replaying its raft log, or is being filled. Try again when it has"
                            + " settled");
        }
        hidden.stream()
                .filter(instance -> !gaps.names(instance))
                .forEach(
                        instance ->
                                gaps.missing(
                                        instance,
                                        "the server holds it, but does not list it (restart the"
                                                + " server, or name another of its cluster)"));
    }

    /**
     * Reads the services of these addresses again, and names the instances that they still lack.
     */
    private List<String> hidden(PersistentClients clients, List<String> addresses)
            throws IOException {
        List<List<ServiceKey>> services = Parallel.map(addresses, parallel, clients::services);
        Set<ServiceKey> keys = new TreeSet<>();
        services.forEach(keys::addAll);
        keys.removeAll(unreadable);
        read(keys, Progress.SILENT);
        Set<String> seen = addressesRead();
        List<String> hidden = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            for (ServiceKey key : services.get(i)) {
                if (!seen.contains(addresses.get(i)) && !unreadable.contains(key)) {
                    hidden.add(key.text() + "/" + addresses.get(i));
                }
            }
        }
        return hidden;
    }

    private boolean isImplied(ServiceEntry entry) {
        return Entries.isImplied(entry)
                || (reader.isUnstored(entry.key())
                        && entry.instances().isEmpty()
                        && Entries.isUntouched(entry));
    }

    private Set<String> addressesRead() {
        Set<String> addresses = new HashSet<>();
        for (ServiceEntry entry : entries.values()) {
            for (InstanceKey key : entry.instances().keySet()) {
                addresses.add(key.ip() + ":" + key.port());
            }
        }
        return addresses;
    }

    /** The instances of both kinds that the reader has shown. */
    List<InstanceRecord> instances() {
        return entries.values().stream()
                .flatMap(entry -> entry.instances().values().stream())
                .toList();
    }

    /** Whether {@link #instances} has the ephemeral ones, which only the catalog shows. */
    boolean hasEphemeralInstances() {
        return reader instanceof CatalogReader;
    }

    /**
     * What was read, without ephemeral instances.
     *
     * @param withImplied whether to keep services that exist only for their ephemeral instances
     */
    LiveReading result(boolean withImplied) {
        List<ServiceEntry> kept =
                entries.values().stream()
                        .filter(entry -> withImplied || !isImplied(entry))
                        .map(Entries::persistent)
                        .toList();
        return gaps.around(RegistryTable.of(kept));
    }
}

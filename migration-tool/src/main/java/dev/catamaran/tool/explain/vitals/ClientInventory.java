package dev.catamaran.tool.explain.vitals;

import dev.catamaran.tool.live.nacos.HttpLook;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerKind;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which clients are connected to servers of 2.x, by what they call themselves. Clients of 1.x call
 * over HTTP and leave no connection to be counted.
 */
final class ClientInventory {

    private static final String UNNAMED = "without a name";

    private ClientInventory() {}

    static Optional<Set<String>> addresses(HttpLook http, Map<URI, ServerKind> servers) {
        Set<String> addresses = new TreeSet<>();
        for (URI server : servers.keySet()) {
            try {
                new ServerApi(http.at(server), servers.get(server))
                        .connections()
                        .forEach(one -> addresses.add(one.ip()));
            } catch (IOException refused) {
                return Optional.empty();
            }
        }
        return Optional.of(addresses);
    }

    /** Connections of all these servers, by client and version. */
    static SortedMap<String, Integer> of(
            HttpLook http, Map<URI, ServerKind> servers, List<URI> members) {
        SortedMap<String, Integer> clients = new TreeMap<>();
        for (URI server : servers.keySet()) {
            try {
                for (String name :
                        new ServerApi(http.at(server), servers.get(server)).connectedClients()) {
                    clients.merge(name.isBlank() ? UNNAMED : name.strip(), 1, Integer::sum);
                }
            } catch (IOException silent) {
                // who does not answer is named elsewhere
            }
        }
        for (URI member : members) {
            VitalsReader.status(http, member)
                    .at("/clients/byVersion")
                    .forEachEntry(
                            (name, count) -> clients.merge(name, count.asInt(0), Integer::sum));
        }
        return Collections.unmodifiableSortedMap(clients);
    }
}

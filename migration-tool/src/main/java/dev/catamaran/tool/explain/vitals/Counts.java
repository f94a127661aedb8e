package dev.catamaran.tool.explain.vitals;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.HttpLook;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerKind;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How much each real server holds, by address. Servers that do not tell a count are missing in it.
 *
 * @param services in the namespace {@code public}
 * @param instances in all
 */
public record Counts(SortedMap<String, Long> services, SortedMap<String, Long> instances) {

    public Counts {
        services = Collections.unmodifiableSortedMap(new TreeMap<>(services));
        instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
    }

    static Counts of(HttpLook http, Map<URI, ServerKind> servers) {
        SortedMap<String, Long> services = new TreeMap<>();
        SortedMap<String, Long> instances = new TreeMap<>();
        for (URI server : servers.keySet()) {
            String address = server.getAuthority();
            try {
                new Catalog(http.at(server), servers.get(server))
                        .serviceCount(ServiceKey.DEFAULT_NAMESPACE)
                        .ifPresent(count -> services.put(address, count));
                new ServerApi(http.at(server), servers.get(server))
                        .instanceCount()
                        .ifPresent(count -> instances.put(address, count));
            } catch (IOException silent) {
                // who does not answer is named elsewhere
            }
        }
        return new Counts(services, instances);
    }

    /** Whether two servers hold differently much. */
    public boolean differ() {
        return differ(services) || differ(instances);
    }

    boolean onlyInstances() {
        return !differ(services);
    }

    private static boolean differ(SortedMap<String, Long> counts) {
        return counts.values().stream().distinct().count() > 1;
    }

    /** A line for each server, with what differs. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (differ(services)) {
            services.forEach((one, n) -> lines.add(one + ": " + n + " services in public"));
        }
        if (differ(instances)) {
            instances.forEach((one, n) -> lines.add(one + ": " + n + " instances"));
        }
        return lines;
    }

    /** One that tells a count, to begin with. */
    public List<String> servers() {
        return List.copyOf(differ(services) ? services.keySet() : instances.keySet());
    }
}

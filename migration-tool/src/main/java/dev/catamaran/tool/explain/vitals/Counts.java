package dev.catamaran.tool.explain.vitals;

import dev.catamaran.tool.explain.vitals.HttpLook.Answer;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * How much each real server holds, by address. Servers that do not tell a count are missing in it.
 *
 * @param services in the namespace {@code public}
 * @param instances in all
 */
public record Counts(SortedMap<String, Long> services, SortedMap<String, Long> instances) {

    private static final String LIST =
            "/nacos/v1/ns/catalog/services?withInstances=false&pageNo=1&pageSize=1"
                    + "&serviceNameParam=&groupNameParam=&namespaceId=public";

    /** From 2.0.4 on servers tell their figures only when asked so. */
    private static final String METRICS = "/nacos/v1/ns/operator/metrics?onlyStatus=false";

    public Counts {
        services = Collections.unmodifiableSortedMap(new TreeMap<>(services));
        instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
    }

    static Counts of(HttpLook http, List<URI> servers) {
        return new Counts(
                read(http, servers, LIST, "count"), read(http, servers, METRICS, "instanceCount"));
    }

    private static SortedMap<String, Long> read(
            HttpLook http, List<URI> servers, String path, String field) {
        SortedMap<String, Long> counts = new TreeMap<>();
        for (URI server : servers) {
            try {
                Answer answer = http.get(server, path);
                JsonNode count = VitalsReader.json(answer.ok() ? answer.text() : "").path(field);
                if (count.isIntegralNumber()) {
                    counts.put(server.getAuthority(), count.asLong());
                }
            } catch (IOException silent) {
                // who does not answer is named elsewhere
            }
        }
        return counts;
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

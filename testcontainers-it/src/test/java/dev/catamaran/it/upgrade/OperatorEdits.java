package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ExpectedInstances.PORT;
import static dev.catamaran.it.upgrade.Workload.untilAcknowledged;

import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An operator's edits of one service: an offline instance, a weight, and the service's settings.
 */
record OperatorEdits(String service, String offlineIp, String reweightedIp) {
    private static final String INSTANCE = "/v1/ns/instance";
    private static final String SERVICE = "/v1/ns/service";
    private static final double WEIGHT = 7;

    /** Below one instance's share, so that the protection hides no unhealthy instance. */
    private static final double THRESHOLD = 0.03125;

    /** The provider registers the instance that goes offline; the other one must exist. */
    void apply(NacosClient provider, NacosApi server) {
        untilAcknowledged(() -> provider.registerEphemeral(service, offlineIp, PORT));
        untilAcknowledged(() -> get(server, INSTANCE, Map.of("ip", offlineIp)));
        setEnabled(server, false);
        put(server, INSTANCE, Map.of("ip", reweightedIp, "weight", "" + WEIGHT));
        put(server, SERVICE, Map.of("protectThreshold", "" + THRESHOLD, "metadata", "team=a"));
    }

    void resetWeight(NacosApi server) {
        put(server, INSTANCE, Map.of("ip", reweightedIp, "weight", "1"));
    }

    void setEnabled(NacosApi server, boolean enabled) {
        put(server, INSTANCE, Map.of("ip", offlineIp, "enabled", "" + enabled));
    }

    /** The edits that are not in force at a server. */
    List<String> lostAt(NacosApi server) {
        try {
            // lists omit an offline instance, so this shows that it is still registered
            get(server, INSTANCE, Map.of("ip", offlineIp));
            return lostIn(
                    get(server, INSTANCE + "/list", Map.of()), get(server, SERVICE, Map.of()));
        } catch (IOException e) {
            return List.of(service + ": " + e.getMessage());
        }
    }

    List<String> lostIn(JsonNode list, JsonNode settings) {
        List<String> lost = new ArrayList<>();
        boolean reweighted = false;
        for (JsonNode host : list.path("hosts")) {
            String ip = host.path("ip").asString();
            if (ip.equals(offlineIp) && host.path("enabled").asBoolean(true)) {
                lost.add("offline flag of " + ip);
            }
            reweighted |= ip.equals(reweightedIp) && host.path("weight").asDouble(1) == WEIGHT;
        }
        if (!reweighted) {
            lost.add("weight of " + reweightedIp);
        }
        if (settings.path("protectThreshold").asDouble(0) != THRESHOLD) {
            lost.add("protect threshold of " + service);
        }
        if (!settings.path("metadata").path("team").asString("").equals("a")) {
            lost.add("metadata of " + service);
        }
        return lost;
    }

    private void put(NacosApi server, String path, Map<String, String> values) {
        untilAcknowledged(() -> call(server, "PUT", path, values));
    }

    private JsonNode get(NacosApi server, String path, Map<String, String> values)
            throws IOException {
        return JsonMapper.shared().readTree(call(server, "GET", path, values));
    }

    private String call(NacosApi server, String method, String path, Map<String, String> values)
            throws IOException {
        Map<String, String> query = new HashMap<>(values);
        query.put("serviceName", "DEFAULT_GROUP@@" + service);
        query.put("port", "" + PORT);
        NacosApi.Reply reply =
                method.equals("GET")
                        ? server.observe(path, query)
                        : server.send(method, path, query);
        if (!reply.isOk()) {
            throw new IOException(method + " " + path + ": " + reply);
        }
        return reply.text();
    }
}

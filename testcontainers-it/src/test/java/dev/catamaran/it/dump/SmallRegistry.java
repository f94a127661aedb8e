package dev.catamaran.it.dump;

import dev.catamaran.it.server.NacosApi;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A few records with one of each kind of write, in two namespaces and two groups. */
final class SmallRegistry {

    /** What is left after all writes. */
    static final int SERVICES = 4;

    static final int INSTANCES = 5;

    /** The field that the last write sets to {@code 7.5}. */
    static final String LAST_WRITTEN =
            "public##DEFAULT_GROUP@@orders/instance/C2/127.0.9.1:9000/weight";

    private static final String INSTANCE = "/v1/ns/instance";
    private static final String SERVICE = "/v1/ns/service";
    private static final List<String> GROUPS = List.of("DEFAULT_GROUP", "PAY");

    private SmallRegistry() {}

    /** The writes that a snapshot is to hold. */
    static void writeFirstPart(NacosApi api) throws IOException {
        GoldenLoad.send(api, "POST", SERVICE, service("orders", "0.5", "订单"));
        GoldenLoad.send(api, "POST", SERVICE, service("retired", "0.1", "nobody"));
        GoldenLoad.send(api, "POST", INSTANCE, instance("orders", 1, "clusterName", "C2"));
        GoldenLoad.send(api, "POST", INSTANCE, instance("orders", 2));
        GoldenLoad.send(api, "POST", INSTANCE, instance("orders", 3));
        GoldenLoad.send(api, "POST", INSTANCE, instance("stock", 4, "namespaceId", "dev"));
        GoldenLoad.send(api, "PUT", INSTANCE, instance("orders", 2, "enabled", "false"));
        GoldenLoad.send(
                api,
                "PUT",
                "/v1/ns/cluster",
                Map.of(
                        "serviceName", "orders",
                        "clusterName", "C2",
                        "checkPort", "8080",
                        "useInstancePort4Check", "false",
                        "healthChecker", "{\"type\":\"NONE\"}",
                        "metadata", "{\"zone\":\"east\"}"));
    }

    /** The writes that only the log holds. They change and remove records of the first part. */
    static void writeSecondPart(NacosApi api) throws IOException {
        GoldenLoad.send(api, "DELETE", INSTANCE, instance("orders", 3));
        GoldenLoad.send(api, "DELETE", SERVICE, Map.of("serviceName", "retired"));
        GoldenLoad.send(api, "POST", SERVICE, service("empty", "0.25", "nobody"));
        GoldenLoad.send(api, "POST", INSTANCE, instance("PAY@@billing", 5, "groupName", "PAY"));
        GoldenLoad.send(api, "POST", INSTANCE, instance("stock", 6, "namespaceId", "dev"));
        GoldenLoad.send(
                api, "PUT", INSTANCE, instance("orders", 1, "clusterName", "C2", "weight", "7.5"));
    }

    /** What a server answers; each path begins with {@code namespace##}. */
    static RegistryDump read(NacosApi api, boolean since3) throws IOException {
        SortedMap<String, String> fields = new TreeMap<>();
        for (String namespace : List.of("public", "dev")) {
            RegistryDump dump =
                    since3
                            ? new AdminDump(api, namespace, GROUPS).read()
                            : new LiveDump(api, namespace, GROUPS).read();
            dump.fields().forEach((path, value) -> fields.put(namespace + "##" + path, value));
        }
        if (!since3) {
            putCheckPortOf1x(api, fields);
        }
        return new RegistryDump(fields);
    }

    /** Nacos 1.x answers the port that was set as defCkport; its defaultCheckPort is always 80. */
    private static void putCheckPortOf1x(NacosApi api, Map<String, String> fields)
            throws IOException {
        String answer = api.get("/v1/ns/catalog/service", Map.of("serviceName", "orders")).text();
        for (JsonNode cluster : JsonMapper.shared().readTree(answer).path("clusters")) {
            if (cluster.has("defCkport")) {
                fields.put(
                        "public##DEFAULT_GROUP@@orders/cluster/%s/checkPort"
                                .formatted(cluster.path("name").asString()),
                        Double.toString(cluster.path("defCkport").asDouble()));
            }
        }
    }

    private static Map<String, String> service(String name, String threshold, String owner) {
        return Map.of(
                "serviceName",
                name,
                "protectThreshold",
                threshold,
                "metadata",
                "{\"owner\":\"" + owner + "\"}");
    }

    private static Map<String, String> instance(String service, int number, String... more) {
        Map<String, String> all = new HashMap<>();
        all.put("serviceName", service);
        all.put("ip", "127.0.9." + number);
        all.put("port", "9000");
        all.put("ephemeral", "false");
        all.put("weight", Integer.toString(number));
        all.put("metadata", "{\"name\":\"实例" + number + "\"}");
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all;
    }
}

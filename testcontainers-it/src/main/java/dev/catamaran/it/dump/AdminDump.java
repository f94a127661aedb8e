package dev.catamaran.it.dump;

import dev.catamaran.it.server.NacosApi;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks a running 3.x server for its whole registry, in the words of {@link LiveDump}: as it comes,
 * such a server answers the v1 and v2 API to clients only, and everything else by the interface of
 * administrators.
 */
public final class AdminDump {

    private final NacosApi api;
    private final String namespace;
    private final List<String> groups;

    /** Asks for the services of these groups in the public namespace. */
    public AdminDump(NacosApi api, List<String> groups) {
        this(api, "", groups);
    }

    /** Asks for the services of these groups in a namespace; empty means the public one. */
    public AdminDump(NacosApi api, String namespace, List<String> groups) {
        this.api = api;
        this.namespace = namespace;
        this.groups = List.copyOf(groups);
    }

    /**
     * Everything.
     *
     * @throws IOException if an answer is missing or is an error
     */
    public RegistryDump read() throws IOException {
        DumpFields fields = new DumpFields();
        for (String group : groups) {
            JsonNode list =
                    ask(
                            "/v3/admin/ns/service/list",
                            Map.of(
                                    "pageNo",
                                    "1",
                                    "pageSize",
                                    "" + LiveDump.PAGE,
                                    "groupNameParam",
                                    group,
                                    "ignoreEmptyService",
                                    "false"));
            if (list.path("totalCount").asInt(-1) != list.path("pageItems").size()) {
                throw new IOException("not all services of " + group + " are in " + list);
            }
            for (JsonNode named : list.path("pageItems")) {
                service(fields, group, named.path("name").asString(""));
            }
        }
        return fields.dump();
    }

    private void service(DumpFields fields, String group, String name) throws IOException {
        String service = group + "@@" + name;
        Map<String, String> asked = Map.of("serviceName", name, "groupName", group);
        JsonNode detail = ask("/v3/admin/ns/service", asked);
        fields.service(service, detail);
        for (Map.Entry<String, JsonNode> cluster : detail.path("clusterMap").properties()) {
            fields.cluster(service, cluster.getKey(), inOldWords(cluster.getValue()));
            Map<String, String> ofCluster =
                    Map.of(
                            "serviceName", name,
                            "groupName", group,
                            "clusterName", cluster.getKey());
            for (JsonNode instance : ask("/v3/admin/ns/instance/list", ofCluster)) {
                fields.instance(service, cluster.getKey(), instance);
            }
            // asked for no cluster, 3.1.0 gives clients DEFAULT alone
            LiveDump.seen(fields, service, ask("/v3/client/ns/instance/list", ofCluster));
        }
    }

    private static JsonNode inOldWords(JsonNode cluster) {
        return JsonMapper.shared()
                .createObjectNode()
                .set("healthChecker", cluster.path("healthChecker"))
                .set("defaultCheckPort", cluster.path("healthyCheckPort"))
                .set("useIPPort4Check", cluster.path("useInstancePortForCheck"))
                .set("metadata", cluster.path("metadata"));
    }

    private JsonNode ask(String path, Map<String, String> parameters) throws IOException {
        NacosApi.Reply reply = api.get(path, LiveDump.inNamespace(namespace, parameters));
        String said = api.address() + " answered " + path + " " + parameters + " with " + reply;
        if (!reply.isOk()) {
            throw new IOException(said);
        }
        try {
            return JsonMapper.shared().readTree(reply.text()).path("data");
        } catch (JacksonException e) {
            throw new IOException(said + ", which is no JSON", e);
        }
    }
}

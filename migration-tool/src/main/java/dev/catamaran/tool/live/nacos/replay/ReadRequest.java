package dev.catamaran.tool.live.nacos.replay;

import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.model.config.ConfigKey;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A GET below the context path, as a caller has spelled it. */
public record ReadRequest(String path, Map<String, String> parameters) {
    private static final String CONFIG_V1 = "/v1/cs/configs";
    private static final String CONFIG_V2 = "/v2/cs/config";
    private static final String CONFIG_V3 = "/v3/client/cs/config";

    /**
     * Routes without effects, whose status does not depend on the registered instances, since a
     * trial server lacks those. Other GET routes of Nacos move connections or rewrite caches.
     */
    private static final Pattern REPLAYABLE =
            Pattern.compile(
                    """
                    /v1/cs/(configs|history) | /v2/cs/(config|history/list) | /v3/client/cs/config
                    | /v3/admin/cs/config/list
                    | /(v1|v2|v3/client)/ns/instance/list | /(v1|v2|v3/admin)/ns/service/list
                    | /v1/ns/(catalog/services|operator/servers) | /v[12]/ns/operator/(metrics|switches)
                    | /v1/console/(namespaces|server/state) | /v[12]/console/health/(liveness|readiness)
                    | /(v2/console|v3/admin/core)/namespace/list | /v3/admin/core/state(/liveness|/readiness)?
                    | /v1/core/cluster/nodes | /(v2|v3/admin)/core/cluster/node/list
                    """,
                    Pattern.COMMENTS);

    /** Others can have effects: {@code udpPort} subscribes, and {@code export} packs an archive. */
    private static final Set<String> HARMLESS_PARAMETERS =
            Set.of(
                    ("tenant namespaceId namespace dataId group groupName tag serviceName clusters"
                                    + " clusterName healthyOnly search show pageNo pageSize")
                            .split(" ", -1));

    /** The read of a config by a script or an SDK of 1.x, for which the server decrypts it. */
    public static ReadRequest of(ConfigKey key) {
        return new ReadRequest(
                CONFIG_V1,
                Map.of("tenant", key.namespace(), "group", key.group(), "dataId", key.dataId()));
    }

    public boolean canBeReplayed() {
        return REPLAYABLE.matcher(path).matches()
                && HARMLESS_PARAMETERS.containsAll(parameters.keySet())
                // the details of one namespace exist only in a store that has it
                && (!parameters.containsKey("show") || config().isPresent());
    }

    /** The config whose content it asks for, with the namespace as spelled. */
    public Optional<ConfigKey> config() {
        if (!Set.of(CONFIG_V1, CONFIG_V2, CONFIG_V3).contains(path)
                || parameters.containsKey("search")) {
            return Optional.empty();
        }
        return Optional.of(
                new ConfigKey(
                        parameters.getOrDefault(
                                path.equals(CONFIG_V1) ? "tenant" : "namespaceId", ""),
                        parameters.getOrDefault(groupParameter(), ""),
                        parameters.getOrDefault("dataId", "")));
    }

    /** The same route and spelling of the namespace, for another config and without a tag. */
    public ReadRequest forConfig(String group, String dataId) {
        Map<String, String> changed = new TreeMap<>(parameters);
        changed.putAll(Map.of(groupParameter(), group, "dataId", dataId));
        changed.remove("tag");
        return new ReadRequest(path, changed);
    }

    private String groupParameter() {
        return path.equals(CONFIG_V3) ? "groupName" : "group";
    }

    /** A list is cut to its first row, because only its status and fields count. */
    public ServerCall call() {
        Map<String, String> sent = new TreeMap<>(parameters);
        sent.replace("pageNo", "1");
        sent.replace("pageSize", "1");
        return ServerCall.replayed(path, sent);
    }

    /** The config's content in a reply; empty if it has none. */
    public String content(ServerReply reply) {
        if (config().isEmpty() || !reply.isOk()) {
            return "";
        }
        return switch (path) {
            case CONFIG_V2 -> reply.anyJson().path("data").asString("");
            case CONFIG_V3 -> reply.anyJson().at("/data/content").asString("");
            default ->
                    "all".equals(parameters.get("show"))
                            ? reply.anyJson().path("content").asString("")
                            : reply.text();
        };
    }

    /** The server's own JSON in a reply; a missing node if the reply is a config's bare content. */
    public JsonNode envelope(ServerReply reply) {
        boolean bare =
                path.equals(CONFIG_V1) && config().isPresent() && !parameters.containsKey("show");
        return bare ? MissingNode.getInstance() : reply.jsonIfOk();
    }

    public String route() {
        return PublicRoutes.of("GET", path, parameters);
    }

    /** When the config in a reply was last written; empty if the reply does not say. */
    public String lastModified(ServerReply reply) {
        String field = path.equals(CONFIG_V3) ? "/data/lastModified" : "/modifyTime";
        return reply.header("Last-Modified").orElseGet(() -> reply.anyJson().at(field).toString());
    }

    @Override
    public String toString() {
        return "GET "
                + path
                + new TreeMap<>(parameters)
                        .entrySet().stream()
                                .map(Object::toString)
                                .collect(
                                        Collectors.joining(
                                                "&", parameters.isEmpty() ? "" : "?", ""));
    }
}

package dev.catamaran.tool.live.nacos.replay;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.model.config.ConfigKey;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A GET below the context path, as a caller has spelled it. */
public record ReadRequest(String path, Map<String, String> parameters) {
    private static final String CONFIG_V1 = "/v1/cs/configs";
    private static final String CONFIG_V2 = "/v2/cs/config";
    private static final String CONFIG_V3 = "/v3/client/cs/config";

    /** The user agent of a caller that also subscribes to pushes. It is not sent. */
    public static final String SUBSCRIBER = "udpPort";

    /** Stands for a slash at the end of the path. */
    private static final String SLASH = "trailingSlash";

    /**
     * Some GET routes of Nacos and its plugins move connections, create rows, renew instances or
     * pack archives. Of the actuator, the others show secrets or are compared as metrics.
     */
    private static final Pattern HAS_EFFECT =
            Pattern.compile(
                    "(?i)reload|refresh|dump|capacity|derby|export|download|beat|log(in|out)|callback"
                        + "|change|sync|start|stop|shutdown|delete|remove|clea[nr]|reset|/actuator/(?!health$|info$)");

    /** The read of a config by a script or an SDK of 1.x, for which the server decrypts it. */
    public static ReadRequest of(ConfigKey key) {
        return new ReadRequest(
                CONFIG_V1,
                Map.of("tenant", key.namespace(), "group", key.group(), "dataId", key.dataId()));
    }

    /** Whether a server has the v1 API, by itself or by a plugin. */
    public static boolean isV1Served(LiveServer server, ServerKind kind) throws IOException {
        return !kind.isV3() || !server.probe(of(new ConfigKey("", "", "")).call()).isNoRoute();
    }

    public boolean canBeReplayed() {
        return !HAS_EFFECT.matcher(route()).find();
    }

    /** The service that it reads, as the caller spelled it. */
    public Optional<ServiceKey> service() {
        return Optional.ofNullable(parameters.get("serviceName"))
                .map(
                        name ->
                                ServiceKey.of(
                                        parameters.getOrDefault("namespaceId", ""),
                                        parameters.getOrDefault("groupName", ""),
                                        name));
    }

    /** Whether its status depends on a service, client or row that a trial server may lack. */
    public boolean namesRecord() {
        return config().isEmpty()
                && !path.endsWith("/instance/list")
                && (Stream.of("serviceName", "ip", "nid", "id", "show")
                                .anyMatch(parameters::containsKey)
                        || (!path.endsWith("/list")
                                && !parameters.containsKey("search")
                                && Stream.of("dataId", "namespaceId")
                                        .anyMatch(parameters::containsKey)));
    }

    /** The same read of a config by a client of the v3 API. */
    public static ReadRequest ofV3(ConfigKey key) {
        return new ReadRequest(
                CONFIG_V3,
                Map.of(
                        "namespaceId", key.namespace(),
                        "groupName", key.group(),
                        "dataId", key.dataId()));
    }

    /** The config whose content it asks for, with the namespace as spelled. */
    public Optional<ConfigKey> config() {
        if (!Set.of(CONFIG_V1, CONFIG_V2, CONFIG_V3).contains(path)
                || parameters.containsKey("search")
                || parameters.containsKey("beta")) {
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

    /** The same read, for another instance if it names one. */
    public ReadRequest forInstance(InstanceKey instance) {
        Map<String, String> changed = new TreeMap<>(parameters);
        changed.replace("ip", instance.ip());
        changed.replace("port", Integer.toString(instance.port()));
        changed.replace("cluster", instance.cluster());
        changed.replace("clusterName", instance.cluster());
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
        sent.remove(SUBSCRIBER);
        return ServerCall.replayed(path + (sent.remove(SLASH) == null ? "" : "/"), sent);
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

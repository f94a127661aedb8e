package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosApi.Reply;
import dev.catamaran.tool.model.config.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends the calls of {@link ReleaseDifferencesIT} to one server, and records the raw replies. */
final class ReleaseCalls implements AutoCloseable {
    static final String ANONYMOUS = "anonymous";
    static final String ADMIN = "admin";
    static final String USER = ":*:*";
    static final String CONTENT = "stored-content";

    /** Each is the only permission of one user, to read and write. */
    private static final List<String> PERMISSIONS =
            List.of(USER, "public:*:*", "*:*:*", ":G:*", ":*:config/*", ":*:naming/*", "other:*:*");

    private static final String READER = "read-only";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final NacosApi api;
    private final List<String> protocols = new ArrayList<>(List.of("v1"));
    private final Map<String, GrpcConnection> connections = new HashMap<>();
    private final Map<String, String> tokens = new LinkedHashMap<>(Map.of(ANONYMOUS, ""));
    private final Map<String, Map<String, Reply>> replies = new TreeMap<>();

    ReleaseCalls(NacosApi api) {
        this.api = api;
    }

    /** Creates the users and configs that {@link #record} needs. */
    void seed() throws IOException {
        // from 2.4 on, the admin has no default password
        http(ANONYMOUS, "POST /v1/auth/users/admin?password=nacos");
        logIn(ADMIN, "nacos");
        for (int i = 0; i < PERMISSIONS.size(); i++) {
            addUser("user" + i, PERMISSIONS.get(i), "rw");
        }
        addUser(READER, USER, "r");
        String publish = "POST /v1/cs/configs?group=G&dataId=";
        for (String id : List.of("plain", "beta", "tag", "cipher-aes-secret")) {
            require(publish + id + "&content=" + CONTENT);
        }
        http(ADMIN, publish + "beta&content=beta-content", Map.of("betaIps", "127.0.0.1"));
        require(publish + "tag&tag=blue&content=tag-content");
        require(publish + "last&content=" + CONTENT);
        awaitOk("GET /v1/cs/configs?group=G&dataId=last");
    }

    private void addUser(String name, String resource, String action) throws IOException {
        require("POST /v1/auth/users?password=nacos&username=" + name);
        require("POST /v1/auth/roles?role=%s&username=%s".formatted(name, name));
        require(
                "POST /v1/auth/permissions?role=%s&resource=%s&action=%s"
                        .formatted(name, resource, action));
    }

    private void logIn(String caller, String user) {
        Reply reply =
                await().atMost(LIMIT)
                        .ignoreExceptions()
                        .until(
                                () ->
                                        http(
                                                ANONYMOUS,
                                                "POST /v1/auth/users/login?password=nacos&username="
                                                        + user),
                                Reply::isOk);
        tokens.put(
                caller, JsonMapper.shared().readTree(reply.text()).path("accessToken").asString());
    }

    /** The replies to each probe, by caller. */
    Map<String, Map<String, Reply>> record(boolean hasGrpc) throws IOException {
        logIn(ADMIN, "nacos");
        for (int i = 0; i < PERMISSIONS.size(); i++) {
            logIn(PERMISSIONS.get(i), "user" + i);
        }
        logIn(READER, READER);
        awaitOk("POST /v1/ns/instance?serviceName=stored&ip=127.0.0.1&port=9&ephemeral=false");
        String noProbes =
                "PUT /v1/ns/cluster?serviceName=stored&clusterName=DEFAULT&checkPort=9&useInstancePort4Check=true&healthChecker={\"type\":\"NONE\"}";
        // 1.3 refuses this route even to an admin
        if (http(ADMIN, noProbes).status() != 403) {
            awaitOk(noProbes);
        }
        awaitOk("GET /v1/ns/instance/list?serviceName=stored");
        if (http(ADMIN, "GET /v2/cs/config?group=G&dataId=plain").isOk()) {
            protocols.add("v2");
        }
        if (hasGrpc) {
            protocols.add("grpc");
        }
        for (String protocol : protocols) {
            for (String namespace : List.of("", "public", "null")) {
                recordNamespace(protocol, namespace);
            }
            for (String id : List.of("beta", "tag", "cipher-aes-secret", "absent")) {
                keep(
                        "content " + protocol + " " + id,
                        ADMIN,
                        read(ADMIN, protocol, "", id, id.equals("tag") ? "blue" : ""));
            }
            keep(
                    "content " + protocol + " unknown-tag",
                    ADMIN,
                    read(ADMIN, protocol, "", "tag", "green"));
        }
        recordRoutes();
        return replies;
    }

    private void recordNamespace(String protocol, String namespace) throws IOException {
        String name = protocol + "-in-" + namespace;
        String suffix = " " + protocol + " '" + namespace + "'";
        for (String caller : tokens.keySet()) {
            keep("read" + suffix, caller, read(caller, protocol, namespace, "plain", ""));
            keep("write" + suffix, caller, write(caller, protocol, namespace, name));
            keep("register" + suffix, caller, register(caller, protocol, namespace, name));
            keep("list" + suffix, caller, list(caller, protocol, namespace, name));
            if (!protocol.equals("v2")) {
                keep("listen" + suffix, caller, listen(caller, protocol, namespace));
            }
        }
        keep(
                "written" + suffix,
                ADMIN,
                http(ADMIN, "GET /v1/cs/configs?show=all&group=G&dataId=" + name));
    }

    private void recordRoutes() throws IOException {
        for (String line : Files.readAllLines(Path.of("src/test/resources/release-routes.txt"))) {
            String call =
                    line.replace("$PAGE", "pageNo=1&pageSize=10")
                            .replace("$CONFIG", "dataId=plain&group=G")
                            .replace("$INSTANCE", "$SERVICE&ip=127.0.0.1&port=9&ephemeral=true")
                            .replace("$SERVICE", "serviceName=routes");
            // these parameters select another handler, so they are part of the route
            String route = line.replaceFirst("\\?(?!search=|show=|beta=|export=).*|&.*", "");
            for (String caller : List.of(ANONYMOUS, USER, ADMIN)) {
                keep("route " + route, caller, http(caller, call));
            }
            if (route.equals("POST /v1/ns/instance")) {
                awaitOk(call.replace("POST", "GET"));
            }
        }
    }

    private Reply read(String caller, String protocol, String namespace, String id, String tag)
            throws IOException {
        return protocol.equals("grpc")
                ? grpc(
                        caller,
                        "ConfigQueryRequest",
                        Map.of("tenant", namespace, "group", "G", "dataId", id, "tag", tag))
                : http(
                        caller,
                        "GET "
                                + config(protocol, namespace, id)
                                + (tag.isEmpty() ? "" : "&tag=" + tag));
    }

    private Reply write(String caller, String protocol, String namespace, String id)
            throws IOException {
        return protocol.equals("grpc")
                ? grpc(
                        caller,
                        "ConfigPublishRequest",
                        Map.of("tenant", namespace, "group", "G", "dataId", id, "content", CONTENT))
                : http(caller, "POST " + config(protocol, namespace, id) + "&content=" + CONTENT);
    }

    private static String config(String protocol, String namespace, String id) {
        return (protocol.equals("v1") ? "/v1/cs/configs?tenant=" : "/v2/cs/config?namespaceId=")
                + namespace
                + "&group=G&dataId="
                + id;
    }

    /**
     * Listens with the MD5 of the default namespace's config, so any other one counts as changed.
     */
    private Reply listen(String caller, String protocol, String namespace) throws IOException {
        String md5 = Release.md5Of(CONTENT);
        if (protocol.equals("grpc")) {
            Map<String, String> config =
                    Map.of("tenant", namespace, "group", "G", "dataId", "plain", "md5", md5);
            return grpc(
                    caller,
                    "ConfigBatchListenRequest",
                    Map.of("listen", true, "configListenContexts", List.of(config)));
        }
        String config = "plain\2G\2" + md5 + (namespace.isEmpty() ? "" : "\2" + namespace) + "\1";
        return http(
                caller,
                "POST /v1/cs/configs/listener?tenant=" + namespace + "&Listening-Configs=" + config,
                Map.of("Long-Pulling-Timeout", "30000", "Long-Pulling-Timeout-No-Hangup", "true"));
    }

    private Reply register(String caller, String protocol, String namespace, String service)
            throws IOException {
        return protocol.equals("grpc")
                ? grpc(
                        caller,
                        "InstanceRequest",
                        Map.of(
                                "namespace",
                                namespace,
                                "groupName",
                                "G",
                                "serviceName",
                                service,
                                "type",
                                "registerInstance",
                                "instance",
                                Map.of("ip", "127.0.0.1", "port", 9, "clusterName", "DEFAULT")))
                : http(
                        caller,
                        "POST /%s/ns/instance?namespaceId=%s&groupName=G&serviceName=%s&ip=127.0.0.1&port=9&ephemeral=true"
                                .formatted(protocol, namespace, service));
    }

    private Reply list(String caller, String protocol, String namespace, String service)
            throws IOException {
        return protocol.equals("grpc")
                ? grpc(
                        caller,
                        "ServiceQueryRequest",
                        Map.of(
                                "namespace",
                                namespace,
                                "groupName",
                                "G",
                                "serviceName",
                                service,
                                "cluster",
                                ""))
                : http(
                        caller,
                        "GET /%s/ns/instance/list?namespaceId=%s&groupName=G&serviceName=%s"
                                .formatted(protocol, namespace, service));
    }

    private Reply grpc(String caller, String type, Map<String, ?> fields) {
        JsonNode body =
                connections
                        .computeIfAbsent(
                                type.startsWith("Config") ? "config" : "naming",
                                module -> new GrpcConnection(api.address(), module))
                        .request(type, fields, login(caller));
        return new Reply(GrpcConnection.status(body), body.toString());
    }

    private Reply http(String caller, String call) throws IOException {
        return http(caller, call, Map.of());
    }

    private Reply http(String caller, String call, Map<String, String> headers) throws IOException {
        AccessTable.Route route = AccessTable.Route.of(call);
        Map<String, String> parameters = route.parameters(value -> value);
        parameters.putAll(login(caller));
        return api.send(route.method(), route.path(), parameters, headers);
    }

    private Map<String, String> login(String caller) {
        return caller.equals(ANONYMOUS) ? Map.of() : Map.of("accessToken", tokens.get(caller));
    }

    private void require(String call) throws IOException {
        assertThat(http(ADMIN, call)).as(call).matches(Reply::isOk);
    }

    private void awaitOk(String call) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> require(call));
    }

    private void keep(String probe, String caller, Reply reply) {
        replies.computeIfAbsent(probe, key -> new LinkedHashMap<>()).put(caller, reply);
    }

    @Override
    public void close() {
        connections.values().forEach(GrpcConnection::close);
    }
}

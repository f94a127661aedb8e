package dev.catamaran.it.server;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A call of the v1 API as Nacos 3.3 takes it, for the few routes by which a test observes. */
record V3Call(String path, Map<String, String> parameters) {

    private static final String LIST = "/v3/client/ns/instance/list";
    private static final String READ = "/v3/client/cs/config";
    private static final int NO_SUCH_CONFIG = 20004;

    static Optional<V3Call> of(String method, String path, Map<String, String> old) {
        Map<String, String> parameters = new HashMap<>(old);
        if (old.containsKey("group")) {
            parameters.put("groupName", parameters.remove("group"));
        }
        parameters.computeIfPresent(
                "serviceName", (key, name) -> name.replace("DEFAULT_GROUP@@", ""));
        if (path.equals("/v1/ns/service/list")) {
            // a test lists the services only to see that an application may read
            parameters.put("serviceName", "any");
        }
        String moved =
                switch (path) {
                    case "/v1/ns/instance/list", "/v1/ns/service/list" -> LIST;
                    case "/v1/cs/configs" -> method.equals("GET") ? READ : "/v3/admin/cs/config";
                    case "/v1/ns/instance", "/v1/ns/service", "/v1/ns/cluster" ->
                            path.replace("/v1/", "/v3/admin/");
                    default -> "";
                };
        return moved.isEmpty() ? Optional.empty() : Optional.of(new V3Call(moved, parameters));
    }

    /** The answer in the form of the v1 API. */
    NacosApi.Reply asOld(NacosApi.Reply reply) {
        if (!reply.isOk()) {
            return reply;
        }
        JsonNode answer = JsonMapper.shared().readTree(reply.text());
        JsonNode data = answer.path("data");
        int code = answer.path("code").asInt(-1);
        if (code != 0) {
            return new NacosApi.Reply(code == NO_SUCH_CONFIG ? 404 : 500, reply.text());
        }
        if (path.equals(LIST)) {
            boolean healthyOnly = "true".equals(parameters.get("healthyOnly"));
            ObjectNode list = JsonMapper.shared().createObjectNode();
            list.putArray("hosts")
                    .addAll(
                            data.valueStream()
                                    .filter(
                                            host ->
                                                    !healthyOnly
                                                            || host.path("healthy")
                                                                    .asBoolean(false))
                                    .toList());
            return new NacosApi.Reply(200, list.toString());
        }
        return new NacosApi.Reply(
                200, path.equals(READ) ? data.path("content").asString("") : data.toString());
    }
}

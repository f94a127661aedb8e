package dev.catamaran.it.upgrade;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The calls that every caller makes at Nacos and at a member, in this order. */
final class AccessTable {

    static final String CONFIG = "access-table";

    /** Stands for the caller's name, where a call would otherwise succeed only once. */
    static final String CALLER = "CALLER";

    /** Who calls. */
    enum Caller {
        NONE,
        EXPIRED,
        FORGED,
        READ_ONLY,
        OTHER_NAMESPACE,
        READ_WRITE,
        ADMIN,
        MEMBER
    }

    /** An HTTP call: a method, and a path below the context path with its query. */
    record Route(String method, String target) {

        static Route of(String line) {
            String[] words = line.split(" ", 2);
            return new Route(words[0], words[1]);
        }

        String path() {
            return target.split("\\?", 2)[0];
        }

        Map<String, String> parameters(Function<String, String> values) {
            Map<String, String> parameters = new HashMap<>();
            for (String pair : target.substring(path().length()).split("[?&]", -1)) {
                if (!pair.isEmpty()) {
                    String[] parts = pair.split("=", 2);
                    parameters.put(parts[0], values.apply(parts[1]));
                }
            }
            return parameters;
        }
    }

    /** A call that a member allows to other callers than Nacos does. */
    record Difference(Route route, Set<Caller> allowed, String why) {}

    /** A gRPC request on a connection of this module. */
    record Request(String module, String type, Map<String, ?> fields) {}

    private static final Set<Caller> OPERATORS = Set.of(Caller.ADMIN, Caller.MEMBER);

    static final List<Difference> DIFFERENCES =
            List.of(
                    new Difference(
                            Route.of("PUT /v1/ns/operator/log?logName=naming-main&logLevel=INFO"),
                            OPERATORS,
                            "it changes the server"),
                    new Difference(
                            Route.of("GET /v1/ns/operator/push/state?detail=false&reset=true"),
                            OPERATORS,
                            "it resets counters"),
                    new Difference(
                            Route.of("GET /catamaran/v1/status"),
                            OPERATORS,
                            "Nacos has no such route"),
                    new Difference(
                            Route.of("PUT /v1/cs/ops/log?logName=config-server&logLevel=INFO"),
                            Set.of(),
                            "it is not relayed"));

    private static final String ROUTES =
            """
            POST /v1/ns/service?serviceName=made-by-CALLER&protectThreshold=0
            PUT /v1/ns/service?serviceName=made-by-CALLER&protectThreshold=0.5
            DELETE /v1/ns/service?serviceName=made-by-CALLER
            POST /v1/ns/instance?$INSTANCE
            PUT /v1/ns/instance?$INSTANCE&weight=2
            PUT /v1/ns/instance/beat?$INSTANCE
            GET /v1/ns/instance?$INSTANCE
            GET /v1/ns/instance/list?serviceName=table
            GET /v1/ns/instance/list?serviceName=table&namespaceId=other
            GET /v1/ns/service?serviceName=table
            GET /v1/ns/service/list?pageNo=1&pageSize=10
            GET /v1/ns/service/subscribers?serviceName=table
            GET /v1/ns/catalog/services?pageNo=1&pageSize=10&withInstances=false
            GET /v1/ns/catalog/service?serviceName=table&groupName=DEFAULT_GROUP
            GET /v1/ns/catalog/instances?serviceName=table&clusterName=DEFAULT&pageNo=1&pageSize=10
            PUT /v1/ns/cluster?serviceName=table&clusterName=DEFAULT&checkPort=80&useInstancePort4Check=true&healthChecker={"type":"NONE"}
            GET /v2/ns/instance/list?serviceName=table
            GET /v2/ns/service?serviceName=table
            GET /v2/ns/service/list
            DELETE /v1/ns/instance?$INSTANCE
            POST /v2/ns/instance?$INSTANCE
            DELETE /v2/ns/instance?$INSTANCE
            GET /v2/ns/client/list
            GET /v1/ns/health/checkers
            GET /v1/ns/service/selector/types
            GET /v1/ns/operator/metrics
            GET /v1/ns/operator/switches
            PUT /v1/ns/operator/switches?entry=pushCacheMillis&value=10000&debug=true
            GET /v1/core/cluster/self
            GET /v1/core/cluster/nodes
            GET /v2/core/cluster/node/list
            GET /v1/console/health/liveness
            GET /v1/console/server/state
            GET /v1/cs/configs?$CONFIG
            POST /v1/cs/configs?$CONFIG&content=changed
            DELETE /v1/cs/configs?dataId=absent&group=DEFAULT_GROUP
            GET /v1/cs/history?search=accurate&$CONFIG
            GET /v2/cs/config?$CONFIG
            GET /v1/console/namespaces
            PUT /v1/console/namespaces?namespace=other&namespaceShowName=other&namespaceDesc=other
            GET /v1/auth/users?search=accurate&pageNo=1&pageSize=10
            GET /v1/auth/roles?search=accurate&pageNo=1&pageSize=10
            GET /index.html
            """;

    private AccessTable() {}

    /** The HTTP calls; the instances that they register lie at {@code address}. */
    static List<Route> routes(String address) {
        URI at = URI.create("http://" + address);
        return ROUTES.replace(
                        "$INSTANCE",
                        "serviceName=table&ip=" + at.getHost() + "&port=" + at.getPort())
                .replace("$CONFIG", "dataId=" + CONFIG + "&group=DEFAULT_GROUP")
                .lines()
                .map(Route::of)
                .toList();
    }

    /** The gRPC requests; the instances that they register lie at {@code address}. */
    static List<Request> requests(String address) {
        URI at = URI.create("http://" + address);
        Map<String, ?> ephemeral =
                Map.of(
                        "ip",
                        at.getHost(),
                        "port",
                        at.getPort(),
                        "clusterName",
                        "DEFAULT",
                        "ephemeral",
                        true);
        Map<String, ?> persistent =
                Map.of(
                        "ip",
                        at.getHost(),
                        "port",
                        at.getPort(),
                        "clusterName",
                        "DEFAULT",
                        "ephemeral",
                        false);
        List<Request> all = new ArrayList<>();
        all.add(
                naming(
                        "InstanceRequest",
                        "single",
                        Map.of("type", "registerInstance", "instance", ephemeral)));
        all.add(
                naming(
                        "BatchInstanceRequest",
                        "batch",
                        Map.of("type", "batchRegisterInstance", "instances", List.of(ephemeral))));
        all.add(
                naming(
                        "PersistentInstanceRequest",
                        "persistent",
                        Map.of("type", "registerInstance", "instance", persistent)));
        all.add(naming("ServiceQueryRequest", "single", Map.of("cluster", "")));
        all.add(naming("ServiceListRequest", "", Map.of("pageNo", 1, "pageSize", 10)));
        all.add(
                naming(
                        "SubscribeServiceRequest",
                        "single",
                        Map.of("subscribe", false, "clusters", "")));
        all.add(
                new Request(
                        "config",
                        "ConfigQueryRequest",
                        Map.of("dataId", CONFIG, "group", "DEFAULT_GROUP", "tenant", "")));
        all.add(
                new Request(
                        "config",
                        "ConfigPublishRequest",
                        Map.of(
                                "dataId",
                                "over-grpc",
                                "group",
                                "DEFAULT_GROUP",
                                "tenant",
                                "",
                                "content",
                                "changed")));
        return all;
    }

    private static Request naming(String type, String service, Map<String, ?> more) {
        Map<String, Object> fields = new HashMap<>(more);
        fields.putAll(
                Map.of(
                        "namespace",
                        "public",
                        "groupName",
                        "DEFAULT_GROUP",
                        "serviceName",
                        service));
        return new Request("naming", type, fields);
    }
}

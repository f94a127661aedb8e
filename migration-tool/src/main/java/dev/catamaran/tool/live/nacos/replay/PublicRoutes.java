package dev.catamaran.tool.live.nacos.replay;

import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.release.Trait;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Classifies the HTTP routes that applications and scripts call, and knows their successors. */
public final class PublicRoutes {
    private static final String METRICS = "/v1/ns/operator/metrics";

    private static final List<String> SELECTORS = GeneratedDifferences.selectors();

    private PublicRoutes() {}

    /** What the Java SDK's {@code getServerStatus} calls over HTTP. */
    public static String sdkStatus() {
        return "GET /v1/ns/operator/metrics";
    }

    /** No route of the console answers on both sides of a roll to 3.x. */
    public static String balancerAdvice(String target) {
        return "Nacos 3.x does not serve /v1/console/ or /v2/console/ at its main port. A load"
                + " balancer that checks /v1/console/health/ must use "
                + healthCheck(target)
                + ".";
    }

    /** A health check that works before and after an upgrade to this release. */
    private static String healthCheck(String target) {
        return !Trait.LACKS_V1_API.test(target)
                ? "a TCP check or " + METRICS + ", which needs no login from 1.4 on"
                : "a TCP check";
    }

    /** Names a call's route as the release table does, such as {@code GET /path?show=all}. */
    public static String of(String method, String path, Map<String, String> parameters) {
        // Spring answers these with the handler for GET, and load balancers send them
        return method.replaceFirst("HEAD|OPTIONS", "GET")
                + " "
                + path.replaceFirst("/$", "")
                + SELECTORS.stream()
                        .filter(parameters::containsKey)
                        .findFirst()
                        .map(name -> "?" + name + "=" + parameters.get(name))
                        .orElse("");
    }

    /** The API's version, if the route reads or publishes the content of one config. */
    public static Optional<String> configApi(String route) {
        return route.matches("(GET|POST) (/v1/cs/configs|/v2/cs/config)")
                ? Optional.of(route.split("/", -1)[1])
                : Optional.empty();
    }

    /** Only the config clients of 1.x call this. */
    public static boolean isLongPoll(String path) {
        return path.equals("/v1/cs/configs/listener");
    }

    /** The other paths that a config client of 1.x calls. */
    public static boolean isOfOldConfigClient(String path) {
        return path.matches("/v1/(cs/configs|auth/users/login)");
    }

    public static boolean isLogin(String path) {
        return path.matches("/v[13]/auth/(users?/)?login");
    }

    /** Whether Nacos 3.x and the legacy adapter count a route of v1 or v2 as one for operators. */
    public static boolean isOldAdminRoute(String route) {
        return route.matches("\\S+ /v[12]/.*")
                && !route.matches(
                        "\\S+ /v1/(cs/configs(/listener)?|ns/(instance/(list|beat)|service/list|operator/metrics)|auth/(users/)?login)")
                && !isRegistration(route);
    }

    /** Whether the route registers or deregisters an instance. */
    public static boolean isRegistration(String route) {
        return route.matches("(POST|DELETE) /v1/ns/instance");
    }

    public static boolean isNaming(String path) {
        return path.matches("/v[12]/ns/.*");
    }

    /** Whether the route only tells that a server is up. */
    public static boolean isHealthCheck(String route) {
        return route.matches("GET /v[12]/console/(health/\\w+|server/state)");
    }

    public static boolean isMetrics(String route) {
        return route.equals("GET /actuator/prometheus");
    }

    /**
     * Whether the driver or another verb may have called the route, as a server's counter has it.
     */
    public static boolean isCalledByCatamaran(String route) {
        return route.matches(
                ".* (/v3/.*|/v[12]/(cs|core|console|auth)/.*"
                    + "|/v[12]/ns/(instance|service|cluster|catalog|client|raft|upgrade|health/instance|operator(?!/(distro|push)))(/.*)?)");
    }

    /** The call that adds a permission; the console offers only whole namespaces. */
    public static String grant(String role, String resource, String action) {
        return "POST /v1/auth/permissions with role=%s&resource=%s&action=%s"
                .formatted(role, resource, action);
    }

    /** Whether servers call the route among each other. */
    public static boolean isForPeers(String route) {
        return route.matches(
                ".* /v1/(cs/communication|core/cluster/report|ns/(distro|raft/(beat|vote|datum|peer)"
                    + "|service/(status|checksum)|operator/server/status|upgrade/ops)).*");
    }

    /** What a caller of a removed route should use; empty if the route has no successor. */
    public static Optional<String> replacement(String route, String target) {
        if (isHealthCheck(route)) {
            return Optional.of(healthCheck(target));
        } else if (route.contains("/console/namespace")) {
            return Optional.of(
                    "/v3/admin/core/namespace (to list them, /v3/admin/core/namespace/list) after"
                            + " the upgrade");
        } else if (Trait.LACKS_V1_API.test(target)) {
            return Optional.of(
                    route.endsWith(METRICS) ? healthCheck(target) : "the v3 API after the upgrade");
        } else if (route.matches("GET /v1/auth/\\w+")) {
            return Optional.of("the same route with search=accurate");
        } else if (route.contains("/health/instance")) {
            return Optional.of("PUT /v1/ns/instance with the parameter enabled");
        } else if (route.contains("/v2/ns/")) {
            return Optional.of(route.replace("/v2/", "/v1/"));
        } else if (route.contains("/ns/api/")) {
            return Optional.of("/v1/ns/instance/list and /v1/ns/service/list");
        } else if (route.endsWith("/metrics")) {
            return Optional.of(METRICS);
        }
        return Optional.of("/v1/core/cluster/nodes")
                .filter(nodes -> route.matches("GET .*/(servers|state|leader|nodes|nodes/self)"));
    }
}

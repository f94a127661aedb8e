package dev.catamaran.server.auth;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Who may call which HTTP route. Pure. A route that is not listed here is an operator's order. */
public final class AccessRules {

    /** What a route asks of its caller. */
    public enum Rule {
        /** Nothing. Routes between members are open here and guarded by source and identity. */
        OPEN,
        /** With logins on, any user, who may also log in by HTTP Basic authentication. */
        LOGIN,
        /** With logins on, the right to read the service that the call names. */
        READ,
        /** With logins on, the right to read the whole namespace. */
        LIST,
        /** With logins on, the right to write the service that the call names. */
        WRITE,
        /** With logins on, an admin. */
        INSPECT,
        /** An admin; with logins off, the admin token if there is one. */
        ORDER
    }

    private static final String ANY = "*";

    /** By method and path, and by method and a path that ends in {@code /**}. */
    private static final Map<String, Rule> RULES = new HashMap<>();

    static {
        for (String ns : List.of("/nacos/v1/ns", "/nacos/v2/ns")) {
            add(
                    Rule.WRITE,
                    "POST PUT PATCH DELETE",
                    ns,
                    "/instance /instance/beat /instance/metadata/batch /service /cluster /health"
                            + " /health/instance");
            add(
                    Rule.READ,
                    "GET",
                    ns,
                    "/instance /instance/list /service /service/subscribers /catalog/service");
            add(Rule.READ, ANY, ns, "/catalog/instances");
            add(Rule.LIST, "GET", ns, "/service/list /service/names /catalog/services");
            add(
                    Rule.OPEN,
                    ANY,
                    ns,
                    "/instance/statuses /instance/statuses/** /health/server /health/checkers"
                            + " /service/selector/types");
            for (String operator : List.of(ns + "/operator", ns + "/ops")) {
                add(
                        Rule.OPEN,
                        "GET",
                        operator,
                        "/switches /metrics /servers /push/state /server/status /cluster/state"
                                + " /cluster/states /distro/**");
                add(Rule.ORDER, "PUT", operator, "/switches /log");
            }
        }
        // open in Nacos 1.x, where they get round the login
        add(Rule.WRITE, ANY, "/nacos/v1/ns/api", "/clientBeat");
        add(Rule.READ, ANY, "/nacos/v1/ns/api", "/srvIPXT");
        add(Rule.LIST, ANY, "/nacos/v1/ns/api", "/allDomNames");

        add(Rule.READ, "GET", "/nacos/v1/ns/upgrade/ops", "/service /instance /instance/list");
        add(Rule.LIST, ANY, "/nacos/v1/ns/upgrade/ops", "/service/list /service/names");
        add(Rule.ORDER, "POST PUT DELETE", "/nacos/v1/ns/upgrade/ops", "/service /instance");
        add(Rule.OPEN, "GET", "/nacos/v1/ns/upgrade/ops", "/metrics");

        add(
                Rule.OPEN,
                ANY,
                "/nacos/v1",
                "/ns/raft/** /ns/distro/** /ns/service/status /core/cluster/report"
                        + " /cs/communication/**");
        add(Rule.OPEN, ANY, "/catamaran/v1", "/internal/**");
        add(Rule.OPEN, "GET", "", "/actuator/health /nacos/actuator/health");

        add(
                Rule.INSPECT,
                "GET",
                "/nacos",
                "/v1/core/cluster/** /v2/core/cluster/** /v2/ns/client /v2/ns/client/**"
                        + " /v2/core/loader/current /v2/core/loader/cluster");
        add(
                Rule.ORDER,
                "GET",
                "/nacos/v2/core/loader",
                "/reloadClient /reloadCurrent /smartReloadCluster");
        add(
                Rule.ORDER,
                "POST",
                "/nacos",
                "/v1/core/ops/raft /v2/core/ops/raft /v1/core/cluster/switch/lookup"
                        + " /v1/core/cluster/server/leave");
        add(Rule.ORDER, "PUT DELETE", "/nacos/v2/core/cluster", "/node/list /lookup /nodes");
        add(
                Rule.OPEN,
                "GET",
                "/nacos",
                "/v1/core/ops/idInfo /v2/core/ops/ids /v1/console/health/** /v2/console/health/**"
                        + " /v1/console/server/state");

        add(
                Rule.OPEN,
                "GET",
                "",
                "/actuator/prometheus /nacos/actuator/prometheus /catamaran /catamaran/"
                        + " /catamaran/dashboard.css /catamaran/dashboard.js /catamaran/page.js"
                        + " /catamaran/verdict.js /catamaran/views.js /catamaran/charts.js"
                        + " /catamaran/texts.json");
        // Nacos guards only the list of all targets, and scrapers of the others send no login
        add(Rule.LOGIN, "GET", "/nacos", "/prometheus");
        add(Rule.OPEN, "GET", "/nacos", "/prometheus/namespaceId/**");
        add(Rule.OPEN, "GET", "/catamaran/v1", "/healthz /healthz/**");
        add(
                Rule.INSPECT,
                "GET",
                "/catamaran/v1",
                "/status /history /preflight /explain /digest /diff /records /audit /legacy"
                        + " /members /copies /raft /upstream");
        add(
                Rule.ORDER,
                "POST",
                "/catamaran/v1",
                "/phase /hold /release /members /resync /mirror/confirm-deletes"
                        + " /legacy/allow-deletes /upstream");
        add(Rule.ORDER, "POST DELETE", "/catamaran/v1", "/legacy/switch");
    }

    private AccessRules() {}

    private static void add(Rule rule, String methods, String prefix, String paths) {
        for (String method : methods.split(" ", -1)) {
            for (String path : paths.split(" ", -1)) {
                RULES.put(method + " " + prefix + path, rule);
            }
        }
    }

    /**
     * The rule that is listed for a call.
     *
     * @param path decoded and normalised
     */
    public static Optional<Rule> find(String method, String path) {
        String asked = method.equals("HEAD") ? "GET" : method;
        Optional<Rule> rule = listed(asked, path);
        for (int end = path.lastIndexOf('/');
                rule.isEmpty() && end > 0;
                end = path.lastIndexOf('/', end - 1)) {
            rule = listed(asked, path.substring(0, end) + "/**");
        }
        return rule;
    }

    private static Optional<Rule> listed(String method, String path) {
        return Optional.ofNullable(RULES.get(method + " " + path))
                .or(() -> Optional.ofNullable(RULES.get(ANY + " " + path)));
    }
}

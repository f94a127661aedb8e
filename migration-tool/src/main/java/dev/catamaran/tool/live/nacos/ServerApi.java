package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a server says about itself. Unless a method says otherwise, a bad answer reads as one that
 * tells nothing; a caller that needs the reason passes a transport that throws it.
 */
public record ServerApi(Transport transport, ServerKind kind) {

    static final String STATE = "/v1/console/server/state";
    static final String STATE_V3 = "/v3/admin/core/state";
    static final String METRICS = "/v1/ns/operator/metrics";
    static final String UPGRADE_METRICS = "/v1/ns/upgrade/ops/metrics";
    static final String SWITCHES = "/v1/ns/operator/switches";
    private static final String METRICS_V3 = "/v3/admin/ns/ops/metrics";
    private static final String SWITCHES_V3 = "/v3/admin/ns/ops/switches";
    private static final String HEALTH = "/v1/console/health/";
    private static final String READINESS = HEALTH + "readiness";

    private static final int MAX_NAMES = 1_000;

    /**
     * How a server runs.
     *
     * @param version empty if it tells none
     * @param database such as {@code mysql}, or blank if none is set; older servers do not tell
     */
    public record State(String version, boolean standalone, Optional<String> database) {}

    /**
     * The upgrade metrics of Nacos 2.0.2 to 2.1.2.
     *
     * @param tasks copies that wait
     * @param onlyV1 services that only the 1.x model has, {@code namespace##group@@name}
     * @param onlyV2 services that only the 2.x model has
     */
    public record Upgrade(
            boolean upgraded,
            boolean doubleWrite,
            long tasks,
            long servicesV1,
            long servicesV2,
            long instancesV1,
            long instancesV2,
            List<String> onlyV1,
            List<String> onlyV2) {}

    /** A client's gRPC connection, with what the client calls itself. */
    public record Connection(String id, String ip, String agent) {}

    /** For a server of 1.x or 2.x. */
    public ServerApi(Transport transport) {
        this(transport, ServerKind.ANY_WITH_V1);
    }

    /** Where 3.x answers a health probe, whose old route has moved to the console's port. */
    public static String healthPathOn3x(String path) {
        return path.replace(HEALTH, STATE_V3 + "/");
    }

    /** The same change, as advice. */
    public static String healthPathAdvice() {
        return "replace %s with %s".formatted(HEALTH, healthPathOn3x(HEALTH));
    }

    /** The content of a good answer to the route that this kind of server has. */
    private JsonNode content(String path, String pathOf3x) throws IOException {
        return kind.isV3() ? get(pathOf3x).jsonIfOk().path("data") : get(path).jsonIfOk();
    }

    /** All that it says about its modules. */
    public JsonNode stateFields() throws IOException {
        return content(STATE, STATE_V3);
    }

    public State state() throws IOException {
        JsonNode json = stateFields();
        // the mode's field was renamed in 2.3
        boolean standalone =
                Stream.of("standalone_mode", "startup_mode")
                        .anyMatch(field -> json.path(field).asString("").equals("standalone"));
        return new State(
                json.path("version").asString(""),
                standalone,
                json.optional("datasource_platform").map(value -> value.asString("")));
    }

    /** The status of its naming module, such as {@code UP} or {@code STARTING}. */
    public String namingStatus() throws IOException {
        return content(METRICS, METRICS_V3).path("status").asString("");
    }

    public boolean isReady() throws IOException {
        return kind.isV3() ? get(STATE_V3 + "/readiness").isDone() : get(READINESS).isOk();
    }

    /** Why it is not ready, in its own words; empty unless it says so. */
    public Optional<String> whyNotReady() throws IOException {
        ServerReply ready = get(kind.isV3() ? STATE_V3 + "/readiness" : READINESS);
        // Nacos 3.x reports it with the status 200 and an error code
        if (ready.status() == 500
                || ready.status() == 503
                || (kind.isV3() && ready.isOk() && !ready.isDone())) {
            return Optional.of(ready.shown());
        }
        ServerReply metrics = get(kind.isV3() ? METRICS_V3 : METRICS);
        if (metrics.status() == 503) {
            // a server that is not UP refuses every call of its naming API, this one too
            return Optional.of(metrics.shown());
        }
        return Optional.of(
                        metrics.jsonIfOk()
                                .at(kind.isV3() ? "/data/status" : "/status")
                                .asString(""))
                .filter(status -> !status.isEmpty() && !status.equals("UP"))
                .map(status -> "its status is " + status);
    }

    /** Fails unless its config module is healthy. */
    public void requireConfigsHealthy() throws IOException {
        get("/v1/cs/health").requireOk();
    }

    /** Its clock, to the second. */
    public Optional<Instant> clock() throws IOException {
        try {
            return get(METRICS)
                    .header("Date")
                    .map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
        } catch (DateTimeException noDate) {
            return Optional.empty();
        }
    }

    /** How many services it has in all namespaces. */
    public OptionalLong serviceCount() throws IOException {
        return count("serviceCount");
    }

    public OptionalLong instanceCount() throws IOException {
        return count("instanceCount");
    }

    /** From 2.0.4 on, a server tells its counts only when asked so. */
    private OptionalLong count(String field) throws IOException {
        ServerCall call =
                ServerCall.get(kind.isV3() ? METRICS_V3 : METRICS).with("onlyStatus", "false");
        JsonNode json = transport.send(call).jsonIfOk();
        return (kind.isV3() ? json.path("data") : json).path(field).longValueOpt();
    }

    public Optional<Upgrade> upgrade() throws IOException {
        JsonNode json =
                transport.send(ServerCall.get(UPGRADE_METRICS).with("json", "true")).jsonIfOk();
        if (!json.has("upgraded")) {
            return Optional.empty();
        }
        return Optional.of(
                new Upgrade(
                        json.path("upgraded").asBoolean(false),
                        json.path("isDoubleWriteEnabled").asBoolean(true),
                        json.path("doubleWriteDelayTaskCount").asLong(0),
                        json.path("serviceCountV1").asLong(0),
                        json.path("serviceCountV2").asLong(0),
                        json.path("instanceCountV1").asLong(0),
                        json.path("instanceCountV2").asLong(0),
                        names(json.path("service.V1.not.in.V2")),
                        names(json.path("service.V2.not.in.V1"))));
    }

    private static List<String> names(JsonNode lines) {
        return lines.asString("").lines().filter(line -> !line.isBlank()).limit(MAX_NAMES).toList();
    }

    /** What the client of each gRPC connection calls itself; other servers are left out. */
    public List<String> connectedClients() throws IOException {
        return connections().stream().map(Connection::agent).toList();
    }

    /** The gRPC connections of clients. */
    public List<Connection> connections() throws IOException {
        return content("/v2/core/loader/current", "/v3/admin/core/loader/current")
                .valueStream()
                .map(connection -> connection.path("metaInfo"))
                .filter(JsonNode::isObject)
                .filter(who -> !who.at("/labels/source").asString("").equals("cluster"))
                .map(
                        who ->
                                new Connection(
                                        who.path("connectionId").asString(""),
                                        who.path("clientIp").asString(""),
                                        who.path("version").asString("")))
                .filter(one -> !one.agent().startsWith("Nacos-Server"))
                .toList();
    }

    /**
     * Has it read its configs from the database again, in the background. Fails on a bad answer.
     */
    public void reloadConfigs() throws IOException {
        transport
                .send(
                        ServerCall.of(
                                "POST",
                                kind.isV3()
                                        ? "/v3/admin/cs/ops/localCache"
                                        : "/v1/cs/ops/localCache"))
                .requireOk();
    }

    /** Sets the level of the logger {@code com.alibaba.nacos.core} until a server of 3.x stops. */
    public void setCoreLogLevel(String level) throws IOException {
        String body = "{\"logName\":\"core\",\"logLevel\":\"%s\"}".formatted(level);
        transport.send(ServerCall.of("PUT", "/v3/admin/core/ops/log").jsonBody(body)).requireOk();
    }

    /** Asks a gRPC client to reconnect, to this server if that is in its own server list. */
    public void moveClient(String connection, String server) throws IOException {
        ServerCall call =
                kind.isV3()
                        ? ServerCall.of("POST", "/v3/admin/core/loader/reloadClient")
                        : ServerCall.get("/v2/core/loader/reloadClient");
        // Nacos splits the address at every colon, which breaks an IPv6 one
        transport
                .send(
                        call.inQuery("connectionId", connection)
                                .inQuery("redirectAddress", server.startsWith("[") ? "" : server))
                .requireOk();
    }

    /**
     * The addresses of the ephemeral instances that a server of 2.2 on keeps by HTTP heartbeats.
     */
    public List<String> heartbeatAddresses() throws IOException {
        return new NamingClients(transport, kind)
                .ids().orElse(List.of()).stream()
                        .filter(id -> id.endsWith("#true"))
                        // the driver's canaries, whose clients outlive a job by some minutes
                        .filter(id -> !id.matches("127\\.0\\.\\d\\.\\d+:9#true"))
                        .map(id -> id.replaceFirst(":\\d+#true$", ""))
                        .toList();
    }

    /** The naming switches that have a plain value. Fails on a bad answer. */
    public Map<String, String> switches() throws IOException {
        Map<String, String> switches = new TreeMap<>();
        for (Map.Entry<String, JsonNode> one :
                (kind.isV3() ? get(SWITCHES_V3).data() : get(SWITCHES).json()).properties()) {
            if (one.getValue().isValueNode() && !one.getValue().isNull()) {
                switches.put(one.getKey(), one.getValue().asString());
            }
        }
        return switches;
    }

    /** Whether a Nacos server shows default switches in place of its own, as 2.1 can. */
    public boolean hidesSwitches() throws IOException {
        return "false".equals(switches().get("doubleWriteEnabled"))
                && Trait.HAS_OPTIONAL_DOUBLE_WRITE.test(state().version());
    }

    /** The request that turns pushes on or off, in this server's memory only. */
    public ServerCall pushSwitch(boolean on) {
        return switchCall("pushEnabled", on).inQuery("debug", "true");
    }

    /** The URL prefixes that a server of 1.x or 2.x refuses, each with its HTTP status. */
    public Map<String, Integer> limitedUrls() throws IOException {
        Map<String, Integer> limits = new TreeMap<>();
        get(SWITCHES)
                .json()
                .path("limitedUrlMap")
                .forEachEntry((prefix, status) -> limits.put(prefix, status.asInt(0)));
        return limits;
    }

    /** The request that replaces {@link #limitedUrls}, in this server's memory only. */
    public static ServerCall urlLimits(Map<String, Integer> limits) {
        // Nacos ignores an empty value
        StringJoiner value = new StringJoiner(",").setEmptyValue("/none:503");
        limits.forEach((prefix, status) -> value.add(prefix + ":" + status));
        return asPeer(
                ServerCall.of("PUT", SWITCHES)
                        .inQuery("entry", "limitedUrlMap")
                        .inQuery("value", value.toString())
                        .inQuery("debug", "true"));
    }

    /**
     * The URL prefix of registrations, edits and deregistrations, but not of heartbeats or lists.
     */
    public static String instanceWritePrefix(String contextPath) {
        return contextPath + "/v1/ns/instance?";
    }

    /** A starting server refuses naming calls unless they carry a server's user agent. */
    public static ServerCall asPeer(ServerCall call) {
        return call.header("User-Agent", "Nacos-Server");
    }

    /** Whether it checks the health of instances, and lets them expire. Fails on a bad answer. */
    public boolean checksHealth() throws IOException {
        return !"false".equals(switches().get("healthCheckEnabled"));
    }

    /** Switches health checks in this server's memory only. Fails on a bad answer. */
    public void setHealthChecks(boolean on) throws IOException {
        transport.send(checkSwitch(on).inQuery("debug", "true")).requireOk();
    }

    /** Stores the switch for health checks for the whole cluster. Fails on a bad answer. */
    public void storeHealthChecks(boolean on) throws IOException {
        transport.send(checkSwitch(on)).requireOk();
    }

    /** Ends the 1.x store of a 2.0 or 2.1 cluster for good. Fails on a bad answer. */
    public void closeDoubleWrite() throws IOException {
        transport.send(switchCall("doubleWriteEnabled", false)).requireOk();
    }

    /** The requests that turn health checks on: in this server's memory, and then in the store. */
    public List<ServerCall> checkResumptions(boolean stored) {
        ServerCall inMemory = checkSwitch(true).inQuery("debug", "true");
        return stored ? List.of(inMemory, checkSwitch(true)) : List.of(inMemory);
    }

    private ServerCall checkSwitch(boolean on) {
        return switchCall("check", on);
    }

    private ServerCall switchCall(String entry, Object value) {
        return ServerCall.of("PUT", kind.isV3() ? SWITCHES_V3 : SWITCHES)
                .inQuery("entry", entry)
                .inQuery("value", value.toString());
    }

    /** Stores a switch, named as {@link #switches} shows it. */
    public void storeSwitch(String name, String value) throws IOException {
        transport
                .send(
                        switchCall(
                                Map.of("healthCheckEnabled", "check", "distroEnabled", "distro")
                                        .getOrDefault(name, name),
                                value))
                .requireOk();
    }

    /** The answer of its route for Prometheus, which is off by default. */
    public ServerReply prometheus() throws IOException {
        return get("/actuator/prometheus");
    }

    /** The names of the actuator routes that it exposes, such as {@code env}. */
    public List<String> actuatorRoutes() throws IOException {
        return get("/actuator").jsonIfOk().path("_links").propertyNames().stream()
                .map(link -> link.replaceFirst("-.*", ""))
                .filter(name -> !name.equals("self"))
                .toList();
    }

    private ServerReply get(String path) throws IOException {
        return transport.send(ServerCall.get(path));
    }
}

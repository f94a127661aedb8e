package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerReply;
import dev.catamaran.tool.upgrade.Canary;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** Probes how one server treats its clients. It leaves only a config canary behind. */
record FingerprintReader(LiveServer anonymous, LiveServer server) {

    /** The switches that decide what clients see, and that every version shows. */
    private static final List<String> SWITCHES =
            List.of(
                    "healthCheckEnabled",
                    "pushEnabled",
                    "distroEnabled",
                    "clientBeatInterval",
                    "defaultCacheMillis");

    /** More than the 1,024 that Nacos takes by default from 2.3 on. */
    private static final int METADATA_CHARS = 2_000;

    /** Nacos refreshes its cache of a config just after it has answered the publish. */
    private static final int READS = 15;

    private static final long READ_INTERVAL_MS = 200;

    Fingerprint read(boolean withConfigs) throws IOException, InterruptedException {
        Map<String, String> probes = new TreeMap<>();
        JsonNode switches = server.once(ServerCall.of("GET", "/v1/ns/operator/switches")).json();
        for (String name : SWITCHES) {
            if (switches.hasNonNull(name)) {
                probes.put(Fingerprint.SWITCH + name, switches.path(name).asString());
            }
        }
        probes.put(
                "metrics-route",
                outcome(anonymous.probe(ServerCall.of("GET", "/actuator/prometheus"))));
        probes.put(Fingerprint.ANONYMOUS + "list", access(named("GET", "/v1/ns/instance/list")));
        probes.put(Fingerprint.ANONYMOUS + "registration", access(instance("POST")));
        probes.put(
                "long-metadata",
                outcome(
                        server.once(
                                instance("POST")
                                        .inQuery(
                                                "metadata",
                                                "{\"k\":\""
                                                        + "v".repeat(METADATA_CHARS)
                                                        + "\"}"))));
        server.once(instance("DELETE"));
        if (withConfigs) {
            probes.put(Fingerprint.ANONYMOUS + "config-read", access(config("GET", "fingerprint")));
            probes.put(Fingerprint.ANONYMOUS + "config-write", access(config("DELETE", "absent")));
            // the gate's own canary, because a row that Nacos 1.x wrote shows a time zone's effect
            probes.put(
                    "new-config-value",
                    publishAndRead(new Canary(Canary.Kind.CONFIG, 1, false).name()));
            probes.put("chinese-data-id", publishAndRead("指纹"));
            server.once(config("DELETE", "指纹"));
        }
        return new Fingerprint(probes);
    }

    private String access(ServerCall call) throws IOException {
        ServerReply reply = anonymous.probe(call);
        if (reply.status() == 503) {
            throw reply.unexpected();
        }
        return reply.isForbidden() ? "refused" : "allowed";
    }

    private static String outcome(ServerReply reply) {
        return reply.isOk()
                ? Fingerprint.WORKS
                : "answered " + reply.status() + ": " + reply.shown();
    }

    private String publishAndRead(String dataId) throws IOException, InterruptedException {
        String value = UUID.randomUUID().toString();
        ServerReply reply = server.once(config("POST", dataId).with("content", value));
        if (!reply.isOk()) {
            return outcome(reply);
        }
        for (int i = 0; i < READS; i++) {
            reply = server.once(config("GET", dataId));
            if (reply.isOk() && reply.text().strip().equals(value)) {
                return Fingerprint.WORKS;
            }
            TimeUnit.MILLISECONDS.sleep(READ_INTERVAL_MS);
        }
        return reply.isOk() ? "the old value is served" : outcome(reply);
    }

    private static ServerCall named(String method, String path) {
        return ServerCall.of(method, path)
                .inQuery("serviceName", Canary.GROUP + "@@fingerprint")
                .inQuery("groupName", Canary.GROUP);
    }

    private static ServerCall instance(String method) {
        return named(method, "/v1/ns/instance")
                .inQuery("ip", "127.0.2.1")
                .inQuery("port", "9")
                .inQuery("ephemeral", "true");
    }

    private static ServerCall config(String method, String dataId) {
        return ServerCall.of(method, "/v1/cs/configs")
                .inQuery("dataId", dataId)
                .inQuery("group", Canary.GROUP);
    }
}

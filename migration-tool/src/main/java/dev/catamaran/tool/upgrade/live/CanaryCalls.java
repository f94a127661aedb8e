package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerReply;
import dev.catamaran.tool.upgrade.Canary;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** The v1 calls for one canary at one server, which every version takes. */
record CanaryCalls(LiveServer server, Canary canary) {

    private static final String VALUE = "value";

    /** Servers probe a persistent instance, so it is on their own loopback's discard port. */
    private static final int PORT = 9;

    void write(String value) throws IOException {
        if (canary.kind() == Canary.Kind.CONFIG) {
            expect("true", config("POST").with("content", value));
        } else {
            String metadata = JsonMapper.shared().writeValueAsString(Map.of(VALUE, value));
            // born unhealthy: a change of health makes Nacos 2.x write the old record back
            boolean healthy = canary.kind() == Canary.Kind.EPHEMERAL;
            expect(
                    "ok",
                    instance("POST")
                            .inQuery("healthy", Boolean.toString(healthy))
                            .inQuery("metadata", metadata));
        }
    }

    Optional<String> read() throws IOException {
        if (canary.kind() != Canary.Kind.CONFIG) {
            return InventoryReader.hosts(server, service(canary)).stream()
                    .filter(host -> host.ip().equals(ip()))
                    .map(host -> host.metadata() == null ? null : host.metadata().get(VALUE))
                    .filter(Objects::nonNull)
                    .findFirst();
        }
        ServerReply reply = server.once(config("GET"));
        if (reply.status() == 404) {
            return Optional.empty();
        }
        if (!reply.isOk()) {
            throw reply.unexpected();
        }
        return Optional.of(reply.text());
    }

    void remove() throws IOException {
        if (read().isPresent()) {
            boolean isConfig = canary.kind() == Canary.Kind.CONFIG;
            expect(isConfig ? "true" : "ok", isConfig ? config("DELETE") : instance("DELETE"));
        }
        if (canary.kind() != Canary.Kind.CONFIG) {
            // refused if it is gone, or not yet seen as empty; Nacos removes empty ones by itself
            server.once(named(ServerCall.of("DELETE", "/v1/ns/service")));
        }
    }

    /** Only the body acknowledges: Nacos passes some failures on with status 200. */
    private void expect(String body, ServerCall call) throws IOException {
        ServerReply reply = server.once(call);
        if (!reply.isOk() || !reply.text().strip().equals(body)) {
            throw reply.unexpected();
        }
    }

    static ServiceKey service(Canary canary) {
        return ServiceKey.of(ServiceKey.DEFAULT_NAMESPACE, Canary.GROUP, canary.name());
    }

    /** In the query, because Nacos 1.4 drops the form of a registration. */
    private ServerCall named(ServerCall call) {
        return call.inQuery("serviceName", service(canary).grouped())
                .inQuery("groupName", Canary.GROUP);
    }

    /** Nacos 2.x keeps HTTP instances by address, so each canary has its own. */
    private ServerCall instance(String method) {
        return named(ServerCall.of(method, "/v1/ns/instance"))
                .inQuery("ip", ip())
                .inQuery("port", Integer.toString(PORT))
                .inQuery("ephemeral", Boolean.toString(canary.kind() == Canary.Kind.EPHEMERAL));
    }

    private String ip() {
        return (canary.ofWatcher() ? "127.0.1." : "127.0.0.") + (canary.number() + 1);
    }

    private ServerCall config(String method) {
        return ServerCall.of(method, "/v1/cs/configs")
                .inQuery("dataId", canary.name())
                .inQuery("group", Canary.GROUP);
    }
}

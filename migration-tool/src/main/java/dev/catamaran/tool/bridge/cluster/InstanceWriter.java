package dev.catamaran.tool.bridge.cluster;

import static dev.catamaran.tool.bridge.cluster.CatalogJson.JSON;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.bridge.plan.CopyWrite;
import dev.catamaran.tool.live.Generation;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerKind;
import dev.catamaran.tool.live.ServerReply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Registers, renews and removes instances over HTTP. All parameters travel in the URL, as those of
 * the Nacos client do: Nacos 1.4.6 ignores a form body on these routes.
 */
public final class InstanceWriter {

    private static final int V1_UNKNOWN_INSTANCE = 20404;
    private static final int V1_BEAT_OK = 10200;
    private static final int V3_UNKNOWN_INSTANCE = 21003;

    private record Beat(
            String serviceName,
            String ip,
            int port,
            String cluster,
            double weight,
            Map<String, String> metadata) {}

    private record Address(String ip, int port, String clusterName) {}

    private final BridgedServer member;
    private final ServerKind kind;
    private final boolean v3;
    private final String clientPath;
    private final String adminPath;

    InstanceWriter(BridgedServer member, ServerKind kind) {
        this.member = member;
        this.kind = kind;
        v3 = kind.generation() == Generation.V3X;
        clientPath = v3 ? "/v3/client/ns/instance" : "/v1/ns/instance";
        adminPath = v3 ? "/v3/admin/ns/instance" : "/v1/ns/instance";
    }

    public void apply(CopyWrite write) throws IOException {
        InstanceRecord copy = write.copy();
        switch (write.action()) {
            case REGISTER -> register(copy);
            case WITHDRAW -> deregister(copy);
            case DISABLE -> send(withFields("PUT", adminPath, CopyMarks.stripped(copy), false));
        }
    }

    public void register(InstanceRecord instance) throws IOException {
        send(
                withFields("POST", clientPath, instance, instance.enabled())
                        .inQuery("healthy", Boolean.toString(instance.healthy())));
    }

    public void deregister(InstanceRecord instance) throws IOException {
        send(call("DELETE", clientPath, instance));
    }

    /**
     * Sends a heartbeat.
     *
     * @return false if the server no longer has the instance
     */
    public boolean renew(InstanceRecord instance) throws IOException {
        ServerCall call =
                v3
                        ? call("POST", clientPath, instance).inQuery("heartBeat", "true")
                        : call("PUT", clientPath + "/beat", instance);
        // a light heartbeat never creates an instance, but 1.1 knows only the full one
        boolean full = kind.generation() == Generation.V1X && !kind.isAtLeast(1, 2);
        if (full) {
            InstanceKey key = instance.key();
            Beat beat =
                    new Beat(
                            key.service().grouped(),
                            key.ip(),
                            key.port(),
                            key.cluster(),
                            instance.weight(),
                            instance.metadata());
            call.inQuery("beat", JSON.writeValueAsString(beat));
        }
        ServerReply reply = member.send(call);
        int code = reply.anyJson().path("code").asInt(-1);
        if (code == V1_UNKNOWN_INSTANCE || code == V3_UNKNOWN_INSTANCE) {
            return false;
        }
        if (!reply.isOk() || !(full || code == (v3 ? 0 : V1_BEAT_OK))) {
            throw new BadReplyException(reply);
        }
        return true;
    }

    /**
     * Nacos 2.x stores an operator's edit by address, with all the metadata that the console sent.
     * Marks in there would make an application that later registers at the address look like a
     * copy.
     */
    public void removeMarksFromEdit(InstanceRecord copy) throws IOException {
        if (!kind.keepsOverrides()) {
            return;
        }
        InstanceKey key = copy.key();
        Map<String, String> marks = new TreeMap<>();
        CopyMarks.KEYS.forEach(mark -> marks.put(mark, ""));
        Address address = new Address(key.ip(), key.port(), key.cluster());
        ServerReply reply =
                member.send(
                        call("DELETE", adminPath + "/metadata/batch", copy)
                                .inQuery(
                                        "consistencyType",
                                        copy.ephemeral() ? "ephemeral" : "persist")
                                .inQuery("instances", JSON.writeValueAsString(List.of(address)))
                                .inQuery("metadata", JSON.writeValueAsString(marks)));
        if (!reply.isOk()) {
            throw new BadReplyException(reply);
        }
    }

    private ServerCall withFields(
            String method, String path, InstanceRecord instance, boolean enabled) {
        return call(method, path, instance)
                .inQuery("weight", Double.toString(instance.weight()))
                .inQuery("enabled", Boolean.toString(enabled))
                .inQuery("metadata", JSON.writeValueAsString(instance.metadata()));
    }

    private ServerCall call(String method, String path, InstanceRecord instance) {
        InstanceKey key = instance.key();
        ServiceKey service = key.service();
        return ServerCall.of(method, path)
                .inQuery("namespaceId", service.namespace())
                .inQuery("groupName", service.group())
                .inQuery("serviceName", v3 ? service.name() : service.grouped())
                .inQuery("clusterName", key.cluster())
                .inQuery("ip", key.ip())
                .inQuery("port", Integer.toString(key.port()))
                .inQuery("ephemeral", Boolean.toString(instance.ephemeral()));
    }

    /** Servers pass some failures on with status 200, so only the body counts. */
    private void send(ServerCall call) throws IOException {
        ServerReply reply = member.send(call);
        boolean done =
                v3
                        ? reply.anyJson().path("code").asInt(-1) == 0
                        : reply.text().strip().equals("ok");
        if (!reply.isOk() || !done) {
            throw new BadReplyException(reply);
        }
    }
}

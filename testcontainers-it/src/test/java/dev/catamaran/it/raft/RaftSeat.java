package dev.catamaran.it.raft;

import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A member of the 1.x raft, real or ours, seen through what both answer. */
final class RaftSeat {

    private static final String LIST = "com.alibaba.nacos.naming.iplist.public##DEFAULT_GROUP@@";

    private static final String META =
            "com.alibaba.nacos.naming.domains.meta.public##DEFAULT_GROUP@@";

    private final ServerNode node;
    private final String note;

    RaftSeat(ServerNode node) {
        this(node, "a+b %41 50%");
    }

    /**
     * A member and what its clients write into each instance.
     *
     * @param note a lone percent sign keeps real followers of a real leader from all they are sent
     */
    RaftSeat(ServerNode node, String note) {
        this.node = node;
        this.note = note;
    }

    ServerNode node() {
        return node;
    }

    String address() {
        return node.address();
    }

    /** Whom it takes for the leader; empty while it knows none or does not answer. */
    Optional<String> leader() {
        try {
            NacosApi.Reply reply = node.api().get("/v1/ns/raft/leader", Map.of());
            if (!reply.isOk()) {
                return Optional.empty();
            }
            JsonMapper mapper = JsonMapper.shared();
            JsonNode peer =
                    mapper.readTree(mapper.readTree(reply.text()).path("leader").asString("null"));
            boolean leads = peer.path("state").asString("").equals("LEADER");
            return leads ? Optional.of(peer.path("ip").asString("")) : Optional.empty();
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    /** The term it is in. */
    long term() throws IOException {
        String peer = node.api().get("/v1/ns/raft/peer", Map.of()).text();
        return JsonMapper.shared().readTree(peer).path("term").asLong(-1);
    }

    /** Makes a service without instances; whether that was acknowledged. */
    boolean make(String service) {
        Map<String, String> parameters = Map.of("serviceName", service);
        return acknowledged("POST", "/v1/ns/service", parameters);
    }

    /** Whether its raft holds a service, not only the list of its instances. */
    boolean knows(String service) throws IOException {
        if (HomeOf14.hasLeft(node)) {
            return node.api().get("/v1/ns/service", Map.of("serviceName", service)).isOk();
        }
        NacosApi.Reply reply = node.api().get("/v1/ns/raft/datum", Map.of("keys", META + service));
        return reply.isOk() && reply.text().contains(META + service);
    }

    /**
     * Registers or removes one instance; whether that was acknowledged. The status does not tell: a
     * real server that passes a failure on answers 200 once the text of it is over 16 KB.
     */
    boolean change(String method, String service, String ip) {
        Map<String, String> parameters =
                Map.of(
                        "serviceName",
                        service,
                        "ip",
                        ip,
                        "port",
                        "80",
                        "ephemeral",
                        "false",
                        "metadata",
                        "{\"note\":\"" + note + "\"}");
        return acknowledged(method, "/v1/ns/instance", parameters);
    }

    private boolean acknowledged(String method, String path, Map<String, String> parameters) {
        try {
            NacosApi.Reply reply = node.api().send(method, path, parameters);
            return reply.isOk() && reply.text().equals("ok");
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * A list as its raft holds it.
     *
     * @param version count of the changes, as a leader gave it
     * @param instances metadata and weight by address
     */
    record Copy(long version, Map<String, String> instances) {
        Copy {
            instances = Collections.unmodifiableMap(new TreeMap<>(instances));
        }
    }

    /** What its raft holds of a service. */
    Copy copy(String service) throws IOException {
        NacosApi.Reply reply = node.api().get("/v1/ns/raft/datum", Map.of("keys", LIST + service));
        if (!reply.isOk()) {
            throw new IOException(address() + " answered " + reply);
        }
        JsonNode datum = JsonMapper.shared().readTree(reply.text()).path(0);
        Map<String, String> instances = new TreeMap<>();
        for (JsonNode instance : datum.path("value").path("instanceList")) {
            instances.put(
                    instance.path("ip").asString(""),
                    instance.path("metadata").toString() + instance.path("weight").asDouble(0));
        }
        return new Copy(datum.path("timestamp").asLong(-1), instances);
    }

    /** Addresses a client of this member gets. */
    List<String> served(String service) throws IOException {
        NacosApi.Reply reply =
                node.api().get("/v1/ns/instance/list", Map.of("serviceName", service));
        List<String> ips = new ArrayList<>();
        for (JsonNode host : JsonMapper.shared().readTree(reply.text()).path("hosts")) {
            ips.add(host.path("ip").asString(""));
        }
        return ips;
    }

    @Override
    public String toString() {
        return node.toString();
    }
}

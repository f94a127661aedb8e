package dev.catamaran.tool.live.nacos;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** One server's view of its cluster: the member list and the raft groups. */
public record ClusterApi(Transport transport, ServerKind kind) {

    /** The group in which Nacos 1.4 keeps persistent records. */
    public static final String GROUP_OF_1X = "naming_persistent_service";

    static final String SELF = "/v1/core/cluster/self";
    static final String SELF_V3 = "/v3/admin/core/cluster/node/self";
    private static final String GRPC_REPORTS = "grpcReportEnabled";
    private static final String NODES = "/v1/core/cluster/nodes";
    private static final String NODES_V3 = "/v3/admin/core/cluster/node/list";

    /**
     * A raft group as one server sees it.
     *
     * @param leader its raft address, whose port is the HTTP port − 1000
     * @param members raft addresses
     * @param error why the server has stopped applying the log; empty if it has not
     */
    public record Group(Optional<String> leader, List<String> members, String error) {

        static Group of(JsonNode json) {
            return new Group(
                    text(json.path("leader")),
                    json.path("raftGroupMember")
                            .valueStream()
                            .map(one -> one.asString(""))
                            .toList(),
                    json.path("errMsg").asString(""));
        }
    }

    /**
     * An entry of the member list.
     *
     * @param state such as {@code UP}, {@code SUSPICIOUS} or {@code DOWN}
     * @param readyToUpgrade what Nacos 2.0 and 2.1 report
     * @param leadsLegacyRaft whether it leads the raft of 1.x
     */
    public record Node(
            String address,
            String state,
            Optional<String> version,
            Optional<Boolean> readyToUpgrade,
            String raftAddress,
            Map<String, Group> groups,
            boolean leadsLegacyRaft) {

        static Node of(JsonNode json) {
            JsonNode info = json.path("extendInfo");
            Map<String, Group> groups = new LinkedHashMap<>();
            info.at("/raftMetaData/metaDataMap")
                    .forEachEntry((name, group) -> groups.put(name, Group.of(group)));
            String ip = json.path("ip").asString("");
            return new Node(
                    json.path("address").asString(ip + ":" + json.path("port").asInt(0)),
                    json.path("state").asString(""),
                    text(info.path("version")),
                    info.path("readyToUpgrade").booleanValueOpt(),
                    ip + ":" + info.path("raftPort").asString(""),
                    groups,
                    info.at("/naming/state").asString("").equals("LEADER"));
        }
    }

    /** For a server of 1.x or 2.x. */
    public ClusterApi(Transport transport) {
        this(transport, ServerKind.ANY_WITH_V1);
    }

    private static Optional<String> text(JsonNode value) {
        return Optional.of(value.asString(""))
                .filter(text -> !text.isBlank() && !text.equals("null"));
    }

    /** Whether this is the request of {@link #nodes}. */
    public static boolean asksForNodes(ServerCall call) {
        return call.toString().endsWith(NODES);
    }

    /** The member list; empty after a bad answer, which servers before 1.3 give too. */
    public Optional<List<Node>> nodes() throws IOException {
        JsonNode list = get(kind.isV3() ? NODES_V3 : NODES).path("data");
        return list.isArray()
                ? Optional.of(list.valueStream().map(Node::of).toList())
                : Optional.empty();
    }

    /** The server's own entry; empty after a bad answer. */
    public Optional<Node> self() throws IOException {
        return Optional.of(get(kind.isV3() ? SELF_V3 : SELF).path("data"))
                .filter(JsonNode::isObject)
                .map(Node::of);
    }

    /** A read that only an administrator of Nacos 3.x may make. */
    public static ServerCall selfOn3x() {
        return ServerCall.get(SELF_V3);
    }

    /** The list of the naming module, the only one before 1.3: whether each address is alive. */
    public Map<String, Boolean> namingNodes() throws IOException {
        Map<String, Boolean> alive = new LinkedHashMap<>();
        for (JsonNode server : get("/v1/ns/operator/servers").path("servers")) {
            text(server.path("key"))
                    .ifPresent(key -> alive.put(key, server.path("alive").asBoolean(false)));
        }
        return alive;
    }

    /** The server's own address among {@link #namingNodes}. */
    public Optional<String> namingSelf() throws IOException {
        return text(get("/v1/ns/raft/peer").path("ip"));
    }

    /** The members' addresses from whichever list the server has; none if it does not tell. */
    public Set<String> addresses() throws IOException {
        Optional<List<Node>> nodes = nodes();
        if (nodes.isEmpty() && !kind.isV3()) {
            return namingNodes().keySet();
        }
        return nodes.orElse(List.of()).stream().map(Node::address).collect(Collectors.toSet());
    }

    /** Has the server with this raft address take a snapshot of the group. */
    public void requestSnapshot(String group, String raftAddress) throws IOException {
        ServerReply reply = raftCommand(group, "doSnapshot", raftAddress).requireOk();
        // a failure has status 200 too, and Nacos 3.x gives every outcome the code 0
        if (reply.json().path("code").asInt(-1) != (kind.isV3() ? 0 : 200)) {
            throw reply.unexpected();
        }
    }

    /** Has this server, which has this raft address, snapshot each group except that of 1.x. */
    public void snapshotRecords(String raftAddress) throws IOException {
        Set<String> groups = self().map(node -> node.groups().keySet()).orElse(Set.of());
        if (groups.isEmpty()) {
            throw new IOException("the server lists no raft groups");
        }
        for (String group : groups) {
            if (!group.equals(GROUP_OF_1X)) {
                requestSnapshot(group, raftAddress);
            }
        }
    }

    /** Gives this server of 2.x the report that a peer would send about itself. */
    public void relayReportOf(ClusterApi peer) throws IOException {
        JsonNode report =
                peer.transport
                        .send(ServerCall.get(peer.kind.isV3() ? SELF_V3 : SELF))
                        .json()
                        .path("data");
        report(report);
    }

    /**
     * Has this server of 2.x or 3.x send its next report to a stopped peer over HTTP. One refused
     * connection then marks the peer as down, where gRPC takes four failures. The peer's own next
     * report ends this.
     */
    public void probeOverHttp(String peer) throws IOException {
        for (JsonNode entry : get(kind.isV3() ? NODES_V3 : NODES).path("data")) {
            Node node = Node.of(entry);
            // a report would mark a peer that is down as up again
            if (node.address().equals(peer)
                    && !node.state().equals("DOWN")
                    && turnOffGrpcReports(entry)) {
                report(entry);
            }
        }
    }

    /**
     * Has this server count a started peer as up, and returns whether that will last. Only the
     * server's own successful report resets its count of failures. Until then, a gRPC client that
     * has not yet reconnected would mark the peer as down again, so that report goes over HTTP.
     */
    public boolean markUp(String peer) throws IOException {
        for (JsonNode entry : get(kind.isV3() ? NODES_V3 : NODES).path("data")) {
            Node node = Node.of(entry);
            if (node.address().equals(peer)) {
                boolean down = node.state().equals("DOWN");
                if (!down
                        && (entry.path("failAccessCnt").asInt(0) == 0
                                || entry.findValue(GRPC_REPORTS) == null)) {
                    return true;
                }
                // the HTTP reports of Nacos 3.1 lack their body, and always fail
                if ((!kind.isV3() && turnOffGrpcReports(entry)) || down) {
                    report(entry);
                }
            }
        }
        return false;
    }

    /** Returns whether they were on. */
    private static boolean turnOffGrpcReports(JsonNode entry) {
        List<JsonNode> flags =
                Stream.of(entry, entry.at("/abilities/remoteAbility"))
                        .filter(holder -> holder.path(GRPC_REPORTS).asBoolean(false))
                        .toList();
        flags.forEach(holder -> ((ObjectNode) holder).put(GRPC_REPORTS, false));
        return !flags.isEmpty();
    }

    /** Nacos 3.x takes reports only from servers, but its admin API does the same. */
    private void report(JsonNode report) throws IOException {
        ServerCall call =
                kind.isV3()
                        ? ServerCall.of("PUT", NODES_V3).jsonBody("[" + report + "]")
                        : ServerCall.of("POST", "/v1/core/cluster/report")
                                .jsonBody(report.toString());
        transport.send(call).requireOk();
    }

    /** Asks the group's leader to hand over to this raft address. A refusal has status 200 too. */
    public void transferLeader(String group, String successor) throws IOException {
        raftCommand(group, "transferLeader", successor).requireOk();
    }

    /**
     * Whether {@link #transferLeader} is known to succeed. Nacos 3.x gives every outcome the code
     * 0.
     */
    boolean acceptsTransfer(String group, String successor) throws IOException {
        int code =
                raftCommand(group, "transferLeader", successor).jsonIfOk().path("code").asInt(-1);
        return code == 200;
    }

    private ServerReply raftCommand(String group, String command, String value) throws IOException {
        String body =
                JsonMapper.shared()
                        .writeValueAsString(
                                Map.of("groupId", group, "command", command, "value", value));
        String path = kind.isV3() ? "/v3/admin/core/ops/raft" : "/v1/core/ops/raft";
        return transport.send(ServerCall.of("POST", path).jsonBody(body));
    }

    private JsonNode get(String path) throws IOException {
        return transport.send(ServerCall.get(path)).jsonIfOk();
    }
}

package dev.catamaran.tool.upgrade.live;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.live.admin.MemberStatus;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.ClusterApi.Node;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.NamingClients;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.live.nacos.Transport;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.NodeState.MemberState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds out what answers at a node's address, and whether it is ready.
 *
 * @param anonymous the same server without a login, since a starting one refuses logins
 * @param known the API of the server that was last seen at this address
 * @param peers the readers of the other nodes
 */
record NodeReader(
        String address,
        LiveServer anonymous,
        LiveServer server,
        AdminClient admin,
        AtomicReference<ServerKind> known,
        Function<String, NodeReader> peers) {

    /** The groups of Nacos 1.4, for persistent records and for embedded storage. */
    private static final List<String> GROUPS_OF_1X =
            List.of(ClusterApi.GROUP_OF_1X, "nacos_config");

    record Legacy(String rules, int heldBackCount, boolean awaitsSnapshot) {}

    record Raft(List<Group> groups) {}

    record Group(String name, List<JsonNode> troubles) {}

    NodeState read() {
        Software software = Software.UNKNOWN;
        try {
            if (isMember()) {
                software = Software.CATAMARAN;
                known.set(ServerKind.ANY_WITH_V1);
                return member();
            }
            ServerApi.State state = identify();
            String version =
                    state.version().isEmpty()
                            ? cluster(server::once).self().flatMap(Node::version).orElse("")
                            : state.version();
            if (!NacosReleases.hasListedMajor(version)) {
                String why =
                        "what answers is not Nacos 1.3 to 3.x, or is still starting. Check the port"
                                + " and context-path";
                return NodeState.unread(address, software, why);
            }
            software = Software.valueOf("NACOS_" + version.charAt(0));
            return state.standalone() ? standalone(software, version) : nacos(software, version);
        } catch (IOException e) {
            return isNobody(e)
                    ? NodeState.unread(address, Software.NONE, "nothing answers: " + e.getMessage())
                    : NodeState.unread(address, software, String.valueOf(e.getMessage()));
        }
    }

    static boolean isNobody(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof ConnectException
                        || failure instanceof ConnectTimeoutException
                        || failure instanceof NoRouteToHostException
                        || failure instanceof UnknownHostException
                        || isNobody(failure.getCause()));
    }

    boolean isMember() throws IOException {
        ServerCall live = ServerCall.atRoot("/catamaran/v1/healthz/live");
        ServerReply reply;
        try {
            reply = anonymous.probe(live);
        } catch (IOException pooledConnectionOfAStoppedServer) {
            reply = anonymous.probe(live);
        }
        return reply.isOk() && reply.anyJson().has("live");
    }

    /** Asks for the server's state, and so learns which API it has. */
    ServerApi.State identify() throws IOException {
        ServerApi.State state = new ServerApi(anonymous::probe).state();
        if (state.version().isEmpty()) {
            state = new ServerApi(anonymous::probe, ServerKind.ANY_WITH_V3).state();
        }
        known.set(
                Trait.NACOS_3.test(state.version())
                        ? new ServerKind(Generation.V3X, state.version())
                        : ServerKind.ANY_WITH_V1);
        return state;
    }

    ServerKind kind() throws IOException {
        if (known.get() == null) {
            identify();
        }
        return requireNonNull(known.get());
    }

    /** A standalone server may know itself by another address, and may note no raft leader. */
    private NodeState standalone(Software software, String version) throws IOException {
        Map<String, String> itself = Map.of(address, "UP");
        return new NodeState(
                address, software, version, namingProblems(), itself, Map.of(), Optional.empty());
    }

    private List<String> namingProblems() throws IOException {
        String status = api().namingStatus();
        return status.equals("UP") ? List.of() : List.of("its naming status is " + status);
    }

    private NodeState nacos(Software software, String version) throws IOException {
        List<String> problems = new ArrayList<>(namingProblems());
        Node self = self();
        Map<String, String> leaders = leaders(self);
        if (software == Software.NACOS_1) {
            // its status covers the store in use; a 1.4 on the legacy raft has an idle group
            leaders.keySet().retainAll(GROUPS_OF_1X);
            leaders.remove(ClusterApi.GROUP_OF_1X, "");
            if (leaders.isEmpty() && self.leadsLegacyRaft()) {
                leaders.put(NodeState.LEGACY_GROUP, address);
            }
        }

        if (software != Software.NACOS_1 && leaders.isEmpty()) {
            problems.add("it shows no raft group yet");
        }
        return new NodeState(
                address, software, version, problems, members(), leaders, Optional.empty());
    }

    Node self() throws IOException {
        return cluster().self().orElseThrow(() -> new IOException("it does not report its state"));
    }

    /** For each raft group, the HTTP address of its leader; empty without one. */
    static Map<String, String> leaders(Node self) {
        Map<String, String> leaders = new TreeMap<>();
        for (Map.Entry<String, ClusterApi.Group> group : self.groups().entrySet()) {
            Optional<Member> leader = group.getValue().leader().flatMap(Member::ofRaft);
            leaders.put(group.getKey(), leader.map(Member::toString).orElse(""));
        }
        return leaders;
    }

    private NodeState member() throws IOException {
        MemberStatus status = admin.status();
        List<String> problems = new ArrayList<>(status.faults());
        Map<String, String> leaders = new TreeMap<>();
        Legacy legacy = new Legacy("", 0, false);
        if (status.phase().equals(Phase.FINALIZED.name())) {
            leaders.putAll(status.leaders().getOrDefault("jraft", Map.of()));
            for (Group group : admin.get("/raft", Raft.class).groups()) {
                // that group loses its majority in the hand-over, and has nothing left to decide
                if (!group.name().equals("catamaran_transition") && !group.troubles().isEmpty()) {
                    problems.add("raft group " + group.name() + ": " + group.troubles().get(0));
                }
            }
        } else {
            status.leaders().getOrDefault("legacy", Map.of()).values().stream()
                    .filter(leader -> !leader.isEmpty())
                    .forEach(leader -> leaders.put(NodeState.LEGACY_GROUP, leader));
            legacy = admin.get("/legacy", Legacy.class);
            if (legacy.awaitsSnapshot()) {
                problems.add(0, "it waits for a snapshot from the Nacos leader");
            }
            if (legacy.heldBackCount() > 0) {
                problems.add(
                        "it keeps %d records that its leader lacks; see /catamaran/v1/legacy"
                                .formatted(legacy.heldBackCount()));
            }
        }
        Map<String, String> members = new TreeMap<>();
        status.members().forEach(one -> members.put(one.address(), one.state()));
        Optional<String> hold = Optional.of(status.holdReason()).filter(reason -> status.held());
        Optional<String> wayBack = wayBackProblem(status);
        MemberState member =
                new MemberState(
                        status.phase(), hold, wayBack, legacy.rules(), legacy.awaitsSnapshot());
        return new NodeState(
                address,
                Software.CATAMARAN,
                status.version(),
                problems,
                members,
                leaders,
                Optional.of(member));
    }

    private static Optional<String> wayBackProblem(MemberStatus status) {
        MemberStatus.WayBack wayBack = status.wayBack();
        if (!status.phase().equals(Phase.JRAFT.name())) {
            return Optional.empty();
        }
        if (wayBack == null || wayBack.verifiedAt() == null) {
            return Optional.of(
                    wayBack == null ? "its files have not been checked" : wayBack.text());
        }
        return Optional.of(wayBack.trouble()).filter(trouble -> !trouble.isEmpty());
    }

    /** Its member list, with the state of each server. */
    Map<String, String> members() throws IOException {
        Map<String, String> members = new TreeMap<>();
        memberList("it").forEach(node -> members.put(node.address(), node.state()));
        return members;
    }

    /** The subject names this server in the message of a failure. */
    List<Node> memberList(String subject) throws IOException {
        return cluster()
                .nodes()
                .orElseThrow(() -> new IOException(subject + " tells no member list"));
    }

    CanaryCalls canary(Canary canary) throws IOException {
        return new CanaryCalls(server, kind(), InstanceWriter.asAdmin(this), canary);
    }

    ServerApi api() throws IOException {
        return new ServerApi(this::ok, kind());
    }

    ConfigClient configs() throws IOException {
        return new ConfigClient(server, kind());
    }

    Catalog catalog() throws IOException {
        return new Catalog(server::once, kind());
    }

    Instances instances() throws IOException {
        return new Instances(server::once, kind());
    }

    NamingClients clients() throws IOException {
        return new NamingClients(server::once, kind());
    }

    ClusterApi cluster() throws IOException {
        return cluster(this::ok);
    }

    private ClusterApi cluster(Transport transport) throws IOException {
        return new ClusterApi(transport, kind());
    }

    /** A bad answer is a failure that quotes it, for the operator. */
    private ServerReply ok(ServerCall call) throws IOException {
        return server.once(call).requireOk();
    }

    /** Asks a Nacos 1.x server that may still be starting. */
    ServerReply askAsPeer(ServerCall call) throws IOException {
        return server.once(ServerApi.asPeer(call));
    }

    void close() {
        anonymous.close();
        server.close();
    }
}

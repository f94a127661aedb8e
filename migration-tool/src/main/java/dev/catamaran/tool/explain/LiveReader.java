package dev.catamaran.tool.explain;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.explain.LiveNode.Deployment;
import dev.catamaran.tool.explain.LiveNode.Foretold;
import dev.catamaran.tool.explain.LiveNode.Moved;
import dev.catamaran.tool.explain.LiveNode.Spoken;
import dev.catamaran.tool.explain.LiveNode.SpokenReason;
import dev.catamaran.tool.explain.LiveNode.Standing;
import dev.catamaran.tool.explain.NodeEvent.Member;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.ClusterApi.Group;
import dev.catamaran.tool.live.nacos.ClusterApi.Node;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Asks the servers of a running cluster, members and Nacos servers, without changing any. */
final class LiveReader {

    private static final int MAX_NODES = 64;

    /** How a server is asked; an implementation changes nothing there and repeats nothing. */
    interface Ask {
        ServerReply get(URI base, ServerCall call) throws IOException;
    }

    private final Ask ask;

    LiveReader(Ask ask) {
        this.ask = ask;
    }

    /**
     * Reads the given servers and all that they have in their lists.
     *
     * @param given addresses, {@code ip:port} or {@code http://ip:port}
     */
    List<LiveNode> read(List<URI> given) {
        Map<String, LiveNode> known = new LinkedHashMap<>();
        Deque<URI> waiting = new ArrayDeque<>(given);
        Set<String> seen = new LinkedHashSet<>();
        given.forEach(uri -> seen.add(uri.getAuthority()));
        while (!waiting.isEmpty() && known.size() < MAX_NODES) {
            URI next = waiting.poll();
            LiveNode node = one(next);
            known.put(next.getAuthority(), node);
            // the address that a standalone server gives itself may be another server's from here
            for (Member member :
                    node.deployment().standalone() ? List.<Member>of() : node.members()) {
                if (seen.add(member.address())) {
                    String address = member.address();
                    try {
                        waiting.add(listed(next.getScheme(), address));
                    } catch (URISyntaxException e) {
                        known.put(
                                address,
                                LiveNode.silent(address, "it is no address: " + e.getReason()));
                    }
                }
            }
        }
        return eachOnce(known);
    }

    private static URI listed(String scheme, String address) throws URISyntaxException {
        URI uri = new URI(scheme + "://" + address);
        // URI takes no host name with an underscore, which Compose gives to containers
        return address.matches("[\\w.-]+:\\d{1,5}") ? uri : uri.parseServerAuthority();
    }

    /** Keeps a server under its listed address if it answers there, else under the one given. */
    private static List<LiveNode> eachOnce(Map<String, LiveNode> known) {
        Map<String, LiveNode> once = new LinkedHashMap<>(known);
        for (LiveNode node : known.values()) {
            if (!node.isMapped()) {
                continue;
            }
            Optional<LiveNode> same =
                    once.values().stream()
                            .filter(
                                    other ->
                                            !other.address().equals(node.address())
                                                    && isSame(node, other))
                            .min(Comparator.comparing(LiveNode::isMapped));
            if (same.isPresent()) {
                once.remove(node.address());
                once.put(same.get().address(), same.get().withAlias(node.address()));
            }
            once.computeIfPresent(
                    node.listedAs(),
                    (address, listed) -> listed.trouble().isPresent() ? null : listed);
        }
        return List.copyOf(once.values());
    }

    /** Standalone servers in networks of their own may all give themselves one address. */
    private static boolean isSame(LiveNode one, LiveNode other) {
        return other.trouble().isEmpty()
                && !(one.deployment().standalone() && other.isMapped())
                && one.listedAs().equals(other.listedAs())
                && one.version().equals(other.version());
    }

    private LiveNode one(URI base) {
        String address = base.getAuthority();
        try {
            JsonNode status = get(base, "/status");
            return status.has("phase") ? our(base, status) : real(base);
        } catch (IOException e) {
            return LiveNode.silent(address, reason(e));
        }
    }

    private LiveNode our(URI base, JsonNode status) throws IOException {
        List<SpokenReason> reasons = new ArrayList<>();
        for (JsonNode reason : get(base, "/explain")) {
            reasons.add(
                    new SpokenReason(
                            text(reason, "rule"),
                            text(reason, "step"),
                            text(reason, "member"),
                            text(reason, "since"),
                            text(reason, "evidence"),
                            text(reason, "change"),
                            text(reason, "command")));
        }
        List<Member> members = new ArrayList<>();
        for (JsonNode member : status.path("members")) {
            members.add(
                    new Member(
                            text(member, "address"),
                            member.path("reachable").asBoolean(false) ? "UP" : "DOWN",
                            optional(text(member, "version")),
                            Optional.empty(),
                            member.path("self").asBoolean(false)));
        }
        JsonNode raft = get(base, "/raft");
        return new LiveNode(
                base.getAuthority(),
                Optional.empty(),
                optional(text(status, "version")).map(v -> "Catamaran " + v),
                members,
                Map.of(),
                Optional.empty(),
                Optional.of(
                        new Spoken(
                                text(status, "phase"),
                                reasons,
                                foretold(base),
                                standing(status),
                                moves(base),
                                text(raft, "answer"),
                                GroupRules.troubles(raft),
                                differing(base),
                                RecordProblems.of(status.path("recordProblems")))),
                Deployment.UNKNOWN);
    }

    private List<String> differing(URI base) throws IOException {
        List<String> differing = new ArrayList<>();
        for (JsonNode one : get(base, "/copies").path("differing")) {
            differing.add(
                    text(one, "member")
                            + " since "
                            + text(one, "since")
                            + ": "
                            + text(one, "service")
                            + ", "
                            + text(one, "record"));
        }
        return differing;
    }

    private static Standing standing(JsonNode status) {
        JsonNode epoch = status.path("epoch");
        return new Standing(
                epoch.isIntegralNumber() ? Optional.of(epoch.asLong()) : Optional.empty(),
                text(status, "because"),
                status.path("held").asBoolean(false)
                        ? Optional.of(text(status, "holdReason"))
                        : Optional.empty(),
                optional(text(status, "notSaved")),
                optional(text(status, "broken"))
                        .or(
                                () ->
                                        status.path("ready").asBoolean(true)
                                                ? Optional.empty()
                                                : Optional.of(stacks(status))),
                optional(text(status, "outOfService")));
    }

    private static String stacks(JsonNode status) {
        List<String> said = new ArrayList<>();
        status.path("stacks")
                .properties()
                .forEach(
                        stack ->
                                said.add(
                                        stack.getKey()
                                                + (stack.getValue().path("ready").asBoolean(false)
                                                        ? " ready"
                                                        : " not ready")
                                                + (text(stack.getValue(), "detail").isEmpty()
                                                        ? ""
                                                        : ": "
                                                                + text(
                                                                        stack.getValue(),
                                                                        "detail"))));
        return String.join("; ", said);
    }

    private List<Moved> moves(URI base) throws IOException {
        List<Moved> moves = new ArrayList<>();
        for (JsonNode move : get(base, "/history").path("moves")) {
            moves.add(
                    new Moved(
                            move.path("revision").asLong(0),
                            text(move, "at"),
                            text(move, "by"),
                            where(move),
                            text(move, "because")));
        }
        return moves;
    }

    private static String where(JsonNode move) {
        String fence =
                move.has("to")
                        ? ", fence from " + text(move, "from") + " to " + text(move, "to")
                        : "";
        String held =
                move.path("held").asBoolean(false) ? ", held: " + text(move, "holdReason") : "";
        return text(move, "phase") + " epoch " + move.path("epoch").asLong(0) + fence + held;
    }

    private List<Foretold> foretold(URI base) throws IOException {
        List<Foretold> foretold = new ArrayList<>();
        for (JsonNode finding : get(base, "/preflight")) {
            foretold.add(
                    new Foretold(
                            text(finding, "check"),
                            text(finding, "member"),
                            text(finding, "evidence"),
                            text(finding, "danger"),
                            text(finding, "advice")));
        }
        return foretold;
    }

    private LiveNode real(URI base) throws IOException {
        ClusterApi cluster = new ClusterApi(call -> ask.get(base, call));
        Optional<List<Node>> nodes = cluster.nodes();
        if (nodes.isEmpty() || nodes.get().stream().anyMatch(LiveReader::runs3x)) {
            ClusterApi v3 = new ClusterApi(cluster.transport(), ServerKind.ANY_WITH_V3);
            Optional<List<Node>> listed = v3.nodes();
            if (listed.isPresent()) {
                cluster = v3;
                nodes = listed;
            }
        }
        ServerApi server = new ServerApi(cluster.transport(), cluster.kind());
        List<Member> members = new ArrayList<>();
        Map<String, Group> groups = new LinkedHashMap<>();
        Optional<String> version = Optional.empty();
        if (nodes.isPresent()) {
            String self = listedAs(base.getAuthority(), nodes.get(), cluster);
            for (Node node : nodes.get()) {
                boolean isSelf = address(node).equals(self);
                members.add(
                        new Member(
                                address(node),
                                node.state(),
                                node.version(),
                                node.readyToUpgrade(),
                                isSelf));
                if (isSelf) {
                    version = node.version();
                    groups.putAll(node.groups());
                }
            }
        } else {
            members.addAll(membersBefore13(base.getAuthority(), cluster));
        }
        ServerApi.State state = server.state();
        return new LiveNode(
                base.getAuthority(),
                Optional.empty(),
                state.version().isEmpty() ? version : optional(state.version()),
                members,
                groups,
                server.upgrade(),
                Optional.empty(),
                new Deployment(state.standalone(), storage(state, groups), List.of()));
    }

    private static boolean runs3x(Node node) {
        return node.version().flatMap(MemberVersion::parse).filter(Trait.NACOS_3).isPresent();
    }

    private static Storage storage(ServerApi.State state, Map<String, Group> groups) {
        String database = state.database().orElse("");
        if (groups.containsKey("nacos_config")
                || database.equals("derby")
                || (state.standalone() && state.database().equals(Optional.of("")))) {
            return Storage.EMBEDDED;
        }
        return database.isEmpty() ? Storage.UNKNOWN : Storage.EXTERNAL;
    }

    private static List<Member> membersBefore13(String asked, ClusterApi cluster)
            throws IOException {
        String self = cluster.namingSelf().orElse(asked);
        List<Member> members = new ArrayList<>();
        for (Map.Entry<String, Boolean> node : cluster.namingNodes().entrySet()) {
            String address = node.getKey();
            String state = node.getValue() ? "UP" : "DOWN";
            members.add(
                    new Member(
                            address,
                            state,
                            Optional.empty(),
                            Optional.empty(),
                            address.equals(self)));
        }
        return members;
    }

    /** Asked by its name, or through a load balancer, a server lists itself by another address. */
    private static String listedAs(String asked, List<Node> listed, ClusterApi cluster)
            throws IOException {
        return listed.stream().anyMatch(node -> address(node).equals(asked))
                ? asked
                : cluster.self().map(LiveReader::address).orElse(asked);
    }

    /** Adds the brackets to an IPv6 address that cluster.conf has without. */
    private static String address(Node node) {
        return node.address().replaceFirst("^([\\p{XDigit}]*:[\\p{XDigit}:.]*):(\\d+)$", "[$1]:$2");
    }

    /** An answer of a member's admin API; missing where the server has no such path. */
    private JsonNode get(URI base, String path) throws IOException {
        return ask.get(base, ServerCall.atRoot("/catamaran/v1" + path)).jsonIfOk();
    }

    private static String text(JsonNode node, String field) {
        JsonNode value = node.path(field);
        return value.isNull() || value.isMissingNode() ? "" : value.asString("");
    }

    private static Optional<String> optional(String text) {
        return text.isBlank() || "null".equals(text) ? Optional.empty() : Optional.of(text);
    }

    private static String reason(IOException e) {
        String text = e.getMessage();
        return text == null ? e.getClass().getSimpleName() : text;
    }
}

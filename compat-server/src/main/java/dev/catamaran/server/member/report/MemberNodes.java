package dev.catamaran.server.member.report;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The member list as real servers show it to consoles and scripts (spec: jraft-groups 6.4). */
public final class MemberNodes {

    /** States as real servers name them, and the only ones they take as a filter. */
    public static final List<String> STATES =
            List.of("STARTING", "UP", "SUSPICIOUS", "DOWN", "ISOLATION");

    private static final String UP = "UP";

    private final MemberRoster roster;

    public MemberNodes(MemberRoster roster) {
        this.roster = requireNonNull(roster, "roster is null");
    }

    /**
     * What a filter sees of a member.
     *
     * @param address {@code ip:port} of its HTTP port
     * @param state one of {@link #STATES}
     */
    public record Node(String address, String state) {

        /** Whether real servers count it among those that share out the work. */
        public boolean takesPart() {
            return state.equals(UP) || state.equals("SUSPICIOUS");
        }
    }

    /** JSON array of the members that {@code wanted} lets through, in the order of the list. */
    public String json(Predicate<Node> wanted) {
        ArrayNode nodes = ReportJson.array();
        all().filter(member -> wanted.test(node(member))).forEach(nodes::add);
        return nodes.toString();
    }

    /** JSON array of the addresses of those that are up. */
    public String upJson() {
        ArrayNode addresses = ReportJson.array();
        all().map(MemberNodes::node)
                .filter(node -> node.state().equals(UP))
                .forEach(node -> addresses.add(node.address()));
        return addresses.toString();
    }

    /** This member's own state. */
    public String ownState() {
        return node(roster.ownReport()).state();
    }

    private Stream<ObjectNode> all() {
        long nowMs = System.currentTimeMillis();
        ObjectNode own = roster.ownReport();
        boolean showsVersion = own.path("extendInfo").has("version");
        return roster.members().stream()
                .map(info -> info.self() ? own : ReportJson.other(info, showsVersion, nowMs));
    }

    private static Node node(ObjectNode member) {
        return new Node(member.path("address").asString(), member.path("state").asString());
    }
}

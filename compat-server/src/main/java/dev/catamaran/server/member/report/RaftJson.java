package dev.catamaran.server.member.report;

import dev.catamaran.server.member.RaftView;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Raft groups in reports of members (spec: jraft-groups 6.2). Positions in the logs stand in our
 * own part, so that real servers find what they know and nothing else.
 */
final class RaftJson {

    /** Real servers have six groups at most. */
    private static final int MOST_GROUPS = 32;

    private static final int LONGEST_GROUP = 128;
    private static final int MOST_VOTERS = 1_000;
    private static final Pattern PEER = Pattern.compile("[0-9A-Za-z.:\\-]{0,260}");

    private RaftJson() {}

    /** Puts the groups where real servers have them. */
    static void put(Map<String, RaftView> groups, ObjectNode extend) {
        ObjectNode all = extend.putObject("raftMetaData").putObject("metaDataMap");
        groups.forEach(
                (name, view) -> {
                    ObjectNode group = all.putObject(name);
                    if (!view.leader().isEmpty()) {
                        group.put("leader", view.leader());
                    }
                    view.peers().forEach(group.putArray("raftGroupMember")::add);
                    group.put("term", view.term());
                });
    }

    /** Puts the positions in the logs where only ours look. */
    static void putPositions(Map<String, RaftView> groups, ObjectNode ours) {
        ObjectNode all = ours.putObject("raft");
        groups.forEach(
                (name, view) -> {
                    ObjectNode group = all.putObject(name);
                    view.committed().ifPresent(index -> group.put("committed", index));
                    view.applied().ifPresent(index -> group.put("applied", index));
                });
    }

    /** Reads what both have put; what is no group is left out. */
    static SortedMap<String, RaftView> read(JsonNode extend) {
        SortedMap<String, RaftView> views = new TreeMap<>();
        JsonNode positions = extend.path("catamaran").path("raft");
        extend.path("raftMetaData")
                .path("metaDataMap")
                .propertyStream()
                .limit(MOST_GROUPS)
                .filter(named -> named.getKey().length() <= LONGEST_GROUP)
                .forEach(
                        named ->
                                views.put(
                                        named.getKey(),
                                        view(named.getValue(), positions.path(named.getKey()))));
        return views;
    }

    private static RaftView view(JsonNode group, JsonNode positions) {
        String leader = group.path("leader").asString("");
        return new RaftView(
                PEER.matcher(leader).matches() ? leader : "",
                voters(group.path("raftGroupMember")),
                group.path("term").asLong(0),
                index(positions.path("committed")),
                index(positions.path("applied")));
    }

    private static List<String> voters(JsonNode array) {
        return array.valueStream()
                .limit(MOST_VOTERS)
                .filter(JsonNode::isString)
                .map(JsonNode::asString)
                .filter(peer -> PEER.matcher(peer).matches())
                .toList();
    }

    private static OptionalLong index(JsonNode index) {
        return index.isIntegralNumber() ? OptionalLong.of(index.asLong()) : OptionalLong.empty();
    }
}

package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.LiveNode.GroupTrouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** What members of ours see wrong with their raft groups, and whose groups nobody saw. Pure. */
final class GroupRules {
    private static final String NOW = "now";

    private GroupRules() {}

    /** Reads an answer of {@code /catamaran/v1/raft}; real servers tell of their own groups. */
    static List<GroupTrouble> troubles(JsonNode raft) {
        List<GroupTrouble> troubles = new ArrayList<>();
        for (JsonNode group : raft.path("groups")) {
            if (group.path("of").asString("").equals("real")) {
                continue;
            }
            for (JsonNode one : group.path("troubles")) {
                troubles.add(
                        new GroupTrouble(
                                group.path("name").asString(""),
                                one.path("id").asString(""),
                                one.path("what").asString(""),
                                one.path("do").asString("")));
            }
        }
        return troubles;
    }

    static List<Finding> findings(List<LiveNode> nodes) {
        List<LiveNode> real =
                nodes.stream()
                        .filter(node -> node.trouble().isEmpty() && node.reasons().isEmpty())
                        .toList();
        // groups wait for real servers to be replaced, and nothing needs them until then
        Set<String> stopped =
                real.isEmpty() ? Set.of("no-leader", "no-majority") : Set.of("no-leader");
        List<Finding> found =
                new ArrayList<>(
                        List.of(
                                leaderless(told(nodes, stopped)),
                                differing(told(nodes, Set.of("leader-not-known", "voters-differ"))),
                                leftBehind(told(nodes, Set.of("left-behind")))));
        found.removeIf(finding -> finding.evidence().isEmpty());
        real.stream()
                .filter(node -> node.members().isEmpty() && !node.tellsNothing())
                .map(GroupRules::unread)
                .forEach(found::add);
        return found;
    }

    /** One that has left hears of no change, so its picture is of the past. */
    private static List<GroupTrouble> told(List<LiveNode> nodes, Set<String> ids) {
        return nodes.stream()
                .flatMap(node -> node.reasons().stream())
                .filter(said -> said.standing().outOfService().isEmpty())
                .flatMap(said -> said.troubles().stream())
                .filter(trouble -> ids.contains(trouble.id()))
                .distinct()
                .toList();
    }

    private static Finding leaderless(List<GroupTrouble> told) {
        return new Finding(
                "group-without-leader",
                Severity.STUCK,
                8,
                "",
                NOW,
                "raft groups have no leader",
                "without one nothing is written into a group, and no order is taken",
                evidence(told),
                remedy(told));
    }

    private static Finding differing(List<GroupTrouble> told) {
        return new Finding(
                "raft-views-differ",
                Severity.WARNING,
                8,
                "",
                NOW,
                "members do not know the same leaders or voters",
                "who does not hear the leader gives no vote and falls behind, though it answers",
                evidence(told),
                remedy(told));
    }

    private static Finding leftBehind(List<GroupTrouble> told) {
        return new Finding(
                "raft-member-left-behind",
                Severity.WARNING,
                15,
                "",
                NOW,
                "raft groups have members that are not in the list",
                "a majority is counted over them, too",
                evidence(told),
                remedy(told));
    }

    /** Silence about what nobody looked at would pass for a clean bill. */
    private static Finding unread(LiveNode node) {
        return new Finding(
                "list-not-read",
                Severity.NOTE,
                0,
                node.address(),
                NOW,
                "it does not tell its members: its list and its raft groups were not looked at",
                "servers that want a login may want one for this, too",
                List.of("/nacos/v1/core/cluster/nodes"),
                List.of(
                        "log in as an admin with --from-user",
                        "name every member, and compare their conf/cluster.conf by hand",
                        "its logs tell of its groups: catamaran explain LOGS"));
    }

    private static List<String> evidence(List<GroupTrouble> told) {
        return told.stream().map(one -> one.group() + ": " + one.what()).toList();
    }

    private static List<String> remedy(List<GroupTrouble> told) {
        return told.stream().map(GroupTrouble::advice).distinct().toList();
    }
}

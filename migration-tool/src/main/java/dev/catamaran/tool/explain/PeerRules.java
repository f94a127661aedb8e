package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.LiveNode.Foretold;
import dev.catamaran.tool.explain.LiveNode.Spoken;
import dev.catamaran.tool.explain.LiveNode.SpokenReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds Catamaran members that run, but do not work with the Nacos servers beside them. Pure. */
final class PeerRules {

    /** The name of a member's preflight check, and of the finding. */
    static final String REFUSED = "peer-refused";

    /** The name of a member's reason, and of the finding. */
    private static final String SNAPSHOT = "awaits-snapshot";

    private PeerRules() {}

    static List<Finding> findings(List<LiveNode> nodes) {
        List<Finding> found = new ArrayList<>();
        for (LiveNode node : nodes) {
            if (node.reasons().isPresent()) {
                Spoken said = node.reasons().get();
                refusals(node, said).ifPresent(found::add);
                seenDown(node, nodes).ifPresent(found::add);
                snapshotWait(said).ifPresent(reason -> found.add(awaitsSnapshot(node, reason)));
            }
        }
        return found;
    }

    static Optional<SpokenReason> snapshotWait(Spoken said) {
        return said.reasons().stream().filter(reason -> reason.rule().equals(SNAPSHOT)).findFirst();
    }

    private static Optional<Finding> refusals(LiveNode member, Spoken said) {
        List<Foretold> refusals =
                said.foretold().stream().filter(one -> one.check().equals(REFUSED)).toList();
        if (refusals.isEmpty()) {
            return Optional.empty();
        }
        List<String> peers = refusals.stream().map(Foretold::member).toList();
        return Optional.of(
                new Finding(
                        REFUSED,
                        Severity.OUTAGE,
                        0,
                        member.address(),
                        "now",
                        "the member refuses the calls of " + String.join(", ", peers),
                        "their instances and changes do not reach it, so its clients miss them",
                        refusals.stream().map(one -> one.member() + ": " + one.evidence()).toList(),
                        refusals.stream().map(Foretold::advice).distinct().toList()));
    }

    private static Optional<Finding> seenDown(LiveNode member, List<LiveNode> nodes) {
        List<String> servers =
                nodes.stream()
                        .filter(node -> node.reasons().isEmpty() && listsAsDown(node, member))
                        .map(LiveNode::address)
                        .toList();
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Finding(
                        "member-seen-down",
                        Severity.STUCK,
                        0,
                        member.address(),
                        "now",
                        "the member runs, but is DOWN for " + String.join(", ", servers),
                        "Nacos sends no instances to a server that it takes for DOWN; that is"
                                + " normal only for some seconds after a start",
                        List.of("/nacos/v1/core/cluster/nodes of those servers"),
                        List.of(
                                "look for peer-refused in this answer and in the member's log",
                                "check that those servers can reach its HTTP port")));
    }

    private static boolean listsAsDown(LiveNode server, LiveNode member) {
        return server.members().stream()
                .anyMatch(
                        one ->
                                one.address().equals(member.listedAs())
                                        && one.state().equals("DOWN"));
    }

    private static Finding awaitsSnapshot(LiveNode member, SpokenReason reason) {
        return new Finding(
                SNAPSHOT,
                Severity.STUCK,
                0,
                member.address(),
                "now",
                "the member waits for a snapshot from the Nacos leader",
                reason.evidence(),
                List.of("/catamaran/v1/explain of " + member.address()),
                List.of(reason.change()));
    }
}

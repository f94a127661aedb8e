package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.vitals.Vitals;
import java.util.List;
import java.util.Optional;

/**
 * Real servers show the voters of a group only once it has a leader, so voters at addresses of the
 * past are found by ruling out what else keeps a cluster from electing (incident 1). Pure.
 */
final class StalePeers {

    private StalePeers() {}

    static Optional<Finding> finding(List<LiveNode> live, List<Vitals> vitals) {
        boolean nobodyLed = !live.isEmpty() && live.stream().allMatch(LiveRules::wasNeverLed);
        // a standalone server needs nobody's vote
        boolean alone = live.stream().allMatch(node -> node.deployment().standalone());
        if (!nobodyLed || !(alone || vitals.stream().allMatch(StalePeers::speaksRaft))) {
            return Optional.empty();
        }
        return Optional.of(
                new Finding(
                        "address-changed",
                        Finding.Severity.OUTAGE,
                        1,
                        "",
                        "now",
                        "no member is missing, yet no group has elected: the"
                                + " groups most probably wait for voters at addresses of the past",
                        "JRaft keeps its members in its own log; cluster.conf does not change them."
                                + " Servers that were started a few seconds ago look the same",
                        List.of("raftMetaData is empty on all members"),
                        List.of(
                                "see which voters the homes name: catamaran inspect HOME",
                                "stop the node(s) and rebuild: catamaran rebuild plan --map OLD=NEW"
                                        + " HOME... --out PLAN; never delete data/protocol")));
    }

    private static boolean speaksRaft(Vitals server) {
        return server.ports().stream()
                .anyMatch(port -> port.role() == Vitals.Role.RAFT && port.trouble().isEmpty());
    }
}

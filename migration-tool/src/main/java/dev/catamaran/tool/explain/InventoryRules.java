package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.release.DerbyRemedy;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** What a cluster holds and serves, which every plan begins with. Pure. */
final class InventoryRules {

    private static final String NOW = "now";

    private InventoryRules() {}

    static List<Finding> findings(List<LiveNode> live, SortedMap<String, Integer> clients) {
        List<Finding> found = new ArrayList<>();
        if (live.stream().anyMatch(node -> node.deployment().storage() == Storage.EMBEDDED)) {
            found.add(storage());
        }
        if (!clients.isEmpty()) {
            found.add(clients(clients));
        }
        return found;
    }

    private static Finding storage() {
        return new Finding(
                "embedded-storage",
                Severity.NOTE,
                11,
                "",
                NOW,
                "the servers keep the configurations themselves, in Derby",
                "there is no external database: the configurations are lost with the homes, and in"
                        + " a cluster only Nacos servers vote in their raft group nacos_config",
                List.of(),
                List.of(
                        "back up the configurations before any hop, and replace no server by a"
                                + " Catamaran member while its vote there is needed",
                        "to reach a later release with a cluster, " + DerbyRemedy.TEXT));
    }

    private static Finding clients(SortedMap<String, Integer> clients) {
        int all = clients.values().stream().mapToInt(Integer::intValue).sum();
        return new Finding(
                "clients-connected",
                Severity.NOTE,
                0,
                "",
                NOW,
                all + " clients are connected",
                "clients of 1.x call over HTTP, and Nacos servers do not count them",
                clients.entrySet().stream()
                        .map(one -> one.getKey() + ": " + one.getValue())
                        .toList(),
                List.of("nothing, unless a server runs 1.x: upgrade it before the clients"));
    }
}

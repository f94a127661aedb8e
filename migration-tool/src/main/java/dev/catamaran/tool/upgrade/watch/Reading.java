package dev.catamaran.tool.upgrade.watch;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the nodes showed to a client at about one moment.
 *
 * @param unedited the sampled instances that each node lists as online with weight 1
 */
public record Reading(List<NodeReading> nodes, Map<String, Set<String>> unedited) {

    public Reading(List<NodeReading> nodes) {
        this(nodes, Map.of());
    }

    /** How a node answered the list queries. */
    public enum Answer {
        LISTED,
        /** The connection was refused. */
        ABSENT,
        /** It refused the driver's login, as it would refuse every client's. */
        FORBIDDEN,
        /** Any other failure, such as 503 during a start. */
        FAILED
    }

    /** The kinds of write that canaries try. */
    public enum Write {
        PERSISTENT("persistent writes"),
        EPHEMERAL("ephemeral registrations"),
        CONFIG("config publishes");

        private final String title;

        Write(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /**
     * One node's part.
     *
     * @param error why it did not list; empty if it did
     * @param instances the healthy ephemeral instances of the sampled services
     * @param seesDown the servers that its member list has as DOWN
     * @param failedWrites the error of each canary that failed through this node
     */
    public record NodeReading(
            String address,
            Answer answer,
            String error,
            Set<String> instances,
            Set<String> seesDown,
            Map<Write, String> failedWrites) {

        private NodeReading withoutFailedNamingWrites() {
            Map<Write, String> ofConfigs = new HashMap<>(failedWrites);
            ofConfigs.keySet().retainAll(Set.of(Write.CONFIG));
            return new NodeReading(address, answer, error, instances, seesDown, ofConfigs);
        }
    }

    List<NodeReading> listing() {
        return nodes.stream().filter(node -> node.answer() == Answer.LISTED).toList();
    }

    /** The instances of each node that lists any. */
    public Map<String, Set<String>> lists() {
        return listing().stream()
                .collect(Collectors.toMap(NodeReading::address, NodeReading::instances));
    }

    /** The part that clients can see while these nodes refuse them. */
    public Reading without(Set<String> addresses) {
        return new Reading(
                nodes.stream().filter(node -> !addresses.contains(node.address())).toList());
    }

    /** The same reading for clients whose naming writes were delayed, and so did not fail. */
    public Reading withoutFailedNamingWrites() {
        return new Reading(
                nodes.stream().map(NodeReading::withoutFailedNamingWrites).toList(), unedited);
    }

    /** The lists and writes that failed, apart from those at a server that is down on purpose. */
    public int failedProbes(Expectation expected) {
        int failed = 0;
        for (NodeReading node : nodes) {
            if (node.answer() == Answer.LISTED) {
                failed += node.failedWrites().size();
            } else if (!expected.outage() && !expected.excuses(node.address())) {
                failed += node.failedWrites().size() + 1;
            }
        }
        return failed;
    }

    /** Whether any node lists instances. */
    public boolean isServed() {
        return !listing().isEmpty();
    }

    /** The instances that at least one node lists as healthy. */
    public Set<String> live() {
        Set<String> live = new HashSet<>();
        listing().forEach(node -> live.addAll(node.instances()));
        return live;
    }

    /** How many of these instances the node that lacks the most lists; none if no node lists. */
    public int leastVisible(Set<String> instances) {
        return listing().stream()
                .mapToInt(
                        node -> (int) node.instances().stream().filter(instances::contains).count())
                .min()
                .orElse(0);
    }
}

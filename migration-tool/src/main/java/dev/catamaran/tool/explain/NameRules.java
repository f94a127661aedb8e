package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.NodeEvent.Member;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds members that stand in the lists by their name here and by their address there. Servers know
 * each other by the text, so each such member counts as two.
 */
final class NameRules {

    private NameRules() {}

    /** IP addresses of a host as this machine knows them; none if it knows none. */
    static Set<String> lookUp(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException e) {
            return Set.of();
        }
    }

    /**
     * A finding for each such member.
     *
     * @param names IP addresses of a host
     */
    static List<Finding> findings(List<LiveNode> nodes, Function<String, Set<String>> names) {
        SortedMap<String, SortedSet<String>> listedBy = new TreeMap<>();
        for (LiveNode node : nodes) {
            for (Member member : node.members()) {
                listedBy.computeIfAbsent(member.address(), any -> new TreeSet<>())
                        .add(node.address());
            }
        }
        Map<String, String> seen = new HashMap<>();
        Set<Set<String>> told = new HashSet<>();
        List<Finding> found = new ArrayList<>();
        for (String text : listedBy.keySet()) {
            int colon = text.lastIndexOf(':');
            if (colon < 0) {
                continue;
            }
            for (String ip : new TreeSet<>(names.apply(text.substring(0, colon)))) {
                String other = seen.putIfAbsent(ip + text.substring(colon), text);
                if (other != null && !other.equals(text) && told.add(Set.of(other, text))) {
                    found.add(twoNames(other, text, ip, listedBy));
                }
            }
        }
        return found;
    }

    private static Finding twoNames(
            String one, String other, String ip, SortedMap<String, SortedSet<String>> listedBy) {
        return new Finding(
                "member-by-two-names",
                Severity.OUTAGE,
                18,
                "",
                "now",
                one + " and " + other + " are one member, both are at " + ip,
                "members know each other by the text of the list: this one counts as two,"
                    + " majorities are wrong, and who answers for a service differs from member to"
                    + " member",
                List.of(
                        one + " stands in the list of " + String.join(", ", listedBy.get(one)),
                        other + " stands in the list of " + String.join(", ", listedBy.get(other))),
                List.of(
                        "write it exactly the same way into cluster.conf on every node, as the"
                                + " member itself does"));
    }
}

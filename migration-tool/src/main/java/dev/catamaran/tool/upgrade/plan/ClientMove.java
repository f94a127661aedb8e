package dev.catamaran.tool.upgrade.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sends the client of one gRPC connection from one server to another. */
public record ClientMove(String connection, String from, String to) {

    /** The moves that empty one server, each to the server that has the fewest connections then. */
    public static List<ClientMove> draining(String server, Map<String, List<String>> connections) {
        Map<String, Integer> others = counts(connections);
        others.remove(server);
        return others.isEmpty()
                ? List.of()
                : spread(server, connections.getOrDefault(server, List.of()), others);
    }

    /** The moves that bring every client to one server. */
    public static List<ClientMove> gathering(String server, Map<String, List<String>> connections) {
        List<ClientMove> moves = new ArrayList<>();
        connections.forEach(
                (from, own) -> own.forEach(one -> moves.add(new ClientMove(one, from, server))));
        moves.removeIf(move -> move.from().equals(server));
        return moves;
    }

    /** The moves that even out the servers; none unless one is a tenth above the average. */
    public static List<ClientMove> balancing(Map<String, List<String>> connections) {
        Map<String, Integer> counts = counts(connections);
        double average = counts.values().stream().mapToInt(Integer::intValue).average().orElse(0);
        int share = (int) Math.ceil(average);
        List<ClientMove> moves = new ArrayList<>();
        connections.forEach(
                (server, own) -> {
                    if (own.size() > share * 1.1) {
                        moves.addAll(spread(server, own.subList(share, own.size()), counts));
                    }
                });
        return moves;
    }

    private static Map<String, Integer> counts(Map<String, List<String>> connections) {
        Map<String, Integer> counts = new TreeMap<>();
        connections.forEach((server, own) -> counts.put(server, own.size()));
        return counts;
    }

    private static List<ClientMove> spread(
            String from, List<String> connections, Map<String, Integer> counts) {
        List<ClientMove> moves = new ArrayList<>();
        for (String connection : connections) {
            String to = Collections.min(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
            counts.merge(to, 1, Integer::sum);
            moves.add(new ClientMove(connection, from, to));
        }
        return moves;
    }
}

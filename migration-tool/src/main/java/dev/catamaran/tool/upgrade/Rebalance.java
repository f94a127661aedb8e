package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.plan.ClientMove;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** After a roll, the server that was replaced last has no gRPC clients, and Nacos moves none. */
record Rebalance(ConnectionDrain drain) {

    /** Moves clients, and returns what the step's summary should add. */
    String run() throws IOException, StepFailedException, InterruptedException {
        List<Integer> before = counts();
        List<ClientMove> moves = ClientMove.balancing(drain.connections());
        // planned once, since a load balancer may send the clients anywhere
        drain.begin(
                connections -> {
                    Set<String> open =
                            connections.values().stream()
                                    .flatMap(List::stream)
                                    .collect(Collectors.toSet());
                    return moves.stream().filter(move -> open.contains(move.connection())).toList();
                });
        drain.finish();
        return "; gRPC connections at each server: %s before, %s now".formatted(before, counts());
    }

    private List<Integer> counts() throws StepFailedException, InterruptedException {
        return drain.connections().values().stream().map(List::size).toList();
    }
}

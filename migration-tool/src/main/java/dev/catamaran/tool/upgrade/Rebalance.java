package dev.catamaran.tool.upgrade;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** After a roll, the server that was replaced last has no gRPC clients, and Nacos moves none. */
record Rebalance(Observer observer) {

    /** Clients reconnect at once, and register their instances again within 3 s. */
    private static final Duration RECONNECT = Duration.ofSeconds(6);

    /** Moves clients, and returns what the step's summary should add. */
    String run() throws StepFailedException, InterruptedException {
        List<Integer> before = connections();
        List<Integer> now = before;
        // each order moves clients between pairs of servers
        for (int round = 0; round < before.size() && isUneven(now); round++) {
            observer.await(
                    "the servers to move clients",
                    () -> {
                        observer.cluster().swaps().rebalance(observer.file().addresses().get(0));
                        return List.of();
                    });
            observer.pause(RECONNECT);
            now = connections();
        }
        return "; gRPC connections at each server: %s before, %s now".formatted(before, now);
    }

    /** As Nacos judges it: one server is a tenth above the average, and one as far below. */
    private static boolean isUneven(List<Integer> connections) {
        int average = connections.stream().mapToInt(Integer::intValue).sum() / connections.size();
        return Collections.max(connections) > (int) (average * 1.1)
                && Collections.min(connections) < (int) (average * 0.9);
    }

    private List<Integer> connections() throws StepFailedException, InterruptedException {
        List<Integer> counts = new ArrayList<>();
        observer.await(
                "every server's connections",
                () -> {
                    counts.clear();
                    for (String node : observer.file().addresses()) {
                        counts.add(observer.cluster().swaps().connections(node));
                    }
                    return List.of();
                });
        return counts;
    }
}

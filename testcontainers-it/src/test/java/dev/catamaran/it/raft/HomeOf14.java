package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * What a real server that takes itself for 1.4.2 leaves behind. It is a 2.0 underneath, and keeps
 * copies in the groups of 2.x, which a 1.4 has not.
 */
public final class HomeOf14 {

    private static final Duration SOON = Duration.ofMinutes(8);

    private static final List<String> GROUPS =
            List.of(
                    "naming_persistent_service_v2",
                    "naming_service_metadata",
                    "naming_instance_metadata");

    private HomeOf14() {}

    /**
     * Makes a home that of a 1.4 server, and without a shared secret: members of ours have none.
     */
    public static void leaveOutWhat14HasNot(Path home) throws IOException {
        Files.deleteIfExists(home.resolve("conf/application.properties"));
        Files.deleteIfExists(home.resolve("data/upgrade.state"));
        for (String group : GROUPS) {
            Path folder = home.resolve("data/protocol/raft").resolve(group);
            if (!Files.exists(folder)) {
                continue;
            }
            try (Stream<Path> tree = Files.walk(folder)) {
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    /** That a server has played 1.4 all the time: what it loses is then lost by the code of 1.4. */
    public static void assertNeverUpgraded(ServerNode node) {
        assertThat(node.logs().resolve("naming-server.log"))
                .content()
                .doesNotContain("Upgrade to 2.0.X");
    }

    /** Whether a server says that the raft of 1.x has stopped. */
    public static boolean hasLeft(ServerNode node) {
        try {
            NacosApi.Reply reply = node.api().get("/v1/ns/raft/leader", Map.of());
            return reply.text().contains("old raft protocol already stop");
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits until all take the same one of them for the leader of the raft of 1.x. */
    public static ServerNode awaitLeader(List<ServerNode> nodes) {
        return await("a leader of the raft of 1.x")
                .atMost(SOON)
                .until(() -> leader(nodes), Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<ServerNode> leader(List<ServerNode> nodes) {
        List<String> named =
                nodes.stream()
                        .map(node -> new RaftSeat(node).leader().orElse(""))
                        .distinct()
                        .toList();
        return nodes.stream().filter(node -> named.equals(List.of(node.address()))).findAny();
    }

    /**
     * Makes a service that every member knows, and returns its name. A real server that could not
     * store a new one once never tries again.
     */
    public static String known(String wanted, List<ServerNode> nodes) {
        List<RaftSeat> seats = nodes.stream().map(RaftSeat::new).toList();
        int[] tries = {0};
        return await("a service that all know")
                .atMost(SOON)
                .ignoreExceptions()
                .until(
                        () -> {
                            String name = wanted + "-" + tries[0]++;
                            return seats.get(0).make(name) && isKnown(name, seats) ? name : "";
                        },
                        name -> !name.isEmpty());
    }

    private static boolean isKnown(String name, List<RaftSeat> seats) {
        try {
            await().atMost(Duration.ofSeconds(20))
                    .ignoreExceptions()
                    .until(
                            () -> {
                                boolean all = true;
                                for (RaftSeat seat : seats) {
                                    all &= seat.knows(name);
                                }
                                return all;
                            });
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }
}

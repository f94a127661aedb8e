package dev.catamaran.it.rescue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.dump.LiveClusters;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The records of an old home go from one live server to the next, through every interface that real
 * servers have been written by, each first a target and then the source; what the last one holds is
 * what the first was given.
 */
@InSuite(Suite.RESCUE_AFTER_DIRECT_JUMP)
@Tag("full")
class LiveSourcesIT {

    /**
     * A server, and the interface by which it is written to.
     *
     * @param version version of the server
     * @param api what {@code --api} says
     */
    private record Stage(String version, String api) {}

    private static final List<Stage> WAY =
            List.of(
                    new Stage("3.1.0", "v3"),
                    new Stage("2.0.4", "v1"),
                    new Stage("2.1.2", "auto"),
                    new Stage("2.2.3", "v2"),
                    new Stage("2.5.0", "auto"));

    @TempDir Path folder;

    @Test
    void everyLiveServerGivesAndTakesEveryRecord() throws Exception {
        Tool tool = new Tool(folder);
        String home = Golden.home("1.4.2").toString();
        String source = home;
        Deque<ServerCluster> running = new ArrayDeque<>();
        try {
            for (Stage stage : WAY) {
                ServerCluster next = RealServers.nacos(stage.version()).heap(320).standalone();
                running.addLast(next);
                next.start();
                next.awaitUp();
                LiveClusters.awaitSteady(next);
                source = carried(tool, source, next, stage);
                if (running.size() > 1) {
                    running.removeFirst().close();
                }
                LiveClusters.assertAllSay(next, Golden.answers("1.4.2"));
                String file = folder.resolve(stage.version() + ".jsonl").toString();
                expect(tool, "services 11", "export", "--from-live", source, "--out", file);
                for (String other : List.of(source, file)) {
                    expect(tool, "services 11  instances 20", "verify", home, other);
                }
            }
        } finally {
            for (ServerCluster left : running) {
                left.close();
            }
        }
    }

    private static String carried(Tool tool, String source, ServerCluster to, Stage stage)
            throws IOException {
        String url = "http://" + to.node(0).address();
        String[] migrate = {"migrate", "--from", source, "--to", url, "--api", stage.api()};
        Tool.Ended first = tool.run(migrate);
        if (first.text().contains("If it is a standalone server, restart it")) {
            to.node(0).restart();
            to.awaitUp();
            LiveClusters.awaitSteady(to);
            first = tool.run(migrate);
        }
        assertThat(first.exit()).as(first.text()).isZero();
        assertThat(first.text()).contains("every record was read back");
        expect(tool, "0 done, 0 needed", migrate);
        return url;
    }

    private static void expect(Tool tool, String says, String... arguments) throws IOException {
        Tool.Ended ended = tool.run(arguments);
        assertThat(ended.exit()).as("%s%n%s", List.of(arguments), ended.text()).isZero();
        assertThat(ended.text()).contains(says);
    }
}

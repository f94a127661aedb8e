package dev.catamaran.it.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.tool.home.HomeCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class LogsOfFailedTestsTest {

    private static boolean failing;

    /** Fails after its cluster is closed. Only the test below lets it run. */
    static class Failing {

        @Test
        void losesAWrite(@TempDir Path member) throws IOException {
            assumeTrue(failing);
            log(member, "catamaran.log", "2026-01-05T10:00:02.000Z INFO leadership taken group=g");
            ClusterPlan plan =
                    ClusterPlan.of(new CatamaranServer(Distribution.here().server(), List.of()), 2)
                            .at(List.of("127.0.0.1:1", "127.0.0.1:2"));
            try (ServerCluster cluster = plan.prepare()) {
                log(
                        cluster.node(0).home(),
                        "naming-raft.log",
                        "2026-01-05 10:00:03,000 INFO a:8848 has become the LEADER");
                log(
                        cluster.node(1).home(),
                        "alipay-jraft.log",
                        "2026-01-05 10:00:01,000 INFO Node <g/b:7848> become leader of group");
            }
            throw new AssertionError("lost");
        }

        private static void log(Path home, String name, String line) throws IOException {
            Path logs = Files.createDirectories(home.resolve("logs"));
            Files.write(logs.resolve(name), List.of("2026-01-05 10:00:00,000 INFO up", line));
        }
    }

    @Test
    void aFailedTestLeavesAllLogsAndTheLeadersInOrder() throws IOException {
        failing = true;
        try {
            LauncherFactory.create(
                            LauncherConfig.builder()
                                    .enableTestExecutionListenerAutoRegistration(false)
                                    .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(Failing.class))
                                    .build());
        } finally {
            failing = false;
        }

        Path kept;
        try (Stream<Path> all = Files.list(Path.of("target", "failed"))) {
            kept = all.filter(it -> it.toString().contains("losesAWrite")).findAny().orElseThrow();
        }
        try (Stream<Path> files = Files.walk(kept)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .contains("catamaran.log", "naming-raft.log", "alipay-jraft.log");
        }
        assertThat(Files.readAllLines(kept.resolve("leaders.txt")))
                .satisfiesExactly(
                        first -> assertThat(first).contains("01.000", "node2", "become leader"),
                        second -> assertThat(second).contains("02.000", "leadership taken"),
                        third -> assertThat(third).contains("03.000", "node1", "the LEADER"));
        HomeCopy.remove(kept);
    }
}

package dev.catamaran.it.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.TestAbortedException;

/** Each fault has its effect, seen from outside, and ends: in a process and in a container. */
@InSuite(Suite.SERVERS_UNDER_TEST)
class FaultVerbsIT {

    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String INSTANCE = "/v1/ns/instance";

    @Test
    @Tag("full")
    void inAProcess() throws IOException {
        tryVerbs(ServerMode.PROCESS);
    }

    @Test
    @Tag("full")
    void inAContainer() throws IOException {
        tryVerbs(ServerMode.DOCKER);
    }

    @Test
    void aFaultThatCannotBeInjectedSkipsTheTestAndSaysWhy() throws IOException {
        try (ServerCluster cluster =
                ClusterPlan.of(OurCluster.kind(), 1).at(List.of("127.0.0.1:18848")).prepare()) {
            assertThatThrownBy(() -> cluster.node(0).faults().throttle(64))
                    .isInstanceOf(TestAbortedException.class)
                    .hasMessageContaining("ClusterPlan.isolated()");
        }
    }

    @ParameterizedTest
    @Tag("full")
    @EnumSource
    void aDelayedLinkMakesAnswersLate(ServerMode mode) throws IOException {
        try (ServerCluster cluster =
                ClusterPlan.of(OurCluster.kind(), 1).isolated(mode).prepare()) {
            ServerNode node = cluster.node(0);
            node.start();
            node.faults().delay(Duration.ofMillis(300));
            node.awaitUp(SOON);
            read(node);
            assertThat(timeToRead(node)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        }
    }

    private static void tryVerbs(ServerMode mode) throws IOException {
        try (ServerCluster cluster =
                ClusterPlan.of(OurCluster.kind(), 1).isolated(mode).prepare()) {
            ServerNode node = cluster.node(0);
            node.faults().installClock();
            node.start();
            node.awaitUp(SOON);
            throttle(node);
            pause(node);
            skewClock(node);
            fillDisk(node);

            node.faults().skewClock(Duration.ofDays(1));
            node.kill();
            assertThatThrownBy(() -> clockAhead(node)).isInstanceOf(IOException.class);
            node.start();
            node.awaitUp(SOON);
            assertThat(clockAhead(node).abs()).as("skew after a start").isLessThan(SOON);
            assertThat(read(node)).contains("\"port\":100");
            assertThat(node.stop()).as("ends when it is asked to").isTrue();
            assertThat(node.isAlive()).isFalse();
        }
    }

    private static void throttle(ServerNode node) throws IOException {
        for (int port = 1; port <= 20; port++) {
            awaitWrite(node, port);
        }
        // three seconds for the list
        node.faults().throttle(read(node).length() * 8 / 3_000);
        assertThat(timeToRead(node)).isGreaterThan(Duration.ofSeconds(2));
        node.faults().heal();
        await().atMost(SOON).until(() -> timeToRead(node).toMillis() < 500);
    }

    private static void pause(ServerNode node) throws IOException {
        node.pause();
        assertThatThrownBy(() -> clockAhead(node)).isInstanceOf(SocketTimeoutException.class);
        assertThat(node.isAlive()).isTrue();
        node.resume();
        awaitWrite(node, 50);
    }

    private static void skewClock(ServerNode node) throws IOException {
        node.faults().skewClock(Duration.ofHours(1));
        await().atMost(SOON)
                .ignoreExceptions()
                .until(() -> clockAhead(node).minusHours(1).toMinutes() == 0);
        node.faults().heal();
        await().atMost(SOON).ignoreExceptions().until(() -> clockAhead(node).toMinutes() == 0);
    }

    private static void fillDisk(ServerNode node) throws IOException {
        node.faults().fillDisk();
        assertThat(write(node, 99)).as("acknowledged without a disk").isFalse();
        node.faults().heal();
        awaitWrite(node, 100);
    }

    private static void awaitWrite(ServerNode node, int port) {
        await().pollDelay(Duration.ZERO).atMost(SOON).until(() -> write(node, port));
    }

    /** Whether the server acknowledges a persistent instance. */
    static boolean write(ServerNode node, int port) {
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        "probe",
                        "ip",
                        "127.0.0.1",
                        "port",
                        Integer.toString(port),
                        "ephemeral",
                        "false",
                        "metadata",
                        "padding=" + "x".repeat(500));
        try {
            return node.api().send("POST", INSTANCE, instance).text().equals("ok");
        } catch (IOException unanswered) {
            return false;
        }
    }

    private static String read(ServerNode node) throws IOException {
        return node.api().get(INSTANCE + "/list", Map.of("serviceName", "probe")).text();
    }

    private static Duration timeToRead(ServerNode node) throws IOException {
        long start = System.nanoTime();
        read(node);
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** By the Date header of an answer. */
    private static Duration clockAhead(ServerNode node) throws IOException {
        URI uri = URI.create("http://" + node.address() + "/nacos/v1/ns/operator/metrics");
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setConnectTimeout(3_000);
        connection.setReadTimeout(3_000);
        try {
            connection.getInputStream().close();
            return Duration.ofMillis(connection.getDate() - System.currentTimeMillis());
        } finally {
            connection.disconnect();
        }
    }
}

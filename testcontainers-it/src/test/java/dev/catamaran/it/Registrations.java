package dev.catamaran.it;

import static org.awaitility.Awaitility.await;

import dev.catamaran.history.Finding;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.writers.ServiceHistory;
import dev.catamaran.registry.records.InstanceKey;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A client that is the same for real servers and ours: plain registrations in one service, one
 * attempt each, judged by the history checker.
 */
final class Registrations implements AutoCloseable {

    private static final Duration SOON = Duration.ofSeconds(90);

    /** The client that was measured wrote twice a second; rolls are quicker here. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    /** In none of the groups that are compared whole. */
    private final ServiceHistory history;

    private final AtomicInteger attempts = new AtomicInteger();
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
    private volatile boolean ends;

    Registrations() {
        this("wr-0");
    }

    Registrations(String service) {
        this.history = new ServiceHistory("baselines", service);
    }

    /** Registers a new instance; whether that was acknowledged. */
    boolean register(ServerNode node) {
        return history.register(node, nextIp());
    }

    private String nextIp() {
        int number = attempts.getAndIncrement();
        return "127.9.%d.%d".formatted(number / 250, 1 + number % 250);
    }

    /** Writes through each member until it has acknowledged a removal and a registration. */
    void changeThrough(List<ServerNode> nodes) {
        for (ServerNode node : nodes) {
            await("changes through " + node)
                    .atMost(SOON)
                    .pollDelay(Duration.ZERO)
                    .until(
                            () -> {
                                String ip = nextIp();
                                return history.register(node, ip)
                                        && history.remove(node, ip)
                                        && register(node);
                            });
        }
    }

    /** Soon all these members have what was acknowledged, and one digest of it. */
    void assertWhole(List<ServerNode> nodes) {
        await("what was acknowledged, on " + nodes)
                .atMost(SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> history.assertWhole(nodes));
    }

    /** Both, one after the other. */
    void changeAndJudge(List<ServerNode> nodes) {
        changeThrough(nodes);
        assertWhole(nodes);
    }

    /** From now on registers at one member after the other, whatever that is about. */
    void goRound(List<ServerNode> nodes) {
        ends = false;
        Runnable round =
                () -> {
                    for (int n = 0; !ends; n++) {
                        register(nodes.get(n % nodes.size()));
                        LockSupport.parkNanos(PAUSE.toNanos());
                    }
                };
        writing =
                CompletableFuture.allOf(
                        writing,
                        CompletableFuture.runAsync(
                                round, task -> new Thread(task, "writer").start()));
    }

    int acknowledged() {
        return history.acknowledged();
    }

    /** What is wrong with the list of a member. */
    List<Finding> judge(ServerNode node) throws IOException {
        return history.judge(node);
    }

    /** What was acknowledged and is on none of these members. */
    Set<InstanceKey> lostOnAll(List<ServerNode> nodes) throws IOException {
        Set<InstanceKey> lost = new HashSet<>(lostOn(nodes.get(0)));
        for (ServerNode node : nodes.subList(1, nodes.size())) {
            lost.retainAll(lostOn(node));
        }
        return lost;
    }

    private List<InstanceKey> lostOn(ServerNode node) throws IOException {
        return judge(node).stream()
                .filter(finding -> finding.kind() == Finding.Kind.LOST)
                .map(Finding::record)
                .toList();
    }

    /** Ends {@link #goRound} with the write that is under way. */
    void stop() {
        ends = true;
        writing.join();
    }

    @Override
    public void close() {
        stop();
    }
}

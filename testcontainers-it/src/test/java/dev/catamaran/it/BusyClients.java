package dev.catamaran.it;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.writers.ServiceHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A client at each of some members, which registers instances of its own and removes every second
 * one again. What was acknowledged must be so at the end; of the rest nothing is known.
 */
final class BusyClients implements AutoCloseable {

    private static final Duration SOON = Duration.ofMinutes(3);
    private static final long PAUSE_MS = 30;

    /** Changes that must get through before a cluster counts as working. */
    private static final int SOME = 30;

    private final ServiceHistory history = new ServiceHistory("", "busy");
    private final CountDownLatch end = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();

    private BusyClients() {}

    static BusyClients of(List<ServerNode> members) {
        BusyClients clients = new BusyClients();
        for (int i = 0; i < members.size(); i++) {
            ServerNode member = members.get(i);
            int network = i;
            clients.threads.add(
                    new Thread(() -> clients.work(member, network), "busy-client-" + i));
        }
        clients.threads.forEach(Thread::start);
        return clients;
    }

    private void work(ServerNode member, int network) {
        try {
            for (int n = 0; !end.await(PAUSE_MS, TimeUnit.MILLISECONDS); n++) {
                String ip = "127.%d.%d.%d".formatted(40 + network, n / 250, 1 + n % 250);
                if (history.register(member, ip) && n % 2 == 1 && mayRemove(member, ip)) {
                    history.remove(member, ip);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Known defect of Nacos 2.x: a server acknowledges the removal of an instance whose
     * registration it has not applied yet, and drops that removal. So a client of a Nacos server
     * removes only what that server shows.
     */
    private boolean mayRemove(ServerNode member, String ip) throws InterruptedException {
        return member.kind() instanceof CatamaranServer
                || (!end.await(PAUSE_MS, TimeUnit.MILLISECONDS) && history.isShownBy(member, ip));
    }

    /** Waits until more was acknowledged. */
    void awaitMore(String when) {
        int wanted = history.acknowledged() + SOME;
        await("writes " + when).atMost(SOON).until(() -> history.acknowledged() >= wanted);
    }

    /** Ends the clients, each after what it is doing. */
    void stop() throws InterruptedException {
        end.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
        System.err.printf("%d changes acknowledged%n", history.acknowledged());
    }

    /** That all members show what was acknowledged, and one digest of it. */
    void assertServedBy(List<ServerNode> nodes) throws IOException {
        await(nodes + " show it all (removals that real servers dropped: " + dropped(nodes) + ")")
                .pollInterval(Duration.ofSeconds(1))
                .atMost(SOON)
                .ignoreExceptions()
                .untilAsserted(() -> history.assertWhole(nodes));
    }

    /** A real server that is behind answers {@code ok} to a removal, and only logs it. */
    private static List<String> dropped(List<ServerNode> nodes) throws IOException {
        List<String> lines = new ArrayList<>();
        for (ServerNode node : nodes) {
            Path log = node.logs().resolve("naming-server.log");
            if (Files.exists(log)) {
                lines.addAll(Files.readAllLines(log));
            }
        }
        return lines.stream()
                .filter(line -> line.contains("remove instance from non-exist"))
                .toList();
    }

    /** Has the clients end soon; {@link #stop} waits for it. */
    @Override
    public void close() {
        end.countDown();
    }
}

package dev.catamaran.it.bridge;

import static dev.catamaran.it.bridge.Registry.eventually;
import static dev.catamaran.it.bridge.Registry.idle;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.ServerKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hundred applications on Nacos clients move from 1.x to a new server, through every fault. */
@InSuite(Suite.TOOLS)
@Tag("full")
@Tag("alone")
class BridgeMoveIT {

    private static final int APPLICATIONS = 100;
    private static final int SERVICES = 20;
    private static final int PORT = 80;

    private record Application(NacosClient client, String service, String ip) {}

    /** A consumer of every service, with each list that its listeners were given. */
    private static final class Subscriber {

        private final Map<String, Set<String>> current = new ConcurrentHashMap<>();
        private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

        private record Change(String service, Set<String> served) {}

        Subscriber(NacosClient client) throws IOException {
            for (int i = 0; i < SERVICES; i++) {
                String service = "app-" + i;
                client.subscribe(
                        service,
                        instances -> {
                            Set<String> served =
                                    instances.stream()
                                            .filter(one -> one.healthy() && one.enabled())
                                            .map(NacosClient.Instance::address)
                                            .collect(toSet());
                            current.put(service, served);
                            changes.add(new Change(service, served));
                        });
            }
        }

        Set<String> addresses() {
            return current.values().stream().flatMap(Set::stream).collect(toSet());
        }
    }

    @TempDir Path folder;

    private final List<Application> applications = new ArrayList<>();
    private final ExecutorService closing = Executors.newCachedThreadPool();

    @Test
    void toNacos2() throws Exception {
        move("2");
    }

    @Test
    void toNacos3() throws Exception {
        move("3.1.0");
    }

    private void move(String version) throws Exception {
        ServerKind target = Registry.target(version);
        try (Registry older = new Registry(Registry.supplied(1));
                Registry newer = new Registry(target)) {
            older.awaitUp();
            newer.awaitUp();
            try (NacosClient v1 = NacosClient.connect("1.4.7", List.of(older.address()), folder);
                    NacosClient v2 =
                            NacosClient.connect("2.5.2", List.of(newer.address()), folder)) {
                play(older, newer, v1, v2);
            } finally {
                applications.forEach(this::closeLater);
                closing.shutdown();
                assertThat(closing.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
            }
        }
    }

    private void play(Registry older, Registry newer, NacosClient v1, NacosClient v2)
            throws Exception {
        for (int i = 0; i < APPLICATIONS; i++) {
            applications.add(start(v1, older, "app-" + i % SERVICES, "127.1.0." + (i + 1)));
        }
        Subscriber atOld = new Subscriber(v1);
        Subscriber atNew = new Subscriber(v2);
        List<Subscriber> both = List.of(atOld, atNew);
        try (BridgeProcess first = bridge(older, newer)) {
            awaitAgreement(both);
            both.forEach(subscriber -> subscriber.changes.clear());
            moveOneByOne(0, APPLICATIONS / 2, both, newer, v1, v2);
            idle(Duration.ofSeconds(15));
            both.forEach(subscriber -> subscriber.changes.clear());
            first.kill();
            idle(Duration.ofSeconds(60));
        }
        try (BridgeProcess second = bridge(older, newer)) {
            second.awaitLine("this bridge is active");
            try (BridgeProcess standby = bridge(older, newer)) {
                standby.awaitLine("stands by");
                second.kill();
                standby.awaitLine("this bridge is active");
                idle(Duration.ofSeconds(10));
                assertThat(both).as("the deaths of bridges").allMatch(one -> one.changes.isEmpty());

                // these also outlast the leases that the dead bridges left
                restartEmpty(older, atNew, both);
                restartEmpty(newer, atOld, both);

                both.forEach(subscriber -> subscriber.changes.clear());
                moveOneByOne(APPLICATIONS / 2, APPLICATIONS, both, newer, v1, v2);

                while (!applications.isEmpty()) {
                    stop(applications.remove(0));
                }
                // so many removals at once are held for 3 minutes
                await("both clusters to be empty")
                        .atMost(Duration.ofMinutes(5))
                        .pollInterval(Duration.ofSeconds(3))
                        .until(() -> count(older) + count(newer) == 0);
            }
        }
    }

    private BridgeProcess bridge(Registry older, Registry newer) throws IOException {
        return new BridgeProcess(folder, "run", older.address(), newer.address());
    }

    /** Every other application keeps its address, and on 2.x every third keeps its 1.x client. */
    private void moveOneByOne(
            int from, int to, List<Subscriber> both, Registry newer, NacosClient v1, NacosClient v2)
            throws IOException {
        for (int i = from; i < to; i++) {
            Application before = applications.get(i);
            stop(before);
            String ip = (i + i / SERVICES) % 2 == 0 ? before.ip() : "127.2.0." + (i + 1);
            NacosClient library = i % 3 == 0 && !newer.isV3() ? v1 : v2;
            applications.set(i, start(library, newer, before.service(), ip));
            idle(Duration.ofMillis(500));
        }
        awaitAgreement(both);
        for (Subscriber subscriber : both) {
            assertThat(subscriber.changes)
                    .isNotEmpty()
                    .noneMatch(change -> change.served().isEmpty());
        }
    }

    private void restartEmpty(Registry source, Subscriber across, List<Subscriber> both)
            throws IOException {
        across.changes.clear();
        source.node().kill();
        source.node().start();
        source.awaitUp();
        eventually("all instances to be back").until(() -> count(source) == APPLICATIONS);
        // past the hold, which must not merely put the removals off
        idle(Duration.ofSeconds(55));
        awaitAgreement(both);
        assertThat(across.changes).as("changes across from a restart").isEmpty();
    }

    private void awaitAgreement(List<Subscriber> subscribers) {
        Set<String> running =
                applications.stream().map(one -> one.ip() + ":" + PORT).collect(toSet());
        for (Subscriber subscriber : subscribers) {
            eventually("consumers to see exactly the running applications")
                    .untilAsserted(() -> assertThat(subscriber.addresses()).isEqualTo(running));
        }
    }

    private static int count(Registry registry) throws IOException {
        int count = 0;
        for (int i = 0; i < SERVICES; i++) {
            count += registry.hosts("app-" + i).size();
        }
        return count;
    }

    private static Application start(NacosClient library, Registry at, String service, String ip)
            throws IOException {
        NacosClient client = library.another(List.of(at.address()));
        eventually("the client to connect")
                .ignoreExceptions()
                .untilAsserted(() -> client.registerEphemeral(service, ip, PORT));
        return new Application(client, service, ip);
    }

    private void stop(Application application) throws IOException {
        application.client().deregisterEphemeral(application.service(), application.ip(), PORT);
        closeLater(application);
    }

    /** A client takes seconds to shut down. */
    private void closeLater(Application application) {
        closing.submit(
                () -> {
                    application.client().close();
                    return application;
                });
    }
}

package dev.catamaran.tool.rehearse.upgrade;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Ephemeral instances for the gates to find. Unlike a client, it never registers one again, so an
 * instance that a server drops stays missing and fails the next gate.
 */
final class Heartbeats implements AutoCloseable {

    static final int INSTANCES = 12;

    private static final int INTERVAL_SECONDS = 5;

    private final List<LiveServer> servers;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(INSTANCES);

    Heartbeats(List<String> nodes, Credentials login) {
        servers =
                nodes.stream()
                        .map(
                                node ->
                                        new LiveServer(
                                                new ServerAddress("http://" + node, "/nacos"),
                                                login))
                        .toList();
    }

    void start() throws IOException {
        for (int i = 0; i < INSTANCES; i++) {
            int number = i;
            new Instances(servers.get(i % servers.size())::call).register(instance(i));
            threads.scheduleAtFixedRate(
                    () -> beat(number), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void beat(int number) {
        for (int i = 0; i < servers.size(); i++) {
            try {
                LiveServer server = servers.get((number + i) % servers.size());
                if (new Instances(server::once).renew(instance(number))) {
                    return;
                }
            } catch (IOException down) {
                // the next server is tried, as a client would
            }
        }
    }

    private static InstanceRecord instance(int number) {
        ServiceKey service = ServiceKey.of("", "CATAMARAN_REHEARSAL", "application-" + number);
        return Instances.plain(service, "127.78.0." + (number + 1), 8080, true, Map.of());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        servers.forEach(LiveServer::close);
    }
}

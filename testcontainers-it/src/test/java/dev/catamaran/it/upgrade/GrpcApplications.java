package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosConfigClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The part of {@link HostsApplications} with the SDK of 2.x: providers, a consumer, a listener. */
final class GrpcApplications {
    /** A gRPC client has one instance in a service, so each provider is a client of its own. */
    private static final int PROVIDERS = 5;

    private static final List<String> SERVICES =
            Applications.SERVICES.stream().map(name -> "grpc-" + name).toList();
    static final int STEADY_INSTANCES = PROVIDERS * SERVICES.size();

    private final Set<String> steady = new TreeSet<>();
    private final Map<String, List<NacosClient.Instance>> view = new ConcurrentHashMap<>();
    private final AtomicLong delivered = new AtomicLong();

    GrpcApplications(Path folder, Map<String, String> login, String config) throws IOException {
        System.setProperty("com.alibaba.nacos.client.local.ip", Hosts.OPERATOR_IP);
        NacosClient consumer =
                NacosClient.connect(
                        WholeUpgradeIT.CLIENT_2, Hosts.SERVERS, folder.resolve("grpc"), login);
        for (int n = 1; n <= PROVIDERS; n++) {
            NacosClient provider = consumer.another(Hosts.SERVERS);
            for (String service : SERVICES) {
                String ip = "127.14.%d.%d".formatted(SERVICES.indexOf(service), n);
                HostsApplications.untilAcknowledged(
                        () -> provider.registerEphemeral(service, ip, 8080));
                steady.add(ip + ":8080");
            }
        }
        for (String service : SERVICES) {
            consumer.subscribe(service, instances -> view.put(service, instances));
        }
        NacosConfigClient.connect(
                        WholeUpgradeIT.CLIENT_2,
                        Hosts.SERVERS,
                        folder.resolve("grpc-reader"),
                        Hosts.OPERATOR_IP,
                        login)
                .listen(config, value -> delivered.set(Long.parseLong(value.orElse("0"))));
        await("the gRPC consumer to see every instance")
                .atMost(Duration.ofMinutes(2))
                .until(() -> missing().isEmpty());
    }

    /** The steady instances that the consumer lacks. */
    List<String> missing() {
        Set<String> missing = new TreeSet<>(steady);
        view.values().stream()
                .flatMap(List::stream)
                .filter(one -> one.healthy() && one.enabled())
                .forEach(one -> missing.remove(one.address()));
        return List.copyOf(missing);
    }

    /** The config's last value at the listener. */
    long delivered() {
        return delivered.get();
    }
}

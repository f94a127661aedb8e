package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosConfigClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The part of {@link Workload} with the SDK of 2.x: providers, a consumer, a listener. */
final class GrpcApplications {
    static final List<String> SERVICES =
            Workload.SERVICES.stream().map(name -> "grpc-" + name).toList();

    private final NacosClient consumer;
    private final Set<String> steady = new TreeSet<>();
    private final Map<String, List<NacosClient.Instance>> view = new ConcurrentHashMap<>();

    /** The callbacks get each value of the config, and by service each steady IP and each list. */
    GrpcApplications(
            Path folder,
            Map<String, String> login,
            int providers,
            String config,
            Consumer<Optional<String>> onConfig,
            BiConsumer<String, String> onRegistered,
            BiConsumer<String, List<NacosClient.Instance>> onList)
            throws IOException {
        System.setProperty("com.alibaba.nacos.client.local.ip", Workload.IP);
        consumer =
                NacosClient.connect(
                        Workload.CLIENT_2, Workload.ENDPOINTS, folder.resolve("grpc"), login);
        // a gRPC client has one instance in a service, so each provider is a client of its own
        for (int n = 1; n <= providers; n++) {
            NacosClient provider = newClient();
            for (String service : SERVICES) {
                String ip = steadyIp(SERVICES.indexOf(service), n);
                Workload.untilAcknowledged(() -> provider.registerEphemeral(service, ip, 8080));
                steady.add(ip + ":8080");
                onRegistered.accept(service, ip);
            }
        }
        // a subscriber of Nacos 2.2 can miss an instance that is replicated at the same moment
        new Recorder().idle(Duration.ofSeconds(5));
        for (String service : SERVICES) {
            consumer.subscribe(
                    service,
                    instances -> {
                        view.put(service, instances);
                        onList.accept(service, instances);
                    });
        }
        NacosConfigClient.connect(
                        Workload.CLIENT_2,
                        Workload.ENDPOINTS,
                        folder.resolve("grpc-reader"),
                        Workload.IP,
                        login)
                .listen(config, onConfig);
        await("the gRPC consumer to see every instance")
                .atMost(Duration.ofMinutes(2))
                .until(() -> missing().isEmpty());
    }

    static String steadyIp(int service, int provider) {
        return "127.14.%d.%d".formatted(service, provider);
    }

    /** A client with a connection of its own. */
    NacosClient newClient() throws IOException {
        return consumer.another(Workload.ENDPOINTS);
    }

    /** The consumer's instances of all services. */
    List<NacosClient.Instance> view() {
        return view.values().stream().flatMap(List::stream).toList();
    }

    /** The steady instances that the consumer lacks. */
    List<String> missing() {
        Set<String> missing = new TreeSet<>(steady);
        view().stream()
                .filter(one -> one.healthy() && one.enabled())
                .forEach(one -> missing.remove(one.address()));
        return List.copyOf(missing);
    }
}

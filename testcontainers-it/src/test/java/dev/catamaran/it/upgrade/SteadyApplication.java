package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A provider that stays up and a consumer of its service, on one version of the client. */
final class SteadyApplication {

    private static final String STEADY = "127.0.0.7";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    // the allowance for Nacos in docs/how-to/test-the-whole-upgrade.md
    private static final long WRONG_BESIDE_NACOS_MS = 65_000;
    private static final long AFTER_NACOS_MS = 20_000;

    private record Heard(long atMs, Set<String> addresses) {}

    private final NacosClient client;
    private final String service;
    private final List<Heard> lists = new CopyOnWriteArrayList<>();

    private SteadyApplication(NacosClient client, String service) {
        this.client = client;
        this.service = service;
    }

    static SteadyApplication start(NacosClient client, String service) throws IOException {
        SteadyApplication application = new SteadyApplication(client, service);
        client.subscribe(
                service,
                instances ->
                        application.lists.add(
                                new Heard(
                                        System.currentTimeMillis(),
                                        instances.stream()
                                                .map(NacosClient.Instance::address)
                                                .collect(Collectors.toSet()))));
        application.deploy(STEADY);
        return application;
    }

    /** Registers a provider, and waits until the consumer has it. */
    void deploy(String ip) {
        await("the registration of " + ip)
                .atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> client.registerEphemeral(service, ip, 80));
        awaitListed(ip);
    }

    private void awaitListed(String ip) {
        await("the consumer to hear of " + ip)
                .atMost(LIMIT)
                .until(
                        () ->
                                !lists.isEmpty()
                                        && lists.get(lists.size() - 1)
                                                .addresses()
                                                .contains(ip + ":80"));
    }

    /**
     * The consumer never lacked the provider among members alone, and not for long beside Nacos.
     */
    void assertServed(long lastNacos1StopMs, long firstNacos2StartMs) {
        awaitListed(STEADY);
        List<Heard> heard = lists.stream().dropWhile(list -> !hasSteady(list)).toList();
        assertThat(heard).as("the lists of %s", service).isNotEmpty();
        for (int i = 0; i < heard.size(); i++) {
            if (hasSteady(heard.get(i))) {
                continue;
            }
            long fromMs = heard.get(i).atMs();
            long untilMs =
                    heard.stream()
                            .skip(i)
                            .filter(SteadyApplication::hasSteady)
                            .findFirst()
                            .map(Heard::atMs)
                            .orElseGet(System::currentTimeMillis);
            String gap =
                    "%s lacked its provider for %d ms from %s"
                            .formatted(service, untilMs - fromMs, NacosLogs.timeOfDay(fromMs));
            System.out.println(gap);
            assertThat(untilMs <= lastNacos1StopMs + AFTER_NACOS_MS || fromMs >= firstNacos2StartMs)
                    .as("only beside Nacos: %s", gap)
                    .isTrue();
            assertThat(untilMs - fromMs).as(gap).isLessThanOrEqualTo(WRONG_BESIDE_NACOS_MS);
        }
    }

    private static boolean hasSteady(Heard list) {
        return list.addresses().contains(STEADY + ":80");
    }
}

package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalPlace;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.platform.CommandTranslator;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.TrialClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.task.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The driver takes real servers from Maven Central to a later release, while they take writes. */
abstract class DirectUpgradeContract {
    private static final String SERVICE = "orders";

    /** The driver needs a built-in platform for these strategies. LocalServers stands in for it. */
    private static final String NODE =
            """
              - {address: '%s', home: '%s', user: nacos, unit: none, heap: 256m,
                 java: /unused/java, dir: /unused/dir, nacos2: /unused/target}
            """;

    @TempDir Path folder;
    private final AtomicInteger turns = new AtomicInteger();
    private final Set<String> instances = ConcurrentHashMap.newKeySet();
    private final Set<String> configs = ConcurrentHashMap.newKeySet();

    void upgradeUnderWrites(String strategy, int servers, NacosServer old, NacosServer next)
            throws Exception {
        try (ServerCluster cluster = ClusterPlan.of(old, servers).prepare()) {
            cluster.start();
            cluster.awaitUp();
            try (Background writer = new Background()) {
                writer.repeat(Duration.ofMillis(500), () -> write(cluster));
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> !instances.isEmpty() && !configs.isEmpty());
                Driver.Result result = upgrade(strategy, cluster, old, next);
                assertThat(result.outcome())
                        .as(result.message())
                        .isEqualTo(Driver.Outcome.UPGRADED);
                writer.assertNoFailure();
            }
            for (ServerNode node : cluster.nodes()) {
                assertThat(node.kind()).isEqualTo(next);
                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> assertServesAll(node.api()));
            }
        }
    }

    private Driver.Result upgrade(
            String strategy, ServerCluster cluster, NacosServer old, NacosServer next)
            throws Exception {
        StringBuilder yaml =
                new StringBuilder(
                        "platform: hosts\nlayout: in-place\nnacos2: unused\npacket-filter: false\nsettle: 0s\nway: %s\nnodes:\n"
                                .formatted(strategy));
        cluster.nodes().forEach(node -> yaml.append(NODE.formatted(node.address(), node.home())));
        UpgradeFile file = UpgradeFileReader.parse("upgrade.yaml", yaml.toString());
        Function<Path, Platform> platform =
                job -> {
                    PlatformContext context =
                            new PlatformContext(
                                    file,
                                    folder,
                                    job,
                                    new CommandProcess(folder, job, file.times().command()),
                                    new TrialClient(() -> Credentials.NONE, Set.of()),
                                    Ticker.SYSTEM,
                                    System.out::println);
                    return new CommandTranslator(
                            context, new LocalServers(context, cluster, old, next));
                };
        try (HttpCluster client = new HttpCluster(file.contextPath(), Credentials.NONE, "");
                Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            Observer observer =
                    new Observer(
                            file,
                            client,
                            Ticker.SYSTEM,
                            line ->
                                    System.out.println(
                                            NacosLogs.timeOfDay(System.currentTimeMillis())
                                                    + " "
                                                    + line));
            UpgradeJob job =
                    new UpgradeJob(
                            observer, client, folder.resolve("upgrade.yaml"), folder, "test");
            JobProgress plan =
                    job.admission(
                                    Optional.empty(),
                                    Optional.empty(),
                                    platform.apply(folder),
                                    Set.of())
                            .begin(Purpose.UPGRADE)
                            .orElseThrow();
            Options consenting =
                    new Options(
                            Optional.empty(),
                            false,
                            false,
                            any -> true,
                            "test",
                            "localhost",
                            Set.of(),
                            any -> true,
                            false);
            return job.run(journal, Optional.empty(), plan, platform, consenting, "").result();
        }
    }

    /** Registers a persistent instance and publishes a config, at each server in turn. */
    private void write(ServerCluster cluster) {
        int turn = turns.getAndIncrement();
        NacosApi server = cluster.node(turn % cluster.nodes().size()).api();
        String name = "127.9.%d.%d".formatted(turn / 250, 1 + turn % 250);
        try {
            Map<String, String> instance =
                    Map.of("serviceName", SERVICE, "ip", name, "port", "9", "ephemeral", "false");
            if (server.send("POST", "/v1/ns/instance", instance).text().equals("ok")) {
                instances.add(name);
            }
            Map<String, String> config = Map.of("group", SERVICE, "dataId", name, "content", name);
            if (server.send("POST", "/v1/cs/configs", config).text().equals("true")) {
                configs.add(name);
            }
        } catch (IOException stopped) {
            // a write that fails was not acknowledged
        }
    }

    private void assertServesAll(NacosApi server) throws IOException {
        String list = server.get("/v1/ns/instance/list", Map.of("serviceName", SERVICE)).text();
        List<String> listed =
                JsonMapper.shared()
                        .readTree(list)
                        .path("hosts")
                        .valueStream()
                        .map(host -> host.path("ip").asString())
                        .toList();
        assertThat(listed).containsAll(instances);
        for (String name : configs) {
            assertThat(
                            server.get("/v1/cs/configs", Map.of("group", SERVICE, "dataId", name))
                                    .text())
                    .isEqualTo(name);
        }
    }
}

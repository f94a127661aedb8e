package dev.catamaran.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.JavaApplication;
import dev.catamaran.it.server.JavaApplication.Running;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ReleaseUnavailable;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Spring Cloud Alibaba and a Dubbo consumer call their providers while three members go through
 * all phases and each is restarted. The applications are in {@code
 * src/test/resources/applications}, and use the members for discovery only.
 */
@InSuite(Suite.REAL_CLIENTS)
@Tag("full")
@Tag("alone")
class FrameworksIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** Ten seconds of calls: longer than a closed connection's instances stay listed. */
    private static final int CALLS_PER_STAGE = 50;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final List<Running> started = new ArrayList<>();

    @AfterEach
    void endApplications() {
        started.forEach(Running::close);
    }

    @Test
    void noCallFailsInAnyPhase() throws IOException {
        List<Framework> frameworks =
                List.of(
                        new Framework("spring-cloud", "provider", FrameworksIT::springCloud),
                        new Framework("dubbo", "dubbo-provider", FrameworksIT::dubbo));
        try (ServerCluster cluster = OurCluster.started(OurCluster.kind())) {
            for (Framework framework : frameworks) {
                framework.startPair(cluster);
            }
            awaitCalls(frameworks, "LEGACY");
            List<Phase> phases = List.of(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED);
            for (int i = 0; i < phases.size(); i++) {
                // every member in turn, so that every application loses its connection
                ServerNode member = cluster.node(i);
                assertThat(member.stop()).as("%s exits after SIGTERM", member).isTrue();
                member.start();
                member.awaitUp(LIMIT);
                awaitCalls(frameworks, "the restart of " + member);
                OurCluster.climb(cluster.addresses(), phases.get(i));
                awaitCalls(frameworks, phases.get(i).name());
            }
            // a consumer that hears nothing any more would get this far on its cached list
            for (Framework framework : frameworks) {
                framework.start("example.provider.Provider", "second", cluster);
            }
            for (Framework framework : frameworks) {
                framework.awaitCalls("CALL OK second", 1, "a second provider started");
                Witness.figure(
                        "calls through all phases",
                        framework.name,
                        framework.calls("CALL OK").size() + ", none failed");
            }
        }
    }

    private static void awaitCalls(List<Framework> frameworks, String stage) throws IOException {
        List<Integer> before = new ArrayList<>();
        for (Framework framework : frameworks) {
            before.add(framework.calls("CALL OK").size());
        }
        for (int i = 0; i < frameworks.size(); i++) {
            frameworks.get(i).awaitCalls("CALL OK", before.get(i) + CALLS_PER_STAGE, stage);
        }
    }

    private static Map<String, String> springCloud(String name, List<String> members) {
        return Map.of(
                "spring.application.name", name.equals("consumer") ? name : "provider",
                "server.address", "127.0.0.1",
                "server.port", "0",
                "spring.cloud.nacos.discovery.server-addr", String.join(",", members),
                "spring.cloud.nacos.discovery.ip", "127.0.0.1",
                // this cache would hide a missing provider for 35 s
                "spring.cloud.loadbalancer.cache.enabled", "false",
                "provider.name", name);
    }

    /** Dubbo refuses a loopback address, and takes this machine's own if there is one. */
    private static Map<String, String> dubbo(String name, List<String> members) {
        String backups = String.join(",", members.subList(1, members.size()));
        return Map.of(
                "dubbo.registry.address", "nacos://" + members.get(0) + "?backup=" + backups,
                "dubbo.registry.use-as-config-center", "false",
                "dubbo.registry.use-as-metadata-center", "false",
                "dubbo.application.qos-enable", "false",
                "dubbo.protocol.name", "dubbo",
                "dubbo.protocol.port", "-1",
                // a retry would hide a missing provider
                "dubbo.consumer.retries", "0",
                "dubbo.consumer.timeout", "20000",
                "provider.name", name);
    }

    /** The provider and the consumer of one framework. */
    private final class Framework {

        private final String name;
        private final String service;
        private final BiFunction<String, List<String>, Map<String, String>> settings;
        private final JavaApplication application;
        private Running consumer;

        Framework(
                String name,
                String service,
                BiFunction<String, List<String>, Map<String, String>> settings)
                throws IOException {
            this.name = name;
            this.service = service;
            this.settings = settings;
            this.application = build(name);
        }

        Running start(String mainClass, String as, ServerCluster cluster) throws IOException {
            Running running =
                    application.start(
                            mainClass,
                            settings.apply(as, cluster.addresses()),
                            folder.resolve(name + "-" + as));
            started.add(running);
            return running;
        }

        void startPair(ServerCluster cluster) throws IOException {
            Running provider = start("example.provider.Provider", "first", cluster);
            NacosApi member = cluster.node(0).api();
            await("the provider of " + name + " to register")
                    .atMost(LIMIT)
                    .failFast(() -> assertThat(provider.isAlive()).as(provider.tail()).isTrue())
                    .untilAsserted(
                            () ->
                                    assertThat(
                                                    member.get(
                                                                    "/v1/ns/instance/list",
                                                                    Map.of("serviceName", service))
                                                            .text())
                                            .contains("\"ip\":"));
            consumer = start("example.consumer.Consumer", "consumer", cluster);
        }

        List<String> calls(String outcome) throws IOException {
            return consumer.output().lines().filter(line -> line.startsWith(outcome)).toList();
        }

        void awaitCalls(String outcome, int count, String stage) throws IOException {
            await(name + " calls after " + stage)
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(500))
                    .until(
                            () ->
                                    !consumer.isAlive()
                                            || !calls("CALL FAILED").isEmpty()
                                            || calls(outcome).size() >= count);
            assertThat(consumer.isAlive()).as(consumer.tail()).isTrue();
            assertThat(calls("CALL FAILED"))
                    .as("%s after %s; see %s", name, stage, folder)
                    .isEmpty();
            System.out.println(name + ": " + calls("CALL OK").size() + " calls after " + stage);
        }
    }

    private static JavaApplication build(String name) throws IOException {
        Witness.part(name + " applications");
        try {
            return JavaApplication.build(Path.of("src/test/resources/applications", name));
        } catch (ReleaseUnavailable e) {
            if (Boolean.getBoolean("require.real.servers")) {
                throw e;
            }
            System.err.println("NOT RUN, " + e.getMessage());
            return Assumptions.abort(e.getMessage());
        }
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rolls whose state no partition describes: the first pod has the later release, and the last one
 * has not.
 */
@Tag("slow")
@ResourceLock("HostNames")
class UnorderedRollTest {

    private ScenarioRun run;
    private KubernetesSetup setup;
    private FakeKubernetes api;

    @BeforeEach
    void pause(@TempDir Path folder) throws Exception {
        run =
                new ScenarioRun(
                        new Scenario(
                                "kubernetes",
                                Strategy.ROLLING,
                                Direction.FORWARD,
                                "2.2.3",
                                "2.5.2",
                                Set.of()),
                        folder);
        setup = new KubernetesSetup(run, installed -> api = installed);
        setup.mayWait = 3;
        run.install(setup);
        run.order = List.of("nacos-0.peers:8848", "nacos-1.peers:8848", "nacos-2.peers:8848");
        run.requirePause();
        assertThat(run.order)
                .extracting(address -> setup.server(address).orElseThrow().release())
                .containsExactly("2.5.2", "2.5.2", "2.2.3");
        run.order = List.of();
    }

    @AfterEach
    void close() throws Exception {
        run.close();
    }

    private void end(boolean rollsBack) throws Exception {
        if (rollsBack) {
            run.requireRollback();
        } else {
            run.requireUpgrade();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedPodWaitsUntilTheNextRunGivesItItsRelease(boolean rollsBack) throws Exception {
        api.evict("nacos-2");
        run.processes().followUnplannedStop("nacos-2.peers:8848");

        assertThat(api.pods.get("nacos-2").server()).isEmpty();
        end(rollsBack);
    }

    /**
     * Release 0.6.0 chose the order by the leaders, had no guard, and kept the template of the
     * later release.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theObjectsOfRelease060AreResumed(boolean rollsBack) throws Exception {
        ObjectNode set = api.objects.get("statefulsets/nacos");
        removeGuard(set.at("/spec/template"));
        api.pods.values().forEach(pod -> removeGuard(pod.json));
        api.objects
                .get("configmaps/nacos-upgrade-servers")
                .withObject("/data")
                .retain(api.pods.keySet());
        api.reconcile();
        JsonNode unguarded = set.at("/spec/template");
        Runnable check = api.afterChange;
        api.afterChange =
                () -> {
                    if (!set.at("/spec/template").equals(unguarded)) {
                        check.run();
                    }
                };

        end(rollsBack);
    }

    private static void removeGuard(JsonNode pod) {
        ObjectNode spec = pod.withObject("/spec");
        Json.remove(
                spec,
                "initContainers",
                one -> Json.text(one, "/name").equals(ReleaseGuard.CONTAINER));
        Json.remove(spec, "volumes", one -> Json.text(one, "/name").equals("catamaran-servers"));
    }
}

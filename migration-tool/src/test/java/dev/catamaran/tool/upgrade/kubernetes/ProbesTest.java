package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.catamaran.tool.upgrade.InstantTicker;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class ProbesTest {
    private final ObjectNode set = Fixtures.chart();

    private Workload upgradedTo(String release) {
        Fixtures.server(set)
                .set(
                        "livenessProbe",
                        Fixtures.yaml(
                                "exec: {command: [curl,"
                                        + " 'localhost:8848/nacos/v1/console/health/liveness']}"))
                .remove("startupProbe");
        ObjectNode upgraded = set.deepCopy();
        upgraded.withObject("/spec")
                .set(
                        "template",
                        Fixtures.templates(set)
                                .release(Fixtures.SETTINGS, "nacos:next", release)
                                .template());
        return new Workload(upgraded, "server");
    }

    @Test
    void anExecProbeMovesToTheNewRouteAndWaitsForTheStart() {
        JsonNode server = upgradedTo("3.1.1").nacos();
        assertThat(Json.text(server, "/livenessProbe/exec/command/1"))
                .endsWith("/nacos/v3/admin/core/state/liveness");
        assertThat(server.at("/startupProbe/exec")).isEqualTo(server.at("/livenessProbe/exec"));
    }

    @Test
    void aChartMustChangeOnlyIfItsProbesDid() {
        Workload before = new Workload(set, "server");
        assertThat(FinalFiles.probeWarning(before, upgradedTo("3.1.1").json()).orElseThrow())
                .contains("/v3/admin/core/state/");
        assertThat(FinalFiles.probeWarning(before, upgradedTo("2.5.2").json())).isEmpty();
    }

    @Test
    void theWaitForReadyAllowsForTheInitialDelayAndThenFails() {
        ObjectNode pod = set.withObject("/spec/template");
        pod.set(
                "status",
                Fixtures.yaml("{podIP: 127.0.0.2, containerStatuses: [{state: {running: {}}}]}"));
        Ticker ticker = new InstantTicker();
        Waiter waiter =
                new Waiter((kind, name) -> Optional.of(pod), Duration.ofSeconds(10), ticker);
        assertThatIOException()
                .isThrownBy(() -> waiter.untilReady("nacos-0"))
                .withMessageContainingAll("195 s", "not Ready");
    }
}

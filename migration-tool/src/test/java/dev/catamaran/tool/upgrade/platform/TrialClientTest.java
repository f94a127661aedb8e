package dev.catamaran.tool.upgrade.platform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrialClientTest {
    private static LoggedCall read(String path) {
        return new LoggedCall("GET", path, Map.of(), 200, "127.0.0.5", "", Optional.empty(), 1);
    }

    private static List<String> replayed(String... accepted) {
        TrialClient client = new TrialClient(() -> Credentials.NONE, Set.of(accepted));
        client.select(
                List.of(
                        read("/v1/console/namespaces"),
                        read("/v1/console/health/readiness"),
                        read("/v1/cs/configs"),
                        read("/v1/ns/instance/list")));
        return client.sample().orElseThrow().reads().stream()
                .map(read -> read.request().path())
                .toList();
    }

    @Test
    void aReadIsReplayedEvenIfItsRouteMayBeRemoved() {
        assertThat(replayed())
                .containsExactly(
                        "/v1/console/namespaces", "/v1/cs/configs", "/v1/ns/instance/list");
        assertThat(replayed("route-removed")).isEqualTo(replayed());
    }

    @Test
    void theReplayCanBeWaived() {
        assertThat(new TrialClient(() -> Credentials.NONE, Set.of()).needsSample()).isTrue();
        assertThat(new TrialClient(() -> Credentials.NONE, Set.of("answers-differ")).needsSample())
                .isFalse();
    }
}

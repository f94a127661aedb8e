package dev.catamaran.server.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.relay.Routing;
import dev.catamaran.server.relay.ScriptedUpstream;
import dev.catamaran.server.relay.Upstream;
import dev.catamaran.server.relay.UpstreamClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpstreamUsersTest {

    private static final String USERS =
            """
            {"totalCount":%d,"pageItems":[{"username":"same","password":"hash-1"},
            {"username":"changed","password":"%s"}%s]}\
            """;

    @Test
    void noticesAChangedPasswordAndADeletedUser(@TempDir Path home) throws IOException {
        try (ScriptedUpstream upstream = new ScriptedUpstream();
                UpstreamClient client = new UpstreamClient(Map.of())) {
            upstream.on("/v1/auth/roles", "{\"totalCount\":0}");
            upstream.on("/v1/auth/permissions", "{\"totalCount\":0}");
            upstream.on(
                    "/v1/auth/users",
                    USERS.formatted(3, "hash-2", ",{\"username\":\"deleted\",\"password\":\"x\"}"));
            URI base = URI.create("http://" + upstream.address() + "/nacos");
            Routing routing =
                    new Routing(
                            List.of(new Upstream(base, false, true, Upstream.State.UP)),
                            true,
                            true);
            Path file = home.resolve("grants.json");
            UpstreamUsers users = new UpstreamUsers(() -> routing, client, file);
            users.refresh();
            assertThat(users.passwordAge("unknown")).isEmpty();

            upstream.on("/v1/auth/users", USERS.formatted(2, "hash-3", ""));
            long before = System.nanoTime();
            await().until(
                            () -> {
                                users.refresh();
                                return upstream.requests("/v1/auth/users").size() > 1;
                            });

            Duration changed = users.passwordAge("changed").orElseThrow();
            Duration deleted = users.passwordAge("deleted").orElseThrow();
            Duration since = Duration.ofNanos(System.nanoTime() - before);
            assertThat(List.of(changed, deleted)).allMatch(age -> age.compareTo(since) < 0);
            assertThat(users.passwordAge("same").orElseThrow()).isGreaterThan(since);
            assertThat(file).content().doesNotContain("hash-");
        }
    }
}

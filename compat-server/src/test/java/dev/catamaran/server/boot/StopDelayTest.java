package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.lease.Topology.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopDelayTest {
    @ParameterizedTest
    @CsvSource({
        "2, GRPC, true, 5",
        "4, HTTP, true, 9",
        "20, GRPC, true, 13",
        "2, GRPC, false, 0",
        "2, CATAMARAN, true, 0"
    })
    void coversOneRoundOfTheReportsOfRunningNacosServers(
            int peers, Dialect dialect, boolean running, int seconds) {
        List<Server> servers = new ArrayList<>();
        servers.add(new Server("self:8848", Dialect.CATAMARAN, true, false, true, false));
        for (int i = 0; i < peers; i++) {
            servers.add(new Server("peer" + i + ":8848", dialect, running, false, true, false));
        }
        List<Duration> pauses = new ArrayList<>();
        StopDelay delay = new StopDelay(pauses::add);
        // as after a failed start
        delay.run();

        delay.enable(() -> new Topology("self:8848", servers));
        delay.run();

        assertThat(pauses).containsExactly(Duration.ZERO, Duration.ofSeconds(seconds));
    }
}

package dev.catamaran.tool.upgrade.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelayWritesTest {
    @ParameterizedTest
    @CsvSource({
        "POST, /v1/ns/instance, Nacos-Java-Client:v1.4.7, true",
        "DELETE, /v1/ns/instance, Nacos-Go-Client:v1.1.4, false",
        "PUT, /v2/ns/instance, Python-urllib/3.9, false",
        "PUT, /v1/ns/instance/beat, Nacos-Go-Client:v1.1.4, false",
        "GET, /v1/ns/instance/list, Python-urllib/3.9, true",
        "POST, /v1/cs/configs, Python-urllib/3.9, true"
    })
    void onlyANamingWriterThatMayNotWaitTurnsItOff(
            String method, String path, String agent, boolean on) {
        String lines =
                DelayWrites.setting(
                        new AccessLog(
                                List.of(
                                        new LoggedCall(
                                                method,
                                                path,
                                                Map.of(),
                                                200,
                                                "127.0.0.5",
                                                agent,
                                                Optional.empty(),
                                                1)),
                                List.of(),
                                Duration.ZERO));
        assertThat(lines).contains("delay-writes: " + on);
        assertThat(lines.contains(agent)).isEqualTo(!on);
    }
}

package dev.catamaran.tool.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.reading.LiveRegistry;
import dev.catamaran.tool.records.SomeRecords;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The driver lists services again and again, which must not flood a Nacos 3.x. */
class ServiceCountTest {
    @ParameterizedTest
    @CsvSource({"30, false", "31, true", "0, true"})
    void clientsAreAskedOnlyIfTheCountDiffers(int count, boolean asked) throws IOException {
        try (FakeNacos nacos = new FakeNacos(FakeNacos.Kind.V3).holding(SomeRecords.many(30));
                LiveServer server = new LiveServer(nacos.address(), Credentials.NONE)) {
            nacos.answering(
                    "/v3/admin/ns/ops/metrics",
                    200,
                    "{\"code\":0,\"data\":{\"serviceCount\":" + count + "}}");

            Collection<ServiceKey> keys =
                    LiveRegistry.connect(server, Set.of("staging"), 1).serviceKeys();

            assertThat(keys).hasSize(30);
            assertThat(
                            nacos.requestLines().stream()
                                    .anyMatch(line -> line.contains("/publish/list")))
                    .isEqualTo(asked);
        }
    }
}

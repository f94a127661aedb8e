package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.config.FakeConfigServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigSampleTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 256, 300, 2_000, 20_000})
    void aSampleHasTheOldestConfigsAndReachesTheNewOnesWithFewRows(int count) throws IOException {
        try (FakeConfigServer nacos = new FakeConfigServer("2.5.1");
                LiveServer server =
                        new LiveServer(
                                ServerAddress.parse(nacos.url()).orElseThrow(), Credentials.NONE)) {
            for (int i = 0; i < count; i++) {
                nacos.put(Config.of(new ConfigKey("", "G", Integer.toString(i)), "text"));
            }

            List<Integer> sample =
                    new ConfigClient(server, ServerKind.ANY_WITH_V1)
                            .pagesOfAllNamespaces().sample().stream()
                                    .map(row -> Integer.parseInt(row.key().dataId()))
                                    .toList();

            assertThat(sample)
                    .startsWith(
                            IntStream.range(0, Math.min(count, 256))
                                    .boxed()
                                    .toArray(Integer[]::new))
                    .doesNotHaveDuplicates()
                    .hasSizeLessThanOrEqualTo(512)
                    .anyMatch(number -> number >= count * 3 / 4);
        }
    }
}

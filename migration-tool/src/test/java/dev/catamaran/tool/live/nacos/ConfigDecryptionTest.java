package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.explain.vitals.FakeServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.config.Release;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigDecryptionTest {
    @ParameterizedTest
    @CsvSource({"plain, key, true", "stored, key, false", "edited by SQL, '', false"})
    void onlyAPluginCountsAsDecryption(String content, String key, boolean decrypts)
            throws Exception {
        try (FakeServer nacos = new FakeServer(-1000, 1000, 1001);
                LiveServer server =
                        new LiveServer(
                                new ServerAddress("http://" + nacos.address(), "/nacos"),
                                Credentials.NONE)) {
            nacos.with(
                    "/nacos/v3/admin/cs/config/list",
                    "{\"data\":{\"pageItems\":[{\"dataId\":\"cipher-aes-db\"}]}}");
            nacos.with(
                    "/nacos/v3/admin/cs/config",
                    "{\"data\":{\"content\":\"%s\",\"encryptedDataKey\":\"%s\",\"md5\":\"%s\"}}"
                            .formatted(content, key, Release.md5Of("stored")));

            assertThat(new ConfigClient(server, ServerKind.ANY_WITH_V3).decryptsConfigs())
                    .isEqualTo(decrypts);
        }
    }
}

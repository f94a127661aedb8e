package dev.catamaran.it.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Detection;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Namespace;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tool's config client against each major version of Nacos, with logins on. */
@InSuite(Suite.TOOLS)
@Tag("full")
class ConfigClientIT {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void readsBackWhatItPublishes(int major) throws Exception {
        try (MariaDb database = MariaDb.start();
                ConfigNacos nacos = ConfigNacos.start(major, database, ConfigNacos.ADMIN);
                LiveServer server =
                        new LiveServer(
                                ServerAddress.parse(nacos.url()).orElseThrow(),
                                new Credentials(ConfigNacos.ADMIN, ConfigNacos.PASSWORD))) {
            ConfigClient client = new ConfigClient(server, Detection.of(server));
            checkNamespaces(client);
            checkConfig(client, new ConfigKey("", "DEFAULT_GROUP", "app.yaml"));
            checkConfig(client, new ConfigKey("dev", "G:1", "app.yaml"));
        }
    }

    private static void checkNamespaces(ConfigClient client) throws IOException {
        client.namespaces().create(new Namespace("dev", "dev", ""));
        Namespace renamed = new Namespace("dev", "开发", "a & b");
        client.namespaces().update(renamed);
        List<Namespace> listed = client.namespaces().list().orElseThrow();
        assertThat(listed).hasSize(1);
        assertThat(client.namespaces().described(listed.get(0))).isEqualTo(renamed);
    }

    private static void checkConfig(ConfigClient client, ConfigKey key) throws IOException {
        assertThat(client.read(key)).isEmpty();
        assertThat(client.readBeta(key)).isEmpty();
        Config.Details details = client.kind().isV3() ? null : new Config.Details("u", "e", "s");
        // 1 MB, which would be 3 MB if it were escaped as usual
        String large = " a=1+2&b=100%; \r\n" + "配置".repeat(175_000) + "\r\n";
        Config config = new Config(key, large, "yaml", "说明", "b,a", "shop", details);
        assertThat(client.publishIf(config, config.md5())).isTrue();
        assertThat(client.publishIf(config, config.md5())).isTrue();
        assertThat(client.read(key)).contains(config);
        assertThat(client.list(key.namespace())).isEqualTo(Map.of(key, config.md5()));

        Beta beta = new Beta(key, "灰度\r\n", "127.0.0.2,127.0.0.3", "shop");
        client.publish(beta);
        assertThat(client.readBeta(key)).contains(beta);
        client.stopBeta(key);
        assertThat(client.readBeta(key)).isEmpty();

        Config plain = Config.of(key, "a=1+2&b=100%");
        if (client.hasConditionalPublish()) {
            assertThat(client.publishIf(plain, plain.md5())).isFalse();
            assertThat(client.read(key)).contains(config);
        }
        client.publish(plain);
        assertThat(client.read(key).orElseThrow().fields())
                .containsEntry("md5", plain.md5())
                .containsEntry("tags", "")
                .containsEntry("description", "")
                .containsEntry("appName", "");
        client.delete(key);
        assertThat(client.list(key.namespace())).isEmpty();
    }
}

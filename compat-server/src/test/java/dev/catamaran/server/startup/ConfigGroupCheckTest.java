package dev.catamaran.server.startup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.server.member.report.ConfigGroup;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.SettingKey;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader;
import dev.catamaran.server.settings.SettingsReader.Reading;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigGroupCheckTest {

    private static final List<String> VOTERS =
            List.of("127.0.0.1:7848", "127.0.0.1:7858", "127.0.0.1:7868");

    @TempDir Path home;

    @Test
    void theFirstOfThreeMayBeReplacedAndTheSecondNot() {
        assertThat(refused("127.0.0.1:8858", "127.0.0.1:8868")).isFalse();
        assertThat(refused("127.0.0.1:8858")).isTrue();
        assertThat(refused()).as("nobody keeps configurations so").isFalse();
    }

    private static boolean refused(String... told) {
        TreeMap<String, List<String>> voters = new TreeMap<>();
        List.of(told).forEach(member -> voters.put(member, VOTERS));
        return ConfigGroupCheck.refusal("127.0.0.1:8848", new ConfigGroup(voters)).isPresent();
    }

    /** The answer is that of a real 2.4.3 server with embedded storage, in part. */
    @Test
    void asksTheOthersAndNamesTheWayOut() throws IOException {
        HttpServer real =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String address = "127.0.0.1:" + real.getAddress().getPort();
        byte[] answer =
                """
                {"code":0,"message":null,"data":{"ip":"127.0.0.1","port":%d,"state":"UP",
                "extendInfo":{"raftMetaData":{"metaDataMap":{"nacos_config":{"leader":
                "127.0.0.1:7858","raftGroupMember":["127.0.0.1:7848","127.0.0.1:7858",
                "127.0.0.1:7868"],"term":1}}},"version":"2.4.3"}}}\
                """
                        .formatted(real.getAddress().getPort())
                        .getBytes(StandardCharsets.UTF_8);
        real.createContext(
                "/nacos/v1/core/cluster/self",
                exchange -> {
                    exchange.sendResponseHeaders(200, answer.length);
                    exchange.getResponseBody().write(answer);
                    exchange.close();
                });
        real.start();
        try {
            assertThat(ConfigGroupCheck.run(settings(address, Map.of())))
                    .hasValueSatisfying(
                            refusal ->
                                    assertThat(refusal.text())
                                            .contains(address, "external database", "give-up"));
            assertThat(
                            ConfigGroupCheck.run(
                                    settings(
                                            address,
                                            Map.of(SettingKey.CONFIG_GROUP.key(), "give-up"))))
                    .isEmpty();
            new HomeMarker(HomeMarker.FORMAT, "127.0.0.1:8848").write(home);
            assertThat(ConfigGroupCheck.run(settings(address, Map.of())))
                    .as("a member that is in its place already may always start again")
                    .isEmpty();
        } finally {
            real.stop(0);
        }
    }

    private ServerSettings settings(String other, Map<String, String> set) {
        Reading reading =
                SettingsReader.read(
                        Map.of(
                                SettingKey.HOME,
                                new Raw(home.toString(), "test"),
                                SettingKey.MEMBERS,
                                new Raw("127.0.0.1:8848," + other, "test")),
                        set,
                        Map.of(),
                        Map.of());
        return ((Reading.Usable) reading).settings();
    }
}

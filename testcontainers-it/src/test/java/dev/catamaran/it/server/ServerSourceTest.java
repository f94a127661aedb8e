package dev.catamaran.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ServerSourceTest {

    private static final NacosServer PLAIN = NacosServer.of("2.1.2");

    @Test
    void theOfficialImageComesFirst() {
        assertThat(
                        ServerSource.inContainer(PLAIN, "nacos/nacos-server:v2.1.2"::equals)
                                .title(PLAIN))
                .isEqualTo("official image nacos/nacos-server:v2.1.2");
    }

    @Test
    void withoutItOneIsBuilt() {
        assertThat(ServerSource.inContainer(PLAIN, image -> false))
                .isEqualTo(ServerSource.LOCAL_IMAGE);
    }

    @Test
    void aChangedServerIsNeverPlayedByTheOfficialImage() {
        assertThat(List.of(PLAIN.as14(), PLAIN.withExternalDatabase(), PLAIN.setting("a", "b")))
                .map(server -> ServerSource.inContainer(server, image -> true))
                .containsOnly(ServerSource.LOCAL_IMAGE);
    }

    @Test
    void from23OnItCanHaveAnExternalDatabaseAndSoStandBesideOurs() {
        assertThat(
                        ServerSource.inContainer(
                                NacosServer.of("2.3.2").withExternalDatabase(), image -> true))
                .isEqualTo(ServerSource.OFFICIAL_IMAGE);
    }

    @Test
    void aServerOnLoopbackIsAProcess() {
        assertThat(ServerSource.of(PLAIN, "127.0.0.2:8848")).isEqualTo(ServerSource.PROCESS);
    }
}

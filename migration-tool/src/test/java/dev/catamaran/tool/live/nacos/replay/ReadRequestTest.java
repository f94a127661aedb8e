package dev.catamaran.tool.live.nacos.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.live.ServerAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadRequestTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v2/core/loader/reloadCurrent",
                "/v2/core/loader/smartReloadCluster",
                "/v1/cs/capacity",
                "/v1/cs/ops/derby",
                "/v1/cs/communication/dataChange",
                "/v1/ns/api/clientBeat",
                "/v1/auth/oidc/logout",
                "/v3/admin/cs/config/export",
                "/actuator/heapdump",
                "/actuator/env"
            })
    void aGetWithAnEffectIsNeverSentAgain(String path) {
        assertThat(new ReadRequest(path, Map.of()).canBeReplayed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/ns/catalog/service",
                "/v1/auth/roles",
                "/actuator/health",
                "/",
                "/of/a/plugin"
            })
    void anyOtherIs(String path) {
        assertThat(new ReadRequest(path, Map.of()).canBeReplayed()).isTrue();
    }

    @Test
    void aReplayKeepsTheCallersSlashAndSubscribesToNothing() throws Exception {
        ReadRequest read =
                new ReadRequest(
                        "/v1/ns/instance/list",
                        Map.of("trailingSlash", "true", "udpPort", "Nacos-C-Client:v1.0.21"));

        assertThat(read.call().uri(new ServerAddress("http://127.0.0.1:1", "")))
                .hasPath("/v1/ns/instance/list/")
                .hasNoParameter("udpPort")
                .hasNoParameter("trailingSlash");
    }
}

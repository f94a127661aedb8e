package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterApiTest {
    @ParameterizedTest
    @CsvSource({
        "2, UP, 0, true, 0",
        "2, UP, 9, false, 1",
        "3, DOWN, 9, false, 1",
        "3, UP, 9, false, 0"
    })
    void onlyNacos2IsMadeToProbeAReturnedPeerOverHttp(
            int major, String state, int failures, boolean lasts, int reports) throws IOException {
        String list =
                """
                {"data": [{"address": "127.0.0.2:8848", "state": "%s", "failAccessCnt": %d, "grpcReportEnabled": true}]}
                """
                        .formatted(state, failures);
        List<ServerCall> calls = new ArrayList<>();
        ClusterApi server =
                new ClusterApi(
                        call -> {
                            calls.add(call);
                            return new ServerReply(call, 200, list, Map.of());
                        },
                        major == 3 ? ServerKind.ANY_WITH_V3 : ServerKind.ANY_WITH_V1);
        assertThat(server.markUp("127.0.0.2:8848")).isEqualTo(lasts);
        assertThat(calls).hasSize(1 + reports);
    }
}

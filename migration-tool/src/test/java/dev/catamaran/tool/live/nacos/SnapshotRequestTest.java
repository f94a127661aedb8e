package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SnapshotRequestTest {

    private static void requestAnsweredWith(String body) throws IOException {
        new ClusterApi(call -> new ServerReply(call, 200, body, Map.of()))
                .requestSnapshot("group", "127.0.0.1:7848");
    }

    @Test
    void theSnapshotOfTheRecordsLeavesOutTheSwitches() throws IOException {
        String self =
                """
                {"code": 200, "data": {"extendInfo": {"raftMetaData": {"metaDataMap": {
                  "naming_persistent_service": {}, "naming_persistent_service_v2": {},
                  "naming_service_metadata": {}}}}}}
                """;
        List<ServerCall> calls = new ArrayList<>();
        new ClusterApi(
                        call -> {
                            calls.add(call);
                            return new ServerReply(call, 200, self, Map.of());
                        })
                .snapshotRecords("127.0.0.1:7848");
        assertThat(calls).filteredOn(call -> call.toString().contains("/ops/raft")).hasSize(2);
    }

    @Test
    void aFailureWithStatus200IsAFailure() {
        assertThatCode(() -> requestAnsweredWith("{\"code\":200}")).doesNotThrowAnyException();
        assertThatIOException()
                .isThrownBy(
                        () ->
                                requestAnsweredWith(
                                        "{\"code\":500,\"message\":\"Is saving another\"}"))
                .withMessageContaining("Is saving another");
    }
}

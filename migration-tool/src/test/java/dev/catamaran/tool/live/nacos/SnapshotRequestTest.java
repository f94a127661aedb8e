package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SnapshotRequestTest {

    private static void requestAnsweredWith(String body) throws IOException {
        new ClusterApi(call -> new ServerReply(call, 200, body, Map.of()))
                .requestSnapshot("group", "127.0.0.1:7848");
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

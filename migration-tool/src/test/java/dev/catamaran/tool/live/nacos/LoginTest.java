package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.live.Credentials;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoginTest {
    private static Login login(Map<String, String> headers) {
        return new Login(
                () -> new Credentials("nacos", "nacos"),
                (call, token) -> new ServerReply(call, 500, "", headers));
    }

    @Test
    void nacos223WithoutAuthenticationShowsARightPasswordOnlyInAHeader() throws IOException {
        Login accepted = login(Map.of("authorization", "Bearer "));
        assertThat(accepted.token()).isNotEmpty();
        assertThat(accepted.lifetimeSeconds()).isZero();
        assertThatThrownBy(login(Map.of())::token).isInstanceOf(IOException.class);
    }
}

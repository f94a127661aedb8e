package dev.catamaran.tool.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientLoginsTest {
    private static final String LOG =
            """
            127.0.0.5 - - [02/Jan/2026:10:00:00 +0800] "POST /nacos/v1/auth/users/login?username=a HTTP/1.1" 200 9 70 Java/17 -
            127.0.0.6 - - [02/Jan/2026:10:00:00 +0800] "POST /nacos/v1/auth/users/login?username=a HTTP/1.1" 403 9 70 Java/17 -
            127.0.0.7 - - [02/Jan/2026:10:00:01 +0800] "PUT /nacos/v1/ns/instance/beat?ip=1 HTTP/1.1" 200 9 1 Nacos-Java-Client:v1.4.7 -
            127.0.0.8 - - [02/Jan/2026:10:00:02 +0800] "POST /nacos/v1/auth/users/login HTTP/1.1" 200 9 70 Mozilla/5.0 -
            """;

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listsWhoLoggedInAndWhoDidNot(boolean savedOnWindows) throws Exception {
        Path log =
                Files.writeString(
                        folder.resolve("log"),
                        savedOnWindows ? "\ufeff" + LOG.replace("\n", "\r\n") : LOG);
        assertThat(
                        ClientLogins.read(List.of(log))
                                .finding(Optional.of(Set.of("127.0.0.5", "127.0.0.6")))
                                .evidence())
                .containsExactly(
                        "127.0.0.6: no login seen",
                        "127.0.0.7: no login seen",
                        "127.0.0.5: has logged in");
    }

    @Test
    void connectionsThatCannotBeReadDoNotCountAsNone() throws Exception {
        Path log = Files.writeString(folder.resolve("log"), LOG);
        assertThat(ClientLogins.read(List.of(log)).finding(Optional.empty()).what())
                .endsWith("did not: unknown");
    }

    @Test
    void anotherFileIsRefused() throws Exception {
        Path log = Files.writeString(folder.resolve("nacos.log"), "2026-01-02 INFO started\n");
        assertThatThrownBy(() -> ClientLogins.read(List.of(log)))
                .hasMessageContaining("nacos.log has no line of an access log");
    }

    @Test
    void withoutLogsNoClientCountsAsLackingCredentials() {
        assertThat(ClientLogins.WITHOUT_LOGS.finding(Optional.of(Set.of("127.0.0.5"))).evidence())
                .containsExactly("127.0.0.5: connected");
    }
}

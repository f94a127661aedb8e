package dev.catamaran.tool.upgrade.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConsolePortsTest {
    @Test
    void theConsoleGetsAFreePortOnlyWhereTheServerIsPublished() throws IOException {
        Container container =
                new Container(
                        DockerEngine.json(
                                """
                                {"HostConfig": {"PortBindings": {"8848/tcp": [{"HostIp": "127.0.0.1", "HostPort": "8080"}]}}}
                                """));
        Set<Integer> taken = new HashSet<>(ConsolePorts.publishedBy(List.of(container)));
        assertThat(ConsolePorts.choose(container, 8848, 8080, taken))
                .containsExactly("127.0.0.1:8081:8080");
        assertThat(ConsolePorts.choose(container, 8848, 8080, taken))
                .containsExactly("127.0.0.1:8082:8080");
        assertThat(ConsolePorts.choose(container, 9000, 8080, taken)).isEmpty();
    }
}

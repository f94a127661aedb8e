package dev.catamaran.tool.upgrade.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.Member;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortProbeTest {

    @Test
    void listensOnTheFreePortsAndNamesTheOthers() throws Exception {
        Member node = PortProbe.freeLoopbackAddress();
        ServerSocket server = new ServerSocket(node.port() + 1001);
        try (server;
                PortProbe check = PortProbe.listen(List.of(node, node))) {
            assertThat(check.inUse()).containsExactly(node.port() + 1001);
            assertThat(PortProbe.unreachable(List.of(node), Duration.ofSeconds(30))).isEmpty();

            server.close();

            assertThat(PortProbe.unreachable(List.of(node), Duration.ofMillis(100)))
                    .containsExactly("127.0.0.1:" + (node.port() + 1001));
        }
    }
}

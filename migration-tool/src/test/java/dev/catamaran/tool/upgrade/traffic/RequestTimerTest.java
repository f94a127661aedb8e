package dev.catamaran.tool.upgrade.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RequestTimerTest {

    private final List<String> received = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String address;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                call -> {
                    received.add(
                            call.getRequestMethod()
                                    + " "
                                    + call.getRequestURI()
                                    + " "
                                    + call.getRequestHeaders().getFirst("Authorization"));
                    call.sendResponseHeaders(received.size() == 1 ? 503 : 200, -1);
                    call.close();
                });
        server.start();
        address = "127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private boolean set(int seconds, String... requests) throws Exception {
        return new RequestTimer(Bash.of(CommandProcess.WITHOUT_JOB, List.of("bash", "-s")), address)
                .set(
                        new TrafficControl.Timer(
                                "test", Duration.ofSeconds(seconds), List.of(requests)));
    }

    private String request(String token) throws IOException {
        return ServerCall.of("PUT", "/switch")
                .inQuery("value", "true")
                .onTheWire(new ServerAddress("http://" + address, "/nacos"), token);
    }

    private List<String> timerArguments() {
        List<String> found = new ArrayList<>();
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            try {
                found.add(Files.readString(Path.of("/proc/" + process.pid() + "/cmdline")));
            } catch (IOException ended) {
                // it is no timer any more
            }
        }
        found.removeIf(
                line ->
                        !line.startsWith(
                                "catamaran-timer-test-" + address.replace(':', '-') + "\0"));
        return found;
    }

    @Test
    void theLatestRequestsAreRepeatedInOrderUntilTheServerTakesThem() throws Exception {
        assertThat(set(60, request("replaced"))).isTrue();
        set(1, request("it's $(text)"), request("second"));
        await().atMost(Duration.ofSeconds(30)).until(() -> timerArguments().isEmpty());
        assertThat(received)
                .containsExactly(
                        "PUT /nacos/switch?value=true Bearer it's $(text)",
                        "PUT /nacos/switch?value=true Bearer it's $(text)",
                        "PUT /nacos/switch?value=true Bearer second");
    }

    @Test
    void aTimerShowsNoTokenAndCanBeCancelled() throws Exception {
        set(60, request("s3cret"));
        assertThat(timerArguments()).isNotEmpty().noneMatch(line -> line.contains("s3cret"));
        set(60);
        await().until(() -> timerArguments().isEmpty());
        assertThat(received).isEmpty();
    }
}

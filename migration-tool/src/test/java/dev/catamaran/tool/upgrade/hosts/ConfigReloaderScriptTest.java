package dev.catamaran.tool.upgrade.hosts;

import static dev.catamaran.tool.upgrade.settings.SecuritySettings.IDENTITY;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code reload-configs.sh} beside a stand-in for a server of Nacos 2.x. */
class ConfigReloaderScriptTest {

    private static final String BASH = System.getenv().getOrDefault("TEST_BASH", "bash");

    /** As Nacos 2.2.3 logs the announcement of a 3.1.1 server. */
    private static final String ANNOUNCEMENT =
            "INFO [dump-task] add task. groupKey=a+G+public, taskKey=a+G+public+false\n";

    @TempDir Path home;
    private final AtomicInteger reloads = new AtomicInteger();
    private final AtomicInteger status = new AtomicInteger(200);
    private volatile String identity = "";
    private Path log;
    private Process server;
    private HttpServer http;

    @BeforeEach
    void start() throws Exception {
        log = Files.createDirectory(home.resolve("logs")).resolve("config-dump.log");
        Files.writeString(log, "started\n");
        Files.writeString(home.resolve("node.sh"), HostAction.scripts("in-place"));
        startServer(Map.of("NACOS_AUTH_IDENTITY_VALUE", "from a variable"));
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext(
                "/nacos/v1/cs/ops/localCache",
                call -> {
                    identity = String.valueOf(call.getRequestHeaders().getFirst("peer"));
                    reloads.incrementAndGet();
                    call.sendResponseHeaders(status.get(), -1);
                    call.close();
                });
        http.start();
    }

    private void startServer(Map<String, String> variables) throws IOException {
        ProcessBuilder nacos =
                new ProcessBuilder("bash", "-c", "read", "java", "-Dnacos.home=" + home);
        nacos.environment().putAll(variables);
        server = nacos.start();
    }

    @AfterEach
    void stop() {
        server.destroyForcibly();
        http.stop(0);
    }

    private String switchReloader(String state) throws Exception {
        String script =
                "PATH=${BASH%/*}:$PATH TMPDIR=$PWD user=$(id -un) home=$PWD dir=$PWD/d"
                    + " nacos2=$PWD/n layout=in-place; . ./node.sh beside-server switch_reloader "
                        + (state + " 127.0.0.1:" + http.getAddress().getPort() + " /nacos");
        CommandProcess.Output output =
                CommandProcess.capture(
                        new ProcessBuilder(BASH, "-c", script).directory(home.toFile()),
                        CommandProcess.Input.NONE,
                        Duration.ofMinutes(1));
        return Facts.parse(output.outOrFail("")).text("result");
    }

    private boolean aReloaderRuns() {
        String name = "catamaran-reload-configs-" + server.pid();
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().arguments().stream())
                .anyMatch(arguments -> List.of(arguments).contains(name));
    }

    @Test
    void anAnnouncementCausesAReloadUntilTheServerEnds() throws Exception {
        assertThat(switchReloader("on")).isEqualTo("RELOADED");
        // one call proves the route, and one covers the time before the reloader's start
        await().until(() -> reloads.get() == 2);

        Files.writeString(log, ANNOUNCEMENT, APPEND);
        await().until(() -> reloads.get() == 3);

        Files.writeString(log, "INFO [dump-ignore] groupKey=a+G+public, md5=1\n", APPEND);
        await().during(Duration.ofMillis(1_500)).until(() -> reloads.get() == 3);

        assertThat(aReloaderRuns()).isTrue();
        server.destroyForcibly().waitFor();
        await().until(() -> !aReloaderRuns());
    }

    @ParameterizedTest
    @CsvSource({
        "a$(b)%s=c, a$(b)%s=c",
        "${NACOS_AUTH_IDENTITY_VALUE:}, from a variable",
        "${UNSET:the default}, the default"
    })
    void aLaterReleaseIsCalledWithItsServerIdentity(String setting, String sent) throws Exception {
        Files.writeString(
                Files.createDirectory(home.resolve("conf")).resolve("application.properties"),
                "nacos.core.auth.server.identity.value=earlier\r\n"
                        + "nacos.core.auth.server.identity.key = peer\r\n"
                        + ("nacos.core.auth.server.identity.value=" + setting));
        assertThat(switchReloader("on")).isEqualTo("RELOADED");
        await().until(() -> reloads.get() == 2);

        Files.writeString(log, "INFO [dump] add formal task. groupKey=a+G+public\n", APPEND);

        await().until(() -> reloads.get() == 3);
        assertThat(identity).isEqualTo(sent);
    }

    @Test
    void theIdentityThatSecureGaveAContainerOverridesItsFile() throws Exception {
        Files.writeString(
                Files.createDirectory(home.resolve("conf")).resolve("application.properties"),
                "nacos.core.auth.server.identity.key=peer\n" + IDENTITY + "=published\n");
        server.destroyForcibly().waitFor();
        startServer(
                SecuritySettings.set(
                        Map.of("SPRING_APPLICATION_JSON", "{}"), Map.of(IDENTITY, "a new one")));

        assertThat(switchReloader("on")).isEqualTo("RELOADED");

        assertThat(identity).isEqualTo("a new one");
    }

    @Test
    void aFailedReloadIsRepeatedAndARotatedLogCausesOne() throws Exception {
        switchReloader("on");
        await().until(() -> reloads.get() == 2);

        status.set(503);
        Files.writeString(log, "");

        await().until(() -> reloads.get() >= 4);
    }

    @Test
    void itCanBeStartedTwiceAndStopped() throws Exception {
        switchReloader("on");
        switchReloader("on");
        await().until(this::aReloaderRuns);

        assertThat(switchReloader("off")).isEqualTo("RELOADED");

        await().until(() -> !aReloaderRuns());
    }

    @Test
    void itSaysWhyItCannotWork() throws Exception {
        status.set(403);
        assertThat(switchReloader("on")).isEqualTo("RELOAD_REFUSED");

        Files.delete(log);
        assertThat(switchReloader("on")).isEqualTo("NO_DUMP_LOG");
        assertThat(aReloaderRuns()).isFalse();
    }
}

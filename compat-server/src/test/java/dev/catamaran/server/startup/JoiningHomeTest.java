package dev.catamaran.server.startup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.judgement.Phase;
import dev.catamaran.server.MemberPorts;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.SettingKey;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader;
import dev.catamaran.server.transition.StateFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new member beside a real server, of which only the answers exist. */
class JoiningHomeTest {

    private static final String SELF = "/nacos/v1/core/cluster/self";
    private static final String METRICS = "/nacos/v1/ns/upgrade/ops/metrics";

    @TempDir Path home;

    private final Map<String, List<String>> answers = new ConcurrentHashMap<>();
    private final AtomicInteger asked = new AtomicInteger();
    private HttpServer real;

    @BeforeEach
    void start() throws IOException {
        real = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        real.createContext(
                "/",
                exchange -> {
                    List<String> known =
                            answers.getOrDefault(exchange.getRequestURI().getPath(), List.of());
                    int turn = Math.min(asked.getAndIncrement(), known.size() - 1);
                    byte[] body = known.isEmpty() ? new byte[0] : known.get(turn).getBytes(UTF_8);
                    exchange.sendResponseHeaders(known.isEmpty() ? 404 : 200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        real.start();
    }

    @AfterEach
    void stop() {
        real.stop(0);
    }

    @Test
    void beginsAsOneThatIsFinalOnceARealServerHasTheGroups() throws IOException {
        answers.put(SELF, List.of(self("2.4.3")));

        StartChecks.Outcome.Ready ready = ready();

        assertThat(ready.saved()).isInstanceOf(StateFile.Reading.Present.class);
        StateFile.Reading.Present saved = (StateFile.Reading.Present) ready.saved();
        assertThat(saved.state().upgrade().phase()).isEqualTo(Phase.FINALIZED);
        assertThat(home.resolve("data/protocol/raft/naming_service_metadata")).doesNotExist();
        ready.lock().close();

        // and stays one after a restart, whatever the real server says then
        answers.clear();
        ready().lock().close();
    }

    @Test
    void waitsWhileTheRealServersAreStillOnTheRaftOf1x() throws IOException {
        answers.put(SELF, List.of(self("2.0.4")));
        // turns 1, 3 and 5 are questions about the upgrade
        answers.put(METRICS, List.of("", "{\"upgraded\":false}", "", "{\"upgraded\":true}"));

        ready().lock().close();

        // and the last is who keeps the configurations
        assertThat(asked.get()).isEqualTo(5);
    }

    @Test
    void recordsOf1xAreNotLeftUnread() throws IOException {
        Path meta = home.resolve("data/naming/public/com.alibaba.nacos.naming.domains.meta.x");
        Files.createDirectories(meta.getParent());
        Files.writeString(meta, "{\"key\":\"k\",\"value\":{},\"timestamp\":1}");

        StartChecks.Outcome outcome = StartChecks.run(settings());

        assertThat(outcome).isInstanceOf(StartChecks.Outcome.Refused.class);
        assertThat(((StartChecks.Outcome.Refused) outcome).refusal().todo())
                .contains("catamaran migrate");
    }

    private static String self(String version) {
        return "{\"code\":200,\"data\":{\"ip\":\"127.0.0.1\",\"port\":8848,\"extendInfo\":"
                + "{\"version\":\""
                + version
                + "\"}}}";
    }

    private StartChecks.Outcome.Ready ready() throws IOException {
        StartChecks.Outcome outcome = StartChecks.run(settings());
        assertThat(outcome).isInstanceOf(StartChecks.Outcome.Ready.class);
        return (StartChecks.Outcome.Ready) outcome;
    }

    private String own = "";

    private ServerSettings settings() throws IOException {
        if (own.isEmpty()) {
            own = "127.0.0.1:" + MemberPorts.free();
        }
        Map<SettingKey, Raw> line =
                Map.of(
                        SettingKey.HOME, new Raw(home.toString(), "test"),
                        SettingKey.ADDRESS, new Raw(own, "test"),
                        SettingKey.MEMBERS,
                                new Raw(own + ",127.0.0.1:" + real.getAddress().getPort(), "test"),
                        SettingKey.PLANNED, new Raw(own, "test"),
                        SettingKey.JOIN, new Raw("yes", "test"));
        SettingsReader.Reading read = SettingsReader.read(line, Map.of(), Map.of(), Map.of());
        assertThat(read).isInstanceOf(SettingsReader.Reading.Usable.class);
        return ((SettingsReader.Reading.Usable) read).settings();
    }
}

package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.MemberPorts;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.SettingKey;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader;
import dev.catamaran.server.settings.SettingsReader.Reading;
import dev.catamaran.server.startup.StartChecks;
import dev.catamaran.server.transition.HomeLock;
import dev.catamaran.server.transition.TransitionView.Knowledge;
import dev.catamaran.server.transition.TransitionWatch;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One whole member, alone in its cluster, asked over HTTP. */
final class LiveMember implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpClient http = HttpClient.newHttpClient();
    private final ConfigurableApplicationContext context;
    private final String base;

    private final Map<String, String> settings;

    private LiveMember(ConfigurableApplicationContext context, Map<String, String> settings) {
        this.settings = settings;
        this.context = context;
        this.base = "http://" + context.getBean(ServerSettings.class).self();
    }

    static LiveMember start(Path home, Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.put("catamaran.legacy.leader-timeout", "1500ms");
        return start(home, all, "127.0.0.1:" + MemberPorts.free());
    }

    /** Stops this member, and starts it again on the same home and address. */
    LiveMember restart() {
        Path home = bean(ServerSettings.class).home();
        HomeLock lock = bean(StartChecks.Outcome.Ready.class).lock();
        close();
        StartChecks.close(lock);
        return start(home, settings, address());
    }

    static LiveMember startWithVariables(Path home, Map<String, String> variables)
            throws IOException {
        return start(
                home,
                Map.of("catamaran.legacy.leader-timeout", "1500ms"),
                "127.0.0.1:" + MemberPorts.free(),
                variables);
    }

    private static LiveMember start(Path home, Map<String, String> all, String address) {
        return start(home, all, address, Map.of());
    }

    private static LiveMember start(
            Path home, Map<String, String> all, String address, Map<String, String> variables) {
        Reading reading =
                SettingsReader.read(
                        Map.of(
                                SettingKey.HOME,
                                new Raw(home.toString(), "test"),
                                SettingKey.ADDRESS,
                                new Raw(address, "test")),
                        all,
                        Map.of(),
                        variables);
        ServerSettings read = ((Reading.Usable) reading).settings();
        StartChecks.Outcome.Ready ready = (StartChecks.Outcome.Ready) StartChecks.run(read);
        LiveMember member =
                new LiveMember(
                        MemberApplication.start(read, ready, System.nanoTime(), () -> {}), all);
        member.awaitPhaseConfirmed();
        return member;
    }

    /** A new member is ready at once, but not while it confirms the first transition entry. */
    private void awaitPhaseConfirmed() {
        TransitionWatch watch = bean(TransitionWatch.class);
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> watch.view().knowledge(),
                        Set.of(Knowledge.APPLIED, Knowledge.FINAL)::contains);
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    String address() {
        return base.substring("http://".length());
    }

    /** Orders a phase until the member is there. */
    void climbTo(String phase) {
        String order = "{\"to\":\"" + phase + "\",\"reason\":\"climb\"}";
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> {
                            if (at(phase)) {
                                return true;
                            }
                            send("POST", "/catamaran/v1/phase", order);
                            return at(phase);
                        });
        awaitPhaseConfirmed();
    }

    private boolean at(String phase) throws Exception {
        return get("/catamaran/v1/status").path("phase").asString().equals(phase);
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        String answer = send("GET", path, "");
        assertThat(answer).startsWith("200 ");
        return JSON.readTree(answer.substring("200 ".length()));
    }

    /** Status and body of the answer. */
    String send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        HttpResponse<String> response =
                http.send(
                        request.build(),
                        HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
        return response.statusCode() + " " + response.body();
    }

    @Override
    public void close() {
        context.close();
    }
}

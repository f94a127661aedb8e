package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Headless Chromium, driven through ChromeDriver's W3C WebDriver API. Elements are XPaths. */
final class Browser implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** The key under which WebDriver names an element. */
    private static final String ELEMENT = "element-6066-11e4-a52e-4f735466cecf";

    private static final List<String> FLAGS =
            List.of(
                    "--headless",
                    "--disable-gpu",
                    "--disable-quic",
                    "--disable-dev-shm-usage",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    "--no-proxy-server",
                    "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1",
                    "--lang=en-US",
                    "--window-size=1400,1000");

    private final CloseableHttpClient http = HttpClients.custom().disableAutomaticRetries().build();
    private final Process driver;
    private String base;

    /** Starts the driver, which logs into {@code folder}; call {@link #startSession} next. */
    Browser(Path folder) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        base = "http://127.0.0.1:" + port;
        driver =
                new ProcessBuilder(program("chromedriver").orElseThrow(), "--port=" + port)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("chromedriver.log").toFile())
                        .start();
    }

    static boolean isInstalled() {
        return program("chromium").isPresent() && program("chromedriver").isPresent();
    }

    private static Optional<String> program(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    void startSession() throws IOException {
        retry("ChromeDriver to start", () -> call("GET", "/status", Map.of()));
        List<String> flags = new ArrayList<>(FLAGS);
        if (System.getProperty("user.name").equals("root")) {
            flags.add("--no-sandbox");
        }
        Map<String, ?> options = Map.of("binary", program("chromium").orElseThrow(), "args", flags);
        JsonNode session =
                call(
                        "POST",
                        "/session",
                        Map.of(
                                "capabilities",
                                Map.of("alwaysMatch", Map.of("goog:chromeOptions", options))));
        base += "/session/" + session.path("sessionId").asString();
    }

    /** Loads the page anew, also if only the fragment differs. */
    void open(String url) throws IOException {
        call("POST", "/url", Map.of("url", "about:blank"));
        call("POST", "/url", Map.of("url", url));
    }

    void awaitElement(String xpath) {
        retry(xpath, () -> find(xpath));
    }

    void click(String xpath) {
        retry("a click on " + xpath, () -> call("POST", find(xpath) + "/click", Map.of()));
    }

    void type(String xpath, String text) {
        retry(
                "typing into " + xpath,
                () -> call("POST", find(xpath) + "/value", Map.of("text", text)));
    }

    /** Runs a script until it throws no more. */
    void execute(String script) {
        retry(
                script,
                () -> call("POST", "/execute/sync", Map.of("script", script, "args", List.of())));
    }

    /** Sets the size of the page; a window cannot be as narrow as a phone. */
    void resize(int width, int height) throws IOException {
        Map<String, ?> screen =
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false);
        call(
                "POST",
                "/goog/cdp/execute",
                Map.of("cmd", "Emulation.setDeviceMetricsOverride", "params", screen));
    }

    void screenshot(Path png) throws IOException {
        Files.write(
                png, Base64.getDecoder().decode(call("GET", "/screenshot", Map.of()).asString()));
    }

    private String find(String xpath) throws IOException {
        return "/element/"
                + call("POST", "/element", Map.of("using", "xpath", "value", xpath))
                        .path(ELEMENT)
                        .asString();
    }

    private static void retry(String what, Callable<?> step) {
        List<IOException> failures = new ArrayList<>();
        try {
            await().atMost(LIMIT)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(250))
                    .until(
                            () -> {
                                try {
                                    return step.call() != null;
                                } catch (IOException notYet) {
                                    failures.add(0, notYet);
                                    return false;
                                }
                            });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "waited in vain for " + what + ": " + failures.stream().findFirst(), e);
        }
    }

    private JsonNode call(String method, String path, Map<String, ?> body) throws IOException {
        HttpUriRequestBase request = new HttpUriRequestBase(method, URI.create(base + path));
        if (method.equals("POST")) {
            request.setEntity(
                    new StringEntity(
                            JsonMapper.shared().writeValueAsString(body),
                            ContentType.APPLICATION_JSON));
        }
        return http.execute(
                request,
                response -> {
                    JsonNode value =
                            JsonMapper.shared()
                                    .readTree(EntityUtils.toString(response.getEntity()))
                                    .path("value");
                    if (response.getCode() != 200) {
                        throw new IOException(value.path("message").asString(""));
                    }
                    return value;
                });
    }

    @Override
    public void close() throws IOException {
        try (http) {
            if (base.contains("/session/")) {
                call("DELETE", "", Map.of());
            }
        } finally {
            driver.descendants().forEach(ProcessHandle::destroyForcibly);
            driver.destroy();
        }
    }
}

package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosApi.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/** Calls that a Nacos 1.x cluster answered in one way, and that an upgrade must not change. */
final class Probes {

    private static final String CONFIGS = "/v1/cs/configs";
    private static final String INSTANCE = "/v1/ns/instance";
    private static final String GROUP = "DEFAULT_GROUP";
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final Recorder clock = new Recorder();
    private final String token;
    private final Scenario row;

    /** The token is empty if logins are off. */
    Probes(String token, Scenario row) {
        this.row = row;
        this.token = token;
    }

    static Map<String, String> longMetadata(String prefix) {
        return Map.of("methods", prefix + "m".repeat(2_000 - prefix.length()));
    }

    /** The probes of one server by name; each throws if the server does not behave. */
    Map<String, Recorder.Call> at(String server) {
        Map<String, Recorder.Call> probes = new LinkedHashMap<>();
        // this instance soon expires, and in a small registry one is more than allow-missing
        if (row.acceptsAnyParameter() && !row.has("small")) {
            probes.put("2,000 characters of metadata", () -> registerLongMetadata(server));
        }
        if (row.acceptsAnyParameter()) {
            probes.put("a data id in Chinese", () -> publish(server, "订单.yaml", ""));
        }
        if (row.has("stock")) {
            probes.put("a publish", () -> publish(server, "large.txt", ""));
        } else {
            probes.put("a 3 MB publish", () -> publish(server, "large.txt", "x".repeat(3 << 20)));
            probes.put(
                    "the Prometheus route",
                    () -> awaitText(server, "/actuator/prometheus", Map.of(), "# TYPE"));
        }
        probes.put(
                token.isEmpty() ? "anonymous calls are served" : "anonymous calls are refused",
                () -> callAnonymously(server));
        return probes;
    }

    private void registerLongMetadata(String server) throws IOException {
        Map<String, String> metadata = longMetadata(UUID.randomUUID().toString());
        Map<String, String> instance = new HashMap<>(instance("long-metadata"));
        instance.put("metadata", JsonMapper.shared().writeValueAsString(metadata));
        expect(200, "the registration", call(server, "POST", INSTANCE, instance, token));
        awaitText(server, INSTANCE + "/list", instance("long-metadata"), metadata.get("methods"));
    }

    /** A new value each time, so that a server that serves a stale one fails. */
    private void publish(String server, String dataId, String padding) throws IOException {
        String content = UUID.randomUUID() + padding;
        Map<String, String> config = Map.of("dataId", dataId, "group", GROUP, "content", content);
        expect(200, "the publish", call(server, "POST", CONFIGS, config, token));
        awaitText(server, CONFIGS, Map.of("dataId", dataId, "group", GROUP), content);
    }

    private void callAnonymously(String server) throws IOException {
        int status = token.isEmpty() ? 200 : 403;
        Map<String, String> instance = instance("anonymous");
        expect(status, "a registration", call(server, "POST", INSTANCE, instance, ""));
        Map<String, String> steady = instance(Workload.SERVICES.get(0));
        expect(status, "a list", call(server, "GET", INSTANCE + "/list", steady, ""));
        Map<String, String> config = Map.of("dataId", "anonymous", "group", GROUP, "content", "a");
        expect(status, "a publish", call(server, "POST", CONFIGS, config, ""));
        Map<String, String> existing = Map.of("dataId", "large.txt", "group", GROUP);
        expect(status, "a config read", call(server, "GET", CONFIGS, existing, ""));
    }

    private static Map<String, String> instance(String service) {
        return Map.of("serviceName", GROUP + "@@" + service, "ip", "127.13.0.1", "port", "8080");
    }

    private void awaitText(String server, String path, Map<String, String> query, String wanted)
            throws IOException {
        long deadline = clock.now() + LIMIT.toMillis();
        Reply reply = call(server, "GET", path, query, token);
        while (!reply.isOk() || !reply.text().contains(wanted)) {
            if (clock.now() > deadline) {
                throw new IOException(path + " lacks the expected text: " + shortened(reply));
            }
            clock.idle(Duration.ofMillis(500));
            reply = call(server, "GET", path, query, token);
        }
    }

    private static void expect(int status, String what, Reply reply) throws IOException {
        if (reply.status() != status) {
            throw new IOException(what + " was answered with " + shortened(reply));
        }
    }

    private static String shortened(Reply reply) {
        String text = reply.toString();
        return text.substring(0, Math.min(text.length(), 300));
    }

    /** As the Java client does, sends a config in a form and everything else in the query. */
    private Reply call(
            String server, String method, String path, Map<String, String> values, String token)
            throws IOException {
        if (row.isGrpcOnly()) {
            try (NacosApi api = row.observer(server)) {
                return api.send(
                        method,
                        path,
                        values,
                        token.isEmpty() ? Map.of() : Map.of("Authorization", "Bearer " + token));
            }
        }
        String encoded =
                values.entrySet().stream()
                        .map(one -> one.getKey() + "=" + URLEncoder.encode(one.getValue(), UTF_8))
                        .collect(joining("&"));
        boolean form = method.equals("POST") && path.equals(CONFIGS);
        URI uri = URI.create("http://" + server + "/nacos" + path + (form ? "" : "?" + encoded));
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        http.setRequestMethod(method);
        http.setConnectTimeout((int) LIMIT.toMillis());
        http.setReadTimeout((int) LIMIT.toMillis());
        http.setRequestProperty("Accept", "*/*");
        if (method.equals("GET") && path.contains("/ns/")) {
            // the driver would take it for a script that may read the fields which 2.x drops
            http.setRequestProperty("User-Agent", "Catamaran-Test");
        }
        if (!token.isEmpty()) {
            http.setRequestProperty("Authorization", "Bearer " + token);
        }
        if (method.equals("POST")) {
            http.setDoOutput(true);
            http.setRequestProperty(
                    "Content-Type", "application/x-www-form-urlencoded;charset=UTF-8");
            try (OutputStream body = http.getOutputStream()) {
                body.write((form ? encoded : "").getBytes(UTF_8));
            }
        }
        int status = http.getResponseCode();
        try (InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream()) {
            return new Reply(status, body == null ? "" : new String(body.readAllBytes(), UTF_8));
        }
    }
}

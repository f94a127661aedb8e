package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.platform.PlatformContract;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An API server whose controllers replace a pod at once. A pod holds its data in itself or on a
 * claim.
 */
final class FakeKubernetes extends ApiClient {

    static final String LAST_WRITE = " last-write";

    /** By RESOURCE/NAME. */
    final Map<String, ObjectNode> objects = new TreeMap<>();

    private final ObjectNode workload;
    private final boolean isDeployment;
    private final Map<String, String> storage = new HashMap<>();
    private int created;

    FakeKubernetes(Kubernetes target, ObjectNode workload) throws Exception {
        super(
                SSLContext.getDefault(),
                URI.create("http://127.0.0.1"),
                Path.of(""),
                target,
                Duration.ZERO);
        this.workload = workload;
        this.isDeployment = target.isDeployment();
        workload.withObject("/metadata").put("generation", 0);
        objects.put(Kind.of(target).resource + "/nacos", workload);
        for (int n = 0; n < workload.at("/spec/replicas").asInt(); n++) {
            storage.put(storageOf(createServer("nacos-" + n)), PlatformContract.RECORDS);
        }
    }

    private ObjectNode createServer(String name) {
        ObjectNode pod = (ObjectNode) workload.at("/spec/template").deepCopy();
        pod.withObject("/metadata")
                .put("name", isDeployment ? "nacos-hash-" + created : name)
                .putArray("ownerReferences")
                .addObject()
                .put("name", "nacos-hash");
        return start(pod.put("slot", name));
    }

    private ObjectNode start(ObjectNode pod) {
        pod.withObject("/metadata").put("uid", "uid" + ++created);
        pod.withObject("/status")
                .put("podIP", "127.0.0.2")
                .putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", "True");
        for (JsonNode container : pod.at("/spec/containers")) {
            pod.withArray("/status/containerStatuses")
                    .addObject()
                    .set("name", container.path("name"))
                    .withObject("/state/running")
                    .put("startedAt", "2020-01-01T00:00:00Z");
        }
        objects.put("pods/" + Json.name(pod), pod);
        return pod;
    }

    private ObjectNode server(String name) {
        return objects.values().stream()
                .filter(one -> Json.text(one, "/slot").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String storageOf(JsonNode pod) {
        return Json.text(
                pod,
                workload.path("spec").has("volumeClaimTemplates")
                                || WorkloadEdits.hasAddedClaim(pod)
                        ? "/slot"
                        : "/metadata/uid");
    }

    String data(String name) {
        return storage.getOrDefault(storageOf(server(name)), "");
    }

    /** As the kubelet does after process 1 has ended. */
    void restartEmpty(String name) {
        storage.remove(storageOf(server(name)));
        server(name).remove("ending");
    }

    String running(String name) {
        Pod pod = new Pod(server(name));
        if (!pod.isTransitional()) {
            return pod.image("server").replace(PlatformContract.CATAMARAN, "");
        }
        return switch (Json.text(pod.json(), "/choice")) {
            case "nacos1" -> pod.image("server");
            case "catamaran" -> pod.image(PodTemplates.MEMBER);
            default -> "";
        };
    }

    @Override
    Response send(String method, String path, String type, String body) throws IOException {
        String key = path.replaceAll(".*/namespaces/\\w+/|\\?.*", "");
        if (!key.contains("/")) {
            return new Response(
                    path,
                    200,
                    Json.of(
                                    Map.of(
                                            "items",
                                            objects.keySet().stream()
                                                    .filter(one -> one.startsWith(key + "/"))
                                                    .map(objects::get)
                                                    .toList()))
                            .toString());
        }
        if (type.startsWith("apply")) {
            ObjectNode object = (ObjectNode) Json.parse(body);
            objects.put(key, key.startsWith("pods/") ? start(object) : object);
        }
        ObjectNode object = objects.get(key);
        if (object == null) {
            return new Response(path, 404, "");
        }
        if (method.equals("DELETE")) {
            remove(key);
        } else if (type.startsWith("json-patch")) {
            patch(object, Json.parse(body));
        }
        return new Response(path, 200, object.toString());
    }

    private void remove(String key) {
        JsonNode removed = objects.remove(key);
        if (removed.has("slot")) {
            createServer(Json.text(removed, "/slot"));
        }
    }

    private void patch(ObjectNode object, JsonNode operations) {
        JsonNode before = workload.at("/spec/template").deepCopy();
        for (JsonNode operation : operations) {
            String at = Json.text(operation, "/path");
            object.withObject(at.replaceFirst("/[^/]*$", ""))
                    .set(at.replaceAll(".*/", ""), operation.path("value"));
        }
        if (isDeployment && !before.equals(workload.at("/spec/template"))) {
            assertThat(Json.text(workload, "/spec/strategy/type")).isEqualTo("Recreate");
            remove("pods/" + Json.name(server("nacos-0")));
        }
    }

    @Override
    void exec(String name, String container, String script, Optional<Path> input, OutputStream out)
            throws IOException {
        ObjectNode pod = server(name);
        assertThat(new Pod(pod).image(container)).as("the container %s", container).isNotEmpty();
        Matcher choice = Pattern.compile("echo (\\w+) \\w+ >next").matcher(script);
        if (script.contains("'TERM'") && isDeployment) {
            // it acknowledges a write while it shuts down, and its container ends soon
            storage.merge(storageOf(pod), LAST_WRITE, String::concat);
            pod.put("ending", true);
        } else if (pod.has("ending")) {
            throw new IOException("exit code 137");
        }
        if (script.contains("echo lost") && data(name).isEmpty()) {
            out.write('y');
        } else if (choice.find()) {
            pod.put("choice", choice.group(1));
        } else if (script.contains("tar -c")) {
            out.write(data(name).getBytes(UTF_8));
        } else if (script.contains("tar -x")) {
            storage.put(storageOf(pod), Files.readString(input.orElseThrow()));
        } else if (script.contains("catamaran 'upgrade'")) {
            assertThat(running(name)).as("the server whose data is changed").isEmpty();
            storage.merge(storageOf(pod), script, String::concat);
        }
    }
}

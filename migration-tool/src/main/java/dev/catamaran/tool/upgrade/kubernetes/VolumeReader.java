package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies the data of a server whose container has crashed. Its volume lasts as long as its pod, and
 * an ephemeral container can mount that volume.
 */
record VolumeReader(ApiClient api, Waiter waiter, PodTemplates templates) {

    private static final String CONTAINER = "catamaran-reader-";
    private static final String MOUNT = "/volume";
    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    /** Saves an archive like that of a backup. Fails if the server has run during the copy. */
    void save(Pod pod, Path archive) throws IOException, InterruptedException {
        String server = templates.workload().container();
        JsonNode mount =
                Workload.mountsAt(Json.container(pod.json(), server), Workload.DATA)
                        .filter(one -> !one.has("subPathExpr"))
                        .findFirst()
                        .orElseThrow(() -> new IOException("its data is on no readable volume"));
        ContainerShell shell = api.shell(pod.name(), start(pod, Json.text(mount, "/name")));
        Pod before = api.pod(pod.name());
        // an ephemeral container cannot mount a subPath
        String folder = Path.of(MOUNT, Json.text(mount, "/subPath")).toString();
        shell.saveArchive(PodData.pack(folder), archive);
        Pod after = api.pod(pod.name());
        if (before.runs(server)
                || after.runs(server)
                || after.restarts(server) != before.restarts(server)) {
            throw new IOException("its server has run during the copy");
        }
    }

    /** Returns the name of a running reader. One that has ended cannot be started again. */
    private String start(Pod pod, String volume) throws IOException, InterruptedException {
        Optional<String> running = pod.runningEphemeralContainer(CONTAINER);
        if (running.isPresent()) {
            return running.get();
        }
        String name = CONTAINER + Json.list(pod.json(), "/spec/ephemeralContainers").size();
        ObjectNode reader =
                templates.helperContainer(
                        name, templates.target().image(), List.of("sleep", "900"), "16Mi");
        reader.put("imagePullPolicy", "IfNotPresent").remove("resources");
        Json.addNamed(reader, "volumeMounts", volume).put("mountPath", MOUNT).put("readOnly", true);
        api.addEphemeralContainer(pod, reader, false);
        new Waiter(api, START_LIMIT, waiter.ticker())
                .until(
                        "an ephemeral container in " + pod.name(),
                        () ->
                                api.pod(pod.name()).runningEphemeralContainer(name).isPresent()
                                        ? ""
                                        : "it does not run");
        return name;
    }
}

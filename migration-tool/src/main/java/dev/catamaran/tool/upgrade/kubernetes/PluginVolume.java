package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.PluginJars;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings the upgrade file's plugins into pods. ConfigMaps hold the parts of an archive, and an init
 * container unpacks it. Each jar is mounted by itself, so the image's own jars stay visible.
 */
record PluginVolume(String workload, TargetPlugins plugins) {

    /** The name of the init container and of the volume with the jars. */
    static final String NAME = "catamaran-plugins";

    /** A ConfigMap holds at most 1 MiB. */
    private static final int PART_BYTES = 1_000_000;

    private static final int MAX_PARTS = 10;

    String part(int number) {
        return "%s-plugins-%s-%d".formatted(workload, plugins.id(), number);
    }

    static boolean isPart(String configMap, String workload) {
        return configMap.matches(workload + "-plugins-\\w+-\\d");
    }

    /** The names of all ConfigMaps that these plugins may have. */
    List<String> parts() {
        return IntStream.range(0, plugins.jars().isEmpty() ? 0 : MAX_PARTS)
                .mapToObj(this::part)
                .toList();
    }

    /** Stores the jars from the operator's machine, and returns what prevents that. */
    List<Finding> upload(Kubectl kubectl, Path directory) throws IOException, InterruptedException {
        PluginJars jars = new PluginJars(directory, plugins);
        List<Finding> faults =
                jars.files().stream().flatMap(jar -> PluginJars.check(jar).stream()).toList();
        if (plugins.jars().isEmpty() || !faults.isEmpty()) {
            // a rollback must not depend on files that were uploaded long ago
            return faults.isEmpty() || kubectl.has(Kind.CONFIG_MAP, part(0)) ? List.of() : faults;
        }
        long size = jars.files().stream().mapToLong(jar -> jar.toFile().length()).sum();
        if (size > (MAX_PARTS - 1L) * PART_BYTES) {
            String evidence =
                    "the plugins have %d bytes, and on Kubernetes the limit is %d MB"
                            .formatted(size, MAX_PARTS - 1);
            return List.of(
                    new Finding(
                            "",
                            PluginJars.CHECK,
                            evidence,
                            "build an image of the target with these jars in /home/nacos/plugins,"
                                    + " and name that image"));
        }
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        jars.writeArchive(archive);
        List<JsonNode> parts = configMaps(archive.toByteArray());
        kubectl.apply(parts, false);
        for (int unused = parts.size(); kubectl.has(Kind.CONFIG_MAP, part(unused)); unused++) {
            kubectl.run("delete", Kind.CONFIG_MAP.resource, part(unused));
        }
        return List.of();
    }

    List<JsonNode> configMaps(byte[] archive) {
        List<JsonNode> parts = new ArrayList<>();
        for (int from = 0; from < archive.length; from += PART_BYTES) {
            ObjectNode map = Kind.CONFIG_MAP.named(part(parts.size()));
            byte[] part =
                    Arrays.copyOfRange(archive, from, Math.min(archive.length, from + PART_BYTES));
            map.putObject("binaryData")
                    .put("part-" + parts.size(), Base64.getEncoder().encodeToString(part));
            parts.add(map);
        }
        return parts;
    }

    /**
     * Gives a template's Nacos container the plugins of its image's release, in place of those of
     * an earlier upgrade.
     */
    void addTo(ObjectNode template, ObjectNode nacos) {
        Predicate<JsonNode> isOurs = entry -> Json.text(entry, "/name").startsWith(NAME);
        if (nacos.path("volumeMounts").valueStream().anyMatch(isOurs)) {
            Json.remove(nacos, "volumeMounts", isOurs);
            Json.remove(template.withObject("/spec"), "initContainers", isOurs);
            Json.remove(template.withObject("/spec"), "volumes", isOurs);
        }
        if (plugins.jars().isEmpty() || !Json.text(nacos, "/image").equals(plugins.release())) {
            return;
        }
        ObjectNode init =
                nacos.deepCopy()
                        .retain("image", "imagePullPolicy", "securityContext", "resources")
                        .put("name", NAME);
        init.set(
                "command",
                Json.of(List.of("sh", "-c", "cat /parts/part-* | tar -xzof - -C /unpacked")));
        List<Map<String, ?>> sources = new ArrayList<>();
        for (int n = 0; n < MAX_PARTS; n++) {
            sources.add(Map.of("configMap", Map.of("name", part(n), "optional", n > 0)));
        }
        Map<String, ?> volume = Map.of("projected", Map.of("sources", sources));
        PodTemplates.mount(template, init, "/parts", NAME + "-parts", volume);
        PodTemplates.mount(template, init, "/unpacked", NAME, Map.of("emptyDir", Map.of()));
        template.withArray("/spec/initContainers").add(init);
        for (String path : plugins.paths()) {
            Json.addNamed(nacos, "volumeMounts", NAME)
                    .put("mountPath", ContainerShell.HOME + "/" + path)
                    .put("subPath", path);
        }
    }
}

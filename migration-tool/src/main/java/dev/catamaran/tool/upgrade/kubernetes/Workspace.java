package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.companion.PrivateFile;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The driver's claim: what was read before the first stop, the backups, and the final files. */
record Workspace(Path root) {

    /** Where the driver's pod mounts the claim. */
    static final String MOUNTED = "/catamaran-upgrade";

    static final String JOBS = "jobs";
    static final String FINAL = "final";

    private static final String STATEFUL_SET = "statefulset.json";
    private static final String RELEASES = "releases.json";
    private static final String NACOS2_VERSION = "nacos2-version";

    void saveStatefulSet(JsonNode set) throws IOException {
        write(saved(STATEFUL_SET), set.toString());
    }

    boolean hasStatefulSet() {
        return Files.exists(saved(STATEFUL_SET));
    }

    JsonNode statefulSet() throws IOException {
        return Json.parse(read(STATEFUL_SET));
    }

    void saveNacos2Version(String version) throws IOException {
        write(saved(NACOS2_VERSION), version);
    }

    String nacos2Version() throws IOException {
        return read(NACOS2_VERSION);
    }

    void save(ReleaseImages images) throws IOException {
        write(saved(RELEASES), Json.of(images.releases()).toString());
    }

    /** The releases that the check has read, if it has read these very images. */
    Optional<ReleaseImages> releases(List<String> images) throws IOException {
        JsonNode saved = Json.parse(read(RELEASES));
        Map<String, String> releases = new LinkedHashMap<>();
        images.stream()
                .filter(saved::has)
                .forEach(image -> releases.put(image, saved.path(image).asString()));
        return Optional.of(new ReleaseImages(releases))
                .filter(all -> releases.size() == images.size());
    }

    void save(String pod, ContainerSettings settings) throws IOException {
        write(saved(pod + ".container.json"), new String(settings.toJson(), UTF_8));
        write(processFile(pod), new String(settings.process().toJson(), UTF_8));
    }

    ContainerSettings settings(String pod) throws IOException {
        return ContainerSettings.fromJson(read(pod + ".container.json").getBytes(UTF_8));
    }

    /** The value of {@code CATAMARAN_SETTINGS} for a verb that acts as this pod. */
    Path processFile(String pod) {
        return saved(pod + ".settings.json");
    }

    /** A new file among the backups. */
    Path backup(String name, String ending) throws IOException {
        String stamp = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
        return folder("backup").resolve(name + "-" + stamp + ending);
    }

    /** The data of a pod without a claim, from the last stop of its server. */
    Path stoppedData(String pod) throws IOException {
        return folder("data").resolve(pod + ".tar.gz");
    }

    /** The same from shortly before the stop, for a pod that vanishes before it can be copied. */
    Path runningData(String pod) throws IOException {
        return folder("data").resolve(pod + "-running.tar.gz");
    }

    void writeFinal(String name, String text) throws IOException {
        write(root.resolve(FINAL).resolve(name), text);
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(root.resolve(name));
    }

    private Path saved(String name) {
        return root.resolve("saved").resolve(name);
    }

    private String read(String name) throws IOException {
        try {
            return Files.readString(saved(name));
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "the driver's claim lacks saved/%s. Restore the claim that the upgrade began with"
                            .formatted(name),
                    e);
        }
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(".").normalize());
        PrivateFile.replace(file, text.getBytes(UTF_8));
    }

    Optional<String> secretSeed(boolean create) throws IOException {
        Path saved = saved(STATEFUL_SET);
        if (create) {
            AuthSecretSeed.create(saved);
        }
        return AuthSecretSeed.read(saved);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The driver's claim: what was read before the first stop, the backups, and the final files. */
record Workspace(Path root) {

    /** Where the driver's pod mounts the claim. */
    static final String MOUNTED = "/catamaran-upgrade";

    /** Appended to that path, where it mounts the Secret with a copy of the saved files. */
    static final String COPY = "-saved";

    static final String JOBS = "jobs";
    static final String FINAL = "final";

    private static final String STATEFUL_SET = "statefulset.json";
    private static final String RELEASES = "releases.json";

    void saveStatefulSet(JsonNode set) throws IOException {
        saved().write(STATEFUL_SET, set.toString());
    }

    boolean hasStatefulSet() {
        return Files.exists(saved().folder().resolve(STATEFUL_SET));
    }

    JsonNode statefulSet() throws IOException {
        return Json.parse(saved().read(STATEFUL_SET));
    }

    Workload workload(Kubernetes target) throws IOException {
        return new Workload(statefulSet(), target.container());
    }

    void save(ReleaseImages images) throws IOException {
        saved().write(RELEASES, Json.of(images.releases()).toString());
    }

    /** The releases that the check has read, if it has read these very images. */
    Optional<ReleaseImages> releases(List<String> images) throws IOException {
        JsonNode saved = Json.parse(saved().read(RELEASES));
        Map<String, String> releases = new LinkedHashMap<>();
        images.stream()
                .filter(saved::has)
                .forEach(image -> releases.put(image, saved.path(image).asString()));
        return Optional.of(new ReleaseImages(releases))
                .filter(all -> releases.size() == images.size());
    }

    /** A new file among the backups. */
    Path backup(String name, String ending) throws IOException {
        return SavedFiles.backup(root, name, ending);
    }

    /** The data of a pod without a claim, from the last stop of its server. */
    Path stoppedData(String pod) throws IOException {
        return folder("data").resolve(pod + ".tar.gz");
    }

    /** The same from shortly before the stop, for a pod that vanishes before it can be copied. */
    Path runningData(String pod) throws IOException {
        return folder("data").resolve(pod + "-running.tar.gz");
    }

    /** The files that a single server has written since then. */
    Path changedData(String pod) throws IOException {
        return folder("data").resolve(pod + "-changes.tar");
    }

    /** The home in which an offline upgrade converts the data of a pod without a claim. */
    Path home(String pod) throws IOException {
        return folder("data/" + pod);
    }

    /** Writes texts by their paths below the final folder. */
    void writeFinal(Map<String, String> texts) throws IOException {
        for (Map.Entry<String, String> text : texts.entrySet()) {
            Path file = root.resolve(FINAL).resolve(text.getKey());
            new SavedFiles(file.resolveSibling(".").normalize(), "")
                    .write(String.valueOf(file.getFileName()), text.getValue());
        }
    }

    /** The text of a final file; empty if no job has written it. */
    String readFinal(String name) throws IOException {
        Path file = root.resolve(FINAL).resolve(name);
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(root.resolve(name));
    }

    /** The texts of the saved files, by name. */
    Map<String, String> savedTexts() throws IOException {
        return texts(saved().folder());
    }

    /** Fills a claim that has replaced a lost one from the mounted copy. */
    void restoreIfLost() throws IOException {
        if (saved().readProgress().isEmpty()) {
            for (Map.Entry<String, String> file : texts(Path.of(root + COPY)).entrySet()) {
                saved().write(file.getKey(), file.getValue());
            }
        }
    }

    private static Map<String, String> texts(Path folder) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files =
                    Files.newDirectoryStream(folder, Files::isRegularFile)) {
                for (Path file : files) {
                    texts.put(folder.relativize(file).toString(), Files.readString(file));
                }
            }
        }
        return texts;
    }

    SavedFiles saved() {
        return new SavedFiles(
                root.resolve("saved"),
                "If the driver's PersistentVolumeClaim was lost, run catamaran upgrade with"
                        + " --take-over");
    }
}

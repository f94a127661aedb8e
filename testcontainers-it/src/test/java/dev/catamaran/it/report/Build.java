package dev.catamaran.it.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** What is tested here: the classes of ours, packed or not, whenever they were built. */
final class Build {

    /** System property: where the report goes. */
    private static final String FOLDER = "catamaran.it.report";

    /** The commit of the product, if {@code release/check} runs the tests. */
    private static final String COMMIT = System.getProperty("catamaran.it.commit", "");

    /** Properties that do not change what a test does. */
    private static final String NEUTRAL =
            ".*\\.(report|resume|cache|pull|only|preferred-mode|archives|mysql|nacos-docker|nacos-k8s|images|scenarios|bash|retry)";

    private static final List<String> PACKED = List.of("compat-server", "migration-tool");

    /** Read before any test can set a property. */
    private static final String OPTIONS =
            System.getProperties().stringPropertyNames().stream()
                    .filter(name -> name.matches("server\\.(image|address)|catamaran\\.it\\..+"))
                    .filter(name -> !name.matches(NEUTRAL))
                    .sorted()
                    .map(name -> " -D" + name + "=" + withoutFolders(System.getProperty(name)))
                    .collect(Collectors.joining());

    /** Made when it is first asked for: the classes do not change while tests run. */
    private static final class Here {
        private static final Pages PAGES = make();
    }

    private Build() {}

    /** A supplied Nacos or Java is named by its file alone, since the report is published. */
    private static String withoutFolders(String value) {
        return value.replaceAll("(?<=^|,)\\s*[/~][^,]*/(?=[^,])", "");
    }

    /** The report of this build. */
    static Pages pages() {
        return Here.PAGES;
    }

    /**
     * What this run was told that makes a test another one; mostly empty. A release check keeps its
     * results when further supplies are added.
     */
    static String options() {
        return isReleaseCheck() ? "" : OPTIONS;
    }

    static boolean isReleaseCheck() {
        return !COMMIT.isEmpty();
    }

    private static Pages make() {
        Path root = Path.of(System.getProperty("catamaran.root", "..")).toAbsolutePath();
        try {
            return new Pages(
                    Path.of(System.getProperty(FOLDER, "target/compatibility")).toAbsolutePath(),
                    isReleaseCheck() ? "commit " + COMMIT : fingerprint(root),
                    isReleaseCheck() || PassedBefore.spansBuilds());
        } catch (IOException e) {
            throw new UncheckedIOException("no fingerprint of this build", e);
        }
    }

    private static String fingerprint(Path root) throws IOException {
        CRC32 sum = new CRC32();
        for (String module : PACKED) {
            for (Path jar : jars(root.resolve(module).resolve("target"))) {
                addEntries(jar, sum);
            }
        }
        for (String folder : List.of("target/classes", "target/test-classes")) {
            addFiles(root.resolve("testcontainers-it").resolve(folder), sum);
        }
        return "%08x".formatted(sum.getValue());
    }

    private static List<Path> jars(Path target) throws IOException {
        if (!Files.isDirectory(target)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(target, 2)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        }
    }

    /** Names and sums, without the times that every build changes. */
    private static void addEntries(Path jar, CRC32 sum) throws IOException {
        sum.update(
                Objects.requireNonNull(jar.getFileName(), "no name")
                        .toString()
                        .getBytes(StandardCharsets.UTF_8));

        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                sum.update((entry.getName() + entry.getCrc()).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void addFiles(Path folder, CRC32 sum) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                sum.update(Files.readAllBytes(file));
            }
        }
    }
}

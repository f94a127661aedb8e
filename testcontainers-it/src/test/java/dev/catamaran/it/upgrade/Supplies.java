package dev.catamaran.it.upgrade;

import dev.catamaran.it.server.SuppliedNacos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The archives and programs that a {@link ClusterRun} needs, as system properties name them. */
final class Supplies {

    private static final String MYSQL = "catamaran.it.mysql";
    private static final String ARCHIVES = "catamaran.it.archives";

    private Supplies() {}

    /** Aborts the test unless it runs as root, and these programs are installed. */
    static void requireRootAnd(String... programs) {
        assume(System.getProperty("user.name").equals("root"), "the test needs root");
        for (String program : programs) {
            assume(
                    Stream.of(ContainerNode.searchPath().split(":", -1))
                            .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                    program + " is not on the PATH");
        }
    }

    static Path java8() throws IOException {
        return path(SuppliedNacos.property(1) + "-java", "");
    }

    static Path mysql() throws IOException {
        return path(MYSQL, System.getenv().getOrDefault("TEST_MYSQL_HOME", ""));
    }

    /** The release archive that the build has packed. */
    static Path release() throws IOException {
        return releaseIn(root());
    }

    /** The archive with its own Java for this machine, which the build packs with -Djdks. */
    static Path releaseWithJava() throws IOException {
        String processor = System.getProperty("os.arch").replace("amd64", "x64");
        String name = release().getFileName().toString();
        Path archive =
                root().resolve("target/with-java")
                        .resolve(name.replace(".tar.gz", "-linux-" + processor + ".tar.gz"));
        assume(Files.exists(archive), "-Djdks names no JDK for this machine");
        return archive;
    }

    static Path releaseIn(Path checkout) throws IOException {
        try (Stream<Path> files = Files.list(checkout.resolve("target"))) {
            return files.filter(file -> file.toString().matches(".*/catamaran-[^/]*\\.tar\\.gz"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("no release archive; run mvn package"));
        }
    }

    /** The supplied distribution of this release. */
    static Path archive(String version) throws IOException {
        return archive(
                "-" + version + ".tar.gz",
                ARCHIVES,
                SuppliedNacos.property(1),
                SuppliedNacos.property(2));
    }

    private static Path archive(String ending, String... properties) throws IOException {
        for (String property : properties) {
            for (String path : System.getProperty(property, "").split(",", -1)) {
                if (path.endsWith(ending)) {
                    return existing(property, path);
                }
            }
        }
        return abort("-D" + properties[0] + " names no nacos-server*" + ending);
    }

    static Path path(String property, String fallback) throws IOException {
        String typed = System.getProperty(property, fallback);
        assume(!typed.isBlank(), "-D" + property + " is not set");
        return existing(property, typed);
    }

    private static Path existing(String property, String typed) throws IOException {
        Path path =
                typed.startsWith("~/")
                        ? Path.of(System.getProperty("user.home"), typed.substring(2))
                        : root().resolve(typed);
        if (!Files.exists(path)) {
            throw new IOException("-D" + property + ": " + path + " does not exist");
        }
        return path;
    }

    static Path root() {
        return Path.of(System.getProperty("catamaran.root", "..")).toAbsolutePath().normalize();
    }

    static void assume(boolean holds, String otherwise) {
        if (!holds) {
            abort(otherwise);
        }
    }

    private static Path abort(String reason) {
        String why = reason + " (docs/how-to/test-the-whole-upgrade.md)";
        System.err.println("NOT RUN, " + why);
        return Assumptions.abort(why);
    }

    /** The jars in a subfolder of the supplied plugins, such as {@code legacy-adapter}. */
    static List<Path> plugins(String name) throws IOException {
        Path folder = path("catamaran.it.plugins", "").resolve(name);
        assume(Files.isDirectory(folder), folder + " is no folder");
        return ClusterRun.filesIn(folder).stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .toList();
    }
}

package dev.catamaran.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The release archive, unpacked outside the checkout and run with nothing but Java installed. */
public final class UnpackedRelease {

    /** What the launcher calls. Maven is left out on purpose. */
    private static final List<String> PROGRAMS =
            List.of("dirname", "env", "grep", "locale", "readlink", "sed", "sh");

    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final Path folder;
    private final Path installation;
    private boolean readOnly;

    private UnpackedRelease(Path folder, Path installation) {
        this.folder = folder;
        this.installation = installation;
    }

    /** Unpacks the archive of this build into a folder whose name has a space. */
    public static UnpackedRelease in(Path folder) throws IOException, InterruptedException {
        Path installation = Files.createDirectories(folder.resolve("the release"));
        Path archive;
        try (Stream<Path> files = Files.list(checkout().resolve("target"))) {
            archive =
                    files.filter(
                                    file ->
                                            file.getFileName()
                                                    .toString()
                                                    .matches("catamaran-.*\\.tar\\.gz"))
                            .findFirst()
                            .orElseThrow(
                                    () -> new IOException("no release archive; run mvn package"));
        }
        Output.of(
                        "tar",
                        "-xzf",
                        archive.toString(),
                        "--strip-components=1",
                        "-C",
                        installation.toString())
                .succeeded();
        Path bin = Files.createDirectories(folder.resolve("bin"));
        for (String name : PROGRAMS) {
            Files.createSymbolicLink(bin.resolve(name), program(name));
        }
        Files.createDirectories(folder.resolve("user"));
        return new UnpackedRelease(folder, installation);
    }

    static Path checkout() {
        return Path.of(System.getProperty("catamaran.root", "..")).toAbsolutePath().normalize();
    }

    static Path program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not on the PATH"));
    }

    /** From now on verbs run as a user who cannot write the installation. */
    public UnpackedRelease readOnly() throws IOException, InterruptedException {
        readOnly = true;
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(userHome(), PosixFilePermissions.fromString("rwxrwxrwx"));
        Output.of("chmod", "-R", "a-w", installation.toString()).succeeded();
        assertThat(Files.getPosixFilePermissions(installation))
                .isEqualTo(PosixFilePermissions.fromString("r-xr-xr-x"));
        return this;
    }

    Path installation() {
        return installation;
    }

    /** The home and working folder of the user who runs the verbs. */
    public Path userHome() {
        return folder.resolve("user");
    }

    /** A verb, in an environment without a locale. */
    public ProcessBuilder verb(String... arguments) {
        List<String> command = new ArrayList<>();
        if (readOnly && ROOT) {
            // root may write anywhere
            command.addAll(
                    List.of(
                            program("setpriv").toString(),
                            "--reuid=65534",
                            "--regid=65534",
                            "--clear-groups"));
        }
        command.add(installation.resolve("bin/catamaran").toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(userHome().toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(
                        Map.of(
                                "PATH", folder.resolve("bin").toString(),
                                "HOME", userHome().toString(),
                                "JAVA_HOME", System.getProperty("java.home")));
        return builder;
    }
}

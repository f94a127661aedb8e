package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.upgrade.container.FakeContainer;
import dev.catamaran.tool.upgrade.process.Resources;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Small distributions of Nacos and Catamaran, whose scripts start a {@link StandInJava}. */
final class StandInReleases {

    /** A server's jar is larger than this, and its other files are smaller. */
    static final int LARGE_FILE_KB = 32;

    private StandInReleases() {}

    static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    static Path writeProgram(Path file, String text) throws IOException {
        return Files.setPosixFilePermissions(
                write(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    static void unpackNacos(String release, Path home) throws IOException {
        writeProgram(
                home.resolve("bin/startup.sh"),
                Resources.text("hosts/simulated/startup.sh").replace("@RELEASE@", release));
        write(home.resolve("conf/application.properties"), "server.port=8848\n");
        write(home.resolve("conf/schema.sql"), "-- " + release + "\n");
        Files.createDirectories(home.resolve("logs"));
        Path jar = Files.write(write(home.resolve(ServerJar.PATH), ""), FakeContainer.jar(release));
        byte[] padding = new byte[LARGE_FILE_KB * 1024];
        new Random(0).nextBytes(padding);
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            Files.write(entries.getPath("padding"), padding);
        }
    }

    static void packNacos(String release, Path archive) throws IOException, InterruptedException {
        unpackNacos(release, archive.resolveSibling("nacos"));
        assertThat(
                        new ProcessBuilder("tar", "-czf", archive.toString(), "nacos")
                                .directory(archive.getParent().toFile())
                                .start()
                                .waitFor())
                .isZero();
    }

    /** Returns the system properties by which {@link Bundle} finds this installation. */
    static Map<String, String> unpackCatamaran(Path folder) throws IOException {
        writeProgram(
                folder.resolve("bin/catamaran"), Resources.text("hosts/simulated/catamaran.sh"));
        for (String part : List.of("server", "tool")) {
            Files.createDirectories(folder.resolve("libexec/" + part + "/lib"));
        }
        return Map.of(
                "catamaran.server.classpath",
                        write(folder.resolve("libexec/server/server.jar"), "").toString(),
                "catamaran.server.jvm",
                        write(folder.resolve("libexec/server/jvm.options"), "").toString(),
                "java.class.path", write(folder.resolve("libexec/tool/tool.jar"), "").toString());
    }
}

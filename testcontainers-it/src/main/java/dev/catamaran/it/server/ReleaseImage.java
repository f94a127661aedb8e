package dev.catamaran.it.server;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes an image of the official layout out of the published jars of a release, for machines that
 * can pull none. It obeys the environment variables that {@link ImageServer} sets.
 */
public final class ReleaseImage {

    private static final String ENTRY = "ImageEntry.java";

    private ReleaseImage() {}

    /**
     * The image of this server; its settings, options and heap are those of the image instead.
     *
     * @throws ReleaseUnavailable if the server cannot be had on this machine
     * @throws IOException if there can be no containers here, or the image cannot be made
     */
    public static ImageServer of(NacosServer server) throws IOException {
        Containers containers = Containers.here();
        String name = "catamaran.it-nacos:v" + server.version();
        Path folder = Files.createTempDirectory("release-image");
        try {
            Path home = Files.createDirectories(folder.resolve("home"));
            Path jars = Files.createDirectories(home.resolve("target"));
            List<Path> classPath = server.fetch();
            for (Path jar : classPath) {
                String file = "%03d-%s".formatted(classPath.indexOf(jar), jar.getFileName());
                Files.copy(jar, jars.resolve(file));
            }
            Path conf = Files.createDirectories(home.resolve("conf"));
            if (server.hasConfig()) {
                DatabaseSchema.copy(classPath, conf);
            }
            try (InputStream in = resource("application.properties")) {
                Files.copy(in, conf.resolve("application.properties"));
            }
            copyClasses(server.launcher(), home.resolve("bin"));
            try (InputStream in = resource("launcher/" + ENTRY)) {
                Files.copy(in, home.resolve("bin").resolve(ENTRY));
            }
            Files.write(home.resolve("bin/java.options"), options());
            String java = System.getProperty("java.home") + "/bin/java";
            Files.writeString(
                    folder.resolve("Dockerfile"),
                    """
                    FROM %s
                    COPY home /home/nacos
                    WORKDIR /home/nacos
                    ENTRYPOINT ["%s", "/home/nacos/bin/%s"]
                    """
                            .formatted(containers.image(), java, ENTRY));
            Commands.docker("build", "--quiet", "--tag", name, folder.toString());
            return new ImageServer(name);
        } finally {
            Workspace.remove(folder);
        }
    }

    private static List<String> options() {
        List<String> options = new ArrayList<>(NacosServer.opens());
        options.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xss512k"));
        options.addAll(List.of("-Dnacos.home=/home/nacos", "-Duser.home=/home/nacos"));
        options.add("-Dnacos.logs.path=/home/nacos/logs");
        // made with a sync after each page, it is not there within the server's own 10 s
        options.add("-Dderby.system.durability=test");
        return options;
    }

    private static InputStream resource(String name) throws IOException {
        InputStream in = ReleaseImage.class.getResourceAsStream(name);
        if (in == null) {
            throw new IOException(name + " is missing from this jar");
        }
        return in;
    }

    private static void copyClasses(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}

package dev.catamaran.it.server;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds, pulls and builds the images of servers. Nothing else in this package pulls. */
final class Images {

    /** System property: with {@code true}, an image that the engine lacks is pulled. */
    static final String PULL = "catamaran.it.pull";

    /** System property: a repository to take in place of the official one. */
    static final String REPOSITORY = "catamaran.it.repository";

    static final String OFFICIAL = "nacos/nacos-server";

    /** Asked once, so that all members of a cluster get the same answer. */
    private static final Map<String, Boolean> AVAILABLE = new ConcurrentHashMap<>();

    private Images() {}

    static String official(NacosServer server) {
        return System.getProperty(REPOSITORY, OFFICIAL) + ":v" + server.version();
    }

    /** Whether the engine has it, after one attempt to pull it if that is allowed. */
    static boolean isAvailable(String image) {
        return AVAILABLE.computeIfAbsent(image, name -> isLocal(name) || pull(name));
    }

    private static boolean isLocal(String image) {
        try {
            Commands.docker("image", "inspect", image);
            return true;
        } catch (IOException absent) {
            return false;
        }
    }

    private static boolean pull(String image) {
        if (!Boolean.getBoolean(PULL)) {
            return false;
        }
        try {
            Commands.docker("pull", "--quiet", image);
            return true;
        } catch (IOException e) {
            System.err.println("NOT PULLED, " + image + ": " + e.getMessage());
            return false;
        }
    }

    /**
     * An image with these jars where they are on this machine, so that a server starts by the same
     * command as a process. It is built once, and again when a jar has changed.
     */
    static String build(String base, ServerKind kind, List<Path> jars) throws IOException {
        StringBuilder state = new StringBuilder(base);
        for (Path jar : jars) {
            state.append(jar).append(Files.size(jar)).append(Files.getLastModifiedTime(jar));
        }
        String repository = "catamaran.it-" + kind.title().replace(' ', '-');
        String name =
                repository
                        + ":"
                        + UUID.nameUUIDFromBytes(state.toString().getBytes(StandardCharsets.UTF_8));
        if (isLocal(name)) {
            return name;
        }
        removeOutdated(repository);
        try (Workspace context = Workspace.open()) {
            Path folder = context.folder();
            Path list =
                    Files.write(folder.resolve("jars"), jars.stream().map(Path::toString).toList());
            Commands.run("tar", "-chf", folder + "/jars.tar", "-T", list.toString());
            Files.write(folder.resolve("Dockerfile"), List.of("FROM " + base, "ADD jars.tar /"));
            Commands.docker("build", "--quiet", "--tag", name, folder.toString());
        }
        return name;
    }

    private static void removeOutdated(String repository) throws IOException {
        for (String tag :
                Commands.docker("images", "--format", "{{.Tag}}", repository).lines().toList()) {
            try {
                Commands.docker("rmi", repository + ":" + tag);
            } catch (IOException inUse) {
                // the next build tries again
            }
        }
    }

    /** The files and folders on the class path of a java command, with wildcards expanded. */
    static List<Path> classPath(List<String> command) throws IOException {
        List<Path> all = new ArrayList<>();
        for (String entry : command.get(command.indexOf("-cp") + 1).split(File.pathSeparator, -1)) {
            Path place = Path.of(entry);
            if (place.endsWith("*")) {
                try (Stream<Path> jars = Files.list(place.getParent())) {
                    jars.sorted().forEach(all::add);
                }
            } else {
                all.add(place);
            }
        }
        return all;
    }
}

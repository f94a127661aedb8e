package dev.catamaran.it.upgrade;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The Docker engine or one-node Kubernetes of {@code node/node.sh}. */
record ContainerNode(Path folder) {

    static final String IP = "10.244.0.1";

    private static final Path SCRIPTS = Path.of("src/test/resources/node").toAbsolutePath();
    private static final String SNAPSHOTS =
            "var-lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots";

    /** Where the node's programs are looked for. */
    static String searchPath() {
        String own = System.getenv().getOrDefault("NODE_PROGRAMS", "");
        return (own.isEmpty() ? "" : own + ":") + System.getenv("PATH") + ":/usr/sbin:/sbin";
    }

    /** A script of the folder {@code node}, run on this machine. */
    static ProcessBuilder script(String name, Object... arguments) {
        List<String> all = new ArrayList<>(List.of(SCRIPTS.resolve(name).toString()));
        Stream.of(arguments).map(Object::toString).forEach(all::add);
        return new ProcessBuilder(all);
    }

    /** A program of this machine, run on the node. */
    ProcessBuilder command(List<String> command) {
        ProcessBuilder builder = script("node.sh", "run", folder);
        builder.command().addAll(command);
        return builder;
    }

    /** Runs a program on the node, and returns its output; it must exit with 0. */
    String run(String... command) throws IOException {
        return Hosts.execute(command(List.of(command)));
    }

    /** The same for a shell script. */
    String shell(String script) throws IOException {
        return run("sh", "-ec", script);
    }

    /** Its daemons and the processes of its containers. */
    Stream<ProcessHandle> processes() throws IOException {
        String pid = Files.readString(folder.resolve("pid")).strip();
        return ProcessHandle.of(Long.parseLong(pid)).stream().flatMap(ProcessHandle::descendants);
    }

    /** Hard-links the Nacos logs of each Kubernetes container into a subfolder of the target. */
    void linkPodLogs(Path target) throws IOException {
        Path snapshots = folder.resolve(SNAPSHOTS);
        for (Path snapshot : list(snapshots)) {
            try {
                for (Path log : list(snapshot.resolve("fs/home/nacos/logs"))) {
                    Path link = target.resolve(snapshot.getFileName()).resolve(log.getFileName());
                    if (Files.isRegularFile(log, NOFOLLOW_LINKS) && Files.notExists(link)) {
                        Files.createDirectories(link.getParent());
                        Files.createLink(link, log);
                    }
                }
            } catch (NoSuchFileException noLogs) {
                // a layer of an image, another container, or one that has just been removed
            }
        }
    }

    /** Hard-links the output of each Kubernetes container into the target. */
    void linkPodOutput(Path target) throws IOException {
        for (Path pod : list(folder.resolve("var-log/pods"))) {
            try {
                for (Path container : list(pod)) {
                    for (Path log : list(container)) {
                        Path link = target.resolve(pod.getParent().relativize(log));
                        if (Files.notExists(link)) {
                            Files.createDirectories(link.getParent());
                            Files.createLink(link, log);
                        }
                    }
                }
            } catch (NoSuchFileException removed) {
                // the pod has just been deleted
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        }
    }
}

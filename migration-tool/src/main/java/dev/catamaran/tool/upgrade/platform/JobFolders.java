package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.tool.upgrade.platform.Cleanup.Leftover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Adds the copies of data in the folders of ended jobs to what a platform has left behind. */
public record JobFolders(List<Path> folders, Cleanup platform) implements Cleanup {
    private static final String NODE = "job";

    /** The record of a job. Every other file in its folder is a copy of the servers' data. */
    private static final String RECORD =
            "\\.gitignore|report\\.html|progress\\.json|timeline\\.jsonl|.*\\.(log|txt)";

    @Override
    public List<Leftover> list() throws IOException, InterruptedException {
        List<Leftover> all = new ArrayList<>(platform.list());
        for (Path folder : folders) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    if (!String.valueOf(file.getFileName()).matches(RECORD)) {
                        all.add(
                                new Leftover(
                                        NODE,
                                        Kind.BACKUPS,
                                        false,
                                        Files.size(file) >> 20,
                                        file.toString()));
                    }
                }
            }
        }
        return all;
    }

    @Override
    public void remove(List<Leftover> chosen, Consumer<String> log)
            throws IOException, InterruptedException {
        List<Leftover> others = new ArrayList<>();
        for (Leftover one : chosen) {
            if (one.node().equals(NODE)) {
                log.accept("removing " + one.path());
                Files.delete(Path.of(one.path()));
            } else {
                others.add(one);
            }
        }
        platform.remove(others, log);
    }
}

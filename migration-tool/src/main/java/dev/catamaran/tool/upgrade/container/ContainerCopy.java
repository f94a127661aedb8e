package dev.catamaran.tool.upgrade.container;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.JavaTimeZone;
import dev.catamaran.tool.companion.RunningServer;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.upgrade.process.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;

/**
 * A private, temporary copy of what decides a container's settings: its Nacos process's command and
 * variables, and the files of its home. Files whose content does not matter are left empty.
 */
record ContainerCopy(Path root) implements AutoCloseable {

    /** Java prefers the file to the system's clock. */
    static final String SYSTEM_ZONE = "grep . /etc/timezone 2>/dev/null || date +GMT%z";

    static ContainerCopy create() throws IOException {
        return new ContainerCopy(Files.createTempDirectory("catamaran-container"));
    }

    Path home() {
        return RunningServer.below(root, Path.of(HOME));
    }

    /** Fills the copy from the container, and reads it. */
    ProcessSettings read(ContainerShell shell, Instant started)
            throws IOException, InterruptedException, Refusal {
        List<String> lines = shell.text(Resources.text("container/list-files.sh")).lines().toList();
        if (lines.size() < 2) {
            throw new IOException("the container's shell did not list its files");
        }
        Path proc = Files.createDirectory(root.resolve("proc"));
        Path directory = Path.of(lines.get(1));
        Files.createSymbolicLink(proc.resolve("cwd"), directory);
        for (String name : List.of("cmdline", "environ")) {
            shell.copy(lines.get(0) + "/" + name, proc.resolve(name));
        }
        for (String line : lines.subList(2, lines.size())) {
            add(shell, line);
        }
        ProcessSettings process = RunningServer.read(root, Path.of(HOME), proc, started);
        for (String location : ProcessSettings.locations(process.properties())) {
            Path file = directory.resolve(location).normalize();
            if (!file.startsWith(HOME) || file.toString().matches(HOME + "/(data|logs|work)/.*")) {
                throw new Refusal(
                        "the server may load %s, which is not read. Move its settings below %s/conf."
                                .formatted(file, HOME));
            }
        }
        return JavaTimeZone.withSystemZone(process, shell.text(SYSTEM_ZONE));
    }

    private void add(ContainerShell shell, String line) throws IOException, InterruptedException {
        String[] parts = line.split(" ", 2);
        // a ConfigMap's folder holds each file again, in a hidden folder that starts with two dots
        if (!line.matches("\\d{1,12} " + HOME + "/.*") || line.contains("/..")) {
            return;
        }
        Path file = RunningServer.below(root, Path.of(parts[1]));
        Files.createDirectories(file.resolveSibling(".").normalize());
        if (line.matches(".*(\\.properties|\\.xml|/" + ServerJar.PATH + ")")) {
            shell.copy(parts[1], file);
        } else {
            Files.write(file, new byte[0]);
        }
        Files.setLastModifiedTime(
                file, FileTime.from(Instant.ofEpochSecond(Long.parseLong(parts[0]))));
    }

    @Override
    public void close() throws IOException {
        HomeCopy.remove(root);
    }
}

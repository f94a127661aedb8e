package dev.catamaran.tool.upgrade.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.home.Tar;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.ZipFile;

/**
 * Reads the plugin jars that an upgrade file names.
 *
 * @param directory the folder of the upgrade file
 */
public record PluginJars(Path directory, TargetPlugins plugins) {

    public static final String CHECK = "plugin-jar";

    public List<Path> files() {
        return plugins.jars().stream().map(directory::resolve).toList();
    }

    /** What is wrong with the jars of any job. */
    public static List<Finding> check(Path directory, UpgradeFile file) {
        return file.targets().stream()
                .flatMap(named -> new PluginJars(directory, named).files().stream())
                .flatMap(jar -> check(jar).stream())
                .toList();
    }

    public static Optional<Finding> check(Path jar) {
        String fault = " is not a readable file";
        try {
            if (Files.isRegularFile(jar) && Files.isReadable(jar)) {
                new ZipFile(jar.toFile()).close();
                return Optional.empty();
            }
        } catch (IOException e) {
            fault = " is damaged, or is no jar";
        }
        return Optional.of(
                new Finding(
                        "", CHECK, jar + fault, "correct the path, or download the plugin again"));
    }

    /** Changes with the jars' names and contents; empty without jars. */
    public String stamp() throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update(plugins.paths().toString().getBytes(UTF_8));
        for (Path jar : files()) {
            checksum.update(Files.readAllBytes(jar));
        }
        return files().isEmpty() ? "" : "-" + Long.toHexString(checksum.getValue());
    }

    /** Writes a .tar.gz with each jar at its path below a home, readable by every user. */
    public void writeArchive(OutputStream out) throws IOException {
        Tar.write(
                out,
                tar -> {
                    for (int i = 0; i < files().size(); i++) {
                        tar.add(plugins.paths().get(i), files().get(i), false);
                    }
                });
    }
}

package dev.catamaran.tool.upgrade.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.companion.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;

/**
 * A private folder with what was read before the first stop.
 *
 * @param remedy what to do if a file is missing
 */
public record SavedFiles(Path folder, String remedy) {

    public void write(String name, byte[] content) throws IOException {
        Files.createDirectories(
                folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        PrivateFile.replace(folder.resolve(name), content);
    }

    public void write(String name, String text) throws IOException {
        write(name, text.getBytes(UTF_8));
    }

    public String read(String name) throws IOException {
        try {
            return Files.readString(folder.resolve(name));
        } catch (NoSuchFileException e) {
            throw new IOException(e.getFile() + " is missing. " + remedy, e);
        }
    }

    public void save(String server, ContainerSettings settings) throws IOException {
        write(server + ".container.json", settings.toJson());
        write(server + ".settings.json", settings.process().toJson());
    }

    public ContainerSettings settings(String server) throws IOException {
        return ContainerSettings.fromJson(read(server + ".container.json").getBytes(UTF_8));
    }

    /** The value of {@code CATAMARAN_SETTINGS} for a verb that acts as this server. */
    public Path processFile(String server) {
        return folder.resolve(server + ".settings.json");
    }

    public Optional<String> secretSeed(boolean create) throws IOException {
        if (create) {
            AuthSecretSeed.create(processFile("any"));
        }
        return AuthSecretSeed.read(processFile("any"));
    }

    /** A new file in the subfolder {@code backup}. */
    public static Path backup(Path parent, String name, String ending) throws IOException {
        String stamp = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
        return Files.createDirectories(parent.resolve("backup"))
                .resolve(name + "-" + stamp + ending);
    }
}

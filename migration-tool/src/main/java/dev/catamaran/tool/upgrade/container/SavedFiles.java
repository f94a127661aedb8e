package dev.catamaran.tool.upgrade.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.companion.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/**
 * A private folder with what was read before the first stop.
 *
 * @param remedy what to do if a file is missing
 */
public record SavedFiles(Path folder, String remedy) {
    static final String LOCALES = "locales.json";
    private static final String PROGRESS = "progress.json";
    private static final FileAttribute<?> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    public void write(String name, byte[] content) throws IOException {
        Files.createDirectories(folder, PRIVATE);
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

    /** Keeps a job's progress for a driver that takes over; empty removes it. */
    public void saveProgress(Optional<String> json) throws IOException {
        if (json.isPresent()) {
            write(PROGRESS, json.get());
        } else {
            Files.deleteIfExists(folder.resolve(PROGRESS));
        }
    }

    public Optional<String> readProgress() throws IOException {
        return Files.notExists(folder.resolve(PROGRESS))
                ? Optional.empty()
                : Optional.of(read(PROGRESS));
    }

    public void saveJobToken(String token) throws IOException {
        write(JobToken.FILE, token);
    }

    public Optional<String> readJobToken() throws IOException {
        return Files.notExists(folder.resolve(JobToken.FILE))
                ? Optional.empty()
                : Optional.of(read(JobToken.FILE));
    }

    public void save(String server, ContainerSettings settings) throws IOException {
        write(server + ".container.json", settings.toJson());
        write(server + ".settings.json", settings.process().toJson());
    }

    public ContainerSettings settings(String server) throws IOException {
        return ContainerSettings.fromJson(read(server + ".container.json").getBytes(UTF_8));
    }

    /** Saves a UTF-8 locale of each image, by the image's name. */
    public void saveLocales(Map<String, String> locales) throws IOException {
        write(LOCALES, JsonMapper.shared().writeValueAsBytes(locales));
    }

    /**
     * The settings with the locale of this image. Jobs of earlier releases know only the target's.
     */
    public ContainerSettings forImage(ContainerSettings settings, String image) throws IOException {
        String locale =
                Files.notExists(folder.resolve(LOCALES))
                        ? ""
                        : DockerEngine.json(read(LOCALES)).path(image).asString("");
        return locale.isEmpty() ? settings : settings.withLocale(locale);
    }

    /** The value of {@code CATAMARAN_SETTINGS} for a verb that acts as this server. */
    public Path processFile(String server) {
        return folder.resolve(server + ".settings.json");
    }

    public Optional<String> secretSeed(boolean create, Set<String> accepted) throws IOException {
        if (create) {
            AuthSecretSeed.create(processFile("any"), accepted);
        }
        return AuthSecretSeed.read(processFile("any"));
    }

    /** A new file in the subfolder {@code backup}. */
    public static Path backup(Path parent, String name, String ending) throws IOException {
        String stamp = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
        return Files.createDirectories(parent.resolve("backup"), PRIVATE)
                .resolve(name + "-" + stamp + ending);
    }
}

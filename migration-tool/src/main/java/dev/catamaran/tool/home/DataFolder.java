package dev.catamaran.tool.home;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.home.UpgradeFlag;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the data of a home lies.
 *
 * @param path the folder with {@code naming} or {@code protocol} in it
 */
record DataFolder(Path path) {

    /** A file of settings that servers write has some lines. */
    private static final long MAX_SETTINGS_BYTES = 1 << 20;

    DataFolder {
        requireNonNull(path, "path is null");
    }

    /**
     * The data of a home: its folder {@code data}, or the folder itself if that is one, as 0.8
     * wrote it and as backups hold it.
     */
    static Optional<DataFolder> of(Path home) {
        return Stream.of(home.resolve("data"), home)
                .filter(
                        data ->
                                Files.isDirectory(data.resolve("naming"))
                                        || Files.isDirectory(data.resolve(GroupFolder.RAFT)))
                .findFirst()
                .map(DataFolder::new);
    }

    /** Where 1.x servers keep their records. */
    Path naming() {
        return path.resolve("naming");
    }

    Path raft() {
        return path.resolve(GroupFolder.RAFT);
    }

    boolean hasEmbeddedDatabase() {
        return Files.isDirectory(path.resolve("derby-data"));
    }

    /** Whether a member of ours has run here; this tool alone leaves no such mark. */
    boolean isOurs() {
        return Files.isRegularFile(path.resolve(HomeLayout.OWN).resolve("home.json"));
    }

    /**
     * What {@code upgrade.state} says.
     *
     * @throws IOException if it is there and cannot be read
     */
    UpgradeFlag upgradeFlag() throws IOException {
        Path file = path.resolve("upgrade.state");
        return Files.exists(file) ? UpgradeFlag.of(bytes(file)) : UpgradeFlag.ABSENT;
    }

    /**
     * Term of the 1.x raft; 0 if it never had one.
     *
     * @throws IOException if it is there and cannot be read
     */
    long legacyTerm() throws IOException {
        return setting(naming().resolve("meta.properties"), "term")
                .filter(term -> term.matches("\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    private static Optional<String> setting(Path file, String key) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(NacosProperties.parse(bytes(file)).get(key));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is no properties file", e);
        }
    }

    private static byte[] bytes(Path file) throws IOException {
        if (Files.size(file) > MAX_SETTINGS_BYTES) {
            throw new IOException(file + " is too large to be a server's");
        }
        return Files.readAllBytes(file);
    }
}

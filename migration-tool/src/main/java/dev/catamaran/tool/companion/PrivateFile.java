package dev.catamaran.tool.companion;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.home.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes files that hold secrets. */
public final class PrivateFile {

    private PrivateFile() {}

    /** Replaces a file at once with one that only its owner can read. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path folder = requireNonNull(file.toAbsolutePath().getParent());
        // a temporary file is created with mode 600, so the secrets are never readable by others
        Path temporary = Files.createTempFile(folder, "settings", ".catamaran-tmp");
        DurableFiles.replace(file, temporary, () -> DurableFiles.write(temporary, content));
    }
}

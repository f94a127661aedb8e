package dev.catamaran.tool.upgrade.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.tool.companion.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** Keeps the driver's folders out of Git, since they often lie in the operator's checkout. */
public final class GitIgnore {
    private static final String HEAD =
            "# catamaran upgrade writes the lines from here on. This folder holds secrets and"
                    + " backups.\n";

    private GitIgnore() {}

    /**
     * Has Git ignore everything in a folder. A missing one is created for its owner alone.
     *
     * @param rules further lines of the {@code .gitignore}
     */
    public static void protect(Path folder, List<String> rules) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder.resolveSibling(".").normalize());
            Files.createDirectory(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        Path file = folder.resolve(".gitignore");
        String old = Files.notExists(file) ? "" : Files.readString(file, ISO_8859_1);
        StringBuilder text =
                new StringBuilder(
                        old.contains(HEAD)
                                ? old.substring(0, old.indexOf(HEAD))
                                : old.isEmpty() ? "" : old + "\n");
        text.append(HEAD).append("*\n");
        rules.forEach(rule -> text.append(rule).append('\n'));
        if (!old.contentEquals(text)) {
            PrivateFile.replace(file, text.toString().getBytes(ISO_8859_1));
            // Git skips a file that it cannot read, as after a run with sudo
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
    }

    /**
     * Whether a file is in a checkout, and tracked or not ignored. False without the program git.
     */
    public static boolean wouldTake(Path file) throws IOException, InterruptedException {
        String script = "! command -v git || git check-ignore -q -- \"$0\"";
        return new ProcessBuilder("sh", "-c", script, String.valueOf(file.getFileName()))
                        .directory(file.toAbsolutePath().resolveSibling(".").toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 1;
    }
}

package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.companion.PrivateFile;
import dev.catamaran.tool.upgrade.process.GitIgnore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder on the operator's machine that gets the report and the final files from Kubernetes.
 */
public record ResultsFolder(Path root) {
    private static final String GIT = "final/git";
    private static final String MANIFEST = "final/manifest.yaml";

    /** Where release 0.6.0 put the manifest, which has the operator's own secrets. */
    private static final String EARLIER_MANIFEST = GIT + "/manifest.yaml";

    /** A secret as a plain variable, as that release copied it, or in a copy of a probe. */
    private static final Pattern SECRET =
            Pattern.compile(
                    "name: PRIVATE_\\w+\\s+value:"
                            + " (?!['\"]?\\$\\()|(?i:(accessToken|password)=(?!\\$)|name:"
                            + " (Authorization|accessToken)\\s)");

    /** Lets Git take only the files in {@code final/git} that hold no secret. */
    public void protect(Consumer<String> log) throws IOException {
        List<String> rules =
                new ArrayList<>(
                        List.of(
                                "!/final/",
                                "!/" + GIT + "/",
                                "!/" + GIT + "/**",
                                "/" + EARLIER_MANIFEST));
        if (Files.isDirectory(root.resolve(GIT))) {
            try (Stream<Path> files = Files.walk(root.resolve(GIT))) {
                for (Path file :
                        files.filter(one -> one.endsWith("kustomization.yaml")).sorted().toList()) {
                    if (SECRET.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .find()) {
                        rules.add("/" + root.relativize(file));
                        log.accept(
                                file
                                        + " holds a secret, so Git ignores it. Move that value into"
                                        + " a Secret before you commit the file");
                    }
                }
            }
        }
        GitIgnore.protect(root, rules);
    }

    /** Saves a file of the driver's claim under the same relative path, and returns its place. */
    public Path save(String path, String text) throws IOException {
        Path copy = root.resolve(path);
        Files.createDirectories(copy.resolveSibling(".").normalize());
        PrivateFile.replace(copy, text.getBytes(StandardCharsets.UTF_8));
        if (path.endsWith(".sh")) {
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
        }
        return copy;
    }

    /** That manifest would start an earlier release, once a later job has written its own. */
    public void removeOutdatedManifest() throws IOException {
        if (Files.exists(root.resolve(MANIFEST))) {
            Files.deleteIfExists(root.resolve(EARLIER_MANIFEST));
        }
    }
}

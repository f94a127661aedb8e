package dev.catamaran.tool.upgrade;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** An operator's checkout, with the real git. */
public record Git(Path root) {

    /** Skips the test without git, unless {@code require.programs} is set. */
    public static Git init(Path root) throws IOException, InterruptedException {
        Git git = new Git(root);
        assumeTrue(
                Boolean.getBoolean("require.programs")
                        || !git.shell("command -v git || true").isBlank(),
                "needs git");
        git.shell("git init -q");
        return git;
    }

    public String shell(String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(root.toFile());
        return CommandProcess.capture(shell, CommandProcess.Input.NONE, Duration.ofMinutes(1))
                .outOrFail("");
    }

    public Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }

    /** The files that {@code git add .} would take. */
    public List<String> untracked() throws IOException, InterruptedException {
        return shell("git ls-files --others --exclude-standard").lines().toList();
    }
}

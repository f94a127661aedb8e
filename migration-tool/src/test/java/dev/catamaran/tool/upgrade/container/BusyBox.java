package dev.catamaran.tool.upgrade.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A container that has only BusyBox, as Nacos's images from 2.4.0 on, inside a temporary folder.
 */
public record BusyBox(Path root) implements ContainerShell {
    /** Skips the test without BusyBox, unless {@code require.programs} is set. */
    public static BusyBox in(Path root) throws IOException, InterruptedException {
        Optional<Path> program =
                Stream.of(System.getenv("PATH").split(":"))
                        .map(folder -> Path.of(folder, "busybox"))
                        .filter(Files::isExecutable)
                        .findFirst();
        assumeTrue(program.isPresent() || Boolean.getBoolean("require.programs"), "no busybox");
        assertThat(program).as("busybox on the PATH").isPresent();
        Path bin = Files.createDirectories(root.resolve("bin"));
        // hard links to a copy, since JUnit warns of each symbolic link that leaves its folder
        ProcessBuilder install =
                new ProcessBuilder(
                        "sh",
                        "-c",
                        "cp \"$0\" ../busybox && \"$PWD/../busybox\" --install .",
                        program.orElseThrow().toString());
        assertThat(install.directory(bin.toFile()).start().waitFor()).isZero();
        Files.createDirectories(root.resolve("nacos/data"));
        Files.createDirectories(root.resolve("nacos/conf"));
        return new BusyBox(root);
    }

    /** A shell with these arguments, which starts in the home. */
    public ProcessBuilder sh(String... arguments) {
        ProcessBuilder shell =
                new ProcessBuilder(DockerEngine.join(List.of(root + "/bin/sh"), arguments));
        shell.environment().clear();
        shell.environment().put("PATH", root + "/local:" + root + "/bin");
        return shell.directory(root.resolve("nacos").toFile());
    }

    @Override
    public void run(String script, OutputStream out) throws IOException, InterruptedException {
        Path errors = root.resolve("errors");
        Process shell =
                sh(
                                "-c",
                                script.replace(HOME, root + "/nacos")
                                        .replace("/proc/[0-9]*", root + "/proc/[0-9]*"))
                        .redirectError(errors.toFile())
                        .start();
        shell.getOutputStream().close();
        shell.getInputStream().transferTo(out);
        if (shell.waitFor() != 0) {
            throw new IOException(Files.readString(errors));
        }
    }

    /** Runs a script that packs the data, and truncates a file while the full pipe blocks tar. */
    public void packShrinkingFile(String script) throws IOException, InterruptedException {
        text("head -c 4000000 /dev/urandom >data/log");
        run(
                script,
                new OutputStream() {
                    private int count;

                    @Override
                    public void write(int value) throws IOException {
                        if (++count == 100_000) {
                            Files.write(root.resolve("nacos/data/log"), new byte[0]);
                        }
                    }
                });
    }
}

package dev.catamaran.it.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A verb of {@code catamaran bridge}, in a 256 MB heap. */
final class BridgeProcess implements AutoCloseable {

    private final Process process;
    private final Path output;

    BridgeProcess(Path folder, String verb, String older, String newer, String... more)
            throws IOException {
        List<String> command =
                new ArrayList<>(
                        Distribution.here().tool("bridge", verb, "--old", older, "--new", newer));
        command.add(1, "-Xmx256m");
        command.addAll(List.of(more));
        output = Files.createTempFile(folder, verb, ".log");
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
    }

    Process process() {
        return process;
    }

    String output() throws IOException {
        return new String(Files.readAllBytes(output), UTF_8);
    }

    List<String> linesWith(String text) throws IOException {
        return output().lines().filter(line -> line.contains(text)).toList();
    }

    void awaitLine(String text) {
        Registry.eventually("the bridge to say " + text)
                .untilAsserted(() -> assertThat(output()).contains(text));
    }

    /** Waits for the end, checks the exit code, and returns the output. */
    String ends(int code) throws IOException, InterruptedException {
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).as(output()).isTrue();
            assertThat(process.exitValue()).as(output()).isEqualTo(code);
            return output();
        } finally {
            kill();
        }
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() throws IOException {
        kill();
        System.err.println(output());
        assertThat(output()).doesNotContain("internal error", "OutOfMemoryError");
    }
}

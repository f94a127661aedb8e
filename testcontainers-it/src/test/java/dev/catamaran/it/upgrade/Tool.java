package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One run of the command line, whose output is kept in a file. */
record Tool(Process process, Path out, Path err) implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(30);

    static Tool start(Path folder, Map<String, String> environment, String... arguments)
            throws IOException {
        Path out = Files.createTempFile(folder, arguments[0] + "-", ".out");
        Path err = Path.of(out.toString().replaceAll("out$", "err"));
        ProcessBuilder builder =
                new ProcessBuilder(Distribution.here().tool(arguments))
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile());
        builder.environment().put("XDG_DATA_HOME", folder.toAbsolutePath().toString());
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        return new Tool(process, out, err);
    }

    int awaitExit() {
        await("the tool to end").atMost(LIMIT).until(() -> !process.isAlive());
        return process.exitValue();
    }

    Tool endsWith(int exitCode) {
        assertThat(awaitExit()).as(this::text).isEqualTo(exitCode);
        return this;
    }

    /** Waits until it has printed this, and fails if it ends first. */
    void awaitText(String wanted) {
        await(wanted).atMost(LIMIT).until(() -> !process.isAlive() || text().contains(wanted));
        assertThat(text()).contains(wanted);
    }

    /** Its messages, and then its result. */
    String text() {
        try {
            return Files.readString(err) + Files.readString(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonNode json() {
        return JsonMapper.shared().readTree(out);
    }

    /** Ends it as {@code kill -9} does, which leaves a command that it runs alone. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

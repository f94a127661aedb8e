package dev.catamaran.it.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** The exit code of a command, and both of its output streams. */
record Output(int exit, String text) {

    static Output of(String... command) throws IOException, InterruptedException {
        return of(new ProcessBuilder(command));
    }

    static Output of(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Output(process.waitFor(), text);
    }

    String succeeded() {
        assertThat(exit).as(text).isZero();
        return text;
    }

    String failed() {
        assertThat(exit).as(text).isEqualTo(1);
        return text;
    }
}

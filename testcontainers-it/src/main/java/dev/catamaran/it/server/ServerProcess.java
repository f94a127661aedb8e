package dev.catamaran.it.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A running server. Its standard input stays open as long as this JVM lives; see the launcher. */
final class ServerProcess implements RunningServer {

    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    private final Process process;

    private ServerProcess(Process process) {
        this.process = process;
    }

    static ServerProcess start(
            List<String> command, Map<String, String> environment, Path home, Path console)
            throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(console.toFile()));
        // a member refuses variables of Catamaran that it does not know, such as the harness's own
        builder.environment().keySet().removeIf(name -> name.startsWith("CATAMARAN_IT_"));
        builder.environment().putAll(environment);
        return new ServerProcess(builder.start());
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public boolean stop(Duration limit) {
        process.destroy();
        return awaitEnd(limit);
    }

    @Override
    public void kill() {
        process.destroyForcibly();
        awaitEnd(KILL_LIMIT);
    }

    @Override
    public void pause() throws IOException {
        ProcessFaults.signal("STOP", pid());
    }

    @Override
    public void resume() throws IOException {
        ProcessFaults.signal("CONT", pid());
    }

    /** Whether it ends within this time. */
    boolean awaitEnd(Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

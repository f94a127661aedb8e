package dev.catamaran.tool.rehearse.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The processes of a rehearsal, one for each name. They end when it is closed. */
final class Processes implements AutoCloseable {

    private static final int STOP_SECONDS = 60;

    /** Any other variable could give Spring a production database or member list. */
    private static final Set<String> INHERITED = Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE");

    private final Map<String, Process> running = new HashMap<>();

    /** Starts a process in a folder; what it prints goes to {@code logs/console.log} there. */
    Process start(String name, List<String> command, Path folder) throws IOException {
        Path console = Files.createDirectories(folder.resolve("logs")).resolve("console.log");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(console.toFile()));
        builder.environment().keySet().retainAll(INHERITED);
        Process process = builder.start();
        running.put(name, process);
        process.getOutputStream().close();
        return process;
    }

    /** Sends SIGTERM, and kills the process if it does not end. */
    void stop(String name) throws InterruptedException {
        Process process = running.get(name);
        if (process != null) {
            process.destroy();
            process.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
            process.destroyForcibly().waitFor();
            running.remove(name);
        }
    }

    /** The names of those that have ended without being stopped. */
    List<String> ended() {
        return running.entrySet().stream()
                .filter(entry -> !entry.getValue().isAlive())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public void close() {
        running.values().forEach(Process::destroyForcibly);
        running.values().forEach(process -> process.onExit().join());
    }
}

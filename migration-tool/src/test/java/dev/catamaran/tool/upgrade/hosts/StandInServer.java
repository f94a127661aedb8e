package dev.catamaran.tool.upgrade.hosts;

import static org.awaitility.Awaitility.await;

import dev.catamaran.tool.upgrade.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An idle process with the command line of a server.
 *
 * @param address the one that its settings or arguments name
 * @param unit the unit that has started it, or empty
 */
record StandInServer(
        ProcessHandle process, String address, String release, Path home, String unit) {

    record Folder(Path path) implements Setup.Data {
        @Override
        public String read(String file) throws IOException {
            return Files.exists(path.resolve(file)) ? Files.readString(path.resolve(file)) : "";
        }

        @Override
        public void write(String file, String text) throws IOException {
            Files.createDirectories(path.resolve(file).getParent());
            Files.writeString(path.resolve(file), text);
        }
    }

    long pid() {
        return process.pid();
    }

    Folder data() {
        return new Folder(home.resolve("data"));
    }

    /** Java takes a process for alive until its parent has reaped it. */
    boolean runs() {
        return process.isAlive() && Files.exists(Path.of("/proc/" + pid() + "/root"));
    }

    void kill() {
        process.destroyForcibly();
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> !runs());
    }
}

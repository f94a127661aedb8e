package dev.catamaran.tool.upgrade.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets this process's ssh calls to a host share one connection. The driver calls a starting
 * server's host every few seconds, and some calls lie in the time in which writes fail.
 */
final class SshMultiplexing {
    private static final Map<String, List<String>> OPTIONS = new ConcurrentHashMap<>();

    private SshMultiplexing() {}

    /** The options for ssh; none if there is no place for its socket. */
    static List<String> options(String destination) {
        return OPTIONS.computeIfAbsent(destination, key -> newSocket());
    }

    /** A path for a socket, in a temporary folder that only its owner can enter. */
    static Path privateSocket() throws IOException {
        Path folder = Files.createTempDirectory("catamaran-ssh");
        Path socket = folder.resolve("s");
        folder.toFile().deleteOnExit();
        socket.toFile().deleteOnExit();
        return socket;
    }

    private static List<String> newSocket() {
        try {
            Path socket = privateSocket();
            String path = "ControlPath=" + socket;
            // a socket's path is limited to about 100 bytes, and ssh appends 17
            return socket.toString().matches("[\\w/.-]{1,80}")
                    ? List.of("-o", "ControlMaster=auto", "-o", "ControlPersist=30", "-o", path)
                    : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }
}

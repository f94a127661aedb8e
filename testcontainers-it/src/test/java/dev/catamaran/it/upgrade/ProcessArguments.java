package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Reads the arguments of processes, and remembers the secrets that stood in them. */
final class ProcessArguments {

    private final Map<String, String> secrets;
    private final Set<String> leaks = new ConcurrentSkipListSet<>();

    /** The secrets are given by name. */
    ProcessArguments(Map<String, String> secrets) {
        this.secrets = secrets;
    }

    String read(ProcessHandle process) {
        String arguments;
        try {
            arguments = Files.readString(Path.of("/proc/" + process.pid(), "cmdline"), ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
        secrets.forEach(
                (name, secret) -> {
                    if (arguments.contains(secret)) {
                        leaks.add(name + " in the arguments of " + arguments.split("\0", 2)[0]);
                    }
                });
        return arguments;
    }

    List<String> leaks() {
        return List.copyOf(leaks);
    }
}

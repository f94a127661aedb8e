package dev.catamaran.it.server;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Faults of one process of this machine, whoever has started it; nothing else is touched. */
public final class ProcessFaults {

    private ProcessFaults() {}

    /** Sends a signal by its short name. */
    public static void signal(String name, long pid) throws IOException {
        // the shell's own kill: small machines have no other
        Commands.run("sh", "-c", "kill -" + name + " " + pid);
    }

    /**
     * From now on it and its children can write to no file.
     *
     * @throws FaultUnsupported without {@code prlimit} or the right to use it on this process
     */
    public static void fillDisk(long pid) throws IOException {
        if (ProcessHandle.of(pid).isEmpty()) {
            throw new IOException("process " + pid + " has ended");
        }
        try {
            Commands.run("prlimit", "--pid=" + pid, "--fsize");
        } catch (IOException e) {
            throw FaultUnsupported.announce("full disk", "it takes prlimit: " + e.getMessage());
        }
        limitFiles(pid, "0");
    }

    /** From now on they can again. */
    public static void freeDisk(long pid) throws IOException {
        limitFiles(pid, "unlimited");
    }

    private static void limitFiles(long pid, String bytes) throws IOException {
        // in an image the server may be the child of a start script
        List<Long> all = new ArrayList<>(List.of(pid));
        ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::descendants)
                .forEach(child -> all.add(child.pid()));
        for (long one : all) {
            Commands.run("prlimit", "--pid=" + one, "--fsize=" + bytes + ":");
        }
    }
}

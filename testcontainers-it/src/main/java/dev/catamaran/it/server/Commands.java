package dev.catamaran.it.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs installed commands to their end. */
final class Commands {

    /** Pulling an image is the longest. */
    private static final long LIMIT_SECONDS = 600;

    private Commands() {}

    /**
     * Runs {@code docker}.
     *
     * @return what it printed, without the white space round it
     * @throws IOException if it failed or took too long; the message has what it said
     */
    static String docker(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(arguments));
        return run(command);
    }

    static String run(String... command) throws IOException {
        return run(List.of(command));
    }

    /** The command that runs another in the network namespace of a process. */
    static List<String> inNetworkOf(long pid, List<String> command) {
        List<String> all = new ArrayList<>(List.of("nsenter", "--net", "--target=" + pid));
        all.addAll(command);
        return all;
    }

    /** Runs a command, whose words have blanks between, in the network namespace of a process. */
    static void runInNetworkOf(long pid, String command) throws IOException {
        run(inNetworkOf(pid, List.of(command.split(" ", -1))));
    }

    static String run(List<String> command) throws IOException {
        Path output = Files.createTempFile("command", ".log");
        try {
            Process process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            boolean ended = process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
            process.destroyForcibly();
            String said = Files.readString(output, StandardCharsets.UTF_8).trim();
            if (!ended || process.exitValue() != 0) {
                String what = String.join(" ", command.subList(0, Math.min(3, command.size())));
                throw new IOException(what + (ended ? " failed: " : " took too long: ") + said);
            }
            return said;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + command.get(0) + " ran", e);
        } finally {
            Files.deleteIfExists(output);
        }
    }
}

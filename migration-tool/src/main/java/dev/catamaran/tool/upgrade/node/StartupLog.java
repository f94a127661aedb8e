package dev.catamaran.tool.upgrade.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads from a Nacos server's logs why it did not start, without showing secrets. */
final class StartupLog {

    /** What {@code startup.sh} itself prints. */
    static final String SCRIPT_OUTPUT = "startup.sh.out";

    private static final int TAIL_LINES = 20;
    private static final int TAIL_BYTES = 1 << 20;
    private static final int MAX_LINE = 400;

    private final Path logs;
    private final List<String> secrets;

    StartupLog(Path logs, List<String> secrets) {
        this.logs = logs;
        // longest first, since one secret may contain another
        this.secrets =
                secrets.stream()
                        .filter(secret -> !secret.isBlank())
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
    }

    /** Whether the start has failed; threads may keep the JVM alive after that. */
    boolean reportsFailure() throws IOException {
        return StartupProgress.hasFailed(String.join("\n", console()));
    }

    boolean awaitsConsole() throws IOException {
        return StartupProgress.awaitsConsole(String.join("\n", console()));
    }

    /**
     * The innermost exception, or else the last output; empty without either. The database's own
     * error comes first: Nacos hides it later.
     */
    String rootCause() throws IOException {
        List<String> all = new ArrayList<>(lines("nacos.log"));
        all.addAll(console());
        Optional<String> cause =
                last(all, "(Caused by: )?(java\\.sql|com\\.mysql)\\.\\S+: .*")
                        .or(() -> last(all, "Caused by: .*"));
        return cause.orElse(String.join(" ", lastOf(output(), 3))).replaceFirst("^Caused by: ", "");
    }

    private static Optional<String> last(List<String> lines, String pattern) {
        return lines.stream().filter(line -> line.matches(pattern)).reduce((a, b) -> b);
    }

    /** The end of the server's output, without stack frames. */
    List<String> tail() throws IOException {
        return lastOf(output(), TAIL_LINES).stream()
                .map(this::redacted)
                .map(line -> line.length() > MAX_LINE ? line.substring(0, MAX_LINE) + "..." : line)
                .toList();
    }

    private List<String> output() throws IOException {
        List<String> console = console();
        List<String> lines = console.isEmpty() ? lines(SCRIPT_OUTPUT) : console;
        String noise = "\\s*|\\s+(at |\\.\\.\\. ).*|.* Nacos .*is starting\\.+";
        return lines.stream()
                .filter(line -> !line.matches(noise))
                // the banner, whose lines begin with drawing characters
                .filter(line -> !line.matches("\\s*[,:;|'].*"))
                // the script echoes the JVM's command line
                .filter(line -> !line.contains("-Dnacos.home="))
                .toList();
    }

    /** Nacos 3.x has renamed the file. */
    private List<String> console() throws IOException {
        return lines(Files.exists(logs.resolve("startup.log")) ? "startup.log" : "start.out");
    }

    private static List<String> lastOf(List<String> lines, int count) {
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    String redacted(String text) {
        String shown = text.replaceAll("(?i)(password\\d?=|accessToken=)[^&\\s]+", "$1***");
        for (String secret : secrets) {
            shown = shown.replace(secret, "***");
        }
        return shown;
    }

    private List<String> lines(String name) throws IOException {
        Path file = logs.resolve(name);
        if (!Files.exists(file)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - TAIL_BYTES));
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }
}

package dev.catamaran.tool.upgrade.callers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.live.Parallel;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The recent calls in the servers' access logs, without those of peers, browsers and Catamaran.
 *
 * @param gaps for each node whose log tells little or nothing, the reason
 */
public record AccessLog(List<LoggedCall> calls, List<String> gaps) {
    public static final AccessLog NONE = new AccessLog(List.of(), List.of());

    private static final Duration MAX_AGE = Duration.ofDays(7);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.US);

    /** Runs {@code access-log.sh} on a node, and returns its output. */
    public interface Source {
        String reduce(String address) throws IOException, InterruptedException;
    }

    /** Reads these nodes, and logs how long that took. A node that cannot be read becomes a gap. */
    public static AccessLog read(
            List<String> nodes, Source source, LongSupplier clockMs, Consumer<String> log)
            throws InterruptedException {
        long beganMs = clockMs.getAsLong();
        Instant oldest = Instant.ofEpochMilli(beganMs).minus(MAX_AGE);
        List<AccessLog> logs;
        try {
            logs = Parallel.map(nodes, nodes.size(), node -> readNode(node, source, oldest));
        } catch (IOException interrupted) {
            Thread.interrupted();
            throw new InterruptedException(interrupted.getMessage());
        }
        List<LoggedCall> calls = logs.stream().flatMap(one -> one.calls.stream()).toList();
        log.accept(
                "  read the access logs in %d ms: %d calls kept"
                        .formatted(clockMs.getAsLong() - beganMs, calls.size()));
        return new AccessLog(calls, logs.stream().flatMap(one -> one.gaps.stream()).toList());
    }

    private static AccessLog readNode(String node, Source source, Instant oldest)
            throws InterruptedException {
        List<String> lines;
        try {
            lines = source.reduce(node).lines().toList();
        } catch (IOException e) {
            String gap = "the access log of " + node + " cannot be read: " + e.getMessage();
            return new AccessLog(List.of(), List.of(gap));
        }
        List<LoggedCall> calls =
                lines.stream()
                        .flatMap(AccessLog::parseCall)
                        .filter(call -> call.lastSeen().filter(oldest::isAfter).isEmpty())
                        .toList();
        String end = lines.stream().filter(line -> line.startsWith("end\t")).findFirst().orElse("");
        return new AccessLog(calls, gap(node, end).stream().toList());
    }

    private static Optional<String> gap(String node, String end) {
        if (end.isEmpty()) {
            return Optional.of("no access log was found at " + node);
        }
        if (end.startsWith("end\t0\t")) {
            return Optional.of("the access log of " + node + " is empty or has an unknown pattern");
        }
        String gap =
                "the access log of " + node + " has no user agents, so only the SDKs' routes count";
        return end.endsWith("\t0") ? Optional.of(gap) : Optional.empty();
    }

    /** Skips any other line, such as a login banner. */
    private static Stream<LoggedCall> parseCall(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != 9 || !fields[0].equals("call")) {
            return Stream.empty();
        }
        try {
            Map<String, String> parameters = new TreeMap<>();
            for (String pair : fields[3].split("&", -1)) {
                String[] parts = pair.split("=", 2);
                if (parts.length == 2) {
                    // a caller's control characters must not reach the operator's terminal
                    parameters.putIfAbsent(
                            parts[0],
                            URLDecoder.decode(parts[1], UTF_8).replaceAll("\\p{Cc}", "?"));
                }
            }
            long count = Long.parseLong(fields[8]);
            int status = Integer.parseInt(fields[4]);
            Optional<Instant> time =
                    fields[6].isEmpty()
                            ? Optional.empty()
                            : Optional.of(TIME.parse(fields[6], Instant::from));
            String method = fields[1];
            String path = fields[2];
            String agent = fields[5];
            List<LoggedCall> calls = new ArrayList<>();
            for (String ip : fields[7].strip().split(" ", -1)) {
                calls.add(new LoggedCall(method, path, parameters, status, ip, agent, time, count));
            }
            return calls.stream();
        } catch (IllegalArgumentException | DateTimeParseException broken) {
            return Stream.empty();
        }
    }

    /** One note for all gaps, or none. */
    public List<String> notes() {
        return gaps.isEmpty()
                ? List.of()
                : List.of(
                        "Callers: scripts and other HTTP callers may be missed, because "
                                + String.join("; ", gaps)
                                + ". The check needs server.tomcat.accesslog.enabled=true, and a"
                                + " pattern with %h %t \"%r\" %s %{User-Agent}i.");
    }
}

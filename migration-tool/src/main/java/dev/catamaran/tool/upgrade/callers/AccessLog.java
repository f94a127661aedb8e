package dev.catamaran.tool.upgrade.callers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recent calls in the servers' access logs, without those of peers, browsers and Catamaran.
 *
 * @param gaps why some nodes' logs tell little or nothing, and the remedy
 * @param covered how far back the logs of all nodes reach; zero if that is unknown
 */
public record AccessLog(List<LoggedCall> calls, List<String> gaps, Duration covered) {
    public static final AccessLog NONE = new AccessLog(List.of(), List.of(), Duration.ZERO);

    private static final Duration MAX_AGE = Duration.ofDays(7);

    /** Includes the nightly jobs, and the deployments of a working day even after a weekend. */
    private static final Duration ENOUGH = Duration.ofDays(3);

    /** Longer than any pause between the polls of a running SDK of 1.x. */
    private static final Duration SDK_SILENCE = Duration.ofMinutes(2);

    private static final String SINCE = "since\t";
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
        Instant now = Instant.ofEpochMilli(beganMs);
        List<AccessLog> logs;
        try {
            logs = Parallel.map(nodes, nodes.size(), node -> readNode(node, source, now));
        } catch (IOException interrupted) {
            Thread.interrupted();
            throw new InterruptedException(interrupted.getMessage());
        }
        List<LoggedCall> calls = logs.stream().flatMap(one -> one.calls.stream()).toList();
        log.accept(
                "  read the access logs in %d ms; distinct calls: %d"
                        .formatted(clockMs.getAsLong() - beganMs, calls.size()));
        Map<String, List<String>> nodesByGap = new LinkedHashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            for (String gap : logs.get(i).gaps) {
                nodesByGap.computeIfAbsent(gap, first -> new ArrayList<>()).add(nodes.get(i));
            }
        }
        List<String> gaps = new ArrayList<>();
        nodesByGap.forEach(
                (gap, at) ->
                        gaps.add(
                                at.size() > 1 && at.equals(nodes)
                                        ? "at every server, " + gap
                                        : "at %s, %s".formatted(String.join(", ", at), gap)));
        return new AccessLog(
                calls,
                gaps,
                logs.stream()
                        .map(AccessLog::covered)
                        .min(Duration::compareTo)
                        .orElse(Duration.ZERO));
    }

    private static AccessLog readNode(String node, Source source, Instant now)
            throws InterruptedException {
        List<String> lines;
        try {
            lines = source.reduce(node).lines().toList();
        } catch (IOException e) {
            String gap = "the access log cannot be read (" + e.getMessage() + ")";
            return new AccessLog(List.of(), List.of(gap), Duration.ZERO);
        }
        List<LoggedCall> calls =
                lines.stream()
                        .flatMap(AccessLog::parseCall)
                        .filter(
                                call ->
                                        call.lastSeen()
                                                .filter(now.minus(MAX_AGE)::isAfter)
                                                .isEmpty())
                        .toList();
        String end =
                lines.stream()
                        .filter(line -> line.matches("(end|none)\t.*"))
                        .findFirst()
                        .orElse("");
        return new AccessLog(calls, gap(end).stream().toList(), covered(lines, now));
    }

    private static Duration covered(List<String> lines, Instant now) {
        try {
            return lines.stream()
                    .filter(line -> line.startsWith(SINCE))
                    .map(line -> TIME.parse(line.substring(SINCE.length()), Instant::from))
                    .filter(now::isAfter)
                    .map(since -> Duration.between(since, now))
                    .findFirst()
                    .orElse(Duration.ZERO);
        } catch (DateTimeParseException withoutTimes) {
            return Duration.ZERO;
        }
    }

    /** Why a script that calls only now and then may be missing from these calls. */
    public Optional<String> whyScriptsMayBeMissing() {
        if (!gaps.isEmpty()) {
            return Optional.of(String.join("; ", gaps));
        }
        return covered.compareTo(ENOUGH) >= 0
                ? Optional.empty()
                : Optional.of(
                        "the access log of a server shows only the last %d h %d min, and %d days are needed"
                                .formatted(
                                        covered.toHours(),
                                        covered.toMinutesPart(),
                                        ENOUGH.toDays()));
    }

    /**
     * The callers in the output of {@code access-log.sh} that were served without a visible token.
     */
    public static List<String> callersWithoutToken(String output) {
        return output.lines()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields.length == 3 && fields[0].equals("tokenless"))
                .map(
                        fields ->
                                fields[2].isEmpty()
                                        ? fields[1]
                                        : "%s (%s)".formatted(fields[1], fields[2]))
                .toList();
    }

    /** Why a node's log tells little or nothing, and how to change that. */
    private static Optional<String> gap(String end) {
        String pattern = " (set server.tomcat.accesslog.pattern to %h %t \"%r\" %s %{User-Agent}i)";
        if (end.equals("none\tcontainer")) {
            return Optional.of(
                    "the container writes no access log (set TOMCAT_ACCESSLOG_ENABLED=true)");
        } else if (end.equals("none\troot")) {
            return Optional.of(
                    "the server has no access log open, and was started in /, where it may be"
                        + " unable to create one (set server.tomcat.basedir to a writable folder)");
        } else if (!end.startsWith("end")) {
            return Optional.of(
                    "no access log was found (set server.tomcat.accesslog.enabled=true)");
        } else if (end.startsWith("end\t0\t")) {
            return Optional.of("the access log is empty or has an unknown pattern" + pattern);
        }
        return Optional.of(
                        "the access log has no user agents, so only the SDKs' routes count"
                                + pattern)
                .filter(gap -> end.endsWith("\t0"));
    }

    /**
     * The calls of 1.x SDKs that have been updated since: they have stopped, and only gRPC clients
     * are connected from their address. A member has passed their config calls on from one of the
     * servers' addresses.
     */
    public List<LoggedCall> ofUpdatedSdks(
            List<Client> connected, List<String> servers, Instant now) {
        Set<String> updated = new HashSet<>();
        connected.stream().filter(Client::grpc).forEach(one -> updated.add(one.address()));
        connected.stream().filter(one -> !one.grpc()).forEach(one -> updated.remove(one.address()));
        updated.retainAll(
                calls.stream()
                        .filter(LoggedCall::isOfOldSdk)
                        .map(LoggedCall::address)
                        .collect(Collectors.toSet()));
        List<LoggedCall> ended =
                calls.stream()
                        .filter(call -> call.isOfOldSdk() || call.mayBeOfOldConfigClient())
                        .filter(
                                call ->
                                        call.lastSeen()
                                                .filter(now.minus(SDK_SILENCE)::isAfter)
                                                .isPresent())
                        .toList();
        Set<String> agents =
                ended.stream()
                        .filter(call -> updated.contains(call.address()))
                        .map(LoggedCall::userAgent)
                        .collect(Collectors.toSet());
        return ended.stream()
                .filter(
                        call ->
                                updated.contains(call.address())
                                        || (agents.contains(call.userAgent())
                                                && call.client().runsBeside(servers)))
                .toList();
    }

    /** Nacos lists the address that a client reports, and a client anywhere may report loopback. */
    public boolean confirmsAddressOf(Client client) {
        return !client.address().startsWith("127.")
                || calls.stream()
                        .anyMatch(
                                call ->
                                        call.isOfOldSdk()
                                                && call.address().equals(client.address()));
    }

    public AccessLog without(List<LoggedCall> some) {
        Set<LoggedCall> left = Set.copyOf(some);
        return new AccessLog(
                calls.stream().filter(call -> !left.contains(call)).toList(), gaps, covered);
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
        String note = "scripts and other HTTP callers: %s. A changed setting needs a restart.";
        return gaps.isEmpty()
                ? List.of()
                : List.of(CheckResult.NOT_COMPARED + note.formatted(String.join("; ", gaps)));
    }

    /**
     * Nacos knows an HTTP provider only by its instances' addresses. If the log shows who sends
     * heartbeats, those callers stand for them, so that no client is counted twice.
     */
    public List<Client> identify(List<Client> clients, Set<String> instanceAddresses) {
        List<Client> providers =
                calls.stream()
                        .filter(call -> call.path().endsWith("/instance/beat"))
                        .filter(call -> !call.userAgent().isEmpty())
                        .map(LoggedCall::client)
                        .toList();
        Predicate<Client> isInstance =
                one ->
                        one.sdk().equals(Client.UNKNOWN)
                                && instanceAddresses.contains(one.address());
        return providers.isEmpty() || clients.stream().noneMatch(isInstance)
                ? clients
                : Stream.concat(clients.stream().filter(isInstance.negate()), providers.stream())
                        .distinct()
                        .toList();
    }
}

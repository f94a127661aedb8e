package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.Observation.time;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The figures of a {@link ClusterRun}, computed from its observations alone. */
record Figures(List<Observation> observations, int steadyInstances) {

    private static final Pattern STALE_VALUE = Pattern.compile("200 (\\d+)\\s+in place of (\\d+)");

    private static final int EXAMPLES = 8;

    Figures(List<Observation> observations) {
        this(observations, Workload.STEADY_INSTANCES);
    }

    /** The figures of what began at this time or later. */
    Figures since(long time) {
        return new Figures(where(one -> one.from() >= time), steadyInstances);
    }

    Figures before(long time) {
        return new Figures(where(one -> one.from() < time), steadyInstances);
    }

    /** An upper bound, since a deployment's two calls are timed together. */
    long slowestCallMs() {
        Set<Kind> calls = Set.of(Kind.DEPLOYMENT, Kind.PERSISTENT_WRITE, Kind.CONFIG_PUBLISH);
        return where(one -> calls.contains(one.kind())).stream()
                .mapToLong(one -> one.to() - one.from())
                .max()
                .orElse(0);
    }

    List<Observation> all(Kind kind) {
        return where(one -> one.kind() == kind);
    }

    List<Observation> failed(Kind kind) {
        return where(one -> one.kind() == kind && !one.ok());
    }

    List<Observation> where(Predicate<Observation> condition) {
        return observations.stream().filter(condition).toList();
    }

    /** The acknowledged writes that some audit found missing at some server. */
    List<Observation> lostWrites() {
        Set<String> lost = all(Kind.LOST_WRITE).stream().map(Observation::subject).collect(toSet());
        return where(one -> one.kind() == Kind.PERSISTENT_WRITE && lost.contains(one.subject()));
    }

    /** The reads of a value that had been replaced over a minute before; values are times. */
    List<Observation> configsFarBehind() {
        return failed(Kind.CONFIG_READ).stream().filter(Figures::isFarBehind).toList();
    }

    private static boolean isFarBehind(Observation read) {
        Matcher values = STALE_VALUE.matcher(read.problems().get(0));
        return !values.matches()
                || Long.parseLong(values.group(2)) - Long.parseLong(values.group(1)) > 60_000;
    }

    /** The lists of members that lacked a live instance. */
    List<Observation> incompleteAtMembers() {
        return where(one -> one.isListingOfMember() && !one.problems().isEmpty());
    }

    double instanceSecondsMissing() {
        return instanceSecondsMissing(Kind.CONSUMER_SAMPLE);
    }

    double instanceSecondsMissing(Kind samples) {
        return failed(samples).stream()
                        .mapToLong(one -> (one.to() - one.from()) * one.problems().size())
                        .sum()
                / 1000.0;
    }

    double instanceSecondsMissingPer100() {
        return instanceSecondsMissingPer100(Kind.CONSUMER_SAMPLE);
    }

    double instanceSecondsMissingPer100(Kind samples) {
        return instanceSecondsMissing(samples) * 100 / steadyInstances;
    }

    /** The distinct instances or edits that observations of this kind found wrong. */
    List<String> problems(Kind kind) {
        return failed(kind).stream().flatMap(one -> one.problems().stream()).distinct().toList();
    }

    /** Each SDK call that threw, with time and error. One that another server took did not fail. */
    List<String> failedCalls() {
        List<String> calls = new ArrayList<>();
        for (Observation one : where(call -> !call.ok())) {
            String call =
                    "%s %s %s %s: "
                            .formatted(time(one.from()), one.kind(), one.server(), one.subject());
            if (one.kind() == Kind.DEPLOYMENT) {
                one.problems().forEach(error -> calls.add(call + error));
            } else if (one.kind() == Kind.PERSISTENT_WRITE || one.kind() == Kind.CONFIG_PUBLISH) {
                calls.add(call + one.problems());
            }
        }
        return calls.stream().map(call -> call.replaceAll("\\s+", " ")).toList();
    }

    /**
     * From the start of a failed persistent write until that client's next success, or the run
     * ends.
     */
    double longestWriteOutageSeconds() {
        return all(Kind.PERSISTENT_WRITE).stream()
                .collect(partitioningBy(write -> write.server().equals(Observation.GRPC)))
                .values()
                .stream()
                .mapToDouble(Figures::longestOutageSeconds)
                .max()
                .orElse(0);
    }

    private static double longestOutageSeconds(List<Observation> writes) {
        long longest = 0;
        long since = Recording.NEVER;
        for (Observation write : writes) {
            if (!write.ok()) {
                since = Math.min(since, write.from());
            }
            longest = Math.max(longest, write.to() - since);
            if (write.ok()) {
                since = Recording.NEVER;
            }
        }
        return longest / 1000.0;
    }

    List<String> summary() {
        List<Observation> writes = all(Kind.PERSISTENT_WRITE);
        List<Observation> incompleteAtNacos =
                where(
                        one ->
                                one.kind() == Kind.LISTING
                                        && !one.isListingOfMember()
                                        && !one.problems().isEmpty());
        List<String> lines = new ArrayList<>();
        lines.add(
                "acknowledged persistent writes lost: %d of %d, in %d audits"
                        .formatted(
                                lostWrites().size(),
                                writes.stream().filter(Observation::ok).count(),
                                all(Kind.CONFIG_DELIVERY).size()));
        lostWrites().forEach(write -> lines.add("    " + describeLoss(write)));
        addFailures(lines, "persistent writes failed", Kind.PERSISTENT_WRITE);
        lines.add(format("longest run of failing writes: %.1f s", longestWriteOutageSeconds()));
        lines.add(
                "slowest persistent write: %d ms"
                        .formatted(
                                writes.stream().mapToLong(w -> w.to() - w.from()).max().orElse(0)));
        lines.add(
                "polls of members that lacked a live instance: %d of %d"
                        .formatted(
                                incompleteAtMembers().size(),
                                where(Observation::isListingOfMember).size()));
        addExamples(lines, incompleteAtMembers());
        lines.add("polls of Nacos that lacked a live instance: " + incompleteAtNacos.size());
        addExamples(lines, incompleteAtNacos);
        int mostMissing =
                failed(Kind.CONSUMER_SAMPLE).stream()
                        .mapToInt(one -> one.problems().size())
                        .max()
                        .orElse(0);
        lines.add(
                format(
                        "consumer: %.1f instance-seconds missing, %.1f per 100 steady instances;"
                                + " saw at least %d of %d",
                        instanceSecondsMissing(),
                        instanceSecondsMissingPer100(),
                        steadyInstances - mostMissing,
                        steadyInstances));
        addExamples(lines, failed(Kind.CONSUMER_SAMPLE));
        if (!all(Kind.GRPC_SAMPLE).isEmpty()) {
            lines.add(
                    format(
                            "gRPC consumer: %.1f instance-seconds missing, %.1f per 100 steady"
                                    + " instances",
                            instanceSecondsMissing(Kind.GRPC_SAMPLE),
                            instanceSecondsMissingPer100(Kind.GRPC_SAMPLE)));
            addExamples(lines, failed(Kind.GRPC_SAMPLE));
        }
        addProblems(lines, "steady instances that a server's list lacked", Kind.STEADY_MISSING);
        addProblems(lines, "instances listed twice", Kind.LISTED_TWICE);
        addProblems(lines, "ended instances still listed after 15 s", Kind.ENDED_LISTED);
        if (!all(Kind.EDITS).isEmpty() || !all(Kind.OFFLINE_IN_SERVICE).isEmpty()) {
            addProblems(lines, "offline instances seen in service", Kind.OFFLINE_IN_SERVICE);
            addFailures(lines, "audits of a server that lacked an edit", Kind.EDITS);
        }
        addProblems(lines, "wrong configs at a client", Kind.CONFIG_WRONG);
        lines.add("failed SDK calls: " + failedCalls().size());
        lines.add("slowest SDK call: %d ms".formatted(slowestCallMs()));
        addFailures(lines, "configs read wrong", Kind.CONFIG_READ);
        addFailures(lines, "config publishes failed", Kind.CONFIG_PUBLISH);
        addFailures(lines, "audits with a stale config listener", Kind.CONFIG_DELIVERY);
        addFailures(lines, "deployments with a failed call", Kind.DEPLOYMENT);
        lines.add(count("probes failed", Kind.PROBE));
        failed(Kind.PROBE).forEach(probe -> lines.add("    " + describe(probe)));
        return lines;
    }

    private String describeLoss(Observation write) {
        Observation audit =
                all(Kind.LOST_WRITE).stream()
                        .filter(one -> one.subject().equals(write.subject()))
                        .findFirst()
                        .orElseThrow();
        return "%s sent %s, acknowledged %s by %s, missing %s at %s"
                .formatted(
                        write.subject(),
                        time(write.from()),
                        time(write.to()),
                        write.server(),
                        time(audit.to()),
                        audit.problems());
    }

    private String count(String title, Kind kind) {
        return "%s: %d of %d".formatted(title, failed(kind).size(), all(kind).size());
    }

    private void addFailures(List<String> lines, String title, Kind kind) {
        lines.add(count(title, kind));
        addExamples(lines, failed(kind));
    }

    private void addProblems(List<String> lines, String title, Kind kind) {
        lines.add(title + ": " + problems(kind).size());
        addExamples(lines, failed(kind));
    }

    /** Adds a few, spread evenly over the run. */
    private static void addExamples(List<String> lines, List<Observation> all) {
        int shown = Math.min(EXAMPLES, all.size());
        for (int i = 0; i < shown; i++) {
            lines.add("    " + describe(all.get(i * (all.size() - 1) / Math.max(1, shown - 1))));
        }
    }

    private static String describe(Observation one) {
        String line =
                "%s %s %s (%d) %s"
                        .formatted(
                                time(one.from()),
                                one.server(),
                                one.subject(),
                                one.problems().size(),
                                one.problems())
                        .replaceAll("\\s+", " ");
        return line.substring(0, Math.min(line.length(), 260));
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}

package dev.catamaran.it.upgrade;

import dev.catamaran.it.upgrade.Observation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The rules of every scenario, applied to what the {@link Workload} observed. Pure. */
final class Judge {
    /** What happened to the cluster, which decides what is promised. */
    enum Period {
        /** A staged upgrade without a fault of a server. */
        STAGED(5),
        /** A fault and its undo, or a rollback while a Nacos 1.x still runs. */
        STAGED_UNDO(5),
        /** A roll, with any undo or rollback, or a restart. */
        ROLL(2),
        /**
         * A single server starts empty, and each instance returns with its heartbeat within 5 s.
         */
        SINGLE(500),
        /** All hosts reboot, after the writes have ended. */
        REBOOT(Double.POSITIVE_INFINITY),
        /** All servers were down at once, or the test removed one. Only stored data is promised. */
        OUTAGE(Double.POSITIVE_INFINITY);

        private final double missedPer100;

        Period(double missedPer100) {
            this.missedPer100 = missedPer100;
        }
    }

    private static final double WRITE_OUTAGE_SECONDS = 15;

    private Judge() {}

    /** The kinds of observation of which none may fail in a period. */
    private static List<Kind> mustSucceed(Period period) {
        return switch (period) {
            case STAGED -> List.of(Kind.CONFIG_PUBLISH, Kind.CONFIG_WRONG, Kind.OFFLINE_IN_SERVICE);
            case ROLL ->
                    List.of(
                            Kind.CONFIG_READ,
                            Kind.CONFIG_WRONG,
                            Kind.LISTED_TWICE,
                            Kind.OFFLINE_IN_SERVICE,
                            Kind.STEADY_MISSING,
                            Kind.EDITS);
            case SINGLE, REBOOT -> List.of(Kind.CONFIG_READ);
            case STAGED_UNDO, OUTAGE -> List.of();
        };
    }

    /** What must hold over a whole run, whatever happened in it. */
    static List<String> violationsOfRun(Scenario row, Figures figures) {
        List<String> violations = failures(figures, List.of(Kind.CONFIG_DELIVERY, Kind.PROBE));
        if (!row.then().isEmpty()) {
            // the second job is never staged, and its bound on config reads holds for both jobs
            violations.addAll(failures(figures, List.of(Kind.CONFIG_READ)));
        }
        if (figures.all(Kind.PERSISTENT_WRITE).stream().noneMatch(Observation::ok)) {
            violations.add("no persistent write was acknowledged");
        }
        if (figures.all(Kind.CONFIG_DELIVERY).isEmpty()) {
            violations.add("the writes were never audited");
        }
        count(violations, "lost persistent writes", figures.lostWrites());
        return violations;
    }

    /** The broken promises of a period, which must end with an audit. */
    static List<String> violations(Period period, Figures figures) {
        List<String> violations = failures(figures, mustSucceed(period));
        for (Kind kind :
                period == Period.ROLL
                        ? List.of(Kind.CONSUMER_SAMPLE, Kind.GRPC_SAMPLE, Kind.EDITS)
                        : List.of(Kind.CONSUMER_SAMPLE)) {
            if (figures.all(kind).isEmpty()) {
                violations.add(kind + ": never observed");
            }
        }
        // the single server's bound follows from heartbeats, which gRPC clients do not send
        violations.addAll(
                missed(
                        period == Period.SINGLE
                                ? new Figures(
                                        figures.all(Kind.CONSUMER_SAMPLE),
                                        figures.steadyInstances())
                                : figures,
                        period.missedPer100));
        if (period == Period.STAGED) {
            count(
                    violations,
                    "lists of members that lacked a live instance",
                    figures.incompleteAtMembers());
            count(
                    violations,
                    "lists of members with an instance twice",
                    figures.where(
                            one ->
                                    one.kind() == Kind.LISTED_TWICE
                                            && one.subject().equals(Observation.MEMBER)));
            count(violations, "configs over a minute behind", figures.configsFarBehind());
            if (figures.longestWriteOutageSeconds() > WRITE_OUTAGE_SECONDS) {
                violations.add(
                        "persistent writes failed for "
                                + figures.longestWriteOutageSeconds()
                                + " s");
            }
        }
        return violations;
    }

    /**
     * With delayed writes no call may fail in a roll, and one in a staged upgrade. Lists them all.
     */
    static List<String> failedCalls(Period period, Figures figures) {
        List<String> failed = figures.failedCalls();
        return failed.size() > (period == Period.STAGED ? 1 : 0) ? failed : List.of();
    }

    /** The consumers that missed more instance-seconds per 100 steady instances than allowed. */
    static List<String> missed(Figures figures, double allowed) {
        List<String> violations = new ArrayList<>();
        for (Kind consumer : List.of(Kind.CONSUMER_SAMPLE, Kind.GRPC_SAMPLE)) {
            double missed = figures.instanceSecondsMissingPer100(consumer);
            if (missed > allowed) {
                violations.add(
                        consumer + ": " + (float) missed + " instance-seconds missed per 100");
            }
        }
        return violations;
    }

    private static List<String> failures(Figures figures, List<Kind> kinds) {
        return kinds.stream()
                .filter(kind -> !figures.failed(kind).isEmpty())
                .map(kind -> kind + ": " + figures.problems(kind))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static void count(List<String> violations, String what, List<Observation> found) {
        if (!found.isEmpty()) {
            violations.add(what + ": " + found.size());
        }
    }
}

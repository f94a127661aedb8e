package dev.catamaran.it.upgrade;

import dev.catamaran.it.upgrade.Observation.Kind;
import java.util.ArrayList;
import java.util.List;

/** What a roll promises about instance lists and operators' edits, on every platform. */
final class RollJudge {
    private static final double MISSED_INSTANCE_SECONDS_PER_100 = 2;

    private RollJudge() {}

    /** The broken promises of a period, which must include an audit. */
    static List<String> violations(HostsFigures figures) {
        List<String> violations = new ArrayList<>();
        for (Kind kind : List.of(Kind.CONSUMER_SAMPLE, Kind.GRPC_SAMPLE, Kind.EDITS)) {
            if (figures.all(kind).isEmpty()) {
                violations.add(kind + ": never observed");
            }
        }
        for (Kind consumer : List.of(Kind.CONSUMER_SAMPLE, Kind.GRPC_SAMPLE)) {
            double missed = figures.instanceSecondsMissingPer100(consumer);
            if (missed > MISSED_INSTANCE_SECONDS_PER_100) {
                violations.add(
                        consumer + ": " + (float) missed + " instance-seconds missed per 100");
            }
        }
        for (Kind kind :
                List.of(
                        Kind.LISTED_TWICE,
                        Kind.OFFLINE_IN_SERVICE,
                        Kind.STEADY_MISSING,
                        Kind.EDITS)) {
            if (!figures.failed(kind).isEmpty()) {
                violations.add(kind + ": " + figures.problems(kind));
            }
        }
        return violations;
    }
}

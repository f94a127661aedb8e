package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.history.instances.Allowance;
import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Recording;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the consumers of a rehearsal saw.
 *
 * @param instances ephemeral instances whose registration was acknowledged
 * @param stopped those that deregistered
 * @param died those that ended without deregistering
 * @param findings earliest first
 * @param allowances how many instances needed each
 * @param samples for the drawing
 */
public record ApplicationReport(
        long instances,
        long stopped,
        long died,
        List<ApplicationFinding> findings,
        Map<Allowance, Long> allowances,
        List<VisibilitySample> samples) {

    /** The report of a rehearsal in which no application ran. */
    public static final ApplicationReport NONE =
            new ApplicationReport(0, 0, 0, List.of(), Map.of(), List.of());

    public ApplicationReport {
        findings = List.copyOf(findings);
        allowances = Collections.unmodifiableMap(new TreeMap<>(allowances));
        samples = List.copyOf(samples);
    }

    static ApplicationReport of(Recording run) {
        EphemeralJudge judge = new EphemeralJudge(run);
        return new ApplicationReport(
                run.lifetimes().size(),
                ended(run, Ending.DEREGISTERED),
                ended(run, Ending.CRASHED),
                ApplicationFinding.of(judge.violations()),
                judge.allowancesNeeded(),
                VisibilitySample.of(run));
    }

    private static long ended(Recording run, Ending how) {
        return run.lifetimes().stream().filter(one -> one.ending() == how).count();
    }

    /** Live instances that at least one consumer missed. */
    public long missed() {
        return instancesWith(ApplicationFinding.Kind.MISSED);
    }

    /** Ended instances that at least one consumer listed past their deadline. */
    public long stale() {
        return instancesWith(ApplicationFinding.Kind.STALE);
    }

    public boolean isClean() {
        return findings.isEmpty();
    }

    private long instancesWith(ApplicationFinding.Kind kind) {
        return findings.stream()
                .filter(finding -> finding.kind() == kind)
                .map(ApplicationFinding::instance)
                .distinct()
                .count();
    }
}

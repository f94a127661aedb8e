package dev.catamaran.tool.rehearse.applications;

import java.util.List;

/**
 * What the consumers of a rehearsal saw.
 *
 * @param instances ephemeral instances whose registration was acknowledged
 * @param stopped those that deregistered
 * @param died those that ended without deregistering
 * @param findings earliest first
 * @param samples for the drawing
 */
public record ApplicationReport(
        long instances,
        long stopped,
        long died,
        List<ApplicationFinding> findings,
        List<VisibilitySample> samples) {

    /** The report of a rehearsal in which no application ran. */
    public static final ApplicationReport NONE =
            new ApplicationReport(0, 0, 0, List.of(), List.of());

    public ApplicationReport {
        findings = List.copyOf(findings);
        samples = List.copyOf(samples);
    }

    static ApplicationReport of(ApplicationHistory history) {
        long stopped = 0;
        long died = 0;
        for (InstanceLife instance : history.instances()) {
            InstanceLife.End end = instance.end();
            if (end != null && end.deregistered()) {
                stopped++;
            } else if (end != null) {
                died++;
            }
        }
        return new ApplicationReport(
                history.instances().size(),
                stopped,
                died,
                new ApplicationJudge(history).findings(),
                VisibilitySample.of(history));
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

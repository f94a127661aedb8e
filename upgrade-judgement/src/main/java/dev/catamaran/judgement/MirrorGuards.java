package dev.catamaran.judgement;

import dev.catamaran.judgement.MirrorEvidence.Finding;
import java.util.ArrayList;
import java.util.List;

/** What the mirror has against a fence. Each method answers with reasons; none means go. */
final class MirrorGuards {

    /** More findings than this are only counted: an answer stays readable. */
    private static final int FINDINGS_SHOWN = 20;

    private final Situation situation;
    private final MirrorEvidence mirror;

    MirrorGuards(Situation situation) {
        this.situation = situation;
        this.mirror = situation.mirror();
    }

    /** Everything a fence needs of the mirror, that it will probably get to an end in time. */
    List<Reason> readyForFence() {
        List<Reason> reasons = new ArrayList<>();
        if (!runsUnderThisEpoch(reasons)) {
            return reasons;
        }
        passes(reasons);
        lag(reasons);
        digests(reasons);
        content(reasons);
        reasons.addAll(copies());
        return reasons;
    }

    private boolean runsUnderThisEpoch(List<Reason> reasons) {
        long epoch = situation.state().epoch();
        if (mirror.epoch().isEmpty()) {
            reasons.add(
                    reason(
                            Rule.MIRROR_NOT_RUNNING,
                            "no mirror runs",
                            "it starts on the deciding member within seconds; if not, see its"
                                    + " log"));
            return false;
        }
        if (mirror.epoch().getAsLong() != epoch) {
            reasons.add(
                    reason(
                            Rule.STALE_EPOCH,
                            "the mirror reports epoch "
                                    + mirror.epoch().getAsLong()
                                    + ", the cluster is at epoch "
                                    + epoch,
                            "wait for the mirror's first pass under this epoch"));
            return false;
        }
        return true;
    }

    private void passes(List<Reason> reasons) {
        if (mirror.lastFullPassAgeMs().isEmpty()) {
            reasons.add(
                    reason(
                            Rule.NO_FULL_PASS,
                            "no full pass of the mirror has ended under this epoch",
                            "wait for it; the status shows its progress"));
        }
        if (!mirror.sourceComplete()) {
            reasons.add(
                    reason(
                            Rule.SOURCE_INCOMPLETE,
                            "the primary may be incomplete",
                            mirror.neverBalancing().stream()
                                            .anyMatch(
                                                    found ->
                                                            found.rule()
                                                                    .equals("record-unreadable"))
                                    ? "repair the unreadable records that never-balancing names"
                                    : "wait until every group of the primary has a leader and has"
                                            + " loaded"));
        }
    }

    private void lag(List<Reason> reasons) {
        JudgeSettings settings = situation.settings();
        if (mirror.lagServices() > settings.maxLagServicesToFence()
                || mirror.lagMs() > settings.maxLagMsToFence()) {
            reasons.add(
                    reason(
                            Rule.MIRROR_BEHIND,
                            "the mirror is behind by "
                                    + mirror.lagServices()
                                    + " services and "
                                    + mirror.lagMs()
                                    + " ms; a fence can drain "
                                    + settings.maxLagServicesToFence()
                                    + " services and "
                                    + settings.maxLagMsToFence()
                                    + " ms",
                            "wait until it has caught up, or lower the rate of writes"));
        }
    }

    /** While records wait, unequal digests are to be expected: the fence will tell. */
    private void digests(List<Reason> reasons) {
        if (mirror.lagServices() > 0 || mirror.digestsEqual()) {
            return;
        }
        String evidence =
                mirror.digestsKnown()
                        ? "legacy " + mirror.legacyDigest().get() + ", jraft " + jraftDigest()
                        : "a digest is not known yet";
        reasons.add(
                Reason.of(
                        Rule.DIGESTS_DIFFER,
                        evidence + ", with nothing left to copy",
                        "look at the records that differ; a full pass repairs them",
                        Command.diff(situation.self())));
    }

    private String jraftDigest() {
        return mirror.jraftDigest().orElse("unknown");
    }

    private void content(List<Reason> reasons) {
        if (mirror.quarantined() > 0) {
            reasons.add(
                    Reason.of(
                            Rule.QUARANTINE,
                            mirror.quarantined()
                                    + " deletions are held back until an operator confirms them",
                            "look at the records that differ; if they were deleted on purpose,"
                                    + " confirm with POST /catamaran/v1/mirror/confirm-deletes",
                            Command.diff(situation.self())));
        }
        List<Finding> findings = mirror.neverBalancing();
        for (Finding finding : findings.subList(0, Math.min(FINDINGS_SHOWN, findings.size()))) {
            reasons.add(
                    Reason.of(
                            Rule.NEVER_BALANCING,
                            finding.key() + " can never be equal: " + finding.rule(),
                            finding.what(),
                            Command.diff(situation.self())));
        }
        long more = mirror.neverBalancingCount() - Math.min(FINDINGS_SHOWN, findings.size());
        if (more > 0) {
            reasons.add(
                    Reason.of(
                            Rule.NEVER_BALANCING,
                            more + " further records can never be equal",
                            "repair the listed records; the rest are listed next",
                            Command.diff(situation.self())));
        }
    }

    /** A switch would show clients the odd copy, or end the stack that still has the true one. */
    private List<Reason> copies() {
        return first(
                Rule.MEMBERS_DIFFER,
                mirror.doubts().copies(),
                "its copy differs from the other members': ",
                "repair it as copy-differs says, then wait for the next comparison");
    }

    /** What a way down would rest on; an operator may accept it, for the stacks are equal. */
    List<Reason> homes() {
        return first(
                Rule.WAY_BACK_BROKEN,
                mirror.doubts().homes(),
                "Nacos 1.x would not find all records in its home: ",
                "repair it as way-back-differs says, which is possible in JRAFT only; or accept it"
                        + " with confirm");
    }

    private List<Reason> first(Rule rule, List<Doubts.Doubt> all, String what, String change) {
        String more = all.size() > 1 ? " (and " + (all.size() - 1) + " more)" : "";
        String explain = Command.explain(situation.self());
        return all.stream()
                .limit(1)
                .map(
                        one ->
                                Reason.of(rule, what + one.what() + more, change, explain)
                                        .about(one.member()))
                .toList();
    }

    /** Not in the way, but to be known before there is no way back. */
    List<Reason> losses() {
        if (mirror.lossyRecords() == 0) {
            return List.of();
        }
        return List.of(
                Reason.of(
                        Rule.LOSSY_RECORDS,
                        "2.x has no place for some fields of " + mirror.lossyRecords() + " records",
                        "review those fields; confirming accepts their loss",
                        Command.diff(situation.self())));
    }

    private Reason reason(Rule rule, String evidence, String change) {
        return Reason.of(rule, evidence, change, Command.status(situation.self()));
    }
}

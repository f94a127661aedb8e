package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.judgement.MemberVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What one node said when it was asked.
 *
 * @param problems why it is not ready, in its own view; empty if it is
 * @param members its member list, with the state in which it sees each server
 * @param leaders for each raft group that it runs, the leader's HTTP address; empty without one
 * @param member what only a Catamaran member tells
 */
public record NodeState(
        String address,
        Software software,
        String version,
        List<String> problems,
        Map<String, String> members,
        Map<String, String> leaders,
        Optional<MemberState> member) {

    /** The group in {@code leaders} that holds the 1.x records. */
    public static final String LEGACY_GROUP = "legacy";

    /**
     * A member's view of the upgrade.
     *
     * @param phase a phase's name, or {@code UNKNOWN}
     * @param hold the reason, while an operator holds the cluster
     * @param wayBackProblem why Nacos 1.x is not yet known to find all records in its home
     * @param rules those of its 1.x store: {@code shared} with Nacos 1.x, {@code left} in the group
     *     that only Nacos 1.4 can lead, or others
     * @param awaitsSnapshot whether it has no records until a Nacos leader takes a snapshot
     */
    public record MemberState(
            String phase,
            Optional<String> hold,
            Optional<String> wayBackProblem,
            String rules,
            boolean awaitsSnapshot) {}

    /** A node that could not be read. */
    public static NodeState unread(String address, Software software, String why) {
        return new NodeState(
                address, software, "", List.of(why), Map.of(), Map.of(), Optional.empty());
    }

    /** Whether it has the raft group in which a cluster replicates its Derby database. */
    public boolean hasEmbeddedStorage() {
        return leaders.containsKey("nacos_config");
    }

    public boolean runs(Software wanted) {
        return software == wanted;
    }

    public boolean runsNacos2OrLater() {
        return runs(Software.NACOS_2) || runs(Software.NACOS_3);
    }

    /** Its release, if it is a Nacos server that told one. */
    public Optional<MemberVersion> release() {
        return MemberVersion.parse(version).filter(parsed -> !runs(Software.CATAMARAN));
    }

    /** Whether it is a Nacos server of a release for which this holds. */
    public boolean runsRelease(Predicate<MemberVersion> question) {
        return release().filter(question).isPresent();
    }

    /** Whether it is a Nacos server of an earlier release than this one. */
    public boolean runsBefore(String other) {
        return runsRelease(own -> own.compareTo(MemberVersion.parse(other).orElseThrow()) < 0);
    }

    /** Whether it is a Nacos server of this release or a later one. */
    public boolean runsAtLeast(String other) {
        return release().isPresent() && !runsBefore(other);
    }

    /** Its phase; {@code UNKNOWN} unless it is a member that told one. */
    public String phase() {
        return member.map(MemberState::phase).orElse("UNKNOWN");
    }
}

package dev.catamaran.server.member.report;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.judgement.Phase;
import java.util.Collection;
import java.util.Optional;

/**
 * Decides whether real servers may see the version this member stands for. Pure.
 *
 * <p>Both answers can do harm. A 1.4 server leaves the HTTP raft for good once every member shows
 * 1.4 or later (spec: legacy-raft 6.2); a 2.0 server falls back to 1.x when a member without a
 * version changes its state (spec: upgrade-machinery 2, D3). So nothing is said to a real server
 * before it is known which of the two it is, and what is said then follows from who is there.
 */
final class VersionRule {

    /**
     * A real server that is known now.
     *
     * @param version what it stands for; empty if it names none
     * @param switched whether it has said that its HTTP raft has stopped
     * @param runsHttpRaft whether it may live on it: servers of 2.0 bring it along, and leave it as
     *     those of 1.4 do
     */
    record Neighbour(Optional<MemberVersion> version, boolean switched, boolean runsHttpRaft) {

        private boolean is2x() {
            return version.isPresent() && !version.get().below2();
        }

        /** Whether it lives on the HTTP raft: all of 1.x do, until they say otherwise. */
        private boolean needsHttpRaft() {
            return !is2x() && !switched;
        }
    }

    private VersionRule() {}

    /**
     * Whether the version is shown.
     *
     * @param phase what this member acts on; empty while it does not know
     * @param real the real servers it has heard of
     * @param allHeard whether every other member of the list has been heard since the start
     * @param shownBefore what it decided last
     */
    static boolean shows(
            Optional<Phase> phase,
            Collection<Neighbour> real,
            boolean allHeard,
            boolean shownBefore) {
        if (phase.isPresent() && onJRaft(phase.get())) {
            return true;
        }
        if (real.stream().anyMatch(Neighbour::switched)) {
            // the HTTP raft has ended; one that was restarted gets out of it by this alone
            return true;
        }
        boolean any2x = real.stream().anyMatch(Neighbour::is2x);
        if (real.stream().anyMatch(Neighbour::needsHttpRaft)) {
            // a 2.x server that has seen a version must not see it go
            return any2x && shownBefore;
        }
        if (!allHeard && real.stream().anyMatch(Neighbour::runsHttpRaft)) {
            // one that is silent may be of 1.4, and would leave the HTTP raft with them
            return shownBefore;
        }
        return !real.isEmpty();
    }

    private static boolean onJRaft(Phase phase) {
        return switch (phase) {
            case LEGACY, MIRRORING, FENCED -> false;
            case JRAFT, FINALIZED -> true;
        };
    }
}

package dev.catamaran.server.member.report;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberEvidence.Source;
import dev.catamaran.judgement.Phase;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo.Said;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.member.identity.Belonging;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a member says of itself in its reports.
 *
 * @param phase phase it acts on; empty while it has lost its saved state and nobody told it yet
 * @param epoch epoch it acts on; says nothing without a phase
 * @param decided whether it knows of a decision of the transition group, from its home or since
 * @param ready whether it can serve
 * @param broken what of it has stopped until somebody helps; empty while nothing has
 * @param raft its raft groups by name
 * @param legacyRules by which rules its legacy raft plays
 * @param belongs to which cluster it belongs, and how much it holds
 * @param struck a member that its written list lacks, and that it goes on with until the others'
 *     lists lack it, too
 */
public record SelfFacts(
        Optional<Phase> phase,
        long epoch,
        boolean decided,
        boolean ready,
        Optional<String> broken,
        SortedMap<String, RaftView> raft,
        LegacyNeighbour legacyRules,
        Belonging belongs,
        Optional<String> struck) {

    /** This program's own version. */
    public static final String VERSION = "0.7.0";

    /**
     * The Nacos version whose protocols this member can stand for; {@link VersionRule} says when
     * real servers may see it. 2.1.2 is the last version that still has both worlds.
     */
    public static final String SPEAKS = "2.1.2";

    public SelfFacts {
        requireNonNull(phase, "phase is null");
        requireNonNull(broken, "broken is null");
        requireNonNull(legacyRules, "legacyRules is null");
        requireNonNull(belongs, "belongs is null");
        requireNonNull(struck, "struck is null");
        raft = new TreeMap<>(raft);
    }

    /** The same as other members know it of each other. */
    Said said() {
        return new Said(
                Source.PROBE,
                0,
                Optional.of(SPEAKS),
                Optional.of(VERSION),
                phase,
                phase.isPresent() ? OptionalLong.of(epoch) : OptionalLong.empty(),
                broken,
                legacyRules,
                raft,
                belongs);
    }

    /** Facts of a member that has not told of its groups yet. */
    static SelfFacts of(Phase phase, long epoch) {
        return new SelfFacts(
                Optional.of(phase),
                epoch,
                false,
                true,
                Optional.empty(),
                new TreeMap<>(Map.of()),
                LegacyNeighbour.EITHER,
                Belonging.UNTOLD,
                Optional.empty());
    }
}

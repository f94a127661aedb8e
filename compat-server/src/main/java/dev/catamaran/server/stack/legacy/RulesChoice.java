package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.stack.legacy.LegacySettings.Rules;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * By which rules the legacy raft of this member plays, and whether it may campaign there. Pure.
 *
 * <p>Under the rules of members of ours alone a campaign costs real servers their leader and wins
 * nothing. So whoever plays by them does not campaign before it knows that no real server takes
 * part, or that those cannot elect a leader.
 *
 * @param rules to play by
 * @param heldBack why this member must not campaign, and what to do about it; empty if it may
 */
public record RulesChoice(Rules rules, Optional<String> heldBack) {

    /** What an operator may ask for. */
    public enum Wanted {
        /** What fits those who take part. */
        AUTO,
        OWN,
        SHARED
    }

    /** By which rules this member's home was written last. */
    public enum Written {
        /** No real server has taken part since Catamaran began there. */
        NONE,
        /** Those that real servers share: one of them took part. Every way is open. */
        SHARED,
        /** None: it has gone with real servers of 1.4 that left the HTTP raft. */
        LEFT,
        /** Those of ours alone, from which no way leads back. */
        OWN
    }

    private static final String EMPTY_FOLDER =
            "if a leader has the records, move the data folder of this member aside, of no other at"
                    + " the same time, and start it: the leader sends them";

    public RulesChoice {
        requireNonNull(rules, "rules is null");
        requireNonNull(heldBack, "heldBack is null");
    }

    /**
     * Chooses.
     *
     * @param wanted what is configured
     * @param written by which rules this member's home was written last
     * @param others the other members of the raft
     */
    public static RulesChoice of(
            Wanted wanted, Written written, SortedMap<String, LegacyNeighbour> others) {
        boolean bound = written == Written.OWN;
        boolean left = !which(others, LegacyNeighbour.SWITCHED).isEmpty();
        if (written == Written.LEFT && (left || !areAllOurs(others))) {
            return new RulesChoice(Rules.LEFT, Optional.empty());
        }
        Rules asked = wanted == Wanted.SHARED ? Rules.SHARED : Rules.OWN;
        if (!bound && left) {
            return goWithThem(wanted, which(others, LegacyNeighbour.REAL));
        }
        if (asked == Rules.SHARED) {
            return new RulesChoice(asked, Optional.empty());
        }
        List<String> byRulesOf1x = which(others, LegacyNeighbour.REAL, LegacyNeighbour.SHARED);
        int majority = (others.size() + 1) / 2 + 1;
        boolean theyCanElect = byRulesOf1x.size() >= majority;
        if (bound) {
            return own(theyCanElect, byRulesOf1x + " play by the rules of 1.x", EMPTY_FOLDER);
        }
        if (wanted == Wanted.OWN && !byRulesOf1x.isEmpty()) {
            return own(
                    true,
                    byRulesOf1x + " play by the rules of 1.x, and catamaran.legacy.rules is own",
                    "set it to auto on every Catamaran member, leave catamaran.planned unset, and"
                            + " restart them");
        }
        boolean oursHaveGoneOn = !which(others, LegacyNeighbour.OWN).isEmpty();
        if (theyCanElect || (!byRulesOf1x.isEmpty() && !oursHaveGoneOn)) {
            return new RulesChoice(Rules.SHARED, Optional.empty());
        }
        boolean someAreMissing =
                !which(others, LegacyNeighbour.AWAY, LegacyNeighbour.UNKNOWN).isEmpty();
        if (written == Written.SHARED
                && wanted == Wanted.AUTO
                && someAreMissing
                && !oursHaveGoneOn) {
            // a real server that is down now would find no way back
            return new RulesChoice(Rules.SHARED, Optional.empty());
        }
        int ours =
                1
                        + which(
                                        others,
                                        LegacyNeighbour.OWN,
                                        LegacyNeighbour.EITHER,
                                        LegacyNeighbour.LEFT)
                                .size();
        List<String> unknown = which(others, LegacyNeighbour.UNKNOWN);
        return own(
                ours < majority && !unknown.isEmpty(),
                "it is not known yet whether Nacos servers take part: " + unknown,
                "wait until they answer or are known to be down");
    }

    /** The HTTP raft has ended: what is written now comes through a group of JRaft. */
    private static RulesChoice goWithThem(Wanted wanted, List<String> stillThere) {
        if (wanted == Wanted.OWN) {
            return new RulesChoice(
                    Rules.OWN,
                    Optional.of(
                            "Nacos 1.4 servers have left the raft of 1.x for a group of JRaft, and"
                                    + " catamaran.legacy.rules is own; set it to auto, and restart"
                                    + " this member"));
        }
        return stillThere.isEmpty()
                ? new RulesChoice(Rules.LEFT, Optional.empty())
                : new RulesChoice(
                        Rules.SHARED,
                        Optional.of(
                                "Nacos 1.4 servers are leaving the raft of 1.x; "
                                        + stillThere
                                        + " have not done so yet; wait"));
    }

    private static boolean areAllOurs(SortedMap<String, LegacyNeighbour> others) {
        return others.values().stream()
                .allMatch(
                        other ->
                                switch (other) {
                                    case SHARED, LEFT, OWN, EITHER -> true;
                                    case REAL, SWITCHED, REAL_2X, AWAY, UNKNOWN -> false;
                                });
    }

    private static RulesChoice own(boolean held, String because, String advice) {
        return new RulesChoice(
                Rules.OWN, held ? Optional.of(because + "; " + advice) : Optional.empty());
    }

    private static List<String> which(
            SortedMap<String, LegacyNeighbour> others, LegacyNeighbour... kinds) {
        return others.entrySet().stream()
                .filter(other -> Arrays.asList(kinds).contains(other.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}

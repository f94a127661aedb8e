package dev.catamaran.it.roll;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import java.util.Locale;

/** One thing to do to a cluster of three; members count from 1. */
public sealed interface RollStep {

    /** What a member may suffer; it is back at the end of the step. */
    enum Harm {
        KILLED,
        HALTED,
        RESTARTED
    }

    /** One line for people. */
    String line();

    /**
     * One of ours is there before anything starts: real 1.4 servers alone leave the raft of 1.x.
     */
    record Begin(int member) implements RollStep {
        @Override
        public String line() {
            return "member " + member + " is one of ours from the beginning";
        }
    }

    /** One of ours takes the seat of a real server. */
    record Ours(int member, boolean keepsHome) implements RollStep {
        @Override
        public String line() {
            return "member " + member + " becomes one of ours" + home(keepsHome);
        }
    }

    /** A real server of the version that the plan ends with takes a seat. */
    record Real(int member, boolean keepsHome) implements RollStep {
        @Override
        public String line() {
            return "member "
                    + member
                    + " becomes a real server of the last version"
                    + home(keepsHome);
        }
    }

    /** The cluster is ordered one phase up or down. */
    record Move(Phase to) implements RollStep {
        public Move {
            requireNonNull(to, "to is null");
        }

        @Override
        public String line() {
            return "all go to " + to;
        }
    }

    record Suffer(int member, Harm harm) implements RollStep {
        public Suffer {
            requireNonNull(harm, "harm is null");
        }

        @Override
        public String line() {
            return "member " + member + " is " + harm.name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * All stop, and the servers that the plan began with start on the homes (runbook: rollback).
     *
     * @param leavesRaft whether they then leave the raft of 1.x, as 1.4 does, or stay as older ones
     */
    record TurnBack(boolean leavesRaft) implements RollStep {
        @Override
        public String line() {
            return "all stop, and the first servers take over on the homes"
                    + (leavesRaft ? " and leave the raft of 1.x" : "");
        }
    }

    private static String home(boolean isKept) {
        return isKept ? ", on the home" : ", on an empty home";
    }
}

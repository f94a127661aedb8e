package dev.catamaran.tool.rehearse.plan;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.members.MemberProcess;
import java.io.IOException;

/** One step of a rehearsal. */
public sealed interface Step {

    /** What is done, in a few words, for people. */
    String title();

    /** Starts all members and waits until each serves and holds the home's records. */
    record StartMembers() implements Step {
        @Override
        public String title() {
            return "start three members on 1.x data";
        }
    }

    /** Starts the writers and readers. */
    record StartLoad() implements Step {
        @Override
        public String title() {
            return "start writing and reading";
        }
    }

    /** Starts providers and consumers of ephemeral instances on the 1.x and 2.x clients. */
    record StartApplications() implements Step {
        @Override
        public String title() {
            return "start applications on 1.x and 2.x clients";
        }
    }

    /** Stops replacing providers and waits until every ephemeral instance can be judged. */
    record JudgeApplications() implements Step {
        @Override
        public String title() {
            return "wait for the last expiry, judge what consumers saw";
        }
    }

    /** Ends one member with kill -9, starts it again on its home, waits until it serves. */
    record KillMember(Victim victim) implements Step {
        public KillMember {
            requireNonNull(victim, "victim is null");
        }

        @Override
        public String title() {
            return switch (victim) {
                case FOLLOWER -> "kill -9 one member, start it again";
                case PRIMARY_LEADER -> "kill -9 the leader of the primary stack, start it again";
            };
        }
    }

    /**
     * Hurts one member, lets the others go on without it for a while, makes it well again and waits
     * until it serves.
     *
     * @param title what is done, in a few words
     * @param forMs how long it is hurt, in ms
     */
    record HurtMember(Victim victim, String title, Harm harm, long forMs) implements Step {
        public HurtMember {
            requireNonNull(victim, "victim is null");
            requireNonNull(title, "title is null");
            requireNonNull(harm, "harm is null");
        }
    }

    /** What is done to a member that should survive it. */
    interface Harm {
        /** Begins it. */
        void begin(MemberProcess member) throws IOException;

        /** Ends it, with whatever an operator does then. */
        void end(MemberProcess member) throws IOException;
    }

    /**
     * Orders the cluster into a phase and waits until every member is there.
     *
     * @param to the phase
     * @param killLeader whether the leader of the primary stack is killed while it happens
     * @param downgrade whether this leads back down the ladder
     */
    record Move(Phase to, boolean killLeader, boolean downgrade) implements Step {
        public Move {
            requireNonNull(to, "to is null");
        }

        /** Whether writes must stop for a moment because another stack takes over. */
        public boolean isSwitch() {
            return to == Phase.JRAFT || to == Phase.FINALIZED || downgrade;
        }

        @Override
        public String title() {
            String verb = downgrade ? "order the downgrade to " : "order ";
            return verb + to + (killLeader ? ", kill -9 the primary's leader during it" : "");
        }
    }

    /**
     * Lets the writers rest, waits until the stacks agree, and judges every record on every member.
     *
     * @param last whether the writers stop for good
     */
    record Checkpoint(boolean last) implements Step {
        @Override
        public String title() {
            return last ? "stop writing, judge every record" : "pause writing, judge every record";
        }
    }

    /** Which member is ended. */
    enum Victim {
        /** One that does not lead the primary stack. */
        FOLLOWER,
        /** The one that leads the primary stack. */
        PRIMARY_LEADER
    }
}

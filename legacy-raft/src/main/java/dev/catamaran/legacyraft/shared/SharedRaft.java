package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import java.util.List;

/**
 * The raft of 1.x, as real servers and members of ours run it together.
 *
 * <p>What cannot be seen from outside is done as a raft should: terms and votes are saved; a leader
 * of ours keeps its term for as long as it leads (a real one adds 100 with each publish, which
 * nobody else can know in time); before its first beat it reads what those hold who voted for it,
 * and takes what is newer; the timestamps it gives start at its term times 2^20, so that they order
 * changes over all leaders of ours. Among members of ours that makes an acknowledged change
 * survive. Where a real server leads, its rules hold, and the defences keep our copy.
 */
public final class SharedRaft {

    private SharedRaft() {}

    /**
     * What a step came to.
     *
     * @param state the next state
     * @param effects work for the shell, in order
     */
    public record Step(SharedState state, List<Effect> effects) {
        public Step {
            effects = List.copyOf(effects);
        }
    }

    /**
     * A member that has just started with what it holds on disk.
     *
     * @throws IllegalArgumentException if the home belongs to members of ours alone
     */
    public static SharedState start(SharedSettings settings, Held held, long random) {
        refuseOwn(held);
        StepContext context = new StepContext(settings, held, random);
        if (!context.has(Defence.SAVED_VOTE)) {
            context.held = held.withBallot(held.ballot(), java.util.Optional.empty(), 0);
        }
        if (context.has(Defence.QUARANTINE)) {
            context.heldBack = Quarantine.restored(held.heldBack());
        }
        return new SharedState(context);
    }

    static void refuseOwn(Held held) {
        if (held.position().index() != 0) {
            throw new IllegalArgumentException(
                    "this home has been written by a group of Catamaran members alone (version "
                            + held.position()
                            + "); it cannot join Nacos 1.x servers again. If a leader has the"
                            + " records, move this data folder aside, and that of no other member"
                            + " at the same time, and start again: the leader sends them");
        }
    }

    /** The next state and what there is to do. Same state and event, same step. */
    public static Step step(SharedState state, Event event) {
        StepContext context = state.copy();
        apply(context, event);
        return new Step(new SharedState(context), context.effects);
    }

    private static void apply(StepContext context, Event event) {
        if (context.lead != null) {
            Copies.hear(context, context.lead, event);
        }
        if (event instanceof Event.Ticked ticked) {
            onTick(context, ticked);
        } else if (event instanceof Event.VoteAsked asked) {
            VoteHandler.onAsked(context, asked);
        } else if (event instanceof Event.VoteAnswered answered) {
            VoteHandler.onAnswered(context, answered);
        } else if (event instanceof Event.BeatArrived arrived) {
            FollowerHandler.onBeat(context, arrived);
        } else if (event instanceof Event.ProbeArrived arrived) {
            context.emit(new Effect.ReplyText(arrived.replyId(), 400, "1.x has no probes"));
        } else if (event instanceof Event.CommitArrived arrived) {
            FollowerHandler.onCommit(context, arrived);
        } else if (event instanceof Event.Fetched fetched) {
            Fetches.onFetched(context, fetched);
        } else if (event instanceof Event.FetchFailed failed) {
            Fetches.onFailed(context, failed);
        } else if (event instanceof Event.ServicesTold told) {
            Fetches.onTold(context, told);
        } else if (event instanceof Event.MembersChanged changed) {
            context.changeMembers(changed.members());
        } else if (event instanceof Event.DeletesAllowed allowed) {
            Quarantine.allow(context, allowed.most());
        } else {
            applyToLeader(context, event);
        }
    }

    private static void applyToLeader(StepContext context, Event event) {
        if (event instanceof Event.BeatAnswered answered) {
            LeaderHandler.onBeatAnswered(context, answered);
        } else if (event instanceof Event.BeatFailed failed) {
            LeaderHandler.onBeatOver(context, failed.member(), failed.round());
        } else if (event instanceof Event.BeatRefused refused) {
            LeaderHandler.onBeatRefused(context, refused);
        } else if (event instanceof Event.CommitAnswered answered) {
            ProposalHandler.onAnswered(context, answered);
        } else if (event instanceof Event.CommitFailed failed) {
            ProposalHandler.onFailed(context, failed.member(), failed.position());
        } else if (event instanceof Event.ChangeWanted wanted) {
            ProposalHandler.onWanted(context, wanted);
        } else if (event instanceof Event.ConfirmWanted wanted) {
            LeaderHandler.onConfirm(context, wanted);
        } else if (event instanceof Event.LeadershipGivenUp given && context.lead != null) {
            context.stepDown(given.because());
            // whoever else can lead has time to
            context.leaderDueMs += context.core().leaderTimeoutMs();
        }
        // what else failed is seen by its silence; the rest belongs to the raft of members of ours
        // alone
    }

    private static void onTick(StepContext context, Event.Ticked ticked) {
        context.nowMs += ticked.elapsedMs();
        context.random ^= ticked.random();
        context.heartbeatDueMs -= ticked.elapsedMs();
        context.leaderDueMs -= ticked.elapsedMs();
        if (context.lead != null) {
            LeaderHandler.onTick(context, context.lead);
        } else if (context.leaderDueMs <= 0) {
            VoteHandler.campaign(context);
        }
    }
}

package dev.catamaran.legacyraft.core;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * The raft of 1.x among members of ours, as a state-transfer raft.
 *
 * <p>A <em>ballot</em> is the true raft term. The set of datums has a version, the {@link
 * Position}; a leader makes one chain of versions, so a position names its content. A vote goes to
 * candidates that hold at least the voter's version; a new leader first brings a majority to its
 * own; a change counts when a majority holds the version it made. That is raft with "version of the
 * set" for "end of the log": what was acknowledged is part of every later leader's set. A follower
 * that is the very next version away is sent the change alone; any other is sent the list of all
 * keys, fetches what differs and goes there in one step.
 *
 * <p>On the wire these are 1.x votes, beats and commits with an extra field. Messages without it
 * come from real 1.x nodes, which promise none of this: they are answered as 1.x answers what it
 * refuses, and change nothing.
 */
public final class RaftCore {

    private RaftCore() {}

    /**
     * What a step came to.
     *
     * @param state the next state
     * @param effects work for the shell, in order
     */
    public record Step(RaftState state, List<Effect> effects) {
        public Step {
            requireNonNull(state, "state is null");
            effects = List.copyOf(effects);
        }
    }

    /** The next state and what there is to do. Same state and event, same step. */
    public static Step step(RaftState state, Event event) {
        StepContext context = new StepContext(state);
        apply(context, event);
        return new Step(new RaftState(context), context.effects);
    }

    private static void apply(StepContext context, Event event) {
        if (event instanceof Event.Ticked ticked) {
            onTick(context, ticked);
        } else if (event instanceof Event.VoteAsked asked) {
            VoteHandler.onAsked(context, asked);
        } else if (event instanceof Event.VoteAnswered answered) {
            VoteHandler.onAnswered(context, answered);
        } else if (event instanceof Event.BeatArrived arrived) {
            FollowerHandler.onBeat(context, arrived);
        } else if (event instanceof Event.ProbeArrived arrived) {
            FollowerHandler.onProbe(context, arrived);
        } else if (event instanceof Event.ProbeAnswered answered) {
            LeaderHandler.onProbeAnswered(context, answered);
        } else if (event instanceof Event.CommitArrived arrived) {
            FollowerHandler.onCommit(context, arrived);
        } else if (event instanceof Event.Fetched fetched) {
            CatchUpHandler.onFetched(context, fetched);
        } else if (event instanceof Event.FetchFailed failed) {
            CatchUpHandler.onFetchFailed(context, failed);
        } else if (event instanceof Event.EpochApplied applied) {
            context.epoch = Math.max(context.epoch, applied.epoch());
            LeaderHandler.onEpoch(context);
        } else {
            applyToLeader(context, event);
        }
    }

    private static void applyToLeader(StepContext context, Event event) {
        if (event instanceof Event.BeatAnswered answered) {
            LeaderHandler.onBeatAnswered(context, answered);
        } else if (event instanceof Event.BeatFailed failed) {
            LeaderHandler.onBeatFailed(context, failed);
        } else if (event instanceof Event.BeatRefused refused) {
            LeaderHandler.onBeatRefused(context, refused);
        } else if (event instanceof Event.CommitAnswered answered) {
            LeaderHandler.onCommitAnswered(context, answered);
        } else if (event instanceof Event.CommitFailed failed) {
            LeaderHandler.onCommitFailed(context, failed);
        } else if (event instanceof Event.InventoryComes comes) {
            LeaderRecovery.onComes(context, comes);
        } else if (event instanceof Event.InventoryArrived arrived) {
            LeaderRecovery.onArrived(context, arrived);
        } else if (event instanceof Event.ServicesTold told) {
            LeaderRecovery.onTold(context, told);
        } else if (event instanceof Event.InventoryFailed
                || event instanceof Event.MembersChanged
                || event instanceof Event.StoreRead
                || event instanceof Event.DeletesAllowed) {
            // asked again by the clock; or of the raft that real servers share
            return;
        } else if (event instanceof Event.ChangeWanted wanted) {
            ProposalHandler.onChange(context, wanted);
        } else if (event instanceof Event.ConfirmWanted wanted) {
            ProposalHandler.onConfirm(context, wanted);
        } else if (event instanceof Event.LeadershipGivenUp given) {
            LeaderHandler.giveUp(context, given.because());
        } else {
            throw new AssertionError("no rule for " + event);
        }
    }

    private static void onTick(StepContext context, Event.Ticked ticked) {
        context.nowMs += ticked.elapsedMs();
        context.random ^= ticked.random();
        if (context.leads()) {
            LeaderHandler.onTick(context, ticked.elapsedMs());
            return;
        }
        CatchUpHandler.onTick(context);
        context.leaderDueMs -= ticked.elapsedMs();
        if (context.leaderDueMs <= 0) {
            VoteHandler.campaign(context);
        }
    }
}

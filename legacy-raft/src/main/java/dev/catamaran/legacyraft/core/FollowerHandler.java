package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Handles the leader's messages at a follower (spec: legacy-raft 3.6, 4.2, 4.4). */
final class FollowerHandler {

    private FollowerHandler() {}

    static void onBeat(StepContext context, Event.BeatArrived arrived) {
        Beat beat = arrived.beat();
        RaftPeer peer = beat.peer();
        if (!context.isMember(peer.ip()) || peer.ip().equals(context.settings.self())) {
            refuse(context, arrived.replyId(), 400, "beat from a stranger: " + peer.ip());
            return;
        }
        if (peer.state() != RaftPeer.State.LEADER) {
            refuse(
                    context,
                    arrived.replyId(),
                    400,
                    "invalid state from master, state: " + peer.state());
            return;
        }
        if (peer.pledge().isEmpty()) {
            refuse(
                    context,
                    arrived.replyId(),
                    400,
                    "out of date beat, beat-from-term: "
                            + peer.term()
                            + ", beat-to-term: "
                            + context.held.term()
                            + ": this member follows leaders that pledge a ballot only");
            return;
        }
        RaftPeer.Pledge pledge = peer.pledge().get();
        if (!follow(context, peer, pledge)) {
            context.emit(new Effect.ReplyPeer(arrived.replyId(), false, context.self()));
            return;
        }
        raiseTerm(context, peer.term());
        if (pledge.epoch() < context.epoch) {
            // it leads, but has not heard of the move of the transition: nothing of it is stored
            context.emit(new Effect.ReplyPeer(arrived.replyId(), true, context.self()));
            return;
        }
        CatchUpHandler.onTarget(context, beat, pledge.position(), arrived.replyId());
    }

    static void onProbe(StepContext context, Event.ProbeArrived arrived) {
        RaftPeer peer = arrived.leader();
        if (!context.isMember(peer.ip())
                || peer.state() != RaftPeer.State.LEADER
                || peer.pledge().isEmpty()) {
            refuse(context, arrived.replyId(), 400, "probe from no Catamaran leader: " + peer.ip());
            return;
        }
        boolean follows = follow(context, peer, peer.pledge().get());
        context.emit(new Effect.ReplyPeer(arrived.replyId(), follows, context.self()));
    }

    static void onCommit(StepContext context, Event.CommitArrived arrived) {
        RaftPeer source = arrived.source();
        List<Change> changes = new ArrayList<>(List.of(arrived.change()));
        changes.addAll(arrived.more());
        if (!context.isMember(source.ip()) || source.pledge().isEmpty()) {
            refuse(
                    context,
                    arrived.replyId(),
                    500,
                    "peer(" + source.ip() + ") tried to publish data but wasn't leader");
            return;
        }
        RaftPeer.Pledge pledge = source.pledge().get();
        if (!follow(context, source, pledge) || !areOf(pledge.ballot(), changes)) {
            refuse(
                    context,
                    arrived.replyId(),
                    500,
                    "out of date publish, pub-term:"
                            + source.term()
                            + ", cur-term: "
                            + context.held.term()
                            + ", pub-ballot: "
                            + pledge.ballot()
                            + ", cur-ballot: "
                            + context.held.ballot());
            return;
        }
        if (pledge.epoch() < context.epoch) {
            refuse(
                    context,
                    arrived.replyId(),
                    500,
                    "out of date publish, pub-epoch: "
                            + pledge.epoch()
                            + ", cur-epoch: "
                            + context.epoch);
            return;
        }
        boolean whole = !context.held.mixed() && !context.held.damaged();
        Set<String> changed = new HashSet<>();
        for (Change change : changes) {
            Position at = context.held.position();
            if (!whole || at.ballot() != pledge.ballot()) {
                break;
            }
            if (at.next().equals(change.position())) {
                context.held = context.held.after(change);
                context.emit(new Effect.SaveChange(change));
                changed.add(change.key());
            }
        }
        Position last = changes.get(changes.size() - 1).position();
        boolean has = whole && context.held.position().compareTo(last) >= 0;
        if (!changed.isEmpty()) {
            raiseTerm(context, source.term());
        }
        if (has && context.held.position().ballot() == pledge.ballot()) {
            context.emit(new Effect.ReplyText(arrived.replyId(), 200, "ok"));
        } else {
            refuse(
                    context,
                    arrived.replyId(),
                    500,
                    "not the next version, pub-position: "
                            + changes.get(0).position()
                            + ", cur-position: "
                            + context.held.position());
        }
        if (!changed.isEmpty()) {
            context.emit(new Effect.Changed(changed));
        }
    }

    private static boolean areOf(long ballot, List<Change> changes) {
        return changes.stream().allMatch(change -> change.position().ballot() == ballot);
    }

    /** Takes a leader by its ballot; false if a higher one, or another leader, is known. */
    private static boolean follow(StepContext context, RaftPeer peer, RaftPeer.Pledge pledge) {
        long ballot = pledge.ballot();
        if (ballot < context.held.ballot()
                || ballot > context.held.ballot() + StepContext.MAX_BALLOT_JUMP
                || peer.ip().equals(context.settings.self())) {
            return false;
        }
        context.adoptBallot(ballot);
        Optional<String> known = context.leader;
        if (context.leads() || (known.isPresent() && !known.get().equals(peer.ip()))) {
            return false;
        }
        context.role = RaftPeer.State.FOLLOWER;
        context.votes.clear();
        context.saw(peer);
        if (known.isEmpty()) {
            context.leader = Optional.of(peer.ip());
            context.note("leader-followed leader=" + peer.ip() + " ballot=" + ballot);
        }
        context.resetLeaderDue();
        if (pledge.position().index() == 0) {
            // it still gathers, and will write all before it is heard again
            context.leaderDueMs += LeaderRecovery.graceMs(context);
        }
        return true;
    }

    private static void raiseTerm(StepContext context, long term) {
        if (term > context.held.term()) {
            context.held = context.held.withTerm(term);
            context.emit(new Effect.SaveTerm(term));
        }
    }

    private static void refuse(StepContext context, long replyId, int status, String text) {
        context.emit(new Effect.ReplyText(replyId, status, text));
    }
}

package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a follower makes of its leader's messages (spec: legacy-raft 3.6, 4.2, 4.4). */
final class Following {

    private Following() {}

    static void onBeat(Draft draft, Event.BeatArrived arrived) {
        Beat beat = arrived.beat();
        RaftPeer peer = beat.peer();
        if (!draft.isMember(peer.ip()) || peer.ip().equals(draft.settings.self())) {
            refuse(draft, arrived.replyId(), 400, "beat from a stranger: " + peer.ip());
            return;
        }
        if (peer.state() != RaftPeer.State.LEADER) {
            refuse(
                    draft,
                    arrived.replyId(),
                    400,
                    "invalid state from master, state: " + peer.state());
            return;
        }
        if (peer.pledge().isEmpty()) {
            refuse(
                    draft,
                    arrived.replyId(),
                    400,
                    "out of date beat, beat-from-term: "
                            + peer.term()
                            + ", beat-to-term: "
                            + draft.held.term()
                            + ": this member follows leaders that pledge a ballot only");
            return;
        }
        RaftPeer.Pledge pledge = peer.pledge().get();
        if (!follow(draft, peer, pledge)) {
            draft.emit(new Effect.ReplyPeer(arrived.replyId(), false, draft.self()));
            return;
        }
        raiseTerm(draft, peer.term());
        if (pledge.epoch() < draft.epoch) {
            // it leads, but has not heard of the move of the transition: nothing of it is stored
            draft.emit(new Effect.ReplyPeer(arrived.replyId(), true, draft.self()));
            return;
        }
        Catching.onTarget(draft, beat, pledge.position(), arrived.replyId());
    }

    static void onProbe(Draft draft, Event.ProbeArrived arrived) {
        RaftPeer peer = arrived.leader();
        if (!draft.isMember(peer.ip())
                || peer.state() != RaftPeer.State.LEADER
                || peer.pledge().isEmpty()) {
            refuse(draft, arrived.replyId(), 400, "probe from no leader of ours: " + peer.ip());
            return;
        }
        boolean follows = follow(draft, peer, peer.pledge().get());
        draft.emit(new Effect.ReplyPeer(arrived.replyId(), follows, draft.self()));
    }

    static void onCommit(Draft draft, Event.CommitArrived arrived) {
        RaftPeer source = arrived.source();
        List<Change> changes = new ArrayList<>(List.of(arrived.change()));
        changes.addAll(arrived.more());
        if (!draft.isMember(source.ip()) || source.pledge().isEmpty()) {
            refuse(
                    draft,
                    arrived.replyId(),
                    500,
                    "peer(" + source.ip() + ") tried to publish data but wasn't leader");
            return;
        }
        RaftPeer.Pledge pledge = source.pledge().get();
        if (!follow(draft, source, pledge) || !areOf(pledge.ballot(), changes)) {
            refuse(
                    draft,
                    arrived.replyId(),
                    500,
                    "out of date publish, pub-term:"
                            + source.term()
                            + ", cur-term: "
                            + draft.held.term()
                            + ", pub-ballot: "
                            + pledge.ballot()
                            + ", cur-ballot: "
                            + draft.held.ballot());
            return;
        }
        if (pledge.epoch() < draft.epoch) {
            refuse(
                    draft,
                    arrived.replyId(),
                    500,
                    "out of date publish, pub-epoch: "
                            + pledge.epoch()
                            + ", cur-epoch: "
                            + draft.epoch);
            return;
        }
        boolean whole = !draft.held.mixed() && !draft.held.damaged();
        Set<String> changed = new HashSet<>();
        for (Change change : changes) {
            Position at = draft.held.position();
            if (!whole || at.ballot() != pledge.ballot()) {
                break;
            }
            if (at.next().equals(change.position())) {
                draft.held = draft.held.after(change);
                draft.emit(new Effect.SaveChange(change));
                changed.add(change.key());
            }
        }
        Position last = changes.get(changes.size() - 1).position();
        boolean has = whole && draft.held.position().compareTo(last) >= 0;
        if (!changed.isEmpty()) {
            raiseTerm(draft, source.term());
        }
        if (has && draft.held.position().ballot() == pledge.ballot()) {
            draft.emit(new Effect.ReplyText(arrived.replyId(), 200, "ok"));
        } else {
            refuse(
                    draft,
                    arrived.replyId(),
                    500,
                    "not the next version, pub-position: "
                            + changes.get(0).position()
                            + ", cur-position: "
                            + draft.held.position());
        }
        if (!changed.isEmpty()) {
            draft.emit(new Effect.Changed(changed));
        }
    }

    private static boolean areOf(long ballot, List<Change> changes) {
        return changes.stream().allMatch(change -> change.position().ballot() == ballot);
    }

    /** Takes a leader by its ballot; false if a higher one, or another leader, is known. */
    private static boolean follow(Draft draft, RaftPeer peer, RaftPeer.Pledge pledge) {
        long ballot = pledge.ballot();
        if (ballot < draft.held.ballot()
                || ballot > draft.held.ballot() + Draft.MAX_BALLOT_JUMP
                || peer.ip().equals(draft.settings.self())) {
            return false;
        }
        draft.adoptBallot(ballot);
        Optional<String> known = draft.leader;
        if (draft.leads() || (known.isPresent() && !known.get().equals(peer.ip()))) {
            return false;
        }
        draft.role = RaftPeer.State.FOLLOWER;
        draft.votes.clear();
        draft.saw(peer);
        if (known.isEmpty()) {
            draft.leader = Optional.of(peer.ip());
            draft.note("leader-followed leader=" + peer.ip() + " ballot=" + ballot);
        }
        draft.resetLeaderDue();
        if (pledge.position().index() == 0) {
            // it still gathers, and will write all before it is heard again
            draft.leaderDueMs += Gathering.graceMs(draft);
        }
        return true;
    }

    private static void raiseTerm(Draft draft, long term) {
        if (term > draft.held.term()) {
            draft.held = draft.held.withTerm(term);
            draft.emit(new Effect.SaveTerm(term));
        }
    }

    private static void refuse(Draft draft, long replyId, int status, String text) {
        draft.emit(new Effect.ReplyText(replyId, status, text));
    }
}

package dev.catamaran.legacyraft.core;

import java.util.Optional;

/** Runs elections (spec: legacy-raft 3.2-3.4, made safe by ballot and position). */
final class VoteHandler {

    private VoteHandler() {}

    static void campaign(StepContext context) {
        context.resetLeaderDue();
        boolean proves = context.held.position().index() != 0;
        if (context.held.damaged() && proves && context.settings.members().size() > 1) {
            // its position would win, and the others would delete what it has lost; without one it
            // unites what all have
            return;
        }
        context.dropCatchUp();
        long ballot = context.held.ballot() + 1;
        long term =
                context.seen.values().stream()
                                .mapToLong(RaftPeer::term)
                                .reduce(context.held.term(), Math::max)
                        + 1;
        Optional<String> vote = Optional.of(context.settings.self());
        context.held = context.held.withBallot(ballot, vote, term);
        context.emit(new Effect.SaveBallot(ballot, vote, term));
        context.role = RaftPeer.State.CANDIDATE;
        context.leader = Optional.empty();
        context.votes.clear();
        context.votes.add(context.settings.self());
        RaftPeer candidate = context.self();
        for (String member : context.settings.others()) {
            context.emit(new Effect.SendVote(member, candidate));
        }
        leadIfElected(context);
    }

    static void onAsked(StepContext context, Event.VoteAsked asked) {
        RaftPeer candidate = asked.candidate();
        if (!context.isMember(candidate.ip())) {
            context.emit(
                    new Effect.ReplyText(
                            asked.replyId(), 500, "can not find peer: " + candidate.ip()));
            return;
        }
        if (candidate.pledge().isPresent()) {
            consider(context, candidate, candidate.pledge().get());
        } else {
            outgrow(context, candidate);
        }
        context.emit(new Effect.ReplyPeer(asked.replyId(), true, context.self()));
    }

    /**
     * A real candidate gets no vote, but refuses beats of a lower term than its own from then on
     * (spec: legacy-raft 3.6, 9.3.8).
     */
    private static void outgrow(StepContext context, RaftPeer candidate) {
        long term = context.held.term();
        if (candidate.term() > term + StepContext.MAX_TERM_JUMP) {
            context.note(
                    "term-refused candidate="
                            + candidate.ip()
                            + " because=term "
                            + candidate.term()
                            + " is too far ahead of "
                            + term);
            return;
        }
        context.saw(candidate);
        if (context.leads() && candidate.term() > term) {
            context.held = context.held.withTerm(candidate.term());
            context.emit(new Effect.SaveTerm(candidate.term()));
        }
    }

    private static void consider(StepContext context, RaftPeer candidate, RaftPeer.Pledge pledge) {
        if (pledge.ballot() > context.held.ballot() + StepContext.MAX_BALLOT_JUMP) {
            context.note(
                    "vote-refused candidate="
                            + candidate.ip()
                            + " because=ballot "
                            + pledge.ballot()
                            + " is too far ahead of "
                            + context.held.ballot());
            return;
        }
        context.saw(candidate);
        context.adoptBallot(pledge.ballot());
        if (winsSplitVote(context, candidate, pledge)) {
            // longer than a beat interval, in case the rival has won by another member's vote
            context.leaderDueMs =
                    Math.min(context.leaderDueMs, context.settings.beatIntervalMs() * 3 / 2);
        }
        boolean free =
                context.held.votedFor().isEmpty()
                        || context.held.votedFor().get().equals(candidate.ip());
        boolean complete = pledge.position().compareTo(context.held.position()) >= 0;
        if (pledge.ballot() != context.held.ballot() || !free || !complete) {
            return;
        }
        Optional<String> vote = Optional.of(candidate.ip());
        long term = Math.max(context.held.term(), candidate.term());
        context.held = context.held.withBallot(pledge.ballot(), vote, term);
        context.emit(new Effect.SaveBallot(pledge.ballot(), vote, term));
        context.resetLeaderDue();
    }

    /**
     * Whether this member and a rival campaign in one ballot, and this one should try again first.
     * Random timeouts alone can split the vote several times in a row, at a timeout each. The first
     * start is left to them, because its leader may be silent for long.
     */
    private static boolean winsSplitVote(
            StepContext context, RaftPeer rival, RaftPeer.Pledge pledge) {
        int ahead = context.held.position().compareTo(pledge.position());
        return context.role == RaftPeer.State.CANDIDATE
                && pledge.ballot() == context.held.ballot()
                && context.held.position().index() != 0
                && (ahead != 0 ? ahead > 0 : context.settings.self().compareTo(rival.ip()) < 0);
    }

    static void onAnswered(StepContext context, Event.VoteAnswered answered) {
        RaftPeer peer = answered.peer();
        if (peer.pledge().isEmpty() || !peer.ip().equals(answered.member())) {
            return;
        }
        context.saw(peer);
        RaftPeer.Pledge pledge = peer.pledge().get();
        if (pledge.ballot() > context.held.ballot()) {
            context.adoptBallot(pledge.ballot());
            return;
        }
        boolean granted =
                context.role == RaftPeer.State.CANDIDATE
                        && pledge.ballot() == context.held.ballot()
                        && peer.voteFor().equals(Optional.of(context.settings.self()));
        if (granted && context.isMember(peer.ip())) {
            context.votes.add(peer.ip());
            leadIfElected(context);
        }
    }

    private static void leadIfElected(StepContext context) {
        if (context.votes.size() < context.settings.majority()) {
            return;
        }
        context.role = RaftPeer.State.LEADER;
        context.leader = Optional.of(context.settings.self());
        context.leadership =
                new LeaderState(context.held.ballot(), context.settings.others(), context.nowMs);
        context.note(
                "leader-elected ballot="
                        + context.held.ballot()
                        + " term="
                        + context.held.term()
                        + " position="
                        + context.held.position());
        LeaderHandler.begin(context, context.leadership);
    }
}

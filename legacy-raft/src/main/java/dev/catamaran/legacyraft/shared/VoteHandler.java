package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.RaftPeer;
import java.util.Optional;

/** Runs elections (spec: legacy-raft 3.2 to 3.4). */
final class VoteHandler {

    /** How long an empty member waits for the others to say what they have. */
    private static final long LOOK_MS = 2_000;

    /**
     * In how many campaigns in a row a candidate is denied a vote because of a live leader, or
     * because it has not said what it has.
     */
    private static final int MAX_DENIED = 2;

    /** How often an empty member leaves it to the others that have records. */
    private static final int MAX_LOOKS = 3;

    private VoteHandler() {}

    static void campaign(StepContext context) {
        context.resetLeaderDue();
        if (!context.isMember(context.me()) || mustLookFirst(context)) {
            return;
        }
        // beats do not raise a follower's term in 1.x, so the leader's may be ahead of ours
        long term = nextTerm(context);
        context.leader = Optional.empty();
        context.vote(term, Optional.of(context.me()));
        context.role = RaftPeer.State.CANDIDATE;
        context.votes.clear();
        context.votes.add(context.me());
        RaftPeer candidate = context.self();
        for (String member : context.others()) {
            context.emit(new Effect.SendVote(member, candidate));
        }
        leadIfElected(context);
    }

    /**
     * The next term that is ours by our place in the list. A real voter forgets its vote when it
     * restarts and may give it twice in a term; so no two of ours campaign in the same one.
     */
    private static long nextTerm(StepContext context) {
        long above =
                Math.max(context.held.term(), Math.max(context.leaderTerm, context.passedTerm)) + 1;
        int size = context.members.size();
        return above + Math.floorMod(context.members.indexOf(context.me()) - above, size);
    }

    /**
     * An empty member must not lead others that have data: its first beat would delete it. One that
     * has lost a part of its files leaves it to the others, too, if they have not.
     */
    private static boolean mustLookFirst(StepContext context) {
        if (!context.has(Defence.NO_EMPTY_LEADER)
                || isWhole(context)
                || context.others().isEmpty()) {
            return false;
        }
        boolean looked = context.nowMs - context.lookedMs < 2 * context.core().leaderTimeoutMs();
        boolean hasSome = context.held.datums().size() > 0;
        boolean othersHave =
                context.told.values().stream()
                        .anyMatch(
                                told ->
                                        told.records() > 0
                                                && (told.whole() || !hasSome)
                                                && told.atMs() >= context.lookedMs
                                                && looked);
        if (looked && (!othersHave || context.looks >= MAX_LOOKS)) {
            // it reads what its voters hold before its first beat; nobody else seems to lead
            context.looks = 0;
            context.lookedMs = Long.MIN_VALUE / 2;
            return false;
        }
        if (!looked) {
            context.lookedMs = context.nowMs;
            context.leaderDueMs = LOOK_MS;
        } else {
            context.looks++;
            context.note(
                    "no-campaign because=this member is empty or has lost files, and others have"
                            + " records");
            context.lookedMs = Long.MIN_VALUE / 2;
            return true;
        }
        for (String member : context.others()) {
            context.emit(new Effect.AskServices(member));
        }
        return true;
    }

    static void onAsked(StepContext context, Event.VoteAsked asked) {
        RaftPeer candidate = asked.candidate();
        if (!context.isMember(candidate.ip())) {
            context.emit(
                    new Effect.ReplyText(
                            asked.replyId(),
                            500,
                            "caused: can not find peer: " + candidate.ip() + ";"));
            return;
        }
        if (mayVote(context, candidate)) {
            if (context.lead != null) {
                context.stepDown(
                        "term " + candidate.term() + " of " + candidate.ip() + " was seen");
            }
            context.role = RaftPeer.State.FOLLOWER;
            context.leader = Optional.empty();
            context.votes.clear();
            context.vote(candidate.term(), Optional.of(candidate.ip()));
            context.resetLeaderDue();
        }
        context.emit(new Effect.ReplyPeer(asked.replyId(), true, context.selfFor(candidate)));
    }

    private static boolean mayVote(StepContext context, RaftPeer candidate) {
        long term = context.held.term();
        if (candidate.term() <= term || candidate.ip().equals(context.me())) {
            return false;
        }
        if (!Terms.believes(context, candidate.ip(), candidate.term())) {
            context.note(
                    "vote-refused candidate="
                            + candidate.ip()
                            + " because=term "
                            + candidate.term()
                            + " is too far ahead of "
                            + term);
            return false;
        }
        return !context.has(Defence.NO_EMPTY_LEADER) || !isDenied(context, candidate);
    }

    private static boolean isDenied(StepContext context, RaftPeer candidate) {
        String member = candidate.ip();
        boolean led = hasLiveLeader(context, member) && !winsByRealVotes(context, candidate);
        StepContext.Told told = context.told.get(member);
        boolean known =
                told != null && context.nowMs - told.atMs() < 2 * context.core().leaderTimeoutMs();
        // one of ours does not campaign while it is empty
        boolean mayBeEmpty =
                candidate.pledge().isEmpty() && isWhole(context) && !(known && told.records() > 0);
        if (!led && !mayBeEmpty) {
            context.denied.remove(member);
            return false;
        }
        int campaigns = countDenied(context, member);
        if (!led) {
            // this member will ask soon, and be refused below that
            context.passedTerm = Math.max(context.passedTerm, candidate.term());
        }
        // a leader whose beats somebody refuses steps down by itself. For a follower, who goes on
        // asking cannot follow the leader that it hears
        return (context.lead != null && led) || (mayBeEmpty && known) || campaigns <= MAX_DENIED;
    }

    /**
     * Whether one of ours needs only the real followers of this leader, who vote for anybody. To
     * lead on is not safe then: a fetch that ends late puts their term back (spec: legacy-raft
     * 3.8), and they acknowledge changes that the winner has not read.
     */
    private static boolean winsByRealVotes(StepContext context, RaftPeer candidate) {
        LeaderState lead = context.lead;
        if (lead == null || candidate.pledge().isEmpty()) {
            return false;
        }
        int real =
                LeaderHandler.realFollowers(context, lead, context.core().leaderTimeoutMs()).size();
        return real + 1 >= context.majority();
    }

    /**
     * Counts the campaigns of a candidate, not its requests: they may come at any speed. A follower
     * asks it what it has, once in each.
     */
    private static int countDenied(StepContext context, String member) {
        long timeoutMs = context.core().leaderTimeoutMs();
        StepContext.Denied before = context.denied.get(member);
        long sinceMs = before == null ? Long.MAX_VALUE : context.nowMs - before.sinceMs();
        if (before != null && sinceMs < timeoutMs / 2) {
            return before.campaigns();
        }
        boolean inARow = before != null && sinceMs < 2 * timeoutMs;
        int campaigns = inARow ? before.campaigns() + 1 : 1;
        context.denied.put(member, new StepContext.Denied(campaigns, context.nowMs));
        if (context.lead == null) {
            context.emit(new Effect.AskServices(member));
        }
        return campaigns;
    }

    /** Whether this member has records, and all that it ever had. */
    private static boolean isWhole(StepContext context) {
        return context.held.datums().size() > 0 && !context.held.damaged();
    }

    private static boolean hasLiveLeader(StepContext context, String besides) {
        if (context.lead != null) {
            return LeaderHandler.hasQuorum(context, context.lead);
        }
        return context.leader.isPresent()
                && !context.leader.get().equals(besides)
                && context.nowMs - context.heardLeaderMs < 2 * context.core().beatIntervalMs();
    }

    static void onAnswered(StepContext context, Event.VoteAnswered answered) {
        RaftPeer peer = answered.peer();
        boolean known = context.isMember(peer.ip()) && peer.ip().equals(answered.member());
        if (!known && context.has(Defence.MEMBERS_ONLY)) {
            return;
        }
        context.seen.put(peer.ip(), peer);
        boolean counts =
                peer.voteFor().equals(Optional.of(context.me()))
                        && (peer.term() == context.held.term()
                                || !context.has(Defence.COUNTED_VOTES));
        if (context.role == RaftPeer.State.CANDIDATE && counts) {
            context.votes.add(peer.ip());
            leadIfElected(context);
        } else if (isOver(context, peer)) {
            if (context.lead != null) {
                context.stepDown("term " + peer.term() + " of " + peer.ip() + " was seen");
            }
            context.role = RaftPeer.State.FOLLOWER;
            context.vote(peer.term(), Optional.empty());
        }
        if (context.lead != null && counts) {
            // one that voted earlier may have lost files: then it takes this one's word as well
            context.votes.add(peer.ip());
            LeaderHandler.gather(context, context.lead, peer.ip());
        }
    }

    /**
     * Whether an answer shows that this member's term has passed. Terms of real followers run ahead
     * of their leader's by themselves; one of ours is in a higher term only if it has voted in it.
     */
    private static boolean isOver(StepContext context, RaftPeer peer) {
        boolean counts =
                context.role == RaftPeer.State.CANDIDATE
                        || (context.lead != null && peer.pledge().isPresent());
        return counts
                && peer.term() > context.held.term()
                && Terms.believes(context, peer.ip(), peer.term());
    }

    private static void leadIfElected(StepContext context) {
        if (context.lead == null && context.votes.size() >= context.majority()) {
            LeaderHandler.begin(context);
        }
    }
}

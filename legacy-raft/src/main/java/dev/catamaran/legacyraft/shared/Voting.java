package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.RaftPeer;
import java.util.Optional;

/** Who becomes leader (spec: legacy-raft 3.2 to 3.4). */
final class Voting {

    /** How long an empty member waits for the others to say what they have. */
    private static final long LOOK_MS = 2_000;

    /**
     * In how many campaigns in a row a candidate is denied a vote because of a live leader, or
     * because it has not said what it has.
     */
    private static final int MAX_DENIED = 2;

    /** How often an empty member leaves it to the others that have records. */
    private static final int MAX_LOOKS = 3;

    private Voting() {}

    static void campaign(Work work) {
        work.resetLeaderDue();
        if (!work.isMember(work.me()) || mustLookFirst(work)) {
            return;
        }
        // beats do not raise a follower's term in 1.x, so the leader's may be ahead of ours
        long term = nextTerm(work);
        work.leader = Optional.empty();
        work.vote(term, Optional.of(work.me()));
        work.role = RaftPeer.State.CANDIDATE;
        work.votes.clear();
        work.votes.add(work.me());
        RaftPeer candidate = work.self();
        for (String member : work.others()) {
            work.emit(new Effect.SendVote(member, candidate));
        }
        leadIfElected(work);
    }

    /**
     * The next term that is ours by our place in the list. A real voter forgets its vote when it
     * restarts and may give it twice in a term; so no two of ours campaign in the same one.
     */
    private static long nextTerm(Work work) {
        long above = Math.max(work.held.term(), Math.max(work.leaderTerm, work.passedTerm)) + 1;
        int size = work.members.size();
        return above + Math.floorMod(work.members.indexOf(work.me()) - above, size);
    }

    /**
     * An empty member must not lead others that have data: its first beat would delete it. One that
     * has lost a part of its files leaves it to the others, too, if they have not.
     */
    private static boolean mustLookFirst(Work work) {
        if (!work.has(Defence.NO_EMPTY_LEADER) || isWhole(work) || work.others().isEmpty()) {
            return false;
        }
        boolean looked = work.nowMs - work.lookedMs < 2 * work.core().leaderTimeoutMs();
        boolean hasSome = work.held.datums().size() > 0;
        boolean othersHave =
                work.told.values().stream()
                        .anyMatch(
                                told ->
                                        told.records() > 0
                                                && (told.whole() || !hasSome)
                                                && told.atMs() >= work.lookedMs
                                                && looked);
        if (looked && (!othersHave || work.looks >= MAX_LOOKS)) {
            // it reads what its voters hold before its first beat; nobody else seems to lead
            work.looks = 0;
            work.lookedMs = Long.MIN_VALUE / 2;
            return false;
        }
        if (!looked) {
            work.lookedMs = work.nowMs;
            work.leaderDueMs = LOOK_MS;
        } else {
            work.looks++;
            work.note(
                    "no-campaign because=this member is empty or has lost files, and others have"
                            + " records");
            work.lookedMs = Long.MIN_VALUE / 2;
            return true;
        }
        for (String member : work.others()) {
            work.emit(new Effect.AskServices(member));
        }
        return true;
    }

    static void onAsked(Work work, Event.VoteAsked asked) {
        RaftPeer candidate = asked.candidate();
        if (!work.isMember(candidate.ip())) {
            work.emit(
                    new Effect.ReplyText(
                            asked.replyId(),
                            500,
                            "caused: can not find peer: " + candidate.ip() + ";"));
            return;
        }
        if (mayVote(work, candidate)) {
            if (work.lead != null) {
                work.stepDown("term " + candidate.term() + " of " + candidate.ip() + " was seen");
            }
            work.role = RaftPeer.State.FOLLOWER;
            work.leader = Optional.empty();
            work.votes.clear();
            work.vote(candidate.term(), Optional.of(candidate.ip()));
            work.resetLeaderDue();
        }
        work.emit(new Effect.ReplyPeer(asked.replyId(), true, work.selfFor(candidate)));
    }

    private static boolean mayVote(Work work, RaftPeer candidate) {
        long term = work.held.term();
        if (candidate.term() <= term || candidate.ip().equals(work.me())) {
            return false;
        }
        if (!Terms.believes(work, candidate.ip(), candidate.term())) {
            work.note(
                    "vote-refused candidate="
                            + candidate.ip()
                            + " because=term "
                            + candidate.term()
                            + " is too far ahead of "
                            + term);
            return false;
        }
        return !work.has(Defence.NO_EMPTY_LEADER) || !isDenied(work, candidate);
    }

    private static boolean isDenied(Work work, RaftPeer candidate) {
        String member = candidate.ip();
        boolean led = hasLiveLeader(work, member) && !winsByRealVotes(work, candidate);
        Work.Told told = work.told.get(member);
        boolean known =
                told != null && work.nowMs - told.atMs() < 2 * work.core().leaderTimeoutMs();
        // one of ours does not campaign while it is empty
        boolean mayBeEmpty =
                candidate.pledge().isEmpty() && isWhole(work) && !(known && told.records() > 0);
        if (!led && !mayBeEmpty) {
            work.denied.remove(member);
            return false;
        }
        int campaigns = countDenied(work, member);
        if (!led) {
            // this member will ask soon, and be refused below that
            work.passedTerm = Math.max(work.passedTerm, candidate.term());
        }
        // a leader whose beats somebody refuses steps down by itself. For a follower, who goes on
        // asking cannot follow the leader that it hears
        return (work.lead != null && led) || (mayBeEmpty && known) || campaigns <= MAX_DENIED;
    }

    /**
     * Whether one of ours needs only the real followers of this leader, who vote for anybody. To
     * lead on is not safe then: a fetch that ends late puts their term back (spec: legacy-raft
     * 3.8), and they acknowledge changes that the winner has not read.
     */
    private static boolean winsByRealVotes(Work work, RaftPeer candidate) {
        Lead lead = work.lead;
        if (lead == null || candidate.pledge().isEmpty()) {
            return false;
        }
        int real = Ruling.realFollowers(work, lead, work.core().leaderTimeoutMs()).size();
        return real + 1 >= work.majority();
    }

    /**
     * Counts the campaigns of a candidate, not its requests: they may come at any speed. A follower
     * asks it what it has, once in each.
     */
    private static int countDenied(Work work, String member) {
        long timeoutMs = work.core().leaderTimeoutMs();
        Work.Denied before = work.denied.get(member);
        long sinceMs = before == null ? Long.MAX_VALUE : work.nowMs - before.sinceMs();
        if (before != null && sinceMs < timeoutMs / 2) {
            return before.campaigns();
        }
        boolean inARow = before != null && sinceMs < 2 * timeoutMs;
        int campaigns = inARow ? before.campaigns() + 1 : 1;
        work.denied.put(member, new Work.Denied(campaigns, work.nowMs));
        if (work.lead == null) {
            work.emit(new Effect.AskServices(member));
        }
        return campaigns;
    }

    /** Whether this member has records, and all that it ever had. */
    private static boolean isWhole(Work work) {
        return work.held.datums().size() > 0 && !work.held.damaged();
    }

    private static boolean hasLiveLeader(Work work, String besides) {
        if (work.lead != null) {
            return Ruling.hasQuorum(work, work.lead);
        }
        return work.leader.isPresent()
                && !work.leader.get().equals(besides)
                && work.nowMs - work.heardLeaderMs < 2 * work.core().beatIntervalMs();
    }

    static void onAnswered(Work work, Event.VoteAnswered answered) {
        RaftPeer peer = answered.peer();
        boolean known = work.isMember(peer.ip()) && peer.ip().equals(answered.member());
        if (!known && work.has(Defence.MEMBERS_ONLY)) {
            return;
        }
        work.seen.put(peer.ip(), peer);
        boolean counts =
                peer.voteFor().equals(Optional.of(work.me()))
                        && (peer.term() == work.held.term() || !work.has(Defence.COUNTED_VOTES));
        if (work.role == RaftPeer.State.CANDIDATE && counts) {
            work.votes.add(peer.ip());
            leadIfElected(work);
        } else if (isOver(work, peer)) {
            if (work.lead != null) {
                work.stepDown("term " + peer.term() + " of " + peer.ip() + " was seen");
            }
            work.role = RaftPeer.State.FOLLOWER;
            work.vote(peer.term(), Optional.empty());
        }
        if (work.lead != null && counts) {
            // one that voted earlier may have lost files: then it takes this one's word as well
            work.votes.add(peer.ip());
            Ruling.gather(work, work.lead, peer.ip());
        }
    }

    /**
     * Whether an answer shows that this member's term has passed. Terms of real followers run ahead
     * of their leader's by themselves; one of ours is in a higher term only if it has voted in it.
     */
    private static boolean isOver(Work work, RaftPeer peer) {
        boolean counts =
                work.role == RaftPeer.State.CANDIDATE
                        || (work.lead != null && peer.pledge().isPresent());
        return counts
                && peer.term() > work.held.term()
                && Terms.believes(work, peer.ip(), peer.term());
    }

    private static void leadIfElected(Work work) {
        if (work.lead == null && work.votes.size() >= work.majority()) {
            Ruling.begin(work);
        }
    }
}

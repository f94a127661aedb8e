package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Outcome;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts and ends the leadership of a Catamaran member, and sends its heartbeats (spec: legacy-raft
 * 3.5, 9.1 D1, 9.3).
 */
final class LeaderHandler {

    /** Pause before a voter that did not answer is asked again for what it holds. */
    private static final long ASK_AGAIN_MS = 1_000;

    /**
     * Followers fetch what is raised; real ones take a while over a thousand keys. Beyond that,
     * values that differ in nothing that a client wrote are left as they are.
     */
    private static final int MAX_LEVELLED = 1_000;

    /** Ten publishes: as far as a real server comes before it hears of its successor. */
    private static final long REAL_QUEUE_TERMS = 1_000;

    private LeaderHandler() {}

    static void begin(StepContext context) {
        LeaderState lead = new LeaderState(context.held.term(), context.nowMs, context.held);
        context.lead = lead;
        context.role = RaftPeer.State.LEADER;
        context.leader = Optional.of(context.me());
        context.leaderTerm = lead.term;
        context.fromLeader = KeyMap.empty();
        context.progress.stopsAwaiting();
        context.asked.clear();
        Quarantine.unite(context, lead);
        lead.gathered.add(context.me());
        if (context.held.damaged()) {
            lead.damaged.add(context.me());
        }
        context.votes.forEach(voter -> lead.answeredMs.put(voter, context.nowMs));
        context.note("leader-elected term=" + lead.term + " votes=" + context.votes.size());
        for (String voter : context.others()) {
            if (context.votes.contains(voter)) {
                gather(context, lead, voter);
            }
        }
        serveIfGathered(context, lead);
    }

    /** Asks a voter what it holds: it follows no older leader any more. */
    static void gather(StepContext context, LeaderState lead, String voter) {
        if (!lead.gathered.contains(voter) && !lead.awaited.containsKey(voter)) {
            lead.awaited.put(voter, Integer.MAX_VALUE);
            context.emit(new Effect.AskServices(voter));
        }
    }

    /**
     * A follower whose copy has a timestamp not below ours would never fetch ours (9.1 D4): ours is
     * raised above it.
     *
     * @param first whether the member is read for the first time: the same version may be another
     *     leader's, with another value
     */
    static void level(StepContext context, LeaderState lead, Datum theirs, boolean first) {
        Optional<Datum> own = context.held.datums().get(theirs.key());
        if (own.isEmpty() || !context.has(Defence.RISING_TIMESTAMPS)) {
            return;
        }
        Datum ours = own.get();
        boolean otherText =
                first
                        && theirs.timestamp() == ours.timestamp()
                        && !theirs.value().equals(ours.value());
        boolean hidden =
                theirs.timestamp() > ours.timestamp()
                        || (otherText
                                && (lead.levelled < MAX_LEVELLED || Contents.differ(ours, theirs)));
        if (hidden) {
            lead.levelled++;
            long timestamp =
                    Math.max(
                            ProposalHandler.nextTimestamp(context, lead, ours.key()),
                            theirs.timestamp() + 1);
            context.put(ours.key(), ours.value(), timestamp);
            Copies.changed(context, lead, List.of(ours.key()));
        }
    }

    static void gathered(StepContext context, LeaderState lead, String voter) {
        lead.awaited.remove(voter);
        lead.gathered.add(voter);
        serveIfGathered(context, lead);
    }

    /**
     * Whether this member has read what may have been acknowledged: a majority that has lost no
     * files holds it, and so do all together, whatever they have lost.
     */
    private static boolean hasGathered(StepContext context, LeaderState lead) {
        long whole = lead.gathered.stream().filter(one -> !lead.damaged.contains(one)).count();
        return whole >= context.majority() || lead.gathered.containsAll(context.members);
    }

    static void serveIfGathered(StepContext context, LeaderState lead) {
        if (!lead.serving
                && hasGathered(context, lead)
                && !LeaderRecovery.awaitsWitness(context, lead)) {
            LeaderRecovery.dropDeleted(context, lead);
            lead.serving = true;
            Quarantine.isOver(context);
            context.isWhole();
            context.heardReal = false;
            context.asked.values().removeIf(one -> one.purpose() == StepContext.Purpose.GATHER);
            lead.awaited.clear();
            context.note(
                    "leader-ready term=" + lead.term + " keys=" + context.held.datums().size());
            context.emit(new Effect.LeadershipReady(lead.term));
            newRound(context, lead);
        }
    }

    static void onTick(StepContext context, LeaderState lead) {
        if (context.has(Defence.LEASE) && !hasQuorum(context, lead)) {
            context.stepDown(
                    "no majority answered for " + context.core().leaderTimeoutMs() + " ms");
            return;
        }
        context.resetLeaderDue();
        ProposalHandler.expire(context, lead);
        expireProofs(context, lead);
        if (ProposalHandler.isFull(context, lead) && lead.ops.isEmpty()) {
            context.stepDown("its term has no timestamps left after " + lead.numbers + " changes");
            VoteHandler.campaign(context);
            return;
        }
        askAgain(context, lead);
        SwitchRepair.onTick(context, lead);
        if (!lead.serving) {
            gatherOn(context, lead);
        } else if (context.heartbeatDueMs <= 0) {
            newRound(context, lead);
        }
    }

    /** Those who did not say what they have may be asked again. */
    private static void askAgain(StepContext context, LeaderState lead) {
        if (context.nowMs - lead.lookedMs >= ASK_AGAIN_MS) {
            lead.lookedMs = context.nowMs;
            lead.awaited.values().removeIf(left -> left == Integer.MAX_VALUE);
            if (lead.serving) {
                Copies.lookAgain(context, lead);
            }
        }
    }

    private static void gatherOn(StepContext context, LeaderState lead) {
        if (context.nowMs - lead.sinceMs > context.core().gatherTimeoutMs()) {
            context.stepDown("what a majority holds could not be read in time");
            return;
        }
        for (String voter : context.others()) {
            if (context.votes.contains(voter)) {
                gather(context, lead, voter);
            }
        }
        serveIfGathered(context, lead);
    }

    static boolean hasQuorum(StepContext context, LeaderState lead) {
        return answeredWithin(context, lead, context.core().leaderTimeoutMs());
    }

    /** Whether a majority, self included, answered lately. */
    static boolean answeredWithin(StepContext context, LeaderState lead, long withinMs) {
        long heard =
                context.others().stream()
                        .filter(member -> answered(context, lead, member, withinMs))
                        .count();
        return heard + 1 >= context.majority();
    }

    private static boolean answered(
            StepContext context, LeaderState lead, String member, long withinMs) {
        return context.nowMs - lead.answeredMs.getOrDefault(member, Long.MIN_VALUE / 2) < withinMs;
    }

    /** Members that answered lately, and not as one of ours. */
    static Set<String> realFollowers(StepContext context, LeaderState lead, long withinMs) {
        return context.others().stream()
                .filter(member -> answered(context, lead, member, withinMs))
                .filter(member -> isReal(context, member))
                .collect(Collectors.toUnmodifiableSet());
    }

    static boolean isReal(StepContext context, String member) {
        return context.seen.containsKey(member) && mayBeReal(context, member);
    }

    /** Whether a member is a real server, or has not said what it is. */
    static boolean mayBeReal(StepContext context, String member) {
        RaftPeer seen = context.seen.get(member);
        return seen == null || seen.pledge().isEmpty();
    }

    /** A beat names every key: what it leaves out is deleted everywhere (9.3). */
    static void newRound(StepContext context, LeaderState lead) {
        lead.round++;
        context.heartbeatDueMs = context.core().beatIntervalMs();
        List<Beat.Item> items = new ArrayList<>(context.held.datums().size());
        context.held
                .datums()
                .forEach(
                        (key, datum) ->
                                items.add(new Beat.Item(key, datum.timestamp(), Position.NONE)));
        Beat beat = new Beat(context.self(), items);
        for (String member : context.others()) {
            context.emit(new Effect.SendBeat(member, lead.round, beat));
            lead.openBeats.merge(member, Set.of(lead.round), LeaderHandler::both);
        }
        endProofs(context, lead);
    }

    private static Set<Long> both(Set<Long> open, Set<Long> more) {
        return Stream.concat(open.stream(), more.stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** A beat was answered or failed; after this none of its round comes to the member. */
    static void onBeatOver(StepContext context, String member, long round) {
        LeaderState lead = context.lead;
        if (lead != null) {
            lead.openBeats.computeIfPresent(
                    member,
                    (any, open) ->
                            open.stream()
                                    .filter(other -> other != round)
                                    .collect(Collectors.toUnmodifiableSet()));
            ProposalHandler.onBeatOver(context, lead, member);
        }
    }

    static void onBeatAnswered(StepContext context, Event.BeatAnswered answered) {
        RaftPeer peer = answered.peer();
        LeaderState lead = context.lead;
        if (!context.isMember(peer.ip()) || !peer.ip().equals(answered.member())) {
            return;
        }
        RaftPeer before = context.seen.put(peer.ip(), peer);
        if (lead == null) {
            return;
        }
        if (before != null && peer.term() < before.term() && mayBeReal(context, peer.ip())) {
            // real servers forget their term when they start, and some of them their files
            lead.gathered.remove(peer.ip());
        }
        if (peer.term() > lead.term && context.has(Defence.LEASE)) {
            overtaken(context, peer.ip(), peer.term(), peer.pledge().isEmpty());
            return;
        }
        onBeatOver(context, peer.ip(), answered.round());
        lead.answeredMs.put(peer.ip(), context.nowMs);
        lead.answeredRound.merge(peer.ip(), answered.round(), Math::max);
        if (lead.serving) {
            gather(context, lead, peer.ip());
        }
        endProofs(context, lead);
    }

    static void onBeatRefused(StepContext context, Event.BeatRefused refused) {
        LeaderState lead = context.lead;
        if (lead != null && refused.term() > lead.term && context.has(Defence.LEASE)) {
            overtaken(context, refused.member(), refused.term(), true);
        } else if (lead != null) {
            // it does not say which one, and deletes nothing for it
            lead.openBeats.remove(refused.member());
            ProposalHandler.onBeatOver(context, lead, refused.member());
        }
    }

    /**
     * Somebody is further: a new election, soon, must be above it. A real server that was deposed
     * works off its queue and adds 100 with each entry until a beat that it believes reaches it.
     */
    private static void overtaken(StepContext context, String member, long term, boolean real) {
        context.stepDown(member + " is in term " + term);
        if (Terms.believes(context, member, term)) {
            context.passedTerm = Math.max(context.passedTerm, term + (real ? REAL_QUEUE_TERMS : 0));
            context.leaderDueMs = context.core().beatIntervalMs() / 5;
        }
    }

    static void onConfirm(StepContext context, Event.ConfirmWanted wanted) {
        LeaderState lead = context.lead;
        if (lead == null || !lead.serving) {
            context.end(
                    wanted.opId(), new Outcome.NotNow("this member does not lead the legacy raft"));
            return;
        }
        lead.proofs.add(
                new LeaderState.Proof(
                        wanted.opId(),
                        lead.round + 1,
                        Progress.position(lead.term, lead.numbers),
                        context.nowMs + wanted.timeoutMs()));
        newRound(context, lead);
    }

    /** Ends the proofs that a majority has given and for which nothing earlier is open. */
    static void endProofs(StepContext context, LeaderState lead) {
        lead.proofs.removeIf(
                proof -> {
                    long proved =
                            lead.answeredRound.values().stream()
                                    .filter(round -> round >= proof.round())
                                    .count();
                    boolean done =
                            proved + 1 >= context.majority() && !lead.hasOpenBefore(proof.opId());
                    if (done) {
                        context.end(proof.opId(), new Outcome.Committed(proof.position()));
                    }
                    return done;
                });
    }

    private static void expireProofs(StepContext context, LeaderState lead) {
        lead.proofs.removeIf(
                proof -> {
                    boolean late = proof.deadlineMs() <= context.nowMs;
                    if (late) {
                        context.end(
                                proof.opId(), new Outcome.NotNow("no majority answered in time"));
                    }
                    return late;
                });
    }
}

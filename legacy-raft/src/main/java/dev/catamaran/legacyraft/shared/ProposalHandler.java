package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Outcome;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.core.Tombstone;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Handles writes while a Catamaran member leads (spec: legacy-raft 4.1, 4.3). */
final class ProposalHandler {

    /** Changes that wait at once; more are refused, nothing is queued unbounded. */
    static final int MAX_WAITING = 1_000;

    /**
     * Timestamps are the leader's term times two to this, and the number of the change in it: they
     * order all changes of leaders of ours, whatever key they are about.
     */
    private static final int TERM_SHIFT = 20;

    /** Changes after which a leader takes no more in its term; those under way still fit. */
    private static final long LAST_NUMBER = (1L << TERM_SHIFT) - 8 * MAX_WAITING;

    private static final String NO_MAJORITY =
            "data publish failed, caused failed to notify majority";

    private static final String NOT_AT_SENDER =
            "data publish failed, caused the server that sent it did not take it in time";

    private ProposalHandler() {}

    static void onWanted(StepContext context, Event.ChangeWanted wanted) {
        LeaderState lead = context.lead;
        if (lead == null || !lead.serving) {
            context.end(
                    wanted.opId(),
                    new Outcome.NotNow("this member does not lead the legacy raft, or not yet"));
            return;
        }
        if (context.has(Defence.LEASE)
                && !LeaderHandler.answeredWithin(context, lead, Copies.lively(context))) {
            context.end(wanted.opId(), new Outcome.NotNow("no majority answers this leader"));
            return;
        }
        if (isFull(context, lead)) {
            context.end(wanted.opId(), new Outcome.NotNow("the leader begins a new term"));
            return;
        }
        if (lead.ops.size() + lead.queue.size() >= MAX_WAITING) {
            context.end(
                    wanted.opId(),
                    new Outcome.NotNow(MAX_WAITING + " changes already wait for a majority"));
            return;
        }
        Set<String> senders = others(context, wanted.senders());
        Optional<String> refusal =
                wanted.value()
                        .flatMap(
                                any ->
                                        Copies.crossing(context, lead, senders, wanted.key())
                                                .or(
                                                        () ->
                                                                Copies.refusal(
                                                                        context,
                                                                        lead,
                                                                        senders,
                                                                        wanted.key())));
        if (refusal.isPresent()) {
            context.end(wanted.opId(), new Outcome.NotNow(refusal.get()));
            return;
        }
        LeaderState.Queued queued =
                new LeaderState.Queued(
                        wanted.opId(),
                        wanted.key(),
                        wanted.value(),
                        senders,
                        context.nowMs + context.core().publishTimeoutMs());
        if (mustWait(context, lead, wanted.key())) {
            lead.queue.add(queued);
        } else {
            carryOut(context, lead, queued);
        }
    }

    private static Set<String> others(StepContext context, Set<String> senders) {
        return senders.stream()
                .filter(context.others()::contains)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** 1.x has one lock for all keys, held for up to 5 s. */
    static boolean mustWait(StepContext context, LeaderState lead, String key) {
        return context.has(Defence.KEY_BY_KEY)
                ? lead.ops.values().stream().anyMatch(op -> op.key().equals(key))
                        || lead.queue.stream().anyMatch(queued -> queued.key().equals(key))
                : !lead.ops.isEmpty();
    }

    private static void carryOut(StepContext context, LeaderState lead, LeaderState.Queued queued) {
        String key = queued.key();
        long proven = context.unproven.get(key).orElse(context.held.lastTimestamp(key));
        if (queued.value().isPresent()) {
            long timestamp = nextTimestamp(context, lead, key);
            boolean makes = context.held.datums().get(key).isEmpty();
            context.put(key, queued.value().get(), timestamp);
            context.unproven = context.unproven.with(key, proven);
            Datum datum =
                    new Datum(
                            key,
                            queued.value().get(),
                            timestamp,
                            Progress.position(lead.term, lead.numbers + 1));
            send(context, lead, queued, new Change.Put(datum), makes);
        } else {
            long timestamp = nextTimestamp(context, lead, key);
            context.delete(key, timestamp);
            context.unproven = context.unproven.with(key, proven);
            Tombstone gone =
                    new Tombstone(key, timestamp, Progress.position(lead.term, lead.numbers + 1));
            send(context, lead, queued, new Change.Delete(gone), false);
            deleteInstances(context, lead, key);
        }
    }

    /** Whether timestamps of this term run out, see {@link #TERM_SHIFT}. */
    static boolean isFull(StepContext context, LeaderState lead) {
        return lead.numbers >= LAST_NUMBER && context.has(Defence.RISING_TIMESTAMPS);
    }

    /** The term of the leader of ours that gave a timestamp; 0 if a real one did. */
    static long term(long timestamp) {
        return timestamp >>> TERM_SHIFT;
    }

    /** How many changes its leader had made before the one with this timestamp. */
    static long number(long timestamp) {
        return timestamp & ((1L << TERM_SHIFT) - 1);
    }

    static long nextTimestamp(StepContext context, LeaderState lead, String key) {
        if (!context.has(Defence.RISING_TIMESTAMPS)) {
            return context.held.datums().get(key).map(Datum::timestamp).orElse(0L) + 1;
        }
        long changes = Math.min(lead.numbers, (1L << TERM_SHIFT) - 1);
        return Math.max(context.held.lastTimestamp(key) + 1, (lead.term << TERM_SHIFT) + changes);
    }

    /** The switches, whose timestamp real followers must not fetch over (9.1 D7), go by commit. */
    private static void send(
            StepContext context,
            LeaderState lead,
            LeaderState.Queued queued,
            Change change,
            boolean makes) {
        RaftPeer source = context.self();
        Set<String> later =
                context.others().stream()
                        .filter(member -> makes && lead.mayBeat(member))
                        .filter(member -> LeaderHandler.isReal(context, member))
                        .collect(Collectors.toUnmodifiableSet());
        lead.numbers++;
        Copies.sent(context, lead, queued.key());
        lead.ops.put(
                lead.numbers,
                new LeaderState.Op(
                        lead.numbers,
                        queued,
                        change,
                        Set.of(context.me()),
                        Copies.awaited(context, lead, queued.senders()),
                        later));
        for (String member : context.others()) {
            if (!later.contains(member)) {
                context.emit(new Effect.SendCommit(member, source, change));
            }
        }
        endIfDone(context, lead, lead.numbers);
    }

    /** On a leader the cascade is broadcast (4.3); nobody waits for it. */
    private static void deleteInstances(StepContext context, LeaderState lead, String key) {
        Optional<Datum> instances =
                LegacyKey.instancesBeside(key).flatMap(context.held.datums()::get);
        if (instances.isEmpty()) {
            return;
        }
        String list = instances.get().key();
        long timestamp = nextTimestamp(context, lead, list);
        context.delete(list, timestamp);
        lead.numbers++;
        Copies.sent(context, lead, list);
        Change gone =
                new Change.Delete(
                        new Tombstone(list, timestamp, Progress.position(lead.term, lead.numbers)));
        RaftPeer source = context.self();
        for (String member : context.others()) {
            context.emit(new Effect.SendCommit(member, source, gone));
        }
    }

    static void onAnswered(StepContext context, Event.CommitAnswered answered) {
        LeaderState lead = context.lead;
        if (lead == null || !context.isMember(answered.member())) {
            return;
        }
        if (!answered.accepted()) {
            onFailed(context, answered.member(), answered.position());
            return;
        }
        lead.answeredMs.put(answered.member(), context.nowMs);
        note(context, lead, answered.member(), answered.position(), true);
        LeaderState.Op op = op(lead, answered.position());
        if (op != null) {
            lead.ops.put(op.number(), op.with(answered.member()));
            endIfDone(context, lead, op.number());
        }
    }

    private static void note(
            StepContext context,
            LeaderState lead,
            String member,
            Position position,
            boolean taken) {
        if (position.equals(Progress.position(lead.term, position.index()))) {
            Copies.answered(context, lead, member, position.index(), taken);
        }
    }

    /** The change an answer is about; an earlier leadership of this member had the same numbers. */
    private static LeaderState.@Nullable Op op(LeaderState lead, Position position) {
        return position.equals(Progress.position(lead.term, position.index()))
                ? lead.ops.get(position.index())
                : null;
    }

    /** No beat is under way to a member: what waited for that is sent. */
    static void onBeatOver(StepContext context, LeaderState lead, String member) {
        if (lead.mayBeat(member)) {
            return;
        }
        for (LeaderState.Op op : List.copyOf(lead.ops.values())) {
            if (op.later().contains(member)) {
                lead.ops.put(op.number(), op.sent(member));
                context.emit(new Effect.SendCommit(member, context.self(), op.change()));
            }
        }
    }

    /** A member did not take a change: the next beat brings it. */
    static void onFailed(StepContext context, String member, Position position) {
        LeaderState lead = context.lead;
        if (lead != null) {
            note(context, lead, member, position, false);
        }
        LeaderState.Op op = lead == null ? null : op(lead, position);
        if (lead != null && op != null) {
            lead.ops.put(op.number(), op.goingOnWithout(member));
            endIfDone(context, lead, op.number());
        }
    }

    private static void endIfDone(StepContext context, LeaderState lead, long number) {
        LeaderState.Op op = Optional.ofNullable(lead.ops.get(number)).orElseThrow();
        if (hasMajority(context, op)) {
            context.unproven = context.unproven.without(op.key());
        }
        if (hasMajority(context, op) && op.copies().stream().noneMatch(context::isMember)) {
            lead.ops.remove(number);
            Copies.settle(context, lead, op);
            Optional<Datum> witness =
                    op.change() instanceof Change.Delete
                            ? witness(context, lead)
                            : Optional.empty();
            if (witness.isPresent()) {
                carryOut(context, lead, op.wish().goingOnWith(witness.get()));
                return;
            }
            context.end(op.opId(), new Outcome.Committed(Progress.position(lead.term, number)));
            next(context, lead);
            LeaderHandler.endProofs(context, lead);
        }
    }

    /**
     * A delete leaves no trace on a real server. So some other datum is written once more after it:
     * by its timestamp a later leader sees that the server has come farther than itself ({@link
     * LeaderRecovery#dropDeleted}). Where all are busy, what is under way will do.
     */
    private static Optional<Datum> witness(StepContext context, LeaderState lead) {
        if (context.others().stream()
                .noneMatch(member -> LeaderHandler.mayBeReal(context, member))) {
            return Optional.empty();
        }
        Optional<Datum> last =
                context.held
                        .datums()
                        .get(lead.witness)
                        .filter(one -> mayWitness(context, lead, one));
        if (last.isEmpty()) {
            last =
                    context.held.datums().values().stream()
                            .filter(one -> mayWitness(context, lead, one))
                            .findFirst();
            last.ifPresent(found -> lead.witness = found.key());
        }
        return last;
    }

    /** Real servers must not fetch switches (spec: legacy-raft 9.1 D7). */
    private static boolean mayWitness(StepContext context, LeaderState lead, Datum one) {
        return !one.key().equals(LegacyKey.SWITCH_KEY) && !mustWait(context, lead, one.key());
    }

    private static boolean hasMajority(StepContext context, LeaderState.Op op) {
        return op.acks().stream().filter(context::isMember).count() >= context.majority();
    }

    /** Carries out what waited for keys that are free now, each key in its order. */
    private static void next(StepContext context, LeaderState lead) {
        List<LeaderState.Queued> waiting = List.copyOf(lead.queue);
        lead.queue.clear();
        for (LeaderState.Queued queued : waiting) {
            Optional<String> refusal =
                    queued.value()
                            .flatMap(
                                    any ->
                                            Copies.refusal(
                                                    context, lead, queued.senders(), queued.key()));
            if (mustWait(context, lead, queued.key())) {
                lead.queue.add(queued);
            } else if (refusal.isPresent()) {
                context.end(queued.opId(), new Outcome.NotNow(refusal.get()));
            } else {
                carryOut(context, lead, queued);
            }
        }
    }

    /** A real server that answers nothing keeps nobody waiting but who may have sent it. */
    private static Outcome lateOutcome(StepContext context, LeaderState lead, LeaderState.Op op) {
        if (!hasMajority(context, op)) {
            return new Outcome.Unknown(NO_MAJORITY);
        }
        return op.copies().stream().noneMatch(op.wish().senders()::contains)
                ? new Outcome.Committed(Progress.position(lead.term, op.number()))
                : new Outcome.Unknown(NOT_AT_SENDER);
    }

    static void expire(StepContext context, LeaderState lead) {
        lead.queue.removeIf(
                queued -> {
                    boolean late = queued.deadlineMs() <= context.nowMs;
                    if (late) {
                        context.end(
                                queued.opId(),
                                new Outcome.NotNow("another change of its key took too long"));
                    }
                    return late;
                });
        boolean freed =
                lead.ops
                        .values()
                        .removeIf(
                                op -> {
                                    boolean late = op.wish().deadlineMs() <= context.nowMs;
                                    if (late) {
                                        Copies.settle(context, lead, op);
                                        context.end(op.opId(), lateOutcome(context, lead, op));
                                    }
                                    return late;
                                });
        if (freed) {
            next(context, lead);
        }
        LeaderHandler.endProofs(context, lead);
    }
}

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

/** Changes at a leader of ours (spec: legacy-raft 4.1, 4.3). */
final class Publishing {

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

    private Publishing() {}

    static void onWanted(Work work, Event.ChangeWanted wanted) {
        Lead lead = work.lead;
        if (lead == null || !lead.serving) {
            work.end(
                    wanted.opId(),
                    new Outcome.NotNow("this member does not lead the legacy raft, or not yet"));
            return;
        }
        if (work.has(Defence.LEASE) && !Ruling.answeredWithin(work, lead, Copies.lively(work))) {
            work.end(wanted.opId(), new Outcome.NotNow("no majority answers this leader"));
            return;
        }
        if (isFull(work, lead)) {
            work.end(wanted.opId(), new Outcome.NotNow("the leader begins a new term"));
            return;
        }
        if (lead.ops.size() + lead.queue.size() >= MAX_WAITING) {
            work.end(
                    wanted.opId(),
                    new Outcome.NotNow(MAX_WAITING + " changes already wait for a majority"));
            return;
        }
        Set<String> senders = others(work, wanted.senders());
        Optional<String> refusal =
                wanted.value()
                        .flatMap(
                                any ->
                                        Copies.crossing(work, lead, senders, wanted.key())
                                                .or(
                                                        () ->
                                                                Copies.refusal(
                                                                        work,
                                                                        lead,
                                                                        senders,
                                                                        wanted.key())));
        if (refusal.isPresent()) {
            work.end(wanted.opId(), new Outcome.NotNow(refusal.get()));
            return;
        }
        Lead.Queued queued =
                new Lead.Queued(
                        wanted.opId(),
                        wanted.key(),
                        wanted.value(),
                        senders,
                        work.nowMs + work.core().publishTimeoutMs());
        if (mustWait(work, lead, wanted.key())) {
            lead.queue.add(queued);
        } else {
            carryOut(work, lead, queued);
        }
    }

    private static Set<String> others(Work work, Set<String> senders) {
        return senders.stream()
                .filter(work.others()::contains)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** 1.x has one lock for all keys, held for up to 5 s. */
    static boolean mustWait(Work work, Lead lead, String key) {
        return work.has(Defence.KEY_BY_KEY)
                ? lead.ops.values().stream().anyMatch(op -> op.key().equals(key))
                        || lead.queue.stream().anyMatch(queued -> queued.key().equals(key))
                : !lead.ops.isEmpty();
    }

    private static void carryOut(Work work, Lead lead, Lead.Queued queued) {
        String key = queued.key();
        long proven = work.unproven.get(key).orElse(work.held.lastTimestamp(key));
        if (queued.value().isPresent()) {
            long timestamp = nextTimestamp(work, lead, key);
            boolean makes = work.held.datums().get(key).isEmpty();
            work.put(key, queued.value().get(), timestamp);
            work.unproven = work.unproven.with(key, proven);
            Datum datum =
                    new Datum(
                            key,
                            queued.value().get(),
                            timestamp,
                            Progress.position(lead.term, lead.numbers + 1));
            send(work, lead, queued, new Change.Put(datum), makes);
        } else {
            long timestamp = nextTimestamp(work, lead, key);
            work.delete(key, timestamp);
            work.unproven = work.unproven.with(key, proven);
            Tombstone gone =
                    new Tombstone(key, timestamp, Progress.position(lead.term, lead.numbers + 1));
            send(work, lead, queued, new Change.Delete(gone), false);
            deleteInstances(work, lead, key);
        }
    }

    /** Whether timestamps of this term run out, see {@link #TERM_SHIFT}. */
    static boolean isFull(Work work, Lead lead) {
        return lead.numbers >= LAST_NUMBER && work.has(Defence.RISING_TIMESTAMPS);
    }

    /** The term of the leader of ours that gave a timestamp; 0 if a real one did. */
    static long term(long timestamp) {
        return timestamp >>> TERM_SHIFT;
    }

    /** How many changes its leader had made before the one with this timestamp. */
    static long number(long timestamp) {
        return timestamp & ((1L << TERM_SHIFT) - 1);
    }

    static long nextTimestamp(Work work, Lead lead, String key) {
        if (!work.has(Defence.RISING_TIMESTAMPS)) {
            return work.held.datums().get(key).map(Datum::timestamp).orElse(0L) + 1;
        }
        long changes = Math.min(lead.numbers, (1L << TERM_SHIFT) - 1);
        return Math.max(work.held.lastTimestamp(key) + 1, (lead.term << TERM_SHIFT) + changes);
    }

    /** The switches, whose timestamp real followers must not fetch over (9.1 D7), go by commit. */
    private static void send(
            Work work, Lead lead, Lead.Queued queued, Change change, boolean makes) {
        RaftPeer source = work.self();
        Set<String> later =
                work.others().stream()
                        .filter(member -> makes && lead.mayBeat(member))
                        .filter(member -> Ruling.isReal(work, member))
                        .collect(Collectors.toUnmodifiableSet());
        lead.numbers++;
        Copies.sent(work, lead, queued.key());
        lead.ops.put(
                lead.numbers,
                new Lead.Op(
                        lead.numbers,
                        queued,
                        change,
                        Set.of(work.me()),
                        Copies.awaited(work, lead, queued.senders()),
                        later));
        for (String member : work.others()) {
            if (!later.contains(member)) {
                work.emit(new Effect.SendCommit(member, source, change));
            }
        }
        endIfDone(work, lead, lead.numbers);
    }

    /** On a leader the cascade is broadcast (4.3); nobody waits for it. */
    private static void deleteInstances(Work work, Lead lead, String key) {
        Optional<Datum> instances = LegacyKey.instancesBeside(key).flatMap(work.held.datums()::get);
        if (instances.isEmpty()) {
            return;
        }
        String list = instances.get().key();
        long timestamp = nextTimestamp(work, lead, list);
        work.delete(list, timestamp);
        lead.numbers++;
        Copies.sent(work, lead, list);
        Change gone =
                new Change.Delete(
                        new Tombstone(list, timestamp, Progress.position(lead.term, lead.numbers)));
        RaftPeer source = work.self();
        for (String member : work.others()) {
            work.emit(new Effect.SendCommit(member, source, gone));
        }
    }

    static void onAnswered(Work work, Event.CommitAnswered answered) {
        Lead lead = work.lead;
        if (lead == null || !work.isMember(answered.member())) {
            return;
        }
        if (!answered.accepted()) {
            onFailed(work, answered.member(), answered.position());
            return;
        }
        lead.answeredMs.put(answered.member(), work.nowMs);
        note(work, lead, answered.member(), answered.position(), true);
        Lead.Op op = op(lead, answered.position());
        if (op != null) {
            lead.ops.put(op.number(), op.with(answered.member()));
            endIfDone(work, lead, op.number());
        }
    }

    private static void note(
            Work work, Lead lead, String member, Position position, boolean taken) {
        if (position.equals(Progress.position(lead.term, position.index()))) {
            Copies.answered(work, lead, member, position.index(), taken);
        }
    }

    /** The change an answer is about; an earlier leadership of this member had the same numbers. */
    private static Lead.@Nullable Op op(Lead lead, Position position) {
        return position.equals(Progress.position(lead.term, position.index()))
                ? lead.ops.get(position.index())
                : null;
    }

    /** No beat is under way to a member: what waited for that is sent. */
    static void onBeatOver(Work work, Lead lead, String member) {
        if (lead.mayBeat(member)) {
            return;
        }
        for (Lead.Op op : List.copyOf(lead.ops.values())) {
            if (op.later().contains(member)) {
                lead.ops.put(op.number(), op.sent(member));
                work.emit(new Effect.SendCommit(member, work.self(), op.change()));
            }
        }
    }

    /** A member did not take a change: the next beat brings it. */
    static void onFailed(Work work, String member, Position position) {
        Lead lead = work.lead;
        if (lead != null) {
            note(work, lead, member, position, false);
        }
        Lead.Op op = lead == null ? null : op(lead, position);
        if (lead != null && op != null) {
            lead.ops.put(op.number(), op.goingOnWithout(member));
            endIfDone(work, lead, op.number());
        }
    }

    private static void endIfDone(Work work, Lead lead, long number) {
        Lead.Op op = Optional.ofNullable(lead.ops.get(number)).orElseThrow();
        if (hasMajority(work, op)) {
            work.unproven = work.unproven.without(op.key());
        }
        if (hasMajority(work, op) && op.copies().stream().noneMatch(work::isMember)) {
            lead.ops.remove(number);
            Copies.settle(work, lead, op);
            Optional<Datum> witness =
                    op.change() instanceof Change.Delete ? witness(work, lead) : Optional.empty();
            if (witness.isPresent()) {
                carryOut(work, lead, op.wish().goingOnWith(witness.get()));
                return;
            }
            work.end(op.opId(), new Outcome.Committed(Progress.position(lead.term, number)));
            next(work, lead);
            Ruling.endProofs(work, lead);
        }
    }

    /**
     * A delete leaves no trace on a real server. So some other datum is written once more after it:
     * by its timestamp a later leader sees that the server has come farther than itself ({@link
     * Uniting#dropDeleted}). Where all are busy, what is under way will do.
     */
    private static Optional<Datum> witness(Work work, Lead lead) {
        if (work.others().stream().noneMatch(member -> Ruling.mayBeReal(work, member))) {
            return Optional.empty();
        }
        Optional<Datum> last =
                work.held.datums().get(lead.witness).filter(one -> mayWitness(work, lead, one));
        if (last.isEmpty()) {
            last =
                    work.held.datums().values().stream()
                            .filter(one -> mayWitness(work, lead, one))
                            .findFirst();
            last.ifPresent(found -> lead.witness = found.key());
        }
        return last;
    }

    /** Real servers must not fetch switches (spec: legacy-raft 9.1 D7). */
    private static boolean mayWitness(Work work, Lead lead, Datum one) {
        return !one.key().equals(LegacyKey.SWITCH_KEY) && !mustWait(work, lead, one.key());
    }

    private static boolean hasMajority(Work work, Lead.Op op) {
        return op.acks().stream().filter(work::isMember).count() >= work.majority();
    }

    /** Carries out what waited for keys that are free now, each key in its order. */
    private static void next(Work work, Lead lead) {
        List<Lead.Queued> waiting = List.copyOf(lead.queue);
        lead.queue.clear();
        for (Lead.Queued queued : waiting) {
            Optional<String> refusal =
                    queued.value()
                            .flatMap(
                                    any ->
                                            Copies.refusal(
                                                    work, lead, queued.senders(), queued.key()));
            if (mustWait(work, lead, queued.key())) {
                lead.queue.add(queued);
            } else if (refusal.isPresent()) {
                work.end(queued.opId(), new Outcome.NotNow(refusal.get()));
            } else {
                carryOut(work, lead, queued);
            }
        }
    }

    /** A real server that answers nothing keeps nobody waiting but who may have sent it. */
    private static Outcome lateOutcome(Work work, Lead lead, Lead.Op op) {
        if (!hasMajority(work, op)) {
            return new Outcome.Unknown(NO_MAJORITY);
        }
        return op.copies().stream().noneMatch(op.wish().senders()::contains)
                ? new Outcome.Committed(Progress.position(lead.term, op.number()))
                : new Outcome.Unknown(NOT_AT_SENDER);
    }

    static void expire(Work work, Lead lead) {
        lead.queue.removeIf(
                queued -> {
                    boolean late = queued.deadlineMs() <= work.nowMs;
                    if (late) {
                        work.end(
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
                                    boolean late = op.wish().deadlineMs() <= work.nowMs;
                                    if (late) {
                                        Copies.settle(work, lead, op);
                                        work.end(op.opId(), lateOutcome(work, lead, op));
                                    }
                                    return late;
                                });
        if (freed) {
            next(work, lead);
        }
        Ruling.endProofs(work, lead);
    }
}

package dev.catamaran.legacyraft.core;

import java.util.Set;

/** Handles writes and leadership checks at the leader (spec: legacy-raft 4.1, 4.3). */
final class ProposalHandler {

    /** Changes in flight at once; 1.x has one. More are refused, nothing is queued unbounded. */
    static final int MAX_OPS = 1_000;

    /** Proofs waited for at once. */
    static final int MAX_CONFIRMS = 10_000;

    private static final long TERM_STEP = 100;

    private ProposalHandler() {}

    static void onChange(StepContext context, Event.ChangeWanted wanted) {
        LeaderState leadership = context.leadership;
        if (leadership == null || leadership.stage != LeaderState.Stage.SERVING) {
            refuse(context, wanted.opId(), notServing(context));
            return;
        }
        if (leadership.ops.size() >= MAX_OPS) {
            refuse(context, wanted.opId(), MAX_OPS + " changes already wait for a majority");
            return;
        }
        Change change = change(context.held, wanted);
        context.held = context.held.after(change);
        context.emit(new Effect.SaveChange(change));
        if (change instanceof Change.Put) {
            context.held = context.held.withTerm(context.held.term() + TERM_STEP);
            context.emit(new Effect.SaveTerm(context.held.term()));
        }
        leadership.remember(change);
        leadership.ops.add(
                new LeaderState.Op(
                        wanted.opId(),
                        change.position(),
                        context.nowMs + context.settings.publishTimeoutMs()));
        context.emit(new Effect.Changed(Set.of(change.key())));
        leadership
                .followers
                .values()
                .forEach(follower -> LeaderHandler.pump(context, leadership, follower));
        LeaderHandler.advance(context, leadership);
    }

    static void onConfirm(StepContext context, Event.ConfirmWanted wanted) {
        LeaderState leadership = context.leadership;
        if (leadership == null) {
            refuse(context, wanted.opId(), notServing(context));
            return;
        }
        if (leadership.confirms.size() >= MAX_CONFIRMS) {
            refuse(context, wanted.opId(), MAX_CONFIRMS + " proofs are already waited for");
            return;
        }
        boolean roundOpen =
                leadership.confirms.stream().anyMatch(open -> open.round() == leadership.round);
        // one round at a time: those who come while it runs share the next one
        leadership.confirms.add(
                new LeaderState.Confirm(
                        wanted.opId(),
                        leadership.round + 1,
                        context.held.position(),
                        context.nowMs + wanted.timeoutMs()));
        if (!roundOpen) {
            Rounds.ofProbes(context, leadership);
        }
        LeaderHandler.advance(context, leadership);
    }

    private static Change change(Held held, Event.ChangeWanted wanted) {
        Position next = held.position().next();
        long timestamp = held.lastTimestamp(wanted.key());
        return wanted.value()
                .<Change>map(
                        value ->
                                new Change.Put(new Datum(wanted.key(), value, timestamp + 1, next)))
                .orElseGet(() -> new Change.Delete(new Tombstone(wanted.key(), timestamp, next)));
    }

    private static String notServing(StepContext context) {
        return context.leads()
                ? "this leader is still bringing a majority to its version"
                : "this member does not lead the legacy raft";
    }

    private static void refuse(StepContext context, long opId, String because) {
        context.emit(new Effect.Ended(opId, new Outcome.NotNow(because)));
    }
}

package dev.catamaran.server.stack.legacy;

import dev.catamaran.judgement.Stack;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.Outcome;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.BatchScope;
import dev.catamaran.server.stack.GroupCommitQueue;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.gate.GateRules;
import dev.catamaran.server.stack.gate.TermFence;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles writes at the leader of the legacy raft. It runs on the thread of the raft loop, so
 * nothing can come between admitting a command, reading the instance list and changing it.
 */
final class LegacyWriteHandler {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyWriteHandler.class);
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(3);

    /**
     * The first time: where nothing was ever decided the answer is that there is none, and clients
     * of a cluster that has just started are held no longer than {@code catamaran.write.hold}.
     */
    private static final Duration FIRST_CONFIRM_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration CONFIRM_PAUSE = Duration.ofMillis(300);

    /** Commands under way at once; more are refused at once. */
    private static final int MAX_QUEUED = 5_000;

    private final ServiceBatches batches = new ServiceBatches();
    private final AtomicInteger queued = new AtomicInteger();
    private final Queue<ServiceBatches.Waiting> arrived = new ConcurrentLinkedQueue<>();
    private final BatchScope scope;
    private final TermFence terms = new TermFence();
    private final RaftLoop loop;
    private final LegacyTable table;
    private final TransitionWatch watch;

    /** The leadership whose epoch the transition group has confirmed. Loop only. */
    private long confirmedLeadership;

    /** Writes of epochs below this are over. Loop only. */
    private long sealedBelow;

    LegacyWriteHandler(RaftLoop loop, LegacyTable table, TransitionWatch watch) {
        this.loop = loop;
        this.scope = new BatchScope(() -> loop.run(this::takeArrived));
        this.table = table;
        this.watch = watch;
    }

    /** A leadership can take changes: the epoch is confirmed first. Loop thread. */
    void onReady(long leadership) {
        confirmEpoch(leadership, FIRST_CONFIRM_TIMEOUT);
    }

    private void confirmEpoch(long leadership, Duration timeout) {
        watch.confirm(timeout)
                .whenComplete(
                        (view, failure) ->
                                loop.run(
                                        () -> {
                                            if (failure == null) {
                                                onConfirmed(leadership, view);
                                            } else {
                                                onUnconfirmed(leadership, failure);
                                            }
                                        }));
    }

    private void onConfirmed(long leadership, TransitionView view) {
        confirmedLeadership = leadership;
        LOG.info(
                "legacy-leader-confirmed leadership={} epoch={}",
                leadership,
                view.upgrade().epoch());
    }

    private void onUnconfirmed(long leadership, Throwable failure) {
        boolean still =
                loop.current()
                        .filter(now -> now.isServing() && now.leadership() == leadership)
                        .isPresent();
        if (still) {
            LOG.debug("legacy-leader-unconfirmed leadership={}", leadership, failure);
            CompletableFuture.delayedExecutor(CONFIRM_PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> loop.run(() -> confirmEpoch(leadership, CONFIRM_TIMEOUT)));
        }
    }

    CompletableFuture<CommandCodec.Result> submit(RegistryCommand command, WriteOrigin origin) {
        CompletableFuture<CommandCodec.Result> result = new CompletableFuture<>();
        if (queued.incrementAndGet() > MAX_QUEUED) {
            queued.decrementAndGet();
            result.complete(notDone(new WriteResult.NotNow(MAX_QUEUED + " commands already wait")));
            return result;
        }
        result.whenComplete((end, failure) -> queued.decrementAndGet());
        arrived.add(new ServiceBatches.Waiting(command, origin, result));
        scope.added();
        return result.completeOnTimeout(
                notDone(new WriteResult.Unknown("no outcome in time")),
                LegacySettings.PUBLISH_TIMEOUT.plusSeconds(1).toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** What this thread submits in {@code submits} makes one change of each service. */
    void together(Runnable submits) {
        scope.together(submits);
    }

    /**
     * Lets a service take its turn when nothing else is left to do: what came for it at once is one
     * change then, and a burst of commands does not keep the leader from hearing its followers.
     * Loop thread.
     */
    private void takeArrived() {
        for (ServiceBatches.Waiting next = arrived.poll(); next != null; next = arrived.poll()) {
            ServiceKey service = next.command().service();
            if (batches.begins(next)) {
                loop.runLast(() -> takeRest(service));
            }
        }
    }

    /** Commands of one service whose turn it is. Loop thread. */
    private void takeAll(List<ServiceBatches.Waiting> commands) {
        List<ServiceBatches.Waiting> open =
                commands.stream().filter(waiting -> !isOver(waiting)).toList();
        ServiceKey service = commands.get(0).command().service();
        ServiceBatches.Batch batch =
                open.isEmpty() ? new ServiceBatches.Batch(List.of(), List.of()) : plan(open);
        CompletableFuture<CommandCodec.Result> end =
                batch.accepted().isEmpty()
                        ? CompletableFuture.completedFuture(
                                notDone(new WriteResult.NotNow("nothing to do")))
                        : carryOut(batch.pieces(), Set.of());
        end.thenAccept(
                result -> {
                    batch.accepted().forEach(waiting -> waiting.result().complete(result));
                    // not in the midst of the step that ended it
                    loop.run(() -> takeRest(service));
                });
    }

    private void takeRest(ServiceKey service) {
        List<ServiceBatches.Waiting> came = batches.next(service);
        if (!came.isEmpty()) {
            takeAll(came);
        }
    }

    /** Refuses what may not be written now. */
    private boolean isOver(ServiceBatches.Waiting waiting) {
        Optional<String> refusal = refusal(waiting.origin());
        refusal.ifPresent(
                because -> waiting.result().complete(notDone(new WriteResult.NotNow(because))));
        return waiting.result().isDone();
    }

    /** Plans on the table, which is read already, unless it lacks a change that is being saved. */
    private ServiceBatches.Batch plan(List<ServiceBatches.Waiting> commands) {
        RegistryCommand first = commands.get(0).command();
        ServiceKey service = first.service();
        Held held = loop.current().orElseThrow().held();
        long now = System.currentTimeMillis();
        if (LegacyRecords.keys(first).stream().noneMatch(loop::isOpen)) {
            return ServiceBatches.plan(
                    held,
                    table.table().entry(service),
                    table.list(service),
                    table.unreadable().contains(service),
                    commands,
                    now);
        }
        Decoded<Optional<ServiceEntry>> entry = LegacyRecords.read(held, service);
        return ServiceBatches.plan(
                held,
                entry.value().flatMap(read -> read),
                table.list(service),
                entry.refused().isPresent(),
                commands,
                now);
    }

    /** Loop thread. */
    private CompletableFuture<CommandCodec.Result> carryOut(
            List<WritePlan.Piece> pieces, Set<String> senders) {
        if (pieces.isEmpty()) {
            long timeoutMs = LegacySettings.PUBLISH_TIMEOUT.toMillis();
            return loop.propose(id -> new Event.ConfirmWanted(id, timeoutMs))
                    .thenApply(outcome -> result(List.of(outcome)));
        }
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
        for (WritePlan.Piece piece : pieces) {
            outcomes.add(
                    loop.propose(
                            id -> new Event.ChangeWanted(id, piece.key(), piece.value(), senders)));
        }
        return GroupCommitQueue.allOf(outcomes).thenApply(LegacyWriteHandler::result);
    }

    /** All committed is done; none taken is not now; anything between is unknown. */
    private static CommandCodec.Result result(List<Outcome> outcomes) {
        if (outcomes.stream().allMatch(outcome -> outcome instanceof Outcome.NotNow)) {
            return notDone(new WriteResult.NotNow(because(outcomes.get(0))));
        }
        long position = 0;
        for (Outcome outcome : outcomes) {
            if (!(outcome instanceof Outcome.Committed committed)) {
                return notDone(new WriteResult.Unknown(because(outcome)));
            }
            position = Math.max(position, committed.position().packed());
        }
        return new CommandCodec.Result(new WriteResult.Done(), position);
    }

    private static String because(Outcome outcome) {
        if (outcome instanceof Outcome.NotNow notNow) {
            return notNow.because();
        }
        return outcome instanceof Outcome.Unknown unknown ? unknown.because() : "committed";
    }

    /** Proves that this member leads and that all it holds is committed; the position. */
    CompletableFuture<Long> confirm(Duration timeout) {
        CompletableFuture<Long> position = new CompletableFuture<>();
        loop.run(
                () ->
                        loop.propose(id -> new Event.ConfirmWanted(id, timeout.toMillis()))
                                .thenAccept(outcome -> complete(position, outcome)));
        return position.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static void complete(CompletableFuture<Long> position, Outcome outcome) {
        if (outcome instanceof Outcome.Committed committed) {
            position.complete(committed.position().packed());
        } else {
            position.completeExceptionally(new IllegalStateException(because(outcome)));
        }
    }

    /** Takes no older write any more; the position when this member leads. */
    CompletableFuture<Optional<Long>> seal(long epoch, Duration timeout) {
        CompletableFuture<Optional<Long>> sealed = new CompletableFuture<>();
        loop.run(
                () -> {
                    sealedBelow = Math.max(sealedBelow, epoch);
                    if (loop.current().filter(MemberState::isLeader).isEmpty()) {
                        sealed.complete(Optional.empty());
                        return;
                    }
                    CompletableFuture<Long> position = new CompletableFuture<>();
                    loop.propose(id -> new Event.ConfirmWanted(id, timeout.toMillis()))
                            .thenAccept(outcome -> complete(position, outcome));
                    position.whenComplete(
                            (packed, failure) -> {
                                if (failure == null) {
                                    sealed.complete(Optional.of(packed));
                                } else {
                                    sealed.completeExceptionally(failure);
                                }
                            });
                });
        return sealed.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** A datum that one of these members sent; real ones send lists made of their own copy. */
    CompletableFuture<RaftReply> onDatum(String key, Optional<String> value, Set<String> senders) {
        CompletableFuture<RaftReply> reply = new CompletableFuture<>();
        loop.run(
                () -> {
                    WriteOrigin origin =
                            new WriteOrigin(
                                    WriteOrigin.Kind.CLIENT, watch.view().upgrade().epoch());
                    Optional<String> stop =
                            refusal(origin).or(() -> value.flatMap(text -> refusal(key, text)));
                    if (stop.isPresent()) {
                        reply.complete(failed(key, stop.get()));
                        return;
                    }
                    carryOut(List.of(new WritePlan.Piece(key, value)), senders)
                            .thenAccept(
                                    result ->
                                            reply.complete(
                                                    result.result() instanceof WriteResult.Done
                                                            ? new RaftReply(200, "ok")
                                                            : failed(
                                                                    key,
                                                                    result.result().because())));
                });
        return reply;
    }

    /** Why a value of another member cannot be stored. Loop thread, on a leader. */
    private Optional<String> refusal(String key, String value) {
        return LegacyRecords.refusal(key, value)
                .map(Refusal::toString)
                .or(() -> ValueSize.refusal(loop.current().orElseThrow().held(), key, value));
    }

    private static RaftReply failed(String key, String because) {
        return new RaftReply(
                500, "caused: Raft put failed, key:" + key + ";caused: " + because + ";");
    }

    /** Why no write may be taken now. Loop thread. */
    private Optional<String> refusal(WriteOrigin origin) {
        Optional<MemberState> state = loop.current();
        if (state.isEmpty() || !state.get().isServing()) {
            return Optional.of("this member does not lead the legacy raft, or not yet");
        }
        boolean confirmed =
                state.get().leadership() == confirmedLeadership
                        || nothingIsDecidedWithoutThis(state.get());
        return confirmed
                ? GateRules.refusal(Stack.LEGACY, watch.view(), origin, sealedBelow)
                        .or(() -> terms.refusal(origin, watch.term()))
                : Optional.of("the leader has not confirmed the epoch since it was elected");
    }

    /**
     * Whether so many members are real servers, and answer this leader as such now, that the
     * transition group has no majority without this member: what it has applied is the last word,
     * and it needs nobody to confirm it. (With a real 1.x server present the primary is legacy.)
     */
    private static boolean nothingIsDecidedWithoutThis(MemberState state) {
        int all = state.peers().size();
        int real = state.realFollowers();
        return real > 0 && all - real - 1 < all / 2 + 1;
    }

    private static CommandCodec.Result notDone(WriteResult result) {
        return new CommandCodec.Result(result, 0);
    }
}

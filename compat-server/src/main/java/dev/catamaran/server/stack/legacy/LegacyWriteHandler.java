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
import dev.catamaran.server.stack.gate.EpochGate;
import dev.catamaran.server.time.Clockwork;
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

/**
 * Handles writes at the leader of the legacy raft. It runs on the thread of the raft loop, so
 * nothing can come between admitting a command, reading the instance list and changing it.
 */
final class LegacyWriteHandler {

    /** Commands under way at once; more are refused at once. */
    private static final int MAX_QUEUED = 5_000;

    private final ServiceBatches batches = new ServiceBatches();
    private final AtomicInteger queued = new AtomicInteger();
    private final Queue<ServiceBatches.Waiting> arrived = new ConcurrentLinkedQueue<>();
    private final BatchScope scope;
    private final RaftLoop loop;
    private final LegacyTable table;

    /** Called on the loop thread only. */
    private final EpochGate gate;

    LegacyWriteHandler(
            RaftLoop loop, LegacyTable table, TransitionWatch watch, Clockwork clockwork) {
        this.loop = loop;
        this.scope = new BatchScope(() -> loop.run(this::takeArrived));
        this.table = table;
        this.gate = new EpochGate(Stack.LEGACY, new GatedRaft(), watch, clockwork);
    }

    /** A leadership can take changes: the epoch is confirmed first. Loop thread. */
    void onReady(long leadership) {
        gate.confirmAhead(leadership, loop::run);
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
        Optional<String> refusal = refusal(Optional.of(waiting.origin()));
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

    /** Proposes changes that the gate has just let through. Loop thread. */
    private CompletableFuture<CommandCodec.Result> carryOut(
            List<WritePlan.Piece> pieces, Set<String> senders) {
        return gate.propose(() -> propose(pieces, senders));
    }

    private CompletableFuture<CommandCodec.Result> propose(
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
                () ->
                        gate.seal(epoch, timeout)
                                .whenComplete(
                                        (position, failure) -> {
                                            if (failure == null) {
                                                sealed.complete(position);
                                            } else {
                                                sealed.completeExceptionally(failure);
                                            }
                                        }));
        return sealed.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** A datum that one of these members sent; real ones send lists made of their own copy. */
    CompletableFuture<RaftReply> onDatum(String key, Optional<String> value, Set<String> senders) {
        CompletableFuture<RaftReply> reply = new CompletableFuture<>();
        loop.run(
                () -> {
                    Optional<String> stop =
                            refusal(Optional.empty())
                                    .or(() -> value.flatMap(text -> refusal(key, text)));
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
        Held held = loop.current().orElseThrow().held();
        return LegacyRecords.refusal(held, key, value)
                .map(Refusal::toString)
                .or(() -> ValueSize.refusal(held, key, value));
    }

    private static RaftReply failed(String key, String because) {
        return new RaftReply(
                500, "caused: Raft put failed, key:" + key + ";caused: " + because + ";");
    }

    /** Why no write may be taken now. Loop thread. */
    private Optional<String> refusal(Optional<WriteOrigin> origin) {
        Optional<MemberState> state = loop.current();
        if (state.isEmpty() || !state.get().isServing()) {
            return Optional.of("this member does not lead the legacy raft, or not yet");
        }
        return gate.refusal(state.get().leadership(), origin);
    }

    /** The legacy raft as the gate sees it. Loop thread. */
    private final class GatedRaft implements EpochGate.Led {

        @Override
        public String name() {
            return LegacyStack.GROUP;
        }

        @Override
        public Optional<Long> leaderTerm() {
            return loop.current().filter(MemberState::isLeader).map(MemberState::leadership);
        }

        @Override
        public CompletableFuture<Long> readIndex(Duration timeout) {
            return confirm(timeout);
        }

        /**
         * Nacos 1.x servers do not vote in the transition group. While enough of them follow this
         * leader, the other members are no majority. (With one present, the primary is legacy.)
         */
        @Override
        public boolean isInEveryTransitionMajority() {
            return loop.current()
                    .filter(
                            state ->
                                    othersLackMajority(state.peers().size(), state.realFollowers()))
                    .isPresent();
        }
    }

    /** Whether the members besides this one and the Nacos servers among them are no majority. */
    private static boolean othersLackMajority(int members, int nacosServers) {
        return nacosServers > 0 && members - nacosServers - 1 < members / 2 + 1;
    }

    private static CommandCodec.Result notDone(WriteResult result) {
        return new CommandCodec.Result(result, 0);
    }
}

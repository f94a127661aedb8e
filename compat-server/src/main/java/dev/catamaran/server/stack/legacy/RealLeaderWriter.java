package dev.catamaran.server.stack.legacy;

import dev.catamaran.judgement.Stack;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstones;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.gate.GateRules;
import dev.catamaran.server.transition.TransitionWatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes while a real server leads the raft. 1.x stores a service's list as one value, and whoever
 * writes sends all of it: two writers with stale copies overwrite each other. So the list is read
 * from the leader before each write, commands of one service go one after the other, and what was
 * written is read back: what another writer overwrote in between is written again, and counted.
 */
final class RealLeaderWriter {

    private static final Logger LOG = LoggerFactory.getLogger(RealLeaderWriter.class);

    /** How often a write is repeated that real writers overwrite. */
    private static final int MAX_TRIES = 4;

    /** Commands that wait for others of their services; more are refused at once. */
    private static final int MAX_WAITING = 2_000;

    /** Nothing is sent for an older command: its client may have given up and written again. */
    private static final long LONGEST_NANOS = LegacySettings.PUBLISH_TIMEOUT.toNanos();

    private final Supplier<Optional<String>> followed;
    private final LongSupplier nanoClock;
    private final RealLeader real;
    private final TransitionWatch watch;
    private final Map<ServiceKey, CompletableFuture<CommandCodec.Result>> last =
            new ConcurrentHashMap<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong repairs = new AtomicLong();

    /** A writer; {@code followed} says which real server this member follows now. */
    RealLeaderWriter(
            Supplier<Optional<String>> followed,
            RealLeader real,
            TransitionWatch watch,
            LongSupplier nanoClock) {
        this.followed = followed;
        this.nanoClock = nanoClock;
        this.real = real;
        this.watch = watch;
    }

    /** One command under way. */
    private record Order(
            String leader, RegistryCommand command, WriteOrigin origin, long cameNanos) {}

    /** Never fails: every end is a result. */
    CompletableFuture<CommandCodec.Result> submit(
            String leader, RegistryCommand command, WriteOrigin origin) {
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            return done(new WriteResult.NotNow(MAX_WAITING + " commands already wait"));
        }
        Order order = new Order(leader, command, origin, nanoClock.getAsLong());
        CompletableFuture<CommandCodec.Result> end = new CompletableFuture<>();
        CompletableFuture<CommandCodec.Result> before = last.put(command.service(), end);
        CompletableFuture<?> turn =
                before == null ? CompletableFuture.completedFuture(null) : before;
        turn.thenCompose(any -> isOverdue(order) ? done(tooSlow(order)) : attempt(order, 1))
                .whenComplete(
                        (result, failure) -> {
                            waiting.decrementAndGet();
                            last.remove(command.service(), end);
                            end.complete(
                                    failure == null
                                            ? result
                                            : result(
                                                    new WriteResult.Unknown(
                                                            String.valueOf(failure))));
                        });
        return end;
    }

    /** Writes that real writers had overwritten and that were written again. */
    long repairs() {
        return repairs.get();
    }

    private CompletableFuture<CommandCodec.Result> attempt(Order order, int number) {
        Optional<String> refusal = refusal(order);
        if (refusal.isPresent()) {
            return done(
                    number == 1
                            ? new WriteResult.NotNow(refusal.get())
                            : new WriteResult.Unknown(refusal.get()));
        }
        return read(order)
                .thenCompose(
                        plan -> {
                            if (plan instanceof WritePlan.Refused refused) {
                                return done(new WriteResult.Rejected(refused.because()));
                            }
                            List<WritePlan.Piece> pieces = ((WritePlan.Changes) plan).pieces();
                            if (pieces.isEmpty()) {
                                return done(new WriteResult.Done());
                            }
                            if (number > 1) {
                                noteRepair(order, number);
                            }
                            return number > MAX_TRIES
                                    ? done(new WriteResult.Unknown(overwritten(order)))
                                    : write(order, pieces, number);
                        })
                .exceptionally(
                        failure ->
                                result(
                                        number == 1
                                                ? new WriteResult.NotNow(unread(order, failure))
                                                : new WriteResult.Unknown(unread(order, failure))));
    }

    private void noteRepair(Order order, int number) {
        LOG.info(
                "legacy-write-overwritten service={} leader={} repairs={} try={}",
                order.command().service(),
                order.leader(),
                repairs.incrementAndGet(),
                number);
    }

    private static String overwritten(Order order) {
        return "other writers overwrote it " + MAX_TRIES + " times at " + order.leader();
    }

    private static String unread(Order order, Throwable failure) {
        return "leader "
                + order.leader()
                + " could not be read: "
                + LegacyLeaderClient.cause(failure);
    }

    /** Why it may not be written now; empty if it may. */
    private Optional<String> refusal(Order order) {
        return followed.get().filter(order.leader()::equals).isPresent()
                ? GateRules.refusal(Stack.LEGACY, watch.view(), order.origin(), 0)
                : Optional.of(order.leader() + " does not lead the legacy raft any more");
    }

    /** What is to be changed at the leader now. */
    private CompletableFuture<WritePlan> read(Order order) {
        return real.read(order.leader(), LegacyRecords.keys(order.command()))
                .thenApply(datums -> plan(order.command(), datums));
    }

    private static WritePlan plan(RegistryCommand command, List<Datum> datums) {
        KeyMap<Datum> all = KeyMap.empty();
        for (Datum datum : datums) {
            all = all.with(datum.key(), datum);
        }
        Held held = Held.EMPTY.at(Position.NONE, all, Tombstones.NONE);
        Decoded<Optional<ServiceEntry>> entry = LegacyRecords.read(held, command.service());
        return WritePlan.of(
                held,
                entry.value().flatMap(read -> read),
                entry.refused().isPresent(),
                command,
                System.currentTimeMillis());
    }

    /** Sends the pieces in order, then looks whether they stayed. */
    private CompletableFuture<CommandCodec.Result> write(
            Order order, List<WritePlan.Piece> pieces, int number) {
        CompletableFuture<Optional<WriteResult>> sent =
                CompletableFuture.completedFuture(Optional.empty());
        for (WritePlan.Piece piece : pieces) {
            boolean first = number == 1 && piece.equals(pieces.get(0));
            sent =
                    sent.thenCompose(
                            failed ->
                                    failed.isPresent()
                                            ? CompletableFuture.completedFuture(failed)
                                            : send(order, piece)
                                                    .thenApply(end -> failure(end, first)));
        }
        return sent.thenCompose(
                failed -> failed.isPresent() ? done(failed.get()) : attempt(order, number + 1));
    }

    private CompletableFuture<WriteResult> send(Order order, WritePlan.Piece piece) {
        return isOverdue(order)
                ? CompletableFuture.completedFuture(tooSlow(order))
                : real.write(order.leader(), piece, order.origin());
    }

    private boolean isOverdue(Order order) {
        return nanoClock.getAsLong() - order.cameNanos() > LONGEST_NANOS;
    }

    private static WriteResult tooSlow(Order order) {
        return new WriteResult.NotNow("the leader " + order.leader() + " is slow to answer");
    }

    /** What certainly was not done is so only while nothing else was. */
    private static Optional<WriteResult> failure(WriteResult end, boolean first) {
        if (end instanceof WriteResult.Done) {
            return Optional.empty();
        }
        return Optional.of(first ? end : new WriteResult.Unknown(String.valueOf(end)));
    }

    private static CommandCodec.Result result(WriteResult result) {
        return new CommandCodec.Result(result, 0);
    }

    private static CompletableFuture<CommandCodec.Result> done(WriteResult result) {
        return CompletableFuture.completedFuture(result(result));
    }
}

package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.server.stack.StoreOf14;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this member's records to those of the group for which real 1.4 servers have left the HTTP
 * raft, and writes through its leader.
 */
final class GroupReader implements RealLeader {

    private static final Logger LOG = LoggerFactory.getLogger(GroupReader.class);

    /** Shorter than a client's patience; a look that found no majority is repeated. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

    private final RaftLoop loop;
    private final StoreOf14 store;
    private final AtomicBoolean reading = new AtomicBoolean();
    private final AtomicBoolean again = new AtomicBoolean();
    private final AtomicLong reads = new AtomicLong();
    private long lastTaken;
    private volatile boolean current;
    private volatile boolean lacksSnapshot;

    GroupReader(RaftLoop loop, StoreOf14 store) {
        this.loop = requireNonNull(loop, "loop is null");
        this.store = requireNonNull(store, "store is null");
        store.onChange(this::look);
    }

    /** Takes over what is new there; does nothing while this member is in the HTTP raft. */
    void look() {
        if (loop.settings().rules() != LegacySettings.Rules.LEFT) {
            return;
        }
        again.set(true);
        if (reading.compareAndSet(false, true)) {
            again.set(false);
            catchUp()
                    .whenComplete(
                            (held, failure) -> {
                                reading.set(false);
                                if (failure == null && again.get()) {
                                    look();
                                }
                            });
        }
    }

    /** Whether the last look found a majority, and took all that it had. */
    boolean isCurrent() {
        return current;
    }

    /** The records as of now, after this member's copy has come as far. */
    private CompletableFuture<Held> catchUp() {
        long read = reads.incrementAndGet();
        return store.read(READ_TIMEOUT)
                .whenComplete((copy, failure) -> take(read, copy))
                .thenCompose(copy -> held());
    }

    /** Reads end in any order, and an older copy must not be what the next list is made of. */
    private synchronized void take(long read, StoreOf14.@Nullable Copy copy) {
        if (read < lastTaken) {
            return;
        }
        loop.post(copy == null ? Event.StoreRead.NOTHING : event(copy));
        current = copy != null;
        if (current) {
            lastTaken = read;
        }
        if (copy != null) {
            boolean lacks = !copy.whole() && loop.state().filter(GroupReader::isEmpty).isPresent();
            if (lacks && !lacksSnapshot) {
                LOG.warn(
                        "awaits-snapshot leader={} because=\"{}\" advice={}",
                        store.leader().orElse("none"),
                        LegacyStack.SNAPSHOT_REASON,
                        LegacyStack.SNAPSHOT_REMEDY);
            }
            lacksSnapshot = lacks;
        }
    }

    private static boolean isEmpty(MemberState state) {
        return state.held().datums().size() + state.held().tombstones().size() == 0;
    }

    /** The Nacos leader without whose snapshot this member cannot serve; empty if it needs none. */
    Optional<String> awaitsSnapshotFrom() {
        return lacksSnapshot ? store.leader() : Optional.empty();
    }

    private Event event(StoreOf14.Copy copy) {
        return new Event.StoreRead(store.leader(), copy.datums(), copy.removed(), copy.whole());
    }

    /** What this member holds after all that was put to it before. */
    private CompletableFuture<Held> held() {
        CompletableFuture<Held> held = new CompletableFuture<>();
        loop.run(() -> loop.current().map(MemberState::held).ifPresent(held::complete));
        return held.orTimeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<List<Datum>> read(String leader, List<String> keys) {
        return catchUp()
                .thenApply(
                        held ->
                                keys.stream()
                                        .flatMap(key -> held.datums().get(key).stream())
                                        .toList());
    }

    @Override
    public CompletableFuture<WriteResult> write(
            String leader, WritePlan.Piece piece, WriteOrigin origin) {
        return store.write(piece.key(), piece.value(), origin);
    }
}

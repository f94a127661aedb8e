package dev.catamaran.server.stack.jraft;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.stack.StoreOf14;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The key-value group as the store of real 1.4 servers, whose leader is one of them. */
final class KeyValuesStore implements StoreOf14 {

    private final RaftGroup group;
    private final KeyValuesState state;
    private final WriteDispatcher dispatcher;

    KeyValuesStore(RaftGroup group, KeyValuesState state, WriteDispatcher dispatcher) {
        this.group = group;
        this.state = state;
        this.dispatcher = dispatcher;
    }

    @Override
    public Optional<String> leader() {
        return group.leader().filter(any -> dispatcher.isLedByReal(group.name()));
    }

    @Override
    public CompletableFuture<Copy> read(Duration timeout) {
        return group.readIndex(timeout).thenApply(index -> state.copy());
    }

    @Override
    public CompletableFuture<WriteResult> write(
            String key, Optional<String> value, WriteOrigin origin) {
        if (leader().isEmpty()) {
            return done(new WriteResult.NotNow("no Nacos server leads " + group.name()));
        }
        Decoded<LegacyKey> legal = LegacyKey.parse(key);
        if (legal instanceof Decoded.Refused<LegacyKey> refused) {
            return done(new WriteResult.Rejected(refused.refusal().toString()));
        }
        return dispatcher.send(request(legal.orThrow(), value), origin);
    }

    /** As real 1.4 servers write it: with timestamp 0 (spec: legacy-raft 6.4). */
    private static WriteRequest request(LegacyKey key, Optional<String> value) {
        return value.isPresent()
                ? Payloads.request(
                        Groups.KEY_VALUES,
                        BatchRequests.WRITE,
                        BatchRequests.encodeWrite(
                                List.of(new LegacyDatum(key.text(), 0, value.get()))))
                : Payloads.request(
                        Groups.KEY_VALUES,
                        BatchRequests.DELETE,
                        BatchRequests.encodeDelete(List.of(key)));
    }

    @Override
    public void onChange(Runnable listener) {
        state.onChange(listener);
    }

    private static CompletableFuture<WriteResult> done(WriteResult result) {
        return CompletableFuture.completedFuture(result);
    }
}

package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Keeps what operators of real servers have set for single instances from hiding what clients
 * register later. Ours set nothing apart from the registration (ADR 0011).
 */
final class OverrideWrites {

    private final JRaftRegistry registry;
    private final BiFunction<WriteRequest, WriteOrigin, CompletableFuture<WriteResult>> send;

    /**
     * Writes beside registrations.
     *
     * @param send has the leader of its group take a write
     */
    OverrideWrites(
            JRaftRegistry registry,
            BiFunction<WriteRequest, WriteOrigin, CompletableFuture<WriteResult>> send) {
        this.registry = requireNonNull(registry, "registry is null");
        this.send = requireNonNull(send, "send is null");
    }

    /**
     * Registers an instance. The mirror's is what the other stack shows, settings and all: nothing
     * may lie over it. Of a client's, what is set for it and what the client says anew is written
     * first, in both places the same: if the rest fails the client may repeat itself, and nothing
     * tells then that it had said something new.
     */
    CompletableFuture<WriteResult> register(
            InstanceRecord now,
            WriteOrigin origin,
            Supplier<CompletableFuture<WriteResult>> registration) {
        Optional<OverrideRecord> set = registry.overrides().override(now.key());
        if (set.isEmpty()) {
            return registration.get();
        }
        if (origin.kind() == WriteOrigin.Kind.MIRROR) {
            return forget(now.key(), origin)
                    .thenCompose(
                            ended ->
                                    ended instanceof WriteResult.Done
                                            ? registration.get()
                                            : CompletableFuture.completedFuture(ended));
        }
        Optional<InstanceRecord> before =
                registry.instanceAt(InstancesState.address(now.key()))
                        .filter(there -> there.key().equals(now.key()));
        OverrideRecord left = set.get().after(before, now);
        if (left.equals(set.get())) {
            return registration.get();
        }
        return send.apply(OverridesState.put(left), origin)
                .thenCompose(
                        ended ->
                                ended instanceof WriteResult.Done
                                        ? registration
                                                .get()
                                                .thenCompose(end -> tidy(end, left, now, origin))
                                        : CompletableFuture.completedFuture(ended));
    }

    /** Forgets a setting that says nothing but what is registered; it is right with it as well. */
    private CompletableFuture<WriteResult> tidy(
            WriteResult registered, OverrideRecord left, InstanceRecord now, WriteOrigin origin) {
        if (registered instanceof WriteResult.NotNow notNow) {
            return CompletableFuture.completedFuture(
                    new WriteResult.Unknown("only a part was written: " + notNow.because()));
        }
        return registered instanceof WriteResult.Done && left.over(now).equals(now)
                ? forget(now.key(), origin).thenApply(any -> registered)
                : CompletableFuture.completedFuture(registered);
    }

    /** Forgets what is set for an instance, if anything is. */
    CompletableFuture<WriteResult> forget(InstanceKey key, WriteOrigin origin) {
        return registry.overrides().override(key).isEmpty()
                ? CompletableFuture.completedFuture(new WriteResult.Done())
                : send.apply(OverridesState.delete(key), origin);
    }
}

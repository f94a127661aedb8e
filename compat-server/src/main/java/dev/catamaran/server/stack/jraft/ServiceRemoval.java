package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Removes a service with all its instances, which are in another group, these first. */
final class ServiceRemoval {

    /** Removals of instances under way at once for one removed service. */
    private static final int REMOVALS_AT_ONCE = 256;

    private final BiFunction<WriteRequest, WriteOrigin, CompletableFuture<WriteResult>> send;

    /**
     * Removes services.
     *
     * @param send has the leader of its group take a write
     */
    ServiceRemoval(BiFunction<WriteRequest, WriteOrigin, CompletableFuture<WriteResult>> send) {
        this.send = requireNonNull(send, "send is null");
    }

    /** Removes the service as it was found; one that gets new instances meanwhile keeps them. */
    CompletableFuture<WriteResult> removeAll(ServiceEntry entry, WriteOrigin origin) {
        List<InstanceRecord> instances = List.copyOf(entry.instances().values());
        CompletableFuture<WriteResult> removed = done(new WriteResult.Done());
        for (int from = 0; from < instances.size(); from += REMOVALS_AT_ONCE) {
            List<InstanceRecord> some =
                    instances.subList(from, Math.min(from + REMOVALS_AT_ONCE, instances.size()));
            boolean first = from == 0;
            removed =
                    removed.thenCompose(
                            before ->
                                    before instanceof WriteResult.Done
                                            ? removeSome(some, origin)
                                                    .thenApply(now -> first ? now : partly(now))
                                            : done(before));
        }
        return removed.thenCompose(
                before ->
                        before instanceof WriteResult.Done
                                ? send.apply(ServicesState.remove(entry.key()), origin)
                                        .thenApply(now -> instances.isEmpty() ? now : partly(now))
                                : done(before));
    }

    /** What is certain of a part is not certain of the whole. */
    private static WriteResult partly(WriteResult later) {
        return later instanceof WriteResult.Done
                ? later
                : new WriteResult.Unknown("only a part was removed: " + later);
    }

    private CompletableFuture<WriteResult> removeSome(
            List<InstanceRecord> instances, WriteOrigin origin) {
        long nowMs = System.currentTimeMillis();
        List<CompletableFuture<WriteResult>> sent =
                instances.stream()
                        .map(instance -> send.apply(InstancesState.delete(instance, nowMs), origin))
                        .toList();
        return CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new))
                .thenApply(
                        all -> {
                            List<WriteResult> ends =
                                    sent.stream().map(CompletableFuture::join).toList();
                            return CombinedResult.of(ends);
                        });
    }

    private static CompletableFuture<WriteResult> done(WriteResult result) {
        return CompletableFuture.completedFuture(result);
    }
}

package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.RegistryCommand.MarkHealth;
import dev.catamaran.registry.v2.InstanceAddress;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.jraft.InstanceWatches.Seen;
import dev.catamaran.server.stack.jraft.InstanceWatches.Watch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the health of instances. The log of 2.x takes whole records only (spec: jraft-groups 3.2),
 * and a real leader appends what it is sent: a registration or removal that gets in between the
 * reading and the entry is undone. The log shows when that has happened, and it is written again.
 */
final class HealthWrites {

    /** Looks at the log for one change of health; with their pauses they outlast an election. */
    static final int MOST_LOOKS = 60;

    private static final Logger LOG = LoggerFactory.getLogger(HealthWrites.class);

    private final JRaftRegistry registry;
    private final Supplier<CompletableFuture<?>> catchUp;
    private final Executor afterPause;

    /**
     * Writes for one registry.
     *
     * @param catchUp completes once it has all that is committed now; fails without a majority
     * @param afterPause runs the next look after a failure
     */
    HealthWrites(
            JRaftRegistry registry, Supplier<CompletableFuture<?>> catchUp, Executor afterPause) {
        this.registry = requireNonNull(registry, "registry is null");
        this.catchUp = requireNonNull(catchUp, "catchUp is null");
        this.afterPause = requireNonNull(afterPause, "afterPause is null");
    }

    /**
     * A leader of ours changes nothing but the health. An instance that is not here yet was
     * registered a moment ago: the next check finds it.
     */
    CompletableFuture<WriteResult> underOurs(
            MarkHealth mark, Function<WriteRequest, CompletableFuture<WriteResult>> send) {
        return registry.instanceAt(InstancesState.address(mark.key()))
                .map(
                        known ->
                                InstancesState.health(
                                        known.withHealthy(mark.healthy()),
                                        System.currentTimeMillis(),
                                        registry.allKnowChange()))
                .map(send)
                .orElseGet(() -> completedFuture(new WriteResult.Done()));
    }

    /**
     * The same where a real server may lead; completes when whatever it has undone is there again.
     */
    CompletableFuture<WriteResult> underReal(
            MarkHealth mark, Function<WriteRequest, CompletableFuture<WriteResult>> send) {
        InstanceAddress address = InstancesState.address(mark.key());
        Optional<Watch> watch =
                registry.watches().open(address, () -> registry.instanceAt(address));
        if (watch.isEmpty()) {
            return completedFuture(new WriteResult.NotNow("its health is being written already"));
        }
        Repair repair = new Repair(address, watch.get(), send);
        return underOurs(mark, repair::send)
                .thenCompose(end -> repair.look().thenApply(nothing -> end))
                .whenComplete((end, failure) -> registry.watches().close(address));
    }

    /** One step after the other, on whichever thread. */
    private final class Repair {
        private final InstanceAddress address;
        private final Watch watch;
        private final Function<WriteRequest, CompletableFuture<WriteResult>> leader;
        private int looks;

        /** Whether an entry of unknown outcome may get into the log yet. */
        private boolean inDoubt;

        /** A second removal would stop the group on a server of 2.0 (spec: jraft-groups 3.2). */
        private boolean removalInDoubt;

        /** Whether the last look has shown that nothing is undone. */
        private boolean isWhole;

        Repair(
                InstanceAddress address,
                Watch watch,
                Function<WriteRequest, CompletableFuture<WriteResult>> leader) {
            this.address = address;
            this.watch = watch;
            this.leader = leader;
        }

        CompletableFuture<WriteResult> send(WriteRequest request) {
            watch.owns(request.getData().toByteArray());
            return leader.apply(request)
                    .whenComplete((end, failure) -> inDoubt |= end instanceof WriteResult.Unknown);
        }

        CompletableFuture<Void> look() {
            if (looks++ == MOST_LOOKS) {
                if (!isWhole) {
                    LOG.error(
                            "write-perhaps-undone instance={} advice=repeat its last registration"
                                    + " or removal: the leader takes no writes from here",
                            address);
                }
                return completedFuture(null);
            }
            isWhole = false;
            return catchUp.get()
                    .handle((index, failure) -> failure == null)
                    .thenCompose(caughtUp -> caughtUp ? mend(watch.seen()) : lookLater());
        }

        private CompletableFuture<Void> mend(Seen seen) {
            isWhole = !seen.isUndone();
            if (isWhole) {
                return inDoubt ? lookLater() : completedFuture(null);
            }
            if (seen.meant().isEmpty() && removalInDoubt) {
                return lookLater();
            }
            LOG.info("written-again instance={} because=a change of its health undid it", address);
            long nowMs = System.currentTimeMillis();
            WriteRequest again =
                    seen.meant()
                            .map(meant -> InstancesState.add(meant, nowMs))
                            .orElseGet(
                                    () -> InstancesState.delete(seen.held().orElseThrow(), nowMs));
            return send(again)
                    .whenComplete(
                            (end, failure) ->
                                    removalInDoubt |=
                                            seen.meant().isEmpty()
                                                    && end instanceof WriteResult.Unknown)
                    .thenCompose(end -> end instanceof WriteResult.Done ? look() : lookLater());
        }

        private CompletableFuture<Void> lookLater() {
            return CompletableFuture.runAsync(() -> {}, afterPause).thenCompose(nothing -> look());
        }
    }
}

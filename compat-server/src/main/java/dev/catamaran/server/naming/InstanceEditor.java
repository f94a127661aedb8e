package dev.catamaran.server.naming;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.WriteResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Changes some fields of registered instances of either kind, and keeps the others. */
public final class InstanceEditor {
    private final NamingService naming;
    private final PersistentRegistry registry;

    /** The fields that a {@code PATCH} names. */
    public record Patch(
            Optional<Double> weight,
            Optional<Boolean> enabled,
            Optional<Boolean> healthy,
            Optional<SortedMap<String, String>> metadata) {}

    /** An instance that a batch names. */
    public record Target(InstanceKey key, boolean ephemeral) {}

    /**
     * The instances of a batch.
     *
     * @param ephemeral the kind that {@code consistencyType} names
     */
    public record Batch(ServiceKey service, Optional<Boolean> ephemeral, Set<Target> targets) {
        /**
         * In Nacos 1.x a kind means all instances of that kind, and naming nothing means none.
         * Nacos 2.x goes by the addresses, and naming nothing means all.
         */
        boolean includes(InstanceRecord instance, Generation generation) {
            boolean ofKind = ephemeral.orElse(instance.ephemeral()) == instance.ephemeral();
            boolean named = targets.contains(new Target(instance.key(), instance.ephemeral()));
            if (generation == Generation.V1) {
                return ephemeral.isPresent() ? ofKind : named;
            }
            return targets.isEmpty()
                    ? ofKind
                    : named || targets.contains(new Target(instance.key(), !instance.ephemeral()));
        }
    }

    /** The instances that were edited, and how all the writes ended together. */
    public record Outcome(List<InstanceRecord> instances, WriteResult result) {}

    public InstanceEditor(NamingService naming, PersistentRegistry registry) {
        this.naming = naming;
        this.registry = registry;
    }

    /** Changes the named fields of the instance that clients see under a key. */
    public CompletableFuture<WriteResult> patch(
            InstanceKey key, Patch patch, Generation generation) {
        boolean ephemeral = naming.find(key, true).isPresent();
        return edit(
                        key.service(),
                        ephemeral,
                        !ephemeral,
                        instance -> instance.key().equals(key),
                        instance -> patched(instance, patch, generation))
                .thenApply(
                        outcome -> {
                            if (outcome.instances().isEmpty()) {
                                String text = "instance not found: " + key.address();
                                throw generation == Generation.V1
                                        ? BadRequest.illegal(text)
                                        : BadRequest.notFound(text, generation);
                            }
                            return outcome.result();
                        });
    }

    /** Nacos 1.x replaces the metadata; 2.x lays it over what is there. */
    private static InstanceRecord patched(
            InstanceRecord instance, Patch patch, Generation generation) {
        SortedMap<String, String> metadata = new TreeMap<>();
        if (generation == Generation.V2 || patch.metadata().isEmpty()) {
            metadata.putAll(instance.metadata());
        }
        metadata.putAll(patch.metadata().orElseGet(TreeMap::new));
        return new InstanceRecord(
                instance.key(),
                patch.weight().orElse(instance.weight()),
                patch.enabled().orElse(instance.enabled()),
                patch.healthy().orElse(instance.healthy()),
                instance.ephemeral(),
                metadata,
                instance.instanceId(),
                instance.extras());
    }

    /** Adds or replaces entries of the metadata of several instances. */
    public CompletableFuture<Outcome> putMetadata(
            Batch batch, Map<String, String> entries, Generation generation) {
        return editMetadata(batch, generation, metadata -> metadata.putAll(entries));
    }

    /** Removes entries of the metadata of several instances. */
    public CompletableFuture<Outcome> removeMetadata(
            Batch batch, Set<String> names, Generation generation) {
        return editMetadata(batch, generation, metadata -> metadata.keySet().removeAll(names));
    }

    private CompletableFuture<Outcome> editMetadata(
            Batch batch, Generation generation, Consumer<Map<String, String>> change) {
        // only persistent instances need a leader, so a service without them does not wait for one
        boolean persistent =
                !batch.ephemeral().orElse(false)
                        && (registry.table()
                                        .entry(batch.service())
                                        .filter(entry -> !entry.instances().isEmpty())
                                        .isPresent()
                                || naming.view()
                                        .entry(batch.service())
                                        .filter(entry -> !entry.instances().isEmpty())
                                        .isEmpty());
        return edit(
                batch.service(),
                true,
                persistent,
                instance -> batch.includes(instance, generation),
                instance -> {
                    SortedMap<String, String> metadata = new TreeMap<>(instance.metadata());
                    change.accept(metadata);
                    return instance.withMetadata(metadata);
                });
    }

    private CompletableFuture<Outcome> edit(
            ServiceKey service,
            boolean ephemeral,
            boolean persistent,
            Predicate<InstanceRecord> wanted,
            UnaryOperator<InstanceRecord> change) {
        CompletableFuture<Optional<ServiceEntry>> stored =
                persistent
                        ? registry.latest().thenApply(table -> table.entry(service))
                        : CompletableFuture.completedFuture(Optional.empty());
        // an edit of a lease is saved to disk, which must not hold up the thread of a raft
        return stored.thenComposeAsync(
                entry -> {
                    Stream<InstanceRecord> leased =
                            ephemeral
                                    ? instances(naming.view().entry(service))
                                            .filter(InstanceRecord::ephemeral)
                                    : Stream.empty();
                    return write(
                            Stream.concat(leased, instances(entry))
                                    .filter(wanted)
                                    .map(change)
                                    .map(InstanceRules::checked)
                                    .toList());
                },
                persistent ? ForkJoinPool.commonPool() : Runnable::run);
    }

    private static Stream<InstanceRecord> instances(Optional<ServiceEntry> entry) {
        return entry.stream().flatMap(service -> service.instances().values().stream());
    }

    private CompletableFuture<Outcome> write(List<InstanceRecord> edited) {
        List<CompletableFuture<WriteResult>> writes = edited.stream().map(this::update).toList();
        return CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new))
                .thenApply(
                        all ->
                                new Outcome(
                                        edited,
                                        combined(
                                                writes.stream()
                                                        .map(CompletableFuture::join)
                                                        .toList())));
    }

    private CompletableFuture<WriteResult> update(InstanceRecord instance) {
        try {
            return naming.update(instance);
        } catch (BadRequest refusal) {
            return CompletableFuture.completedFuture(new WriteResult.Rejected(refusal.reason()));
        }
    }

    /** A batch is no transaction: it counts as refused only if all of it was. */
    private static WriteResult combined(List<WriteResult> results) {
        List<WriteResult> failed =
                results.stream().filter(result -> !(result instanceof WriteResult.Done)).toList();
        if (failed.isEmpty()) {
            return new WriteResult.Done();
        }
        WriteResult first =
                failed.stream()
                        .filter(WriteResult.Unknown.class::isInstance)
                        .findFirst()
                        .orElse(failed.get(0));
        return failed.size() == results.size()
                ? first
                : new WriteResult.Unknown(
                        (results.size() - failed.size())
                                + " of "
                                + results.size()
                                + " instances were changed: "
                                + first.because());
    }
}

package dev.catamaran.server.naming;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.stack.MetadataStore;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.transition.TransitionWatch;
import dev.catamaran.server.write.ReadView;
import dev.catamaran.server.write.WriteService;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The {@link PersistentRegistry} of a running member. */
public record StackRegistry(
        ReadView reads,
        WriteService writes,
        TransitionWatch watch,
        Map<Stack, RegistryStack> stacks,
        MetadataStore metadata)
        implements PersistentRegistry {
    @Override
    public RegistryTable table() {
        return reads.readable();
    }

    @Override
    public CompletableFuture<Optional<ServiceEntry>> find(ServiceKey key) {
        return reads.find(key);
    }

    @Override
    public CompletableFuture<WriteResult> write(RegistryCommand command) {
        return writes.write(command);
    }

    @Override
    public CompletableFuture<WriteResult> update(InstanceRecord instance) {
        return writes.update(instance);
    }

    @Override
    public Optional<WriteResult> staleRequest() {
        return writes.refusalAfterHalt();
    }

    @Override
    public SwitchRecord switches() {
        return requireNonNull(stacks.get(reads.reading())).switches().orElse(SwitchRecord.DEFAULTS);
    }

    @Override
    public Generation generation() {
        return reads.reading() == Stack.JRAFT ? Generation.V2 : Generation.V1;
    }

    @Override
    public boolean isFinal() {
        return watch.view().isFinal();
    }
}

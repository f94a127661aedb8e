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
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The {@link PersistentRegistry} of a running member. */
public record StackRegistry(
        ReadView reads,
        WriteService writes,
        TransitionWatch watch,
        Map<Stack, RegistryStack> stacks,
        MetadataStore metadata,
        LocalSwitches local)
        implements PersistentRegistry {
    private static final Duration CATCH_UP = Duration.ofSeconds(2);

    /** A Nacos 1.x leader confirms nothing, so in the legacy stack this member's copy must do. */
    @Override
    public CompletableFuture<RegistryTable> latest() {
        Stack reading = reads.reading();
        return requireNonNull(stacks.get(reading))
                .barrier(CATCH_UP)
                .handle(
                        (position, failure) -> {
                            if (failure != null && reading == Stack.JRAFT) {
                                throw BadRequest.notNow(
                                        "this member cannot tell whether it has the latest records;"
                                                + " nothing was written, retry");
                            }
                            return table();
                        });
    }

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
        return local.over(
                requireNonNull(stacks.get(reads.reading()))
                        .switches()
                        .orElse(SwitchRecord.DEFAULTS));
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

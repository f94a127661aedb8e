package dev.catamaran.server.naming;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.stack.MetadataStore;
import dev.catamaran.server.stack.WriteResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the naming layer needs of the two stacks, whichever of them is the primary. */
public interface PersistentRegistry {
    /**
     * The records to answer from.
     *
     * @throws ReadView.NotLoaded while there is no copy to answer from
     */
    RegistryTable table();

    /**
     * The records once this member's copy holds every acknowledged write, for a change that
     * rewrites a whole record. Fails with {@link BadRequest} if that cannot be confirmed.
     */
    CompletableFuture<RegistryTable> latest();

    /** A service that a write depends on; catches up before it says that there is none. */
    CompletableFuture<Optional<ServiceEntry>> find(ServiceKey key);

    CompletableFuture<WriteResult> write(RegistryCommand command);

    /** Replaces an instance together with what operators had set for it. */
    CompletableFuture<WriteResult> update(InstanceRecord instance);

    /** Why a request that is read now may be outdated, as after a stall; empty normally. */
    Optional<WriteResult> staleRequest();

    SwitchRecord switches();

    Generation generation();

    /** Whether the upgrade is final, so that no record has to fit the 1.x store any more. */
    boolean isFinal();

    MetadataStore metadata();
}

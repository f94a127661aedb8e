package dev.catamaran.server.naming;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.health.HealthOverlay;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.lease.distro.OwnerForwarder;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.MetadataStore;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A persistent registry over one stack in memory. */
public final class MemoryRegistry implements PersistentRegistry, MetadataStore {
    private final MemoryStack stack;
    private volatile SortedMap<InstanceKey, OverrideRecord> overrides = new TreeMap<>();
    public volatile Generation generation = Generation.V1;
    public volatile boolean finalized;

    public MemoryRegistry(MemoryStack stack) {
        this.stack = stack;
    }

    /** A naming service over this registry, on a member that is alone. */
    public NamingService naming(String self, LeaseService leases) {
        TopologyWatch topology = LoadedLeases.alone(self, leases);
        MemberClient nobody =
                (method, address, path, type, body, timeout) ->
                        CompletableFuture.failedFuture(
                                new AssertionError("a lone member calls " + address));
        OwnerForwarder forwarder = new OwnerForwarder(leases, topology, nobody);
        ServiceView view = new ServiceView(this, leases, new HealthOverlay());
        stack.onChange(view::changed);
        return new NamingService(
                this,
                view,
                leases,
                forwarder,
                new EphemeralOverrides(this, leases, forwarder, topology, () -> {}));
    }

    @Override
    public RegistryTable table() {
        return stack.table();
    }

    @Override
    public CompletableFuture<RegistryTable> latest() {
        return CompletableFuture.completedFuture(table());
    }

    @Override
    public CompletableFuture<Optional<ServiceEntry>> find(ServiceKey key) {
        return CompletableFuture.completedFuture(table().entry(key));
    }

    @Override
    public CompletableFuture<WriteResult> write(RegistryCommand command) {
        return stack.submit(command, new WriteOrigin(WriteOrigin.Kind.CLIENT, 1));
    }

    @Override
    public CompletableFuture<WriteResult> update(InstanceRecord instance) {
        return write(new RegistryCommand.PutInstance(instance));
    }

    @Override
    public Optional<WriteResult> staleRequest() {
        return Optional.empty();
    }

    @Override
    public SwitchRecord switches() {
        return SwitchRecord.DEFAULTS;
    }

    @Override
    public Generation generation() {
        return generation;
    }

    @Override
    public boolean isFinal() {
        return finalized;
    }

    @Override
    public MetadataStore metadata() {
        return this;
    }

    @Override
    public boolean hasService(ServiceKey key) {
        return table().entry(key).isPresent();
    }

    @Override
    public SortedMap<InstanceKey, OverrideRecord> overrides() {
        return overrides;
    }

    @Override
    public CompletableFuture<WriteResult> put(OverrideRecord override) {
        SortedMap<InstanceKey, OverrideRecord> next = new TreeMap<>(overrides);
        next.put(override.key(), override);
        overrides = next;
        return CompletableFuture.completedFuture(new WriteResult.Done());
    }
}

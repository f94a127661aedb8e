package dev.catamaran.server.naming;

import dev.catamaran.registry.convert.RecordLimits;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.NameRules;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseLimits;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTimeouts;
import dev.catamaran.server.lease.distro.OwnerForwarder;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.write.ReadView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Every write and read of a client, over HTTP or gRPC. Persistent instances go to the primary
 * stack; ephemeral ones go to the lease table, and so need no leader and wait for no fence.
 */
public final class NamingService {
    private static final WriteResult DONE = new WriteResult.Done();

    private final PersistentRegistry registry;
    private final ServiceView view;
    private final LeaseService leases;
    private final OwnerForwarder forwarder;
    private final EphemeralOverrides overrides;

    /**
     * The answer to a heartbeat.
     *
     * @param known false if the client must register again
     * @param intervalMs when it shall beat next
     * @param lightBeats whether it may leave out the instance's fields from now on
     */
    public record BeatResult(boolean known, long intervalMs, boolean lightBeats) {}

    public NamingService(
            PersistentRegistry registry,
            ServiceView view,
            LeaseService leases,
            OwnerForwarder forwarder,
            EphemeralOverrides overrides) {
        this.registry = registry;
        this.view = view;
        this.leases = leases;
        this.forwarder = forwarder;
        this.overrides = overrides;
    }

    public ServiceView view() {
        return view;
    }

    public Generation generation() {
        return registry.generation();
    }

    public SwitchRecord switches() {
        return registry.switches();
    }

    /** The kind of an instance whose client names none. */
    public boolean isEphemeralByDefault() {
        return registry.switches().flag(SwitchField.DEFAULT_INSTANCE_EPHEMERAL);
    }

    /**
     * Throws if this member cannot answer reads yet, so that a client connects to another.
     *
     * @throws ReadView.NotLoaded or {@link BadRequest}
     */
    public void requireLoaded() {
        registry.table();
        if (leases.status() == LeaseService.Status.LOADING) {
            throw BadRequest.notNow(
                    "this member is loading its ephemeral instances; ask another, or again");
        }
    }

    /** Registers a persistent instance, or an ephemeral one that heartbeats keep alive. */
    public CompletableFuture<WriteResult> register(InstanceRecord instance) {
        if (!instance.ephemeral()) {
            return write(new RegistryCommand.PutInstance(instance));
        }
        checkEphemeral(instance);
        return unlessStale(
                () -> {
                    overrides.registering(instance);
                    return forwarder
                            .register(instance)
                            .thenApply(
                                    refusal ->
                                            refusal.map(NamingService::refusedByOwner)
                                                    .orElse(DONE));
                });
    }

    private static WriteResult refusedByOwner(String text) {
        return new WriteResult.Rejected(text.replaceFirst("^caused: ", "").replaceFirst(";$", ""));
    }

    private void checkEphemeral(InstanceRecord instance) {
        InstanceRules.checkEphemeral(instance.service(), generation());
    }

    private CompletableFuture<WriteResult> unlessStale(
            Supplier<CompletableFuture<WriteResult>> write) {
        if (forwarder.isStarting()) {
            return CompletableFuture.completedFuture(
                    new WriteResult.NotNow(
                            "this member is loading its ephemeral instances; ask another, or"
                                    + " again"));
        }
        try {
            return registry.staleRequest().map(CompletableFuture::completedFuture).orElseGet(write);
        } catch (LeaseLimits.ExceededException exceeded) {
            throw refusal(exceeded);
        }
    }

    private static BadRequest refusal(LeaseLimits.ExceededException exceeded) {
        return BadRequest.illegal(String.valueOf(exceeded.getMessage()));
    }

    public CompletableFuture<WriteResult> deregister(InstanceKey key, boolean ephemeral) {
        return ephemeral
                ? unlessStale(() -> forwarder.deregister(key).thenApply(done -> DONE))
                : write(new RegistryCommand.RemoveInstance(key));
    }

    /**
     * The ephemeral instance that an HTTP call without a cluster means. Nacos 2.x knows an instance
     * by its address alone, and the Python SDK names a cluster only when it registers.
     */
    public InstanceKey inAnyCluster(InstanceKey key) {
        if (generation() == Generation.V1) {
            return key;
        }
        return leases.call(
                table ->
                        table.instance(key).isPresent()
                                ? key
                                : table.instances(key.service()).stream()
                                        .map(InstanceRecord::key)
                                        .filter(
                                                other ->
                                                        other.port() == key.port()
                                                                && other.ip().equals(key.ip()))
                                        .filter(
                                                other ->
                                                        table.holders(other).stream()
                                                                .anyMatch(
                                                                        held ->
                                                                                ClientIds.isBeating(
                                                                                        held
                                                                                                .client())))
                                        .findFirst()
                                        .orElse(key));
    }

    /**
     * Takes a heartbeat.
     *
     * @param declared the instance of a full heartbeat, which registers it if it is unknown
     */
    public CompletableFuture<BeatResult> beat(InstanceKey key, Optional<InstanceRecord> declared) {
        if (leases.status() == LeaseService.Status.LOADING) {
            // "unknown" would make the client register again, and lose its enabled flag
            throw BadRequest.notNow(
                    "this member is loading its ephemeral instances; ask another, or again");
        }
        // the Python SDK also beats for persistent instances, which have no lease
        CompletableFuture<Boolean> found =
                declared.filter(instance -> !instance.ephemeral()).isPresent()
                        ? CompletableFuture.completedFuture(hasPersistent(key))
                        : forwarder.beat(key);
        return found.thenCompose(
                        known ->
                                known || declared.isEmpty()
                                        ? CompletableFuture.completedFuture(known)
                                        : register(declared.get()).thenApply(DONE::equals))
                .thenApply(known -> beatResult(key, known));
    }

    /** After the switch any cluster counts, as in {@link #inAnyCluster}. */
    private boolean hasPersistent(InstanceKey key) {
        return generation() == Generation.V1
                ? find(key, false).isPresent()
                : registry.table().entry(key.service()).stream()
                        .flatMap(entry -> entry.instances().keySet().stream())
                        .anyMatch(other -> other.address().equals(key.address()));
    }

    private BeatResult beatResult(InstanceKey key, boolean known) {
        SwitchRecord switches = registry.switches();
        Map<String, String> metadata =
                leases.call(table -> table.instance(key))
                        .<Map<String, String>>map(InstanceRecord::metadata)
                        .orElse(Map.of());
        return new BeatResult(
                known,
                LeaseTimeouts.millis(
                        metadata,
                        LeaseTimeouts.INTERVAL_KEY,
                        switches.whole(SwitchField.CLIENT_BEAT_INTERVAL)),
                switches.flag(SwitchField.LIGHT_BEAT_ENABLED));
    }

    /** Replaces the ephemeral instances that a gRPC connection holds in a service. */
    public WriteResult publish(
            String connection, ServiceKey service, List<InstanceRecord> instances) {
        instances.forEach(this::checkEphemeral);
        instances.forEach(overrides::registering);
        try {
            return leases.call(table -> table.publish(connection, service, instances))
                    ? DONE
                    : new WriteResult.NotNow("the connection has closed");
        } catch (LeaseLimits.ExceededException exceeded) {
            throw refusal(exceeded);
        }
    }

    /** Removes the ephemeral instances that a gRPC connection holds in a service. */
    public WriteResult withdraw(String connection, InstanceKey named) {
        leases.run(table -> table.withdraw(connection, named));
        return DONE;
    }

    /**
     * Sets an instance's weight, enabled flag and metadata as an operator. An instance that does
     * not exist is registered.
     */
    public CompletableFuture<WriteResult> update(InstanceRecord instance) {
        if (!instance.ephemeral()) {
            checkStored(instance.service());
            checkUnambiguous(instance.service());
            checkFits(new RegistryCommand.PutInstance(instance));
            return registry.update(instance);
        }
        return leases.call(table -> table.instance(instance.key())).isEmpty()
                ? register(instance)
                : unlessStale(() -> overrides.edit(instance));
    }

    /** An instance of one kind, as clients see it. */
    public Optional<InstanceRecord> find(InstanceKey key, boolean ephemeral) {
        return ephemeral
                ? view.instance(key).filter(InstanceRecord::ephemeral)
                : registry.table().entry(key.service()).map(entry -> entry.instances().get(key));
    }

    /**
     * A service for a client that polls it.
     *
     * @throws BadRequest if its 1.x record says {@code enabled=false}; Nacos 2.x has no such field
     */
    public ServiceSnapshot poll(ServiceKey key) {
        ServiceSnapshot snapshot = view.snapshot(key);
        if (snapshot.generation() == Generation.V1
                && snapshot.entry()
                        .filter(
                                entry ->
                                        "false"
                                                .equals(
                                                        entry.service()
                                                                .extras()
                                                                .fields()
                                                                .get("enabled")))
                        .isPresent()) {
            throw BadRequest.disabled();
        }
        return snapshot;
    }

    /** Whether a service is stored or has ephemeral instances. */
    public boolean exists(ServiceKey key) {
        return registry.table().entry(key).isPresent() || leases.call(table -> table.isListed(key));
    }

    /** A service that a write depends on; catches up before it says that there is none. */
    public CompletableFuture<Optional<ServiceEntry>> findService(ServiceKey key) {
        return leases.call(table -> table.isListed(key))
                ? CompletableFuture.completedFuture(view.entry(key))
                : registry.find(key);
    }

    /** Executes a command on the primary stack. */
    public CompletableFuture<WriteResult> write(RegistryCommand command) {
        boolean removes =
                command instanceof RegistryCommand.RemoveInstance
                        || command instanceof RegistryCommand.RemoveService;
        // whatever a Nacos 2.x server stored can be removed, whatever its name
        if (!removes || generation() == Generation.V1) {
            checkStored(command.service());
        }
        if (!removes) {
            checkUnambiguous(command.service());
        }
        checkFits(command);
        return registry.write(command);
    }

    /**
     * Configures a cluster. A service that only leases imply gets its record first, or the JRaft
     * stack would create it as persistent.
     */
    public CompletableFuture<WriteResult> putCluster(ServiceRecord service, ClusterRecord cluster) {
        RegistryCommand put = new RegistryCommand.PutCluster(cluster);
        if (generation() == Generation.V1 || !service.ephemeral()) {
            return write(put);
        }
        return registry.latest()
                .thenCompose(
                        table ->
                                table.entry(service.key()).isPresent()
                                        ? CompletableFuture.completedFuture(DONE)
                                        : write(new RegistryCommand.PutService(service)))
                .thenCompose(
                        created ->
                                created.equals(DONE)
                                        ? write(put)
                                        : CompletableFuture.completedFuture(created));
    }

    /** Removes a service that has no instances. */
    public CompletableFuture<WriteResult> removeService(ServiceKey key) {
        leases.run(table -> table.unlist(key));
        return registry.find(key)
                .thenCompose(
                        stored ->
                                stored.isPresent()
                                        ? write(new RegistryCommand.RemoveService(key))
                                        : CompletableFuture.completedFuture(DONE));
    }

    private void checkStored(ServiceKey key) {
        InstanceRules.checkStored(key, registry.isFinal() ? Generation.V2 : Generation.V1);
    }

    /**
     * Nacos 1.x stores {@code a@@b@@c}; 2.x refuses it or takes it for {@code a@@b}. A service that
     * is stored already stays writable until it is renamed, and the status names it.
     */
    private void checkUnambiguous(ServiceKey key) {
        if (NameRules.isAmbiguous(key) && registry.table().entry(key).isEmpty()) {
            throw BadRequest.illegal(
                    "Param 'serviceName' is illegal: Nacos 2.x cannot hold a name with a second"
                            + " '@@'; use a name without it, current: "
                            + key.grouped());
        }
    }

    /** Refuses what either stack could not hold, whichever is the primary now. */
    private void checkFits(RegistryCommand command) {
        InstanceRules.refuse(RecordLimits.refusal(command, !registry.isFinal()));
        try {
            InstanceRules.refuse(
                    ServiceLimits.refusal(
                            registry.table().entry(command.service()),
                            command,
                            !registry.isFinal() && generation() == Generation.V2));
        } catch (ReadView.NotLoaded early) {
            // the write waits for a leader; if its service outgrows the other stack, status names
            // it
        }
    }
}

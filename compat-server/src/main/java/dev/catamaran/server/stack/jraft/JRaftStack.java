package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.RegistryCommand.MarkHealth;
import dev.catamaran.registry.records.RegistryCommand.PutCluster;
import dev.catamaran.registry.records.RegistryCommand.PutInstance;
import dev.catamaran.registry.records.RegistryCommand.PutService;
import dev.catamaran.registry.records.RegistryCommand.PutSwitches;
import dev.catamaran.registry.records.RegistryCommand.RemoveCluster;
import dev.catamaran.registry.records.RegistryCommand.RemoveInstance;
import dev.catamaran.registry.records.RegistryCommand.RemoveService;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v2.ServerVersion;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.StackStatus;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The 2.x store over its three groups. A command becomes one or more writes, each carried to the
 * leader of its group with the sender's origin; the leader's {@link JRaftWriteHandler} decides.
 */
final class JRaftStack implements RegistryStack {

    /** Longest look for a service before an instance of it is registered. */
    private static final Duration LOOK_TIMEOUT = Duration.ofSeconds(2);

    /** Between two looks at an instance whose health was written under a real leader. */
    private static final long LOOK_PAUSE_MS = 500;

    /** How long a member may take until its copy is loaded; only a status depends on it. */
    private static final Duration LOAD_TIMEOUT = Duration.ofDays(1);

    private final JRaftRegistry registry;
    private final Map<String, RaftGroup> groups;
    private final Executor results;
    private final Set<String> loaded = ConcurrentHashMap.newKeySet();
    private final WriteDispatcher dispatcher;
    private final OverrideWrites settings;
    private final ServiceRemoval removal;
    private final HealthWrites health;
    private final LatelyPut lately = new LatelyPut(System::nanoTime);

    JRaftStack(
            String self, JRaftRegistry registry, Map<String, RaftGroup> groups, Executor results) {
        this.registry = requireNonNull(registry, "registry is null");
        this.groups = Map.copyOf(groups);
        this.dispatcher = new WriteDispatcher(self, groups);
        this.settings = new OverrideWrites(registry, dispatcher::send);
        this.removal = new ServiceRemoval(dispatcher::send);
        this.health =
                new HealthWrites(
                        registry,
                        () -> group(Groups.INSTANCES).readIndex(LOOK_TIMEOUT),
                        CompletableFuture.delayedExecutor(LOOK_PAUSE_MS, TimeUnit.MILLISECONDS));
        this.results = requireNonNull(results, "results is null");
    }

    /** The way of writes to the leaders. */
    WriteDispatcher dispatcher() {
        return dispatcher;
    }

    void peersAre(Supplier<ServerVersion> oldest, BooleanSupplier allHeard) {
        registry.peersAre(oldest, allHeard);
    }

    /** Notes for the status when each group's copy has caught up for the first time. */
    void watchLoading() {
        for (String name : Groups.REGISTRY) {
            group(name).readIndex(LOAD_TIMEOUT).thenAccept(index -> loaded.add(name));
        }
    }

    @Override
    public Optional<SwitchRecord> switches() {
        return ((KeyValuesState) group(Groups.KEY_VALUES).state()).switches();
    }

    @Override
    public Stack stack() {
        return Stack.JRAFT;
    }

    @Override
    public RegistryTable table() {
        return registry.shown();
    }

    @Override
    public Copy copy() {
        return registry.copy();
    }

    @Override
    public void onChange(Consumer<ServiceKey> listener) {
        registry.onChange(listener);
    }

    @Override
    public CompletableFuture<WriteResult> submit(RegistryCommand command, WriteOrigin origin) {
        // The hop keeps callers off the threads of state machines and of the network.
        return route(command, origin).thenApplyAsync(Function.identity(), results);
    }

    @Override
    public void together(Runnable submits) {
        dispatcher.together(Groups.SERVICES, () -> dispatcher.together(Groups.INSTANCES, submits));
    }

    private CompletableFuture<WriteResult> route(RegistryCommand command, WriteOrigin origin) {
        if (command instanceof PutInstance put) {
            return putInstance(put.record(), origin);
        }
        if (command instanceof RemoveInstance remove) {
            return removeInstance(remove.key(), origin);
        }
        if (command instanceof PutService put) {
            return send(ServicesState.put(put.record()), origin)
                    .thenApply(end -> lately.note(put.service(), end));
        }
        if (command instanceof PutCluster put) {
            ServiceRecord unknown = ServiceRecord.ofDefaults(put.service());
            return send(ServicesState.putCluster(unknown, put.record()), origin);
        }
        if (command instanceof RemoveCluster remove) {
            return send(ServicesState.removeCluster(remove.key()), origin);
        }
        if (command instanceof RemoveService remove) {
            return removeService(lately.forget(remove.service()), origin);
        }
        if (command instanceof MarkHealth mark) {
            return markHealth(mark, origin);
        }
        if (command instanceof PutSwitches put) {
            return send(KeyValuesState.put(put.record()), origin);
        }
        throw new AssertionError("no rule for " + command);
    }

    private CompletableFuture<WriteResult> markHealth(MarkHealth mark, WriteOrigin origin) {
        // the lead may pass to a real server before the entry leaves
        return dispatcher.hasReal()
                ? caughtUp(
                        List.of(Groups.INSTANCES),
                        () -> health.underReal(mark, request -> send(request, origin)))
                : health.underOurs(mark, request -> send(request, origin));
    }

    @Override
    public CompletableFuture<WriteResult> uncover(InstanceRecord instance, WriteOrigin origin) {
        return settings.forget(instance.key(), origin).thenApplyAsync(Function.identity(), results);
    }

    private CompletableFuture<WriteResult> putInstance(InstanceRecord record, WriteOrigin origin) {
        Optional<String> complaint = InstancesState.complaint(record, origin.kind());
        if (complaint.isPresent()) {
            return done(new WriteResult.Rejected(complaint.get()));
        }
        WriteRequest add = InstancesState.add(record, System.currentTimeMillis());
        return ensureService(record.service(), origin)
                .thenCompose(
                        known ->
                                known instanceof WriteResult.Done
                                        ? settings.register(record, origin, () -> send(add, origin))
                                        : done(known));
    }

    private CompletableFuture<WriteResult> removeInstance(InstanceKey key, WriteOrigin origin) {
        InstanceRecord named = InstanceRecord.persistent(key, 1, true, Map.of());
        WriteRequest delete = InstancesState.delete(named, System.currentTimeMillis());
        if (!dispatcher.isLedByReal(Groups.INSTANCES)) {
            return send(delete, origin);
        }
        // one of 2.0 stops its group at the removal of what is not there
        return caughtUp(
                List.of(Groups.INSTANCES),
                () ->
                        registry.instanceAt(InstancesState.address(key))
                                        .filter(there -> there.key().equals(key))
                                        .isPresent()
                                ? send(delete, origin)
                                : done(new WriteResult.Done()));
    }

    /** Decides by this member's copy, once that has come as far as its groups. */
    private CompletableFuture<WriteResult> caughtUp(
            List<String> names, Supplier<CompletableFuture<WriteResult>> decision) {
        return CompletableFuture.allOf(
                        names.stream()
                                .map(name -> group(name).readIndex(LOOK_TIMEOUT))
                                .toArray(CompletableFuture[]::new))
                .handle((nothing, error) -> error)
                .thenCompose(
                        error ->
                                error == null
                                        ? decision.get()
                                        : done(
                                                new WriteResult.NotNow(
                                                        String.valueOf(error.getMessage()))));
    }

    /**
     * A service that was removed a moment ago on another member may still be here; then the
     * instance implies it, as it does on real servers.
     */
    private CompletableFuture<WriteResult> ensureService(ServiceKey key, WriteOrigin origin) {
        if (registry.explicitEntry(key).isPresent()
                || lately.has(key)
                || dispatcher.isLedByReal(Groups.SERVICES)) {
            return done(new WriteResult.Done());
        }
        return caughtUp(
                List.of(Groups.SERVICES),
                () ->
                        registry.explicitEntry(key).isPresent()
                                ? done(new WriteResult.Done())
                                : send(ServicesState.putDefaultsIfAbsent(key), origin));
    }

    private CompletableFuture<WriteResult> removeService(ServiceKey key, WriteOrigin origin) {
        return caughtUp(
                List.of(Groups.SERVICES, Groups.INSTANCES),
                () ->
                        registry.table()
                                .entry(key)
                                .map(entry -> removal.removeAll(entry, origin))
                                .orElseGet(() -> done(new WriteResult.Done())));
    }

    private CompletableFuture<WriteResult> send(WriteRequest request, WriteOrigin origin) {
        return dispatcher.send(request, origin);
    }

    @Override
    public CompletableFuture<StackPosition> barrier(Duration timeout) {
        Map<String, CompletableFuture<Optional<Long>>> asked =
                Groups.REGISTRY.stream()
                        .collect(
                                Collectors.toMap(
                                        Function.identity(),
                                        name ->
                                                group(name)
                                                        .barrier(timeout)
                                                        .thenApply(Optional::of)));
        return position(asked);
    }

    @Override
    public CompletableFuture<StackPosition> seal(long epoch, Duration timeout) {
        Map<String, JRaftWriteHandler> handlers = dispatcher.handlers();
        Map<String, CompletableFuture<Optional<Long>>> asked =
                handlers.entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey,
                                        handler -> handler.getValue().seal(epoch, timeout)));
        return position(asked);
    }

    @Override
    public void giveUpLeadership(String because) {
        Groups.REGISTRY.forEach(name -> group(name).giveUpLeadership(because));
    }

    private CompletableFuture<StackPosition> position(
            Map<String, CompletableFuture<Optional<Long>>> asked) {
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApplyAsync(
                        all -> {
                            SortedMap<String, Long> positions = new TreeMap<>();
                            asked.forEach(
                                    (name, index) ->
                                            index.join().ifPresent(at -> positions.put(name, at)));
                            return new StackPosition(positions);
                        },
                        results);
    }

    @Override
    public CompletableFuture<Void> awaitPosition(StackPosition position, Duration timeout) {
        if (!Groups.REGISTRY.containsAll(position.groups().keySet())) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("not a position of jraft: " + position));
        }
        return CompletableFuture.allOf(
                        position.groups().entrySet().stream()
                                .map(at -> group(at.getKey()).awaitApplied(at.getValue(), timeout))
                                .toArray(CompletableFuture[]::new))
                .thenRunAsync(() -> {}, results);
    }

    @Override
    public StackStatus status() {
        SortedMap<String, String> leaders = new TreeMap<>();
        StringBuilder detail = new StringBuilder();
        for (String name : Groups.REGISTRY) {
            RaftGroup group = group(name);
            leaders.put(name, group.leader().orElse(""));
            group.machine()
                    .error()
                    .ifPresent(
                            error -> detail.append(name).append(": ").append(error).append("; "));
            group.machine()
                    .damage()
                    .skippedSummary()
                    .ifPresent(
                            skipped ->
                                    detail.append(name).append(": ").append(skipped).append("; "));
        }
        boolean working =
                Groups.REGISTRY.stream().allMatch(name -> group(name).machine().error().isEmpty());
        boolean ready =
                working && loaded.containsAll(Groups.REGISTRY) && !leaders.containsValue("");
        return new StackStatus(leaders, ready, detail.toString());
    }

    @Override
    public List<Loss> logDamage() {
        return Groups.REGISTRY.stream()
                .flatMap(name -> group(name).machine().damage().findings().stream())
                .toList();
    }

    @Override
    public Optional<String> broken() {
        List<String> errors =
                Groups.REGISTRY.stream()
                        .flatMap(
                                name ->
                                        group(name).machine().error().stream()
                                                .map(error -> name + ": " + error))
                        .toList();
        return errors.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", errors));
    }

    private RaftGroup group(String name) {
        return requireNonNull(groups.get(name), name);
    }

    private static CompletableFuture<WriteResult> done(WriteResult result) {
        return CompletableFuture.completedFuture(result);
    }
}

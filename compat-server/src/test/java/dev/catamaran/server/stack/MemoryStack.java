package dev.catamaran.server.stack;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.TableEdit;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** A stack of one member in memory: the double of the port, with answers that tests may script. */
public final class MemoryStack implements RegistryStack {

    private final Stack id;
    private final List<Consumer<ServiceKey>> listeners = new CopyOnWriteArrayList<>();
    private final List<WriteOrigin> origins = new ArrayList<>();
    private final List<Integer> sentTogether = new CopyOnWriteArrayList<>();
    private BiFunction<RegistryCommand, WriteOrigin, WriteResult> gate =
            (command, origin) -> new WriteResult.Done();
    private RegistryTable table = RegistryTable.EMPTY;
    private long position;
    private long loads;
    private Runnable behind = () -> {};
    private boolean reachable = true;
    private boolean complete = true;
    private boolean loaded = true;
    private List<Loss> logDamage = List.of();
    private Optional<SwitchRecord> switches = Optional.empty();

    public MemoryStack(Stack id) {
        this.id = id;
    }

    /** Asked before each command; anything but Done is answered and the command not executed. */
    public synchronized void gate(BiFunction<RegistryCommand, WriteOrigin, WriteResult> scripted) {
        gate = scripted;
    }

    public synchronized void logDamage(List<Loss> findings) {
        logDamage = findings;
    }

    @Override
    public synchronized List<Loss> logDamage() {
        return logDamage;
    }

    /** Whether barriers succeed. */
    public synchronized void reachable(boolean yes) {
        reachable = yes;
    }

    /** Whether clients may be answered from the table. */
    public synchronized void loaded(boolean yes) {
        loaded = yes;
    }

    /** Origins of the commands that were executed, in order. */
    public synchronized List<WriteOrigin> origins() {
        return List.copyOf(origins);
    }

    /** Executes without asking the gate. */
    public void put(RegistryCommand command) {
        synchronized (this) {
            table = TableEdit.apply(table, command);
            if (command instanceof RegistryCommand.PutSwitches all) {
                switches = Optional.of(all.record());
            }
            position++;
        }
        listeners.forEach(listener -> listener.accept(command.service()));
    }

    /** Takes a snapshot in the place of all that it holds. */
    public void load(RegistryTable snapshot) {
        List<ServiceKey> changed;
        synchronized (this) {
            changed = table.differing(snapshot, Integer.MAX_VALUE);
            table = snapshot;
            loads++;
        }
        listeners.forEach(changed::forEach);
    }

    @Override
    public synchronized Copy copy() {
        return new Copy(table, complete, loads);
    }

    @Override
    public Stack stack() {
        return id;
    }

    @Override
    public CompletableFuture<WriteResult> submit(RegistryCommand command, WriteOrigin origin) {
        WriteResult result;
        synchronized (this) {
            result = gate.apply(command, origin);
            if (result instanceof WriteResult.Done) {
                origins.add(origin);
            }
        }
        if (result instanceof WriteResult.Done) {
            put(command);
        }
        return CompletableFuture.completedFuture(result);
    }

    @Override
    public void together(Runnable submits) {
        int before = origins().size();
        submits.run();
        sentTogether.add(origins().size() - before);
    }

    /** How many commands each call of {@link #together} has executed. */
    public List<Integer> sentTogether() {
        return List.copyOf(sentTogether);
    }

    @Override
    public synchronized RegistryTable table() {
        return table;
    }

    /** Whether the table shows all there is. */
    public synchronized void complete(boolean yes) {
        complete = yes;
    }

    @Override
    public synchronized Optional<SwitchRecord> switches() {
        return switches;
    }

    @Override
    public synchronized boolean loaded() {
        return loaded;
    }

    @Override
    public synchronized boolean complete() {
        return complete;
    }

    /** What this member's copy learns when it catches up. */
    public synchronized void onBarrier(Runnable news) {
        behind = news;
    }

    @Override
    public synchronized CompletableFuture<StackPosition> barrier(Duration timeout) {
        behind.run();
        return reachable
                ? CompletableFuture.completedFuture(here())
                : CompletableFuture.failedFuture(new IllegalStateException("no quorum"));
    }

    @Override
    public synchronized CompletableFuture<Void> awaitPosition(
            StackPosition wanted, Duration timeout) {
        return reachable
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new IllegalStateException("behind"));
    }

    @Override
    public synchronized CompletableFuture<StackPosition> seal(long epoch, Duration timeout) {
        return CompletableFuture.completedFuture(here());
    }

    @Override
    public void giveUpLeadership(String because) {
        throw new IllegalStateException("no other member could lead this one: " + because);
    }

    @Override
    public void onChange(Consumer<ServiceKey> listener) {
        listeners.add(listener);
    }

    @Override
    public StackStatus status() {
        SortedMap<String, String> leaders = new TreeMap<>();
        leaders.put(group(), "127.0.0.1:8848");
        return new StackStatus(leaders, true, "");
    }

    private StackPosition here() {
        SortedMap<String, Long> groups = new TreeMap<>();
        groups.put(group(), position);
        return new StackPosition(groups);
    }

    private String group() {
        return id == Stack.LEGACY ? "legacy" : "jraft";
    }
}

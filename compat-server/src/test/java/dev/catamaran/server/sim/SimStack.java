package dev.catamaran.server.sim;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.sim.SimRegistry.Logged;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.StackStatus;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.gate.EpochGate;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A stack as one member sees it. Its log is simulated; writes pass the server's {@link EpochGate},
 * by the same calls as in the stack that is simulated.
 */
final class SimStack implements RegistryStack, EpochGate.Led {

    /** What callers of a leader wait, as in the server. */
    private static final Duration WRITE = Duration.ofSeconds(5);

    private final SimRegistry registry;
    private final Network network;
    private final SimProcess process;
    private final EpochGate gate;
    private final Planted planted;
    private final List<Consumer<ServiceKey>> listeners = new ArrayList<>();
    private Optional<ServiceKey> unreadable = Optional.empty();

    /**
     * @param from how much of the log the member's home holds
     */
    SimStack(
            SimRegistry registry,
            Network network,
            SimProcess process,
            TransitionWatch watch,
            long from,
            Planted planted) {
        this.registry = registry;
        this.network = network;
        this.process = process;
        this.planted = planted;
        this.gate = new EpochGate(registry.stack(), this, planted.watchOfLeaders(watch), process);
        registry.raft().join(process, from, this::applied);
        if (registry.stack() == Stack.LEGACY) {
            registry.raft().onElected(process, this::elected);
        }
    }

    private void elected(long term) {
        gate.confirmAhead(term, retry -> process.later(0, retry));
    }

    private void applied(long index, Logged entry) {
        listeners.forEach(listener -> listener.accept(entry.command().service()));
    }

    @Override
    public String name() {
        return registry.raft().name();
    }

    @Override
    public Stack stack() {
        return registry.stack();
    }

    @Override
    public Optional<Long> leaderTerm() {
        return registry.raft().leaderTerm(process);
    }

    @Override
    public CompletableFuture<Long> readIndex(Duration timeout) {
        return registry.raft().readIndex(process, timeout);
    }

    @Override
    public CompletableFuture<WriteResult> submit(RegistryCommand command, WriteOrigin origin) {
        Optional<String> leader = registry.raft().leader(process);
        if (leader.isEmpty()) {
            return done(new WriteResult.NotNow(name() + " has no leader"));
        }
        CompletableFuture<WriteResult> result =
                leader.get().equals(process.member())
                        ? process.within(take(command, origin).copy(), WRITE)
                        : network.ask(
                                process,
                                leader.get(),
                                WRITE,
                                member -> member.stack(stack()).take(command, origin));
        return result.exceptionally(this::lost);
    }

    private WriteResult lost(Throwable failure) {
        return planted == Planted.UNKNOWN_IS_REFUSED
                        || failure instanceof MemberClient.NotSentException
                        || failure.getCause() instanceof MemberClient.NotSentException
                ? new WriteResult.NotNow("the leader is not reached")
                : new WriteResult.Unknown("the leader did not answer");
    }

    /** Takes a write as the leader, or refuses it. */
    CompletableFuture<WriteResult> take(RegistryCommand command, WriteOrigin origin) {
        Optional<Long> term = leaderTerm();
        if (term.isEmpty()) {
            return done(new WriteResult.NotNow("this member does not lead " + name()));
        }
        if (planted == Planted.EPOCH_IS_NOT_CHECKED && origin.kind() == WriteOrigin.Kind.CLIENT) {
            return propose(command, origin, term.get()).thenApply(SimStack::result);
        }
        if (stack() == Stack.LEGACY) {
            Optional<String> refusal = gate.refusal(term.get(), Optional.of(origin));
            return refusal.isPresent()
                    ? done(new WriteResult.NotNow(refusal.get()))
                    : gate.propose(() -> propose(command, origin, term.get()))
                            .thenApply(SimStack::result);
        }
        return gate.admit(
                term.get(),
                () -> {
                    List<CompletableFuture<SimRaft.End>> proposed = new ArrayList<>();
                    Optional<String> refusal =
                            gate.pass(
                                    Optional.of(origin),
                                    () -> proposed.add(propose(command, origin, term.get())));
                    return refusal.isPresent()
                            ? done(new WriteResult.NotNow(refusal.get()))
                            : proposed.get(0).thenApply(SimStack::result);
                });
    }

    private CompletableFuture<SimRaft.End> propose(
            RegistryCommand command, WriteOrigin origin, long term) {
        boolean ofClient = origin.kind() == WriteOrigin.Kind.CLIENT;
        return registry.raft()
                .propose(process, term, new Logged(command, origin.epoch(), ofClient));
    }

    private static WriteResult result(SimRaft.End end) {
        return switch (end) {
            case COMMITTED -> new WriteResult.Done();
            case UNKNOWN -> new WriteResult.Unknown("the leader was replaced");
            case NOT_LED -> new WriteResult.NotNow("this member does not lead any more");
        };
    }

    private static CompletableFuture<WriteResult> done(WriteResult result) {
        return CompletableFuture.completedFuture(result);
    }

    @Override
    public RegistryTable table() {
        return unreadable.map(whole()::without).orElse(whole());
    }

    /** With the records that cannot be decoded: readers are spared those. */
    RegistryTable whole() {
        return registry.table(registry.raft().applied(process.member()));
    }

    /** Some of what this member holds cannot be decoded for a time. */
    void cannotRead(Optional<ServiceKey> service) {
        unreadable = service;
    }

    @Override
    public boolean complete() {
        return planted == Planted.INCOMPLETE_COUNTS_AS_WHOLE || unreadable.isEmpty();
    }

    @Override
    public Optional<SwitchRecord> switches() {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<StackPosition> barrier(Duration timeout) {
        return readIndex(timeout).thenApply(this::position);
    }

    private StackPosition position(long index) {
        return new StackPosition(new TreeMap<>(Map.of(name(), index)));
    }

    @Override
    public CompletableFuture<Void> awaitPosition(StackPosition position, Duration timeout) {
        Long index = position.groups().get(name());
        if (index == null) {
            return CompletableFuture.completedFuture(null);
        }
        long until = process.world().nowNanos() + timeout.toNanos();
        return registry.raft().awaitApplied(process, index, until);
    }

    @Override
    public CompletableFuture<StackPosition> seal(long epoch, Duration timeout) {
        if (planted == Planted.SEAL_STOPS_NOBODY) {
            return leaderTerm().isPresent()
                    ? barrier(timeout)
                    : CompletableFuture.completedFuture(StackPosition.NONE);
        }
        return gate.seal(epoch, timeout)
                .thenApply(index -> index.map(this::position).orElse(StackPosition.NONE));
    }

    @Override
    public void giveUpLeadership(String because) {
        registry.raft().giveUp(process);
    }

    @Override
    public void onChange(Consumer<ServiceKey> listener) {
        listeners.add(listener);
    }

    @Override
    public StackStatus status() {
        String leader = registry.raft().leader(process).orElse("");
        return new StackStatus(new TreeMap<>(Map.of(name(), leader)), !leader.isEmpty(), "");
    }
}

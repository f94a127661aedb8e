package dev.catamaran.server.sim;

import dev.catamaran.server.transition.Move;
import dev.catamaran.server.transition.TransitionGroup;
import dev.catamaran.server.transition.TransitionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The transition group as one member sees it. A member that starts is told all entries again. */
final class SimTransition implements TransitionGroup {

    private final SimRaft<TransitionState> raft;
    private final SimProcess process;
    private final List<Consumer<TransitionState>> listeners = new ArrayList<>();
    private final List<Move> history = new ArrayList<>();

    SimTransition(SimRaft<TransitionState> raft, SimProcess process) {
        this.raft = raft;
        this.process = process;
        raft.join(process, 0, (index, state) -> apply(state));
    }

    private void apply(TransitionState next) {
        if (next.follows(applied())) {
            history.add(new Move(next, 0, ""));
            listeners.forEach(listener -> listener.accept(next));
        }
    }

    @Override
    public TransitionState applied() {
        return history.isEmpty() ? TransitionState.START : history.get(history.size() - 1).state();
    }

    @Override
    public List<Move> history() {
        return List.copyOf(history);
    }

    @Override
    public boolean isLeader() {
        return raft.leaderTerm(process).isPresent();
    }

    @Override
    public Optional<String> leader() {
        return raft.leader(process);
    }

    @Override
    public long term() {
        return raft.leaderTerm(process).orElse(raft.term());
    }

    @Override
    public CompletableFuture<Boolean> propose(TransitionState next) {
        Optional<Long> term = raft.leaderTerm(process);
        if (term.isEmpty() || !next.follows(applied())) {
            return CompletableFuture.completedFuture(false);
        }
        return raft.propose(process, term.get(), next)
                .thenCompose(
                        end ->
                                switch (end) {
                                    case COMMITTED ->
                                            CompletableFuture.completedFuture(isApplied(next));
                                    case NOT_LED -> CompletableFuture.completedFuture(false);
                                    case UNKNOWN ->
                                            CompletableFuture.failedFuture(
                                                    new IllegalStateException("outcome unknown"));
                                });
    }

    private boolean isApplied(TransitionState next) {
        return history.stream().anyMatch(move -> move.state().equals(next));
    }

    @Override
    public CompletableFuture<TransitionState> confirm(Duration timeout) {
        return raft.readIndex(process, timeout).thenApply(index -> applied());
    }

    @Override
    public void handOver(String member, String because) {
        giveUpLeadership(because);
    }

    @Override
    public void giveUpLeadership(String because) {
        raft.giveUp(process);
    }

    @Override
    public void onApplied(Consumer<TransitionState> listener) {
        listeners.add(listener);
    }
}

package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.stack.Checkpoint;
import dev.catamaran.server.transition.AuditChain;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.transition.AuditTrail;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The audit in the JRaft group of the transition. */
final class JRaftAuditTrail implements AuditTrail {

    private final RaftGroup group;
    private final TransitionGroupState state;

    JRaftAuditTrail(RaftGroup group, TransitionGroupState state) {
        this.group = requireNonNull(group, "group is null");
        this.state = requireNonNull(state, "state is null");
    }

    @Override
    public AuditChain chain() {
        return state.audit();
    }

    @Override
    public CompletableFuture<Boolean> record(AuditNote note) {
        Optional<Long> term = group.leaderTerm();
        return term.isEmpty()
                ? CompletableFuture.completedFuture(false)
                : group.propose(state.entry(note), term.get())
                        .thenCompose(JRaftTransitionGroup::outcome);
    }

    @Override
    public Optional<Checkpoint> checkpoint() {
        return state.checkpoint();
    }

    @Override
    public void commit(Checkpoint next) {
        group.leaderTerm().ifPresent(term -> group.propose(state.entry(next), term));
    }
}

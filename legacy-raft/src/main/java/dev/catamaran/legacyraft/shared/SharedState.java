package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** A member's whole state between two events. Never changes; made by {@link SharedRaft} alone. */
public final class SharedState implements MemberState {

    private final StepContext context;

    SharedState(StepContext context) {
        this.context = context;
    }

    StepContext copy() {
        return new StepContext(context);
    }

    @Override
    public MemberState.Step step(Event event) {
        SharedRaft.Step step = SharedRaft.step(this, event);
        return new MemberState.Step(step.state(), step.effects());
    }

    @Override
    public Held held() {
        return context.held;
    }

    @Override
    public RaftPeer peer() {
        return context.self();
    }

    @Override
    public Optional<String> leader() {
        return context.leader;
    }

    @Override
    public boolean isLeader() {
        return context.lead != null;
    }

    @Override
    public boolean isServing() {
        return context.lead != null && context.lead.serving;
    }

    @Override
    public long leadership() {
        return context.lead == null ? 0 : context.lead.term;
    }

    @Override
    public boolean followsReal() {
        return context.lead == null && context.leader.isPresent() && context.leaderIsReal;
    }

    @Override
    public int realFollowers() {
        return context.lead == null
                ? 0
                : LeaderHandler.realFollowers(
                                context, context.lead, context.core().leaderTimeoutMs())
                        .size();
    }

    @Override
    public Position reached() {
        return context.reached();
    }

    @Override
    public boolean isLoaded() {
        return isServing() || context.progress.hadAll() || context.beganWithRecords;
    }

    @Override
    public SortedSet<String> heldBack() {
        return Quarantine.keys(context);
    }

    @Override
    public List<RaftPeer> peers() {
        SortedMap<String, RaftPeer> all = new TreeMap<>(context.seen);
        for (String member : context.members) {
            all.computeIfAbsent(
                    member,
                    address ->
                            new RaftPeer(
                                    address,
                                    Optional.empty(),
                                    0,
                                    0,
                                    0,
                                    RaftPeer.State.FOLLOWER,
                                    Optional.empty()));
        }
        all.put(peer().ip(), peer());
        return List.copyOf(all.values());
    }
}

package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.StoreOf14;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.transition.TransitionWatch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Writes while a real server leads: in the HTTP raft, or in the group for which 1.4 leaves it. */
final class BesideReal {

    private final RaftLoop loop;
    private final LegacyLeaderClient leaderClient;
    private final TransitionWatch watch;
    private final Supplier<List<String>> ours;
    private final RealLeaderWriter inHttpRaft;
    private volatile Optional<Group> group = Optional.empty();

    private record Group(GroupReader reader, RealLeaderWriter writer) {}

    BesideReal(
            RaftLoop loop,
            MemberClient client,
            LegacyLeaderClient leaderClient,
            TransitionWatch watch,
            Supplier<List<String>> ours) {
        this.loop = loop;
        this.leaderClient = leaderClient;
        this.watch = watch;
        this.ours = requireNonNull(ours, "ours is null");
        this.inHttpRaft = writerTo(new LeaderOfHttpRaft(client, leaderClient));
    }

    private RealLeaderWriter writerTo(RealLeader real) {
        return new RealLeaderWriter(
                () -> loop.state().filter(MemberState::followsReal).flatMap(MemberState::leader),
                real,
                watch,
                System::nanoTime);
    }

    /** Where this member goes with real 1.4 servers that leave the HTTP raft. */
    void accompany(StoreOf14 store) {
        GroupReader reader = new GroupReader(loop, store);
        group = Optional.of(new Group(reader, writerTo(reader)));
    }

    /** Looks for news of that group. */
    void look() {
        group.ifPresent(known -> known.reader().look());
    }

    /** One line for an operator, of a member that has gone with servers that left. */
    String detail(Optional<String> leader) {
        String where = "Nacos 1.4 servers have left the raft of 1.x for a group of JRaft; ";
        return leader.map(known -> where + "this member follows it, led by " + known)
                .orElse(
                        where
                                + "this member waits until a Nacos server leads it and, if it has"
                                + " no records, for a snapshot: start it on the home of the server"
                                + " that it replaces");
    }

    Optional<String> awaitsSnapshotFrom() {
        return group.flatMap(known -> known.reader().awaitsSnapshotFrom());
    }

    /** Whether this member has all that the group holds. */
    boolean isCurrent() {
        return group.filter(known -> !known.reader().isCurrent()).isEmpty();
    }

    /** One of ours for each service writes for all, so that ours do not overwrite each other. */
    CompletableFuture<WriteResult> submit(
            String leader, RegistryCommand command, WriteOrigin origin) {
        String self = loop.settings().self();
        List<String> living = ours.get();
        int place = command.service().toString().hashCode();
        String writer = living.isEmpty() ? self : living.get(Math.floorMod(place, living.size()));
        if (writer.equals(self)) {
            return write(leader, command, origin).thenApply(CommandCodec.Result::result);
        }
        return leaderClient.submit(writer, command, origin).thenApply(CommandCodec.Result::result);
    }

    /** Writes from this member. */
    CompletableFuture<CommandCodec.Result> write(
            String leader, RegistryCommand command, WriteOrigin origin) {
        if (origin.kind() == WriteOrigin.Kind.MIRROR) {
            // no term fences a mirror there, and it would overwrite what real servers acknowledged
            return CompletableFuture.completedFuture(
                    new CommandCodec.Result(
                            new WriteResult.NotNow(
                                    "a Nacos server leads the legacy raft: " + leader),
                            0));
        }
        return writer().submit(leader, command, origin);
    }

    private RealLeaderWriter writer() {
        boolean left = loop.settings().rules() == LegacySettings.Rules.LEFT;
        return left ? group.map(Group::writer).orElse(inHttpRaft) : inHttpRaft;
    }

    /** Writes that real writers had overwritten and that were written again. */
    long repairs() {
        return inHttpRaft.repairs() + group.map(known -> known.writer().repairs()).orElse(0L);
    }
}

package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import dev.catamaran.server.member.RaftView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out operators' commands on the groups of this member, as {@link GroupOrder} decides. */
public final class GroupCommands {

    private static final Logger LOG = LoggerFactory.getLogger(GroupCommands.class);

    private final String self;
    private final Map<String, RaftGroup> groups;
    private final Function<String, Collection<String>> wanted;

    /** How a command ended. */
    public sealed interface End {

        /** It is done, or was so before. */
        record Done() implements End {}

        /** It was not done. */
        record Failed(String because) implements End {}

        /** The member of this address, {@code ip:port} of its HTTP port, has to do it. */
        record Elsewhere(String member) implements End {}
    }

    /**
     * Commands.
     *
     * @param self own address
     * @param groups this member's groups by name
     * @param wanted addresses of the members that shall vote in a group
     */
    GroupCommands(
            String self,
            Map<String, RaftGroup> groups,
            Function<String, Collection<String>> wanted) {
        this.self = PeerAddresses.peer(self).toString();
        this.groups = Map.copyOf(groups);
        this.wanted = requireNonNull(wanted, "wanted is null");
    }

    /** Names of the groups that real servers have as well, sorted. */
    public List<String> names() {
        return groups.keySet().stream().filter(Groups.REGISTRY::contains).sorted().toList();
    }

    /**
     * Runs a command on one group; the future never fails.
     *
     * @param peers raft addresses that the command names
     */
    public CompletableFuture<End> run(String group, String command, List<String> peers) {
        RaftGroup known = groups.get(group);
        Optional<Node> node = known == null ? Optional.empty() : known.node();
        if (known == null || node.isEmpty()) {
            return done(new End.Failed("not this raft group : " + group));
        }
        GroupOrder order = GroupOrder.of(command, peers, facts(known, node.get()));
        LOG.info(
                "raft-command group={} command={} peers={} order={}", group, command, peers, order);
        if (order instanceof GroupOrder.Refused refused) {
            return done(new End.Failed(refused.because()));
        }
        if (order instanceof GroupOrder.Elsewhere elsewhere) {
            return done(new End.Elsewhere(PeerAddresses.member(peer(elsewhere.peer()))));
        }
        if (order instanceof GroupOrder.DropSkipped) {
            UnreadableRaftData damage = known.machine().damage();
            LOG.warn("skipped-entries-dropped group={} count={}", group, damage.skipped());
            damage.forgetSkipped();
        }
        return order instanceof GroupOrder.Nothing
                ? done(new End.Done())
                : carryOut(order, node.get());
    }

    private static CompletableFuture<End> carryOut(GroupOrder order, Node node) {
        CompletableFuture<End> end = new CompletableFuture<>();
        Closure closure = status -> end.complete(end(status));
        if (order instanceof GroupOrder.Transfer transfer) {
            closure.run(node.transferLeadershipTo(peer(transfer.peer())));
        } else if (order instanceof GroupOrder.Remove remove) {
            node.removePeer(peer(remove.peer()), closure);
        } else {
            node.snapshot(closure);
        }
        return end;
    }

    private static End end(Status status) {
        return status.isOk()
                ? new End.Done()
                : new End.Failed(String.valueOf(status.getErrorMsg()));
    }

    private GroupOrder.Facts facts(RaftGroup group, Node node) {
        RaftView view = group.view();
        return new GroupOrder.Facts(
                self,
                view.leader().isEmpty() ? Optional.empty() : Optional.of(view.leader()),
                Set.copyOf(view.peers()),
                alive(node),
                wanted.apply(group.name()).stream()
                        .map(member -> PeerAddresses.peer(member).toString())
                        .collect(Collectors.toSet()));
    }

    private static Set<String> alive(Node node) {
        try {
            return node.listAlivePeers().stream().map(PeerId::toString).collect(Collectors.toSet());
        } catch (IllegalStateException notLeading) {
            return Set.of();
        }
    }

    private static PeerId peer(String text) {
        return PeerId.parsePeer(text);
    }

    private static CompletableFuture<End> done(End end) {
        return CompletableFuture.completedFuture(end);
    }
}

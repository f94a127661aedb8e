package dev.catamaran.server.stack.jraft;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.CliRequests.AddPeerRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.GetLeaderRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.GetPeersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.RemovePeerRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.SnapshotRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.TransferLeaderRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import dev.catamaran.wire.CarriedWrites;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Who votes in which group, and what peers may ask of this member. Pure.
 *
 * <p>Until the upgrade is final only planned members vote, and nobody changes them over the
 * network: the groups of real servers have the same names, and one that got in would overwrite
 * ours. Once it is final there is one set of groups for all, and real servers are served as they
 * serve each other (spec: jraft-groups 1.5): whoever is in the list adds itself, and is removed by
 * the others when it has left theirs. A member of the list that answers is not removed, though: an
 * outdated list of one server must not take voters away.
 *
 * @param listed addresses of all members
 * @param planned those that Catamaran runs at or shall run at
 * @param isFinal whether the upgrade is final
 * @param absent members that do not answer now
 */
record Electorate(List<String> listed, List<String> planned, boolean isFinal, Set<String> absent) {

    private static final String COMMANDS = "com.alipay.sofa.jraft.rpc.CliRequests$";

    Electorate {
        listed = List.copyOf(listed);
        planned = List.copyOf(planned);
        absent = Set.copyOf(absent);
    }

    /** Addresses of those that may vote in a group. */
    List<String> voters(String group) {
        return isOpen(group) ? listed : planned;
    }

    /** Whoever may call at all. */
    List<String> callers() {
        return isFinal ? listed : planned;
    }

    private boolean isOpen(String group) {
        return isFinal && Groups.REGISTRY.contains(group);
    }

    /**
     * Whether the leaders here keep the voters equal to {@link #voters}. Beside real servers they
     * do not: those add and remove each other.
     */
    boolean isKept(String group) {
        return !isOpen(group) || Set.copyOf(listed).equals(Set.copyOf(planned));
    }

    /** Why a message is not taken; empty when it is. */
    Optional<String> refusal(Object message) {
        if (message instanceof WriteRequest write) {
            return isFinal || WriteMetadata.isSigned(write)
                    ? Optional.empty()
                    : Optional.of("no Catamaran member has signed it");
        }
        if (message instanceof CarriedWrites carried) {
            return carried.getWritesList().stream()
                    .flatMap(write -> refusal(write).stream())
                    .findFirst();
        }
        if (message.getClass().getName().startsWith(COMMANDS)) {
            return command(message);
        }
        return sender(message)
                .filter(sender -> !isAmong(voters(sender.group()), sender.peer()))
                .map(sender -> "its sender " + sender.peer() + " does not vote here");
    }

    private Optional<String> command(Object command) {
        if (!isFinal) {
            return Optional.of("members are not changed over the network before FINALIZED");
        }
        if (command instanceof AddPeerRequest add) {
            return isAmong(voters(add.getGroupId()), add.getPeerId())
                    ? Optional.empty()
                    : Optional.of(add.getPeerId() + " is not in this member's list; add it first");
        }
        if (command instanceof RemovePeerRequest remove) {
            return removal(remove);
        }
        boolean harmless =
                command instanceof GetPeersRequest
                        || command instanceof GetLeaderRequest
                        || command instanceof SnapshotRequest
                        || command instanceof TransferLeaderRequest;
        return harmless
                ? Optional.empty()
                : Optional.of("voters are added and removed one by one here");
    }

    private Optional<String> removal(RemovePeerRequest remove) {
        boolean there =
                voters(remove.getGroupId()).stream()
                        .filter(member -> !absent.contains(member))
                        .anyMatch(member -> is(member, remove.getPeerId()));
        return there
                ? Optional.of(
                        remove.getPeerId() + " is in this member's list and answers; stop it first")
                : Optional.empty();
    }

    private static boolean isAmong(List<String> members, String peer) {
        return members.stream().anyMatch(member -> is(member, peer));
    }

    private static boolean is(String member, String text) {
        PeerId peer = new PeerId();
        return peer.parse(text) && PeerAddresses.peer(member).equals(peer);
    }

    /** Who a message says it is from. */
    private record Sender(String group, String peer) {}

    /** Empty for messages that name nobody. */
    private static Optional<Sender> sender(Object message) {
        if (message instanceof AppendEntriesRequest append) {
            return Optional.of(new Sender(append.getGroupId(), append.getServerId()));
        }
        if (message instanceof RequestVoteRequest vote) {
            return Optional.of(new Sender(vote.getGroupId(), vote.getServerId()));
        }
        if (message instanceof InstallSnapshotRequest install) {
            return Optional.of(new Sender(install.getGroupId(), install.getServerId()));
        }
        if (message instanceof TimeoutNowRequest now) {
            return Optional.of(new Sender(now.getGroupId(), now.getServerId()));
        }
        return message instanceof ReadIndexRequest read
                ? Optional.of(new Sender(read.getGroupId(), read.getServerId()))
                : Optional.empty();
    }
}

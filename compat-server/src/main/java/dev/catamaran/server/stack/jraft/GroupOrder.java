package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What becomes of an operator's command on a raft group (spec: jraft-groups 1.7). Real servers do
 * whatever they are told; here who votes follows the member list, and nothing is done that takes a
 * group its majority or drops what was acknowledged. Pure.
 */
sealed interface GroupOrder {

    /** It leads from now on. */
    record Transfer(String peer) implements GroupOrder {}

    /** This member saves a snapshot. */
    record Snapshot() implements GroupOrder {}

    /** This member gives up the entries that it could not read, and saves a snapshot. */
    record DropSkipped() implements GroupOrder {}

    /** It votes no more. */
    record Remove(String peer) implements GroupOrder {}

    /** All is as it was wanted. */
    record Nothing() implements GroupOrder {}

    /** Another member has to do it: the one with this raft address. */
    record Elsewhere(String peer) implements GroupOrder {}

    /** It is not done, with the reason and the way. */
    record Refused(String because) implements GroupOrder {}

    /**
     * A group as the member that is asked sees it; all are raft addresses.
     *
     * @param self this member
     * @param leader who leads, if anybody does
     * @param voters who votes
     * @param alive who of them answered the leader lately; only the leader knows
     * @param wanted who votes by the member list
     */
    record Facts(
            String self,
            Optional<String> leader,
            Set<String> voters,
            Set<String> alive,
            Set<String> wanted) {
        public Facts {
            requireNonNull(self, "self is null");
            requireNonNull(leader, "leader is null");
            voters = Set.copyOf(voters);
            alive = Set.copyOf(alive);
            wanted = Set.copyOf(wanted);
        }
    }

    /** What to do on a command with one address or several. */
    static GroupOrder of(String command, List<String> peers, Facts facts) {
        Optional<String> noAddress = peers.stream().filter(peer -> !isAddress(peer)).findFirst();
        if (noAddress.isPresent()) {
            return new Refused(noAddress.get() + " is no address; name ip:port of the raft port");
        }
        return switch (command) {
            case "doSnapshot" -> atVoter(new Snapshot(), peers, facts);
            case "dropSkipped" -> atVoter(new DropSkipped(), peers, facts);
            case "transferLeader", "removePeer" -> atLeader(command, peers, facts);
            case "changePeers", "restRaftCluster" -> change(peers, facts);
            case "resetPeers" ->
                    new Refused(
                            "resetPeers drops what only the others have acknowledged; start a"
                                    + " majority of the members again, or rebuild their stopped"
                                    + " homes with 'catamaran rebuild', which checks that nothing"
                                    + " is lost");
            default -> new Refused("Not support command : " + command);
        };
    }

    /** Voters are compared as texts here, so each has one spelling; JRaft takes several. */
    private static boolean isAddress(String text) {
        PeerId peer = new PeerId();
        return peer.parse(text) && peer.getEndpoint().toString().equals(text);
    }

    private static GroupOrder atVoter(GroupOrder order, List<String> peers, Facts facts) {
        if (peers.size() != 1 || !facts.voters().contains(peers.get(0))) {
            return new Refused("name one of the voters " + sorted(facts.voters()));
        }
        return peers.get(0).equals(facts.self()) ? order : new Elsewhere(peers.get(0));
    }

    private static GroupOrder atLeader(String command, List<String> peers, Facts facts) {
        if (peers.size() != 1) {
            return new Refused("name one address, ip:port of the raft port");
        }
        if (command.equals("removePeer") && facts.wanted().contains(peers.get(0))) {
            // before it is sent on: a real leader does whatever it is told
            return new Refused(
                    peers.get(0)
                            + " is in the member list; take it out of the lists of all members, and"
                            + " the groups follow");
        }
        if (facts.leader().isEmpty()) {
            return new Refused("the group has no leader now; try again when it has one");
        }
        if (!facts.leader().get().equals(facts.self())) {
            return new Elsewhere(facts.leader().get());
        }
        return command.equals("removePeer")
                ? remove(peers.get(0), facts)
                : transfer(peers.get(0), facts);
    }

    private static GroupOrder transfer(String peer, Facts facts) {
        if (peer.equals(facts.self())) {
            return new Nothing();
        }
        if (!facts.voters().contains(peer)) {
            return new Refused(peer + " does not vote; voters are " + sorted(facts.voters()));
        }
        return facts.alive().contains(peer)
                ? new Transfer(peer)
                : new Refused(peer + " does not answer: nobody would lead; start it first");
    }

    private static GroupOrder remove(String peer, Facts facts) {
        if (!facts.voters().contains(peer)) {
            return new Nothing();
        }
        long left = facts.alive().stream().filter(one -> !one.equals(peer)).count();
        return left > (facts.voters().size() - 1) / 2
                ? new Remove(peer)
                : new Refused(
                        "only "
                                + left
                                + " of the other voters answer, which is no majority; start them"
                                + " first");
    }

    private static GroupOrder change(List<String> peers, Facts facts) {
        return facts.voters().equals(Set.copyOf(peers))
                ? new Nothing()
                : new Refused(
                        "who votes follows the member list: write it into the lists of all members"
                                + " and restart them one by one; voters are "
                                + sorted(facts.voters()));
    }

    private static List<String> sorted(Set<String> peers) {
        return peers.stream().sorted().toList();
    }
}

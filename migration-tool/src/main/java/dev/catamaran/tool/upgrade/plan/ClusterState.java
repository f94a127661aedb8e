package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.release.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What all nodes said, in the order of the upgrade file, and what follows from it. */
public record ClusterState(List<NodeState> nodes) {

    public NodeState node(String address) {
        return nodes.stream().filter(one -> one.address().equals(address)).findAny().orElseThrow();
    }

    public List<String> running(Software software) {
        return where(one -> one.runs(software));
    }

    public List<String> where(Predicate<NodeState> condition) {
        return nodes.stream().filter(condition).map(NodeState::address).toList();
    }

    /** The earliest release among the Nacos servers. */
    public Optional<MemberVersion> oldestRelease() {
        return nodes.stream()
                .flatMap(node -> node.release().stream())
                .min(Comparator.naturalOrder());
    }

    public Optional<MemberVersion> newestRelease() {
        return nodes.stream()
                .flatMap(node -> node.release().stream())
                .max(Comparator.naturalOrder());
    }

    /** Whether every node runs the same Nacos release. */
    public boolean runsOneRelease() {
        return oldestRelease().isPresent()
                && nodes.stream().allMatch(node -> node.release().equals(oldestRelease()));
    }

    public List<String> runningBesides(Software software, String address) {
        return running(software).stream().filter(other -> !other.equals(address)).toList();
    }

    public boolean anyMemberIn(Phase phase) {
        return nodes.stream().anyMatch(node -> node.phase().equals(phase.name()));
    }

    /** The members that are in none of these phases. */
    public List<String> membersNotIn(Set<Phase> phases) {
        return nodes.stream()
                .filter(node -> node.runs(Software.CATAMARAN))
                .filter(node -> phases.stream().noneMatch(one -> one.name().equals(node.phase())))
                .map(node -> node.address() + " is in phase " + node.phase())
                .toList();
    }

    /** The node to replace next: one that is unwell, else one that leads the fewest raft groups. */
    public Optional<String> nextToReplace(Software software) {
        return nextToReplace(node -> node.runs(software));
    }

    /** The same among the nodes that meet a condition. */
    public Optional<String> nextToReplace(Predicate<NodeState> condition) {
        return nextToReplace(condition, List.of());
    }

    /** The same where the platform has an order of its own, which counts more than the leaders. */
    public Optional<String> nextToReplace(Predicate<NodeState> condition, List<String> order) {
        return where(condition).stream()
                .min(
                        Comparator.comparing((String one) -> node(one).problems().isEmpty())
                                .thenComparingInt(order::indexOf)
                                .thenComparingLong(this::leaderships));
    }

    /**
     * The other nodes with a 2.x store, members and earlier releases first. The first is the one to
     * lead raft groups and to store switches, since every later release understands what it writes.
     */
    public List<String> oldestFirstBesides(String address) {
        return nodes.stream()
                .filter(node -> node.runsNacos2OrLater() || node.runs(Software.CATAMARAN))
                .filter(node -> !node.address().equals(address))
                .sorted(
                        Comparator.comparing((NodeState node) -> node.release().isPresent())
                                .thenComparingInt(this::serversBefore)
                                .thenComparingLong(node -> -leaderships(node.address())))
                .map(NodeState::address)
                .toList();
    }

    /**
     * The server that should take over this one's raft groups; empty if they must not be handed
     * over. For up to 10 s after a transfer, every server still forwards writes to the former
     * leader. A stopped one fails them plainly, whereas some releases take a running one's refusal
     * for success.
     */
    public Optional<String> nextLeaderAfter(String address) {
        NodeState node = node(address);
        boolean safe =
                (node.runsNacos2OrLater() || node.phase().equals(Phase.FINALIZED.name()))
                        && oldestRelease().filter(Trait.ACKNOWLEDGES_REFUSED_WRITES).isEmpty();
        return oldestFirstBesides(address).stream().findFirst().filter(successor -> safe);
    }

    /** The raft groups that this server leads, in its own view. */
    public List<String> groupsLedBy(String address) {
        return node(address).leaders().entrySet().stream()
                .filter(group -> group.getValue().equals(address))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** How many servers run an earlier release than this node. */
    private int serversBefore(NodeState node) {
        return node.release()
                .map(own -> where(other -> other.runsBefore(own.text())).size())
                .orElse(0);
    }

    private Stream<NodeState.MemberState> members() {
        return nodes.stream().flatMap(node -> node.member().stream());
    }

    private long leaderships(String address) {
        return nodes.stream()
                .flatMap(node -> node.leaders().values().stream())
                .filter(address::equals)
                .count();
    }

    /** The leader of the 1.x store, if it is a member and all members that answer follow it. */
    public Optional<String> legacyLeader() {
        List<String> members = running(Software.CATAMARAN);
        List<String> named =
                members.stream()
                        .map(one -> node(one).leaders().getOrDefault(NodeState.LEGACY_GROUP, ""))
                        .distinct()
                        .toList();
        return named.stream().findFirst().filter(one -> named.size() == 1 && members.contains(one));
    }

    /** Whether every member that answers still follows the raft group of Nacos 1.4. */
    public boolean awaitsNacosLeader() {
        return members().allMatch(member -> member.rules().equals("left"));
    }

    /** Whether every member that answers still runs the raft that Nacos 1.3 can join. */
    public boolean sharesRaft() {
        return members().allMatch(member -> member.rules().equals("shared"));
    }

    /** The Nacos 1.x server that the others of its kind follow. */
    public Optional<String> nacosLeader() {
        List<String> servers = running(Software.NACOS_1);
        return servers.stream()
                .flatMap(server -> node(server).leaders().values().stream())
                .filter(servers::contains)
                .findFirst();
    }

    public boolean awaitsSnapshot() {
        return members().anyMatch(NodeState.MemberState::awaitsSnapshot);
    }

    public Optional<String> hold() {
        return nodes.stream()
                .flatMap(node -> node.member().flatMap(NodeState.MemberState::hold).stream())
                .findFirst()
                .map("the cluster is held (%s); go on after catamaran release"::formatted);
    }

    public List<String> wayBackProblems() {
        List<String> problems = new ArrayList<>();
        for (NodeState node : nodes) {
            node.member()
                    .flatMap(NodeState.MemberState::wayBackProblem)
                    .ifPresent(problem -> problems.add(node.address() + ": " + problem));
        }
        return problems;
    }

    /** Why the other nodes could not serve without this one. */
    public List<String> unreadyBesides(String address) {
        return nodes.stream()
                .filter(node -> !node.address().equals(address))
                .flatMap(node -> node.problems().stream().map(why -> node.address() + ": " + why))
                .toList();
    }

    /**
     * A Nacos server that hears of a group's leader while it still creates that group follows it,
     * but names none until the next election. The gates' test writes show whether it keeps up.
     */
    private boolean followsSilently(NodeState node, String group) {
        return node.runsNacos2OrLater()
                && node.leaders().values().stream().anyMatch(leader -> !leader.isEmpty())
                && nodes.stream()
                        .anyMatch(peer -> peer.address().equals(peer.leaders().get(group)));
    }

    /** Why the cluster is not ready; empty if every node serves and sees all others as up. */
    public List<String> unready(Set<Software> allowed) {
        List<String> problems = new ArrayList<>();
        Set<String> addresses = new TreeSet<>(nodes.stream().map(NodeState::address).toList());
        for (NodeState node : nodes) {
            String at = node.address();
            if (!node.problems().isEmpty()) {
                node.problems().forEach(problem -> problems.add(at + ": " + problem));
            } else if (!allowed.contains(node.software())) {
                problems.add(
                        "%s runs %s, which this step does not expect"
                                .formatted(at, node.software().title()));
            } else if (!node.members().keySet().equals(addresses)) {
                problems.add(
                        "%s lists the servers %s, but the upgrade file has %s"
                                .formatted(at, new TreeSet<>(node.members().keySet()), addresses));
            } else {
                addresses.stream()
                        .filter(other -> !"UP".equals(node.members().get(other)))
                        .map(other -> at + " sees " + other + " as " + node.members().get(other))
                        .forEach(problems::add);
                for (String group : new TreeSet<>(node.leaders().keySet())) {
                    if ("".equals(node.leaders().get(group)) && !followsSilently(node, group)) {
                        problems.add(at + " knows no leader of the raft group " + group);
                    }
                }
            }
        }
        return problems;
    }

    /**
     * Whether the target is a Nacos 3.x and every node is seen to run an earlier release, so that
     * none has secrets of 3.x yet.
     */
    public boolean awaitsFirstNacos3(String target) {
        return Trait.NACOS_3.test(target)
                && nodes.stream()
                        .map(NodeState::release)
                        .allMatch(own -> own.isPresent() && !Trait.NACOS_3.test(own.get()));
    }
}

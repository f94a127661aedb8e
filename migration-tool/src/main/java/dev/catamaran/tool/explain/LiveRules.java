package dev.catamaran.tool.explain;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.LiveNode.Foretold;
import dev.catamaran.tool.explain.NodeEvent.Member;
import dev.catamaran.tool.live.nacos.ClusterApi.Group;
import dev.catamaran.tool.live.nacos.ServerApi.Upgrade;
import dev.catamaran.tool.release.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the answers of a running cluster tell about why it is where it is. Pure. */
final class LiveRules {

    private static final String NOW = "now";
    private static final int RAFT_OFFSET = 1_000;

    private final List<LiveNode> nodes;

    LiveRules(List<LiveNode> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    List<Finding> findings() {
        List<Finding> found = new ArrayList<>();
        Optional<Finding> lost = majorityLost();
        lost.ifPresent(found::add);
        for (LiveNode node : nodes) {
            Optional<LiveNode> witness = seenUpBy(node);
            witness.ifPresent(mapped -> found.add(Gaps.unreached(node, mapped)));
            node.trouble()
                    .filter(trouble -> witness.isEmpty())
                    .ifPresent(trouble -> found.add(silent(node, trouble, lost.isPresent())));
            if (node.tellsNothing()) {
                found.add(noServer(node));
            }
        }
        modesSplit().ifPresent(found::add);
        listsDiffer().ifPresent(found::add);
        for (LiveNode node : nodes) {
            // a standalone server has no double write, whatever its switch says
            node.upgrade()
                    .filter(upgrade -> !node.deployment().standalone())
                    .ifPresent(upgrade -> upgrading(node, upgrade, found));
            raft(node, found);
        }
        found.addAll(OwnRules.findings(nodes));
        found.addAll(PeerRules.findings(nodes));
        found.addAll(GroupRules.findings(nodes));
        found.addAll(RecordProblems.findings(nodes));
        foretold(found);
        return found;
    }

    /**
     * A server that lists this silent one as UP, and is itself reached only through a mapping: the
     * silence then comes from the network between the tool and the cluster.
     */
    private Optional<LiveNode> seenUpBy(LiveNode silent) {
        return nodes.stream()
                .filter(node -> silent.trouble().isPresent() && node.isMapped())
                .filter(
                        node ->
                                node.members().stream()
                                        .anyMatch(
                                                m ->
                                                        m.address().equals(silent.address())
                                                                && m.state().equals("UP")))
                .findFirst();
    }

    /** Each once, whichever of our members says it. */
    private void foretold(List<Finding> found) {
        nodes.stream()
                .flatMap(node -> node.reasons().stream())
                .flatMap(spoken -> spoken.foretold().stream())
                .filter(said -> !said.check().equals(PeerRules.REFUSED))
                .distinct()
                .map(LiveRules::foretold)
                .forEach(found::add);
    }

    private static Finding foretold(Foretold said) {
        return new Finding(
                "foretold-by-preflight",
                Severity.WARNING,
                2,
                said.member(),
                NOW,
                said.check() + ": " + said.evidence(),
                said.danger(),
                List.of("/catamaran/v1/preflight of a Catamaran member"),
                List.of(said.advice()));
    }

    /** Whoever follows the usual advice for each silent member then loses the cluster. */
    private Optional<Finding> majorityLost() {
        List<String> silent =
                nodes.stream()
                        .filter(node -> node.trouble().isPresent() && seenUpBy(node).isEmpty())
                        .map(LiveNode::address)
                        // behind mappings a silent member is there by both of its addresses
                        .filter(
                                address ->
                                        nodes.stream().noneMatch(LiveNode::isMapped)
                                                || isListed(address))
                        .toList();
        long all =
                Stream.concat(
                                silent.stream(),
                                nodes.stream()
                                        .filter(
                                                node ->
                                                        node.trouble().isEmpty()
                                                                || seenUpBy(node).isPresent())
                                        .map(LiveNode::listedAs))
                        .distinct()
                        .count();
        long answer = all - silent.size();
        return answer == 0 || answer > all / 2
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                "majority-lost",
                                Severity.OUTAGE,
                                8,
                                "",
                                NOW,
                                "only "
                                        + answer
                                        + " of "
                                        + all
                                        + " members answer: nobody can be elected, and nothing can"
                                        + " be written",
                                "what was acknowledged is held by a majority; it is safe as long as"
                                        + " their homes are",
                                silent,
                                List.of(
                                        "start them again on their homes: one more may be enough",
                                        "take none of them out of the lists before a majority"
                                                + " answers; if their disks are gone for good:"
                                                + " catamaran rebuild plan")));
    }

    private boolean isListed(String address) {
        return nodes.stream()
                .flatMap(node -> node.members().stream())
                .anyMatch(member -> member.address().equals(address));
    }

    private static Finding silent(LiveNode node, String trouble, boolean lost) {
        return new Finding(
                "member-silent",
                Severity.STUCK,
                0,
                node.address(),
                NOW,
                "the member does not answer: " + trouble,
                "nothing is known about it; unknown is not old and not gone",
                List.of(),
                List.of(
                        lost
                                ? "start it on its home"
                                : "start it, or take it out of every cluster.conf if it is gone for"
                                        + " good",
                        "if it runs: servers open no port before their raft groups have leaders;"
                                + " its logs tell what it waits for: catamaran explain LOGS"));
    }

    private static Finding noServer(LiveNode node) {
        return new Finding(
                "tells-nothing",
                Severity.STUCK,
                0,
                node.address(),
                NOW,
                "somebody answers, but tells neither a version nor members: this is no Nacos"
                        + " server, or not its API",
                "nothing was found out about it, so nothing was found wrong either",
                List.of("/nacos/v1/console/server/state, /nacos/v1/core/cluster/nodes"),
                List.of(
                        "check the port (8848), and name a context path other than /nacos in the"
                            + " address: http://HOST:8848/PATH; a proxy in between must pass both",
                        "Nacos 3.x answers only an administrator, so pass credentials"));
    }

    private Optional<Finding> modesSplit() {
        Map<String, Boolean> modes = new LinkedHashMap<>();
        nodes.forEach(
                node -> node.upgrade().ifPresent(u -> modes.put(node.address(), u.upgraded())));
        if (modes.values().stream().distinct().count() < 2) {
            return Optional.empty();
        }
        return Optional.of(
                new Finding(
                        "modes-split",
                        Severity.OUTAGE,
                        4,
                        "",
                        NOW,
                        modes.entrySet().stream()
                                .map(e -> e.getKey() + " in " + (e.getValue() ? "2.X" : "1.X"))
                                .collect(Collectors.joining(", ")),
                        "each 2.0/2.1 node moves alone (defects D1, D2): a node that fell back"
                                + " copies its old 1.x records over the 2.x records of the others",
                        List.of("upgraded= in /nacos/v1/ns/upgrade/ops/metrics of each node"),
                        List.of(
                                "do not write through the node in 1.X: acknowledged writes are"
                                        + " lost there",
                                "see which member event moved it: catamaran explain LOGS of that"
                                        + " node")));
    }

    private Optional<Finding> listsDiffer() {
        Map<String, Set<String>> lists = new LinkedHashMap<>();
        for (LiveNode node : nodes) {
            // one that has left keeps its list, which is right
            boolean left =
                    node.reasons().flatMap(said -> said.standing().outOfService()).isPresent();
            if (!node.members().isEmpty() && !left) {
                lists.put(
                        node.address(),
                        node.members().stream()
                                .map(Member::address)
                                .collect(Collectors.toCollection(TreeSet::new)));
            }
        }
        if (lists.values().stream().distinct().count() < 2) {
            return Optional.empty();
        }
        return Optional.of(
                new Finding(
                        "lists-differ",
                        Severity.OUTAGE,
                        18,
                        "",
                        NOW,
                        "the members do not have the same list",
                        "who answers for a service is a hash over the list, and a majority is"
                                + " counted over it",
                        lists.entrySet().stream()
                                .map(e -> e.getKey() + ": " + String.join(",", e.getValue()))
                                .toList(),
                        List.of("make cluster.conf the same text on every node")));
    }

    private static void upgrading(LiveNode node, Upgrade upgrade, List<Finding> found) {
        List<Member> unknown =
                node.members().stream().filter(m -> m.version().isEmpty() && !m.self()).toList();
        if (upgrade.upgraded() && upgrade.doubleWrite()) {
            found.add(mayFallBack(node, unknown));
        }
        if (!upgrade.upgraded()) {
            found.add(notReady(node, upgrade));
        }
    }

    private static Finding mayFallBack(LiveNode node, List<Member> unknown) {
        boolean near = !unknown.isEmpty();
        return new Finding(
                near ? "next-member-event-falls-back" : "may-fall-back",
                near ? Severity.OUTAGE : Severity.WARNING,
                2,
                node.address(),
                NOW,
                near
                        ? "the next change of state of "
                                + ModeRules.told(unknown)
                                + " makes this node fall back to 1.X"
                        : "the double write is on: a restart of this node while another member is"
                                + " down, or a new address in cluster.conf before it listens, makes"
                                + " it fall back to 1.X",
                "2.0.0 to 2.1.2 take a member whose version they do not know for an old one"
                        + " (defect D3)",
                List.of("upgraded=true, isDoubleWriteEnabled=true"),
                List.of(
                        "restart no node while any member is down or new",
                        "when all nodes show upgraded=true and agree, close the double write: curl"
                                + " -X PUT 'http://"
                                + node.address()
                                + "/nacos/v1/ns/operator/switches?entry=doubleWriteEnabled"
                                + "&value=false' (there is no way back to 1.x after it)"));
    }

    private static Finding notReady(LiveNode node, Upgrade upgrade) {
        List<String> clauses = new ArrayList<>();
        if (upgrade.servicesV1() != upgrade.servicesV2()) {
            clauses.add("services V1 " + upgrade.servicesV1() + ", V2 " + upgrade.servicesV2());
        }
        if (upgrade.instancesV1() != upgrade.instancesV2()) {
            clauses.add("instances V1 " + upgrade.instancesV1() + ", V2 " + upgrade.instancesV2());
        }
        if (upgrade.tasks() > 0) {
            clauses.add(upgrade.tasks() + " copies wait");
        }
        if (!upgrade.onlyV1().isEmpty()) {
            clauses.add("only in V1: " + String.join(", ", first(upgrade.onlyV1())));
        }
        if (!upgrade.onlyV2().isEmpty()) {
            clauses.add("only in V2: " + String.join(", ", first(upgrade.onlyV2())));
        }
        for (Member member : node.members()) {
            if (!member.ready().orElse(false)) {
                clauses.add(
                        member.address()
                                + " readyToUpgrade="
                                + member.ready().map(String::valueOf).orElse("none"));
            }
        }
        return new Finding(
                "not-ready",
                Severity.STUCK,
                3,
                node.address(),
                NOW,
                "the node serves from its 1.x model"
                        + (clauses.isEmpty()
                                ? ""
                                : "; what fails now: " + String.join("; ", clauses)),
                "it goes up when its counts are equal, no copy waits, and its own copy of every"
                        + " member's readyToUpgrade is true, all at one check (every 5 s)",
                clauses,
                List.of(
                        "where others are in 2.X already it waits for flags that they no longer"
                                + " send. The way out, rehearsed on three Nacos 2.0.4 servers: with"
                                + " every other member up, stop this node, back its home up, set"
                                + " upgraded=true in its data/upgrade.state, start it",
                        "services that never balance have persistent and ephemeral instances, or"
                            + " one ip:port in two clusters, or are empty: repair those first"));
    }

    private static void raft(LiveNode node, List<Finding> found) {
        if (wasNeverLed(node)) {
            found.add(neverLed(node));
        }
        Set<String> raft =
                node.members().stream()
                        .map(m -> raftAddress(m.address()))
                        .collect(Collectors.toCollection(TreeSet::new));
        for (Map.Entry<String, Group> entry : new java.util.TreeMap<>(node.groups()).entrySet()) {
            Group group = entry.getValue();
            List<String> strangers =
                    group.members().stream().filter(peer -> !raft.contains(peer)).toList();
            if (!strangers.isEmpty()) {
                found.add(strangers(node, entry.getKey(), strangers, group.leader().isEmpty()));
            } else if (group.leader().isEmpty()) {
                found.add(leaderless(node, entry.getKey()));
            }
        }
    }

    private static Finding strangers(
            LiveNode node, String group, List<String> strangers, boolean leaderless) {
        return new Finding(
                leaderless ? "address-changed" : "raft-member-left-behind",
                leaderless ? Severity.OUTAGE : Severity.WARNING,
                leaderless ? 1 : 15,
                node.address(),
                NOW,
                "group "
                        + group
                        + " has members that are not in the list: "
                        + String.join(",", strangers)
                        + (leaderless ? ", and no leader" : ""),
                "JRaft keeps its members in its own log; cluster.conf does not change them",
                List.of("raftMetaData of " + node.address()),
                List.of(
                        leaderless
                                ? "stop the node(s) and rebuild: catamaran rebuild plan --map"
                                        + " OLD=NEW HOME... --out PLAN; never delete data/protocol"
                                : "take the dead member out of the group while a leader is there:"
                                        + " POST /nacos/v1/core/ops/raft with command removePeer"));
    }

    private static Finding leaderless(LiveNode node, String group) {
        return new Finding(
                "group-without-leader",
                Severity.STUCK,
                8,
                node.address(),
                NOW,
                "group " + group + " has no leader",
                "fewer than half of its members can be reached on their raft port (HTTP port -"
                        + " 1000)",
                List.of("raftMetaData of " + node.address()),
                List.of("start the missing members; open the raft port between them"));
    }

    /** Whether it is a real server of 2.x that answers, and none of whose groups has elected. */
    static boolean wasNeverLed(LiveNode node) {
        return isReal2x(node) && !node.members().isEmpty() && node.groups().isEmpty();
    }

    private static boolean isReal2x(LiveNode node) {
        return node.reasons().isEmpty()
                && node.version()
                        .flatMap(MemberVersion::parse)
                        .filter(version -> Trait.SERVES_GRPC.test(version))
                        .isPresent();
    }

    /** Servers show a group from its first election on: one that waits in vain shows none. */
    private static Finding neverLed(LiveNode node) {
        return new Finding(
                "group-without-leader",
                Severity.STUCK,
                8,
                node.address(),
                NOW,
                "it shows no raft group: none has had a leader since it was started",
                "fewer than half of the members can be reached on their raft port (HTTP port -"
                        + " 1000), or it was started at another address than before, which its"
                        + " groups do not know",
                List.of("raftMetaData of " + node.address() + " is empty"),
                List.of(
                        "start the missing members; open the raft port between them",
                        "its logs tell whether the groups wait for addresses of the past: catamaran"
                                + " explain LOGS; then catamaran rebuild plan, and never delete"
                                + " data/protocol"));
    }

    private static String raftAddress(String http) {
        int colon = http.lastIndexOf(':');
        try {
            return http.substring(0, colon)
                    + ":"
                    + (Integer.parseInt(http.substring(colon + 1)) - RAFT_OFFSET);
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            return http;
        }
    }

    private static List<String> first(List<String> names) {
        return names.size() <= 5 ? names : names.subList(0, 5);
    }
}

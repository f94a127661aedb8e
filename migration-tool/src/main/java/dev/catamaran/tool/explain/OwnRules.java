package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.LiveNode.Spoken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the status of our own members says that stops the next move. Pure. */
final class OwnRules {

    /** What a status says for the phase where the member does not know it. */
    private static final String UNKNOWN = "UNKNOWN";

    private static final String NOW = "now";

    private OwnRules() {}

    static List<Finding> findings(List<LiveNode> nodes) {
        List<Finding> found = new ArrayList<>();
        held(nodes).ifPresent(found::add);
        phases(nodes).ifPresent(found::add);
        copies(nodes).ifPresent(found::add);
        for (LiveNode node : nodes) {
            Optional<Spoken> spoken = node.reasons();
            spoken.flatMap(said -> said.standing().notSaved())
                    .ifPresent(because -> found.add(notSaved(node, because)));
            Optional<String> away = spoken.flatMap(said -> said.standing().outOfService());
            if (away.isPresent()) {
                found.add(outOfService(node, away.get()));
            } else if (spoken.filter(said -> said.phase().equals(UNKNOWN)).isPresent()) {
                found.add(unknown(node));
            } else if (spoken.flatMap(said -> said.standing().notSaved()).isEmpty()
                    && spoken.flatMap(PeerRules::snapshotWait).isEmpty()) {
                spoken.flatMap(said -> said.standing().notReady())
                        .ifPresent(stacks -> found.add(notReady(node, stacks)));
            }
        }
        return found;
    }

    /** Once for the cluster, however many members say it. */
    private static Optional<Finding> held(List<LiveNode> nodes) {
        List<LiveNode> holding =
                nodes.stream()
                        .filter(
                                node ->
                                        node.reasons()
                                                .flatMap(said -> said.standing().holdReason())
                                                .isPresent())
                        .toList();
        if (holding.isEmpty()) {
            return Optional.empty();
        }
        LiveNode first = holding.get(0);
        String why = first.reasons().flatMap(said -> said.standing().holdReason()).orElse("");
        return Optional.of(
                new Finding(
                        "cluster-held",
                        Severity.STUCK,
                        0,
                        "",
                        NOW,
                        "the cluster is held: " + (why.isEmpty() ? "no reason was given" : why),
                        "while it is held every order is refused and every policy rests; reads and"
                                + " writes go on",
                        holding.stream()
                                .map(node -> "held=true in the status of " + node.address())
                                .toList(),
                        List.of(
                                "ask who held it, then: curl -X POST -H 'Content-Type:"
                                        + " application/json' http://"
                                        + first.address()
                                        + "/catamaran/v1/release -d '{\"by\":\"NAME\"}'")));
    }

    /** A member that has not heard of the last move takes no writes, and answers old lists. */
    private static Optional<Finding> phases(List<LiveNode> nodes) {
        SortedMap<String, String> known = new TreeMap<>();
        for (LiveNode node : nodes) {
            node.reasons()
                    .filter(said -> !said.phase().equals(UNKNOWN))
                    .filter(said -> said.standing().epoch().isPresent())
                    .ifPresent(
                            said ->
                                    known.put(
                                            node.address(),
                                            said.phase()
                                                    + ", epoch "
                                                    + said.standing().epoch().orElseThrow()));
        }
        return Set.copyOf(known.values()).size() < 2
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                "phases-differ",
                                Severity.STUCK,
                                4,
                                "",
                                NOW,
                                "members act on different phases",
                                "for a moment after a move that is nothing; if it lasts, those that"
                                        + " are behind do not hear the group"
                                        + " catamaran_transition, or belong to another cluster:"
                                        + " they take no writes, or not those of this one",
                                known.entrySet().stream()
                                        .map(one -> one.getKey() + ": " + one.getValue())
                                        .toList(),
                                List.of(
                                        "ask again; if it stays, compare clusterId, knowledge and"
                                                + " listNotTaken in GET /catamaran/v1/status of"
                                                + " each, and open the raft port (HTTP port -"
                                                + " 1000) between them")));
    }

    /** By what members show each other that they are members. */
    static List<Finding> identities(SortedMap<String, String> told) {
        List<Finding> found = new ArrayList<>();
        List<String> known = having(told, "default");
        if (!known.isEmpty()) {
            found.add(
                    new Finding(
                            "default-identity",
                            Severity.WARNING,
                            13,
                            "",
                            NOW,
                            "members show each other the pair 'serverIdentity: security'",
                            "Nacos servers were delivered with it, and everybody knows it: on a"
                                    + " machine of a member, any program passes for one",
                            known,
                            List.of(
                                    "set catamaran.identity.key and catamaran.identity.value to a"
                                            + " secret of your own, the same on all members")));
        }
        List<String> none = having(told, "none");
        if (!none.isEmpty()) {
            found.add(
                    new Finding(
                            "no-identity",
                            Severity.NOTE,
                            13,
                            "",
                            NOW,
                            "members know each other by their source addresses alone",
                            "on a machine of a member, any program passes for one",
                            none,
                            List.of(
                                    "if others use these machines, too: set catamaran.identity.key"
                                            + " and catamaran.identity.value on all members")));
        }
        return found;
    }

    private static List<String> having(SortedMap<String, String> told, String value) {
        return told.entrySet().stream()
                .filter(one -> one.getValue().equals(value))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** All members repeat what the one that decides has compared. */
    private static Optional<Finding> copies(List<LiveNode> nodes) {
        List<String> differing =
                nodes.stream()
                        .flatMap(node -> node.reasons().stream())
                        .flatMap(said -> said.differing().stream())
                        .distinct()
                        .toList();
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                "copies-differ",
                                Severity.OUTAGE,
                                5,
                                "",
                                NOW,
                                "members hold something else than most",
                                "each answers from its own copy, so a list changes when a client"
                                        + " asks another member",
                                differing,
                                List.of(
                                        "write the service on every member again: POST"
                                                + " /catamaran/v1/resync {\"service\":\"SERVICE\"},"
                                                + " with \"dryRun\":true first")));
    }

    private static Finding notSaved(LiveNode node, String because) {
        return new Finding(
                "state-not-saved",
                Severity.STUCK,
                0,
                node.address(),
                NOW,
                "the member cannot save the last move: " + because,
                "it stays at the epoch before, takes no writes of the new one, lets others lead,"
                        + " and the next move waits for it",
                List.of("notSaved in /catamaran/v1/status of " + node.address()),
                List.of(
                        "free some disk, or make data/ of its home writable; it tries again each"
                                + " second by itself"));
    }

    private static Finding outOfService(LiveNode node, String because) {
        return new Finding(
                "member-out-of-service",
                Severity.STUCK,
                0,
                node.address(),
                NOW,
                "the member answers its clients with 503: " + because,
                "what it would answer is of the past, or what it took the others would never see",
                List.of("outOfService in /catamaran/v1/status of " + node.address()),
                List.of(
                        "take it out of the load balancer; then stop it, or bring it in:"
                                + " docs/runbooks/scale-out-in.md"));
    }

    private static Finding notReady(LiveNode node, String stacks) {
        return new Finding(
                "member-not-ready",
                Severity.STUCK,
                0,
                node.address(),
                NOW,
                "the member says that it is not whole, or not ready: " + stacks,
                "for some seconds after a start that is nothing; if it lasts, one of its stacks"
                        + " could not be opened or saved, and a move between the stacks falls back"
                        + " at its fence",
                List.of("ready and broken in /catamaran/v1/status of " + node.address()),
                List.of(
                        "read what its stacks say: without a leader, start the other members, make"
                                + " their lists the same, and open the raft port between them",
                        "if one could not save: free some disk; it goes on by itself, and"
                                + " logs/catamaran.log of its home says more"));
    }

    private static Finding unknown(LiveNode node) {
        return new Finding(
                "phase-not-known",
                Severity.STUCK,
                0,
                node.address(),
                NOW,
                "the member does not know the phase, and serves nothing",
                "it holds no saved state, or has lost it, and no majority of the planned members"
                        + " has told it one",
                List.of("phase UNKNOWN in /catamaran/v1/status of " + node.address()),
                List.of(
                        "start a majority of the planned members; it takes the state over by"
                                + " itself"));
    }
}

package dev.catamaran.server.member;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One raft group as all of its members together see it. Pure.
 *
 * @param name name of the group
 * @param leader raft address of the leader by the newest view that names one; empty text without
 * @param term term of that view
 * @param voters raft addresses of those that vote by the leader's own view, or the newest one
 * @param eyes what each member sees
 * @param troubles what is not as it should be
 */
public record RaftPicture(
        String name,
        String leader,
        long term,
        List<String> voters,
        List<Eye> eyes,
        List<Trouble> troubles) {

    public RaftPicture {
        voters = List.copyOf(voters);
        eyes = List.copyOf(eyes);
        troubles = List.copyOf(troubles);
    }

    /**
     * What one member sees.
     *
     * @param member {@code ip:port} of its HTTP port
     * @param view the group as it reports it
     * @param lag entries it has still to apply of those that are committed anywhere; empty where
     *     nobody tells
     */
    public record Eye(String member, RaftView view, OptionalLong lag) {}

    /**
     * Something that an operator should know.
     *
     * @param id stable name
     * @param what what was seen
     * @param advice what to do
     */
    public record Trouble(String id, String what, String advice) {}

    /**
     * Merges views into pictures.
     *
     * @param views groups by name, as each member reports them
     * @param listed member addresses of the list
     * @param there member addresses of those that take part and answer now
     * @param apart member addresses of those that have groups of their own by the same names
     */
    public static List<RaftPicture> of(
            SortedMap<String, SortedMap<String, RaftView>> views,
            Collection<String> listed,
            Set<String> there,
            Set<String> apart) {
        SortedMap<String, SortedMap<String, RaftView>> byGroup = new TreeMap<>();
        views.forEach(
                (member, groups) ->
                        groups.forEach(
                                (name, view) ->
                                        byGroup.computeIfAbsent(name, any -> new TreeMap<>())
                                                .put(member, view)));
        Set<String> peers = peers(listed);
        Set<String> answering = peers(there);
        Set<String> expected = new TreeSet<>(peers);
        expected.removeAll(peers(apart));
        return byGroup.entrySet().stream()
                .map(group -> merge(group, peers, answering, expected))
                .toList();
    }

    /** Addresses of the members that know no leader: whatever they answer, they give no vote. */
    public Set<String> cutOff() {
        return eyes.stream()
                .filter(eye -> eye.view().leader().isEmpty())
                .map(Eye::member)
                .collect(Collectors.toSet());
    }

    private static Set<String> peers(Collection<String> members) {
        Set<String> peers = new TreeSet<>();
        members.forEach(member -> peers.add(peer(member)));
        return peers;
    }

    /** Raft address of a member. */
    public static String peer(String member) {
        int colon = member.lastIndexOf(':');
        int port = Integer.parseInt(member.substring(colon + 1));
        return member.substring(0, colon + 1) + MemberInfo.raftPort(port);
    }

    /** Address of the member with a raft address. */
    public static String member(String peer) {
        int colon = peer.lastIndexOf(':');
        int port = Integer.parseInt(peer.substring(colon + 1));
        return peer.substring(0, colon + 1) + (port + port - MemberInfo.raftPort(port));
    }

    private static RaftPicture merge(
            Map.Entry<String, SortedMap<String, RaftView>> group,
            Set<String> listed,
            Set<String> answering,
            Set<String> expected) {
        String name = group.getKey();
        SortedMap<String, RaftView> views = group.getValue();
        Optional<RaftView> led =
                views.values().stream()
                        .filter(view -> !view.leader().isEmpty())
                        .max(Comparator.comparingLong(RaftView::term));
        String leader = led.map(RaftView::leader).orElse("");
        RaftView newest =
                views.entrySet().stream()
                        .filter(view -> peer(view.getKey()).equals(leader))
                        .findFirst()
                        .map(view -> view.getValue())
                        .or(() -> led)
                        .orElseGet(() -> newest(views.values()));
        OptionalLong committed =
                views.values().stream()
                        .map(RaftView::committed)
                        .filter(OptionalLong::isPresent)
                        .mapToLong(OptionalLong::getAsLong)
                        .max();
        List<Eye> eyes = new ArrayList<>();
        views.forEach((member, view) -> eyes.add(new Eye(member, view, lag(view, committed))));
        List<Trouble> troubles = new ArrayList<>();
        if (leader.isEmpty()) {
            troubles.add(leaderless(newest.peers(), listed, answering));
        } else {
            silent(newest.peers(), expected, answering).ifPresent(troubles::add);
        }
        strangers(name, newest.peers(), listed).ifPresent(troubles::add);
        for (Eye eye : eyes) {
            differs(eye, leader, newest).ifPresent(troubles::add);
        }
        return new RaftPicture(
                name, leader, led.map(RaftView::term).orElse(0L), newest.peers(), eyes, troubles);
    }

    private static RaftView newest(Collection<RaftView> views) {
        return views.stream().max(Comparator.comparingLong(RaftView::term)).orElseThrow();
    }

    private static OptionalLong lag(RaftView view, OptionalLong committed) {
        return view.applied().isPresent() && committed.isPresent()
                ? OptionalLong.of(Math.max(0, committed.getAsLong() - view.applied().getAsLong()))
                : OptionalLong.empty();
    }

    private static Trouble leaderless(
            List<String> voters, Set<String> listed, Set<String> answering) {
        if (voters.isEmpty()) {
            return new Trouble(
                    "no-voters",
                    "nobody votes in it yet: it has not begun",
                    "start the members of the list: it begins by itself once a majority of those"
                            + " that run Catamaran, or shall run it, is there");
        }
        int needed = voters.size() / 2 + 1;
        List<String> there = voters.stream().filter(answering::contains).toList();
        List<String> missing = voters.stream().filter(voter -> !answering.contains(voter)).toList();
        if (there.size() >= needed) {
            return new Trouble(
                    "no-leader",
                    "no member knows a leader, though "
                            + there.size()
                            + " of "
                            + voters.size()
                            + " voters answer",
                    "wait ten seconds for the election; if it goes on, open the raft port (HTTP"
                            + " port - 1000) between the members");
        }
        boolean moved = voters.stream().noneMatch(listed::contains);
        return new Trouble(
                "no-majority",
                "only "
                        + there.size()
                        + " of "
                        + voters.size()
                        + " voters take part, "
                        + needed
                        + " are needed; missing are "
                        + missing,
                moved
                        ? "the group waits for addresses of the past: stop all members and run"
                                + " catamaran rebuild plan; never delete data/protocol"
                        : "start them; those that still run a Nacos 1.x server take part once they"
                                + " run Catamaran, and until then nothing needs these groups");
    }

    /** The group works, but with less to spare than it seems. */
    private static Optional<Trouble> silent(
            List<String> voters, Set<String> expected, Set<String> answering) {
        List<String> silent =
                voters.stream()
                        .filter(expected::contains)
                        .filter(voter -> !answering.contains(voter))
                        .toList();
        int spare = voters.size() - silent.size() - (voters.size() / 2 + 1);
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Trouble(
                                "voter-silent",
                                silent
                                        + " vote and take no part now; "
                                        + (spare > 0
                                                ? "no more than " + spare + " may follow them"
                                                : "if one more goes, the group stops"),
                                "start them, or take those out that are gone for good: POST"
                                        + " /catamaran/v1/members"));
    }

    private static Optional<Trouble> strangers(
            String name, List<String> voters, Set<String> listed) {
        List<String> strangers = voters.stream().filter(voter -> !listed.contains(voter)).toList();
        return strangers.isEmpty() || strangers.size() == voters.size()
                ? Optional.empty()
                : Optional.of(
                        new Trouble(
                                "left-behind",
                                strangers + " vote and are in no member list: each counts as down",
                                "take them out while there is a leader: POST"
                                        + " /nacos/v1/core/ops/raft {\"groupId\":\""
                                        + name
                                        + "\",\"command\":\"removePeers\",\"value\":\""
                                        + String.join(",", strangers)
                                        + "\"}"));
    }

    private static Optional<Trouble> differs(Eye eye, String leader, RaftView newest) {
        RaftView view = eye.view();
        if (!view.leader().equals(leader)) {
            return Optional.of(
                    new Trouble(
                            "leader-not-known",
                            eye.member()
                                    + (view.leader().isEmpty()
                                            ? " knows no leader"
                                            : " still takes " + view.leader() + " for the leader")
                                    + ", others follow "
                                    + leader,
                            "for some seconds after an election that is normal; if it stays, open"
                                    + " the raft port between the two"));
        }
        return Set.copyOf(view.peers()).equals(Set.copyOf(newest.peers()))
                ? Optional.empty()
                : Optional.of(
                        new Trouble(
                                "voters-differ",
                                eye.member()
                                        + " counts "
                                        + view.peers()
                                        + " as voters, the leader "
                                        + newest.peers(),
                                "for some seconds after a change of the list that is normal; if it"
                                        + " stays, that member does not hear the leader"));
    }
}

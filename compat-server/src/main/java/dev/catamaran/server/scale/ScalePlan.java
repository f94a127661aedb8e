package dev.catamaran.server.scale;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a member comes or goes. Who votes follows the lists, so the order is: a new member runs by
 * the new list before the others hear of it, and one that leaves hands over what it leads before
 * they strike it out. Pure.
 */
public sealed interface ScalePlan {

    /**
     * It may be done.
     *
     * @param told all steps in order, in words
     * @param writers members that change their lists now
     * @param handsOver groups that get another leader first
     * @param heir who leads them then
     * @param leftover groups that still count the member though no list names it
     */
    record Steps(
            List<String> told,
            List<String> writers,
            List<String> handsOver,
            Optional<String> heir,
            List<String> leftover)
            implements ScalePlan {
        public Steps {
            told = List.copyOf(told);
            writers = List.copyOf(writers);
            handsOver = List.copyOf(handsOver);
            leftover = List.copyOf(leftover);
        }
    }

    /**
     * It must not be done now.
     *
     * @param rule stable name, told in {@code docs/members/decisions.md}
     * @param evidence what was seen
     * @param change what to do
     */
    record Refused(String rule, String evidence, String change) implements ScalePlan {
        public Refused {
            requireNonNull(rule, "rule is null");
        }
    }

    private static Refused refuse(String rule, String evidence, String change) {
        return new Refused(rule, evidence, change);
    }

    /** Refuses an order about a member that is listed under another name, which is told. */
    static ScalePlan listedAlready(String told) {
        return refuse(
                "listed-by-another-name", told, "order it with the address that the list has");
    }

    /** Plans that a member comes. */
    static ScalePlan join(String member, Scene scene) {
        List<String> old = scene.others(member);
        Optional<ScalePlan> refused = common(member, scene, old, true).or(() -> away(old, scene));
        if (refused.isPresent()) {
            return refused.get();
        }
        List<String> next = Stream.concat(old.stream(), Stream.of(member)).sorted().toList();
        Seat seat = scene.seats().get(member);
        if (seat == null || !seat.listed().equals(next)) {
            return refuse(
                    "list-first-on-the-new-one",
                    seat == null
                            ? member + " does not answer as a member"
                            : member + " uses the list " + seat.listed(),
                    "start it with the list "
                            + String.join(",", next)
                            + " on an empty home, then order this again");
        }
        if (!seat.empty() && !scene.listed().contains(member)) {
            return refuse(
                    "home-not-empty",
                    member + " holds records of its own, or traces of some",
                    "stop it, empty its home except for conf, start it again, then order this"
                            + " again: its records could overwrite the cluster's");
        }
        List<String> writers = writers(old, scene, member, true);
        Optional<ScalePlan> elsewhere = elsewhere(member, writers, scene);
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        List<String> told = new ArrayList<>();
        told.add(member + " runs and already uses the new list");
        tellWriters(told, writers, scene, "write it into their lists");
        told.add(
                "the leader of each raft group lets it vote once it has copied what it lacks; it"
                        + " serves from then on");
        return new Steps(told, writers, List.of(), Optional.empty(), List.of());
    }

    /** Plans that a member goes, or that one is forgotten which is dead. */
    static ScalePlan leave(String member, Scene scene) {
        List<String> stay = scene.others(member);
        List<String> votes = scene.votesIn(member);
        boolean written =
                stay.stream()
                        .filter(scene.seats()::containsKey)
                        .anyMatch(one -> scene.seats().get(one).written().contains(member));
        if (!scene.listed().contains(member) && !written && votes.isEmpty()) {
            return refuse(
                    "no-such-member",
                    member + " is in no list here and votes in no group",
                    "name one of " + scene.listed());
        }
        Optional<ScalePlan> refused = majority(member, scene, stay);
        refused =
                refused.or(() -> common(member, scene, stay, false))
                        .or(() -> cutOff(member, scene, stay));
        if (refused.isPresent()) {
            return refused.get();
        }
        List<String> writers = writers(stay, scene, member, false);
        Optional<ScalePlan> elsewhere = elsewhere(member, writers, scene);
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        boolean unlisted = writers.isEmpty() && !scene.listed().contains(member);
        boolean there = scene.seats().containsKey(member);
        // others have elected, or will, where a dead one is still thought to lead
        List<String> leads = there ? scene.leads(member) : List.of();
        Optional<String> heir = leads.isEmpty() ? Optional.empty() : Optional.of(heir(stay, scene));
        List<String> told = new ArrayList<>();
        heir.ifPresent(one -> told.add(one + " takes over the groups that it leads: " + leads));
        tellWriters(told, writers, scene, "take it out of their lists");
        told.add(
                unlisted
                        ? "it is taken out of the groups that still count it: " + votes
                        : "the leader of each raft group takes it out of the voters");
        if (there) {
            told.add("then it may be stopped; its own list is changed last, or never");
        }
        tellSilent(told, silent(stay, scene), unlisted);
        return new Steps(told, writers, leads, heir, unlisted ? votes : List.of());
    }

    /** Voters change by themselves only while everybody is there. */
    private static void tellSilent(List<String> told, List<String> silent, boolean unlisted) {
        if (!silent.isEmpty()) {
            told.add(
                    silent
                            + " do not answer: change their lists before you start them"
                            + (unlisted
                                    ? ""
                                    : "; order this once more when the lists are settled, because"
                                            + " voters change automatically only while all members"
                                            + " answer"));
        }
    }

    /** Whoever stays must be able to go on alone, and to agree that the other has left. */
    private static Optional<ScalePlan> majority(String member, Scene scene, List<String> stay) {
        List<String> there = stay.stream().filter(scene.seats()::containsKey).toList();
        int voters = there.size() + (scene.seats().containsKey(member) ? 1 : 0);
        boolean now = voters > (stay.size() + 1) / 2;
        boolean then = there.size() > stay.size() / 2;
        if ((now && then) || !scene.real().isEmpty()) {
            return Optional.empty();
        }
        if (stay.isEmpty()) {
            return Optional.of(
                    refuse(
                            "majority-at-risk",
                            member + " is the only member",
                            "let another one join first; if nobody needs the cluster any more, stop"
                                    + " the member"));
        }
        List<String> silent = silent(stay, scene);
        return Optional.of(
                refuse(
                        "majority-at-risk",
                        "of those that stay only " + there + " answer",
                        "start "
                                // all that stay are there, and too few to agree without it
                                + (silent.isEmpty() ? member : silent)
                                + " first: without a majority nothing can be written"));
    }

    /** An answer over HTTP is no vote: those that stay must reach each other on the raft port. */
    private static Optional<ScalePlan> cutOff(String member, Scene scene, List<String> stay) {
        List<String> away = stay.stream().filter(one -> !scene.follows(one)).toList();
        // nobody misses the vote of a dead member
        if (!scene.seats().containsKey(member) || stay.size() - away.size() > stay.size() / 2) {
            return Optional.empty();
        }
        return Optional.of(
                refuse(
                        "majority-at-risk",
                        "of those that stay "
                                + away
                                + " do not follow the leaders of the raft groups",
                        "open the raft port (HTTP port - 1000) between the members, or wait for the"
                                + " election; order this again when GET /catamaran/v1/raft shows"
                                + " that they follow"));
    }

    /** What speaks against any change of the lists. */
    private static Optional<ScalePlan> common(
            String member, Scene scene, List<String> others, boolean comes) {
        if (!scene.real().isEmpty()) {
            return Optional.of(
                    refuse(
                            "real-servers-listed",
                            "the list names Nacos servers, whose cluster.conf a member cannot"
                                    + " write: "
                                    + scene.real().stream().sorted().toList(),
                            "change the lists by hand in the order of"
                                    + " docs/runbooks/scale-out-in.md"));
        }
        for (String other : others) {
            Seat seat = scene.seats().get(other);
            if (seat == null) {
                continue;
            }
            // a member that was written in and not taken can be taken out again
            boolean same = without(seat.written(), member).equals(others);
            boolean undone = !comes && seat.written().contains(member);
            if (!same || (seat.notTaken().isPresent() && !undone)) {
                return Optional.of(
                        refuse(
                                "lists-not-settled",
                                other
                                        + " uses "
                                        + seat.listed()
                                        + seat.notTaken().map(why -> "; " + why).orElse(""),
                                "end the last change first: GET /catamaran/v1/members says what it"
                                        + " waits for"));
            }
        }
        return Optional.empty();
    }

    /**
     * The last of all checks: whoever has such a list makes the change, and needs to know no more.
     */
    private static Optional<ScalePlan> elsewhere(String member, List<String> writers, Scene scene) {
        return writers.stream()
                .map(scene.seats()::get)
                .filter(seat -> !seat.writable())
                .findFirst()
                .map(
                        seat ->
                                refuse(
                                        "list-elsewhere",
                                        seat.member()
                                                + " has its list from "
                                                + seat.source()
                                                + ", which it cannot write",
                                        "all other checks passed: change "
                                                + member
                                                + " there yourself"));
    }

    private static Optional<ScalePlan> away(List<String> old, Scene scene) {
        List<String> silent = silent(old, scene);
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        refuse(
                                "member-away",
                                silent + " do not answer, and nobody gets a vote meanwhile",
                                "start them, or let them leave first"));
    }

    private static List<String> without(List<String> members, String member) {
        return members.stream().filter(one -> !one.equals(member)).toList();
    }

    private static List<String> silent(List<String> members, Scene scene) {
        return members.stream().filter(one -> !scene.seats().containsKey(one)).toList();
    }

    private static String heir(List<String> stay, Scene scene) {
        return stay.stream()
                .filter(scene::follows)
                .min((a, b) -> Integer.compare(scene.leads(a).size(), scene.leads(b).size()))
                .orElseThrow();
    }

    /** Those of ours whose lists do not say yet what they shall. */
    private static List<String> writers(
            List<String> members, Scene scene, String member, boolean comes) {
        return members.stream()
                .filter(scene.seats()::containsKey)
                .filter(one -> scene.seats().get(one).written().contains(member) != comes)
                .toList();
    }

    private static void tellWriters(
            List<String> told, List<String> writers, Scene scene, String what) {
        if (!writers.isEmpty()) {
            told.add(
                    writers
                            + " "
                            + what
                            + ", "
                            + writers.stream()
                                    .map(one -> scene.seats().get(one).source())
                                    .distinct()
                                    .collect(Collectors.joining(", "))
                            + ", and use them within some seconds");
        }
    }
}

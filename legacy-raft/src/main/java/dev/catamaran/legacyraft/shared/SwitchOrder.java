package dev.catamaran.legacyraft.shared;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.Defence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * An order to let real 1.4 servers leave the HTTP raft, and what was found out before it is given.
 * They leave it once every member shows them 1.4 or later; they move nothing when they do, and
 * never come back: what differs between members at that moment stays different (spec: legacy-raft
 * 6.2, 6.3, 9.1 D18). Pure.
 *
 * @param flavour in which the cluster lives
 * @param older real members that cannot leave it, or have not said what they are
 * @param notServed why this member cannot go where they go; empty if it can
 * @param unread members that were not read whole
 * @param unheld services of real members that have names which no member of ours can hold
 * @param differing services that members hold in different versions, or not all
 */
public record SwitchOrder(
        Flavour flavour,
        List<String> older,
        Optional<String> notServed,
        List<String> unread,
        List<String> unheld,
        List<String> differing) {

    /** What a cluster's raft is. */
    public enum Flavour {
        /** Some member answers as the HTTP raft does, and none says that it has stopped. */
        HTTP,
        /** Some member says that the old raft protocol has stopped. */
        JRAFT,
        /** Nobody said anything that tells. */
        UNKNOWN
    }

    /** What a member answered. */
    public record Answer(int status, String body) {
        public Answer {
            requireNonNull(body, "body is null");
        }
    }

    /**
     * What speaks against it.
     *
     * @param rule stable name
     * @param because what was found
     * @param advice what to do about it
     */
    public record Objection(String rule, String because, String advice) {
        public Objection {
            requireNonNull(rule, "rule is null");
            requireNonNull(because, "because is null");
            requireNonNull(advice, "advice is null");
        }
    }

    /** What real servers answer to every raft call after the switch (spec: legacy-raft 1.5). */
    public static final String STOPPED = "old raft protocol already stop";

    /** How many services an objection names. */
    private static final int NAMED = 10;

    public SwitchOrder {
        requireNonNull(flavour, "flavour is null");
        older = List.copyOf(older);
        requireNonNull(notServed, "notServed is null");
        unread = List.copyOf(unread);
        unheld = List.copyOf(unheld);
        differing = List.copyOf(differing);
    }

    /**
     * In which flavour a cluster lives.
     *
     * @param answers of {@code GET /raft/leader} by member; empty for one that did not answer
     */
    public static Flavour flavour(Map<String, Optional<Answer>> answers) {
        boolean stopped = false;
        boolean runs = false;
        for (Optional<Answer> answer : answers.values()) {
            if (answer.isPresent()) {
                stopped |= answer.get().body().contains(STOPPED);
                runs |= answer.get().status() == 200;
            }
        }
        if (stopped) {
            return Flavour.JRAFT;
        }
        return runs ? Flavour.HTTP : Flavour.UNKNOWN;
    }

    /**
     * Keys that not all members hold alike.
     *
     * @param copies values by key, by member
     */
    public static List<String> differing(SortedMap<String, Map<String, String>> copies) {
        TreeSet<String> keys = new TreeSet<>();
        copies.values().forEach(copy -> keys.addAll(copy.keySet()));
        return keys.stream()
                .filter(
                        key ->
                                copies.values().stream()
                                                .map(copy -> Optional.ofNullable(copy.get(key)))
                                                .distinct()
                                                .count()
                                        > 1)
                .toList();
    }

    /** All that speaks against the order; it may be given if nothing does. */
    public List<Objection> objections() {
        return objections(Defence.ALL);
    }

    List<Objection> objections(Set<Defence> defences) {
        List<Objection> found = new ArrayList<>();
        if (flavour != Flavour.HTTP) {
            found.add(
                    new Objection(
                            "no-http-raft",
                            flavour == Flavour.JRAFT
                                    ? "the Nacos servers have left the raft of 1.x already"
                                    : "no member answers as the raft of 1.x does",
                            "ask GET /nacos/v1/ns/raft/leader of each member"));
        }
        if (!older.isEmpty()) {
            found.add(
                    new Objection(
                            "before-1.4",
                            "these members are older than 1.4, or have not said what they are: "
                                    + older,
                            "replace them first: the others stay on the raft of 1.x as long as one"
                                    + " of them is in the list"));
        }
        notServed.ifPresent(
                because ->
                        found.add(
                                new Objection(
                                        "group-not-served",
                                        because,
                                        "replace the Nacos servers while they are on the raft of"
                                                + " 1.x; Catamaran goes on to JRaft by itself")));
        if (!unread.isEmpty()) {
            found.add(
                    new Objection(
                            "not-read",
                            "what these members hold could not be read: " + unread,
                            "wait until every member of the list answers, then ask again"));
        }
        if (!unheld.isEmpty()) {
            found.add(
                    new Objection(
                            "not-comparable",
                            unheld.size()
                                    + " services have names that Catamaran cannot hold: "
                                    + unheld.stream().limit(NAMED).toList(),
                            "register them under names of letters, digits and . : _ -, and remove"
                                    + " these"));
        }
        if (!differing.isEmpty() && defences.contains(Defence.EQUAL_AT_SWITCH)) {
            found.add(
                    new Objection(
                            "members-differ",
                            differing.size()
                                    + " services differ between members: "
                                    + differing.stream().limit(NAMED).toList(),
                            "write each of them once through the leader, then ask again"));
        }
        return found;
    }
}

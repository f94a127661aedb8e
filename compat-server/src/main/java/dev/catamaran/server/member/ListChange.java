package dev.catamaran.server.member;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What a running member does with the member list that it finds in its file. Pure. */
public sealed interface ListChange {

    /** It says what this member lives by. */
    record Same() implements ListChange {}

    /**
     * This member lives by it from now on.
     *
     * @param next the list
     * @param change who came or left, for the log
     */
    record Taken(Membership next, String change) implements ListChange {}

    /**
     * This member goes on by the list that it has.
     *
     * @param because what is wrong with the new one, and what to do
     */
    record Refused(String because) implements ListChange {
        public Refused {
            requireNonNull(because, "because is null");
        }
    }

    /**
     * Decides. A list may change by one member at a time: majorities of two lists that differ by
     * more need not have a member in common, and a file that lost its end mostly differs by more.
     * For the same reason the others must have made the last change before this member makes the
     * next.
     *
     * @param now what this member lives by
     * @param found what the file says
     * @param plan what this member was told beside the list
     * @param others planned members of ours that go by other planned members now, with these
     */
    static ListChange of(
            Membership now,
            MemberListText found,
            MemberPlan plan,
            SortedMap<String, List<String>> others) {
        List<String> listed = found.addresses();
        if (!found.problems().isEmpty()) {
            return new Refused(String.join("; ", found.problems()));
        }
        if (listed.equals(now.listed())) {
            return new Same();
        }
        if (listed.isEmpty()) {
            return new Refused("it names nobody; list all members in it");
        }
        if (!listed.contains(now.self())) {
            return new Refused(
                    "it lacks this member "
                            + now.self()
                            + "; add this exact address, or stop this member if it has left");
        }
        List<String> came = without(listed, now.listed());
        List<String> left = without(now.listed(), listed);
        if (now.listed().size() == 1 && came.size() > 1) {
            return new Refused(
                    "it names others, and this member was started alone; restart it to use this"
                            + " list (docs/runbooks/scale-out-in.md)");
        }
        if (came.size() + left.size() > 1) {
            return new Refused(
                    "it differs by more than one member from the list in force "
                            + now.listed()
                            + ": new "
                            + came
                            + ", gone "
                            + left
                            + "; change one member at a time, and wait until all members show each"
                            + " change");
        }
        List<String> problems = plan.problems(listed);
        if (!problems.isEmpty()) {
            return new Refused(String.join("; ", problems));
        }
        Membership next = plan.of(listed);
        return refusal(now, next, others)
                .<ListChange>map(Refused::new)
                .orElseGet(() -> new Taken(next, came.isEmpty() ? "left=" + left : "came=" + came));
    }

    private static Optional<String> refusal(
            Membership now, Membership next, SortedMap<String, List<String>> others) {
        if (now.sharesGroups() && !next.sharesGroups()) {
            return Optional.of(
                    next.real()
                            + " would be a Nacos server with groups of its own, beside which this"
                            + " member serves nobody; if it runs Catamaran, name it in"
                            + " catamaran.planned on all members and restart them one by one");
        }
        return others.entrySet().stream()
                .filter(other -> !other.getValue().equals(next.planned()))
                .findFirst()
                .map(
                        other ->
                                other.getKey()
                                        + " uses neither this list nor the current one, but "
                                        + other.getValue()
                                        + "; this list takes effect once that member uses it");
    }

    private static List<String> without(List<String> some, List<String> others) {
        return some.stream().filter(address -> !others.contains(address)).toList();
    }
}

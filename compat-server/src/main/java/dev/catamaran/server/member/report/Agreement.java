package dev.catamaran.server.member.report;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.member.report.ReportJson.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** By what lists and policies our other members go, as they said last, beside this one's own. */
public final class Agreement {

    private final Supplier<Membership> list;
    private final Function<String, Optional<Report>> said;
    private final Supplier<List<String>> living;

    /**
     * An agreement, looked at anew at each question.
     *
     * @param list the list that this member goes by
     * @param said the last word of a member, however old
     * @param living planned members that have said lately that they are ours, self included
     */
    Agreement(
            Supplier<Membership> list,
            Function<String, Optional<Report>> said,
            Supplier<List<String>> living) {
        this.list = requireNonNull(list, "list is null");
        this.said = requireNonNull(said, "said is null");
        this.living = requireNonNull(living, "living is null");
    }

    /**
     * The planned members as every one of them names them; empty unless all of them are heard now
     * and were told the same list.
     */
    public Optional<List<String>> agreedPlan() {
        return Optional.of(list.get().planned())
                .filter(planned -> living.get().equals(planned) && otherPlans().isEmpty());
    }

    /** Planned members of ours that are heard now and go by other planned ones, with these. */
    public SortedMap<String, List<String>> otherPlans() {
        SortedMap<String, List<String>> others = new TreeMap<>();
        for (String address : living.get()) {
            said.apply(address)
                    .map(Report::planned)
                    .filter(planned -> !planned.equals(list.get().planned()))
                    .ifPresent(planned -> others.put(address, planned));
        }
        return others;
    }

    /** Members of ours whose last word, however old, names a list without this one; sorted. */
    public List<String> unlistedBy() {
        String self = list.get().self();
        return list.get().listed().stream()
                .flatMap(address -> said.apply(address).stream())
                .filter(report -> !report.listed().isEmpty() && !report.listed().contains(self))
                .map(Report::address)
                .sorted()
                .toList();
    }

    /**
     * Members of ours, heard now, that go by a list with {@code member} and were not told by their
     * own one that it leaves.
     */
    public List<String> keepersOf(String member) {
        return living.get().stream()
                .filter(address -> !address.equals(member))
                .flatMap(address -> said.apply(address).stream())
                .filter(report -> report.listed().contains(member))
                .filter(report -> !report.struck().equals(Optional.of(member)))
                .map(Report::address)
                .toList();
    }

    /**
     * Whether the raft groups would lose their majority with a member that follows their leaders
     * now. Never once another member has let it go: that one waits for this one to do the same.
     *
     * @param own the groups as this member sees them
     */
    public boolean needsVoteOf(String member, Map<String, RaftView> own) {
        Membership now = list.get();
        List<Report> others =
                living.get().stream()
                        .filter(address -> !address.equals(now.self()))
                        .flatMap(address -> said.apply(address).stream())
                        .toList();
        if (!now.real().isEmpty()
                || others.stream().anyMatch(report -> !report.listed().contains(member))) {
            return false;
        }
        Map<String, Map<String, RaftView>> views = new TreeMap<>(Map.of(now.self(), own));
        others.forEach(report -> views.put(report.address(), report.raft()));
        Map<String, RaftView> leaving = views.remove(member);
        int half = (now.listed().size() - 1) / 2;
        return leaving != null
                && leaving.keySet().stream()
                        .filter(group -> follows(leaving, group))
                        .anyMatch(
                                group ->
                                        views.values().stream()
                                                        .filter(view -> follows(view, group))
                                                        .count()
                                                <= half);
    }

    private static boolean follows(Map<String, RaftView> views, String group) {
        RaftView view = views.get(group);
        return view != null && !view.leader().isEmpty();
    }

    /**
     * Planned members of ours whose last word names other policies than this one's, with these; an
     * empty text for one that was not heard while this one was told to move by itself. As long as
     * there is one, nothing may move the cluster without an order: it would depend on who leads.
     */
    public SortedMap<String, String> otherPolicies() {
        Membership now = list.get();
        SortedMap<String, String> others = new TreeMap<>();
        for (String address : now.planned()) {
            Optional<Report> word = said.apply(address);
            if (word.isEmpty()) {
                if (!address.equals(now.self()) && now.policies().contains("auto")) {
                    others.put(address, "");
                }
            } else if (word.get().catamaran() && !word.get().policies().equals(now.policies())) {
                others.put(address, word.get().policies());
            }
        }
        return others;
    }
}

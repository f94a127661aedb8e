package dev.catamaran.server.member;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.identity.Belonging;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Members of ours that a list names together with this one though they belong to other clusters:
 * each was started without the others and has a history of its own. A raft would keep one of these
 * and delete the rest, so they are no peers of each other, whatever lists say.
 */
public final class Strangers {

    private final String self;
    private final Supplier<Belonging> own;
    private final IntSupplier voters;
    private final Supplier<List<MemberInfo>> others;

    /**
     * Looks at what is known at each question.
     *
     * @param self address of this member
     * @param own where this member belongs
     * @param voters how many members vote in this one's cluster, itself included
     * @param others what is known of the other members of the list
     */
    public Strangers(
            String self,
            Supplier<Belonging> own,
            IntSupplier voters,
            Supplier<List<MemberInfo>> others) {
        this.self = requireNonNull(self, "self is null");
        this.own = requireNonNull(own, "own is null");
        this.voters = requireNonNull(voters, "voters is null");
        this.others = requireNonNull(others, "others is null");
    }

    /** Whether there are any. */
    public boolean areListed() {
        return !among(own.get(), heard()).isEmpty();
    }

    /**
     * Whether there are, and this member's own cluster is no majority of the list. It may have a
     * leader all the same, and what it took, most of the list would never see.
     */
    public boolean prevail() {
        List<MemberInfo> all = others.get();
        return 2 * voters.getAsInt() <= all.size() + 1 && areListed();
    }

    /** What an operator is told of them; empty if there are none. */
    public Optional<String> told() {
        return toldOf(heard());
    }

    /** The same of members that need not be in the list. */
    public Optional<String> toldOf(Map<String, Belonging> members) {
        Belonging now = own.get();
        SortedMap<String, Belonging> strangers = among(now, members);
        return strangers.isEmpty() ? Optional.empty() : Optional.of(told(self, now, strangers));
    }

    private SortedMap<String, Belonging> heard() {
        SortedMap<String, Belonging> heard = new TreeMap<>();
        others.get().forEach(info -> heard.put(info.address(), info.belongs()));
        return heard;
    }

    /** Those who certainly belong to another cluster than {@code own}. */
    public static SortedMap<String, Belonging> among(
            Belonging own, Map<String, Belonging> members) {
        SortedMap<String, Belonging> strangers = new TreeMap<>(members);
        strangers.values().removeIf(one -> !Belonging.differ(own.cluster(), one.cluster()));
        return strangers;
    }

    /** What an operator is told of some of them, and what to do. */
    public static String told(String self, Belonging own, Map<String, Belonging> strangers) {
        SortedMap<String, Belonging> all = new TreeMap<>(strangers);
        all.put(self, own);
        StringBuilder text = new StringBuilder();
        all.forEach(
                (address, one) ->
                        text.append(text.isEmpty() ? "" : ", ")
                                .append(address)
                                .append(" belongs to cluster ")
                                .append(one.cluster())
                                .append(" and holds ")
                                .append(one.services())
                                .append(one.services() == 1 ? " service" : " services"));
        return text.append("; a list does not make members of different clusters one. ")
                .append(wayOut(all))
                .toString();
    }

    /** Who holds nothing has nothing to carry over. */
    private static String wayOut(SortedMap<String, Belonging> all) {
        List<String> empty =
                all.entrySet().stream()
                        .filter(one -> one.getValue().services() == 0)
                        .map(Map.Entry::getKey)
                        .toList();
        if (all.size() - empty.size() == 1) {
            return "Stop " + empty + ", empty their homes but for conf, and start them again";
        }
        return "Keep one of them and start it with its old list; carry the records of the others"
                + " into it (catamaran migrate --from HOME --to URL); then empty their homes but"
                + " for conf, and start all by the common list";
    }
}

package dev.catamaran.server.member;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What this member was told beside the member list, and by which a list is understood. Pure.
 *
 * @param self own address
 * @param named members that run Catamaran or shall run it; empty when all of them do
 * @param joins whether this member is in the groups of the real 2.x servers of the list
 * @param tls whether the raft port speaks TLS, which real servers do not
 * @param policies who may move the cluster
 */
public record MemberPlan(
        String self, Set<String> named, boolean joins, boolean tls, String policies) {

    public MemberPlan {
        requireNonNull(self, "self is null");
        named = Set.copyOf(named);
        requireNonNull(policies, "policies is null");
    }

    /**
     * The list as this member lives by it.
     *
     * @throws IllegalArgumentException if the list or what is named lacks this member
     */
    public Membership of(List<String> listed) {
        return new Membership(self, listed, planned(listed), joins, policies);
    }

    /** Those of the list that run Catamaran or shall run it; who has left the list does not. */
    public List<String> planned(List<String> listed) {
        return listed.stream()
                .filter(address -> named.isEmpty() || named.contains(address))
                .toList();
    }

    /**
     * What speaks against living by a list, one line each.
     *
     * <p>A named address that is not listed has left, unless another listed one is not named: then
     * one of the two is misspelt, and a member of ours would be taken for a real server. Who has
     * joined real servers has such addresses in its list by right.
     */
    public List<String> problems(List<String> listed) {
        List<String> planned = planned(listed);
        List<String> problems = new ArrayList<>();
        boolean strangers = planned.size() < listed.size();
        if (strangers && !joins) {
            new TreeSet<>(named)
                    .stream()
                            .filter(address -> !listed.contains(address))
                            .map(
                                    address ->
                                            address
                                                    + " in catamaran.planned is no member of the"
                                                    + " list")
                            .forEach(problems::add);
        }
        if (!named.isEmpty() && !named.contains(self)) {
            problems.add("catamaran.planned does not name this member " + self);
        }
        if (strangers && tls) {
            problems.add(
                    "catamaran.jraft.tls.keys is set, and Nacos servers of the list speak plain"
                            + " text only: leave it out on all members until they are gone");
        }
        return problems;
    }
}

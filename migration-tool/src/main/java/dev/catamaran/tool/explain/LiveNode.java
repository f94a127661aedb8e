package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.NodeEvent.Member;
import dev.catamaran.tool.live.nacos.ClusterApi.Group;
import dev.catamaran.tool.live.nacos.ServerApi.Upgrade;
import dev.catamaran.tool.plan.Situation.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one server of a running cluster answered. Read only; nothing of it was changed.
 *
 * @param address ip:port that was asked
 * @param trouble why it could not be asked; empty when it answered
 * @param version of its own, where it tells one
 * @param members its list as it knows it
 * @param groups its view of its raft groups
 * @param upgrade its upgrade metrics; only 2.0.2 to 2.1.2 have them
 * @param reasons what our own members say about themselves; empty for real servers
 * @param deployment how it is run and reached
 */
record LiveNode(
        String address,
        Optional<String> trouble,
        Optional<String> version,
        List<Member> members,
        Map<String, Group> groups,
        Optional<Upgrade> upgrade,
        Optional<Spoken> reasons,
        Deployment deployment) {

    LiveNode {
        members = List.copyOf(members);
        groups = Map.copyOf(groups);
    }

    /** Whether it answered, and nothing that only a server of some kind could say. */
    boolean tellsNothing() {
        return trouble.isEmpty()
                && version.isEmpty()
                && members.isEmpty()
                && groups.isEmpty()
                && upgrade.isEmpty()
                && reasons.isEmpty();
    }

    /** The address by which it lists itself; it may have been asked by another. */
    String listedAs() {
        return members.stream()
                .filter(Member::self)
                .map(Member::address)
                .findFirst()
                .orElse(address);
    }

    static LiveNode silent(String address, String trouble) {
        return new LiveNode(
                address,
                Optional.of(trouble),
                Optional.empty(),
                List.of(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Deployment.UNKNOWN);
    }

    /** Whether it answers at another address than the one by which its cluster knows it. */
    boolean isMapped() {
        return !listedAs().equals(address);
    }

    /** The same server, which also answers at another address. */
    LiveNode withAlias(String alias) {
        List<String> aliases = new ArrayList<>(deployment.aliases());
        aliases.add(alias);
        return new LiveNode(
                address,
                trouble,
                version,
                members,
                groups,
                upgrade,
                reasons,
                new Deployment(deployment.standalone(), deployment.storage(), aliases));
    }

    /**
     * How a server is run and reached.
     *
     * @param standalone whether it was started in standalone mode
     * @param storage where its configurations are
     * @param aliases other addresses at which it answered: a host name, a port mapping, a balancer
     */
    record Deployment(boolean standalone, Storage storage, List<String> aliases) {

        static final Deployment UNKNOWN = new Deployment(false, Storage.UNKNOWN, List.of());

        Deployment {
            aliases = List.copyOf(aliases);
        }
    }

    /**
     * What a Catamaran member says: its phase, and the reasons of its judge.
     *
     * @param phase as in its status
     * @param reasons the array of {@code /catamaran/v1/explain}, the first the most telling
     * @param foretold the array of {@code /catamaran/v1/preflight}
     * @param standing how it stands there
     * @param moves the array of {@code /catamaran/v1/history}, oldest first
     * @param raft what {@code /catamaran/v1/raft} says in words; empty from an older member
     * @param troubles what it finds wrong there with the groups that members of ours are in
     * @param differing where copies differ by {@code /catamaran/v1/copies}, one line each
     * @param problems stored records that it cannot read or convert
     */
    record Spoken(
            String phase,
            List<SpokenReason> reasons,
            List<Foretold> foretold,
            Standing standing,
            List<Moved> moves,
            String raft,
            List<GroupTrouble> troubles,
            List<String> differing,
            RecordProblems problems) {

        Spoken {
            troubles = List.copyOf(troubles);
            differing = List.copyOf(differing);
            moves = List.copyOf(moves);
            reasons = List.copyOf(reasons);
            foretold = List.copyOf(foretold);
        }
    }

    /**
     * What a Catamaran member's status says of the last move and of what stops the next.
     *
     * @param epoch its epoch; empty while it does not know the phase
     * @param because why the last move was made; empty when it tells none
     * @param holdReason why an operator holds the cluster; empty unless held
     * @param notSaved why it could not save the last move; empty unless it could not
     * @param notReady what of it has stopped, or what its two stacks say of themselves while it is
     *     not ready; empty while all is well
     * @param outOfService why it serves no clients, whatever it holds; empty while it does
     */
    record Standing(
            Optional<Long> epoch,
            String because,
            Optional<String> holdReason,
            Optional<String> notSaved,
            Optional<String> notReady,
            Optional<String> outOfService) {}

    /**
     * One move of the cluster, as the transition group remembers it.
     *
     * @param revision counts the moves
     * @param at when, by the clock of the leader then (ISO 8601); empty when not known
     * @param by that leader; empty when not known
     * @param where the cluster was after it
     * @param because why
     */
    record Moved(long revision, String at, String by, String where, String because) {}

    /** What is wrong with one raft group, as {@code /catamaran/v1/raft} tells it. */
    record GroupTrouble(String group, String id, String what, String advice) {}

    /** What real servers would do by their own code; docs/members/preflight.md. */
    record Foretold(String check, String member, String evidence, String danger, String advice) {}

    /** One reason of a judge, as docs/members/decisions.md tells it; absent fields are empty. */
    record SpokenReason(
            String rule,
            String step,
            String member,
            String since,
            String evidence,
            String change,
            String command) {}
}

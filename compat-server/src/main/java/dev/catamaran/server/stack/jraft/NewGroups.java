package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.RaftView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The raft groups of which a member's home knows no voters. Unless it is told to ask, it begins
 * them with all planned members at once; otherwise {@link #look} does it, as {@link Beginning}
 * says.
 */
public final class NewGroups {

    private static final Logger LOG = LoggerFactory.getLogger(NewGroups.class);

    private final JRaftSettings settings;
    private final Map<String, RaftGroup> groups;
    private final Set<String> open = ConcurrentHashMap.newKeySet();
    private volatile boolean asks;

    /** How far a member is with the group in which the cluster decides. */
    public enum Stage {
        /** Not all have said yet whether there is such a group. */
        ASKS,
        /** There is one, and its leader has not let this member in yet. */
        IS_LET_IN,
        /** It votes in it. */
        VOTES
    }

    NewGroups(JRaftSettings settings, Map<String, RaftGroup> groups) {
        this.settings = requireNonNull(settings, "settings is null");
        this.groups = Map.copyOf(groups);
    }

    /** Begins no group before the others were asked; to be said before the groups start. */
    public void askFirst() {
        asks = true;
    }

    /** Who votes in a group that starts now, if its files do not say. */
    List<String> first(String group) {
        if (!asks) {
            return settings.planned();
        }
        open.add(group);
        return List.of();
    }

    /** How many members vote where the cluster decides, as far as this one knows. */
    public int deciders() {
        return requireNonNull(groups.get(Groups.TRANSITION), "no such group").view().peers().size();
    }

    /** Whether {@link #look} may still have something to do. */
    public boolean areOpen() {
        return !open.isEmpty();
    }

    /**
     * Goes as far as is known now with each group.
     *
     * @param planned addresses of all planned members
     * @param others what is known of the other members of the list
     * @param patient whether to wait for members that do not answer
     */
    public Stage look(List<String> planned, List<MemberInfo> others, boolean patient) {
        Stage stage = Stage.VOTES;
        for (String name : Set.copyOf(open)) {
            RaftGroup group = requireNonNull(groups.get(name), name);
            Stage of = look(group, Beginning.of(name, settings.self(), planned, others, patient));
            if (of == Stage.VOTES) {
                open.remove(name);
            }
            stage = name.equals(Groups.TRANSITION) ? of : stage;
        }
        return stage;
    }

    private static Stage look(RaftGroup group, Beginning beginning) {
        RaftView view = group.view();
        if (!view.peers().isEmpty()) {
            return Stage.VOTES;
        }
        if (beginning instanceof Beginning.Votes && !view.leader().isEmpty()) {
            // the leader's log names the voters; setting them here raises the term, and deposes it
            return Stage.ASKS;
        }
        if (beginning instanceof Beginning.Votes votes && group.node().isPresent()) {
            LOG.info("begins group={} voters={}", group.name(), votes.voters());
            boolean began =
                    group.node()
                            .get()
                            .resetPeers(PeerAddresses.configuration(votes.voters()))
                            .isOk();
            return began ? Stage.VOTES : Stage.ASKS;
        }
        return beginning instanceof Beginning.IsLetIn ? Stage.IS_LET_IN : Stage.ASKS;
    }
}

package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Something that the driver pauses, closes or changes for a while. Its class also has the actions
 * that take it. Any later driver can find it without the journal, and release it.
 */
public interface Hold {

    /** When holds are released. */
    enum Occasion {
        /** A run begins, and an earlier one may have been killed in a restart. */
        RESUME,
        /** No restart is under way, and the cluster is well. */
        CALM,
        FAILURE,
        INTERRUPT
    }

    /** A word for the cluster's lock and for {@code --accept}. */
    String name();

    /** Says that it is in force, in words that the servers' addresses follow. */
    String description();

    /** Whether operators use it too, so that the lock must record where it was in force before. */
    default boolean isSwitch() {
        return false;
    }

    /** Reads from the server or its platform whether it is in force. */
    boolean isInForce(Observer observer, PlatformInspector platform, NodeState node)
            throws IOException, InterruptedException;

    /**
     * The journal's entries by which this job releases what another has left.
     *
     * @param found the servers at which the other job has left it
     * @param possible the servers at which it may have done so, although they do not show it
     */
    default List<Held> adopt(ClusterState cluster, List<String> found, List<String> possible) {
        return List.of();
    }

    /** The same for a hold whose former value the other job has written into the cluster's lock. */
    default Optional<Held> adopt(String formerValue) {
        return Optional.empty();
    }

    /** Takes the part that must last across steps, before a step. */
    default void take(RunContext context)
            throws IOException, StepFailedException, InterruptedException {}

    /** Releases as much as is safe on this occasion. It needs no more than taking the hold did. */
    void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException;
}

package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How servers are inspected, stopped and started where they run. Steps, gates and undo are the same
 * on every platform.
 */
public interface Platform {

    /**
     * Runs a command for the node or companion at an address, and returns when it has ended. The
     * output of {@code pack-records} is kept, as the input of each later {@code unpack-records}.
     *
     * @throws StepFailedException if it fails or hangs, with its output
     */
    void run(CommandName name, String address) throws StepFailedException, InterruptedException;

    /** The same within a step, whose releases a platform needs outside the staged way. */
    default void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        run(name, address);
    }

    /**
     * Finds all that would stop the upgrade on the nodes. Must not change a server.
     *
     * @param instances how many instances the cluster holds
     * @param accepted the settings whose loss the operator accepts
     */
    default CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws InterruptedException {
        return CheckResult.NOTHING;
    }

    /**
     * The end of a server's log, if its process has ended since this command started it. Empty if
     * it runs, or if that is unknown. Called from another thread than {@link #run}.
     */
    default Optional<String> logIfEnded(CommandName start, String address)
            throws InterruptedException {
        return Optional.empty();
    }

    /** Whether no server runs or starts at an address; false if that is unknown. */
    default boolean isStopped(String address) throws InterruptedException {
        return false;
    }

    /**
     * Whether the address of a stopped server refuses connections. That of a container vanishes.
     */
    default boolean refusesWhileStopped() {
        return false;
    }

    /** How much longer than on hosts persistent writes wait for the last 1.x server's successor. */
    default Duration extraWriteGap() {
        return Duration.ZERO;
    }

    /** Why a reboot would start other servers than those that run, each with its remedy. */
    default List<String> bootProblems() throws IOException, InterruptedException {
        return List.of();
    }

    /** The release that the file upgrades to, where that can be told without a server. */
    default Optional<String> targetRelease() {
        return Optional.empty();
    }

    default TrafficControl traffic() {
        return TrafficControl.NONE;
    }

    /** What the platform leaves on the nodes, for the report. */
    default List<String> leftBehind(boolean upgraded) {
        return List.of();
    }

    /** The digests of what the servers' MySQL database holds now; none if that is unknown. */
    default Set<String> databaseDigests() throws IOException, InterruptedException {
        return Set.of();
    }
}

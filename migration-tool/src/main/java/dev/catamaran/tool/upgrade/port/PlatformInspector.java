package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a platform can tell about its servers without stopping or starting one. */
public interface PlatformInspector {

    /**
     * Finds all that would stop the upgrade on the nodes. Must not change a server.
     *
     * @param instances how many instances the cluster holds
     * @param accepted the settings whose loss the operator accepts
     */
    default CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws IOException, InterruptedException {
        return CheckResult.NOTHING;
    }

    /** The output of {@code access-log.sh} beside a running server; empty if no log is found. */
    default String accessLog(String address) throws IOException, InterruptedException {
        return "";
    }

    /**
     * The output of {@code health-check-log.sh} beside a running server; empty if no log is found.
     */
    default String healthCheckLog(String address) throws IOException, InterruptedException {
        return "";
    }

    /** Whether an interrupted start may have launched a server; true if that is unknown. */
    default boolean mayBeStarting(String address) throws InterruptedException {
        return !isStopped(address);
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

    /** Why the platform's readiness probe or health check does not pass for a running server. */
    default List<String> probeProblems(String address) throws IOException, InterruptedException {
        return List.of();
    }

    /** How long after a server's start the platform may wait before it probes that server. */
    default Duration probeDelay(String address) throws IOException, InterruptedException {
        return Duration.ZERO;
    }

    /** How much longer than on hosts persistent writes wait for the last 1.x server's successor. */
    default Duration extraWriteGap() {
        return Duration.ZERO;
    }

    /** Why a reboot would start other servers than those that run, each with its remedy. */
    default List<String> bootProblems() throws IOException, InterruptedException {
        return List.of();
    }

    /** The release in the file's target; empty if its archive or image is gone. */
    default Optional<String> knownTarget() throws InterruptedException {
        return Optional.empty();
    }

    /** The same if a server that does not answer has been set up with it. */
    default Optional<String> targetRelease() {
        return Optional.empty();
    }

    /** Keeps a job's progress apart from the journal, in place of any other; empty removes it. */
    default void saveProgress(Optional<String> json) throws IOException, InterruptedException {}

    /** That progress. It also restores what else the platform has kept with it. */
    default Optional<String> readProgress() throws IOException, InterruptedException {
        return Optional.empty();
    }

    /** Keeps the admin token for the members that start from now on. */
    default void saveJobToken(String token) throws IOException, InterruptedException {}

    /** That token; empty if the members have none from the driver. */
    default Optional<String> readJobToken() throws IOException, InterruptedException {
        return Optional.empty();
    }

    default TrafficControl traffic() {
        return TrafficControl.NONE;
    }

    default SettingsControl settingsControl() {
        return SettingsControl.NONE;
    }

    /** What the platform leaves on the nodes, for the report. */
    default List<String> leftBehind(boolean upgraded) {
        return List.of();
    }

    /** The platform's lines in the summary of an upgrade, each with its label. */
    default List<String> summaryLines() throws IOException, InterruptedException {
        return List.of();
    }

    /** Empty where the servers take their settings from files. */
    default Optional<StoredVariables> storedVariables() throws IOException {
        return Optional.empty();
    }

    /** Empty where the operator has no definition of the servers to return to. */
    default Optional<OwnDefinition> definition() throws IOException {
        return Optional.empty();
    }

    /** The digests of what the servers' MySQL database holds now; none if that is unknown. */
    default Set<String> databaseDigests() throws IOException, InterruptedException {
        return Set.of();
    }

    /**
     * Gives the nodes this release's programs, for a run that has no check. A cleanup may have
     * removed them, or an earlier release may have begun the job.
     */
    default void supplyPrograms(ClusterState cluster) throws IOException, InterruptedException {}

    /** Fails if a single server cannot return from this release, as after a cleanup. */
    default void requireWayBack(String release) throws IOException, InterruptedException {}

    /** Whether commands for different nodes share neither ports nor memory, and may run at once. */
    default boolean hasSeparateMachines() {
        return false;
    }

    /** The release in an archive or image. On Kubernetes, a check must have passed. */
    default String releaseIn(String artifact) throws IOException, InterruptedException {
        throw new IOException("this platform has no archives or images");
    }

    /** The plugins that an archive or image has of its own. */
    default List<String> pluginsIn(String artifact) throws IOException, InterruptedException {
        return List.of();
    }

    /**
     * The text of an archive's or image's schema file for a database platform; empty if it has
     * none.
     */
    default String schemaIn(String artifact, String database)
            throws IOException, InterruptedException {
        return "";
    }

    /**
     * The columns of each table in the servers' database, in lower case. A check must have passed.
     */
    default Map<String, Set<String>> databaseColumns() throws IOException, InterruptedException {
        throw new IOException("this platform cannot read the database");
    }

    /** The release that a node ran before this later one, as the check has saved it. */
    default Optional<String> savedRelease(String address, String later)
            throws IOException, InterruptedException {
        return Optional.empty();
    }

    /** The nodes in the order in which a roll should replace them; none if any order will do. */
    default List<String> rollOrder() {
        return List.of();
    }

    /** Whether commands for different nodes may run at the same time. */
    default boolean runsCommandsSideBySide() {
        return false;
    }
}

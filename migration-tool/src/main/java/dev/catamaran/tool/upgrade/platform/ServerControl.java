package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How one platform stops and starts a server, and runs Catamaran beside it. Every call can be
 * repeated, also by another process. {@link CommandTranslator} decides which calls are made.
 */
public interface ServerControl extends PlatformInspector {

    /** Asks the operator for the passwords of a node's machine, before any other call. */
    default void logIn(String address) throws IOException, InterruptedException {}

    /** The release in the file's target archive or image. */
    String target() throws IOException, InterruptedException;

    @Override
    default Optional<String> knownTarget() throws InterruptedException {
        try {
            return Optional.of(target());
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** The settings that the check has saved of a node, unless they are kept on that node. */
    Optional<ProcessSettings> savedSettings(String address) throws IOException;

    @Override
    default Optional<String> savedRelease(String address, String later)
            throws IOException, InterruptedException {
        return savedSettings(address).map(ProcessSettings::version);
    }

    @Override
    default boolean runsCommandsSideBySide() {
        return true;
    }

    /** Fails unless Catamaran runs on the node. */
    default void checkNode(Request request)
            throws IOException, StepFailedException, InterruptedException {}

    void dumpDatabase(Request request)
            throws IOException, StepFailedException, InterruptedException;

    /** Runs {@code catamaran schema apply} with the node's settings and these options. */
    void applySchema(Request request, List<String> options)
            throws IOException, StepFailedException, InterruptedException;

    /** Runs {@code catamaran schema convert} in the same way. The server may be stopped. */
    void convertConfigs(Request request, List<String> options)
            throws IOException, StepFailedException, InterruptedException;

    /** Starts the target with the node's settings, apart from the cluster, and tests it. */
    void prove(Request request) throws IOException, StepFailedException, InterruptedException;

    /** Starts a member apart from the cluster, where its start script is made on the node. */
    default void proveMember(Request request) throws StepFailedException, InterruptedException {}

    /** Just before a stop: fails if the node could not take the later server, or not undo that. */
    default void requireReplaceable(Request request, ServerRole later)
            throws StepFailedException, InterruptedException {}

    /** Backs up a server that is about to be stopped. */
    void backUp(Request request, ServerRole server)
            throws IOException, StepFailedException, InterruptedException;

    void stop(Request request, ServerRole server)
            throws IOException, StepFailedException, InterruptedException;

    /** Runs the change beside the stopped server. The input is an export of its records. */
    void changeData(Request request, DataChange change, List<String> options, Optional<Path> input)
            throws IOException, StepFailedException, InterruptedException;

    /**
     * Starts a server.
     *
     * @param variable a NAME=VALUE for this start alone, or empty. A container gets none, since it
     *     would keep it
     */
    void start(Request request, ServerRole server, String variable)
            throws IOException, StepFailedException, InterruptedException;

    /** Brings back the servers that have waited for a driver since the last run of a roll. */
    default void resumeRoll(Request request) throws IOException, InterruptedException {}

    /** Hands the servers back to the operator, after an upgrade or a rollback. */
    default void finish(Request request) throws IOException, InterruptedException {}

    /** Works on the operator's machine. */
    Cleanup cleanup();

    /** The end of a started server's log, if its process has ended. */
    Optional<String> logIfEnded(Request request, ServerRole server)
            throws IOException, InterruptedException;

    /** Does the part of {@link DataChange#SET_ASIDE} that needs no stopped server, if any. */
    default void stageRelease(Request request) throws StepFailedException, InterruptedException {}
}

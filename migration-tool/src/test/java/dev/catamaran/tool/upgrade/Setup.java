package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The fake hosts, engine or API server on which one {@link ScenarioRun} takes place. */
public interface Setup {

    /** The release of a Catamaran member. */
    String MEMBER = "member";

    /** A server's data folder. Two that are equal hold the same files. */
    interface Data {
        /** Returns an empty text if the file is absent. */
        String read(String file) throws IOException;

        void write(String file, String text) throws IOException;
    }

    /**
     * A server's process.
     *
     * @param process differs after each start
     * @param release that of the jar or image that was started, or {@link #MEMBER}
     */
    record Server(String process, String release, Data data) {}

    /** Starts the scenario's first release on each node, and returns the text of upgrade.yaml. */
    String install() throws Exception;

    /** The programs of the driver's machine. Each must go through {@link Faults#call}. */
    ProgramRunner programs();

    /** Creates the real platform, as a new process of the driver does. */
    Platform open(PlatformContext context) throws IOException;

    /**
     * What runs at the address of a node or the companion. It is read after every external call.
     */
    Optional<Server> server(String address) throws IOException;

    /** Whether clients reach the ports of a node. */
    boolean isOpen(String address) throws IOException;

    /** Ends every process, and starts what the platform starts by itself. */
    void reboot() throws Exception;

    /** Deletes a node's pod behind the driver's back. */
    default void deletePod(String address) {
        throw new UnsupportedOperationException("this set-up has no pods");
    }

    /** Asserts that a finished job has left no helper, trial or temporary setting behind. */
    void assertHandedBack() throws Exception;

    /** How long the operator takes to react to a fault. */
    default Duration reactionTime() {
        return Duration.ZERO;
    }

    /** Ends the processes that the set-up has started. */
    default void close() throws Exception {}
}

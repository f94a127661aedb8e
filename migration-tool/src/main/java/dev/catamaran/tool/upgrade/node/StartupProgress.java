package dev.catamaran.tool.upgrade.node;

/**
 * Reads from a server's output how far its latest start has come. Nacos 3.x answers as ready before
 * it starts its console. If that fails, it stops its thread pools but keeps its ports open.
 */
public final class StartupProgress {
    /** Precedes the log of such a server in the failure of a step. */
    public static final String HALF_STARTED = "its start failed, although its process still runs";

    private StartupProgress() {}

    /** Each start prints a banner with the process id, and a restarted container keeps its log. */
    public static boolean hasFailed(String output) {
        return Math.max(
                        output.lastIndexOf("Nacos failed to start"),
                        output.lastIndexOf("Application run failed"))
                > output.lastIndexOf(" Pid: ");
    }

    public static boolean awaitsConsole(String output) {
        return output.lastIndexOf("Nacos Server API ")
                > output.lastIndexOf("Nacos Console started successfully");
    }
}

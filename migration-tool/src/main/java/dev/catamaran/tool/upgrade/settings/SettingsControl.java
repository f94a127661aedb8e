package dev.catamaran.tool.upgrade.settings;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A platform's means to change the settings of a running Nacos server. */
public interface SettingsControl {

    /** For the operator's own commands. */
    SettingsControl NONE = (address, setting, on) -> Result.UNSUPPORTED;

    /** How a change has ended. */
    enum Result {
        RELOADED(""),
        /** Nothing was changed, and nothing stands in the way of a change. */
        POSSIBLE(""),
        /** The file system may keep no access times, and not every server logs a reload. */
        UNCONFIRMED(
                "neither logs/nacos.log nor the access time of conf/application.properties shows a"
                        + " reload"),
        NOT_RUNNING("no Nacos runs in the home"),
        SET_BY_OPERATOR("you have set that key yourself"),
        OVERRIDDEN("an option or a variable of the server overrides conf/application.properties"),
        NOT_WRITABLE(
                "conf/application.properties is no plain file that the server's user owns and can"
                        + " write"),
        MOUNTED("conf/application.properties is mounted into the container"),
        NO_DUMP_LOG("the server has no logs/config-dump.log"),
        RELOAD_REFUSED("the server does not reload its configs when its own machine asks"),
        UNSUPPORTED("that needs a built-in platform, and the program flock beside the server");

        public final String reason;

        Result(String reason) {
            this.reason = reason;
        }
    }

    /**
     * Gives a server the temporary value, or the default again. Only the process keeps it, so its
     * file is as it was when this returns.
     */
    Result set(String address, TemporarySetting setting, boolean on)
            throws IOException, InterruptedException;

    /** Whether {@link #set} could change this setting. It changes nothing. */
    default Result probe(String address, TemporarySetting setting)
            throws IOException, InterruptedException {
        return Result.UNSUPPORTED;
    }

    /** Whether {@link #set} has given this server's process a value that is still in force. */
    default boolean hasTemporarySettings(String address) throws IOException, InterruptedException {
        return false;
    }

    /** Starts or stops one of the {@link ConfigReloaders}. */
    default Result switchConfigReloader(String address, String contextPath, boolean on)
            throws IOException, InterruptedException {
        return Result.UNSUPPORTED;
    }

    /**
     * Writes entries to a running server's application.properties, where they stay. Their values
     * appear in no argument list.
     */
    default Result edit(String address, Map<String, String> entries)
            throws IOException, InterruptedException {
        return Result.UNSUPPORTED;
    }

    /**
     * The values that a running server's file, options and variables give these keys, without those
     * that have none. They appear in no log.
     */
    default Map<String, String> read(String address, List<String> keys)
            throws IOException, InterruptedException {
        return Map.of();
    }

    /** Whether {@link #edit} would take effect for these keys. It changes nothing. */
    default Result probeEdit(String address, List<String> keys)
            throws IOException, InterruptedException {
        return Result.UNSUPPORTED;
    }

    /**
     * Disables authentication in the process of a server whose setting is a {@link
     * SecuritySettings#reference}. The node enables it again after the lease. Zero ends the lease
     * of a server that has been seen to refuse again.
     */
    default Result pauseAuthentication(String address, Duration lease)
            throws IOException, InterruptedException {
        return Result.UNSUPPORTED;
    }

    default boolean isAuthenticationPaused(String address)
            throws IOException, InterruptedException {
        return false;
    }

    /** Marks a server's upgraded data, so that an old release fails at its start there. */
    default void blockOldReleases(String address) throws IOException, InterruptedException {}

    /** Takes the warm-up that the upgrade has turned on out of the operator's own file. */
    default void removeWarmup(String address) throws IOException, InterruptedException {}
}

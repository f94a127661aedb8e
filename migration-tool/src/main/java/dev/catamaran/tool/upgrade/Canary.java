package dev.catamaran.tool.upgrade;

import java.util.Locale;

/**
 * An instance or a config that the driver writes for itself. Each has a service of its own, since
 * Nacos 1.x overwrites close changes of one service.
 *
 * @param number the node through which it is written, from 1
 */
public record Canary(Kind kind, int number) {

    /** The group of all canaries, in the default namespace. */
    public static final String GROUP = "CATAMARAN_UPGRADE";

    /** Names the job that is upgrading the cluster. */
    public static final Canary LOCK = new Canary(Kind.PERSISTENT, 0);

    /** What is written. */
    public enum Kind {
        PERSISTENT,
        EPHEMERAL,
        CONFIG
    }

    /** Its service name or data id. */
    public String name() {
        return equals(LOCK) ? "lock" : kind.name().toLowerCase(Locale.ROOT) + "-canary-" + number;
    }
}

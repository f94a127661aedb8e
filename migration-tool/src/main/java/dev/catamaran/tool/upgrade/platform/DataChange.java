package dev.catamaran.tool.upgrade.platform;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** An action of {@code catamaran upgrade home}, on the data of a stopped server. */
public enum DataChange {
    /** Prepares the data of Nacos 1.x for a member, by moving away what 1.3.1 and 1.3.2 left. */
    FOR_CATAMARAN,
    /** Rewrites the raft logs, so that a later release can open them. */
    REBUILD_LOGS,
    /** Returns the data from Nacos 2.x to the member, in an undo. */
    BACK_FROM_NACOS2,
    /** Writes {@code data/naming} to standard output, in a rollback to 1.x. */
    PACK,
    /** Replaces {@code data/naming} with the leader's output of {@link #PACK}. */
    UNPACK,
    /** Moves a member's state and raft logs away, so that Nacos 1.x can start on the home. */
    FOR_NACOS1,
    /** Saves the old release's data for a rollback, and gives the target a converted copy. */
    SET_ASIDE,
    /** Gives the old release a copy of the target's Derby database, with the newer configs. */
    RETURN_DERBY,
    /** Writes the persistent records of a single server's target into the old release's data. */
    RETURN_RECORDS,
    /** Writes the converted raft groups of a cluster's server to standard output. */
    PACK_OLD,
    /** The same for the target's data, in a rollback. */
    PACK_NEW,
    /** Writes the merged output of {@link #PACK_NEW} into the old release's data. */
    RETURN_PACKED,
    /** Restores the data that {@link #SET_ASIDE} saved, and moves the target's data away. */
    PUT_BACK;

    /** The option by which a conversion takes the instances' health from its input. */
    public static final String TAKE_HEALTH = "--take-health";

    /** The arguments of {@code catamaran}. */
    public List<String> verb(String home, List<String> options) {
        String action = name().toLowerCase(Locale.ROOT).replace('_', '-');
        return Stream.concat(Stream.of("upgrade", "home", action, home), options.stream()).toList();
    }
}

package dev.catamaran.tool.upgrade;

import java.util.Locale;

/**
 * What the current step has chosen, done or measured, as the journal keeps it for a resumed run.
 * The key of a mark is its name in lower case. Released jobs hold these keys, so never rename one.
 */
public enum Mark {
    /** When the step began. */
    BEGAN,
    /** The security notes that the check hands to the first step, one in each line. */
    EXPOSURES,
    /** The check's other notes, in the same form. */
    NOTES,
    /** The instances from before the step are saved. */
    BASELINE,
    /** The step may have ordered its phase, or closed the double write. */
    ORDERED,
    SOAKING_SINCE,
    /** The cause of an undo, until that undo has ended. */
    UNDOING,

    /** The address of the server that the step restarts. */
    NODE,
    /** The release that this node ran before the step. */
    FROM,
    /** The name of the restart's last action that has begun. */
    ACTION,
    /** When all Nacos servers will have found the new raft leader. */
    LEADER_KNOWN_AT,
    /** All gRPC clients have left the server. */
    DRAINED,
    /** The peers count the server as down, although it still runs. */
    ISOLATED,
    /** The peers that do not yet count the starting server as up, separated by blanks. */
    WAITING_PEERS,
    /** The step's new server has opened its port. */
    ANSWERED,
    READY_SINCE,
    /** The server of {@code upgrade restart} did not come back as it should. */
    FAILED,

    /** When the last running server was told to stop. */
    STOPPED_AT,
    /** The seconds until a server served again. */
    OUTAGE,
    /** The target was started on a single server, and so may have acknowledged writes. */
    TARGET_STARTED,
    /** A single server's records were read through its API before its stop. */
    CARRYING,
    /** The value of the canary that a single server stored just before its stop. */
    LAST_WRITE,
    /** The node's Catamaran is too old to return the records through the files. */
    RECORDS_LEFT,
    /** The target has lost content, so its Derby database must not replace the old one. */
    LOST_CONTENT,
    /** The target of an undo has served clients, and shows all that the old server had. */
    UNDO_CARRIES,

    /** The member whose records every home gets in the rollback of a whole cluster. */
    SOURCE,
    ALL_STOPPED;

    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}

package dev.catamaran.tool.upgrade.job;

/**
 * What the current step has chosen, done or measured, as the journal keeps it for a resumed run.
 * Released jobs hold the keys, so never change one.
 */
public enum Mark {
    /** When the step began. */
    BEGAN("began", Scope.STEP),
    /** The security notes that the check hands to the first step, one in each line. */
    EXPOSURES("exposures", Scope.STEP),
    /** The check's other notes, in the same form. */
    NOTES("notes", Scope.STEP),
    /** The instances from before the step are saved. */
    BASELINE("baseline", Scope.STEP),
    /** The step may have ordered its phase, or closed the double write. */
    ORDERED("ordered", Scope.STEP),
    SOAKING_SINCE("soaking since", Scope.STEP),
    /** The digest of the new server identity, which some servers may have already. */
    NEW_SECRETS("new secrets", Scope.STEP),
    /** The seconds for which the tokens of the old secret last. */
    SHORT_LIFETIME("short lifetime", Scope.STEP),
    /** Every application has replaced its token since the change of the secret. */
    RENEWED("renewed", Scope.STEP),
    /** When the last server took the new secrets. */
    SECRETS_CHANGED_AT("secrets changed at", Scope.STEP),
    /** When authentication was disabled for the change of the token secret. */
    OPENED_AT("opened at", Scope.STEP),
    /** The cause of an undo, until that undo has ended. */
    UNDOING("undoing", Scope.STEP),
    /** The address of the server that the step restarts. */
    NODE("node", Scope.STEP),
    /** The release that this node ran before the step. */
    FROM("from", Scope.STEP),
    /** The name of the restart's last action that has begun. */
    ACTION("action", Scope.STEP),
    /** The server of {@code upgrade restart} did not come back as it should. */
    FAILED("failed", Scope.STEP),
    /** The target was started on a single server, and so may have acknowledged writes. */
    TARGET_STARTED("target started", Scope.STEP),
    /** The target of an undo has served clients, and shows all that the old server had. */
    UNDO_KEEPS_WRITES("undo carries", Scope.STEP),
    /** Clients may have reached the target of an offline upgrade. */
    REACHABLE("reachable", Scope.STEP),
    /**
     * In a rollback, the nodes at which the upgrade left the earlier server starting or stopping,
     * separated by blanks.
     */
    UNSETTLED("unsettled", Scope.STEP),
    /** How often the step has restarted a server on Derby that did not serve its configs. */
    REPAIRS("repairs", Scope.STEP),
    /** When all Nacos servers will have found the new raft leader. */
    LEADER_KNOWN_AT("leader known at", Scope.ACTIONS),
    /** All gRPC clients have left the server. */
    DRAINED("drained", Scope.ACTIONS),
    /** The peers count the server as down, although it still runs. */
    ISOLATED("isolated", Scope.ACTIONS),
    /** The peers that do not yet count the starting server as up, separated by blanks. */
    WAITING_PEERS("waiting peers", Scope.ACTIONS),
    /** The step's new server has opened its port. */
    ANSWERED("answered", Scope.ACTIONS),
    READY_SINCE("ready since", Scope.ACTIONS),
    /** When the last running server was told to stop. */
    STOPPED_AT("stopped at", Scope.ACTIONS),
    /** The seconds until a server served again. */
    OUTAGE("outage", Scope.ACTIONS),
    /** The server came up between two runs, so the outage may have been shorter. */
    OUTAGE_UNWATCHED("outage unwatched", Scope.ACTIONS),
    /** The outage has ended, but the weights and offline flags are not yet restored. */
    EDITS_PENDING("edits pending", Scope.ACTIONS),
    /** A single server's records were read through its API before its stop. */
    RECORDS_SAVED("carrying", Scope.ACTIONS),
    /** The purpose of the restart that has compared those records with the next server's. */
    RECORDS_COMPARED("records compared", Scope.ACTIONS),
    /** The value of the canary that a single server stored just before its stop. */
    LAST_WRITE("last write", Scope.ACTIONS),

    /** The target has lost content, so its Derby database must not replace the old one. */
    LOST_CONTENT("lost content", Scope.ACTIONS),
    /** The member whose records every home gets in the rollback of a whole cluster. */
    SOURCE("source", Scope.ACTIONS),
    ALL_STOPPED("all stopped", Scope.ACTIONS);

    /** Who uses a mark. */
    public enum Scope {
        /** The step sets it, and any action may read it. */
        STEP,
        /** One action of a restart passes it to another, and each must declare that. */
        ACTIONS
    }

    private final String key;
    private final Scope scope;

    Mark(String key, Scope scope) {
        this.key = key;
        this.scope = scope;
    }

    public String key() {
        return key;
    }

    public Scope scope() {
        return scope;
    }
}

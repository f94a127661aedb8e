package dev.catamaran.tool.upgrade.restart;

/**
 * How far a restart has got when a run takes it up. This follows from the journal and from what
 * answers at the node, because a server can end or be started by hand between two runs.
 */
enum Stage {
    /** The server that leaves still answers. */
    SERVING,
    /** It does not answer, although the driver has not stopped it. */
    DOWN,
    /** The driver has begun to stop it, and the next server does not answer yet. */
    STOPPED,
    /** The next server answers. */
    STARTED
}

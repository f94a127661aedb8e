package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.TrafficControl.Access;

/** Keeps clients away from a server that is about to stop, or cannot serve them correctly yet. */
final class ClientAccess {

    static final Action CLOSE = Action.untilStarted("close-to-clients", allow(Access.PEERS));

    /** A starting Nacos 1.4 would fail the writes that its peers forward. */
    static final Action CLOSE_HTTP = Action.untilStarted("close-to-peers", allow(Access.DRIVER));

    static final Action OPEN_TO_PEERS = Action.always("open-to-peers", allow(Access.PEERS));

    /** A member refuses what it cannot answer yet, and holds the writes that must wait. */
    static final Action OPEN_FOR_MEMBER =
            Action.untilStarted("open-for-member", restart -> restart.fence().open(restart.node()));

    static final Action ADMIT =
            Action.always("admit-clients", restart -> restart.fence().open(restart.node()));

    private ClientAccess() {}

    private static Action.Body allow(Access access) {
        return restart -> restart.fence().restrict(restart.node(), access);
    }
}

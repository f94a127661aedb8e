package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.List;
import java.util.Set;

/**
 * Everything that decides which actions a restart has.
 *
 * @param node the address of the server; the first one if all servers stop
 * @param cluster what the nodes said just before
 */
record RestartFacts(
        Step step,
        Purpose purpose,
        String node,
        ManagedServer leaving,
        ManagedServer coming,
        ClusterState cluster,
        Set<Condition> conditions) {

    /** Why a server is restarted. */
    enum Purpose {
        UPGRADE,
        UNDO,
        ROLLBACK,
        /** The verb {@code upgrade restart}. */
        RESTART
    }

    /** What may hold for the installation or the job. */
    enum Condition {
        PACKET_FILTER,
        /** Catamaran members stand in between the two releases. */
        MEMBERS,
        /** All servers of the cluster are replaced at once. */
        OFFLINE,
        /** The address of a stopped server refuses connections. That of a container vanishes. */
        STOPPED_ADDRESS_REFUSES,
        CONFIGS,
        COMPANION,
        MYSQL,
        /** A database on which the driver runs no SQL. */
        OTHER_DATABASE,
        /** The operator accepts that servers refuse each other's tokens. */
        NEW_TOKEN_SECRET,
        /** Clients need no token during this restart. */
        PAUSED_AUTHENTICATION,
        /** The target of a single server was started, and so may have acknowledged writes. */
        TARGET_STARTED,
        /** The target that an undo stops has served clients, and lost nothing. */
        TARGET_SERVED
    }

    boolean is(Purpose wanted) {
        return purpose == wanted;
    }

    boolean has(Condition condition) {
        return conditions.contains(condition);
    }

    /** A server that is taken back may be broken, so some failures are then only warnings. */
    boolean goesBack() {
        return is(Purpose.UNDO) || is(Purpose.ROLLBACK);
    }

    boolean stopsAllServers() {
        return has(Condition.OFFLINE)
                || step.kind() == Step.Kind.RESTORE
                || cluster.nodes().size() == 1;
    }

    List<String> nacos1Peers() {
        return cluster.runningBesides(Software.NACOS_1, node);
    }

    boolean stopsLastNacos1() {
        return has(Condition.MEMBERS) && leaving.is(Software.NACOS_1) && nacos1Peers().isEmpty();
    }
}

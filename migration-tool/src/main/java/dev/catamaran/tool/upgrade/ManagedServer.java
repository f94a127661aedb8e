package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import java.util.function.Predicate;

/**
 * A server that a step stops or starts.
 *
 * @param runs whether this server is the one that answers at a node
 */
record ManagedServer(
        String title,
        Predicate<NodeState> runs,
        CommandName start,
        CommandName stop,
        boolean isNacos3) {

    /** One of the three servers of the staged way. */
    static ManagedServer of(Software software) {

        return switch (software) {
            case NACOS_1 -> of(software, CommandName.START_NACOS1, CommandName.STOP_NACOS1);
            case CATAMARAN -> of(software, CommandName.START_CATAMARAN, CommandName.STOP_CATAMARAN);
            case NACOS_2 -> of(software, CommandName.START_NACOS2, CommandName.STOP_NACOS2);
            default ->
                    throw new IllegalArgumentException(
                            software + " is no server of the staged way");
        };
    }

    private static ManagedServer of(Software software, CommandName start, CommandName stop) {
        return new ManagedServer(software.title(), node -> node.runs(software), start, stop, false);
    }

    boolean isMember() {
        return start == CommandName.START_CATAMARAN;
    }

    boolean isNacos1() {
        return start == CommandName.START_NACOS1;
    }
}

package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.List;
import java.util.function.Predicate;

/**
 * A server that a step stops or starts.
 *
 * @param runs whether this server is the one that answers at a node
 */
record ManagedServer(
        String title,
        Software software,
        Predicate<NodeState> runs,
        CommandName start,
        CommandName stop) {

    static final ManagedServer NACOS_1 =
            staged(Software.NACOS_1, CommandName.START_NACOS1, CommandName.STOP_NACOS1);
    static final ManagedServer MEMBER =
            staged(Software.CATAMARAN, CommandName.START_CATAMARAN, CommandName.STOP_CATAMARAN);
    static final ManagedServer NACOS_2 =
            staged(Software.NACOS_2, CommandName.START_NACOS2, CommandName.STOP_NACOS2);

    private static ManagedServer staged(Software software, CommandName start, CommandName stop) {
        return new ManagedServer(
                software.title(), software, node -> node.runs(software), start, stop);
    }

    /** The server that a step replaces in an upgrade, and brings back in a rollback. */
    static ManagedServer earlier(Step step) {
        return switch (step.kind()) {
            case CATAMARAN, NACOS1, RESTORE -> NACOS_1;
            case NACOS2 -> MEMBER;
            case RESTART -> later(step);
            default ->
                    new ManagedServer(
                            step.from().isEmpty() ? "the old server" : "Nacos " + step.from(),
                            softwareOf(step.from()),
                            node -> node.runsBefore(step.to()),
                            CommandName.START_OLD,
                            CommandName.STOP_OLD);
        };
    }

    static ManagedServer later(Step step) {
        return switch (step.kind()) {
            case CATAMARAN, NACOS1, RESTORE -> MEMBER;
            case NACOS2 -> NACOS_2;
            case RESTART ->
                    new ManagedServer(
                            "Nacos",
                            softwareOf(step.to()),
                            NodeState::runsNacos2OrLater,
                            CommandName.START_SAME,
                            CommandName.STOP_SAME);
            default ->
                    new ManagedServer(
                            "Nacos " + step.to(),
                            softwareOf(step.to()),
                            node -> node.runsAtLeast(step.to()),
                            CommandName.START_NEW,
                            CommandName.STOP_NEW);
        };
    }

    private static Software softwareOf(String release) {
        if (Trait.NACOS_3.test(release)) {
            return Software.NACOS_3;
        }
        return Trait.SERVES_GRPC.test(release) ? Software.NACOS_2 : Software.NACOS_1;
    }

    boolean is(Software wanted) {
        return software == wanted;
    }

    boolean isMember() {
        return is(Software.CATAMARAN);
    }

    boolean isNacos2OrLater() {
        return is(Software.NACOS_2) || is(Software.NACOS_3);
    }

    /** A check that this server answers at an address. */
    Observer.Check answersAt(Observer observer, String address) {
        return () -> {
            NodeState node = observer.cluster().node(address);
            if (runs.test(node)) {
                return List.of();
            }
            return node.problems().isEmpty()
                    ? List.of(node.software().title() + " answers, not " + title)
                    : node.problems();
        };
    }
}

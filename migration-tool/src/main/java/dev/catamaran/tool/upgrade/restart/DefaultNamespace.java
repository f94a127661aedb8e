package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.gate.ContentGate;
import dev.catamaran.tool.upgrade.plan.Software;
import java.util.List;

/**
 * Copies the configs that Nacos 3.x has written to its default namespace to where 2.x reads them.
 */
final class DefaultNamespace {

    /** Clients that leave Nacos 3.x must find its configs at once. Failures are retried later. */
    static final Action CARRY_BACK_AT_PEER =
            Action.untilStarted(
                    "carry-configs-back-at-peer",
                    restart -> {
                        List<String> peers = restart.observer().state().running(Software.NACOS_2);
                        if (!peers.isEmpty()) {
                            restart.gate()
                                    .content(restart.step())
                                    .repairDefaultNamespace(peers.get(0));
                        }
                    });

    /** Covers the last writes of Nacos 3.x, and a server of it that could not be asked. */
    static final Action CARRY_BACK =
            Action.always(
                    "carry-configs-back",
                    restart -> {
                        String node = restart.node();
                        if (!restart.cluster().node(node).runs(Software.NACOS_3)) {
                            ContentGate content = restart.gate().content(restart.step());
                            content.recordDifferences(node, content.repairDefaultNamespace(node));
                        }
                    });

    private DefaultNamespace() {}
}

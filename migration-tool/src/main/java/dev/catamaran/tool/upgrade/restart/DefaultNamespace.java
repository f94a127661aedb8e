package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Copies the configs that Nacos 3.x has written to its default namespace to where 2.x reads them.
 */
public final class DefaultNamespace {

    /** Clients that leave Nacos 3.x must find its configs at once. Failures are retried later. */
    static final Action CARRY_BACK_AT_PEER =
            Action.unlessStarted(
                    "carry-configs-back-at-peer",
                    restart -> {
                        List<String> peers = restart.observer().state().running(Software.NACOS_2);
                        if (!peers.isEmpty()) {
                            restart.content().repairDefaultNamespace(peers.get(0));
                        }
                    });

    /** Covers the last writes of Nacos 3.x, and a server of it that could not be asked. */
    static final Action CARRY_BACK =
            Action.always(
                    "carry-configs-back",
                    restart -> {
                        String node = restart.node();
                        if (!restart.cluster().node(node).runs(Software.NACOS_3)) {
                            restart.recordDifferences(
                                    restart.content().repairDefaultNamespace(node));
                        }
                    });

    /** The check may lie far back, and a resumed job has none. */
    static final Action REQUIRE_MERGE =
            Action.whileServing(
                    "require-merge",
                    restart -> {
                        Observer observer = restart.observer();
                        Optional<Finding> conflict =
                                observer.retry(
                                        "the configs of the default namespace",
                                        () -> conflict(observer, false));
                        if (conflict.isPresent()) {
                            throw new StepFailedException.UndoWouldNotHelp(conflict.get().text());
                        }
                    });

    private DefaultNamespace() {}

    /** Why Nacos 3.x could not merge the two namespaces; see {@code namespaceConflicts}. */
    public static Optional<Finding> conflict(Observer observer, boolean synced) throws IOException {
        List<String> conflicts =
                observer.cluster().swaps().namespaceConflicts(observer.addresses().get(0), synced);
        String evidence =
                "Nacos 3.x merges the default namespace with the one named public, and cannot do so"
                        + " while these configs differ between them: "
                        + String.join(", ", conflicts);
        String remedy =
                "delete the outdated one of each pair. After a rollback from 3.x, that is the one"
                        + " in public: "
                        + ConfigClient.deletionOfCopy();
        return new Finding("", "namespace-conflict", evidence, remedy).when(!conflicts.isEmpty());
    }
}

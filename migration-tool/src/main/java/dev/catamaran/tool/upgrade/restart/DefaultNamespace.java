package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Takes the default namespace to where Nacos 3.x reads it, and back. */
public final class DefaultNamespace {

    /** Converts MySQL. Derby is converted with the copy of a server's data. */
    static final Action CONVERT =
            Action.unlessStarted(
                    CommandName.CONVERT_CONFIGS.key(),
                    restart -> restart.job().once(CommandName.CONVERT_CONFIGS, first(restart)));

    static final Action RETURN =
            Action.unlessStarted(CommandName.RETURN_CONFIGS.key(), DefaultNamespace::convertBack);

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

    private static String first(Restart restart) {
        return restart.observer().addresses().get(0);
    }

    /**
     * The way back takes the rows of Nacos 3.x for the truth. Unless that has started, the journal
     * cannot tell whether the conversion was committed, so it is repeated first.
     */
    private static void convertBack(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        RestartFacts facts = restart.facts();
        String node = first(restart);
        if (facts.stopsAllServers() && !facts.has(RestartFacts.Condition.TARGET_STARTED)) {
            if (facts.is(RestartFacts.Purpose.UNDO)
                    && !job.hasBegun(CommandName.CONVERT_CONFIGS, node)) {
                return;
            }
            try {
                job.once(CommandName.CONVERT_CONFIGS, node);
            } catch (StepFailedException failed) {
                restart.warn("the configs are left as they are: " + failed.getMessage());
                return;
            }
        }
        if (!job.hasBegun(facts.coming().start(), restart.node())) {
            job.once(CommandName.RETURN_CONFIGS, node);
        }
    }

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

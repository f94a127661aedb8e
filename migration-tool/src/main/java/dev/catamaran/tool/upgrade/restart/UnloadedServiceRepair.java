package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.List;

/**
 * Has a returning single server of Nacos 1.4 load the services that its start has skipped. It loads
 * them through its old raft, which it closes 5 s into its start, and then never lists the rest. A
 * service that it was loading at that moment stays empty, and its cleanup of empty services would
 * delete the files. A service that is created or saved again gets its instances from the files.
 */
final class UnloadedServiceRepair {

    /** The driver's own services are not among the saved records. */
    static final Action LOAD_CANARIES =
            Action.always(
                    "load-canaries",
                    restart -> {
                        for (Canary canary : List.of(Canary.FIRST, Canary.LOCK)) {
                            Observer.Action load =
                                    () -> {
                                        if (restart.cluster()
                                                .read(restart.node(), canary)
                                                .isEmpty()) {
                                            restart.cluster().storeService(restart.node(), canary);
                                        }
                                    };
                            restart.job().perform(restart.node() + " to load the canaries", load);
                        }
                    });

    private UnloadedServiceRepair() {}

    /** In a cluster, the old raft closes only after the servers have started. */
    static boolean mayBeNeeded(RestartFacts facts) {
        return facts.goesBack()
                && facts.cluster().nodes().size() == 1
                && facts.coming().is(Software.NACOS_1);
    }

    /** Saves the services that the server has not loaded, with their settings. */
    static void load(Restart restart, RegistryTable shown, RegistryTable saved)
            throws IOException, StepFailedException, InterruptedException {
        RecordChanges absent = RecordChanges.ofUnloadedServices(shown, saved);
        if (absent.size() > 0
                && mayBeNeeded(restart.facts())
                && restart.cluster().node(restart.node()).runs(Software.NACOS_1)) {
            restart.observer()
                    .say(
                            "Nacos has not loaded %d services from its files; saving them again"
                                    .formatted(absent.services().size()));
            // a new service has the default health checker until its clusters are saved
            restart.pause().begin(List.of(restart.node()));
            restart.cluster().swaps().write(restart.node(), absent);
        }
    }
}

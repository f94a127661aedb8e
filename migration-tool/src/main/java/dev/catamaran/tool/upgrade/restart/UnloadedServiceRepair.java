package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.util.List;

/**
 * Has a returning single server of Nacos 1.4 load the services that its start has skipped. It loads
 * them through its old raft, which it closes 5 s into its start, and then never lists the rest. A
 * service that is created again gets its instances from the files, but default settings.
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

    /** Creates the saved services that the server does not show, with their settings. */
    static void load(Restart restart, RegistryTable shown, RegistryTable saved) throws IOException {
        RecordChanges absent = RecordChanges.ofAbsentServices(shown, saved);
        if (absent.size() > 0
                && mayBeNeeded(restart.facts())
                && restart.cluster().node(restart.node()).runs(Software.NACOS_1)) {
            restart.observer()
                    .say(
                            "Nacos has not loaded %d services from its files; creating them again"
                                    .formatted(absent.services().size()));
            restart.cluster().swaps().write(restart.node(), absent);
        }
    }
}

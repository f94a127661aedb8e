package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.EngineCleanup;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.Cleanup.Leftover;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Lists and removes the driver's claim and the earlier releases' data, through kubectl. */
record KubernetesCleanup(Kubectl kubectl, Kubernetes target, List<String> addresses)
        implements Cleanup {

    @Override
    public List<Leftover> list() throws IOException, InterruptedException {
        String name = new ObjectNames(target.workload()).upgrade();
        if (kubectl.hasBegun(target.workload())) {
            throw new IOException(
                    "the upgrade has not ended, and needs these files. Finish it or roll it back"
                            + " first");
        }
        if (RolloutHold.isOpen(kubectl.workload(target)) && kubectl.hasClaim(name)) {
            throw new IOException(
                    "the handover is still open, and the claim has its files. Run catamaran upgrade"
                            + " handover first");
        }
        List<Leftover> all = new ArrayList<>();
        // first, so that no rollback can begin without the old data
        if (kubectl.hasClaim(name)) {
            String claim = "persistentvolumeclaim/" + name;
            all.add(new Leftover(target.namespace(), Kind.WAY_BACK, false, 0, claim));
        }
        for (String address : addresses) {
            String pod = Kubernetes.pod(address);
            String size = kubectl.exec(target, pod, EngineCleanup.OLD_DATA_SIZE);
            all.addAll(EngineCleanup.oldData(pod, Kind.WAY_BACK, size));
        }
        return all;
    }

    @Override
    public void remove(List<Leftover> chosen, Consumer<String> log)
            throws IOException, InterruptedException {
        for (Leftover one : chosen) {
            log.accept("removing " + one.path());
            if (one.path().equals(EngineCleanup.OLD_DATA)) {
                kubectl.exec(target, one.node(), "rm -r " + one.path());
            } else {
                kubectl.run("delete", one.path());
            }
        }
    }
}

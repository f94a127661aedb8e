package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The checks before and after a step. */
record Gate(Observer observer, RunningJob job, Canaries canaries) {

    private static final String BASELINE = "baseline";

    /** Why the cluster is not ready for this step, or after it. */
    List<String> unready(Step step, ClusterState cluster) {
        List<String> problems = new ArrayList<>(cluster.unready(step.allowed()));
        if (step.needsCompanion()) {
            observer.file()
                    .companion()
                    .flatMap(companion -> observer.cluster().companionProblem(companion.address()))
                    .ifPresent(problem -> problems.add("the companion: " + problem));
        }
        return problems;
    }

    ClusterState awaitReady(Step step) throws StepFailedException, InterruptedException {
        return observer.awaitState("every node to be ready", cluster -> unready(step, cluster));
    }

    /** Records what the nodes show, unless an earlier run of this step has. */
    void takeBaseline() throws IOException, StepFailedException, InterruptedException {
        if (job.mark(BASELINE).isEmpty()) {
            renewBaseline();
        }
    }

    void renewBaseline() throws IOException, StepFailedException, InterruptedException {
        List<Baseline> read = new ArrayList<>();
        observer.await(
                "every node's instances",
                () -> {
                    read.add(
                            Baseline.of(
                                    observer.inventories(observer.file().addresses()).values()));
                    return List.of();
                });
        keep(read.get(0));
    }

    /** The same for a rollback, which must not wait for a node: without any, the last one stays. */
    void takeBaselineFromAnyNode() throws IOException {
        if (job.mark(BASELINE).isEmpty()) {
            List<Inventory> read = new ArrayList<>();
            for (String address : observer.file().addresses()) {
                try {
                    read.add(observer.cluster().inventory(address));
                } catch (IOException down) {
                    observer.log().accept("  " + down.getMessage());
                }
            }
            keep(read.isEmpty() ? job.store().baseline() : Baseline.of(read));
        }
    }

    private void keep(Baseline baseline) throws IOException {
        job.store().saveBaseline(baseline);
        job.setMark(BASELINE, "taken");
    }

    /** Waits until the cluster passes the gate, and returns what was seen. */
    String pass(Step step, AllowedMissing allowed)
            throws IOException, StepFailedException, InterruptedException {
        awaitReady(step);
        canaries.check();
        Baseline before = job.store().baseline();
        List<Baseline> missing = new ArrayList<>(List.of(Baseline.EMPTY));
        observer.await(
                "every node to hold the same records and the instances from before the step",
                observer.agreement(
                        before,
                        reading -> {
                            missing.set(0, before.missingFrom(reading.values()));
                            return before.excess(missing.get(0), allowed);
                        }));
        return summary(before, missing.get(0));
    }

    private static String summary(Baseline before, Baseline missing) {
        String summary =
                "%d of %d persistent and %d of %d ephemeral instances are still there"
                        .formatted(
                                before.persistent().size() - missing.persistent().size(),
                                before.persistent().size(),
                                before.ephemeral().size() - missing.ephemeral().size(),
                                before.ephemeral().size());
        return missing.persistent().isEmpty()
                ? summary
                : summary
                        + "; persistent ones that are gone: "
                        + Baseline.some(missing.persistent());
    }
}

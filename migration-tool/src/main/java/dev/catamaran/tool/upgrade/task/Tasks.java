package dev.catamaran.tool.upgrade.task;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.JobStore;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.plan.Agreement;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.RaftSnapshots;
import dev.catamaran.tool.upgrade.restart.RestartStep;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The tasks that several procedures share. */
public final class Tasks {

    public static final Task PREFLIGHT = Task.of(Kind.PREFLIGHT, Tasks::preflight);

    public static final Task REBALANCE =
            Task.of(
                    Kind.REBALANCE,
                    run -> {
                        run.begin();
                        if (run.job().usesMysql() && Trait.NACOS_3.test(run.step().to())) {
                            // no earlier server is left that shows the default namespace's history
                            run.job().once(CommandName.CONVERT_CONFIGS, first(run));
                        }
                        String moved = run.context().drain().rebalance();
                        return run.pass() + moved;
                    });

    /** Those that every upgrade may have. */
    public static final List<Task> OF_UPGRADE =
            List.of(
                    PREFLIGHT,
                    Task.gated(Kind.BACKUP, Tasks::backUp),
                    Task.gated(Kind.EXPORT, Tasks::backUp),
                    Task.gated(Kind.SCHEMA, run -> run.job().once(CommandName.SCHEMA, first(run))),
                    Task.gated(
                            Kind.PROVE, run -> run.job().onceAtEveryNode(CommandName.PROVE_NACOS2)),
                    Task.of(Kind.ADMIN_LOGIN, AdministratorSetUp::run),
                    Task.of(Kind.COMPARE, Tasks::compare));

    private static final Task.Undo RESTART_OLD_SERVER =
            new Task.Undo() {
                @Override
                public boolean isNeeded(Run run) {
                    return new RestartStep(run.context()).hasStoppedServer();
                }

                @Override
                public String run(Run run, Consumer<String> announce)
                        throws IOException, StepFailedException, InterruptedException {
                    return new RestartStep(run.context()).undo(announce)
                            + "."
                            + run.gate().edits().describeLost();
                }
            };

    private Tasks() {}

    /** A restart that is never undone, because it goes back or keeps the release. */
    public static Task restart(Kind kind) {
        return Task.of(
                kind,
                run -> {
                    new RestartStep(run.context()).run();
                    return run.pass();
                });
    }

    /** A restart whose undo brings the earlier server back. */
    public static Task replacement(Kind kind) {
        return restart(kind).undoneBy(RESTART_OLD_SERVER);
    }

    private static String first(Run run) {
        return run.file().addresses().get(0);
    }

    private static String preflight(Run run)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = run.job();
        job.mark(Mark.EXPOSURES).stream()
                .flatMap(String::lines)
                .forEach(note -> run.timeline().record(Event.Kind.EXPOSURE, note));
        job.mark(Mark.NOTES).stream()
                .flatMap(String::lines)
                .forEach(note -> run.timeline().record(Event.Kind.NOTE, note));
        // a restart needs nothing installed on the nodes
        if (!job.spec().keepsRelease()) {
            job.onceAtEveryNode(CommandName.CHECK_NODE);
        }
        run.begin();

        // what an earlier job has left must not pass for the normal state
        run.releaseHolds();
        run.gate().canaries().lock(run.holds().before(run.observer(), job.inspector()));
        run.gate().fingerprint().take();
        saveSecurity(run);
        run.gate().edits().track();
        // a rollback has this step only if no server needs a restart
        if (!job.progress().rollback()) {
            run.protect();
        }
        return run.pass();
    }

    /** Only the summary needs it, to say what the job has closed. */
    private static void saveSecurity(Run run) throws IOException {
        SecurityState before;
        try {
            before = run.observer().security();
        } catch (IOException unknown) {
            return;
        }
        run.job().store().save(Saved.SECURITY, before);
    }

    private static void backUp(Run run)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = run.job();
        Inventory now = run.observer().inventory(first(run));
        job.store().saveExport(now.records(), first(run));
        job.store().save(Saved.FIRST_BASELINE, Baseline.of(List.of(now)));
        if (job.spec().database() == JobSpec.Database.OTHER) {
            job.store().saveConfigs(run.observer().cluster().content(), first(run));
        }
        // Derby stays untouched in the old home, and members never run beside it
        if (job.usesMysql() || run.file().hasMembers()) {
            job.once(CommandName.BACKUP_DATABASE, first(run));
        }
    }

    private static String compare(Run run)
            throws IOException, StepFailedException, InterruptedException {
        run.begin();
        String compared = run.pass() + "; " + changesSinceBackup(run);
        if (!run.file().replacement().isSingleServer()) {
            RaftSnapshots.takeAtEveryServer(run.observer(), run.job());
        }
        Optional<String> migration = run.gate().content(run.step()).describeAiMigration(first(run));
        migration.ifPresent(line -> run.timeline().record(Event.Kind.TO_DO, line));
        return compared;
    }

    private static String changesSinceBackup(Run run)
            throws IOException, StepFailedException, InterruptedException {
        JobStore store = run.job().store();
        Optional<RegistryTable> before = store.export();
        if (before.isEmpty()) {
            return "the backup is in the folder of the job that this one took over, and was not"
                    + " compared";
        }
        Inventory now = run.observer().inventory(first(run));
        List<Difference> changes =
                Agreement.differences(before.get(), now.records(), now.hidesEmptyClusters());
        changes.stream()
                .filter(change -> change.kind() != Difference.Kind.ADDED)
                .forEach(one -> store.log(Agreement.describe(one, "the backup", "the cluster")));
        // the gate of each restart has compared the records, so these changes came in between
        return "since the backup, clients have added %d persistent services or instances, changed %d and removed %d"
                .formatted(
                        count(changes, Difference.Kind.ADDED),
                        count(changes, Difference.Kind.CHANGED),
                        count(changes, Difference.Kind.REMOVED));
    }

    private static long count(List<Difference> changes, Difference.Kind kind) {
        return changes.stream().filter(change -> change.kind() == kind).count();
    }
}

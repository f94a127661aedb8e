package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.gate.ContentGate;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.node.StartupProgress;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Takes a single server's data to the next release and back. Its records are read from the files of
 * the stopped server, and written before the next one starts, so that no client's write can come in
 * between. A reading through the API serves only where the files cannot.
 */
final class SingleServerData {

    private static final Duration READ_LIMIT = Duration.ofSeconds(10);

    private static final String NOT_RETURNED =
            "the records could not return through the files, so persistent writes of the seconds"
                    + " around the restart may be missing. catamaran migrate --from can read the"
                    + " stopped server's data";

    /**
     * The canary is among the server's last writes, so it shows whether the files have returned.
     */
    static final Action WRITE_CANARY =
            Action.whileServing("write-last-canary", SingleServerData::writeCanary)
                    .orWarn(
                            restart ->
                                    "the records that return from the server's files cannot be"
                                            + " verified")
                    .writing(Mark.LAST_WRITE);

    static final Action SAVE_CONTENT =
            Action.unlessStopped("save-content", SingleServerData::saveContent)
                    .writing(Mark.LOST_CONTENT);

    /** The database of a server that has never worked may be the fault. */
    static final Action RETURN_DERBY =
            Action.unlessStarted(
                            CommandName.RETURN_DERBY.key(),
                            restart -> {
                                RunningJob job = restart.job();
                                if ((job.has(Mark.RECORDS_SAVED) || wasUpgraded(job))
                                        && !job.has(Mark.LOST_CONTENT)) {
                                    restart.once(CommandName.RETURN_DERBY);
                                }
                            })
                    .reading(Mark.RECORDS_SAVED, Mark.LOST_CONTENT);

    static final Action RETURN_RECORDS =
            Action.unlessStarted(CommandName.RETURN_RECORDS.key(), SingleServerData::returnRecords);

    /** A target that has never answered over HTTP may still have taken writes over gRPC. */
    static final Action TRY_RETURN_RECORDS =
            RETURN_RECORDS.orWarn(
                    restart -> "any write that the target took during its start stays in its data");

    static final Action VERIFY_RECORDS =
            Action.always("verify-records", SingleServerData::verifyRecords)
                    .reading(Mark.RECORDS_SAVED, Mark.RECORDS_COMPARED, Mark.LAST_WRITE);

    /** The old home may still have the lock of the job that stopped its server. */
    static final Action RELEASE_OLD_JOB =
            Action.always("remove-old-lock", SingleServerData::removeOldLock);

    private SingleServerData() {}

    /** Whether a server that goes back has passed its gate, in this job or an earlier one. */
    static boolean wasUpgraded(RunningJob job) {
        return job.step().kind() == Step.Kind.RETURN
                && (job.progress().done().isEmpty()
                        || job.progress().steps().stream()
                                .anyMatch(one -> one.has(Step.Property.UPGRADES_NACOS)));
    }

    private static void writeCanary(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        String value = "last-write-" + restart.nowMs();
        Observer.Action write = () -> restart.cluster().write(restart.node(), Canary.FIRST, value);
        observer.await(restart.node() + " to store a canary", READ_LIMIT, write.asCheck());
        restart.job().set(Mark.LAST_WRITE, value);
    }

    /**
     * Saves the records of a single server whose start failed after it had opened its ports.
     * Returns false unless it shows all that the old server had, since only then does an undo lose
     * nothing.
     */
    static boolean saveHalfStarted(Observer observer, RunningJob job, Gate gate, String node)
            throws IOException, InterruptedException {
        if (job.has(Mark.UNDO_KEEPS_WRITES)
                || job.step().kind() != Step.Kind.REPLACE
                || !job.mark(Mark.UNDOING).orElse("").contains(StartupProgress.HALF_STARTED)) {
            return job.has(Mark.UNDO_KEEPS_WRITES);
        }
        String target = "Nacos " + job.step().to();
        try {
            Inventory now = observer.inventory(node, READ_LIMIT);
            Baseline lacking = job.store().baseline().without(Baseline.of(List.of(now)));
            if (!lacking.persistent().isEmpty() || gate.content(job.step()).findsLoss(node)) {
                observer.warn(
                        target
                                + " lacks data of the old server, so its writes cannot be told"
                                + " apart");
                return false;
            }
            job.store().saveCarried(now.records(), node);
            job.set(Mark.RECORDS_SAVED);
        } catch (StepFailedException unreadable) {
            observer.warn(target + " cannot be read: " + unreadable.getMessage());
            return false;
        }
        job.set(Mark.UNDO_KEEPS_WRITES);
        return true;
    }

    /** Makes the server's configs readable for the old release, and records them for the gate. */
    private static void saveContent(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        ManagedServer server = restart.facts().leaving();
        String node = restart.node();
        ContentGate content = restart.content();
        if (!observer.poll(node + " to answer", Duration.ZERO, server.answersAt(observer, node))
                .isEmpty()) {
            if (wasUpgraded(restart.job())) {
                observer.warn(
                        "if the old server uses Derby and cannot open that database, put"
                                + " data/derby-data-before-N in its place");
                String skipped =
                        " did not answer, so its content and its records were not compared";
                restart.recordDifferences(List.of(server.title() + skipped));
            }
        } else if (content.findsLoss(node)) {
            String loss =
                    " has lost content. If it uses Derby, that database returns as it was before"
                            + " the upgrade";
            restart.recordDifferences(List.of(server.title() + loss));
            restart.job().set(Mark.LOST_CONTENT);
        } else {
            // the old server must not start on outdated configs; failures are retried later
            content.repairDefaultNamespace(node);
            content.saveLastServed(node);
        }
    }

    private static void returnRecords(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        // the old server may have taken newer writes since
        if (!restart.job().hasBegun(CommandName.START_OLD, restart.node())) {
            restart.once(CommandName.RETURN_RECORDS);
        }
    }

    /** Reads the return back. If it has failed, writes the last reading through the API instead. */
    private static void verifyRecords(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        Observer observer = restart.observer();
        String node = restart.node();
        if (!job.has(Mark.RECORDS_SAVED) || RecordComparison.isDone(restart)) {
            return;
        }
        boolean startsEmpty =
                observer.cluster().node(node).runsRelease(Trait.KEEPS_RECORDS_ONLY_IN_MEMORY);
        Optional<String> lastWrite = job.mark(Mark.LAST_WRITE);
        Observer.Check returned =
                () ->
                        lastWrite.isEmpty()
                                        || observer.cluster()
                                                .read(node, Canary.FIRST)
                                                .equals(lastWrite)
                                ? List.of()
                                : List.of("it lacks the last write before the stop");
        boolean isUntouched =
                restart.facts().is(RestartFacts.Purpose.UNDO) && !job.has(Mark.UNDO_KEEPS_WRITES);
        boolean wereReturned =
                job.hasRun(CommandName.RETURN_RECORDS, node)
                        || job.hasRun(CommandName.RETURN_PACKED, node);
        if (startsEmpty
                || (!isUntouched
                        && (!wereReturned
                                || !observer.poll(
                                                node + " to show the returned records",
                                                READ_LIMIT,
                                                returned)
                                        .isEmpty()))) {
            // a job that has taken over lacks the reading, and can only report the loss
            Optional<RegistryTable> saved = job.store().carried();
            // what a server that starts empty has, its clients have written since
            RegistryTable now =
                    startsEmpty ? RegistryTable.EMPTY : observer.inventory(node).records();
            RegistryTable wanted = saved.orElse(now);
            Observer.Action write =
                    () -> {
                        restart.cluster()
                                .swaps()
                                .write(node, RecordChanges.ofInstances(now, wanted));
                        restart.cluster()
                                .swaps()
                                .write(node, RecordChanges.ofSettings(now, wanted));
                    };
            restart.job().perform(node + " to take the records", write);
            if (saved.isEmpty()
                    || !startsEmpty
                    || !restart.barrier().hasKeptClientsFrom(observer.addresses())) {
                restart.recordDifferences(List.of(NOT_RETURNED));
            }
        }
    }

    private static void removeOldLock(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        String node = restart.node();
        String release = restart.cluster().node(node).version();
        restart.job().update(progress -> progress.with(progress.spec().withFrom(release)));
        Observer.Action remove = () -> restart.cluster().remove(node, Canary.LOCK);
        restart.job().perform("the old lock to be removed", remove);
    }
}

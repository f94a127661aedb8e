package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Agreement;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the persistent services and instances across a stop of all servers. Both readings are
 * taken while the servers refuse writes, so no application can have caused a difference.
 */
final class RecordComparison {

    /** Servers of 1.x exchange changes of health every 5 s. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /**
     * For Nacos 1.3.1 and 1.3.2, whose files lack the records, the reading is also their only copy.
     */
    static final Action SAVE =
            Action.unlessStopped(
                            "save-records",
                            restart -> save(restart, restart.observer().file().times().gate()))
                    .writing(Mark.RECORDS_SAVED, Mark.RECORDS_COMPARED);

    static final Action TRY_SAVE =
            Action.whileServing(SAVE.name(), restart -> save(restart, LIMIT))
                    .orWarn(restart -> "the records cannot be compared after the restart")
                    .writing(Mark.RECORDS_SAVED, Mark.RECORDS_COMPARED);

    static final Action COMPARE =
            Action.always("compare-records", RecordComparison::compare)
                    .reading(Mark.RECORDS_SAVED, Mark.RECORDS_COMPARED)
                    .writing(Mark.RECORDS_COMPARED);

    static final Action TRY_COMPARE = COMPARE.orWarn(restart -> "the records were not compared");

    /** After a kill, an application may have set the health, so the gate asks the operator. */
    static final Action RESTORE_HEALTH =
            Action.always(
                    "restore-health",
                    restart -> {
                        if (restart.resumedAt() != Stage.STARTED
                                || restart.job().has(Mark.REPAIRS)) {
                            restart.gate().edits().restoreHealth();
                        }
                    });

    static final Action TRY_RESTORE_HEALTH =
            RESTORE_HEALTH.orWarn(restart -> "check the health of instances whose checker is NONE");

    /** Nacos stores the results of its first probes one by one, so some arrive after the outage. */
    static final Action UNDO_PROBES =
            Action.always(
                    "undo-late-probes",
                    restart -> {
                        for (String node : restart.observer().addresses()) {
                            restart.gate().edits().undoProbes(node);
                        }
                    });

    private RecordComparison() {}

    private static void save(Restart restart, Duration limit)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        List<String> running = restart.facts().cluster().where(restart.facts().leaving().runs());
        List<String> nodes = running.isEmpty() ? List.of(restart.node()) : running;
        Map<String, Inventory> last = new HashMap<>();
        AtomicReference<Agreement> agreement = new AtomicReference<>(Agreement.UNREAD);
        Observer.Check agreed =
                () -> {
                    SortedMap<String, Inventory> reading =
                            observer.cluster().recordsInOutage(nodes, Optional.empty());
                    last.putAll(reading);
                    return agreement.updateAndGet(so -> so.after(reading, Set.of())).problems();
                };
        observer.await("the last writes to reach every server", limit, agreed);
        Inventory now = Objects.requireNonNull(last.get(nodes.get(0)));
        restart.job().store().saveCarried(now.records(), nodes.get(0));
        restart.gate().edits().saveHealth(now);
        restart.job().clear(Mark.RECORDS_COMPARED);
        restart.job().set(Mark.RECORDS_SAVED);
    }

    private static void compare(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        Observer observer = restart.observer();
        Optional<RegistryTable> before = job.store().carried();
        if (before.isEmpty() || !job.has(Mark.RECORDS_SAVED) || isDone(restart)) {
            return;
        }
        // where clients may have deregistered instances, the gate applies allow-missing
        boolean judgesRemovals = restart.barrier().hasKeptClientsFrom(observer.addresses());
        Predicate<Difference> counts =
                one ->
                        one.kind() == Difference.Kind.CHANGED
                                ? !one.field().equals("healthy")
                                : one.kind() == Difference.Kind.REMOVED && judgesRemovals;
        Observer.Check same = () -> differences(restart, before.get(), counts);
        List<String> differences = observer.poll("the records from before the stop", LIMIT, same);
        if (restart.facts().goesBack()) {
            restart.recordDifferences(differences);
        } else if (!differences.isEmpty() && !restart.gate().accepts(Edits.CHANGED)) {
            throw new StepFailedException(
                    "persistent services or instances have changed during the restart. To go on"
                            + " with them as they are now, add --accept "
                            + Edits.CHANGED,
                    differences);
        }
        job.set(Mark.RECORDS_COMPARED, restart.facts().purpose());
    }

    private static List<String> differences(
            Restart restart, RegistryTable before, Predicate<Difference> counts)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        Observer.Call<Map<String, Inventory>> reading =
                () ->
                        observer.cluster()
                                .recordsInOutage(
                                        observer.addresses(),
                                        Optional.of(before.entries().keySet()));
        List<String> found = new ArrayList<>();
        for (var node : observer.retry("every node's records", reading).entrySet()) {
            Inventory now = node.getValue();
            UnloadedServiceRepair.load(restart, now.records(), before);
            Agreement.differences(before, now.records(), now.hidesEmptyClusters()).stream()
                    .filter(counts)
                    .map(one -> Agreement.describe(one, "the stopped server", node.getKey()))
                    .forEach(found::add);
        }
        return found;
    }

    /** The instances that {@link #COMPARE} has just required of every server. */
    static Set<String> foundEverywhere(Restart restart) throws IOException {
        if (!isDone(restart)
                || restart.gate().accepts(Edits.CHANGED)
                || !restart.barrier().hasKeptClientsFrom(restart.observer().addresses())) {
            return Set.of();
        }
        return restart.job().store().carried().stream()
                .flatMap(table -> table.entries().values().stream())
                .flatMap(entry -> entry.instances().keySet().stream())
                .map(Object::toString)
                .collect(Collectors.toSet());
    }

    /**
     * Whether this restart has compared the records, so that clients may have changed them since.
     */
    static boolean isDone(Restart restart) {
        return restart.job()
                .mark(Mark.RECORDS_COMPARED)
                .equals(Optional.of(restart.facts().purpose().toString()));
    }
}

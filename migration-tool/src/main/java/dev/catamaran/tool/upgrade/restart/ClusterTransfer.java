package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.convert.Conversion;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes a stopped cluster's data to the next release and back. Each server converts its own raft
 * groups, and all get the newest copy of each.
 */
final class ClusterTransfer {

    /** The key by which the operator accepts that a rollback loses the writes that it names. */
    static final String WRITES_LOST = "writes-lost";

    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    static final Action CONVERT = Action.unlessStarted("convert-data", ClusterTransfer::convert);

    static final Action RETURN =
            Action.unlessStarted("return-data", ClusterTransfer::returnData)
                    .reading(Mark.LOST_CONTENT);

    static final Action COMPARE =
            Action.always("compare-everywhere", ClusterTransfer::compare)
                    .reading(Mark.RECORDS_COMPARED);

    static final Action REQUIRE_RETURNABLE =
            Action.unlessStopped("require-returnable", ClusterTransfer::requireReturnable);

    private ClusterTransfer() {}

    private static void convert(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        repeatEverywhere(restart, CommandName.PACK_OLD);
        merge(restart, restart.observer().addresses(), true);
        repeatEverywhere(restart, CommandName.PREPARE_NEW);
    }

    /** Every run begins anew, so that all servers get the same merged archive. */
    private static void repeatEverywhere(Restart restart, CommandName command)
            throws IOException, StepFailedException, InterruptedException {
        for (String node : restart.observer().addresses()) {
            restart.job().forget(List.of(command), node);
        }
        restart.job().onceAtAllNodesTogether(command);
    }

    private static void merge(Restart restart, List<String> nodes, boolean withConfigs)
            throws IOException {
        Set<String> instances = restart.job().store().mergePacked(nodes, withConfigs);
        restart.job().store().save(Saved.CONVERTED, instances.toArray(String[]::new));
    }

    private static void returnData(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        if (AllServers.hasBegun(job, restart.observer(), CommandName.PUT_BACK)) {
            return;
        }
        List<String> packed = packReadable(restart);
        if (packed.isEmpty()) {
            return;
        }
        merge(restart, packed, !job.has(Mark.LOST_CONTENT));
        if (mayReturnTo1x(restart)) {
            // no server may have answered before the stop, or a client has written since
            Optional<String> loss = lossIn1x(job.store().mergedRecords());
            if (loss.isPresent()) {
                requireConsent(restart, loss.get());
            }
        }
        repeatEverywhere(restart, CommandName.RETURN_PACKED);
    }

    /**
     * Returns the servers whose data could be packed. A rollback must not depend on a broken
     * server, so it needs consent only if the others may lack an acknowledged write.
     */
    private static List<String> packReadable(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        List<String> nodes = restart.observer().addresses();
        try {
            repeatEverywhere(restart, CommandName.PACK_NEW);
            return nodes;
        } catch (StepFailedException failed) {
            List<String> packed =
                    nodes.stream().filter(node -> job.hasRun(CommandName.PACK_NEW, node)).toList();
            if (packed.size() * 2 >= nodes.size()) {
                restart.warn("the other servers' data is used: " + failed.getMessage());
            } else if (!packed.isEmpty()) {
                requireConsent(
                        restart,
                        "any write that has not reached %s, because %s"
                                .formatted(String.join(" or ", packed), failed.getMessage()));
            } else if (AllServers.hasBegun(job, restart.observer(), CommandName.RETURN_PACKED)) {
                // once one server has the new data, all need it
                throw failed;
            } else {
                requireConsent(
                        restart, "every write since the upgrade, because " + failed.getMessage());
            }
            return packed;
        }
    }

    /** The servers must show what the stopped ones held. The history explains a client's change. */
    private static void compare(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        Set<String> seen = RecordComparison.foundEverywhere(restart);
        List<String> converted =
                restart.job().store().read(Saved.CONVERTED).stream()
                        .flatMap(Stream::of)
                        .filter(
                                key ->
                                        !key.contains("##" + Canary.GROUP + "@@")
                                                && !seen.contains(key))
                        .toList();
        Observer.Check listed =
                () -> {
                    List<String> problems = new ArrayList<>();
                    Set<ServiceKey> services =
                            converted.stream()
                                    .map(Inventory::serviceOf)
                                    .collect(Collectors.toSet());
                    for (var node :
                            observer.cluster()
                                    .recordsInOutage(observer.addresses(), Optional.of(services))
                                    .entrySet()) {
                        Set<String> missing = new TreeSet<>(converted);
                        missing.removeAll(node.getValue().persistent());
                        if (!missing.isEmpty()) {
                            problems.add(node.getKey() + " lacks " + Baseline.some(missing));
                        }
                    }
                    return problems;
                };
        // where clients may have deregistered instances, the gate applies allow-missing
        if (!restart.job().has(Mark.REACHABLE) && !converted.isEmpty()) {
            observer.await("every server to list the persistent instances", READ_LIMIT, listed);
        }
        if (!restart.job().usesExternalDatabase()) {
            for (String node : observer.addresses()) {
                restart.content().requireKept(node);
            }
        } else if (Trait.NACOS_3.test(restart.step().to())) {
            // Nacos 2.x reads the same rows as before, so its gate compares them after the outage
            restart.content().requireKept(restart.node());
        }
    }

    /** Asks while the servers still run. {@link #RETURN} asks again, about the data itself. */
    private static void requireReturnable(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        List<String> answering = restart.facts().cluster().where(restart.facts().leaving().runs());
        if (answering.contains(restart.node())
                && !restart.job().usesMysql()
                && restart.content().findsLoss(restart.node())) {
            requireConsent(
                    restart,
                    "the configs and users that were written to Derby since the upgrade, because"
                            + " that database lacks earlier content");
        }
        if (!restart.gate().accepts(WRITES_LOST) && mayReturnTo1x(restart)) {
            Optional<String> loss =
                    recordsAtAny(restart, answering).flatMap(ClusterTransfer::lossIn1x);
            if (loss.isPresent()) {
                requireConsent(restart, loss.get());
            }
        }
    }

    private static Optional<RegistryTable> recordsAtAny(Restart restart, List<String> nodes)
            throws InterruptedException {
        for (String node : nodes) {
            try {
                return Optional.of(restart.observer().inventory(node, READ_LIMIT).records());
            } catch (StepFailedException unreadable) {
                restart.warn(String.valueOf(unreadable.getMessage()));
            }
        }
        return Optional.empty();
    }

    /** A release that cannot be read may be 1.x. */
    private static boolean mayReturnTo1x(Restart restart) throws IOException, InterruptedException {
        String release =
                restart.job()
                        .inspector()
                        .savedRelease(restart.node(), restart.step().to())
                        .orElse("");
        return !Trait.SERVES_GRPC.test(release);
    }

    private static Optional<String> lossIn1x(RegistryTable records) {
        return records.entries().values().stream()
                .flatMap(entry -> Conversion.toV2(entry).value().stream())
                .map(Conversion::toV1)
                .flatMap(converted -> converted.losses().blocking().stream())
                .map(loss -> loss.key() + ": " + loss.what())
                .reduce((all, next) -> all + "; " + next)
                .map("what Nacos 1.x cannot hold: "::concat);
    }

    private static void requireConsent(Restart restart, String loss)
            throws IOException, StepFailedException {
        if (!restart.gate().accepts(WRITES_LOST)) {
            throw new StepFailedException(
                    "the rollback would lose %s\nTo roll back nevertheless, add --accept %s"
                            .formatted(loss, WRITES_LOST));
        }
        restart.recordDifferences(List.of("lost: " + loss));
    }
}

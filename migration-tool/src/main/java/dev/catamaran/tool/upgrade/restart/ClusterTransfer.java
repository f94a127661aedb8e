package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.convert.Conversion;
import dev.catamaran.tool.upgrade.Canary;
import dev.catamaran.tool.upgrade.Mark;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.RunningJob;
import dev.catamaran.tool.upgrade.Saved;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Baseline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Takes a stopped cluster's data to the next release and back. Each server converts its own raft
 * groups, and all get the newest copy of each.
 */
final class ClusterTransfer {

    /** The key by which the operator accepts that a rollback loses the writes that it names. */
    static final String WRITES_LOST = "writes-lost";

    private static final Duration READ_LIMIT = Duration.ofSeconds(30);

    static final Action CONVERT =
            Action.unlessStarted(
                    "convert-data",
                    restart ->
                            transfer(restart, CommandName.PACK_OLD, CommandName.PREPARE_NEW, true));

    static final Action RETURN =
            Action.unlessStarted("return-data", ClusterTransfer::returnData)
                    .reading(Mark.LOST_CONTENT);

    static final Action COMPARE = Action.always("compare-everywhere", ClusterTransfer::compare);

    static final Action REQUIRE_RETURNABLE =
            Action.unlessStopped("require-returnable", ClusterTransfer::requireReturnable);

    private ClusterTransfer() {}

    /** Begins anew in every run, so that all servers get the same merged archive. */
    private static void transfer(
            Restart restart, CommandName pack, CommandName unpack, boolean withConfigs)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        List<String> nodes = restart.observer().addresses();
        for (String node : nodes) {
            job.forget(List.of(pack, unpack), node);
        }
        try {
            job.onceAtAllNodesTogether(pack);
        } catch (StepFailedException failed) {
            // a rollback must not depend on a broken server, if the others include one of every
            // majority
            long packed = nodes.stream().filter(node -> job.hasRun(pack, node)).count();
            if (pack == CommandName.PACK_OLD || packed * 2 < nodes.size()) {
                throw failed;
            }
            restart.warn("the other servers' data is used: " + failed.getMessage());
        }
        Set<String> instances =
                job.store()
                        .mergePacked(
                                nodes.stream().filter(node -> job.hasRun(pack, node)).toList(),
                                withConfigs);
        job.store().save(Saved.CONVERTED, instances.toArray(String[]::new));
        job.onceAtAllNodesTogether(unpack);
    }

    private static void returnData(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        if (AllServers.hasBegun(job, restart.observer(), CommandName.PUT_BACK)) {
            return;
        }
        try {
            transfer(
                    restart,
                    CommandName.PACK_NEW,
                    CommandName.RETURN_PACKED,
                    !job.has(Mark.LOST_CONTENT));
        } catch (StepFailedException failed) {
            // once one server has the new data, all need it
            if (AllServers.hasBegun(job, restart.observer(), CommandName.RETURN_PACKED)) {
                throw failed;
            }
            requireConsent(
                    restart, "every write since the upgrade, because " + failed.getMessage());
        }
    }

    /** The servers must show what the stopped ones held. The history explains a client's change. */
    private static void compare(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        List<String> converted =
                restart.job().store().read(Saved.CONVERTED).stream()
                        .flatMap(Stream::of)
                        .filter(key -> !key.contains("##" + Canary.GROUP + "@@"))
                        .toList();
        Observer.Check listed =
                () -> {
                    List<String> problems = new ArrayList<>();
                    for (String node : observer.addresses()) {
                        Set<String> missing = new TreeSet<>(converted);
                        missing.removeAll(observer.cluster().inventory(node).persistent());
                        if (!missing.isEmpty()) {
                            problems.add(node + " lacks " + Baseline.some(missing));
                        }
                    }
                    return problems;
                };
        // where clients may have deregistered instances, the gate applies allow-missing
        if (!restart.job().has(Mark.REACHABLE)) {
            observer.await("every server to list the persistent instances", READ_LIMIT, listed);
        }
        for (String node : observer.addresses()) {
            restart.gate().content(restart.step()).requireKept(node);
        }
    }

    private static void requireReturnable(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        String node = restart.node();
        if (!restart.facts().leaving().runs().test(restart.facts().cluster().node(node))) {
            return;
        }
        if (!restart.job().usesMysql() && restart.gate().content(restart.step()).findsLoss(node)) {
            requireConsent(
                    restart,
                    "the configs and users that were written to Derby since the upgrade, because"
                            + " that database lacks earlier content");
        }
        if (restart.job().inspector().savedRelease(node).orElse("").startsWith("1.")) {
            List<String> unfit =
                    restart
                            .observer()
                            .inventory(node, READ_LIMIT)
                            .records()
                            .entries()
                            .values()
                            .stream()
                            .flatMap(entry -> Conversion.toV2(entry).value().stream())
                            .map(Conversion::toV1)
                            .flatMap(converted -> converted.losses().blocking().stream())
                            .map(loss -> loss.key() + ": " + loss.what())
                            .toList();
            if (!unfit.isEmpty()) {
                requireConsent(restart, "what Nacos 1.x cannot hold: " + String.join("; ", unfit));
            }
        }
    }

    private static void requireConsent(Restart restart, String loss)
            throws IOException, StepFailedException {
        if (!restart.gate().accepts(WRITES_LOST)) {
            throw new StepFailedException(
                    "the rollback would lose %s\nTo roll back nevertheless, add --accept %s"
                            .formatted(loss, WRITES_LOST));
        }
        restart.gate()
                .content(restart.step())
                .recordDifferences(restart.node(), List.of("lost: " + loss));
    }
}

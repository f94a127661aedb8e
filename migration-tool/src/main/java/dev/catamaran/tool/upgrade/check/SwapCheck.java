package dev.catamaran.tool.upgrade.check;

import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.tool.migrate.Holdable;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.DefaultNamespace;
import dev.catamaran.tool.upgrade.restart.DoubleWrite;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether the target can directly take over what the servers hold.
 *
 * @param limit how long a difference may take to pass
 */
record SwapCheck(Observer observer, Duration limit, Set<String> accepted) {

    /**
     * Reads the servers' data.
     *
     * @param inventory what the first node shows; empty unless the cluster is healthy
     * @param known what the other checks have found
     */
    CheckResult run(ClusterState cluster, Optional<Inventory> inventory, CheckResult known)
            throws StepFailedException, InterruptedException {
        List<Finding> findings = new ArrayList<>();
        if (inventory.isEmpty() || known.releases().isEmpty()) {
            return CheckResult.of(findings);
        }

        List<CheckResult> read = new ArrayList<>(List.of(CheckResult.NOTHING));
        Observer.Check reading =
                () -> {
                    read.set(0, data(cluster, inventory.get(), known));
                    return List.of();
                };
        for (String failure : observer.poll("the servers' data", limit, reading)) {
            String remedy =
                    "give the driver an administrator's credentials, and run the check again";
            findings.add(new Finding("", "cluster-unreadable", failure, remedy));
        }
        return CheckResult.of(findings).and(read.get(0));
    }

    /** Whether the target can take over what the servers hold. */
    private CheckResult data(ClusterState cluster, Inventory inventory, CheckResult known)
            throws IOException, StepFailedException, InterruptedException {
        String target = known.target();
        List<Finding> findings = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        boolean on1x =
                cluster.nodes().get(0).runs(Software.NACOS_1)
                        || (!observer.file().replacement().isSingleServer() && stores(findings));
        if (on1x) {
            unfit(inventory).ifPresent(findings::add);
        }
        if (Trait.NACOS_3.test(target) && cluster.running(Software.NACOS_3).isEmpty()) {
            DefaultNamespace.conflict(observer, known.extensions().database().isEmpty())
                    .ifPresent(findings::add);
            notes.add(
                    CheckResult.CALLERS
                            + "The console moves to its own port, 8080 unless nacos.console.port is"
                            + " set. Its users need that port in your firewall.");
            known.extensions()
                    .database()
                    .ifPresent(
                            database ->
                                    notes.add(
                                            CheckResult.CALLERS
                                                    + "Nacos 3.x copies the configs of the default namespace to the ID public. The driver runs no SQL on %s, so their earlier history and their tags stay in the database, but the console does not show them."
                                                            .formatted(database)));
        }
        if (Trait.IMPORTS_ONLY_NEW_EXPORTS.test(target)
                && !cluster.nodes().get(0).runsRelease(Trait.IMPORTS_ONLY_NEW_EXPORTS)) {
            notes.add(
                    CheckResult.CALLERS
                            + "Nacos %s imports only config exports that have a .metadata.yml. To keep a zip of the older format usable, import it into a spare namespace now, and export that with exportV2=true."
                                    .formatted(target));
        }
        if (Trait.SKIPS_UNSAFE_HTTP_CHECKS.test(target)) {
            Set<String> probed =
                    inventory.records().entries().values().stream()
                            .filter(SwapCheck::hasUnusualHttpCheck)
                            .map(entry -> entry.key().text())
                            .collect(Collectors.toSet());
            if (!probed.isEmpty()) {
                notes.add(
                        CheckResult.CALLERS
                                + "Nacos %s skips HTTP health checks whose path or headers it does not allow, and the health then never changes. Give these services a plain path and plain headers: %s."
                                        .formatted(target, Baseline.some(probed)));
            }
        }
        List<String> oddHosts =
                inventory
                        .instances()
                        .filter(
                                one ->
                                        !one.ephemeral()
                                                && !one.key()
                                                        .ip()
                                                        .matches(
                                                                "[\\w.-]+|\\[?\\p{XDigit}*:[\\p{XDigit}.]*:[\\p{XDigit}:.]*]?"))
                        .map(one -> one.key().toString())
                        .toList();
        if (!oddHosts.isEmpty() && Trait.CHECKS_ONLY_PLAIN_HOSTS.test(target)) {
            notes.add(
                    CheckResult.CALLERS
                            + "Nacos %s fails the health check of an instance whose address is more than a host name or an IP address: %s."
                                    .formatted(target, Baseline.some(oddHosts)));
        }
        return new CheckResult(findings, notes);
    }

    /** Returns whether the cluster serves from its 1.x store. */
    private boolean stores(List<Finding> findings)
            throws IOException, StepFailedException, InterruptedException {
        DoubleWrite doubleWrite = new DoubleWrite(observer);
        Map<String, Stores> stores = doubleWrite.stores();
        List<String> on1x = DoubleWrite.servingFrom1x(stores);
        if (stores.values().stream().allMatch(Stores::isClosed)) {
            return false;
        }
        if (on1x.size() == observer.file().nodes().size()) {
            String evidence =
                    "the cluster still serves from its 1.x store, which Nacos 2.2 no longer"
                            + " reads";
            String remedy =
                    ("Nacos moves to its 2.x store by itself once both count the same services and"
                         + " instances, and can leave settings behind, so run catamaran export"
                         + " first. Repair the services that catamaran doctor --members %s names,"
                         + " and run the check again. Do not turn the double write off: that drops"
                         + " the 1.x store")
                            .formatted(on1x.get(0));
            findings.add(new Finding("", "serves-from-1x", evidence, remedy));
        } else if (!on1x.isEmpty()) {
            String evidence =
                    "only %s serve from the 1.x store, so the servers answer differently"
                            .formatted(on1x);
            String remedy = "repair that as catamaran explain advises";
            findings.add(new Finding("", "stores-split", evidence, remedy));
        } else if (!accepted.contains(DoubleWrite.STORES_DIFFER)) {
            Observer.Check equal = doubleWrite.nothingOnlyIn1x(stores.keySet().iterator().next());
            String remedy =
                    "write again those that you need; to leave the others, add --accept"
                            + " "
                            + DoubleWrite.STORES_DIFFER;
            for (String problem : observer.poll("equal stores", limit, equal)) {
                findings.add(new Finding("", DoubleWrite.STORES_DIFFER, problem, remedy));
            }
        }
        return !on1x.isEmpty();
    }

    /** The records of a 1.x store for which the 2.x store has no place. */
    private static Optional<Finding> unfit(Inventory inventory) {
        Set<String> unfit = new TreeSet<>(Holdable.leftBehind(inventory.records()));
        TreeSet<String> ephemeral = new TreeSet<>(inventory.ephemeral());
        for (ServiceEntry entry : inventory.records().entries().values()) {
            String prefix = entry.key().text() + "/";
            if (!entry.instances().isEmpty()
                    && !ephemeral.subSet(prefix, prefix + "\uffff").isEmpty()) {
                unfit.add(
                        entry.key()
                                + ": it has persistent and ephemeral instances, and a 2.x service"
                                + " has one kind");
            }
        }
        String evidence =
                "Nacos 2.x cannot hold %d records: %s"
                        .formatted(unfit.size(), Baseline.some(unfit));
        String remedy = "change or remove them at the running server";
        return new Finding("", "records-unfit", evidence, remedy).when(!unfit.isEmpty());
    }

    private static boolean hasUnusualHttpCheck(ServiceEntry entry) {
        return entry.clusters().values().stream()
                .anyMatch(
                        one -> one.checker() instanceof HealthChecker.Http http && !isPlain(http));
    }

    /** Whether a check has a path without a host or fragment, and only ordinary headers. */
    static boolean isPlain(HealthChecker.Http check) {
        String header = "(?!(?i:content-length|transfer-encoding):)[\\w-]+:[^|\\p{Cntrl}]*";
        return check.path().matches("(?!//)(/|[\\w.-]*(/|$))([\\w./?&=:,;+~*-]|%\\p{XDigit}{2})*")
                && Stream.of(check.headers().split("\\|", -1))
                        .allMatch(one -> one.isEmpty() || one.matches(header));
    }
}

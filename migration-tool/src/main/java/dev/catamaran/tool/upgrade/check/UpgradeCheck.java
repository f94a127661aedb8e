package dev.catamaran.tool.upgrade.check;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.release.Advisory;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.ReleaseDifferences;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.impact.AdminLoginImpact;
import dev.catamaran.tool.upgrade.impact.ImpactCheck;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.TargetNeeds;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.restart.CatchUp;
import dev.catamaran.tool.upgrade.route.Route;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds everything that can be known before the first change, and changes no server. */
public record UpgradeCheck(
        Observer observer, PlatformInspector inspector, UpgradeCheck.OfStrategy strategy) {

    /** The part of the check that differs between the strategies. */
    public interface OfStrategy {

        /** Why the strategy does not fit these servers; waiting changes none of that. */
        List<Finding> obstacles(ClusterState cluster, UpgradeFile file);
    }

    /** Long enough for a write in flight or an election, short enough for a mistyped address. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /**
     * Checks the cluster and the nodes.
     *
     * @param accepted the settings whose loss the operator accepts
     */
    public CheckResult run(Set<String> accepted) throws StepFailedException, InterruptedException {
        Duration limit = Collections.min(List.of(LIMIT, observer.file().times().gate()));
        // without a login, every other finding would only be a symptom
        Optional<String> refusal = observer.cluster().logins().refusal(observer.addresses().get(0));
        if (refusal.isPresent()) {
            String remedy =
                    "set CATAMARAN_FROM_USER and CATAMARAN_FROM_PASSWORD to an administrator's name"
                            + " and password";
            return CheckResult.of(new Finding("", "login", refusal.get(), remedy));
        }
        List<Finding> findings = new ArrayList<>();
        List<ClusterState> states = new ArrayList<>();
        Observer.Check health =
                () -> {
                    states.add(0, observer.state());
                    return states.get(0).unready(Step.ANY);
                };
        for (String problem : observer.poll("a healthy cluster", limit, health)) {
            String remedy = "correct the file, or repair what catamaran doctor reports";
            findings.add(new Finding("", "cluster-unhealthy", problem, remedy));
        }
        ClusterState cluster = states.get(0);
        boolean healthy = findings.isEmpty();
        // Nacos takes seconds to name the listeners of configs
        Parallel.Reading<List<Client>> clients =
                observer.ticker()
                        .begin(
                                () ->
                                        healthy
                                                ? observer.cluster().clients(observer.addresses())
                                                : List.of());
        Map<String, Inventory> reading = new HashMap<>();
        List<String> differences = healthy ? differences(limit, reading) : List.of();
        Optional<Inventory> inventory =
                Optional.ofNullable(reading.get(observer.file().addresses().get(0)));
        if (!differences.isEmpty()) {
            boolean readable = inventory.isPresent();
            String check = readable ? "records-differ" : "cluster-unreadable";
            String remedy =
                    !readable
                            ? "give the driver an administrator's credentials"
                            : "compare the nodes with catamaran verify, and register what"
                                    + " is missing again; where a node lacks a whole service,"
                                    + " save that service again";
            findings.add(new Finding("", check, differences.get(0), remedy));
        }
        boolean staged = observer.file().hasMembers();
        List<Finding> misfits = strategy.obstacles(cluster, observer.file());
        findings.addAll(misfits);
        int instances =
                inventory
                        .map(all -> all.ephemeral().size() + all.records().instanceCount())
                        .orElse(0);
        List<String> notes = inventory.map(UpgradeCheck::parameterCheckNote).orElse(List.of());
        StoreCheck store = new StoreCheck(observer, accepted);
        boolean hasContent = healthy && inventory.isPresent() && observer.file().hasConfigs();
        if (hasContent) {
            store.begin();
        }
        CheckResult result =
                new CheckResult(findings, notes)
                        .and(nameEmptyServices(nodes(cluster, instances, store), inventory));
        if (hasContent) {
            result = result.and(store.end(result.stores()));
        }

        if (cluster.nodes().stream().anyMatch(node -> node.problems().isEmpty())) {
            result = result.withNotes(Holds.OF_DRIVER.describe(observer, inspector));
        }
        List<Finding> unprotected = missingFilters(observer.file(), inspector, accepted);
        if (!unprotected.isEmpty()) {
            result = result.and(CheckResult.of(unprotected));
        } else if (!observer.file().replacement().hasOutage() || observer.file().packetFilter()) {
            result = result.withNotes(forCallers(inspector.traffic().describe()));
        }
        if (healthy && !observer.file().replacement().hasOutage() && !result.releases().isEmpty()) {
            SettingsControl control = inspector.settingsControl();
            List<String> obstacles =
                    TemporarySettings.describeObstacles(control, cluster, result.target());
            result = result.withNotes(forCallers(obstacles));
        }
        AccessLog accessLog = healthy ? accessLog() : AccessLog.NONE;
        Optional<List<Client>> listed = Optional.empty();
        if (healthy) {
            try {
                Set<String> providers =
                        inventory.stream()
                                .flatMap(Inventory::instances)
                                .map(instance -> instance.key().ip())
                                .collect(Collectors.toSet());
                listed = Optional.of(accessLog.identify(clients.get(), providers));
                result =
                        result.and(describe(listed.get()))
                                .withNotes(unfiltered(listed.get(), accessLog));
            } catch (IOException e) {
                String note = "the clients, which cannot be listed: " + e.getMessage();
                result = result.withNotes(List.of(CheckResult.NOT_COMPARED + note));
            }
        }
        result = result.withNotes(accessLog.notes());
        // a staged upgrade has judged its source, and its platform the target
        boolean judgesFirstJob = !staged && misfits.isEmpty();
        result = result.and(route(cluster, result, judgesFirstJob, accepted));
        List<String> targets =
                new ArrayList<>(staged ? List.of(ReleaseDifferences.MEMBER) : List.of());
        targets.addAll(result.releases());
        if (healthy) {
            result =
                    result.and(security(cluster, targets, accepted))
                            .withNotes(healthNote(inventory, result.releases()));
            TargetCheck needs = readTargets(cluster, result, accepted);
            result =
                    result.and(
                            needs.run(
                                    listed, accessLog, observer.file().replacement().hasOutage()));
            List<TargetNeeds> judged = needs.judged();
            targets.subList(
                            targets.size()
                                    - (judged.isEmpty()
                                            ? 0
                                            : result.releases().size() - judged.size()),
                            targets.size())
                    .clear();
            boolean hasAdapter = !judged.isEmpty() && judged.get(judged.size() - 1).hasAdapter();
            if (judged.stream().anyMatch(one -> Trait.LACKS_ADAPTER.test(one.to()))) {
                List<LoggedCall> past =
                        accessLog.ofUpdatedSdks(
                                listed.orElse(List.of()),
                                observer.addresses(),
                                Instant.ofEpochMilli(observer.ticker().nowMs()));
                accessLog = accessLog.without(past);
                result = result.withNotes(updatedSdksNote(past));
            }
            result =
                    result.and(
                            new AdminLoginCheck(observer, accepted)
                                    .run(
                                            cluster,
                                            result.releases(),
                                            accessLog,
                                            hasAdapter
                                                    || result.releases().stream()
                                                            .noneMatch(Trait.LACKS_V1_API::test)));
            ImpactCheck impact =
                    new ImpactCheck(
                            observer.cluster().usage(),
                            cluster,
                            accepted,
                            result.extensions().hasAdapter(),
                            hasAdapter);
            result =
                    result.and(
                            impact.run(
                                    targets,
                                    store.items(),
                                    result.clients(),
                                    inventory,
                                    accessLog));
        }
        if (staged) {
            return result;
        }
        SwapCheck swap = new SwapCheck(observer, limit, accepted);
        return result.and(swap.run(cluster, inventory.filter(read -> healthy), result));
    }

    /**
     * A cluster's servers are restarted without a packet filter only if the operator has said so.
     */
    public static List<Finding> missingFilters(
            UpgradeFile file, PlatformInspector platform, Set<String> accepted)
            throws InterruptedException {
        return file.replacement().hasOutage()
                        || !file.packetFilter()
                        || accepted.contains(TrafficControl.NO_FILTER)
                ? List.of()
                : platform.traffic().obstacles();
    }

    private CheckResult nodes(ClusterState cluster, int instances, StoreCheck store)
            throws InterruptedException {
        try {
            return inspector.check(cluster, instances, store.dispensable());
        } catch (IOException e) {
            String check = observer.file().hosts().isPresent() ? "node-unusable" : "kubernetes";
            String remedy = "repair that, or run catamaran upgrade init again";
            return CheckResult.of(Finding.of("", check, e, remedy));
        }
    }

    /** The servers' settings do not tell which services would be removed. */
    private static CheckResult nameEmptyServices(CheckResult nodes, Optional<Inventory> inventory) {
        List<String> empty = inventory.map(Inventory::emptyServices).orElse(List.of());
        String names =
                empty.isEmpty() ? ". There is none now" : ", such as " + Baseline.some(empty);
        return nodes.withEvidence(
                evidence ->
                        evidence.endsWith(SettingsReport.REMOVES_EMPTY_SERVICES)
                                ? evidence + names
                                : evidence);
    }

    private AccessLog accessLog() throws InterruptedException {
        return AccessLog.read(
                observer.file().addresses(),
                inspector::accessLog,
                observer.ticker()::nowMs,
                observer.log());
    }

    private static List<String> updatedSdksNote(List<LoggedCall> past) {
        String note =
                "These SDKs of 1.x count as updated, because only gRPC clients are now connected"
                        + " from their addresses: %s.";
        return past.isEmpty()
                ? List.of()
                : List.of(CheckResult.CALLERS + note.formatted(LoggedCall.describeCallers(past)));
    }

    private static List<String> forCallers(List<String> notes) {
        return notes.stream()
                .map(
                        note ->
                                note.startsWith(TrafficControl.ROUTINE)
                                        ? note
                                        : CheckResult.CALLERS + note)
                .toList();
    }

    /**
     * A server of 2.x can show old weights from its last start on, although it stores the right
     * ones.
     */
    private List<String> differences(Duration limit, Map<String, Inventory> last)
            throws StepFailedException, InterruptedException {
        Observer.Check agreement =
                observer.agreement(
                        Baseline.EMPTY,
                        reading -> {
                            last.putAll(reading);
                            return List.of();
                        });
        List<String> found = observer.poll("equal records", limit, agreement);
        if (found.isEmpty() || !observer.file().replacement().mixesReleases()) {
            return found;
        }
        observer.log().accept("  the servers differ; having them refresh their cached lists");
        observer.file().addresses().forEach(node -> CatchUp.refreshLists(observer, node));
        return observer.poll("equal records", limit, agreement);
    }

    /** Refuses a target that would have a critical hole in the configuration that runs now. */
    private CheckResult security(ClusterState cluster, List<String> targets, Set<String> accepted) {
        SecurityState now;
        try {
            now = observer.security();
        } catch (IOException e) {
            String note =
                    "the target's known holes were not checked, because the servers cannot be"
                            + " asked: ";
            return CheckResult.ofNotes(List.of(SecurityNotes.PREFIX + note + e.getMessage()));
        }
        List<Finding> findings = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        boolean getsNewPassword =
                !accepted.contains(AdminLoginImpact.KEEPS_PASSWORD)
                        && targets.stream()
                                .filter(Trait.NACOS_3::test)
                                .anyMatch(
                                        target ->
                                                new AdminLoginCheck(observer, accepted)
                                                        .applies(cluster, target, now));
        if (now.has(Exposure.DEFAULT_PASSWORD) && !getsNewPassword) {
            notes.add(
                    SecurityNotes.PREFIX
                            + "the user nacos has the default password. Change it in the console,"
                            + " and in the applications that use it.");
        }
        Optional<MemberVersion> last =
                targets.stream().reduce((earlier, later) -> later).flatMap(MemberVersion::parse);
        List<Advisory> advisories = last.map(now::advisoriesOf).orElse(List.of());
        List<String> lesser =
                advisories.stream().filter(one -> !one.isCritical()).map(Advisory::title).toList();
        if (!lesser.isEmpty()) {
            notes.add(
                    SecurityNotes.PREFIX
                            + "Nacos %s has known holes that are not critical: %s. See docs/reference/advisories.md."
                                    .formatted(last.orElseThrow(), String.join("; ", lesser)));
        }
        for (Advisory advisory : advisories.stream().filter(Advisory::isCritical).toList()) {
            String evidence =
                    "Nacos %s would have %s in this configuration; see %s"
                            .formatted(last.orElseThrow(), advisory.title(), advisory.source());
            boolean isAccepted =
                    accepted.contains(advisory.id())
                            || (advisory.condition() == Advisory.Condition.NO_AUTHENTICATION
                                    && accepted.contains(Nacos3Settings.OPEN_ADMIN_API));
            if (!isAccepted) {
                findings.add(
                        new Finding(
                                "",
                                "critical-hole",
                                evidence,
                                "%s. Or add --accept %s"
                                        .formatted(
                                                advisory.remedy(last.orElseThrow()),
                                                advisory.id())));
            } else {
                notes.add(SecurityNotes.PREFIX + evidence);
            }
        }
        return new CheckResult(findings, notes);
    }

    private static CheckResult describe(List<Client> clients) {
        List<String> notes = Client.describe(clients).stream().map("Clients: "::concat).toList();
        return new CheckResult(List.of(), notes, clients, List.of(), false, Map.of());
    }

    /** The packet filter must admit a server's peers, and knows them only by their addresses. */
    private List<String> unfiltered(List<Client> clients, AccessLog log)
            throws InterruptedException {
        List<Client> local =
                clients.stream()
                        .filter(client -> !client.grpc() && client.runsBeside(observer.addresses()))
                        .filter(log::confirmsAddressOf)
                        .toList();
        String note =
                "Clients on a server's own machine pass its packet filter, and can get incomplete"
                        + " lists in the server's first seconds: %s.";
        return local.isEmpty()
                        || !observer.file().packetFilter()
                        || !inspector.traffic().obstacles().isEmpty()
                ? List.of()
                : List.of(
                        CheckResult.CALLERS
                                + note.formatted(String.join("; ", Client.describe(local))));
    }

    private TargetCheck readTargets(ClusterState cluster, CheckResult known, Set<String> accepted)
            throws InterruptedException {
        Optional<MemberVersion> from = cluster.oldestRelease();
        TargetCheck check =
                new TargetCheck(
                        inspector,
                        known,
                        from.orElse(NacosReleases.ALL.get(0)),
                        observer.addresses().size() > 1,
                        accepted);
        List<TargetPlugins> targets = observer.file().targets();
        for (int i = 0; from.isPresent() && i < known.releases().size(); i++) {
            String release = known.releases().get(i);
            check.add(
                    release,
                    targets.get(i),
                    i == 0 ? "plugins" : "the plugins of " + release + " under then");
        }
        return check;
    }

    /** The driver repairs this after its own restarts, but cannot after the operator's. */
    private static List<String> healthNote(Optional<Inventory> inventory, List<String> releases) {
        Set<String> unchecked = Edits.of(inventory.stream().toList()).health().keySet();
        String note =
                "A later start of Nacos %s can mark persistent instances without a health checker"
                    + " as unhealthy for good: %s. Register them again after such a start. Nacos"
                    + " 3.3 does not do this.";
        return releases.stream()
                .reduce((earlier, later) -> later)
                .filter(last -> Trait.PROBES_UNCHECKED_INSTANCES.test(last) && !unchecked.isEmpty())
                .map(last -> CheckResult.CALLERS + note.formatted(last, Baseline.some(unchecked)))
                .stream()
                .toList();
    }

    private static List<String> parameterCheckNote(Inventory inventory) {
        Set<String> over = inventory.overLimits();
        return over.isEmpty()
                ? List.of()
                : List.of(
                        ("The parameter check of Nacos 2.3 would refuse %d instances (%s), so it"
                                        + " stays off: nacos.core.param.check.enabled=false.")
                                .formatted(over.size(), Baseline.some(over)));
    }

    /** Judges each job of the route by its releases, and returns those of the later jobs. */
    private CheckResult route(
            ClusterState cluster, CheckResult first, boolean judgesFirstJob, Set<String> accepted)
            throws InterruptedException {
        if (first.releases().isEmpty()) {
            // other findings say why
            return CheckResult.NOTHING;
        }
        List<String> later = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        try {
            for (TargetPlugins target : observer.file().then()) {
                later.add(inspector.releaseIn(target.release()));
            }
        } catch (IOException e) {
            String check = observer.file().hosts().isPresent() ? "nacos2-archive" : "image";
            findings.add(Finding.of("", check, e, "supply it, or correct then in the file"));
        }

        Strategy own = observer.file().strategy();
        MemberVersion target = NacosReleases.version(first.target());
        List<UpgradePolicy.Run> runs = new ArrayList<>();
        cluster.oldestRelease()
                .filter(any -> judgesFirstJob)
                .ifPresent(from -> runs.add(new UpgradePolicy.Run(own, from, target)));
        MemberVersion before = target;
        for (String release : later) {
            runs.add(new UpgradePolicy.Run(own.next(), before, NacosReleases.version(release)));
            before = NacosReleases.version(release);
        }
        runs.forEach(run -> Route.obstacle(run, accepted).ifPresent(findings::add));
        List<String> notes =
                later.isEmpty()
                        ? List.of()
                        : List.of(
                                "Each later job checks the nodes again before it begins. If that"
                                    + " refuses, the cluster stays as the job before has left it.");
        return new CheckResult(findings, notes).and(CheckResult.ofReleases(later));
    }
}

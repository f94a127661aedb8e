package dev.catamaran.tool.upgrade.check;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.TargetNeeds;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the plugins and the database for the target of each job, in the same way on every
 * platform.
 */
final class TargetCheck {

    private final PlatformInspector inspector;
    private final CheckResult known;
    private final MemberVersion from;
    private final boolean isCluster;
    private final Set<String> accepted;
    private final List<TargetNeeds> targets = new ArrayList<>();
    private final Map<String, String> artifacts = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /** Takes what the check of the nodes has found. */
    TargetCheck(
            PlatformInspector inspector,
            CheckResult known,
            MemberVersion from,
            boolean isCluster,
            Set<String> accepted) {
        this.inspector = inspector;
        this.known = known;
        this.from = from;
        this.isCluster = isCluster;
        this.accepted = accepted;
    }

    /**
     * Reads a target's plugins, where they matter. The key names its plugins in the upgrade file.
     */
    void add(String release, TargetPlugins added, String key) throws InterruptedException {
        MemberVersion to = NacosReleases.version(release);
        List<String> plugins = new ArrayList<>();
        try {
            if (Trait.SHIPS_PLUGINS.test(to) || !added.jars().isEmpty()) {
                plugins.addAll(inspector.pluginsIn(added.release()));
            }
        } catch (IOException e) {
            // on Kubernetes, images can be read only once the other findings are resolved
            Finding.of("", "plugin-jar", e, "repair that, and run the check again")
                    .when(known.findings().isEmpty())
                    .ifPresent(findings::add);
        }
        for (String jar : added.jars()) {
            new Finding(
                            "",
                            "plugin-jar",
                            "Nacos %s has its own build of %s, and would load both"
                                    .formatted(to, jar),
                            "remove it from %s in the upgrade file".formatted(key))
                    .when(
                            plugins.stream()
                                    .anyMatch(
                                            own ->
                                                    !Plugins.isBundledLdap(own)
                                                            && Plugins.contains(List.of(own), jar)))
                    .ifPresent(findings::add);
        }
        plugins.addAll(added.paths());
        // a later job removes an adapter that it finds installed
        known.extensions().keptPlugins().stream()
                .filter(jar -> !isPostponed(targets.size(), to) || !Plugins.isAdapter(jar))
                .forEach(plugins::add);
        boolean servedV1 =
                targets.isEmpty()
                        ? !Trait.LACKS_V1_API.test(from) || known.extensions().hasAdapter()
                        : targets.get(targets.size() - 1).servesV1();
        targets.add(new TargetNeeds(servedV1, to, plugins, key));
        artifacts.put(release, added.release());
    }

    /**
     * Callers of the v1 API can move to a later SDK only once the jobs before this one have run, so
     * its own check judges them.
     */
    private static boolean isPostponed(int job, MemberVersion to) {
        return job > 0 && Trait.LACKS_ADAPTER.test(to);
    }

    /** The targets whose callers are judged now. */
    List<TargetNeeds> judged() {
        return targets.stream()
                .filter(one -> !isPostponed(targets.indexOf(one), one.to()))
                .toList();
    }

    CheckResult run(Optional<List<Client>> clients, AccessLog log, boolean hasRollback)
            throws InterruptedException {
        CheckResult result = CheckResult.of(findings);
        for (TargetNeeds target : targets) {

            CheckResult ofClients =
                    target.ofClients(clients, log.whyScriptsMayBeMissing(), hasRollback);
            if (!judged().contains(target)) {
                ofClients =
                        CheckResult.ofNotes(
                                Stream.concat(
                                                ofClients.notes().stream(),
                                                ofClients.findings().stream()
                                                        .map(
                                                                one ->
                                                                        CheckResult.CALLERS
                                                                                + one.evidence()
                                                                                + ". The job to"
                                                                                + " that release"
                                                                                + " begins only"
                                                                                + " once they have"
                                                                                + " moved to an SDK"
                                                                                + " of 2.x."))
                                        .toList());
            }
            List<Finding> found = new ArrayList<>(ofClients.findings());
            target.ofLdap(known.extensions()).ifPresent(found::add);
            target.ofAdapter().ifPresent(found::add);
            found.removeIf(one -> accepted.contains(one.check()));
            result = result.and(new CheckResult(found, ofClients.notes()));
        }
        if (!targets.isEmpty()) {
            MemberVersion last = targets.get(targets.size() - 1).to();
            result =
                    result.withNotes(
                                    UpgradePolicy.patchAdvice(last)
                                            .map(SecurityNotes.PREFIX::concat)
                                            .stream()
                                            .toList())
                            .withNotes(
                                    NacosReleases.defectsOf(last).stream()
                                            .map(
                                                    defect ->
                                                            "Nacos %s has a known defect: %s."
                                                                    .formatted(last, defect))
                                            .toList());
        }
        Optional<String> database = known.extensions().database();
        boolean rollsFrom2x = isCluster && !Trait.NACOS_3.test(from);
        return database.isPresent() && known.findings().isEmpty()
                ? result.and(
                        new DatabaseCheck(inspector, database.get(), rollsFrom2x, accepted)
                                .run(artifacts, from))
                : result;
    }
}

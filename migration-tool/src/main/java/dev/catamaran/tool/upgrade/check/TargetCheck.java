package dev.catamaran.tool.upgrade.check;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.model.config.ContentKey;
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
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the plugins and the database for the target of each job, in the same way on every
 * platform.
 */
final class TargetCheck {

    private final PlatformInspector inspector;
    private final CheckResult known;
    private final boolean isCluster;
    private final Set<String> accepted;
    private final List<TargetNeeds> targets = new ArrayList<>();
    private final Map<String, String> artifacts = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /** Takes what the check of the nodes has found. */
    TargetCheck(
            PlatformInspector inspector,
            CheckResult known,
            boolean isCluster,
            Set<String> accepted) {
        this.inspector = inspector;
        this.known = known;
        this.isCluster = isCluster;
        this.accepted = accepted;
    }

    /**
     * Reads a target's plugins, where they matter. The key names its plugins in the upgrade file.
     */
    void add(MemberVersion from, String release, TargetPlugins added, String key)
            throws InterruptedException {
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
                    .when(Plugins.contains(plugins, jar))
                    .ifPresent(findings::add);
        }
        plugins.addAll(added.paths());
        plugins.addAll(known.extensions().keptPlugins());
        targets.add(new TargetNeeds(from, to, plugins, key));
        artifacts.put(release, added.release());
    }

    /** Only the last target can be one that needs the adapter. */
    boolean hasAdapter() {
        return !targets.isEmpty() && targets.get(targets.size() - 1).hasAdapter();
    }

    CheckResult run(
            Optional<List<Client>> clients,
            AccessLog log,
            boolean hasRollback,
            Collection<ContentKey> content)
            throws InterruptedException {
        CheckResult result = CheckResult.of(findings);
        for (TargetNeeds target : targets) {

            CheckResult ofClients =
                    target.ofClients(clients, log.whyScriptsMayBeMissing(), hasRollback);
            List<Finding> found = new ArrayList<>(ofClients.findings());
            target.ofLdap(known.extensions()).ifPresent(found::add);
            target.ofAgents(content).ifPresent(found::add);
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
        boolean rollsFrom2x =
                isCluster
                        && targets.stream()
                                .anyMatch(
                                        target ->
                                                !Trait.MIGRATES_DEFAULT_NAMESPACE.test(
                                                        target.from()));
        return database.isPresent() && known.findings().isEmpty()
                ? result.and(
                        new DatabaseCheck(inspector, database.get(), rollsFrom2x, accepted)
                                .run(artifacts))
                : result;
    }
}

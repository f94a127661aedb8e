package dev.catamaran.tool.upgrade.route;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Run;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.YamlText;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Works out the route of a new upgrade file. A release that must come in between is taken from
 * {@code --via}, or else from beside the target, where it has the same name but for its version.
 */
public final class NewRoute {

    private final List<String> via;
    private final List<String> notes = new ArrayList<>();
    private List<TargetPlugins> targets;

    /** Takes the targets that the operator has named, in their order. */
    public NewRoute(List<TargetPlugins> targets, List<String> via) {
        this.targets = targets;
        this.via = via;
    }

    /** The archive or image of the first job. */
    public String target() {
        return targets.get(0).release();
    }

    /** The archives or images that the operator has named. */
    public List<String> named() {
        return Stream.concat(via.stream(), targets.stream().map(TargetPlugins::release)).toList();
    }

    public boolean hasSeveralJobs() {
        return targets.size() > 1;
    }

    /** Says which route was chosen. */
    public List<String> notes() {
        return notes;
    }

    /**
     * Adds the releases that must come in between, or else the findings that say what is missing.
     * Where a release is unknown, the route stays as it was named.
     */
    public void plan(
            Strategy strategy, String running, Route.Releases releases, List<Finding> findings)
            throws InterruptedException {
        Map<MemberVersion, String> spare = new LinkedHashMap<>();
        for (String artifact : via) {
            releases.in(artifact).ifPresent(release -> spare.put(release, artifact));
        }
        List<TargetPlugins> chosen = new ArrayList<>();
        List<String> names = new ArrayList<>(List.of(running));
        Optional<MemberVersion> from = NacosReleases.reported(running);
        for (TargetPlugins named : targets) {
            Optional<MemberVersion> to = releases.in(named.release());
            // a file that names only the running release serves restart and secure
            if (from.isEmpty()
                    || to.isEmpty()
                    || (targets.size() == 1 && from.get().compareTo(to.get()) == 0)) {
                return;
            }
            List<MemberVersion> available =
                    Stream.concat(spare.keySet().stream(), NacosReleases.PREFERRED.stream())
                            .toList();
            List<Run> runs =
                    UpgradePolicy.route(
                            chosen.isEmpty() ? strategy : strategy.next(),
                            from.get(),
                            to.get(),
                            available);
            for (Run run : runs) {
                UpgradePolicy.obstacle(run).map(Finding::noWay).ifPresent(findings::add);
                names.add(run.to().text());
                if (run.to().equals(to.get())) {
                    chosen.add(named);
                    continue;
                }
                String artifact =
                        spare.getOrDefault(run.to(), renamed(named.release(), to.get(), run.to()));
                if (releases.in(artifact)
                        .filter(found -> found.compareTo(run.to()) == 0)
                        .isEmpty()) {
                    findings.add(
                            missing(
                                    run.to(),
                                    from.get(),
                                    to.get(),
                                    artifact.equals(named.release()) ? "" : artifact));
                }
                chosen.add(new TargetPlugins(artifact, List.of()));
            }
            from = to;
        }
        targets = chosen;
        notes.add("The route: Nacos " + String.join(" to ", names) + ".");
        via.stream()
                .filter(
                        artifact ->
                                chosen.stream().noneMatch(one -> one.release().equals(artifact)))
                .forEach(artifact -> notes.add("The route does not need " + artifact + "."));
    }

    private static String renamed(String artifact, MemberVersion release, MemberVersion other) {
        int name = artifact.lastIndexOf('/') + 1;
        return artifact.substring(0, name)
                + artifact.substring(name).replace(release.text(), other.text());
    }

    private static Finding missing(
            MemberVersion needed, MemberVersion from, MemberVersion to, String expected) {
        return new Finding(
                "",
                "release-needed",
                "the route from Nacos %s to %s passes %s".formatted(from, to, needed),
                (expected.isEmpty()
                                ? "name"
                                : "supply it as %s, and run this command again. Or name"
                                        .formatted(expected))
                        + " its archive or image with --via");
    }

    /** The keys {@code plugins} and {@code then}. */
    public String lines() {
        StringBuilder text = new StringBuilder();
        if (!targets.get(0).jars().isEmpty()) {
            text.append("\nplugins:\n");
            targets.get(0).jars().forEach(jar -> text.append("  - " + YamlText.quoted(jar) + "\n"));
        }
        if (hasSeveralJobs()) {
            text.append(
                    "\n"
                        + "# Once the target runs everywhere, one more job goes on to each of these"
                        + " releases.\n"
                        + "then:\n");
        }
        for (TargetPlugins later : targets.subList(1, targets.size())) {
            text.append("  - release: " + YamlText.quoted(later.release()) + "\n");
            if (!later.jars().isEmpty()) {
                text.append("    plugins: " + YamlText.quoted(later.jars()) + "\n");
            }
        }
        return text.toString();
    }
}

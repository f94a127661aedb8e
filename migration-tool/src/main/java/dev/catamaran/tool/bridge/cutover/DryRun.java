package dev.catamaran.tool.bridge.cutover;

import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cluster.Direction;
import dev.catamaran.tool.bridge.plan.ConfigAction;
import dev.catamaran.tool.bridge.plan.CopyPlan;
import dev.catamaran.tool.bridge.plan.CopyWrite;
import dev.catamaran.tool.bridge.plan.Finding;
import dev.catamaran.tool.bridge.sync.Bridge;
import dev.catamaran.tool.bridge.sync.ConfigCopier;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.model.config.ConfigKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What a bridge would write if it started now.
 *
 * @param problems what would not be copied, and what could not be read
 */
public record DryRun(int services, List<Change> changes, List<String> problems) {

    /**
     * One write.
     *
     * @param cluster {@code old} or {@code new}
     * @param address empty for a config
     */
    public record Change(String action, String cluster, String name, String address) {}

    /** Reads both clusters and writes nothing. */
    public static DryRun of(ClusterPair pair, Bridge.Settings settings, Progress progress)
            throws InterruptedException {
        PairSnapshot survey = PairSnapshot.of(pair, progress);
        List<Change> changes = new ArrayList<>();
        Set<String> problems = new LinkedHashSet<>(survey.unread());
        for (PairSnapshot.Service service : survey.services()) {
            for (Direction direction : pair.directions()) {
                CopyPlan plan = service.plan(pair, direction);
                for (CopyWrite write : plan.writes()) {
                    changes.add(
                            new Change(
                                    write.action().name().toLowerCase(Locale.ROOT),
                                    direction.target().side(),
                                    service.key().text(),
                                    write.copy().key().address()));
                }
                plan.findings().stream()
                        .filter(finding -> finding.kind() != Finding.Kind.BOTH_SIDES)
                        .forEach(finding -> problems.add(service.key() + " " + finding.text()));
            }
        }
        try {
            Map<ConfigKey, ConfigAction> configs =
                    settings.configs() ? ConfigCopier.preview(pair) : Map.of();
            configs.forEach(
                    (key, action) -> {
                        if (action == ConfigAction.KEEP_EDIT) {
                            problems.add("config " + key + " differs in the new cluster and stays");
                        } else if (action == ConfigAction.PUBLISH || settings.deleteConfigs()) {
                            changes.add(
                                    new Change(
                                            action.name().toLowerCase(Locale.ROOT),
                                            "new",
                                            key.toString(),
                                            ""));
                        }
                    });
        } catch (IOException e) {
            problems.add("the configs cannot be read: " + e.getMessage());
        }
        return new DryRun(survey.services().size(), changes, List.copyOf(problems));
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Change change : changes) {
            lines.add(
                    "would %s in %s: %s %s"
                            .formatted(
                                    change.action(),
                                    change.cluster(),
                                    change.name(),
                                    change.address())
                            .strip());
        }
        lines.addAll(problems);
        lines.add(
                "Services: %d, writes: %d, problems: %d. Nothing was written."
                        .formatted(services, changes.size(), problems.size()));
        return lines;
    }
}

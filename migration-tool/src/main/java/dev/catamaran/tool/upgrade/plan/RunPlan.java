package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What an operator should expect of the remaining steps of an upgrade. */
public record RunPlan(UpgradeFile file, List<Step> steps) {
    /** The lines with which a run begins. The target is empty if it is unknown. */
    public List<String> lines(ClusterState cluster, String target) {
        String from =
                cluster.nodes().stream()
                        .map(RunPlan::title)
                        .distinct()
                        .collect(Collectors.joining(" and "));
        long restarts = steps.stream().filter(RunPlan::restarts).count();
        long minutes = (steps.stream().mapToLong(this::seconds).sum() + 59) / 60;
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                from.equals("Nacos " + target)
                                        ? "Plan: finish the upgrade to " + from
                                        : "Plan: from %s to Nacos %s, the %s way"
                                                .formatted(
                                                        from,
                                                        target.isEmpty() ? "2.x" : target,
                                                        file.way().key()),
                                "  Restarts: "
                                        + restarts
                                        + (restarts > 1 ? ", one server at a time" : ""),
                                "  Time:     about %d min, and more with thousands of services"
                                        .formatted(minutes),
                                "  Gaps:     " + gaps(),
                                "  Way back: " + wayBack()));
        file.then()
                .ifPresent(
                        next ->
                                lines.add(
                                        "  Then:     a second job goes on to %s, with one more restart of each server"
                                                .formatted(next)));
        return lines;
    }

    private static String title(NodeState node) {
        return node.release().map(one -> "Nacos " + one).orElse(node.software().title());
    }

    private static boolean restarts(Step step) {
        return step.commands().contains(CommandName.BEFORE_NODE);
    }

    private long seconds(Step step) {
        if (restarts(step)) {
            return 90 + file.times().settle().toSeconds();
        }
        return switch (step.kind()) {
            case SOAK -> 30 + file.times().soak().toSeconds();
            case COMPANION, PROVE -> 60;
            default -> 10;
        };
    }

    private String gaps() {
        if (steps.stream().noneMatch(RunPlan::restarts)) {
            return "none";
        }
        if (file.way() == Way.SINGLE) {
            return "no server answers for a minute or two; applications keep their cached lists and"
                    + " configs";
        }
        return "reads go on; writes may fail for some seconds at each stop"
                + (steps.stream().anyMatch(step -> step.kind() == Kind.CATAMARAN)
                        ? ", and persistent ones wait 15 s or more at the last Nacos 1.x server"
                        : "");
    }

    private String wayBack() {
        if (file.way() == Way.SINGLE) {
            return "also after the upgrade, until a cleanup removes the old release";
        }
        return steps.stream()
                .filter(step -> step.kind() == Kind.FINALIZED || step.kind() == Kind.LAST_ROLL)
                .findFirst()
                .map(step -> "up to the step %s, which needs your yes".formatted(step.name()))
                .orElse("none; the last point of return has been passed");
    }
}

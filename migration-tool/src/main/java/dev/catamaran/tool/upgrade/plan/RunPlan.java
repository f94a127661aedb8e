package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What an operator should expect of the remaining steps of an upgrade or a rollback.
 *
 * @param restarted whether an earlier run has restarted the first step's server already
 */
public record RunPlan(UpgradeFile file, List<Step> steps, boolean restarted) {
    /** The lines with which a run begins. The target is empty if it is unknown. */
    public List<String> lines(ClusterState cluster, String target) {
        String from =
                cluster.nodes().stream()
                        .filter(node -> !node.runs(Software.NONE))
                        .map(RunPlan::title)
                        .filter(title -> !title.equals("Nacos " + target))
                        .distinct()
                        .collect(Collectors.joining(" and "));

        String to = target.isEmpty() ? "2.x" : target;
        String plan =
                from.isEmpty()
                        ? "Plan: finish the upgrade to Nacos " + to
                        : "Plan: from %s to Nacos %s, with the %s strategy"
                                .formatted(from, to, file.way().key());
        List<String> lines = linesAfter(plan);
        lines.add("  Rollback: " + wayBack());
        String then =
                "  Then:     a second job goes on to %s, with one more restart of each server";
        file.then().ifPresent(next -> lines.add(then.formatted(next)));
        return lines;
    }

    /** The lines with which a rollback begins. The release is empty if it is unknown. */
    public List<String> rollbackLines(String release) {
        String to = release.isEmpty() ? "the earlier release" : "Nacos " + release;
        String names = steps.stream().map(Step::name).collect(Collectors.joining(", "));
        return linesAfter("Plan: roll back to %s (steps: %s)".formatted(to, names));
    }

    private List<String> linesAfter(String plan) {
        return new ArrayList<>(List.of(plan, restartsLine(), timeLine(), "  Gaps:     " + gaps()));
    }

    private boolean stopsAll() {
        return steps.stream().anyMatch(step -> step.kind() == Kind.RESTORE)
                || (file.way() == Way.OFFLINE && restartsLeft() > 0);
    }

    private long restartsLeft() {
        return steps.stream().skip(restarted ? 1 : 0).filter(RunPlan::restarts).count();
    }

    private String restartsLine() {
        return "  Restarts: "
                + (stopsAll()
                        ? "all servers at once"
                        : restartsLeft() + (restartsLeft() > 1 ? ", one server at a time" : ""));
    }

    private String timeLine() {
        return "  Time:     about %d min, and more with thousands of services"
                .formatted((steps.stream().mapToLong(this::seconds).sum() + 59) / 60);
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
            case RESTORE -> 180;
            case COMPANION, PROVE -> 60;
            default -> 10;
        };
    }

    private String gaps() {
        if (stopsAll()) {
            return "no server answers for %s minutes, so all writes and publishes fail; applications keep their cached lists and configs"
                    .formatted(file.way() == Way.OFFLINE ? "one to three" : "about two");
        }
        if (restartsLeft() == 0) {
            return "none";
        }
        if (file.way() == Way.SINGLE) {
            return "no server answers for a minute or two; applications keep their cached lists and"
                    + " configs";
        }
        return "reads continue; writes may %s for some seconds at each stop"
                        .formatted(file.delayWrites() ? "wait or fail" : "fail")
                + (steps.stream().anyMatch(step -> step.kind() == Kind.CATAMARAN)
                        ? ", and persistent ones wait 15 s or more at the last Nacos 1.x server"
                        : "");
    }

    private String wayBack() {
        if (file.way().hasOutage()) {
            return "possible even after the upgrade, until a cleanup removes the old release";
        }
        return steps.stream()
                .filter(step -> step.kind() == Kind.FINALIZED || step.kind() == Kind.LAST_ROLL)
                .findFirst()
                .map(
                        step ->
                                "possible until the step %s, which asks for your confirmation"
                                        .formatted(step.name()))
                .orElse("no longer possible");
    }
}

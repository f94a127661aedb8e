package dev.catamaran.tool.upgrade.procedure;

import static dev.catamaran.tool.upgrade.plan.Step.Property.RESTARTS;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Tells an operator what to expect of the remaining steps of a job, and of the jobs after it. */
record PlanText(Upgrade procedure, UpgradeFile file, JobProgress job) {

    /** Takes the target of this job, and those of the later ones. */
    List<String> ofUpgrade(ClusterState cluster, List<String> releases) {
        String target = job.spec().to();
        String from =
                cluster.nodes().stream()
                        .filter(node -> !node.runs(Software.NONE))
                        .map(
                                node ->
                                        node.release()
                                                .map(one -> "Nacos " + one)
                                                .orElse(node.software().title()))
                        .filter(title -> !title.equals("Nacos " + target))
                        .distinct()
                        .collect(Collectors.joining(" and "));
        String to = target.isEmpty() ? "2.x" : target;
        Strategy strategy = job.spec().strategy();
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                from.isEmpty()
                                        ? "Plan: finish the upgrade to Nacos " + to
                                        : heading("Plan", from, to, strategy)));
        lines.addAll(details(procedure, job.remaining(), hasRestarted()));
        lines.add("  Rollback: " + procedure.rollbackLimit(job.remaining()));

        long minutes = minutes(job.remaining());
        for (int i = 1; i < releases.size(); i++) {
            Direct next = (Direct) Upgrade.of(strategy.next());
            List<Step> steps =
                    next.outline(
                            releases.get(i - 1),
                            releases.get(i),
                            file.nodes().size(),
                            job.spec().database(),
                            false);
            lines.add(
                    heading(
                            "Then",
                            "Nacos " + releases.get(i - 1),
                            releases.get(i),
                            strategy.next()));
            lines.addAll(details(next, steps, false));
            lines.add(
                    "  Rollback: to Nacos %s, %s"
                            .formatted(releases.get(i - 1), next.rollbackLimit(steps)));
            minutes += minutes(steps);
        }
        if (releases.size() > 1) {
            lines.add("In all: %d jobs, and about %d min".formatted(releases.size(), minutes));
        }
        return lines;
    }

    private static String heading(String label, String from, String to, Strategy strategy) {
        return "%s: from %s to Nacos %s, with the %s strategy"
                .formatted(label, from, to, strategy.key());
    }

    List<String> ofRollback() {
        String release =
                job.current()
                        .map(Step::from)
                        .filter(from -> !from.isEmpty())
                        .orElse(job.spec().from());
        String to = release.isEmpty() ? "the earlier release" : "Nacos " + release;
        String names = job.remaining().stream().map(Step::name).collect(Collectors.joining(", "));
        List<String> lines =
                new ArrayList<>(List.of("Plan: roll back to %s (steps: %s)".formatted(to, names)));
        lines.addAll(details(procedure, job.remaining(), hasRestarted()));
        String later = job.spec().to();
        if (Trait.NACOS_3.test(later) && !Trait.NACOS_3.test(release)) {
            lines.add(
                    "  Lost:     any MCP servers, agents, skills and prompts, since only Nacos 3"
                            + " serves them");
        } else if (Trait.MIGRATES_AI_REGISTRY.test(later)
                && !Trait.MIGRATES_AI_REGISTRY.test(release)) {
            lines.add("  Lost:     any change of an agent or a plugin's state since the upgrade");
        }
        return lines;
    }

    /** Whether an earlier run has restarted the current step's server already. */
    private boolean hasRestarted() {
        return job.has(Mark.ANSWERED) && !job.has(Mark.UNDOING);
    }

    private List<String> details(Upgrade own, List<Step> steps, boolean firstHasRestarted) {
        List<Step> ahead = steps.stream().skip(firstHasRestarted ? 1 : 0).toList();
        long restarts = ahead.stream().filter(step -> step.has(RESTARTS)).count();
        boolean stopsAll = own.stopsAllServers(ahead);
        return List.of(
                "  Restarts: "
                        + (stopsAll
                                ? "all servers at once"
                                : restarts + (restarts > 1 ? ", one server at a time" : "")),
                "  Time:     about %d min, and more with thousands of services"
                        .formatted(minutes(steps)),
                "  Gaps:     " + (restarts == 0 && !stopsAll ? "none" : own.gaps(file, steps)));
    }

    private long minutes(List<Step> steps) {
        return (steps.stream().mapToLong(this::seconds).sum() + 59) / 60;
    }

    private long seconds(Step step) {
        return switch (step.kind()) {
            case SOAK -> 30 + file.times().soak().toSeconds();
            case RESTORE -> 180;
            case COMPANION, PROVE -> 60;
            default -> step.has(RESTARTS) ? 90 + file.times().settle().toSeconds() : 10;
        };
    }

    static String gapsOfRestarts(UpgradeFile file) {
        return "reads continue; writes may %s for some seconds at each stop"
                .formatted(file.delayWrites() ? "wait or fail" : "fail");
    }

    static String gapsOfOutage(String minutes) {
        return "no server answers for %s minutes, so all writes and publishes fail; applications keep their cached lists and configs"
                .formatted(minutes);
    }
}

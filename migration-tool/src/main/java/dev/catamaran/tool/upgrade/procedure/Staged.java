package dev.catamaran.tool.upgrade.procedure;

import static dev.catamaran.tool.upgrade.plan.Software.NACOS_1;
import static dev.catamaran.tool.upgrade.plan.Software.NACOS_2;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Obstacle;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.task.Task;
import dev.catamaran.tool.upgrade.task.Tasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes a cluster of 1.x to 2.x, with Catamaran members in between. */
final class Staged extends Upgrade {

    private static final List<Task> TASKS =
            with(
                    Task.gated(Kind.COMPANION, run -> new CompanionControl(run).start()),
                    Tasks.replacement(Kind.CATAMARAN),
                    PhaseChange.forward(Kind.MIRRORING, Phase.LEGACY, Phase.MIRRORING),
                    PhaseChange.forward(Kind.JRAFT, Phase.MIRRORING, Phase.JRAFT),
                    Task.gated(Kind.SOAK, run -> new PhaseChange(run).soak()),
                    Task.gated(Kind.FINALIZED, run -> new PhaseChange(run).moveTo(Phase.FINALIZED))
                            .withConsent(run -> new PhaseChange(run).mayFinalize()),
                    Tasks.replacement(Kind.NACOS2),
                    Task.gated(Kind.STOP_COMPANION, run -> new CompanionControl(run).stop()),
                    PhaseChange.back(
                            Kind.BACK_TO_MIRRORING,
                            Phase.MIRRORING,
                            "the 1.x store takes the writes"),
                    PhaseChange.back(
                            Kind.BACK_TO_LEGACY, Phase.LEGACY, "the members are in LEGACY"),
                    Tasks.restart(Kind.NACOS1),
                    Tasks.restart(Kind.RESTORE));

    @Override
    public List<Task> tasks() {
        return TASKS;
    }

    @Override
    public List<Hold> holds(UpgradeFile file) {
        return List.of();
    }

    @Override
    public void beforeStep(Run run) throws IOException, StepFailedException, InterruptedException {
        new CompanionControl(run).restartIfEnded(run.step());
    }

    @Override
    public List<Finding> obstacles(ClusterState cluster, UpgradeFile file) {
        List<String> obstacles = new ArrayList<>();
        int successors = cluster.running(NACOS_2).size();
        if (successors == cluster.nodes().size()) {
            obstacles.add(
                    "every node runs Nacos 2.x already; to roll on, write a new file with catamaran"
                            + " upgrade init");
        } else if (successors > 0
                && !(cluster.running(NACOS_1).isEmpty() && cluster.anyMemberIn(Phase.FINALIZED))) {
            obstacles.add(
                    "%s run Nacos 2.x before the cluster is FINALIZED; see catamaran doctor"
                            .formatted(cluster.running(NACOS_2)));
        }
        cluster.hold().ifPresent(obstacles::add);
        for (String address : cluster.running(NACOS_1)) {
            NodeState node = cluster.node(address);
            if (node.version().isEmpty() && !node.problems().isEmpty()) {
                continue;
            }
            versionObstacle(node.version(), file)
                    .map(why -> "%s runs Nacos %s, %s".formatted(address, node.version(), why))
                    .ifPresent(obstacles::add);
            if (node.hasEmbeddedStorage()) {
                Obstacle derby = UpgradePolicy.EMBEDDED_STORAGE;
                obstacles.add(address + ": " + derby.reason() + "; " + derby.remedy());
            }
        }
        return obstacles.stream()
                .map(one -> Finding.noWay(one, "remove this obstacle, or see catamaran plan"))
                .toList();
    }

    private static Optional<String> versionObstacle(String version, UpgradeFile file) {
        Optional<MemberVersion> parsed = MemberVersion.parse(version);
        if (parsed.isEmpty()) {
            return Optional.of("and the driver needs 1.3 or later; see catamaran plan");
        }
        Optional<Obstacle> obstacle = UpgradePolicy.sourceObstacle(Strategy.STAGED, parsed.get());
        if (obstacle.isPresent()) {
            return obstacle.map(one -> "but " + one.reason() + "; " + one.remedy());
        }
        if (Trait.KEEPS_RECORDS_ONLY_IN_MEMORY.test(parsed.get())
                && !file.has(CommandName.PREPARE_CATAMARAN)) {
            return Optional.of(
                    "whose files do not hold the records; add the command prepare-catamaran, as in"
                            + " the file that catamaran upgrade init writes");
        }
        return Optional.empty();
    }

    @Override
    Database database(UpgradeFile file, CheckResult result) {
        return file.has(CommandName.SCHEMA) ? Database.MYSQL : Database.NONE;
    }

    @Override
    List<Step> steps(Planning planning, ClusterState cluster, JobSpec spec) {
        UpgradeFile file = planning.file();
        List<Step> steps = new ArrayList<>(List.of(Step.of(Kind.PREFLIGHT), Step.of(Kind.BACKUP)));
        if (spec.database() == Database.MYSQL) {
            steps.add(Step.of(Kind.SCHEMA));
        }
        file.companion().ifPresent(companion -> steps.add(Step.of(Kind.COMPANION)));
        if (file.has(CommandName.PROVE_NACOS2) && cluster.running(NACOS_2).isEmpty()) {
            steps.add(Step.of(Kind.PROVE));
        }
        int size = cluster.nodes().size();
        steps.addAll(
                Step.numbered(
                        Kind.CATAMARAN, size - cluster.running(NACOS_1).size() + 1, size, "", ""));
        if (!cluster.anyMemberIn(Phase.FINALIZED)) {
            List.of(Kind.MIRRORING, Kind.JRAFT, Kind.SOAK, Kind.FINALIZED)
                    .forEach(kind -> steps.add(Step.of(kind)));
        }
        steps.addAll(Step.numbered(Kind.NACOS2, cluster.running(NACOS_2).size() + 1, size, "", ""));
        file.companion().ifPresent(companion -> steps.add(Step.of(Kind.STOP_COMPANION)));
        steps.add(Step.of(Kind.COMPARE));
        return steps;
    }

    @Override
    JobProgress turnBack(Planning planning, ClusterState cluster, Optional<JobProgress> upgrade)
            throws StepFailedException {
        Planning.refuse(
                "the rollback cannot begin", rollbackObstacles(cluster, planning.replacing()));
        if (upgrade.isEmpty()
                && !planning.takesOver()
                && cluster.running(Software.CATAMARAN).isEmpty()) {
            throw new StepFailedException("every node runs Nacos 1.x already");
        }
        List<Step> steps = new ArrayList<>();
        int remaining = cluster.running(NACOS_1).size();
        if (remaining > 0) {
            steps.addAll(Step.numbered(Kind.NACOS1, 1, cluster.nodes().size() - remaining, "", ""));
        } else {
            if (!cluster.membersNotIn(Set.of(Phase.LEGACY)).isEmpty()) {
                steps.add(Step.of(Kind.BACK_TO_MIRRORING));
                steps.add(Step.of(Kind.BACK_TO_LEGACY));
            }
            steps.add(Step.of(Kind.RESTORE));
        }
        planning.file().companion().ifPresent(companion -> steps.add(Step.of(Kind.STOP_COMPANION)));

        JobProgress back = withStepsBack(planning, upgrade, steps);
        // a node that was left half replaced goes back first, while the others keep their majority
        return planning.replacing()
                .filter(
                        node ->
                                cluster.node(node).member().isEmpty()
                                        && !cluster.node(node).runs(NACOS_1))
                .map(node -> back.with(Mark.NODE, node))
                .orElse(back);
    }

    /**
     * A node that is down is no obstacle if the rest can tell where the cluster stands, since that
     * is when a rollback is needed most.
     *
     * @param replacing the node that an unfinished step was replacing with a member
     */
    private static List<String> rollbackObstacles(
            ClusterState cluster, Optional<String> replacing) {
        if (cluster.anyMemberIn(Phase.FINALIZED) || !cluster.running(NACOS_2).isEmpty()) {
            return List.of(
                    "the cluster is FINALIZED, so its 1.x store has ended; catamaran migrate can"
                            + " carry the records to a new 1.x cluster");
        }
        if (cluster.anyMemberIn(Phase.FENCED)) {
            return List.of("a switch is under way; try again in some seconds");
        }
        List<String> silent = cluster.where(node -> !node.runs(NACOS_1) && node.member().isEmpty());
        boolean mixed = !cluster.running(NACOS_1).isEmpty();
        // a silent node of a mixed cluster may be a Nacos server, whose home must not be touched
        boolean known =
                mixed
                        ? replacing.stream().toList().containsAll(silent)
                        : silent.size() * 2 < cluster.nodes().size();
        if (known) {
            return List.of();
        }
        List<String> obstacles = new ArrayList<>();
        for (String address : silent) {
            obstacles.add(address + ": " + String.join("; ", cluster.node(address).problems()));
        }
        obstacles.add("start these first, or follow the manual rollback");
        return obstacles;
    }

    @Override
    boolean stopsAllServers(List<Step> steps) {
        return steps.stream().anyMatch(step -> step.kind() == Kind.RESTORE);
    }

    @Override
    String gaps(UpgradeFile file, List<Step> steps) {
        if (stopsAllServers(steps)) {
            return PlanText.gapsOfOutage("about two");
        }
        boolean stopsLastNacos1 = steps.stream().anyMatch(step -> step.kind() == Kind.CATAMARAN);
        return PlanText.gapsOfRestarts(file)
                + (stopsLastNacos1
                        ? ", and persistent ones wait 15 s or more at the last Nacos 1.x server"
                        : "");
    }
}

package dev.catamaran.tool.upgrade.plan;

import static dev.catamaran.tool.upgrade.plan.Software.NACOS_1;
import static dev.catamaran.tool.upgrade.plan.Software.NACOS_2;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Method;
import dev.catamaran.tool.release.UpgradePolicy.Obstacle;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Decides the steps from wherever a cluster stands, and why there is no way. */
public final class Planner {

    static final String EMBEDDED_STORAGE_GROUP = "nacos_config";

    private Planner() {}

    /** Why the upgrade of a ready cluster cannot begin; waiting changes none of these. */
    public static List<String> obstacles(ClusterState cluster, UpgradeFile file) {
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
            if (node.leaders().containsKey(EMBEDDED_STORAGE_GROUP)) {
                Obstacle derby = UpgradePolicy.EMBEDDED_STORAGE;
                obstacles.add(address + ": " + derby.reason() + "; " + derby.remedy());
            }
        }
        return obstacles;
    }

    private static Optional<String> versionObstacle(String version, UpgradeFile file) {
        Optional<MemberVersion> parsed = MemberVersion.parse(version);
        if (parsed.isEmpty()) {
            return Optional.of("and the driver needs 1.3 or later; see catamaran plan");
        }
        Optional<Obstacle> obstacle = UpgradePolicy.sourceObstacle(Method.STAGED, parsed.get());
        if (obstacle.isPresent()) {
            return obstacle.map(one -> "but " + one.reason() + "; " + one.remedy());
        }
        if (NacosReleases.keepsRecordsOnlyInMemory(parsed.get())
                && !file.has(CommandName.PREPARE_CATAMARAN)) {
            return Optional.of(
                    "whose files do not hold the records; add the command prepare-catamaran, as in"
                            + " the file that catamaran upgrade init writes");
        }
        return Optional.empty();
    }

    /** The steps from a ready cluster without obstacles to Nacos 2.x. */
    public static List<Step> upgrade(ClusterState cluster, UpgradeFile file) {
        List<Step> steps = new ArrayList<>(List.of(Step.of(Kind.PREFLIGHT), Step.of(Kind.BACKUP)));
        if (file.has(CommandName.SCHEMA)) {
            steps.add(Step.of(Kind.SCHEMA));
        }
        file.companion().ifPresent(companion -> steps.add(Step.of(Kind.COMPANION)));
        if (file.has(CommandName.PROVE_NACOS2) && cluster.running(NACOS_2).isEmpty()) {
            steps.add(Step.of(Kind.PROVE));
        }
        int size = cluster.nodes().size();
        numbered(steps, Kind.CATAMARAN, size - cluster.running(NACOS_1).size() + 1, size);
        if (!cluster.anyMemberIn(Phase.FINALIZED)) {
            List.of(Kind.MIRRORING, Kind.JRAFT, Kind.SOAK, Kind.FINALIZED)
                    .forEach(kind -> steps.add(Step.of(kind)));
        }
        numbered(steps, Kind.NACOS2, cluster.running(NACOS_2).size() + 1, size);
        file.companion().ifPresent(companion -> steps.add(Step.of(Kind.STOP_COMPANION)));
        steps.add(Step.of(Kind.COMPARE));
        return steps;
    }

    /**
     * Why a rollback cannot begin. A node that is down is no obstacle if the rest can tell where
     * the cluster stands, since that is when a rollback is needed most.
     *
     * @param replacing the node that an unfinished step was replacing with a member
     */
    public static List<String> rollbackObstacles(ClusterState cluster, Optional<String> replacing) {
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

    /** The steps back to Nacos 1.x. */
    public static List<Step> rollback(ClusterState cluster, UpgradeFile file) {
        List<Step> steps = new ArrayList<>();
        int remaining = cluster.running(NACOS_1).size();
        if (remaining > 0) {
            numbered(steps, Kind.NACOS1, 1, cluster.nodes().size() - remaining);
        } else {
            if (!cluster.membersNotIn(Set.of(Phase.LEGACY)).isEmpty()) {
                steps.add(Step.of(Kind.BACK_TO_MIRRORING));
                steps.add(Step.of(Kind.BACK_TO_LEGACY));
            }
            steps.add(Step.of(Kind.RESTORE));
        }
        file.companion().ifPresent(companion -> steps.add(Step.of(Kind.STOP_COMPANION)));
        return steps;
    }

    private static void numbered(List<Step> steps, Kind kind, int first, int last) {
        IntStream.rangeClosed(first, last).forEach(number -> steps.add(new Step(kind, number)));
    }

    /** The position of the step with this name; for the name of a kind, that of its last step. */
    public static OptionalInt position(List<Step> steps, String name) {
        Predicate<Step> named =
                step ->
                        step.name().equalsIgnoreCase(name)
                                || step.kind().key().equalsIgnoreCase(name);
        return IntStream.range(0, steps.size()).filter(i -> named.test(steps.get(i))).max();
    }
}

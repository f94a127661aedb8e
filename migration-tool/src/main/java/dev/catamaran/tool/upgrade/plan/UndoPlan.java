package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import java.util.List;
import java.util.Optional;

/** Decides how far the replacement of one node can be taken back without doing more harm. */
public final class UndoPlan {

    private UndoPlan() {}

    /** Why the new server must not be stopped. */
    public static Optional<String> obstacle(ClusterState cluster, String node, Software harmful) {
        List<String> down = cluster.runningBesides(Software.NONE, node);
        return down.isEmpty() || !cluster.node(node).runs(harmful)
                ? Optional.empty()
                : Optional.of(
                        "%s does not answer either, and a second stop could cost the majority"
                                .formatted(String.join(", ", down)));
    }

    /**
     * Why a Nacos server must not be swapped back for the earlier release without being asked.
     *
     * @param answered whether it ever opened its port
     */
    public static Optional<String> obstacleToSwap(
            ClusterState cluster, String node, Step step, boolean answered) {
        boolean served = answered || cluster.node(node).runsAtLeast(step.to());
        if (step.kind() == Step.Kind.REPLACE && served) {
            return Optional.of(
                    "the new server may have acknowledged writes that the old home lacks. catamaran"
                            + " upgrade rollback returns to it");
        }
        if (step.kind() == Step.Kind.LAST_ROLL
                && served
                && NacosReleases.locksOutEarlierServers(
                        NacosReleases.version(step.from()), NacosReleases.version(step.to()))) {
            return Optional.of(
                    "once every server has run Nacos %s, they demand an identity that the earlier release does not show"
                            .formatted(step.to()));
        }
        return obstacle(cluster, node, cluster.node(node).software())
                .filter(why -> !cluster.node(node).runs(Software.NONE));
    }

    /**
     * Why the old server cannot return once the new one has stopped.
     *
     * @param answered whether the new server ever opened its port, and so took the home over
     */
    public static Optional<String> whyNoReturn(
            Step step, ClusterState cluster, UpgradeFile file, boolean answered) {
        if (step.kind() == Step.Kind.NACOS2) {
            return file.deployment().isEmpty()
                            && file.has(CommandName.PREPARE_NACOS2)
                            && !file.has(CommandName.PREPARE_RETURN)
                    ? Optional.of("The member cannot return without the command prepare-return")
                    : Optional.empty();
        }
        if (!answered || !mustLead(cluster)) {
            return Optional.empty();
        }
        return Optional.of(
                "One Nacos 1.4 server cannot rejoin members alone, and a rollback restarts the"
                        + " whole cluster, so that is your decision"
                        + (cluster.awaitsNacosLeader()
                                ? ". Persistent writes wait until you go on or roll back"
                                : ""));
    }

    /**
     * Whether a returning Nacos server would be the only one that can lead. It then needs its own
     * raft log, which {@code prepare-nacos1} would move aside.
     */
    public static boolean mustLead(ClusterState cluster) {
        return cluster.running(Software.NACOS_1).isEmpty() && !cluster.sharesRaft();
    }
}

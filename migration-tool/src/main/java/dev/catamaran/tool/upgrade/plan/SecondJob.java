package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Method;
import dev.catamaran.tool.upgrade.file.Way;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The decisions about a file with {@code then}, whose second job rolls on to Nacos 3.x. */
public final class SecondJob {
    private SecondJob() {}

    /**
     * Whether the first job has nothing left to do, given the target of the unfinished job, if
     * there is one.
     */
    public static boolean isDue(
            Way first, Optional<String> unfinishedTarget, ClusterState cluster) {
        if (unfinishedTarget.isPresent()) {
            return NacosReleases.is(unfinishedTarget.get(), NacosReleases::isNacos3);
        }
        Method method = first == Way.STAGED ? Method.STAGED : Method.ROLLING;
        Predicate<MemberVersion> isDone =
                release -> UpgradePolicy.hasReachedTarget(method, release);
        return !cluster.running(Software.NACOS_3).isEmpty()
                || cluster.nodes().stream().allMatch(node -> node.runsRelease(isDone));
    }

    /** Why it could not follow the first job, as far as the two releases tell. */
    public static Optional<Finding> obstacle(
            String firstTarget, String target, Set<String> accepted) {
        MemberVersion from = NacosReleases.version(firstTarget);
        MemberVersion to = NacosReleases.version(target);
        if (!NacosReleases.renamesDefaultNamespace(from, to)) {
            return SwapPlanner.noWay(
                    "then leads from Nacos %s to %s".formatted(from, to),
                    "name 2.5 as the target and 3.x as then, or remove then from the" + " file");
        }
        return UpgradePolicy.obstacle(new UpgradePolicy.Run(Method.ROLLING, from, to))
                .flatMap(SwapPlanner::noWay)
                .or(() -> SwapPlanner.untested(Method.ROLLING, to, accepted));
    }
}

package dev.catamaran.tool.release;

import static dev.catamaran.tool.release.NacosReleases.between;
import static dev.catamaran.tool.release.NacosReleases.isNacos3;
import static dev.catamaran.tool.release.NacosReleases.since;
import static dev.catamaran.tool.release.NacosReleases.version;

import dev.catamaran.judgement.MemberVersion;
import java.util.List;
import java.util.Optional;

/** Which upgrades the driver performs. The driver, {@code plan} and {@code doctor} all ask here. */
public final class UpgradePolicy {

    /** The key by which the operator accepts a target that was never run. */
    public static final String UNTESTED_TARGET = "untested-target";

    /** The releases that {@link #canFollowMember} accepts, for messages. */
    public static final String STAGED_TARGETS = "2.3 to 2.5";

    public static final MemberVersion PREFERRED_2X = version("2.5.1");

    /** The only release of 3.x that a roll has run to; see docs/compatibility.md. */
    public static final MemberVersion TESTED_3X = version("3.0.3");

    /** Refuses every cluster on Derby. */
    public static final Obstacle EMBEDDED_STORAGE =
            new Obstacle(
                    "embedded-storage",
                    "the cluster keeps its configuration in embedded storage, whose SQL differs"
                            + " between releases",
                    "stop the servers and move it to MySQL first: catamaran schema import-derby"
                            + " HOME... --url JDBC_URL");

    private static final int MIN_NODES = 3;

    /** How the driver replaces servers. */
    public enum Method {
        STAGED,
        ROLLING,
        SINGLE;

        public static Method of(boolean standalone, MemberVersion from) {
            if (standalone) {
                return SINGLE;
            }
            return from.below2() ? STAGED : ROLLING;
        }
    }

    /**
     * Why the driver refuses.
     *
     * @param id a stable name, which {@code plan} prints
     */
    public record Obstacle(String id, String reason, String remedy) {}

    /** One run of the driver, with its own upgrade file. */
    public record Run(Method method, MemberVersion from, MemberVersion to) {}

    private UpgradePolicy() {}

    /** The runs that an upgrade takes. Each may have an {@link #obstacle}. */
    public static List<Run> route(Method method, MemberVersion from, MemberVersion to) {
        return method != Method.SINGLE && needsLast2xFirst(from, to)
                ? List.of(
                        new Run(method, from, PREFERRED_2X),
                        new Run(Method.ROLLING, PREFERRED_2X, to))
                : List.of(new Run(method, from, to));
    }

    /** Of 2.x, only 2.5 has run in one cluster with 3.x. */
    public static boolean needsLast2xFirst(MemberVersion from, MemberVersion to) {
        return !since(from, "2.5.0") && isNacos3(to);
    }

    /** Why one run cannot go between its releases; empty if it can. */
    public static Optional<Obstacle> obstacle(Run run) {
        if (run.from().compareTo(run.to()) >= 0) {
            return refuse(
                    "not-an-upgrade",
                    "every server runs Nacos %s or later already".formatted(run.to()),
                    "leave them as they are, or ask catamaran plan about another target");
        }
        return unlisted(run.from())
                .or(() -> sourceObstacle(run.method(), run.from()))
                .or(() -> targetObstacle(run));
    }

    /** Refuses a minor release that the table lacks. */
    public static Optional<Obstacle> unlisted(MemberVersion release) {
        return NacosReleases.isListed(release)
                ? Optional.empty()
                : refuse(
                        "unknown-version",
                        "Catamaran does not know Nacos %s; it knows %s"
                                .formatted(release, NacosReleases.LISTED),
                        "check the number, or use a later Catamaran. The tested targets are %s and %s"
                                .formatted(PREFERRED_2X, TESTED_3X));
    }

    /** Why servers of this release cannot be replaced, whatever the target. */
    public static Optional<Obstacle> sourceObstacle(Method method, MemberVersion from) {
        String otherWays =
                "fill a new cluster, or replace the servers by hand; catamaran plan has the steps";
        return switch (method) {
            case STAGED ->
                    between(from, "1.3.0", "1.4.0") || between(from, "1.4.1", "1.5.0")
                            ? Optional.empty()
                            : refuse(
                                    "staged-source",
                                    "a staged upgrade begins at 1.3, or at 1.4.1 to 1.4.8",
                                    firstByHand(from, "1.4.8"));
            case ROLLING ->
                    between(from, "2.0.2", "3.0.0")
                            ? Optional.empty()
                            : refuse(
                                    "rolling-source",
                                    "a roll begins at 2.0.2 to 2.5, not at " + from,
                                    isNacos3(from) ? otherWays : firstByHand(from, "2.0.4"));
            case SINGLE ->
                    between(from, "1.3.0", "2.5.0")
                            ? Optional.empty()
                            : refuse(
                                    "single-source",
                                    "the upgrade of a single server begins at 1.3 to 2.4, not at "
                                            + from,
                                    from.below2() ? firstByHand(from, "1.4.8") : otherWays);
        };
    }

    private static String firstByHand(MemberVersion from, String to) {
        return "go to %s by hand first: catamaran plan --from %s --to %s".formatted(to, from, to);
    }

    private static Optional<Obstacle> targetObstacle(Run run) {
        MemberVersion to = run.to();
        boolean fromLast2x = isLast2x(run.from());
        String remedy = "name %s as the target".formatted(fromLast2x ? TESTED_3X : PREFERRED_2X);
        if (isNacos3(to) && !NacosReleases.migratesDefaultNamespace(to)) {
            return refuse(
                    "default-namespace-lost",
                    "Nacos %s does not migrate the configs of the default namespace, which would vanish"
                            .formatted(to),
                    remedy);
        }
        if (!NacosReleases.isListed(to)) {
            return unlisted(to);
        }
        String onwards = isNacos3(to) ? "; a second upgrade can go on to " + to : "";
        return switch (run.method()) {
            case STAGED ->
                    canFollowMember(to)
                            ? Optional.empty()
                            : refuse(
                                    "staged-target",
                                    "a staged upgrade ends at " + STAGED_TARGETS,
                                    remedy + onwards);
            case ROLLING ->
                    fromLast2x || isLast2x(to)
                            ? Optional.empty()
                            : refuse(
                                    "rolling-target",
                                    "a roll from %s ends at 2.5, not at %s"
                                            .formatted(run.from(), to),
                                    remedy + onwards);
            case SINGLE ->
                    isLast2x(to)
                            ? Optional.empty()
                            : refuse(
                                    "single-target",
                                    "the upgrade of a single server ends at 2.5, not at " + to,
                                    remedy);
        };
    }

    /** Whether the staged upgrade can end at this release. */
    public static boolean canFollowMember(MemberVersion release) {
        return NacosReleases.isListed(release) && between(release, "2.3.0", "3.0.0");
    }

    /** Refuses a cluster that would lose its majority during a restart. */
    public static Optional<Obstacle> sizeObstacle(int nodes) {
        return nodes >= MIN_NODES
                ? Optional.empty()
                : refuse(
                        "too-few-nodes",
                        "a majority must run while one node is replaced, which takes three nodes",
                        "take another of the ways that catamaran plan lists");
    }

    /** The obstacle that {@code --accept untested-target} removes. */
    public static Optional<Obstacle> untested(MemberVersion target) {
        return !isNacos3(target) || target.equals(TESTED_3X)
                ? Optional.empty()
                : refuse(
                        UNTESTED_TARGET,
                        "of Nacos 3.x, the driver has only run to %s, and the target is %s"
                                .formatted(TESTED_3X, target),
                        "take that release. Or read the target's upgrade notes, add the tables that"
                                + " it needs, and give --accept "
                                + UNTESTED_TARGET);
    }

    private static boolean isLast2x(MemberVersion release) {
        return between(release, "2.5.0", "2.6.0");
    }

    private static Optional<Obstacle> refuse(String id, String reason, String remedy) {
        return Optional.of(new Obstacle(id, reason, remedy));
    }
}

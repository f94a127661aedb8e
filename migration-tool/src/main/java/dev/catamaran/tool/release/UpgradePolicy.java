package dev.catamaran.tool.release;

import static dev.catamaran.tool.release.NacosReleases.between;
import static dev.catamaran.tool.release.NacosReleases.isNacos3;
import static dev.catamaran.tool.release.NacosReleases.since;
import static dev.catamaran.tool.release.NacosReleases.version;

import dev.catamaran.judgement.MemberVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which upgrades the driver performs. The driver, {@code plan} and {@code doctor} all ask here. */
public final class UpgradePolicy {

    /** The key by which the operator accepts a target that was never run. */
    public static final String UNTESTED_TARGET = "untested-target";

    /** The releases that {@link #canFollowMember} accepts, for messages. */
    public static final String STAGED_TARGETS = "2.3 to 2.5";

    public static final MemberVersion PREFERRED_2X = version("2.5.2");

    /** The first release of 3.x that the driver has run to; see docs/compatibility.md. */
    private static final MemberVersion TESTED_3X = version("3.0.3");

    /** The release of 3.x that advice names, because earlier ones have a critical vulnerability. */
    private static final MemberVersion PREFERRED_3X = version("3.2.4");

    /** For each maintained minor release, the patch that has run. */
    private static final List<MemberVersion> TESTED_PATCHES =
            List.of(PREFERRED_2X, version("3.2.2"));

    /** The newest known patches, which have security fixes. */
    private static final List<MemberVersion> NEWEST_PATCHES =
            List.of(version("2.5.5"), PREFERRED_3X);

    /** The remedy wherever only an offline upgrade applies. */
    public static final String OFFLINE_OFFER =
            "upgrade in a maintenance window, in which no server answers for one to three minutes:"
                    + " write the file with catamaran upgrade init --offline";

    /** Refuses a roll and a staged upgrade of a cluster on Derby. */
    public static final Obstacle EMBEDDED_STORAGE =
            new Obstacle(
                    "embedded-storage",
                    "the cluster keeps its configuration in embedded storage, whose SQL differs"
                            + " between releases",
                    DerbyRemedy.TEXT);

    private static final int MIN_NODES = 3;

    /** How the driver replaces servers. */
    public enum Method {
        STAGED,
        ROLLING,
        SINGLE,
        OFFLINE;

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

    /** One job of the driver. */
    public record Run(Method method, MemberVersion from, MemberVersion to) {}

    private UpgradePolicy() {}

    /** The runs that an upgrade takes. Each may have an {@link #obstacle}. */
    public static List<Run> route(Method method, MemberVersion from, MemberVersion to) {
        return method != Method.SINGLE && method != Method.OFFLINE && needsLast2xFirst(from, to)
                ? List.of(
                        new Run(method, from, PREFERRED_2X),
                        new Run(Method.ROLLING, PREFERRED_2X, to))
                : List.of(new Run(method, from, to));
    }

    /**
     * Servers from 2.2.3 on have run in one cluster with 3.0. Beside 3.2, the oldest has been 2.5.
     */
    public static boolean needsLast2xFirst(MemberVersion from, MemberVersion to) {
        return isNacos3(to) && !since(from, since(to, "3.2.0") ? "2.5.0" : "2.2.3");
    }

    /** Whether a cluster of this release is as far as the earliest target of the method. */
    public static boolean hasReachedTarget(Method method, MemberVersion release) {
        return since(release, method == Method.STAGED ? "2.3.0" : "2.5.0");
    }

    /**
     * Whether a roll must not pass a release of 2.x, since the settings of a container are derived
     * once, for the target.
     */
    public static boolean mustSkip2x(MemberVersion from, MemberVersion to) {
        return isNacos3(to) && !since(from, "2.5.0");
    }

    /** The targets after this one that the driver may suggest in its place, the earliest first. */
    public static List<MemberVersion> alternativesTo(MemberVersion target) {
        return Stream.of(PREFERRED_2X, PREFERRED_3X)
                .filter(one -> one.compareTo(target) > 0)
                .toList();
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
                                .formatted(TESTED_PATCHES.toArray()));
    }

    /** Why servers of this release cannot be replaced, whatever the target. */
    public static Optional<Obstacle> sourceObstacle(Method method, MemberVersion from) {

        return switch (method) {
            case STAGED ->
                    between(from, "1.3.0", "1.4.0") || between(from, "1.4.1", "1.5.0")
                            ? Optional.empty()
                            : refuse(
                                    "staged-source",
                                    "a staged upgrade begins at 1.3, or at 1.4.1 to 1.4.8",
                                    since(from, "1.3.0")
                                            ? OFFLINE_OFFER
                                            : firstByHand(from, "1.4.8"));
            case ROLLING ->
                    since(from, "2.0.2")
                            ? Optional.empty()
                            : refuse(
                                    "rolling-source",
                                    "a roll begins at 2.0.2 or later, not at " + from,
                                    OFFLINE_OFFER);
            case SINGLE, OFFLINE ->
                    since(from, "1.3.0")
                            ? Optional.empty()
                            : refuse(
                                    "single-source",
                                    subject(method) + " begins at 1.3 or later, not at " + from,
                                    firstByHand(from, "1.4.8"));
        };
    }

    private static String subject(Method method) {
        return method == Method.SINGLE ? "the upgrade of a single server" : "an offline upgrade";
    }

    private static String firstByHand(MemberVersion from, String to) {
        return "go to %s by hand first: catamaran plan --from %s --to %s".formatted(to, from, to);
    }

    /** Refuses a target that would not find the configs of the default namespace. */
    public static Optional<Obstacle> losesConfigs(MemberVersion from, MemberVersion to) {
        return NacosReleases.renamesDefaultNamespace(from, to)
                        && !NacosReleases.migratesDefaultNamespace(to)
                ? refuse(
                        "default-namespace-lost",
                        "Nacos %s does not migrate the configs of the default namespace, which would vanish"
                                .formatted(to),
                        "go to %s first; a second upgrade can go on from there"
                                .formatted(PREFERRED_3X))
                : Optional.empty();
    }

    private static Optional<Obstacle> targetObstacle(Run run) {
        MemberVersion to = run.to();
        Optional<Obstacle> closed = losesConfigs(run.from(), to).or(() -> unlisted(to));
        if (closed.isPresent()) {
            return closed;
        }
        String remedy =
                "name %s as the target".formatted(PREFERRED_2X)
                        + (isNacos3(to)
                                ? ", and %s after it: give catamaran upgrade init both --to and --then"
                                        .formatted(to)
                                : "");
        return switch (run.method()) {
            case STAGED ->
                    canFollowMember(to)
                            ? Optional.empty()
                            : refuse(
                                    "staged-target",
                                    "a staged upgrade ends at " + STAGED_TARGETS,
                                    remedy);
            case ROLLING ->
                    hasReachedTarget(Method.ROLLING, to) && !needsLast2xFirst(run.from(), to)
                            ? Optional.empty()
                            : refuse(
                                    "rolling-target",
                                    "a roll cannot go from %s to %s".formatted(run.from(), to),
                                    remedy);
            case SINGLE, OFFLINE ->
                    NacosReleases.canBeSingleTarget(to)
                            ? Optional.empty()
                            : refuse(
                                    "single-target",
                                    subject(run.method()) + " ends at 2.5 or later, not at " + to,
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
                        nodes == 2
                                ? OFFLINE_OFFER
                                : "use another of the strategies that catamaran plan lists");
    }

    /** As {@link #untested(MemberVersion)}, for one method. */
    public static Optional<Obstacle> untested(Method method, MemberVersion target) {
        return method == Method.OFFLINE && isNacos3(target)
                ? refuse(
                        UNTESTED_TARGET,
                        "no offline upgrade has run to Nacos 3.x",
                        "take %s. Or try it on a copy of the cluster, and give --accept %s"
                                .formatted(PREFERRED_2X, UNTESTED_TARGET))
                : untested(target);
    }

    /** The obstacle that {@code --accept untested-target} removes. */
    public static Optional<Obstacle> untested(MemberVersion target) {
        return !isNacos3(target)
                        || between(target, TESTED_3X.text(), "3.2.0")
                        || between(target, "3.2.2", "3.3.0")
                ? Optional.empty()
                : refuse(
                        UNTESTED_TARGET,
                        "of Nacos 3.x, the driver has only run to %s, 3.1 and 3.2.2, and the target is %s"
                                .formatted(TESTED_3X, target),
                        "take 3.2.2 or a later patch of it. Or read the target's upgrade notes, and"
                                + " give --accept "
                                + UNTESTED_TARGET);
    }

    /** Advises the newest known patch of the maintained release in the target's major version. */
    public static Optional<String> patchAdvice(MemberVersion target) {
        Predicate<MemberVersion> sameMajor = one -> one.major() == target.major();
        return NEWEST_PATCHES.stream()
                .filter(sameMajor)
                .filter(newest -> newest.compareTo(target) > 0)
                .findFirst()
                .map(
                        newest ->
                                "Nacos %s has security fixes that %s lacks. Catamaran accepts it, and was tested with %s."
                                        .formatted(
                                                newest,
                                                target,
                                                TESTED_PATCHES.stream()
                                                        .filter(sameMajor)
                                                        .findFirst()
                                                        .orElseThrow()));
    }

    private static Optional<Obstacle> refuse(String id, String reason, String remedy) {
        return Optional.of(new Obstacle(id, reason, remedy));
    }
}

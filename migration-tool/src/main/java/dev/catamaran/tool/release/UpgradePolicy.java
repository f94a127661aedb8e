package dev.catamaran.tool.release;

import static dev.catamaran.tool.release.NacosReleases.PREFERRED;
import static dev.catamaran.tool.release.NacosReleases.describe;

import dev.catamaran.judgement.MemberVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which upgrades the driver performs, by the table of releases. The driver, {@code plan} and {@code
 * doctor} all ask here.
 */
public final class UpgradePolicy {

    /** The key by which the operator accepts a target that was never run. */
    public static final String UNTESTED_TARGET = "untested-target";

    /** The releases that {@link #canFollowMember} accepts, for messages. */
    public static final String STAGED_TARGETS = describe(UpgradePolicy::canFollowMember);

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

    /**
     * Why the driver refuses.
     *
     * @param id a stable name, which {@code plan} prints
     */
    public record Obstacle(String id, String reason, String remedy) {}

    /** One job of the driver. */
    public record Run(Strategy strategy, MemberVersion from, MemberVersion to) {

        boolean isListed() {
            return from.compareTo(to) < 0
                    && sources(strategy, to).filter(range -> range.contains(from)).isPresent();
        }
    }

    private UpgradePolicy() {}

    private static Optional<ReleaseRange> sources(Strategy strategy, MemberVersion target) {
        return ReleaseTable.CURRENT.minorOf(target).flatMap(minor -> minor.sources(strategy));
    }

    /**
     * The fewest runs that lead to a release, through preferred ones. If none do, it is the direct
     * run, which then has an {@link #obstacle}.
     */
    public static List<Run> route(Strategy strategy, MemberVersion from, MemberVersion to) {
        return route(strategy, from, to, PREFERRED);
    }

    /** The same through other releases, of which the first that fits is taken. */
    public static List<Run> route(
            Strategy strategy, MemberVersion from, MemberVersion to, List<MemberVersion> hops) {
        return openRoute(strategy, from, to, hops).orElse(List.of(new Run(strategy, from, to)));
    }

    private static Optional<List<Run>> openRoute(
            Strategy strategy, MemberVersion from, MemberVersion to, List<MemberVersion> hops) {
        Run direct = new Run(strategy, from, to);
        if (direct.isListed()) {
            return Optional.of(List.of(direct));
        }
        return hops.stream()
                .map(hop -> new Run(strategy, from, hop))
                .filter(first -> first.isListed() && first.to.compareTo(to) < 0)
                .flatMap(
                        first ->
                                openRoute(strategy.next(), first.to, to, hops)
                                        .map(
                                                rest ->
                                                        Stream.concat(
                                                                        Stream.of(first),
                                                                        rest.stream())
                                                                .toList())
                                        .stream())
                .min(Comparator.comparing(List::size));
    }

    /** The targets after this one that the driver may suggest in its place, the earliest first. */
    public static List<MemberVersion> alternativesTo(MemberVersion target) {
        return PREFERRED.stream().filter(one -> one.compareTo(target) > 0).toList();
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
                .or(() -> sourceObstacle(run.strategy(), run.from()))
                .or(() -> unlisted(run.to()))
                .or(() -> targetObstacle(run));
    }

    /** Refuses a minor release that the table lacks. */
    public static Optional<Obstacle> unlisted(MemberVersion release) {
        return NacosReleases.isListed(release)
                ? Optional.empty()
                : refuse(
                        "unknown-version",
                        "Catamaran does not know Nacos %s; it knows the releases from %s"
                                .formatted(release, describe(any -> true)),
                        "check the number, or use a later Catamaran. The tested targets are "
                                + String.join(", ", NacosReleases.TESTED));
    }

    /** Why servers of this release cannot be replaced, whatever the target. */
    public static Optional<Obstacle> sourceObstacle(Strategy strategy, MemberVersion from) {
        if (canBeginAt(strategy, from)) {
            return Optional.empty();
        }
        MemberVersion lastOf1x =
                NacosReleases.ALL.stream()
                        .filter(Trait.NACOS_1)
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
        return refuse(
                id(strategy, "source"),
                "%s begins at %s, not at %s"
                        .formatted(
                                subject(strategy),
                                describe(one -> canBeginAt(strategy, one)),
                                from),
                canBeginAt(Strategy.OFFLINE, from)
                        ? OFFLINE_OFFER
                        : "go to %1$s by hand first: catamaran plan --from %2$s --to %1$s"
                                .formatted(lastOf1x, from));
    }

    private static boolean canBeginAt(Strategy strategy, MemberVersion from) {
        return ReleaseTable.CURRENT.releases().stream()
                .flatMap(minor -> minor.sources(strategy).stream())
                .anyMatch(range -> range.contains(from));
    }

    /** Whether a job of this strategy can end at a release. */
    public static boolean canEndAt(Strategy strategy, MemberVersion target) {
        return sources(strategy, target).isPresent();
    }

    /** Whether the staged upgrade can begin at this release. */
    public static boolean canPrecedeMember(MemberVersion release) {
        return canBeginAt(Strategy.STAGED, release);
    }

    /** Whether the staged upgrade can end at this release. */
    public static boolean canFollowMember(MemberVersion release) {
        return canEndAt(Strategy.STAGED, release);
    }

    private static Optional<Obstacle> targetObstacle(Run run) {
        if (run.isListed()) {
            return Optional.empty();
        }
        Strategy strategy = run.strategy();
        List<String> hops =
                route(strategy, run.from(), run.to()).stream().map(one -> one.to().text()).toList();
        if (hops.size() == 1) {
            return refuse(
                    id(strategy, "target"),
                    "%s ends at %s, not at %s"
                            .formatted(
                                    subject(strategy),
                                    describe(one -> canEndAt(strategy, one)),
                                    run.to()),
                    "name %s as the target".formatted(PREFERRED.get(0)));
        }
        return refuse(
                id(strategy, "target"),
                "%s cannot go straight from %s to %s"
                        .formatted(subject(strategy), run.from(), run.to()),
                "go through %s. catamaran upgrade init writes a file with that route"
                        .formatted(String.join(" and ", hops.subList(0, hops.size() - 1))));
    }

    private static String id(Strategy strategy, String side) {
        return (strategy.hasOutage() ? Strategy.SINGLE : strategy).key() + "-" + side;
    }

    private static String subject(Strategy strategy) {
        return switch (strategy) {
            case STAGED -> "a staged upgrade";
            case ROLLING -> "a roll";
            case SINGLE -> "the upgrade of a single server";
            case OFFLINE -> "an offline upgrade";
        };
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

    /** The obstacle that {@code --accept untested-target} removes. */
    public static Optional<Obstacle> untested(Strategy strategy, MemberVersion target) {
        return isSupported(strategy, target)
                        || Stream.of(Strategy.values()).noneMatch(one -> canEndAt(one, target))
                ? Optional.empty()
                : refuse(
                        UNTESTED_TARGET,
                        "the driver has not run to Nacos %s with the %s strategy. The tested targets are %s"
                                .formatted(
                                        target,
                                        strategy.key(),
                                        NacosReleases.TESTED.stream()
                                                .filter(
                                                        one ->
                                                                isSupported(
                                                                        strategy,
                                                                        NacosReleases.version(one)))
                                                .collect(Collectors.joining(", "))),
                        "take one of those. Or read the target's upgrade notes, and give --accept "
                                + UNTESTED_TARGET);
    }

    private static boolean isSupported(Strategy strategy, MemberVersion target) {
        return ReleaseTable.CURRENT
                .minorOf(target)
                .filter(minor -> !minor.untested().orElse("").contains(strategy.key()))
                .flatMap(ReleaseTable.Minor::supported)
                .filter(first -> NacosReleases.version(first).compareTo(target) <= 0)
                .isPresent();
    }

    /** Advises the next preferred release of the target's major version, unless it is one. */
    public static Optional<String> patchAdvice(MemberVersion target) {
        return PREFERRED.stream()
                .filter(newest -> newest.major() == target.major() && newest.compareTo(target) >= 0)
                .findFirst()
                .filter(newest -> newest.compareTo(target) > 0)
                .map(
                        newest ->
                                "Nacos %s has security fixes that %s lacks."
                                        .formatted(newest, target));
    }

    private static Optional<Obstacle> refuse(String id, String reason, String remedy) {
        return Optional.of(new Obstacle(id, reason, remedy));
    }
}

package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.plan.Way.Stop;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Obstacle;
import dev.catamaran.tool.release.UpgradePolicy.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The ways that {@code catamaran upgrade} drives, as {@link UpgradePolicy} decides them. */
final class DriverWays {

    /** The driver's default soak in JRAFT, and its default pause after each node. */
    private static final int SOAK_SECONDS = 600;

    private static final int SETTLE_SECONDS = 30;

    private DriverWays() {}

    static Way of(Situation s, Strategy strategy) {
        Kind kind = Kind.valueOf(strategy.name());
        List<Stop> stops = Stops.ofWay(s, exact -> stops(exact, strategy));
        if (!stops.isEmpty()) {
            return new Way(kind, List.of(), stops, List.of(), true);
        }

        List<Run> route = UpgradePolicy.route(strategy, s.from(), s.to());
        List<Hop> hops = new ArrayList<>();
        for (Run run : route) {
            if (run.strategy().hasMembers()) {
                hops.add(toCatamaran(s, run.to(), commands(s, route, " --until soak")));
                hops.add(toNacos(s, run.to()));
            } else {
                List<String> commands =
                        hops.isEmpty()
                                ? commands(s, route, "")
                                : List.of(upgrade(s, strategy) + "      # goes on by itself");
                hops.add(
                        isOffline(s, strategy)
                                ? offline(s.at(run.from()), run.to(), commands)
                                : replace(s.at(run.from()), run.to(), commands));
            }
        }
        return new Way(kind, hops, stops, risks(s, strategy), true);
    }

    private static boolean isOffline(Situation s, Strategy strategy) {
        return strategy.hasOutage() && !s.standalone();
    }

    private static List<Stop> stops(Situation s, Strategy strategy) {
        List<Obstacle> obstacles = new ArrayList<>();
        for (Run run : UpgradePolicy.route(strategy, s.from(), s.to())) {
            UpgradePolicy.obstacle(run).ifPresent(obstacles::add);
        }
        if (!strategy.hasOutage()) {
            UpgradePolicy.sizeObstacle(s.nodes()).ifPresent(obstacles::add);
            if (s.storage() == Storage.EMBEDDED) {
                obstacles.add(UpgradePolicy.EMBEDDED_STORAGE);
            }
        }
        return obstacles.stream().map(Stops::of).toList();
    }

    private static List<String> risks(Situation s, Strategy strategy) {
        List<String> risks = new ArrayList<>();
        if (strategy.hasOutage()) {
            risks.add(
                    s.standalone()
                            ? "no server answers while it is replaced"
                            : "no server answers for one to three minutes");
        } else {
            risks.add(
                    "while Nacos servers are in the cluster some of their defects remain, and"
                        + " consumers may miss an instance for seconds, as in a rolling restart:"
                        + " docs/limits.md");
        }
        if (!strategy.hasOutage() && s.storage() == Storage.UNKNOWN) {
            risks.add(
                    "with embedded storage this way is closed: say --storage embedded or external");
        }
        untested(s, strategy)
                .ifPresent(untested -> risks.add(untested.reason() + ": " + untested.remedy()));
        return risks;
    }

    /** The last job of a route may have another strategy than the first. */
    private static Optional<UpgradePolicy.Obstacle> untested(Situation s, Strategy first) {
        List<Run> route = UpgradePolicy.route(first, s.from(), s.to());
        return UpgradePolicy.untested(route.get(route.size() - 1).strategy(), s.to());
    }

    private static String upgrade(Situation s, Strategy strategy) {
        return "catamaran upgrade upgrade.yaml"
                + untested(s, strategy).map(untested -> " --accept " + untested.id()).orElse("");
    }

    private static List<String> commands(Situation s, List<Run> route, String options) {
        return List.of(
                "catamaran upgrade init%s --member NODE:8848 --ssh USER --to %s --out upgrade.yaml      # for containers, see its --help"
                        .formatted(
                                isOffline(s, route.get(0).strategy()) ? " --offline" : "",
                                route.stream()
                                        .map(run -> "nacos-server-" + run.to() + ".tar.gz")
                                        .collect(Collectors.joining(" --then "))),
                upgrade(s, route.get(0).strategy()) + " --dry-run",
                upgrade(s, route.get(0).strategy()) + options);
    }

    private static Hop replace(Situation s, MemberVersion to, List<String> commands) {
        String why =
                s.standalone()
                        ? "the driver extends the database and converts a copy of the data;"
                              + " catamaran upgrade rollback upgrade.yaml returns to the old server"
                        : "the driver extends the database, carries the settings over and restarts"
                                + " each server once";
        List<String> checks = new ArrayList<>();
        if (!s.standalone() && Trait.HAS_DOUBLE_WRITE.test(s.from())) {
            checks.add(
                    "every node serves from its 2.x store (upgraded=true); the driver then closes"
                            + " the double write");
        }
        if (!s.standalone() && NacosReleases.needsRebuiltLogs(s.from(), to)) {
            why +=
                    ". It rebuilds the raft logs, on which %s could otherwise refuse every write; a roll by hand must pass %s"
                            .formatted(to, PathPlanner.WITH_ROCKSDB_7);
        }
        checks.addAll(Changes.besidesTheDatabase(s, to));
        return new Hop(
                (s.standalone() ? "upgrade " : "roll ") + s.from() + " to " + to,
                s.from(),
                to,
                why,
                checks,
                commands,
                (long) s.nodes() * (NacosReleases.replaceSeconds(s.from(), to) + SETTLE_SECONDS),
                !s.standalone());
    }

    private static Hop offline(Situation s, MemberVersion to, List<String> commands) {
        return new Hop(
                "upgrade " + s.from() + " to " + to,
                s.from(),
                to,
                "the driver stops all servers, and starts the target on a converted copy of the"
                        + " newest data; catamaran upgrade rollback upgrade.yaml returns to the old"
                        + " servers",
                Changes.besidesTheDatabase(s, to),
                commands,
                NacosReleases.replaceSeconds(s.from(), to) + SETTLE_SECONDS,
                false);
    }

    private static Hop toCatamaran(Situation s, MemberVersion to, List<String> commands) {
        return new Hop(
                "replace the servers by Catamaran members, and switch to the 2.x store",
                s.from(),
                s.from(),
                "members keep both stores equal and switch at a fence, so no 2.0 or 2.1 is needed;"
                        + " catamaran upgrade rollback upgrade.yaml returns to 1.x",
                Changes.besidesTheDatabase(s, to),
                commands,
                (long) s.nodes()
                                * (NacosReleases.replaceSeconds(s.from(), s.from())
                                        + SETTLE_SECONDS)
                        + SOAK_SECONDS,
                false);
    }

    private static Hop toNacos(Situation s, MemberVersion to) {
        return new Hop(
                "finalize, and replace the members by Nacos " + to,
                s.from(),
                to,
                "FINALIZED ends the 1.x store; each Nacos server then starts on the home of a"
                        + " member",
                List.of(
                        "the applications have worked during the soak: catamaran status --member"
                                + " NODE:8848"),
                List.of(
                        "catamaran upgrade upgrade.yaml      # goes on where it stopped, and asks"
                                + " before FINALIZED"),
                (long) s.nodes() * (NacosReleases.replaceSeconds(to, to) + SETTLE_SECONDS),
                true);
    }
}

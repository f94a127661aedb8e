package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.plan.Way.Stop;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Method;
import dev.catamaran.tool.release.UpgradePolicy.Obstacle;
import dev.catamaran.tool.release.UpgradePolicy.Run;
import java.util.ArrayList;
import java.util.List;

/** The ways that {@code catamaran upgrade} drives, as {@link UpgradePolicy} decides them. */
final class DriverWays {

    /** The driver's default soak in JRAFT, and its default pause after each node. */
    private static final int SOAK_SECONDS = 600;

    private static final int SETTLE_SECONDS = 30;

    private DriverWays() {}

    static Way of(Situation s, Method method) {
        Kind kind =
                switch (method) {
                    case STAGED -> Kind.STAGED;
                    case ROLLING -> Kind.ROLLING;
                    case SINGLE -> Kind.SINGLE;
                    case OFFLINE -> Kind.OFFLINE;
                };
        List<Stop> stops = Stops.ofWay(s, exact -> stops(exact, method));
        if (!stops.isEmpty()) {
            return new Way(kind, List.of(), stops, List.of(), true);
        }
        List<Hop> hops = new ArrayList<>();
        for (Run run : UpgradePolicy.route(method, s.from(), s.to())) {
            if (run.method() == Method.OFFLINE) {
                hops.add(offline(s));
            } else if (run.method() == Method.STAGED) {
                hops.add(toCatamaran(s, run.to()));
                hops.add(toNacos(s, run.to()));
            } else {
                hops.add(
                        replace(
                                s.at(run.from()),
                                run.to(),
                                hops.isEmpty()
                                        ? commands(s, run.to(), "")
                                        : List.of(upgrade(s) + "      # goes on by itself")));
            }
        }
        return new Way(kind, hops, stops, risks(s, method), true);
    }

    private static List<Stop> stops(Situation s, Method method) {
        List<Obstacle> obstacles = new ArrayList<>();
        for (Run run : UpgradePolicy.route(method, s.from(), s.to())) {
            UpgradePolicy.obstacle(run).ifPresent(obstacles::add);
        }
        if (method == Method.STAGED || method == Method.ROLLING) {
            UpgradePolicy.sizeObstacle(s.nodes()).ifPresent(obstacles::add);
            if (s.storage() == Storage.EMBEDDED) {
                obstacles.add(UpgradePolicy.EMBEDDED_STORAGE);
            }
        }
        return obstacles.stream().map(Stops::of).toList();
    }

    private static List<String> risks(Situation s, Method method) {
        if (method == Method.SINGLE) {
            return List.of("no server answers while it is replaced");
        }
        if (method == Method.OFFLINE) {
            return List.of("no server answers for one to three minutes");
        }
        List<String> risks = new ArrayList<>();
        risks.add(
                "while Nacos servers are in the cluster some of their defects remain, and consumers"
                    + " may miss an instance for seconds, as in a rolling restart: docs/limits.md");
        if (s.storage() == Storage.UNKNOWN) {
            risks.add(
                    "with embedded storage this way is closed: say --storage embedded or external");
        }
        UpgradePolicy.untested(s.to())
                .ifPresent(untested -> risks.add(untested.reason() + ": " + untested.remedy()));
        return risks;
    }

    private static String upgrade(Situation s) {
        return upgrade(s, Method.ROLLING);
    }

    private static String upgrade(Situation s, Method method) {
        return "catamaran upgrade upgrade.yaml"
                + UpgradePolicy.untested(method, s.to())
                        .map(untested -> " --accept " + untested.id())
                        .orElse("");
    }

    private static List<String> commands(Situation s, MemberVersion first, String options) {
        return List.of(
                "catamaran upgrade init --member NODE:8848 --ssh USER --to nacos-server-%s.tar.gz%s --out upgrade.yaml"
                                .formatted(
                                        first,
                                        first.equals(s.to())
                                                ? ""
                                                : " --then nacos-server-" + s.to() + ".tar.gz")
                        + "      # for containers, see its --help",
                upgrade(s) + " --dry-run",
                upgrade(s) + options);
    }

    private static Hop replace(Situation s, MemberVersion to, List<String> commands) {
        String why =
                s.standalone()
                        ? "the driver extends the database and converts a copy of the data;"
                              + " catamaran upgrade rollback upgrade.yaml returns to the old server"
                        : "the driver extends the database, carries the settings over and restarts"
                                + " each server once";
        List<String> checks = new ArrayList<>();
        if (!s.standalone() && NacosReleases.hasDoubleWrite(s.from())) {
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
                (long) s.nodes() * (RestartTimes.replaceSeconds(s.from(), to) + SETTLE_SECONDS),
                !s.standalone());
    }

    private static Hop offline(Situation s) {
        return new Hop(
                "upgrade " + s.from() + " to " + s.to(),
                s.from(),
                s.to(),
                "the driver stops all servers, and starts the target on a converted copy of the"
                        + " newest data; catamaran upgrade rollback upgrade.yaml returns to the old"
                        + " servers",
                Changes.besidesTheDatabase(s, s.to()),
                commands(s, s.to(), "").stream()
                        .map(line -> line.replace(upgrade(s), upgrade(s, Method.OFFLINE)))
                        .map(line -> line.replace("upgrade init", "upgrade init --offline"))
                        .toList(),
                RestartTimes.replaceSeconds(s.from(), s.to()) + SETTLE_SECONDS,
                false);
    }

    private static Hop toCatamaran(Situation s, MemberVersion to) {
        return new Hop(
                "replace the servers by Catamaran members, and switch to the 2.x store",
                s.from(),
                s.from(),
                "members keep both stores equal and switch at a fence, so no 2.0 or 2.1 is needed;"
                        + " catamaran upgrade rollback upgrade.yaml returns to 1.x",
                Changes.besidesTheDatabase(s, to),
                commands(s, to, " --until soak"),
                (long) s.nodes()
                                * (RestartTimes.replaceSeconds(s.from(), s.from()) + SETTLE_SECONDS)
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
                (long) s.nodes() * (RestartTimes.replaceSeconds(to, to) + SETTLE_SECONDS),
                true);
    }
}

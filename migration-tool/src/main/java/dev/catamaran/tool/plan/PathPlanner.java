package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.plan.Way.Stop;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the ways from one version to another, and says which are closed. Pure: the same situation
 * gives the same plan.
 */
public final class PathPlanner {

    private static final MemberVersion WITH_DOUBLE_WRITE = NacosReleases.waypoint("double-write");
    static final MemberVersion WITH_ROCKSDB_7 = NacosReleases.waypoint("rocksdb-7");

    private PathPlanner() {}

    /**
     * The rolling way and the parallel way, each open or closed with its reasons; and the direct
     * one where it would lose records; out of 1.x, also the staged way; for a standalone server,
     * also the single way.
     */
    public static List<Way> plan(Situation situation) {
        List<Way> ways = new ArrayList<>(List.of(rolling(situation), parallel(situation)));
        List<Stop> jumps =
                Stops.ofAnyMeaning(situation, exact -> Stops.ofJump(exact).stream().toList());
        if (!jumps.isEmpty()) {
            ways.add(new Way(Kind.DIRECT, List.of(), jumps, List.of()));
        }
        if (leavesOld(situation)) {
            ways.add(DriverWays.of(situation, Strategy.ofCluster(situation.from().text(), false)));
        }
        if (situation.standalone() || byDriver(situation).kind() == Kind.OFFLINE) {
            ways.add(byDriver(situation));
        }
        return ways;
    }

    /** The way that {@code catamaran upgrade} would take, offline if only that is open. */
    public static Way byDriver(Situation s) {
        Way usual = DriverWays.of(s, s.strategy(false));
        if (usual.isOpen() || s.nodes() < 2) {
            return usual;
        }
        Way offline = DriverWays.of(s, s.strategy(true));
        return offline.isOpen() ? offline : usual;
    }

    /**
     * The driver's way, or else a second cluster. A roll by hand is advised only within 1.x, where
     * neither applies. Empty when all are closed.
     */
    public static Optional<Way> advised(Situation s) {
        return Stream.of(byDriver(s), parallel(s), rolling(s)).filter(Way::isOpen).findFirst();
    }

    static boolean leavesOld(Situation s) {
        return Trait.NACOS_1.test(s.from()) && Trait.SERVES_GRPC.test(s.to());
    }

    private static Way rolling(Situation s) {
        Way driven = DriverWays.of(s, s.strategy(false));
        if (driven.kind() == Kind.ROLLING && driven.isOpen()) {
            return driven;
        }
        List<MemberVersion> versions = waypoints(s);
        List<Stop> stops = Stops.ofWay(s, exact -> Stops.ofRolling(exact, waypoints(exact)));
        List<String> risks = new ArrayList<>();
        if (driven.kind() == Kind.ROLLING && stops.isEmpty()) {
            for (Stop stop : driven.stops()) {
                risks.add(
                        "these steps are by hand, since catamaran upgrade refuses: %s. Instead: %s"
                                .formatted(stop.what(), stop.instead()));
            }
        }
        if (leavesOld(s) && !s.standalone()) {
            risks.add(
                    "Nacos servers lose acknowledged writes on this way: 5 of 577 in a measured"
                            + " roll from 1.4.2 to 2.0.3, each within 10 s after a node went away");
            risks.add(
                    "until the double write is closed a restart while another member is down makes"
                            + " a 2.0 node fall back to 1.X; it does not heal and loses"
                            + " acknowledged writes (catamaran explain tells when it happened)");
        }
        if (leavesOld(s) && s.storage() == Storage.UNKNOWN && s.nodes() > 1) {
            risks.add(
                    "if the configuration lives in the servers (embedded storage, a group"
                            + " nacos_config) this way is closed: say --storage embedded or"
                            + " external");
        }
        if (!stops.isEmpty()) {
            return new Way(Kind.ROLLING, List.of(), stops, risks);
        }
        List<Hop> hops = new ArrayList<>();
        for (int i = 1; i < versions.size(); i++) {
            Situation here = s.at(versions.get(i - 1));
            MemberVersion next = versions.get(i);
            if (i == 1 && mayStillWriteTwice(s) && !NacosReleases.isSameMinor(next, s.from())) {
                hops.add(Hops.closeDoubleWrite(here, s.from()));
            }
            hops.add(Hops.roll(here, next));
            if (Trait.NACOS_1.test(here.from()) && Trait.SERVES_GRPC.test(next)) {
                hops.add(Hops.closeDoubleWrite(here, next));
            }
        }
        return new Way(Kind.ROLLING, hops, stops, risks);
    }

    /** A cluster of 2.0 or 2.1 may still serve from its 1.x model, even if it was never 1.x. */
    private static boolean mayStillWriteTwice(Situation s) {
        return !s.standalone() && Trait.HAS_DOUBLE_WRITE.test(s.from());
    }

    /** What must be true before the wanted version starts, whichever way leads there. */
    public static List<String> preconditions(Situation s) {
        // the driver extends Derby itself
        return s.storage() == Storage.EMBEDDED && byDriver(s).isOpen()
                ? Changes.besidesTheDatabase(s, s.to())
                : Changes.between(s, s.to());
    }

    /** The commands that prepare an external database for the wanted version. */
    public static List<String> schemaCommands(Situation s) {
        return Changes.schemaCommands(s, s.to());
    }

    /** The releases that a roll by hand passes, the first and the last included. */
    private static List<MemberVersion> waypoints(Situation s) {
        List<MemberVersion> versions = new ArrayList<>(List.of(s.from()));
        if (Trait.NACOS_1.test(s.from()) && !Trait.READS_1X_STORE_BY_DEFAULT.test(s.to())) {
            versions.add(WITH_DOUBLE_WRITE);
        }
        if (NacosReleases.needsRebuiltLogs(versions.get(versions.size() - 1), s.to())) {
            versions.add(WITH_ROCKSDB_7);
        }
        UpgradePolicy.route(Strategy.ofCluster(s.from().text(), false), s.from(), s.to())
                .forEach(run -> versions.add(run.to()));
        return versions;
    }

    private static Way parallel(Situation s) {
        List<Stop> stops = new ArrayList<>(Stops.ofAnyMeaning(s, Stops::ofBoth));
        if (stops.isEmpty()
                && Trait.NACOS_1.test(s.to())
                && Trait.NACOS_1.test(s.from())
                && !Stops.isDown(s)) {
            stops.add(
                    new Stop(
                            "nothing-to-gain",
                            "a second cluster of 1.x brings nothing that a restart does not",
                            "roll"));
        }
        List<String> risks =
                List.of(
                        "the new cluster has other addresses: every client must be pointed to it",
                        "ephemeral instances are not carried: they register themselves when their"
                                + " clients come");
        if (!stops.isEmpty()) {
            return new Way(Kind.PARALLEL, List.of(), stops, risks);
        }
        return new Way(
                Kind.PARALLEL,
                List.of(
                        Hops.fresh(s),
                        Hops.copy(s),
                        Hops.canBridge(s) ? Hops.bridgeClients(s) : Hops.moveClients(s)),
                stops,
                risks);
    }
}

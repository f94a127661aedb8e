package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.plan.Way.Stop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Plans the ways from one version to another, and says which are closed. Pure: the same situation
 * gives the same plan.
 */
public final class PathPlanner {

    private PathPlanner() {}

    /**
     * The rolling way and the parallel way, each open or closed with its reasons; and the direct
     * one where it would lose records; out of 1.x, also the staged way.
     */
    public static List<Way> plan(Situation situation) {
        List<Way> ways = new ArrayList<>(List.of(rolling(situation), parallel(situation)));
        List<Stop> jumps =
                Stops.ofAnyMeaning(situation, exact -> Stops.ofJump(exact).stream().toList());
        if (!jumps.isEmpty()) {
            ways.add(new Way(Kind.DIRECT, List.of(), jumps, List.of()));
        }
        if (leavesOld(situation)) {
            ways.add(StagedWay.of(situation));
        }
        return ways;
    }

    /** The way to take: the open one that risks least and asks least; empty when all are closed. */
    public static Optional<Way> advised(Situation situation) {
        List<Kind> order =
                leavesOld(situation)
                        ? List.of(Kind.STAGED, Kind.PARALLEL, Kind.ROLLING)
                        : List.of(Kind.ROLLING, Kind.PARALLEL);
        return plan(situation).stream()
                .filter(Way::isOpen)
                .min(Comparator.comparing(way -> order.indexOf(way.kind())));
    }

    static boolean leavesOld(Situation s) {
        return s.from().below2() && !s.to().below2();
    }

    private static Way rolling(Situation s) {
        List<Stop> stops = new ArrayList<>(Stops.ofAnyMeaning(s, Stops::ofBoth));
        List<MemberVersion> versions = waypoints(s);
        stops.addAll(Stops.ofAnyMeaning(s, exact -> Stops.ofRolling(exact, waypoints(exact))));
        List<String> risks = new ArrayList<>();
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
            if (i == 1 && mayStillWriteTwice(s) && next.minor() != s.from().minor()) {
                hops.add(Hops.closeDoubleWrite(here, s.from()));
            }
            hops.add(Hops.roll(here, next));
            if (here.from().below2() && !next.below2()) {
                hops.add(Hops.closeDoubleWrite(here, next));
            }
        }
        return new Way(Kind.ROLLING, hops, stops, risks);
    }

    /** A cluster of 2.0 or 2.1 may still serve from its 1.x model, even if it was never 1.x. */
    private static boolean mayStillWriteTwice(Situation s) {
        return !s.standalone()
                && !s.from().below2()
                && Releases.isBelow(s.from(), Releases.WITHOUT_1X);
    }

    /** What must be true before the wanted version starts, whichever way leads there. */
    public static List<String> preconditions(Situation s) {
        return Changes.between(s, s.to());
    }

    /** The commands that prepare an external database for the wanted version. */
    public static List<String> schemaCommands(Situation s) {
        return Changes.schemaCommands(s, s.to());
    }

    /** The releases that a roll must pass, the last one included and the first one not. */
    public static List<MemberVersion> hops(MemberVersion from, MemberVersion to) {
        List<MemberVersion> all =
                waypoints(new Situation(from, to, 3, Storage.EXTERNAL, OptionalLong.empty()));
        return all.subList(1, all.size());
    }

    /** Whether the later release writes raft logs that the earlier one cannot read. */
    public static boolean changesRocksDb(MemberVersion from, MemberVersion to) {
        return !Releases.rocks(from).equals(Releases.rocks(to));
    }

    /** Versions to pass, the first and the last included. */
    static List<MemberVersion> waypoints(Situation s) {
        List<MemberVersion> versions = new ArrayList<>();
        versions.add(s.from());
        for (MemberVersion stage :
                List.of(
                        Releases.BRIDGE,
                        Releases.AFTER_BRIDGE,
                        Releases.ROCKS_8,
                        Releases.LAST_2X)) {
            boolean ahead = Releases.isBelow(s.from(), stage) && Releases.isBelow(stage, s.to());
            if (ahead && needed(s, stage)) {
                versions.add(stage);
            }
        }
        versions.add(s.to());
        return versions;
    }

    private static boolean needed(Situation s, MemberVersion stage) {
        if (stage.equals(Releases.BRIDGE)) {
            return s.from().below2() && !Releases.isBelow(s.to(), Releases.UPGRADE_OFF);
        }
        if (stage.equals(Releases.LAST_2X)) {
            return !Releases.isBelow(s.to(), Releases.FIRST_3X);
        }
        return true;
    }

    private static Way parallel(Situation s) {
        List<Stop> stops = new ArrayList<>(Stops.ofAnyMeaning(s, Stops::ofBoth));
        if (s.to().below2() && s.from().below2() && !Stops.isDown(s)) {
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

package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.plan.Way.Stop;
import java.util.ArrayList;
import java.util.List;

/** The way out of 1.x through Catamaran, which {@code catamaran upgrade} drives. */
final class StagedWay {

    private static final MemberVersion FIRST_SOURCE = Releases.v("1.3.0");
    private static final MemberVersion FIRST_TARGET = Releases.v("2.3.0");
    private static final int MIN_NODES = 3;

    /** The driver's default soak in JRAFT, and its default pause after each node. */
    private static final int SOAK_SECONDS = 600;

    private static final int SETTLE_SECONDS = 30;

    private StagedWay() {}

    static Way of(Situation s) {
        List<Stop> stops = new ArrayList<>(Stops.ofAnyMeaning(s, Stops::ofBoth));
        stops.addAll(Stops.ofAnyMeaning(s, StagedWay::stops));
        if (!stops.isEmpty()) {
            return new Way(Kind.STAGED, List.of(), stops, List.of());
        }
        List<String> risks = new ArrayList<>();
        risks.add(
                "while Nacos servers are in the cluster some of their defects remain, and consumers"
                    + " may miss an instance for seconds, as in a rolling restart: docs/limits.md");
        if (s.storage() == Storage.UNKNOWN) {
            risks.add(
                    "with embedded storage this way is closed: say --storage embedded or external");
        }
        MemberVersion last2x =
                Releases.isBelow(s.to(), Releases.FIRST_3X) ? s.to() : Releases.LAST_2X;
        List<Hop> hops = new ArrayList<>(List.of(toCatamaran(s, last2x), toNacos(s, last2x)));
        if (!last2x.equals(s.to())) {
            hops.add(Hops.roll(s.at(last2x), s.to()));
        }
        return new Way(Kind.STAGED, hops, stops, risks);
    }

    private static List<Stop> stops(Situation s) {
        List<Stop> stops = new ArrayList<>();
        if (Releases.isBelow(s.from(), FIRST_SOURCE)
                || s.from().compareTo(Releases.FIRST_JRAFT_STORE) == 0) {
            stops.add(
                    new Stop(
                            "staged-source",
                            "catamaran upgrade replaces servers of 1.3, and of 1.4 from 1.4.1 on",
                            "roll to 1.4.8 first, or take the parallel way"));
        }
        if (Releases.isBelow(s.to(), FIRST_TARGET)) {
            stops.add(
                    new Stop(
                            "staged-target",
                            "catamaran upgrade hands over to 2.3 to 2.5",
                            "aim at " + Releases.LAST_2X + ", or take the parallel way"));
        }
        if (s.nodes() < MIN_NODES) {
            stops.add(
                    new Stop(
                            "too-few-nodes",
                            "a majority must run while one node is replaced, which takes three"
                                    + " nodes",
                            "take the parallel way"));
        }
        if (s.storage() == Storage.EMBEDDED) {
            stops.add(
                    new Stop(
                            "embedded-storage",
                            "Catamaran members keep no configuration, so it must be in a database"
                                    + " of its own",
                            "take the parallel way; or stop the servers and move the configuration"
                                    + " to MySQL first: "
                                    + Changes.IMPORT_DERBY));
        }
        return stops;
    }

    private static Hop toCatamaran(Situation s, MemberVersion to) {
        List<String> checks = new ArrayList<>();
        checks.add("each node has Java 17, Catamaran and the archive of Nacos " + to);
        checks.addAll(Changes.between(s, to));
        List<String> commands = new ArrayList<>();
        commands.add("catamaran doctor --members NODE:8848");
        commands.addAll(Changes.schemaCommands(s, to));
        commands.addAll(
                List.of(
                        "catamaran upgrade init --member NODE:8848 --out upgrade.yaml      # then"
                                + " fill in how your servers are stopped and started",
                        "catamaran upgrade upgrade.yaml --dry-run",
                        "catamaran upgrade upgrade.yaml --until soak"));
        return new Hop(
                "replace the servers by Catamaran members, and switch to the 2.x store",
                s.from(),
                s.from(),
                "members keep both stores equal and switch at a fence, so no 2.0 or 2.1 is needed;"
                        + " catamaran upgrade rollback upgrade.yaml returns to 1.x",
                checks,
                commands,
                (long) s.nodes() * (Releases.replaceSeconds(s.from(), s.from()) + SETTLE_SECONDS)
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
                (long) s.nodes() * (Releases.replaceSeconds(to, to) + SETTLE_SECONDS),
                true);
    }
}

package dev.catamaran.tool.explain;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.plan.PathPlanner;
import dev.catamaran.tool.plan.Situation;
import dev.catamaran.tool.plan.VersionRange;
import dev.catamaran.tool.plan.Way;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.plan.Way.Stop;
import dev.catamaran.tool.release.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a planned hop would lose if the servers were replaced on their homes. Pure. */
final class HopRules {

    /** Nothing is lost by it. */
    private static final String THERE_ALREADY = "same-version";

    private HopRules() {}

    static List<Finding> findings(List<LiveNode> live, VersionRange to) {
        boolean standalone = live.stream().allMatch(node -> node.deployment().standalone());
        Situation.Storage storage =
                live.stream()
                        .map(node -> node.deployment().storage())
                        .min(Comparator.naturalOrder())
                        .orElse(Situation.Storage.UNKNOWN);
        Map<String, MemberVersion> versions = new TreeMap<>();
        live.stream()
                .filter(node -> node.reasons().isEmpty())
                .flatMap(node -> node.version().flatMap(MemberVersion::parse).stream())
                .forEach(version -> versions.put(version.text(), version));
        List<Finding> found = new ArrayList<>();
        live.stream()
                .filter(node -> node.trouble().isEmpty() && node.reasons().isEmpty())
                .filter(node -> node.version().flatMap(MemberVersion::parse).isEmpty())
                .map(node -> untold(node, to.newest()))
                .forEach(found::add);
        for (MemberVersion from : versions.values()) {
            Situation situation =
                    new Situation(
                            VersionRange.of(from),
                            to,
                            live.size(),
                            standalone,
                            storage,
                            OptionalLong.empty());
            for (Way way : PathPlanner.plan(situation)) {
                if (way.kind() == Kind.ROLLING || way.kind() == Kind.DIRECT) {
                    way.stops().stream()
                            .filter(stop -> !stop.id().equals(THERE_ALREADY))
                            .map(stop -> finding(situation, way.kind(), stop))
                            .forEach(found::add);
                }
            }
            preconditions(situation).ifPresent(found::add);
            if (Trait.SERVES_GRPC.test(to.newest()) && from.compareTo(to.newest()) < 0) {
                found.add(driver(situation));
            }
        }
        if (!Trait.READS_1X_STORE_BY_DEFAULT.test(to.newest())) {
            live.stream()
                    .filter(node -> node.upgrade().filter(u -> !u.upgraded()).isPresent())
                    .map(node -> notUpgraded(node, to))
                    .forEach(found::add);
        }
        return found;
    }

    private static Optional<Finding> preconditions(Situation s) {
        List<String> checks = PathPlanner.preconditions(s);
        if (checks.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Finding(
                        "planned-preconditions",
                        Severity.NOTE,
                        0,
                        "",
                        "planned",
                        "releases from " + s.from() + " to " + s.to() + " need preparation",
                        "none of this can be seen from outside, so none of it was checked",
                        List.of(),
                        Stream.concat(
                                        checks.stream().map(check -> "check: " + check),
                                        PathPlanner.schemaCommands(s).stream())
                                .toList()));
    }

    private static Finding driver(Situation s) {
        Way way = PathPlanner.byDriver(s);
        if (!way.isOpen()) {
            return new Finding(
                    "upgrade-refused",
                    Severity.NOTE,
                    0,
                    "",
                    "planned",
                    "catamaran upgrade cannot take these servers from "
                            + s.from()
                            + " to "
                            + s.to(),
                    String.join("; ", way.stops().stream().map(Stop::what).toList()),
                    List.of(),
                    way.stops().stream().map(Stop::instead).toList());
        }
        return new Finding(
                way.kind().name().toLowerCase(Locale.ROOT) + "-way-open",
                Severity.NOTE,
                0,
                "",
                "planned",
                "the way from " + s.from() + " to " + s.to() + " through Catamaran is open",
                way.hops().get(0).why()
                        + ". Any findings about planned hops concern only replacing servers by"
                        + " hand",
                List.of(),
                way.hops().stream().flatMap(hop -> hop.commands().stream()).toList());
    }

    private static Finding notUpgraded(LiveNode node, VersionRange to) {
        return new Finding(
                "planned-hop-not-upgraded",
                Severity.OUTAGE,
                10,
                node.address(),
                "planned",
                "it still serves from its 1.x model, which " + to.text() + " does not read",
                "2.1 reads it only with nacos.core.support.upgrade.from.1x=true, and later releases"
                        + " never",
                List.of("upgraded=false"),
                List.of("wait until every node shows upgraded=true, then close the double write"));
    }

    /** Silence about a hop that nobody could judge would pass for a free way. */
    private static Finding untold(LiveNode node, MemberVersion to) {
        return new Finding(
                "planned-hop-from-unknown",
                Severity.WARNING,
                10,
                node.address(),
                "planned",
                "it does not tell its version: whether " + to + " can follow it is not known",
                "some hops lose every persistent service",
                List.of(),
                List.of(
                        "find its version out, then ask: catamaran plan --from VERSION --to "
                                + to));
    }

    private static Finding finding(Situation situation, Kind kind, Stop stop) {
        String hop = situation.from() + " to " + situation.to();
        return new Finding(
                "planned-hop-" + stop.id(),
                Severity.OUTAGE,
                stop.id().equals("rocksdb-downgrade") ? 11 : 10,
                "",
                "planned",
                (kind == Kind.DIRECT ? "straight from " : "node by node from ")
                        + hop
                        + ": "
                        + stop.what(),
                "servers read what lies in their homes only if it has the form that they know",
                List.of(),
                List.of(
                        stop.instead(),
                        "see all ways: catamaran plan --from "
                                + situation.from()
                                + " --to "
                                + situation.to()));
    }
}

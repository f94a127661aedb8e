package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.Way.Stop;
import dev.catamaran.tool.release.DerbyRemedy;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Obstacle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Hard stops: what a way must not do, whoever asks for it. */
final class Stops {

    private Stops() {}

    static Stop of(Obstacle obstacle) {
        return new Stop(obstacle.id(), obstacle.reason(), obstacle.remedy());
    }

    /** The stops that close every way, or else this way's own, whose remedies name other ways. */
    static List<Stop> ofWay(Situation s, Function<Situation, List<Stop>> rule) {
        List<Stop> common = ofAnyMeaning(s, Stops::ofBoth);
        return common.isEmpty() ? ofAnyMeaning(s, rule) : common;
    }

    /**
     * The stops of every release that the versions may mean, each once. One that does not hold for
     * all of them says for which.
     */
    static List<Stop> ofAnyMeaning(Situation s, Function<Situation, List<Stop>> rule) {
        List<Situation> meanings = s.meanings();
        if (meanings.size() == 1) {
            return rule.apply(s);
        }
        Map<String, Stop> stops = new LinkedHashMap<>();
        Map<String, List<Situation>> stopped = new HashMap<>();
        for (Situation exact : meanings) {
            for (Stop stop :
                    exact.from().equals(exact.to()) ? List.<Stop>of() : rule.apply(exact)) {
                stops.putIfAbsent(stop.id(), stop);
                stopped.computeIfAbsent(stop.id(), any -> new ArrayList<>()).add(exact);
            }
        }
        return stops.values().stream()
                .map(stop -> qualified(s, stop, stopped.get(stop.id())))
                .toList();
    }

    private static Stop qualified(Situation s, Stop stop, List<Situation> stopped) {
        if (Set.copyOf(stopped).size() == s.meanings().size()) {
            return stop;
        }
        return new Stop(
                stop.id(),
                "from "
                        + span(stopped, Situation::from)
                        + ", to "
                        + span(stopped, Situation::to)
                        + ": "
                        + stop.what(),
                stop.instead() + "; or name the exact versions");
    }

    private static String span(
            List<Situation> situations, Function<Situation, MemberVersion> side) {
        return new VersionRange("", situations.stream().map(side).distinct().sorted().toList())
                .span();
    }

    static List<Stop> ofBoth(Situation s) {
        List<Stop> stops = new ArrayList<>();
        for (MemberVersion version : List.of(s.from(), s.to())) {
            UpgradePolicy.unlisted(version).map(Stops::of).ifPresent(stops::add);
        }

        if (s.from().compareTo(s.to()) == 0 && s.from().text().equals(s.to().text())) {
            stops.add(
                    new Stop(
                            "same-version",
                            "the cluster is at " + s.to() + " already",
                            "nothing is to be done"));
        }
        return stops;
    }

    static List<Stop> ofRolling(Situation s, List<MemberVersion> versions) {
        List<Stop> stops = new ArrayList<>();
        goingDown(s).ifPresent(stops::add);
        for (int i = 1; i < versions.size(); i++) {
            // a standalone server of 1.x keeps no raft log
            if (!(s.standalone() && Trait.NACOS_1.test(versions.get(i - 1)))) {
                rocks(versions.get(i - 1), versions.get(i)).ifPresent(stops::add);
            }
        }
        if (PathPlanner.leavesOld(s) && s.standalone()) {
            stops.add(
                    new Stop(
                            "standalone-not-copied",
                            "a standalone server of 2.x serves from the 2.x model at once, and"
                                + " never copies the 1.x records into it: persistent services and"
                                + " instances are gone from its answers",
                            "take one of the other ways, or carry them over afterwards from a copy"
                                    + " of the old home: catamaran migrate --from HOME --to"
                                    + " http://NODE:8848"));
        }
        if (stops.isEmpty() && isDown(s)) {
            stops.add(
                    new Stop(
                            "downgrade-not-measured",
                            "no roll down from "
                                    + s.from()
                                    + " to "
                                    + s.to()
                                    + " was ever measured: servers read what older ones wrote, and"
                                    + " promise nothing about what newer ones wrote"
                                    + (!Trait.NACOS_3.test(s.from())
                                            ? ""
                                            : "; 3.x also has raft groups and namespaces that 2.x"
                                                    + " does not know"),
                            "take the parallel way, or go back to a backup that was taken before"
                                    + " the upgrade"));
        }
        if (PathPlanner.leavesOld(s) && s.storage() == Storage.EMBEDDED && s.nodes() > 1) {
            stops.add(embedded());
        } else if (s.storage() == Storage.EMBEDDED
                && s.nodes() > 1
                && Trait.SERVES_GRPC.test(s.from())
                && !isDown(s)
                && !NacosReleases.isSameMinor(s.from(), s.to())) {
            stops.add(of(UpgradePolicy.EMBEDDED_STORAGE));
        }
        return stops;
    }

    static boolean isDown(Situation s) {
        return s.to().compareTo(s.from()) < 0;
    }

    private static Optional<Stop> goingDown(Situation s) {
        if (!isDown(s) || Trait.NACOS_1.test(s.to()) == Trait.NACOS_1.test(s.from())) {
            return Optional.empty();
        }
        if (!Trait.READS_1X_STORE.test(s.from())) {
            return Optional.of(
                    new Stop(
                            "below-2.2",
                            "versions from 2.2.0 on keep nothing that a 1.x server reads: it would"
                                    + " come up without any persistent record",
                            "fill a second cluster: catamaran migrate --from http://NODE:8848 --to"
                                    + " http://NEW:8848"));
        }
        return Optional.of(
                new Stop(
                        "double-write-closed",
                        "a 2.0/2.1 cluster can go back to 1.x only while its double write is on;"
                                + " this cannot be seen from the versions",
                        "ask a node: curl 'http://NODE:8848/nacos/v1/ns/upgrade/ops/metrics'. If"
                                + " isDoubleWriteEnabled=true, replace the nodes one by one by 1.4"
                                + " servers; else fill a second cluster with catamaran migrate"));
    }

    /** A raft log written by a newer RocksDB looks empty, without an error, to an older one. */
    private static Optional<Stop> rocks(MemberVersion from, MemberVersion to) {
        Optional<MemberVersion> before = NacosReleases.rocksDb(from);
        Optional<MemberVersion> after = NacosReleases.rocksDb(to);
        if (before.isEmpty() || after.isEmpty() || after.get().compareTo(before.get()) >= 0) {
            return Optional.empty();
        }
        return Optional.of(
                new Stop(
                        "rocksdb-downgrade",
                        from
                                + " writes its raft logs with RocksDB "
                                + before.get().text()
                                + ", "
                                + to
                                + " reads them with "
                                + after.get().text()
                                + ": the log looks empty to it or it does not start. Measured:"
                                + " 6,000 of 10,000 entries gone on all nodes, without an error",
                        "take the parallel way"));
    }

    /** What people try first: the wanted version on a 1.x home. */
    static Optional<Stop> ofJump(Situation s) {
        if (!ofBoth(s).isEmpty()
                || Trait.SERVES_GRPC.test(s.from())
                || Trait.READS_1X_STORE_BY_DEFAULT.test(s.to())) {
            return Optional.empty();
        }
        if (Trait.READS_1X_STORE.test(s.to())) {
            return Optional.of(
                    new Stop(
                            "upgrade-switch-off",
                            "2.1.0 to 2.1.2 come with nacos.core.support.upgrade.from.1x off: they"
                                + " do not read the persistent records of 1.x, which are then gone"
                                + " from every answer without an error",
                            "take one of the other ways. In a cluster,"
                                + " nacos.core.support.upgrade.from.1x=true on every node before"
                                + " its first start of 2.1 also keeps them"));
        }
        return Optional.of(
                new Stop(
                        "jump-over-2.2",
                        "from 2.2.0 on the persistent records of 1.x are skipped without an error."
                            + " Measured, 1.4.2 to 2.2.3 node by node: 20 of 20 services and 200 of"
                            + " 200 instances gone from every answer, health checks UP",
                        "take one of the other ways. If it has happened already the records still"
                                + " lie in the old homes: catamaran migrate --from HOME --to"
                                + " http://NODE:8848"));
    }

    private static Stop embedded() {
        return new Stop(
                "embedded-storage",
                "the configuration of this cluster lives in the servers. Replacing its nodes one by"
                        + " one mixes 1.x and 2.x writers of the group nacos_config, whose SQL"
                        + " differs (the column encrypted_data_key is new in 2.1), and servers of"
                        + " 2.2.3 do not start on an empty configuration table",
                "take the parallel way; or " + DerbyRemedy.TEXT);
    }
}

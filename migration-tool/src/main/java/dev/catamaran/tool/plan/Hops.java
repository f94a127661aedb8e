package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.NacosTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What each step says: why, what to check, what to run, how long. */
final class Hops {

    /** Watching a replaced node before the next one is touched. */
    private static final int WATCH_SECONDS = 60;

    /** Readiness on real servers waits for a quiet moment; measured 173 s until writers stopped. */
    private static final int READY_SECONDS = 185;

    /**
     * Registrations that a real three-node 2.1.2 cluster took on two cores at 16 connections,
     * loaded.
     */
    private static final long SERVER_RECORDS_PER_10_SECONDS = 686;

    private static final String UPGRADE_SWITCH = "nacos.core.support.upgrade.from.1x";

    private static final String LOGIN = "-H \"Authorization: Bearer $TOKEN\"";

    private Hops() {}

    static Hop roll(Situation here, MemberVersion to) {
        MemberVersion from = here.from();
        List<String> checks = new ArrayList<>();
        checks.add(
                here.standalone()
                        ? "clients can do without the server while it is replaced"
                        : "all "
                                + here.nodes()
                                + " members are up and their lists are the same text");
        checks.add("the data folder of each node is on a disk that survives its restart");
        if (Trait.SERVES_GRPC.test(from)) {
            checks.add(
                    "every raft group has a leader and all addresses are current: catamaran explain"
                        + " http://NODE:8848 (from 2.4.1 on a stale address ends in 'server is DOWN"
                        + " now')");
        }
        if (!Trait.READS_1X_STORE_BY_DEFAULT.test(from) && Trait.READS_1X_STORE.test(to)) {
            checks.add(UPGRADE_SWITCH + " keeps its value on every node");
        } else if (Trait.HAS_OPTIONAL_DOUBLE_WRITE.test(to)) {
            checks.add(
                    UPGRADE_SWITCH
                            + " may stay off only because the double write is closed by now");
        }
        checks.addAll(Changes.between(here, to));
        List<String> commands = new ArrayList<>(Changes.schemaCommands(here, to));
        if (Trait.SERVES_GRPC.test(from)) {
            checks.add(
                    "with logins on, and always from 3.0 on, TOKEN holds an admin's access token");
            commands.add(
                    snapshot(from)
                            + "      # each node, running; twice with no write in between, as one"
                            + " snapshot cuts the raft log only up to the one before");
        }
        commands.add(
                "catamaran backup HOME --to STORE      # each node, stopped, before its"
                        + " replacement");
        commands.add(
                "# one node at a time: stop "
                        + from
                        + ", start "
                        + to
                        + " on its home, wait"
                        + " until it answers and its lists are complete, then the next");
        if (here.nodes() > 1) {
            commands.add(
                    "catamaran verify http://NODE:8848 http://OTHER:8848      # after each node");
        }
        boolean leavesLegacyRaft =
                !Trait.KEEPS_RECORDS_IN_JRAFT.test(from) && Trait.KEEPS_RECORDS_IN_JRAFT.test(to);
        boolean noWayBack =
                leavesLegacyRaft
                        || rocksGrows(from, to)
                        || (Trait.NACOS_1.test(from) && removed(to));
        long seconds =
                (long) here.nodes() * (NacosReleases.replaceSeconds(from, to) + WATCH_SECONDS);
        return new Hop(
                "roll " + from + " to " + to,
                from,
                to,
                why(from, to),
                checks,
                commands,
                seconds,
                noWayBack);
    }

    /** Spec: jraft-groups 1.7; 3.x answers the old address with 410. */
    private static String snapshot(MemberVersion at) {
        return "curl -X POST 'http://NODE:8848/nacos/"
                + (!Trait.NACOS_3.test(at) ? "v1" : "v3/admin")
                + "/core/ops/raft' "
                + LOGIN
                + " -H 'Content-Type: application/json' -d"
                + " '{\"command\":\"doSnapshot\",\"value\":\"NODE:7848\"}'";
    }

    private static boolean removed(MemberVersion to) {
        return !Trait.READS_1X_STORE.test(to);
    }

    private static boolean rocksGrows(MemberVersion from, MemberVersion to) {
        Optional<MemberVersion> before = NacosReleases.rocksDb(from);
        Optional<MemberVersion> after = NacosReleases.rocksDb(to);
        return before.isPresent() && after.isPresent() && after.get().compareTo(before.get()) > 0;
    }

    private static String why(MemberVersion from, MemberVersion to) {
        if (Trait.NACOS_1.test(from) && Trait.SERVES_GRPC.test(to)) {
            return "2.0.x always writes to both models; 2.1 does so only with "
                    + UPGRADE_SWITCH
                    + "=true, and from 2.2.0 on the 1.x records are neither read nor copied";
        }
        if (rocksGrows(from, to)) {
            return "RocksDB goes from "
                    + NacosReleases.rocksDb(from).orElseThrow().text()
                    + " to "
                    + NacosReleases.rocksDb(to).orElseThrow().text()
                    + ": one line at a time, with short logs; once opened, the homes cannot go back"
                    + " to "
                    + from;
        }
        if (Trait.NACOS_3.test(to)) {
            return "these releases have run in one cluster";
        }
        return "no format on disk changes between them";
    }

    static Hop closeDoubleWrite(Situation here, MemberVersion at) {
        List<String> checks = new ArrayList<>();
        if (Trait.HAS_OPTIONAL_DOUBLE_WRITE.test(at)) {
            checks.add("skip this step on 2.1 unless " + UPGRADE_SWITCH + " is true");
        }
        checks.add(
                !Trait.REPORTS_DOUBLE_WRITE.test(at)
                        ? "every node's logs/naming-server.log says 'Upgrade to 2.0.X'; from 2.0.2"
                                + " on, upgraded=true shows it: curl"
                                + " 'http://NODE:8848/nacos/v1/ns/upgrade/ops/metrics'"
                        : "every node shows upgraded=true: curl"
                                + " 'http://NODE:8848/nacos/v1/ns/upgrade/ops/metrics'");
        checks.add("catamaran explain http://NODE:8848 finds neither modes-split nor not-ready");
        checks.add("catamaran verify http://NODE:8848 http://OTHER:8848 says equal, for each pair");
        return new Hop(
                "close the double write",
                at,
                at,
                "only then no member event can make a node fall back, and only then may a release"
                        + " come that does not read the 1.x records",
                checks,
                List.of(
                        "curl -X PUT"
                            + " 'http://NODE:8848/nacos/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false'"
                            + " "
                                + LOGIN),
                READY_SECONDS + (long) here.nodes() * 5,
                true);
    }

    static Hop fresh(Situation s) {
        // the new cluster gets a new database, so no change of an old one concerns it
        List<String> checks = new ArrayList<>(Changes.besidesTheDatabase(s, s.to()));
        checks.add("a database of its own: two clusters must not share one");
        List<String> commands = new ArrayList<>();
        if (NacosTables.knows(s.to())) {
            commands.add(
                    "catamaran schema apply --url JDBC_URL --to "
                            + s.to()
                            + " --create      # creates the tables in an empty MySQL database");
        } else {
            commands.add("# create the tables with the SQL file in conf/ of " + s.to());
        }
        commands.add("# install " + s.to() + " on new addresses and start all its nodes");
        return new Hop(
                "start an empty cluster of " + s.to(),
                s.to(),
                s.to(),
                "nothing of the old cluster is touched, so the way back is to do nothing",
                checks,
                commands,
                (long) s.nodes() * NacosReleases.replaceSeconds(s.to(), s.to()),
                false);
    }

    static Hop copy(Situation s) {
        long seconds =
                s.records().isPresent()
                        ? ceilDiv(10 * s.records().getAsLong(), SERVER_RECORDS_PER_10_SECONDS)
                        : 0;
        boolean inMemoryOnly =
                s.source().releases().stream().anyMatch(Trait.KEEPS_RECORDS_ONLY_IN_MEMORY);
        String homes =
                Trait.NACOS_1.test(s.from())
                        ? ". Without --include, --from also takes the home of a stopped server"
                        : "";
        return new Hop(
                "carry the persistent records and the configuration over",
                s.from(),
                s.to(),
                "services, clusters with their checkers, instances with weight, metadata and"
                    + " overrides, configurations, namespaces and users; every record is read back"
                    + " and compared"
                        + (inMemoryOnly
                                ? ". The files of 1.3.1 and 1.3.2 do not hold all records: read a"
                                        + " live member"
                                : homes),
                List.of(
                        "for users, roles and permissions both databases are named: add --from-db"
                                + " JDBC_URL --to-db JDBC_URL"),
                List.of(
                        "catamaran migrate --from http://NODE:8848 --to http://NEW:8848 --include"
                                + " all --dry-run",
                        "catamaran migrate --from http://NODE:8848 --to http://NEW:8848 --include"
                                + " all",
                        "catamaran verify http://NODE:8848 http://NEW:8848 --include all"),
                seconds,
                false);
    }

    private static long ceilDiv(long amount, long rate) {
        return (amount + rate - 1) / rate;
    }

    /** The bridge takes an old cluster of 1.1 to 2.x and a new one of 2.x or 3.x. */
    static boolean canBridge(Situation s) {
        return s.from().compareTo(NacosReleases.waypoint("bridge")) >= 0
                && !Trait.NACOS_3.test(s.source().newest())
                && Trait.SERVES_GRPC.test(s.target().oldest());
    }

    static Hop bridgeClients(Situation s) {
        String clusters = " --old NODE:8848,OTHER:8848 --new NEW:8848";
        return new Hop(
                "bridge the clusters, move the clients, then stop the old cluster",
                s.from(),
                s.to(),
                "the bridge keeps the providers of each cluster visible in the other, so"
                        + " applications move one at a time, in any order",
                List.of(
                        "--old and --new name every member",
                        "configurations are edited in the old cluster until the bridge is finished",
                        "a persistent instance that migrate has carried is changed or removed in"
                            + " both clusters; to let the bridge do that, migrate with --include"
                            + " configs,namespaces,users",
                        "migrate is run again only with --keep-target, or it would undo newer"
                                + " writes at NEW"),
                List.of(
                        "catamaran bridge run" + clusters + " --configs --dry-run",
                        "catamaran bridge run"
                                + clusters
                                + " --configs      # keep it running, best on two hosts",
                        "# point the applications to NEW, one at a time",
                        "catamaran bridge report"
                                + clusters
                                + "      # exits with 0 once nobody uses the old cluster",
                        "catamaran bridge finish" + clusters,
                        "catamaran backup HOME --to STORE      # each old node, stopped"),
                0,
                true);
    }

    static Hop moveClients(Situation s) {
        return new Hop(
                "move the clients, then stop the old cluster",
                s.from(),
                s.to(),
                "consumers see both sides only if providers of a service and its consumers move"
                        + " together; services that call each other move as one group",
                List.of(
                        "migrate runs with the journal of its first run, by which it knows what has"
                                + " changed at NEW since"),
                List.of(
                        "# point the clients to NEW, group by group",
                        "catamaran migrate --from http://NODE:8848 --to http://NEW:8848 --include"
                            + " all --keep-target      # carries late changes, and undoes none at"
                            + " NEW",
                        "catamaran backup HOME --to STORE      # each old node, stopped"),
                0,
                true);
    }
}

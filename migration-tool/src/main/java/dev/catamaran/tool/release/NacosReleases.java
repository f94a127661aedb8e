package dev.catamaran.tool.release;

import dev.catamaran.judgement.MemberVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The table of Nacos releases. Callers ask it a named question instead of comparing versions. The
 * facts come from the source of each tag up to 3.2.2, and from upgrade notes after that.
 */
public final class NacosReleases {

    /** Oldest first. A later patch of one of these minor releases needs no entry. */
    public static final List<MemberVersion> ALL =
            Stream.of(
                            """
                            1.0.0 1.0.1 1.1.0 1.1.3 1.1.4 1.2.0 1.2.1 1.3.0 1.3.1 1.3.2
                            1.4.0 1.4.1 1.4.2 1.4.3 1.4.4 1.4.5 1.4.6 1.4.7 1.4.8
                            2.0.0 2.0.1 2.0.2 2.0.3 2.0.4 2.1.0 2.1.1 2.1.2 2.2.0 2.2.1 2.2.2 2.2.3
                            2.3.0 2.3.1 2.3.2 2.4.0 2.4.1 2.4.2 2.4.3 2.5.0 2.5.1 2.5.2
                            3.0.0 3.0.1 3.0.2 3.0.3 3.1.0 3.1.1 3.2.0 3.2.1 3.2.2 3.3.0
                            """
                                    .split("\\s+"))
                    .map(NacosReleases::version)
                    .toList();

    /** The minor releases of {@link #ALL}, for messages. */
    static final String LISTED = "1.0 to 1.4, 2.0 to 2.5 and 3.0 to 3.3";

    /** The RocksDB of a release's raft logs, oldest first. */
    public enum RocksDb {
        V5("5.18"),
        V6("6.22"),
        V7("7.7"),
        V8("8.8");

        private final String text;

        RocksDb(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    private NacosReleases() {}

    /** Parses a text that is known to be a version. */
    public static MemberVersion version(String text) {
        return MemberVersion.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(text + " is no Nacos version"));
    }

    /** Asks a question about a version that a server reports; false if the text is none. */
    public static boolean is(String text, Predicate<MemberVersion> question) {
        return MemberVersion.parse(text).filter(question).isPresent();
    }

    /** Whether the table has its minor release. Answers about any other are extrapolated. */
    public static boolean isListed(MemberVersion release) {
        return ALL.stream()
                .anyMatch(one -> one.major() == release.major() && one.minor() == release.minor());
    }

    /**
     * Whether a reported version begins with one of the table's major releases, whatever follows.
     */
    public static boolean hasListedMajor(String text) {
        return text.matches("[123]\\..*");
    }

    /**
     * Whether a server that reports this version has no route to tell how an instance was
     * registered.
     */
    public static boolean hidesRegistrationProtocol(String text) {
        return text.matches("(1|2\\.[01])\\..*");
    }

    /** Whether it listens at the two gRPC ports. */
    public static boolean servesGrpc(MemberVersion release) {
        return !release.below2();
    }

    /** Whether it rereads {@code nacos.core.member.fail-access-cnt} while it runs. */
    public static boolean rereadsFailureThreshold(MemberVersion release) {
        return since(release, "1.4.1");
    }

    /** Whether the upgrade of a single server can end at it. */
    public static boolean canBeSingleTarget(MemberVersion release) {
        return since(release, "2.5.0");
    }

    /** Empty before 1.3, which has no JRaft. */
    public static Optional<RocksDb> rocksDb(MemberVersion release) {
        if (!since(release, "1.3.0")) {
            return Optional.empty();
        }
        if (between(release, "1.4.4", "2.0.0")) {
            return Optional.of(RocksDb.V6);
        }
        if (!since(release, "2.2.1")) {
            return Optional.of(RocksDb.V5);
        }
        return Optional.of(since(release, "2.3.1") ? RocksDb.V8 : RocksDb.V7);
    }

    /** Whether it reads raft logs that Catamaran's RocksDB wrote (spec: jraft-disk 6). */
    public static boolean readsRebuiltLogs(MemberVersion release) {
        return rocksDb(release).filter(rocks -> rocks.compareTo(RocksDb.V7) >= 0).isPresent();
    }

    /** Whether the later release may refuse writes if it starts on the earlier one's raft logs. */
    public static boolean needsRebuiltLogs(MemberVersion from, MemberVersion to) {
        return rocksDb(from).equals(Optional.of(RocksDb.V5))
                && rocksDb(to).equals(Optional.of(RocksDb.V8));
    }

    /** Whether its files lack persistent records, so that only a running server has them all. */
    public static boolean keepsRecordsOnlyInMemory(MemberVersion release) {
        return between(release, "1.3.1", "1.4.0");
    }

    /** Whether a cluster of it keeps persistent records in JRaft, not in the 1.x raft. */
    public static boolean keepsRecordsInJRaft(MemberVersion release) {
        return since(release, "1.4.0");
    }

    /** Whether it starts on the 1.x raft, and changes to JRaft once its peers have reported. */
    public static boolean changesRaftAfterStart(MemberVersion release) {
        return between(release, "1.4.0", "2.0.0");
    }

    /** Whether it has the 1.x store beside the 2.x store. */
    public static boolean hasDoubleWrite(MemberVersion release) {
        return between(release, "2.0.0", "2.2.0");
    }

    /** Whether it has both stores, and its API tells which one serves. */
    public static boolean reportsDoubleWrite(MemberVersion release) {
        return hasDoubleWrite(release) && since(release, "2.0.2");
    }

    /** Whether it has both stores only with {@code nacos.core.support.upgrade.from.1x}. */
    public static boolean hasOptionalDoubleWrite(MemberVersion release) {
        return hasDoubleWrite(release) && since(release, "2.1.0");
    }

    /** Whether it can read the persistent records of 1.x. */
    public static boolean reads1xStore(MemberVersion release) {
        return release.below2() || hasDoubleWrite(release);
    }

    /** Whether it reads them with its default settings. */
    public static boolean reads1xStoreByDefault(MemberVersion release) {
        return reads1xStore(release) && !hasOptionalDoubleWrite(release);
    }

    /**
     * Whether a release from 2.0 on answers "ok" to a persistent write that a former raft leader
     * has refused.
     */
    public static boolean acknowledgesRefusedWrites(MemberVersion release) {
        return !since(release, "2.0.4");
    }

    /** Whether clients send it persistent writes over gRPC, and not over HTTP. */
    public static boolean takesPersistentWritesOverGrpc(MemberVersion release) {
        return since(release, "2.3.0");
    }

    /** Whether it applies stored switches only with {@code nacos.naming.use-new-raft.first}. */
    public static boolean ignoresStoredSwitches(MemberVersion release) {
        return between(release, "2.2.0", "2.4.1");
    }

    /**
     * Whether its replica of a gRPC client keeps the first revision that it got. If the client
     * registers only after that, the replica expires in three minutes.
     */
    public static boolean keepsFirstClientRevision(MemberVersion release) {
        return between(release, "2.1.2", "2.3.0");
    }

    /** Whether its console asks for a login even while logins are off. */
    public static boolean alwaysShowsLoginPage(MemberVersion release) {
        return !since(release, "2.2.2");
    }

    /** Whether it binds to LDAP as the user who logs in, without searching first. */
    public static boolean bindsLdapUsersDirectly(MemberVersion release) {
        return between(release, "2.0.0", "2.1.0");
    }

    /** Whether it needs Java 17, and has the v3 admin API and a port for the console. */
    public static boolean isNacos3(MemberVersion release) {
        return since(release, "3.0.0");
    }

    /** Whether this upgrade changes the ID of the default namespace from "" to "public". */
    public static boolean renamesDefaultNamespace(MemberVersion from, MemberVersion to) {
        return !isNacos3(from) && isNacos3(to);
    }

    /** Whether it looks for changed configs in its database every 30 s, not every six hours. */
    public static boolean scansForConfigChanges(MemberVersion release) {
        return since(release, "2.3.0");
    }

    /** Whether it copies the configs of the default namespace to their new ID. */
    public static boolean migratesDefaultNamespace(MemberVersion release) {
        return between(release, "3.0.0", "3.3.0");
    }

    /**
     * Whether only its v1 routes pass an ephemeral instance on to the responsible server. Measured
     * on 3.0.3 and 3.1.1; 3.2 has no v1 routes.
     */
    public static boolean forwardsOnlyV1Writes(MemberVersion release) {
        return isNacos3(release) && servesHttpClients(release);
    }

    /** Whether it serves 1.x clients without an adapter. */
    public static boolean servesHttpClients(MemberVersion release) {
        return !since(release, "3.2.0");
    }

    /**
     * Whether servers of the later release, once all run it, turn those of the earlier one away.
     */
    public static boolean locksOutEarlierServers(MemberVersion from, MemberVersion to) {
        return renamesDefaultNamespace(from, to) || (!since(from, "3.2.4") && since(to, "3.2.4"));
    }

    /** Whether it skips stored HTTP health checks whose path or headers it does not allow. */
    public static boolean skipsUnsafeHttpChecks(MemberVersion release) {
        return between(release, "2.5.5", "3.0.0") || since(release, "3.3.0");
    }

    /** Whether a health check fails for an instance whose address is more than a plain host. */
    public static boolean checksOnlyPlainHosts(MemberVersion release) {
        return between(release, "2.5.4", "3.0.0") || since(release, "3.2.4");
    }

    /** Whether its authentication and database support are jars in the folder {@code plugins}. */
    public static boolean shipsPlugins(MemberVersion release) {
        return since(release, "3.2.0");
    }

    /** Whether LDAP works only if the operator adds {@code spring-ldap-core}. */
    public static boolean lacksLdapLibrary(MemberVersion release) {
        return since(release, "3.2.2");
    }

    /** Whether it hides the A2A agents of earlier releases, unless a setting says otherwise. */
    public static boolean hidesEarlierAgents(MemberVersion release) {
        return since(release, "3.3.0");
    }

    /** Whether it prefers the new names of the authentication and database settings. */
    public static boolean renamesPluginSettings(MemberVersion release) {
        return since(release, "3.3.0");
    }

    /** Whether it may need tables or columns that only its own schema file tells. */
    public static boolean hasUnknownSchema(MemberVersion release) {
        return since(release, "3.1.0") || !ALL.contains(release);
    }

    /** The value for {@code schema --to}. Nacos 3.0 needs no table that 2.5 lacks. */
    public static String schemaVersion(MemberVersion release) {
        return isNacos3(release) ? "2.5" : release.text();
    }

    static boolean since(MemberVersion release, String first) {
        return release.compareTo(version(first)) >= 0;
    }

    /** The end is exclusive. */
    static boolean between(MemberVersion release, String first, String end) {
        return since(release, first) && !since(release, end);
    }
}

package dev.catamaran.tool.release;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import java.util.Locale;
import java.util.function.Predicate;

/** A behaviour that some releases of Nacos have. The table of releases says which. */
public enum Trait implements Predicate<MemberVersion> {
    /** Whether it is of 1.x, or older. */
    NACOS_1,
    /** Whether it listens at the two gRPC ports. */
    SERVES_GRPC,
    /** Whether it needs Java 17, and has the v3 admin API and a port for the console. */
    NACOS_3,
    /** Whether its files lack persistent records, so that only a running server has them all. */
    KEEPS_RECORDS_ONLY_IN_MEMORY,
    /** Whether a cluster of it keeps persistent records in JRaft, not in the 1.x raft. */
    KEEPS_RECORDS_IN_JRAFT,
    /** Whether it starts on the 1.x raft, and changes to JRaft once its peers have reported. */
    CHANGES_RAFT_AFTER_START,
    /** Whether it can read the persistent records of 1.x. */
    READS_1X_STORE,
    /** Whether it reads the persistent records of 1.x with its default settings. */
    READS_1X_STORE_BY_DEFAULT,
    /** Whether it has the 1.x store beside the 2.x store. */
    HAS_DOUBLE_WRITE,
    /** Whether it has both stores, and its API tells which one serves. */
    REPORTS_DOUBLE_WRITE,
    /** Whether it has both stores only with {@code nacos.core.support.upgrade.from.1x}. */
    HAS_OPTIONAL_DOUBLE_WRITE,
    /** Whether it has lost the 1.x store, and with it the old code of its naming API. */
    HAS_ONLY_2X_STORE,
    /** Whether it has no route to tell how an instance was registered. */
    HIDES_REGISTRATION_PROTOCOL,
    /** Whether it rereads {@code nacos.core.member.fail-access-cnt} while it runs. */
    REREADS_FAILURE_THRESHOLD,
    /**
     * Whether a release from 2.0 on answers "ok" to a persistent write that a former raft leader
     * has refused.
     */
    ACKNOWLEDGES_REFUSED_WRITES,
    /**
     * Whether its replica of a gRPC client keeps the first revision that it got. If the client
     * registers only after that, the replica expires in three minutes.
     */
    KEEPS_FIRST_CLIENT_REVISION,
    /** Whether it applies stored switches only with {@code nacos.naming.use-new-raft.first}. */
    IGNORES_STORED_SWITCHES,
    /** Whether clients send it persistent writes over gRPC, and not over HTTP. */
    TAKES_PERSISTENT_WRITES_OVER_GRPC,
    /** Whether its config mode leaves naming and its raft groups off. */
    RUNS_CONFIG_ALONE,
    /** Whether it demands the server identity at its raft port, once all its peers can show it. */
    AUTHENTICATES_RAFT,
    /**
     * Whether only its v1 routes pass an ephemeral instance on to the responsible server. Measured
     * on 3.0.3 and 3.1.1; 3.2 has no v1 routes.
     */
    FORWARDS_ONLY_V1_WRITES,
    /** Whether only the legacy adapter can serve the v1 and v2 routes, and so clients of 1.x. */
    LACKS_V1_API,
    /** Whether it knows only heartbeats that describe the whole instance. */
    NEEDS_FULL_HEARTBEATS,
    /** Whether it may ignore the form body of a POST to its naming API. */
    IGNORES_POST_FORMS,
    /** Whether it registers instances only in clusters with plain names. */
    CHECKS_CLUSTER_NAMES,
    /** Whether it has the parameter check, which limits names and metadata. */
    CHECKS_PARAMETERS,
    /** Whether a health check fails for an instance whose address is more than a plain host. */
    CHECKS_ONLY_PLAIN_HOSTS,
    /** Whether it skips stored HTTP health checks whose path or headers it does not allow. */
    SKIPS_UNSAFE_HTTP_CHECKS,
    /** Refuses a zip of configs in the format that the console of 2.x exports by default. */
    IMPORTS_ONLY_NEW_EXPORTS,
    /** Whether its start probes persistent instances by TCP before it has read their checker. */
    PROBES_UNCHECKED_INSTANCES,
    /** Whether {@code catamaran schema} knows its tables. */
    HAS_KNOWN_TABLES,
    /** Whether it has permissions, and lets the operator choose the ID of a namespace. */
    HAS_PERMISSIONS,
    /** Whether it stores a config of an unknown type as text. */
    CHECKS_CONFIG_TYPES,
    /** Whether its config tables have {@code encrypted_data_key}. */
    HAS_ENCRYPTION_COLUMN,
    /** Whether it knows the config type toml. */
    HAS_TOML_TYPE,
    /** Whether a publish over HTTP can depend on the config's MD5. */
    HAS_CONDITIONAL_PUBLISH,
    /** Whether it looks for changed configs in its database every 30 s, not every six hours. */
    SCANS_FOR_CONFIG_CHANGES,
    /** Whether it keeps betas in {@code config_info_gray}. */
    HAS_GRAY_TABLE,
    /** Whether it runs without the old tables for betas and tags. */
    HAS_ONLY_GRAY_TABLE,
    /** Whether its HTTP API takes the namespace ID public for the default namespace. */
    MERGES_PUBLIC_NAMESPACE,
    /** Whether it copies the configs of the default namespace to their new ID. */
    MIGRATES_DEFAULT_NAMESPACE,
    /** Whether it moves agents and MCP servers from configs to tables, in the background. */
    MIGRATES_AI_REGISTRY,

    /** Whether no build of the legacy adapter fits it. */
    LACKS_ADAPTER,

    /** Whether its RocksDB is later than the one with which Catamaran writes raft logs. */
    WRITES_LATER_RAFT_LOGS,
    /** Whether it loads one settings file before Spring does, which makes that the strongest. */
    PRELOADS_SETTINGS,
    /** Whether it does not know {@code spring.sql.init.platform}. */
    READS_ONLY_OLD_PLATFORM_KEY,
    /** Whether its token settings begin with {@code nacos.core.auth.default}. */
    READS_DEFAULT_TOKEN_KEYS,
    /** Whether it takes a token secret as raw text unless that is strict Base64. */
    TAKES_RAW_SECRETS,
    /** Whether a roll from it begins at a release that takes raw secrets, or may pass one. */
    MAY_ROLL_THROUGH_RAW_SECRETS,
    /** Whether it stamps configs itself, and its JDBC driver assumes Java's time zone. */
    STAMPS_CONFIGS_IN_JAVA_ZONE,
    /** Whether a setting in its jar turns the metrics route on. */
    EXPOSES_METRICS_BY_DEFAULT,
    /** Whether it follows a change of its token secret and server identity while it runs. */
    RELOADS_SECURITY_SETTINGS,
    /** Whether it nevertheless keeps its token secret until it is restarted. */
    KEEPS_TOKEN_SECRET,
    /** Whether it has a route that creates the administrator where there is none. */
    CREATES_FIRST_ADMINISTRATOR,
    /** Whether its console asks for a login even while logins are off. */
    ALWAYS_SHOWS_LOGIN_PAGE,
    /** Whether it binds to LDAP as the user who logs in, without searching first. */
    BINDS_LDAP_USERS_DIRECTLY,
    /** Whether its authentication and database support are jars in the folder {@code plugins}. */
    SHIPS_PLUGINS,
    /** Whether LDAP works only if the operator adds {@code spring-ldap-core}. */
    LACKS_LDAP_LIBRARY;

    public ReleaseRange releases() {
        return requireNonNull(ReleaseTable.CURRENT.traits().get(key()), key());
    }

    /** Its name in the table. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public boolean test(MemberVersion release) {
        return releases().contains(release);
    }

    /** The same for a version that a server reports; false if the text is none. */
    public boolean test(String reported) {
        return NacosReleases.is(reported, this);
    }

    /** Whether the later release has it, and the earlier one does not. */
    public boolean isGained(MemberVersion from, MemberVersion to) {
        return !test(from) && test(to);
    }

    /** The first release that has it. */
    public MemberVersion first() {
        return releases().first();
    }
}

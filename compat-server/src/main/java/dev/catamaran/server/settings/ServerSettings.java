package dev.catamaran.server.settings;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.JudgeSettings;
import dev.catamaran.judgement.JudgeSettings.DowngradePolicy;
import dev.catamaran.judgement.JudgeSettings.UpgradePolicy;
import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.server.auth.AuthSettings;
import dev.catamaran.server.auth.TokenVerifier;
import dev.catamaran.server.client.Ipv4Network;
import dev.catamaran.server.health.CheckReach;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.MemberPlan;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.report.SelfFacts;
import dev.catamaran.server.relay.RelaySettings;
import dev.catamaran.server.stack.jraft.RaftAccess;
import dev.catamaran.server.stack.legacy.LegacySettings;
import dev.catamaran.server.stack.legacy.RulesChoice;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Everything a member was told at start, checked and typed.
 *
 * @param home the home directory, absolute
 * @param ip address this member binds to and is known by
 * @param port HTTP port
 * @param listensEverywhere whether the ports for clients are bound on every interface
 * @param members addresses of all members at the start, sorted, self included
 * @param plan what was told beside the list, and by which it is understood
 * @param listSource where the list is written that this member watches; empty if it was told the
 *     list, or is alone
 * @param legacyLeaderTimeout silence after which a legacy follower campaigns (spec: legacy-raft
 *     3.1)
 * @param legacyBeatInterval interval of legacy beats
 * @param legacyRules by which rules the legacy raft is to play
 * @param jraftElectionTimeout election timeout of the JRaft groups
 * @param raftAccess who may speak to the raft port, and how
 * @param writeHold longest time a client's write waits for a fence or a leader
 * @param longWriteHold the same for a client that is known to wait long for its answer
 * @param fenceLimit longest time a fence stays up before it falls back
 * @param fullPassInterval interval of full mirror passes
 * @param reportInterval interval of reports to each other member
 * @param healthChecks which instances this member may knock at to check them
 * @param pushNetworks where a 1.x client may ask for UDP pushes although it calls from elsewhere
 * @param expiresInstances whether an instance without heartbeats is removed in the end
 * @param listsPrometheusTargets whether {@code /nacos/prometheus} is served
 * @param removesEmptyServices whether services that nobody uses are removed once the upgrade is
 *     final
 * @param givesUpConfigGroup whether this member may take the place of a real server without which
 *     the cluster's configurations have no majority
 * @param identity shared secret of members, if one is configured
 * @param upgradePolicy who starts an upgrade: {@code auto} or {@code operator}
 * @param downgradePolicy who may start a downgrade: {@code auto}, {@code operator} or {@code never}
 * @param targetVersion what every planned member must have reached before anything goes up to JRAFT
 * @param relay where configuration, login and console calls go
 * @param login what callers are checked against
 * @param ignoredKeys the keys of the Nacos home that have no effect on a member
 */
public record ServerSettings(
        Path home,
        String ip,
        int port,
        boolean listensEverywhere,
        List<String> members,
        MemberPlan plan,
        Optional<ListSource> listSource,
        Duration legacyLeaderTimeout,
        Duration legacyBeatInterval,
        RulesChoice.Wanted legacyRules,
        Duration jraftElectionTimeout,
        RaftAccess raftAccess,
        Duration writeHold,
        Duration longWriteHold,
        Duration fenceLimit,
        Duration fullPassInterval,
        Duration reportInterval,
        CheckReach healthChecks,
        List<Ipv4Network> pushNetworks,
        boolean expiresInstances,
        boolean listsPrometheusTargets,
        boolean removesEmptyServices,
        boolean givesUpConfigGroup,
        Optional<Identity> identity,
        String upgradePolicy,
        String downgradePolicy,
        Optional<MemberVersion> targetVersion,
        RelaySettings relay,
        AuthSettings login,
        List<String> ignoredKeys) {

    /**
     * Header pair that proves membership.
     *
     * @param key header name
     * @param value secret value
     */
    public record Identity(String key, String value) {
        public Identity {
            requireNonNull(key, "key is null");
            requireNonNull(value, "value is null");
        }

        /** Whether the pair proves anything to those who know what servers are delivered with. */
        public IdentityKind kind() {
            return key.equals("serverIdentity") && value.equals("security")
                    ? IdentityKind.DEFAULT
                    : IdentityKind.OWN;
        }

        @Override
        public String toString() {
            return "Identity[key=" + key + ", value=***]";
        }
    }

    public ServerSettings {
        requireNonNull(home, "home is null");
        requireNonNull(ip, "ip is null");
        members = List.copyOf(members);
        requireNonNull(plan, "plan is null");
        requireNonNull(listSource, "listSource is null");
        requireNonNull(legacyRules, "legacyRules is null");
        requireNonNull(raftAccess, "raftAccess is null");
        requireNonNull(healthChecks, "healthChecks is null");
        requireNonNull(identity, "identity is null");
        requireNonNull(upgradePolicy, "upgradePolicy is null");
        requireNonNull(downgradePolicy, "downgradePolicy is null");
        requireNonNull(targetVersion, "targetVersion is null");
    }

    /** The member list as it is at the start. */
    public Membership membership() {
        return plan.of(members);
    }

    /** Members at the start that run Catamaran or shall run it. */
    public List<String> planned() {
        return plan.planned(members);
    }

    /** Whether a new member joins the groups of the real 2.x servers of the list. */
    public boolean joins() {
        return plan.joins();
    }

    /** Members at the start, without this one. */
    public List<String> others() {
        return members.stream().filter(member -> !member.equals(self())).toList();
    }

    /** Members at the start that are real servers and shall stay real ones. */
    public List<String> realServers() {
        List<String> planned = planned();
        return members.stream().filter(member -> !planned.contains(member)).toList();
    }

    /** How the legacy stack runs before it is known who takes part. */
    public LegacySettings legacy(Membership now) {
        return legacy(
                now,
                legacyRules == RulesChoice.Wanted.SHARED
                        ? LegacySettings.Rules.SHARED
                        : LegacySettings.Rules.OWN);
    }

    /** How the legacy stack runs by some rules; beside real servers it waits as they do. */
    public LegacySettings legacy(Membership now, LegacySettings.Rules rules) {
        boolean shared = rules != LegacySettings.Rules.OWN;
        return new LegacySettings(
                self(),
                shared ? now.listed() : now.planned(),
                shared ? LegacySettings.LEADER_TIMEOUT_1X : legacyLeaderTimeout,
                shared ? LegacySettings.BEAT_INTERVAL_1X : legacyBeatInterval,
                rules);
    }

    /**
     * What is asked for: beside real servers that stay real this member is in none of their groups.
     */
    public RulesChoice.Wanted wantedRules(Membership now) {
        return legacyRules == RulesChoice.Wanted.AUTO && !now.real().isEmpty()
                ? RulesChoice.Wanted.OWN
                : legacyRules;
    }

    /** This member's own address. */
    public String self() {
        return ip + ":" + port;
    }

    /** A client that identifies itself as this member; the caller starts and closes it. */
    public HttpMemberClient memberClient(Supplier<String> cluster) throws UnknownHostException {
        Map<String, String> headers = new HashMap<>(identityHeaders());
        // Nacos servers send their version here, and ignore other text (spec: legacy-raft 6.1)
        headers.put("Nacos-Server", "catamaran-" + SelfFacts.VERSION);
        return new HttpMemberClient(InetAddress.getByName(ip), headers, cluster)
                .withContextPath(relay.contextPath());
    }

    /**
     * The header that this member sends to servers, and takes from them in place of a login: the
     * configured identity or, with logins on, the one derived from the token secret.
     */
    public Map<String, String> identityHeaders() {
        if (identity.isPresent() || !login.enabled()) {
            return requiredIdentityHeaders();
        }
        return login.secrets().stream()
                .flatMap(secret -> TokenVerifier.key(secret).stream())
                .findFirst()
                .map(key -> Map.of(DerivedIdentity.KEY, DerivedIdentity.value(key)))
                .orElse(Map.of());
    }

    /**
     * The header that other members must show; empty if none is configured. The derived identity is
     * not required, because members of earlier releases do not send it.
     */
    public Map<String, String> requiredIdentityHeaders() {
        return identity.map(pair -> Map.of(pair.key(), pair.value())).orElse(Map.of());
    }

    /** The judge's settings, assuming that all members are configured like this one. */
    public JudgeSettings judgeSettings() {
        JudgeSettings judged =
                JudgeSettings.DEFAULTS
                        .withTimes(reportInterval().toMillis(), fenceLimit().toMillis())
                        .withPolicies(
                                UpgradePolicy.valueOf(upgradePolicy().toUpperCase(Locale.ROOT)),
                                DowngradePolicy.valueOf(
                                        downgradePolicy().toUpperCase(Locale.ROOT)));
        return targetVersion().map(judged::withTargetVersion).orElse(judged);
    }

    /** The address that the HTTP port and the clients' gRPC port are bound to. */
    public String clientBindHost() {
        // Java binds this wildcard for IPv6 as well, where the machine has it
        return listensEverywhere ? "0.0.0.0" : ip;
    }
}

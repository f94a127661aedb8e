package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.vitals.Counts;
import dev.catamaran.tool.explain.vitals.Vitals;
import dev.catamaran.tool.explain.vitals.Vitals.Door;
import dev.catamaran.tool.explain.vitals.Vitals.Port;
import dev.catamaran.tool.explain.vitals.Vitals.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** What the look at each server from outside tells. Pure. */
final class VitalRules {

    static final String BEHIND_A_LOGIN = "behind-a-login";

    private static final String NOW = "now";

    /** Clocks are read to the second, through a network; less than this does no harm either. */
    private static final Duration OFF = Duration.ofSeconds(10);

    private static final int MAX_SERVICES = 10;

    /** Share of segments sent again from which a network is to be looked at. */
    private static final double LOSSY = 0.02;

    private VitalRules() {}

    static List<Finding> findings(List<Vitals> all) {
        List<Finding> found = new ArrayList<>(clocks(all));
        found.addAll(PauseRules.findings(all));
        Set<String> told = new HashSet<>();
        for (Vitals one : all) {
            found.addAll(ports(one.address(), one.ports()));
            one.notReady().map(said -> notReady(one, said)).ifPresent(found::add);
            // most hold the same; one that has fallen back may hold others
            if (told.addAll(one.mixed())) {
                found.add(mixed(one));
            }
            door(one).ifPresent(found::add);
            if (one.door() != Door.OPEN && one.door() != Door.UNKNOWN) {
                found.add(unread(one));
            }
        }
        return found;
    }

    static List<Finding> ports(String address, List<Port> ports) {
        return ports.stream()
                .flatMap(
                        port ->
                                port
                                        .trouble()
                                        .map(trouble -> blocked(address, port, trouble))
                                        .stream())
                .toList();
    }

    /** What users see as a list that changes when they ask again. */
    static Finding counts(Counts counts) {
        return new Finding(
                "counts-differ",
                Severity.OUTAGE,
                5,
                "",
                NOW,
                "the servers do not hold equally much, twice in a row",
                "each answers from its own copy, so a list changes when a client asks another"
                        + " server",
                counts.lines(),
                List.of(
                        "see which records differ: catamaran verify http://"
                                + counts.servers().get(0)
                                + " http://"
                                + counts.servers().get(1),
                        "restart the one that lacks records, alone and while all others are up"));
    }

    /** Nothing changes by it until a member comes, goes or is started again. */
    static Optional<Finding> lists(SortedMap<String, String> notTaken) {
        return notTaken.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                "list-not-taken",
                                Severity.WARNING,
                                0,
                                "",
                                NOW,
                                "members go on with their last list: the one they are told now"
                                        + " cannot be taken",
                                "an empty, broken or missing list must not change a cluster",
                                notTaken.entrySet().stream()
                                        .map(one -> one.getKey() + ": " + one.getValue())
                                        .toList(),
                                List.of(
                                        "do what each says; a list that was repaired is taken by"
                                                + " itself then")));
    }

    /** What looks like slow members, elections and timeouts. */
    static List<Finding> lost(SortedMap<String, Double> repeated) {
        List<String> seen =
                repeated.entrySet().stream()
                        .filter(one -> one.getValue() >= LOSSY)
                        .map(one -> one.getKey() + ": " + Math.round(100 * one.getValue()) + " %")
                        .toList();
        return seen.isEmpty()
                ? List.of()
                : List.of(
                        new Finding(
                                "packets-lost",
                                Severity.WARNING,
                                0,
                                "",
                                NOW,
                                "the network loses packets: TCP segments are sent again",
                                "members seem slow and elect more often; nothing is lost by it",
                                seen,
                                List.of(
                                        "look at links, switches and full connection tables"
                                                + " between the members: ip -s link, conntrack -S",
                                        "move or upgrade nothing before it is over")));
    }

    /** Against the clock that is nearest to all others; this machine's is one of them. */
    private static List<Finding> clocks(List<Vitals> all) {
        List<Duration> clocks = new ArrayList<>(List.of(Duration.ZERO));
        all.forEach(one -> one.ahead().ifPresent(clocks::add));
        Duration right =
                clocks.stream()
                        .min(
                                Comparator.comparingLong(
                                        it ->
                                                clocks.stream()
                                                        .mapToLong(o -> apart(it, o).toMillis())
                                                        .sum()))
                        .orElse(Duration.ZERO);
        return all.stream()
                .filter(one -> one.ahead().isPresent())
                .filter(one -> apart(one.ahead().get(), right).compareTo(OFF) >= 0)
                .map(one -> clock(one, one.ahead().get().minus(right)))
                .toList();
    }

    private static Duration apart(Duration one, Duration other) {
        return one.minus(other).abs();
    }

    private static Finding clock(Vitals one, Duration ahead) {
        return new Finding(
                "clock-off",
                Severity.WARNING,
                0,
                one.address(),
                NOW,
                "its clock is "
                        + ahead.abs().toSeconds()
                        + " s "
                        + (ahead.isNegative() ? "behind" : "ahead of")
                        + " the others",
                "logins that one server gives end too early or too late on another, and logs and"
                        + " times of last changes cannot be laid side by side",
                List.of("header Date of its answers"),
                List.of("let NTP set it, slowly: chronyc tracking, timedatectl"));
    }

    private static Finding blocked(String address, Port port, String trouble) {
        String what = "port " + port.number() + " cannot be spoken to: " + trouble;
        boolean raft = port.role() == Role.RAFT;
        return new Finding(
                "port-blocked",
                port.role() == Role.CLIENTS ? Severity.OUTAGE : Severity.STUCK,
                raft ? 8 : 14,
                address,
                NOW,
                what,
                switch (port.role()) {
                    case RAFT ->
                            "the raft groups elect and copy by it (HTTP port - 1000): persistent"
                                    + " services and their leaders depend on it";
                    case CLIENTS ->
                            "clients of 2.x connect to it (HTTP port + 1000); they say 'Client not"
                                    + " connected, current status: STARTING'";
                    case MEMBERS ->
                            "servers of 2.x report to each other and copy ephemeral instances by it"
                                    + " (HTTP port + 1001): lists differ from server to server";
                },
                List.of("asked from this machine, in plain text"),
                List.of(
                        "open it as TCP, with the same offset through every load balancer",
                        "if only the servers may reach it, ask from one of them: run this there"));
    }

    private static Finding notReady(Vitals one, String said) {
        return new Finding(
                "server-not-ready",
                Severity.STUCK,
                8,
                one.address(),
                NOW,
                "it answers, but is not ready: " + said,
                "a server becomes ready when its raft groups have leaders and its copy is loaded;"
                        + " until then probes keep it out and clients are refused",
                List.of("/nacos/v1/console/health/readiness, /nacos/v1/ns/operator/metrics"),
                List.of(
                        "see which group has no leader: group-without-leader and address-changed in"
                                + " this answer, or naming-raft.log and alipay-jraft.log: catamaran"
                                + " explain LOGS",
                        "never delete data/protocol to get it going: the persistent services are in"
                                + " there"));
    }

    private static Finding mixed(Vitals one) {
        int more = one.mixed().size() - MAX_SERVICES;
        List<String> seen = new ArrayList<>(one.mixed().stream().limit(MAX_SERVICES).toList());
        if (more > 0) {
            seen.add(more + " more");
        }
        if (one.unread() > 0) {
            seen.add(one.unread() + " services were not looked at");
        }
        return new Finding(
                "services-never-balance",
                Severity.STUCK,
                22,
                one.address(),
                NOW,
                one.mixed().size() + " services cannot be held by 2.x as they are",
                "in 2.x a service is persistent or ephemeral as a whole, and has an address once:"
                        + " the counts of both models never become equal, and the upgrade waits for"
                        + " ever",
                seen,
                List.of(
                        "give each kind a service of its own: deregister the instances of one kind,"
                                + " and let their clients register under another name"));
    }

    /** Silence about what nobody looked at would pass for a clean bill. */
    private static Finding unread(Vitals one) {
        return new Finding(
                BEHIND_A_LOGIN,
                Severity.NOTE,
                0,
                one.address(),
                NOW,
                "its services and clients were not looked at: it wants a login",
                "mixed services, differing counts and clients are shown only to a user who may read"
                        + " them",
                List.of(),
                List.of(
                        "log in with --from-user",
                        "compare the records with a login: catamaran verify --help"));
    }

    private static Optional<Finding> door(Vitals one) {
        return switch (one.door()) {
            case UNKNOWN, CLOSED -> Optional.empty();
            case OPEN ->
                    Optional.of(
                            door(
                                    one,
                                    "logins-off",
                                    Severity.NOTE,
                                    "everybody who reaches it may read and write",
                                    "nacos.core.auth.enabled is false, as delivered",
                                    "keep the ports inside your network, or switch logins on"));
            case DEFAULT_IDENTITY ->
                    Optional.of(
                            door(
                                    one,
                                    "default-identity",
                                    Severity.WARNING,
                                    "the header 'serverIdentity: security' passes every login",
                                    "servers up to 2.2.0 were delivered with this pair, and"
                                            + " everybody knows it",
                                    "set nacos.core.auth.server.identity.key and .value to a secret"
                                            + " of your own, the same on all servers"));
            case USER_AGENT ->
                    Optional.of(
                            door(
                                    one,
                                    "user-agent-trusted",
                                    Severity.WARNING,
                                    "whoever calls itself Nacos-Server passes every login",
                                    "nacos.core.auth.enable.userAgentAuthWhite is true",
                                    "set it to false, and nacos.core.auth.server.identity.key and"
                                            + " .value to a secret of your own on all servers"));
        };
    }

    private static Finding door(
            Vitals one, String id, Severity severity, String what, String why, String advice) {
        return new Finding(
                id, severity, 13, one.address(), NOW, what, why, List.of(), List.of(advice));
    }
}

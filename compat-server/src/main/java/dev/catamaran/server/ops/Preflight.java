package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.identity.PeerRefusals;
import dev.catamaran.server.member.identity.SameMember;
import dev.catamaran.server.member.report.ConfigGroup;
import dev.catamaran.server.naming.HandOverCheck.Conflicts;
import dev.catamaran.server.relay.Routing;
import dev.catamaran.server.relay.Upstream;
import dev.catamaran.server.settings.IdentityKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the real servers of the list would do by their own code when something is restarted or
 * listed now. Real 2.0 (and 2.1 when it supports upgrades from 1.x) forgets at each start what the
 * others are, and takes one that it cannot reach before it was heard for a 1.x server (spec:
 * upgrade-machinery D3). Nothing of ours can prevent that; it can be known beforehand.
 */
public final class Preflight {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final MemberVersion WITHOUT_THE_MACHINERY = version("2.2.0");

    private static final int MAX_NAMED = 20;

    private final MemberDirectory members;
    private final IdentityKind identity;
    private final Supplier<SortedMap<String, String>> otherPolicies;
    private final Supplier<SortedMap<String, List<String>>> otherPlans;
    private final Supplier<ConfigGroup> configGroup;
    private final Supplier<Conflicts> conflicts;
    private Supplier<List<Finding>> upstream = List::of;
    private Supplier<List<PeerRefusals.Refusal>> refusals = List::of;

    private static MemberVersion version(String text) {
        return MemberVersion.parse(text).orElseThrow();
    }

    /**
     * Checks.
     *
     * @param members who is listed, and what is known of them
     * @param identity by what members show each other that they are members
     * @param otherPolicies planned members that name other policies, with these
     * @param otherPlans planned members that go by other planned members, with these
     * @param configGroup who votes in the real servers' group of configurations
     * @param conflicts services that Nacos 2.x would not serve as they are
     */
    public Preflight(
            MemberDirectory members,
            IdentityKind identity,
            Supplier<SortedMap<String, String>> otherPolicies,
            Supplier<SortedMap<String, List<String>>> otherPlans,
            Supplier<ConfigGroup> configGroup,
            Supplier<Conflicts> conflicts) {
        this.conflicts = conflicts;
        this.members = requireNonNull(members, "members is null");
        this.identity = requireNonNull(identity, "identity is null");
        this.otherPolicies = requireNonNull(otherPolicies, "otherPolicies is null");
        this.otherPlans = requireNonNull(otherPlans, "otherPlans is null");
        this.configGroup = requireNonNull(configGroup, "configGroup is null");
    }

    /**
     * One finding.
     *
     * @param check stable name
     * @param member whom it is about
     * @param evidence what was seen
     * @param danger what happens otherwise
     * @param advice what to do, or not to do
     */
    record Finding(String check, String member, String evidence, String danger, String advice) {}

    /**
     * Also finds the step after which nobody would serve configuration.
     *
     * @param finalized whether Nacos servers now come instead of going
     */
    public Preflight withUpstreams(Supplier<Routing> routing, BooleanSupplier finalized) {
        upstream =
                () ->
                        finalized.getAsBoolean()
                                ? List.of()
                                : lastUpstream(routing.get(), members.planned());
        return this;
    }

    /** Also finds the listed servers whose calls this member refuses. */
    public Preflight withRefusals(PeerRefusals refused) {
        refusals = refused::recent;
        return this;
    }

    static List<Finding> lastUpstream(Routing routing, List<String> planned) {
        List<Upstream> nacos = routing.servers().stream().filter(Upstream::member).toList();
        List<Upstream> companions =
                routing.servers().stream().filter(server -> !server.member()).toList();
        if (nacos.size() != 1
                || !planned.contains(nacos.get(0).address())
                || companions.stream().anyMatch(Upstream::isUp)) {
            return List.of();
        }
        return List.of(
                new Finding(
                        "last-config-server",
                        nacos.get(0).address(),
                        "it is the last Nacos server in the list, and "
                                + (companions.isEmpty()
                                        ? "catamaran.config.upstream is not set"
                                        : "no companion answers of "
                                                + companions.stream()
                                                        .map(Upstream::address)
                                                        .toList()),
                        "once it is replaced, nobody can read or write a configuration, log in or"
                                + " open the console",
                        "start a companion (catamaran companion) and set catamaran.config.upstream"
                                + " on every member first, unless the cluster uses none of these"));
    }

    /** By what members show each other that they are members. */
    public IdentityKind identity() {
        return identity;
    }

    /** All findings as a JSON array; empty when nothing is dangerous now. */
    public ArrayNode json() {
        ArrayNode array = JSON.createArrayNode();
        for (Finding finding : findings()) {
            ObjectNode node = array.addObject();
            node.put("check", finding.check());
            node.put("member", finding.member());
            node.put("evidence", finding.evidence());
            node.put("danger", finding.danger());
            node.put("advice", finding.advice());
        }
        return array;
    }

    List<Finding> findings() {
        List<MemberInfo> all = members.members();
        List<String> forgetful =
                all.stream().filter(Preflight::forgets).map(MemberInfo::address).toList();
        List<Finding> findings = new ArrayList<>();
        refusals.get().forEach(refusal -> findings.add(refused(refusal)));
        otherPolicies.get().forEach((member, policies) -> findings.add(differs(member, policies)));
        otherPlans.get().forEach((member, plan) -> findings.add(goesBy(member, plan)));
        ConfigGroup group = configGroup.get();
        group.voters().keySet().forEach(member -> findings.add(embedded(member, group)));
        findings.addAll(ofServices(conflicts.get()));
        findings.addAll(upstream.get());
        if (forgetful.isEmpty()) {
            return findings;
        }
        for (MemberInfo member : all) {
            if (!member.reachable().orElse(false)) {
                findings.add(
                        member.reportAgeMs().isEmpty()
                                ? neverHeard(member, forgetful)
                                : notReached(member, forgetful));
            }
        }
        for (MemberInfo member : all) {
            if (forgets(member)) {
                findings.add(restart(member));
            }
        }
        return findings;
    }

    private List<Finding> ofServices(Conflicts found) {
        return Stream.of(
                        naming(
                                "both-kinds-of-instance",
                                "services with persistent and ephemeral instances",
                                found.bothKinds(),
                                "Nacos 2.x gives a service one kind, and refuses registrations of"
                                        + " the other",
                                "move one kind to a service of its own before a Nacos 2.x server"
                                        + " joins"),
                        naming(
                                "service-of-other-kind",
                                "services whose record names the other kind of instance",
                                found.wrongKind(),
                                "Nacos 2.x refuses the registrations of their instances",
                                "wait some seconds: while no Nacos server is listed, the members"
                                        + " correct the records"),
                        naming(
                                "address-in-two-clusters",
                                "addresses that one service has in several clusters",
                                found.twoClusters(),
                                "Nacos 2.x keeps one instance for each service and address, so the"
                                        + " others are lost",
                                "deregister all but one, or give each a port of its own"))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> naming(
            String check, String what, List<String> names, String danger, String advice) {
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String evidence =
                what
                        + " ("
                        + names.size()
                        + "): "
                        + String.join(", ", names.stream().limit(MAX_NAMED).toList())
                        + (names.size() > MAX_NAMED ? ", ..." : "");
        return Optional.of(new Finding(check, members.self(), evidence, danger, advice));
    }

    private static Finding embedded(String member, ConfigGroup group) {
        return new Finding(
                "embedded-storage",
                member,
                "it keeps the configurations, users and namespaces of the cluster in its own files,"
                        + " with "
                        + group.voters().get(member),
                "Catamaran members keep none of them: with every Nacos server that is replaced one"
                        + " voter less is left, and without a majority nobody reads or writes a"
                        + " configuration",
                "move them to an external database before a server is replaced");
    }

    private static Finding differs(String member, String policies) {
        return new Finding(
                "policies-differ",
                member,
                policies.isEmpty()
                        ? "it has not reported its policies since this member started"
                        : "its policies (upgrade/downgrade) are '"
                                + policies
                                + "', this member has others",
                "none now: as long as they differ no member moves the cluster without an order,"
                        + " whatever its policy",
                "set catamaran.upgrade.policy and catamaran.downgrade.policy alike on all members");
    }

    private Finding goesBy(String member, List<String> plan) {
        Optional<String> twoNames = SameMember.findIn(members.planned(), plan);
        return new Finding(
                "lists-differ",
                member,
                "it takes "
                        + plan
                        + " for the members that run Catamaran, this member others"
                        + twoNames.map(same -> ": " + same).orElse(""),
                "none now: as long as they differ voters stay as they are, and no member moves the"
                        + " cluster without an order",
                "write the same list into conf/cluster.conf on all members; listNotTaken in the"
                        + " status of each says why it does not use that list");
    }

    private static Finding refused(PeerRefusals.Refusal refusal) {
        return new Finding(
                "peer-refused",
                refusal.peer(),
                "this member refused its call of " + refusal.path() + ": " + refusal.reason(),
                "it may take this member for DOWN, and its instances and changes may not arrive"
                        + " here",
                refusal.remedy());
    }

    private static boolean forgets(MemberInfo member) {
        Optional<MemberVersion> version = member.version().flatMap(MemberVersion::parse);
        return member.kind() == MemberInfo.Kind.REAL
                && version.isPresent()
                && !version.get().below2()
                && version.get().compareTo(WITHOUT_THE_MACHINERY) < 0;
    }

    private static Finding neverHeard(MemberInfo member, List<String> forgetful) {
        return new Finding(
                "listed-before-it-listens",
                member.address(),
                "it is in the member list and has never been heard by this member",
                "each of "
                        + forgetful
                        + " that has not heard it either takes it for a 1.x server and prints"
                        + " 'Downgrade to 1.X'",
                "start a member first, and write it into the lists of Nacos servers when it"
                        + " answers; if it stands there already, start it now");
    }

    private static Finding notReached(MemberInfo member, List<String> forgetful) {
        return new Finding(
                "real-restart-while-a-member-is-down",
                member.address(),
                "it is not reached now",
                "each of "
                        + forgetful
                        + " that is restarted now takes it for a 1.x server and prints 'Downgrade"
                        + " to 1.X'",
                "restart no Nacos server before this member answers again");
    }

    private static Finding restart(MemberInfo member) {
        return new Finding(
                "real-restart-needs-everybody",
                member.address(),
                "version "
                        + member.version().orElse("none")
                        + " forgets at each start what the other members are",
                "if any member is down in the first seconds after its start, it prints 'Downgrade"
                        + " to 1.X'",
                "restart it only while every member of the list answers, and no two members at"
                        + " once");
    }
}

package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstones;
import dev.catamaran.legacyraft.shared.Contents;
import dev.catamaran.legacyraft.shared.SwitchOrder;
import dev.catamaran.legacyraft.shared.SwitchOrder.Answer;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.SwitchesJson;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.RaftView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether real 1.4 servers may be let out of the HTTP raft: asks every member what it
 * lives on, and compares all that all of them hold, service by service.
 */
public final class SwitchDesk {

    /** Where they go. */
    public static final String GROUP = "naming_persistent_service";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Services asked for at once; two keys each, as many as followers of 1.x ask for. */
    private static final int BATCH = 25;

    private static final int OK = 200;

    private static final MemberVersion FIRST_TO_LEAVE = MemberVersion.parse("1.4.0").orElseThrow();

    private final MemberClient client;
    private final Supplier<List<MemberInfo>> members;
    private final Supplier<SortedMap<String, RaftView>> groups;

    /**
     * A desk.
     *
     * @param client calls to members, this one included
     * @param members of the list, as they are known now
     * @param groups of JRaft by name, as this member sees them
     */
    public SwitchDesk(
            MemberClient client,
            Supplier<List<MemberInfo>> members,
            Supplier<SortedMap<String, RaftView>> groups) {
        this.client = requireNonNull(client, "client is null");
        this.members = requireNonNull(members, "members is null");
        this.groups = requireNonNull(groups, "groups is null");
    }

    /**
     * What was found.
     *
     * @param order with its objections
     * @param compared how many services were compared
     */
    public record Look(SwitchOrder order, int compared) {}

    /** Looks. Takes as long as reading all records of all members; blocks. */
    public Look look() {
        List<MemberInfo> all = members.get();
        List<String> addresses = all.stream().map(MemberInfo::address).toList();
        Map<String, Optional<Answer>> raft = new HashMap<>();
        for (MemberInfo member : all) {
            if (!member.self()) {
                raft.put(
                        member.address(),
                        get(member.address(), RaftTransport.BASE + "/leader")
                                .map(answer -> new Answer(answer.status(), answer.text())));
            }
        }
        TreeSet<String> unread = new TreeSet<>();
        TreeSet<ServiceKey> services = new TreeSet<>();
        TreeSet<String> unheld = new TreeSet<>();
        for (String member : addresses) {
            ServiceNames.of(
                            path ->
                                    get(member, path)
                                            .filter(answer -> answer.status() == OK)
                                            .map(MemberResponse::body))
                    .ifPresentOrElse(
                            listed -> {
                                services.addAll(listed.services());
                                unheld.addAll(listed.unheld());
                            },
                            () -> unread.add(member));
        }
        List<String> differing =
                unread.isEmpty() ? compare(addresses, List.copyOf(services), unread) : List.of();
        SwitchOrder order =
                new SwitchOrder(
                        SwitchOrder.flavour(raft),
                        older(all),
                        notServed(all, Optional.ofNullable(groups.get().get(GROUP))),
                        List.copyOf(unread),
                        List.copyOf(unheld),
                        differing);
        return new Look(order, services.size());
    }

    /**
     * Why the members cannot go on in the group. A real server has to lead it: with fewer than a
     * majority of them the group might have none.
     */
    static Optional<String> notServed(List<MemberInfo> all, Optional<RaftView> group) {
        String which = "in the JRaft group " + GROUP + " ";
        if (group.filter(view -> !view.leader().isEmpty()).isEmpty()) {
            return Optional.of(which + "this member knows no leader");
        }
        List<String> voteless =
                all.stream()
                        .map(MemberInfo::address)
                        .filter(address -> !group.get().peers().contains(raftAddress(address)))
                        .toList();
        if (!voteless.isEmpty()) {
            return Optional.of(which + "these members have no vote: " + voteless);
        }
        long real = all.stream().filter(one -> one.legacy() == LegacyNeighbour.REAL).count();
        return 2 * real > all.size()
                ? Optional.empty()
                : Optional.of(
                        "only %d of %d members are Nacos servers, and one of them has to lead the"
                                        .formatted(real, all.size())
                                + " JRaft group "
                                + GROUP);
    }

    private static String raftAddress(String member) {
        int colon = member.lastIndexOf(':');
        int port = Integer.parseInt(member.substring(colon + 1));
        return member.substring(0, colon + 1) + MemberInfo.raftPort(port);
    }

    /** Those that will not leave it: real ones before 1.4, and whoever has not said what it is. */
    private static List<String> older(List<MemberInfo> all) {
        return all.stream()
                .filter(
                        member ->
                                member.legacy() == LegacyNeighbour.UNKNOWN
                                        || member.legacy() == LegacyNeighbour.AWAY
                                        || isBefore14(member))
                .map(MemberInfo::address)
                .toList();
    }

    private static boolean isBefore14(MemberInfo member) {
        return member.legacy() == LegacyNeighbour.REAL
                && member.version()
                        .flatMap(MemberVersion::parse)
                        .filter(version -> version.compareTo(FIRST_TO_LEAVE) >= 0)
                        .isEmpty();
    }

    private List<String> compare(
            List<String> addresses, List<ServiceKey> services, Collection<String> unread) {
        SortedMap<String, Map<String, String>> switches = new TreeMap<>();
        for (String member : addresses) {
            switches(member)
                    .ifPresentOrElse(
                            value -> switches.put(member, value), () -> unread.add(member));
        }
        List<String> differing = new ArrayList<>(SwitchOrder.differing(switches));
        for (int from = 0; from < services.size() && unread.isEmpty(); from += BATCH) {
            List<ServiceKey> batch =
                    services.subList(from, Math.min(from + BATCH, services.size()));
            SortedMap<String, Map<String, String>> copies = new TreeMap<>();
            for (String member : addresses) {
                Optional<Map<String, String>> copy = read(member, batch);
                copy.ifPresentOrElse(
                        digests -> copies.put(member, digests), () -> unread.add(member));
            }
            differing.addAll(SwitchOrder.differing(copies));
        }
        return differing;
    }

    private Optional<Map<String, String>> switches(String member) {
        return datums(member, List.of(LegacyKey.SWITCH_KEY))
                .map(
                        datums ->
                                datums.stream()
                                        .collect(
                                                Collectors.toMap(
                                                        Datum::key,
                                                        datum -> switches(datum).toString())));
    }

    private static Decoded<SwitchRecord> switches(Datum datum) {
        return SwitchesJson.decode(datum.value());
    }

    private Optional<List<Datum>> datums(String member, List<String> keys) {
        return get(member, RaftTransport.BASE + "/datum?" + DatumForm.encodeKeys(keys))
                .filter(answer -> answer.status() == OK)
                .flatMap(answer -> DatumForm.decodeList(answer.body()).value());
    }

    /** Digests of what a member holds of some services, by service. */
    private Optional<Map<String, String>> read(String member, List<ServiceKey> services) {
        List<String> keys =
                services.stream()
                        .flatMap(
                                service ->
                                        Stream.of(
                                                LegacyRecords.metaKey(service),
                                                LegacyRecords.listKey(service)))
                        .toList();
        return datums(member, keys).map(datums -> digests(datums, services));
    }

    private static Map<String, String> digests(List<Datum> datums, List<ServiceKey> services) {
        KeyMap<Datum> all = KeyMap.empty();
        for (Datum datum : datums) {
            all = all.with(datum.key(), datum);
        }
        Held held = Held.EMPTY.at(Position.NONE, all, Tombstones.NONE);
        Map<String, String> digests = new HashMap<>();
        for (ServiceKey service : services) {
            Decoded<Optional<ServiceEntry>> entry = LegacyRecords.read(held, service);
            String digest =
                    entry.value()
                            .map(read -> read.map(Contents::digest).orElse("none"))
                            .orElse("not to be read");
            digests.put(service.text(), digest);
        }
        return digests;
    }

    private Optional<MemberResponse> get(String member, String path) {
        try {
            return Optional.of(client.send("GET", member, path, "", new byte[0], TIMEOUT).join());
        } catch (CompletionException noAnswer) {
            return Optional.empty();
        }
    }
}

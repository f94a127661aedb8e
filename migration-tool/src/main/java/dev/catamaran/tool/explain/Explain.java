package dev.catamaran.tool.explain;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.explain.logs.LogReader;
import dev.catamaran.tool.explain.logs.UnreadLog;
import dev.catamaran.tool.explain.vitals.Vitals;
import dev.catamaran.tool.explain.vitals.Vitals.Role;
import dev.catamaran.tool.explain.vitals.VitalsReader;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.plan.VersionRange;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The door of this package: from logs or a live cluster to an answer. */
public final class Explain {

    /**
     * An answer in both forms.
     *
     * @param text for people
     * @param json for programs
     * @param needsAction whether something is stuck or being lost
     * @param warns whether there is anything to know before the next step
     * @param complete false if a log could not be read, or a member not be reached from here
     */
    public record Answer(
            String text, String json, boolean needsAction, boolean warns, boolean complete) {}

    /** What was registered a moment ago is everywhere by then. */
    private static final Duration BETWEEN_COUNTS = Duration.ofSeconds(3);

    private Explain() {}

    /**
     * Explains from logs.
     *
     * @param paths log files, archives, or folders that hold them
     * @throws RefusedException if nothing there is a log entry of a server
     */
    public static Answer logs(List<Path> paths) throws RefusedException {
        return answer(read(paths));
    }

    static Explained read(List<Path> paths) throws RefusedException {
        List<NodeStory.Builder> builders = new ArrayList<>();
        LogReader.Reading reading =
                LogReader.read(
                        paths,
                        (line, server) -> {
                            while (builders.size() <= server) {
                                builders.add(new NodeStory.Builder());
                            }
                            builders.get(server).add(line);
                        });
        if (builders.isEmpty()) {
            throw nothingRead(paths, reading.unread());
        }
        List<NodeStory> stories = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (int i = 0; i < builders.size(); i++) {
            NodeStory story = builders.get(i).build(reading.servers().get(i));
            stories.add(story);
            if (builders.get(i).dropped() > 0) {
                notes.add(
                        "%s: the oldest %d events were left out"
                                .formatted(story.node(), builders.get(i).dropped()));
            }
        }
        if (stories.size() > 1) {
            notes.add(
                    "logs name no time zone: times of different servers compare only if their"
                            + " clocks and zones agree");
        }
        return Explained.ofLogs(stories, notes)
                .with(reading.unread().stream().map(Gaps::unread).toList());
    }

    private static RefusedException nothingRead(List<Path> paths, List<UnreadLog> unread) {
        StringBuilder text =
                new StringBuilder(
                        "Nothing could be read: no log entry of a server is under " + paths + ".");
        unread.forEach(log -> text.append("%n  %s: %s".formatted(log.path(), log.why())));
        return new RefusedException(
                text + "%nName the logs folder of each server, or files of any name".formatted());
    }

    /**
     * Explains from a running cluster; the members of its list are asked too.
     *
     * @throws IOException if a member refuses the caller
     */
    public static Answer live(List<URI> addresses, ClusterAccess access) throws IOException {
        List<LiveNode> live = read(addresses, access);
        return answer(
                Explained.ofLive(live)
                        .with(NameRules.findings(live, NameRules::lookUp))
                        .in(access));
    }

    private static List<LiveNode> read(List<URI> addresses, ClusterAccess access)
            throws IOException {
        try (HttpAsk http = new HttpAsk(access)) {
            List<LiveNode> live = new LiveReader(http).read(addresses);
            http.requireAdmittedByMembers();
            return live;
        }
    }

    /**
     * Examines a running cluster: what {@link #live} finds, and what shows only when each server is
     * looked at from outside.
     *
     * @param to version that the cluster shall go to; empty when nothing is planned
     * @throws IOException if a member refuses the caller
     */
    public static Answer examine(
            List<URI> addresses, Optional<VersionRange> to, ClusterAccess access)
            throws IOException {
        return examine(addresses, to, access, ClientLogins.WITHOUT_LOGS);
    }

    /** The same with what the servers' access logs show. */
    public static Answer examine(
            List<URI> addresses,
            Optional<VersionRange> to,
            ClusterAccess access,
            ClientLogins logins)
            throws IOException {
        Optional<Set<String>> connected;
        List<LiveNode> live = read(addresses, access);
        Set<String> admitting = new HashSet<>();
        String scheme = addresses.isEmpty() ? "http" : addresses.get(0).getScheme();
        List<Vitals> vitals = new ArrayList<>();
        List<Finding> more = new ArrayList<>(NameRules.findings(live, NameRules::lookUp));
        try (VitalsReader reader = new VitalsReader(access)) {
            Map<URI, ServerKind> real = new LinkedHashMap<>();
            List<URI> ours = new ArrayList<>();
            for (LiveNode node : live) {
                URI base = URI.create(scheme + "://" + node.address());
                if (node.trouble().isPresent()) {
                    continue;
                }
                // peers use the listed address, and clients any address that leads there
                Set<Role> roles =
                        node.deployment().standalone() || node.isMapped()
                                ? Set.of(Role.CLIENTS)
                                : Set.of(Role.values());
                Optional<MemberVersion> version = node.version().flatMap(MemberVersion::parse);
                if (node.reasons().isPresent()
                        || version.filter(v -> Trait.SERVES_GRPC.test(v)).isPresent()) {
                    for (String alias : node.deployment().aliases()) {
                        more.addAll(
                                VitalRules.ports(
                                        alias,
                                        List.of(
                                                reader.clientPort(
                                                        URI.create(scheme + "://" + alias)))));
                    }
                }
                if (node.reasons().isPresent()) {
                    vitals.add(reader.lookAtOurs(base, roles));
                    ours.add(base);
                } else {
                    vitals.add(reader.look(base, version, roles));
                    real.put(base, VitalsReader.kind(version));
                    if (!access.token().isEmpty() && reader.admits(base)) {
                        admitting.add(node.address());
                    }
                }
            }
            reader.differing(real, BETWEEN_COUNTS).map(VitalRules::counts).ifPresent(more::add);
            VitalRules.lists(reader.told(ours, "listNotTaken")).ifPresent(more::add);
            more.addAll(OwnRules.identities(reader.told(ours, "identity")));
            more.addAll(VitalRules.lost(reader.repeated(ours, BETWEEN_COUNTS)));
            more.addAll(InventoryRules.findings(live, reader.clients(real, ours)));
            connected = reader.clientAddresses(real);
        }
        more.addAll(VitalRules.findings(vitals));
        more.removeIf(
                found ->
                        found.id().equals(VitalRules.BEHIND_A_LOGIN)
                                && admitting.contains(found.node()));
        SecurityRules security = SecurityRules.read(live, scheme, access);
        more.addAll(security.findings());
        if (security.admitsAnyClient()) {
            more.add(logins.finding(connected));
        }
        StalePeers.finding(live, vitals).ifPresent(more::add);
        to.ifPresent(version -> more.addAll(HopRules.findings(live, version)));
        List<LiveNode> identified = live.stream().map(security::identify).toList();
        for (LiveNode node : live) {
            if (!identified.contains(node)) {
                more.add(SecurityRules.onlyHoles(node));
            }
        }
        return answer(Explained.ofLive(identified).with(more).in(access));
    }

    private static Answer answer(Explained explained) {
        return new Answer(
                ExplainedText.of(explained),
                ExplainedJson.of(explained),
                explained.needsAction(),
                explained.findings().stream()
                        .anyMatch(finding -> finding.severity() != Finding.Severity.NOTE),
                explained.isComplete());
    }
}

package dev.catamaran.tool.explain;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.live.ClusterAccess;
import dev.catamaran.tool.vitals.Vitals;
import dev.catamaran.tool.vitals.VitalsReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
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
     */
    public record Answer(String text, String json, boolean needsAction, boolean warns) {}

    /** What was registered a moment ago is everywhere by then. */
    private static final Duration BETWEEN_COUNTS = Duration.ofSeconds(3);

    private Explain() {}

    /**
     * Explains from logs.
     *
     * @param paths log files, plain or gzipped, or folders that hold them; each folder is a node
     * @return empty when nothing there is a log entry of a server
     * @throws IOException if a file cannot be read
     */
    public static Optional<Answer> logs(List<Path> paths) throws IOException {
        Map<Path, List<Path>> nodes = LogFiles.byNode(paths);
        List<NodeStory> stories = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Map.Entry<Path, List<Path>> node : nodes.entrySet()) {
            NodeStory.Builder built =
                    LogFiles.read(name(node.getKey()), node.getValue(), read -> {});
            if (built.dropped() > 0) {
                notes.add(
                        node.getKey()
                                + ": "
                                + built.dropped()
                                + " later events were left out,"
                                + " the first "
                                + NodeStory.Builder.MAX_ENTRIES
                                + " are told");
            }
            stories.add(built.build());
        }
        if (stories.stream().allMatch(story -> story.lines() == 0)) {
            return Optional.empty();
        }
        for (NodeStory story : stories) {
            if (story.lines() == 0) {
                notes.add(story.node() + ": no line looks like a log entry of a server");
            }
        }
        if (nodes.size() > 1) {
            notes.add(
                    "logs name no time zone: times of different servers compare only if their"
                            + " clocks and zones agree");
        }
        return Optional.of(answer(Explained.ofLogs(stories, notes)));
    }

    /**
     * Explains from a running cluster; the members of its list are asked too.
     *
     * @throws IOException if a member refuses the caller
     */
    public static Answer live(List<URI> addresses, ClusterAccess access) throws IOException {
        List<LiveNode> live = read(addresses, access);
        return answer(Explained.ofLive(live).with(NameRules.findings(live, NameRules::lookUp)));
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
            List<URI> addresses, Optional<MemberVersion> to, ClusterAccess access)
            throws IOException {
        List<LiveNode> live = read(addresses, access);
        Set<String> admitting = new HashSet<>();
        String scheme = addresses.isEmpty() ? "http" : addresses.get(0).getScheme();
        List<Vitals> vitals = new ArrayList<>();
        List<Finding> more = new ArrayList<>(NameRules.findings(live, NameRules::lookUp));
        try (VitalsReader reader = new VitalsReader(access)) {
            List<URI> real = new ArrayList<>();
            List<URI> ours = new ArrayList<>();
            for (LiveNode node : live) {
                URI base = URI.create(scheme + "://" + node.address());
                if (node.trouble().isPresent()) {
                    continue;
                }
                if (node.reasons().isPresent()) {
                    vitals.add(reader.lookAtOurs(base));
                    ours.add(base);
                } else {
                    Optional<MemberVersion> version = node.version().flatMap(MemberVersion::parse);
                    vitals.add(reader.look(base, version));
                    real.add(base);
                    if (!access.token().isEmpty() && reader.admits(base)) {
                        admitting.add(node.address());
                    }
                }
            }
            reader.differing(real, BETWEEN_COUNTS).map(VitalRules::counts).ifPresent(more::add);
            VitalRules.lists(reader.told(ours, "listNotTaken")).ifPresent(more::add);
            more.addAll(OwnRules.identities(reader.told(ours, "identity")));
            more.addAll(VitalRules.lost(reader.repeated(ours, BETWEEN_COUNTS)));
            more.addAll(InventoryRules.findings(live, reader.clients(real)));
        }
        more.addAll(VitalRules.findings(vitals));
        more.removeIf(
                found ->
                        found.id().equals(VitalRules.BEHIND_A_LOGIN)
                                && admitting.contains(found.node()));
        StalePeers.finding(live, vitals).ifPresent(more::add);
        to.ifPresent(version -> more.addAll(HopRules.findings(live, version)));
        return answer(Explained.ofLive(live).with(more));
    }

    private static Answer answer(Explained explained) {
        return new Answer(
                ExplainedText.of(explained),
                ExplainedJson.of(explained),
                explained.needsAction(),
                explained.findings().stream()
                        .anyMatch(finding -> finding.severity() != Finding.Severity.NOTE));
    }

    private static String name(Path folder) {
        Path name = folder.getFileName();
        boolean logs = name != null && name.toString().equals("logs");
        Path shown = logs && folder.getParent() != null ? folder.getParent().getFileName() : name;
        return shown == null ? folder.toString() : shown.toString();
    }
}

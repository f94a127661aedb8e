package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.Polling;
import dev.catamaran.tool.live.nacos.ClusterApi.Group;
import dev.catamaran.tool.live.nacos.ClusterApi.Node;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Whether a server has loaded its records. A Nacos server whose raft groups never elected a leader
 * says that it is up, and lists nothing or only its last snapshot.
 */
public final class Readiness {

    private static final List<String> GROUPS_OF_2X =
            List.of(
                    "naming_persistent_service_v2",
                    "naming_service_metadata",
                    "naming_instance_metadata");
    private static final Pattern NOT_UPGRADED = Pattern.compile("upgraded\"?\\s*[=:]\\s*false");

    private static final String ADVICE =
            ", so it may not show all records. Name another server of the cluster, or find the"
                    + " cause (catamaran doctor), or stop the servers and name their homes";

    /** A race at its start can leave a group of Nacos without any report, for good. */
    private static final String STANDALONE_ADVICE = ". If it is a standalone server, restart it";

    /**
     * Why the server's lists cannot be trusted.
     *
     * @param certain whether the server is known not to be ready; else it could not be asked
     */
    public record Doubt(String text, boolean certain) {}

    private final LiveServer server;
    private final ServerKind kind;

    public Readiness(LiveServer server, ServerKind kind) {
        this.server = server;
        this.kind = kind;
    }

    /** Waits as long as an election takes; empty if the server is ready. */
    public Optional<Doubt> await() throws IOException {
        Duration limit = server.patience().dividedBy(3);
        return Polling.repeat(
                this::doubt,
                doubt -> doubt.filter(Doubt::certain).isPresent(),
                pace -> pace.withDelay(limit.dividedBy(20)).withMaxDuration(limit));
    }

    private Optional<Doubt> doubt() throws IOException {
        if (kind.generation() == Generation.CATAMARAN) {
            return ofMember(server.call(ServerCall.atRoot("/catamaran/v1/status")).json());
        }
        return usesModelOf1x() ? ofLegacyRaft() : ofGroups(GROUPS_OF_2X, true);
    }

    private Optional<Doubt> ofMember(JsonNode status) {
        JsonNode stack =
                status.path("stacks")
                        .path(status.path("reading").asString("").toLowerCase(Locale.ROOT));
        // persistent records are complete before the ephemeral instances are
        boolean loaded = status.path("takesWrites").asBoolean(status.path("ready").asBoolean(true));
        return stack.path("ready").asBoolean(true) && loaded
                ? Optional.empty()
                : notReady("is not ready (" + stack.path("detail").asString("starting") + ")");
    }

    /** 2.0 and 2.1 answer from the model of 1.x until their whole cluster is upgraded. */
    private boolean usesModelOf1x() throws IOException {
        if (kind.generation() == Generation.V1X || kind.has(Trait.HAS_ONLY_2X_STORE)) {
            return kind.generation() == Generation.V1X;
        }
        ServerReply upgrade = server.probe(ServerCall.get(ServerApi.UPGRADE_METRICS));
        return upgrade.isOk() && NOT_UPGRADED.matcher(upgrade.text()).find();
    }

    private Optional<Doubt> ofLegacyRaft() throws IOException {
        Optional<List<String>> peers = new LegacyRaft(server::probe).peerStates();
        if (peers.isEmpty()) {
            // a standalone 1.4 has no group
            return ofGroups(List.of(ClusterApi.GROUP_OF_1X), false);
        }
        return peers.get().contains("LEADER") || peers.get().size() <= 1
                ? Optional.empty()
                : notReady("has no raft leader");
    }

    private Optional<Doubt> ofGroups(List<String> groups, boolean required) throws IOException {
        ServerReply self =
                server.call(ServerCall.get(kind.isV3() ? ClusterApi.SELF_V3 : ClusterApi.SELF));
        JsonNode data = self.jsonIfOk().path("data");
        if (!data.path("extendInfo").isObject()) {
            String text =
                    "whether %s has a raft leader is unknown: %s answered %d. Name an admin as the user, and the server itself rather than a gateway"
                            .formatted(server.address(), self.call(), self.status());
            return required ? Optional.of(new Doubt(text, false)) : Optional.empty();
        }
        Node node = Node.of(data);
        List<String> leaderless = new ArrayList<>();
        for (String name : groups) {
            Group group = node.groups().get(name);
            if (group != null && !group.error().isEmpty()) {
                return notReady(
                        "has stopped applying the raft log of %s (%s)"
                                .formatted(name, group.error()));
            }
            if (group == null
                    ? required && !leadsUnreported(node, name)
                    : !hasLeader(group, node.raftAddress())) {
                leaderless.add(name);
            }
        }
        if (leaderless.isEmpty()) {
            return Optional.empty();
        }
        String what = " has elected no raft leader for " + String.join(", ", leaderless);
        return Optional.of(new Doubt(server.address() + what + ADVICE + STANDALONE_ADVICE, true));
    }

    /**
     * A standalone server can elect itself before it is able to note the leader. It does note the
     * group's members, and a group of this server alone has no other leader.
     */
    private static boolean hasLeader(Group group, String raftAddress) {
        return group.leader().isPresent() || group.members().equals(List.of(raftAddress));
    }

    /**
     * The same race can hide a whole group. JRaft accepts a transfer to the leader itself without
     * any change, but only once it has applied its log. In a cluster, the call would move the
     * leader.
     */
    private boolean leadsUnreported(Node node, String group) throws IOException {
        List<String> alone = List.of(node.raftAddress());
        return !node.groups().isEmpty()
                && node.groups().values().stream().allMatch(other -> other.members().equals(alone))
                && new ClusterApi(server::probe, kind).acceptsTransfer(group, node.raftAddress());
    }

    private Optional<Doubt> notReady(String what) {
        return Optional.of(new Doubt(server.address() + " " + what + ADVICE, true));
    }
}

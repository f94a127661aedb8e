package dev.catamaran.tool.live;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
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
final class Readiness {

    private static final List<String> GROUPS_OF_2X =
            List.of(
                    "naming_persistent_service_v2",
                    "naming_service_metadata",
                    "naming_instance_metadata");
    private static final String GROUP_OF_1X = "naming_persistent_service";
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
    record Doubt(String text, boolean certain) {}

    private final LiveServer server;
    private final ServerKind kind;

    Readiness(LiveServer server, ServerKind kind) {
        this.server = server;
        this.kind = kind;
    }

    /** Waits as long as an election takes; empty if the server is ready. */
    Optional<Doubt> await() throws IOException {
        Duration limit = server.patience().dividedBy(3);
        RetryPolicy<Optional<Doubt>> election =
                RetryPolicy.<Optional<Doubt>>builder()
                        .abortOn(IOException.class)
                        .handleResultIf(doubt -> doubt.filter(Doubt::certain).isPresent())
                        .withDelay(limit.dividedBy(20))
                        .withMaxAttempts(-1)
                        .withMaxDuration(limit)
                        .build();
        try {
            return Failsafe.with(election).get(this::doubt);
        } catch (FailsafeException e) {
            throw e.getCause() instanceof IOException failed ? failed : new IOException(e);
        }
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
        if (kind.generation() == Generation.V1X || kind.isAtLeast(2, 2)) {
            return kind.generation() == Generation.V1X;
        }
        ServerReply upgrade = server.probe(ServerCall.of("GET", "/v1/ns/upgrade/ops/metrics"));
        return upgrade.isOk() && NOT_UPGRADED.matcher(upgrade.text()).find();
    }

    private Optional<Doubt> ofLegacyRaft() throws IOException {
        ServerReply state = server.probe(ServerCall.of("GET", "/v1/ns/raft/state"));
        JsonNode peers = state.anyJson().path("peers");
        if (!state.isOk() || !peers.isArray()) {
            // a standalone 1.4 has no group
            return ofGroups(List.of(GROUP_OF_1X), false);
        }
        boolean led =
                peers.valueStream().anyMatch(p -> p.path("state").asString("").equals("LEADER"));
        return led || peers.size() <= 1 ? Optional.empty() : notReady("has no raft leader");
    }

    private Optional<Doubt> ofGroups(List<String> groups, boolean required) throws IOException {
        String path =
                kind.generation() == Generation.V3X
                        ? "/v3/admin/core/cluster/node/self"
                        : "/v1/core/cluster/self";
        ServerReply self = server.call(ServerCall.of("GET", path));
        JsonNode info = self.anyJson().path("data").path("extendInfo");
        if (!self.isOk() || !info.isObject()) {
            String text =
                    "whether %s has a raft leader is unknown: %s answered %d. Name an admin as the user, and the server itself rather than a gateway"
                            .formatted(server.address(), self.call(), self.status());
            return required ? Optional.of(new Doubt(text, false)) : Optional.empty();
        }
        String raftAddress =
                self.anyJson().path("data").path("ip").asString("")
                        + ":"
                        + info.path("raftPort").asString("");
        List<String> leaderless = new ArrayList<>();
        for (String name : groups) {
            JsonNode group = info.path("raftMetaData").path("metaDataMap").path(name);
            String error = group.path("errMsg").asString("");
            if (!error.isEmpty()) {
                return notReady(
                        "has stopped applying the raft log of " + name + " (" + error + ")");
            }
            if ((required || group.isObject()) && !hasLeader(group, raftAddress)) {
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
    private static boolean hasLeader(JsonNode group, String raftAddress) {
        JsonNode members = group.path("raftGroupMember");
        return !group.path("leader").asString("").isEmpty()
                || (members.size() == 1 && members.path(0).asString("").equals(raftAddress));
    }

    private Optional<Doubt> notReady(String what) {
        return Optional.of(new Doubt(server.address() + " " + what + ADVICE, true));
    }
}

package dev.catamaran.server.stack.jraft;

import dev.catamaran.judgement.Fence;
import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.stack.Checkpoint;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.jraft.GroupState.UnreadableEntryException;
import dev.catamaran.server.transition.AuditChain;
import dev.catamaran.server.transition.AuditText;
import dev.catamaran.server.transition.Move;
import dev.catamaran.server.transition.TransitionState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * JSON of the log entries and of the snapshot of {@code catamaran_transition}. A snapshot is the
 * last entry with those before it inside.
 */
final class TransitionEntries {

    private final JsonMapper mapper = JsonMapper.builder().build();

    /** Of snapshots. 1, without a number: the moves; 2: with the audit. Entries have none. */
    private static final int FORMAT = 2;

    private static final String HISTORY = "history";
    private static final String AUDIT = "audit";

    /**
     * What a snapshot holds.
     *
     * @param moves oldest first; at least one
     * @param audit what is on record
     */
    record Snapshot(List<Move> moves, AuditChain audit, Optional<Checkpoint> checkpoint) {
        Snapshot {
            moves = List.copyOf(moves);
        }
    }

    byte[] encode(Move move) {
        return mapper.writeValueAsBytes(json(move));
    }

    byte[] encode(Checkpoint checkpoint) {
        return mapper.writeValueAsBytes(checkpoint);
    }

    byte[] encode(Snapshot snapshot) {
        List<Move> moves = snapshot.moves();
        ObjectNode json = json(moves.get(moves.size() - 1));
        json.put("format", FORMAT);
        ArrayNode before = json.putArray(HISTORY);
        moves.subList(0, moves.size() - 1).forEach(move -> before.add(json(move)));
        snapshot.checkpoint().ifPresent(last -> json.putPOJO("checkpoint", last));
        ObjectNode audit = json.putObject(AUDIT);
        audit.put("cut", snapshot.audit().cut());
        audit.put("cutHash", snapshot.audit().cutHash());
        snapshot.audit().lines().forEach(audit.putArray("lines")::add);
        return mapper.writeValueAsBytes(json);
    }

    private ObjectNode json(Move move) {
        TransitionState state = move.state();
        ObjectNode json = mapper.createObjectNode();
        json.put("clusterId", state.clusterId());
        json.put("revision", state.revision());
        UpgradeState upgrade = state.upgrade();
        json.put("phase", upgrade.phase().name());
        json.put("epoch", upgrade.epoch());
        upgrade.fence()
                .ifPresent(
                        fence -> {
                            json.put("fenceFrom", fence.from().name());
                            json.put("fenceTo", fence.to().name());
                        });
        json.put("held", upgrade.held());
        json.put("holdReason", upgrade.holdReason());
        ObjectNode readFrom = json.putObject("readFrom");
        state.readFrom().groups().forEach(readFrom::put);
        json.put("digest", state.digest());
        json.put("because", state.because());
        json.put("at", move.atMs());
        json.put("by", move.by());
        return json;
    }

    /** The inverse; fails for what is no move. Fields it does not know are ignored. */
    Move decode(byte[] bytes) throws IOException {
        return move(read(bytes));
    }

    /**
     * The inverse of {@link #encode(Snapshot)}. Snapshots of versions without an audit are read
     * too: the moves they hold are then what is on record.
     */
    Snapshot decodeSnapshot(byte[] bytes) throws IOException {
        JsonNode json = read(bytes);
        int format = json.path("format").asInt(1);
        if (format > FORMAT) {
            throw new IOException(
                    "a newer Catamaran wrote this snapshot, format "
                            + format
                            + "; start this member with that version");
        }
        List<Move> moves = new ArrayList<>();
        for (JsonNode before : json.path(HISTORY)) {
            moves.add(move(before));
        }
        moves.add(move(json));
        return new Snapshot(
                moves,
                json.has(AUDIT) ? audit(json.path(AUDIT)) : auditOf(moves),
                json.optional("checkpoint")
                        .map(last -> mapper.treeToValue(last, Checkpoint.class)));
    }

    Checkpoint decodeCheckpoint(String json) throws UnreadableEntryException {
        try {
            return mapper.readValue(json, Checkpoint.class);
        } catch (JacksonException e) {
            throw new UnreadableEntryException("no checkpoint: " + e.getOriginalMessage());
        }
    }

    /** The audit as it would be if these moves had been made with one. */
    private static AuditChain auditOf(List<Move> moves) {
        AuditChain chain = AuditChain.EMPTY;
        for (Move move : moves) {
            if (move.state().revision() > 0) {
                chain = chain.with(AuditText.of(move));
            }
        }
        return chain;
    }

    private static AuditChain audit(JsonNode json) throws IOException {
        List<String> lines = new ArrayList<>();
        json.path("lines").forEach(line -> lines.add(line.asString("")));
        try {
            return new AuditChain(
                    lines, json.required("cut").longValue(), json.required("cutHash").asString());
        } catch (JacksonException e) {
            throw new IOException("not an audit: " + e.getMessage(), e);
        }
    }

    /** Whether a text is one JSON object and nothing else. */
    boolean isObject(String text) {
        try {
            return mapper.readTree(text).isObject();
        } catch (JacksonException e) {
            return false;
        }
    }

    private JsonNode read(byte[] bytes) throws IOException {
        try {
            return mapper.readTree(bytes);
        } catch (JacksonException e) {
            throw new IOException("not a transition state: " + e.getMessage(), e);
        }
    }

    private static Move move(JsonNode json) throws IOException {
        try {
            return whole(json);
        } catch (JacksonException | IllegalArgumentException e) {
            throw new IOException("not a transition state: " + e.getMessage(), e);
        }
    }

    private static Move whole(JsonNode json) {
        TransitionState state =
                new TransitionState(
                        json.required("clusterId").asString(),
                        json.required("revision").longValue(),
                        upgrade(json),
                        position(json.required("readFrom")),
                        json.required("digest").asString(),
                        json.required("because").asString());
        return new Move(state, json.path("at").asLong(0), json.path("by").asString(""));
    }

    private static UpgradeState upgrade(JsonNode json) {
        Optional<Fence> fence =
                json.has("fenceFrom")
                        ? Optional.of(new Fence(phase(json, "fenceFrom"), phase(json, "fenceTo")))
                        : Optional.empty();
        return new UpgradeState(
                phase(json, "phase"),
                json.required("epoch").longValue(),
                fence,
                json.required("held").booleanValue(),
                json.required("holdReason").asString());
    }

    private static Phase phase(JsonNode json, String field) {
        return Phase.valueOf(json.required(field).asString());
    }

    private static StackPosition position(JsonNode json) {
        SortedMap<String, Long> groups = new TreeMap<>();
        json.properties()
                .forEach(entry -> groups.put(entry.getKey(), entry.getValue().longValue()));
        return new StackPosition(groups);
    }
}

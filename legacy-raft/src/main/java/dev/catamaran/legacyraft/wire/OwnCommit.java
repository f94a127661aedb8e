package dev.catamaran.legacyraft.wire;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.core.Tombstone;
import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/**
 * Reads commits that a member of ours wrote, once and from front to back. Each change of a service
 * brings its whole list, so what followers do for a list is most of what a write costs: they cut it
 * out of the text as it stands. What is not as {@link CommitForm} writes it is left to its reader.
 */
final class OwnCommit {

    private static final String SOURCE = ",\"source\":";

    private final String json;
    private final JsonParser parser;

    private OwnCommit(String json, JsonParser parser) {
        this.json = json;
        this.parser = parser;
    }

    /**
     * Whether a body ends with a leader of ours, which escapes what it sends. Text of a client
     * cannot pass for that: inside a text each quote has a backslash.
     */
    static boolean isOurs(String body) {
        int source = body.lastIndexOf(SOURCE);
        if (source < 0 || !body.endsWith("}")) {
            return false;
        }
        try {
            String last = body.substring(source + SOURCE.length(), body.length() - 1);
            // refuses what goes on after it: a peer further in is not the sender
            return PeerForm.pledges(Text.MAPPER.readTree(last));
        } catch (JacksonException e) {
            return false;
        }
    }

    /**
     * The commit.
     *
     * @param json the body without its escapes
     * @return empty if it holds a value in another form than ours write
     * @throws DecodeException if nobody may send it
     */
    static Optional<CommitForm.Commit> read(String json) {
        try (JsonParser parser = Text.MAPPER.createParser(json)) {
            return new OwnCommit(json, parser).commit();
        } catch (JacksonException e) {
            throw new DecodeException("not JSON: " + e.getOriginalMessage(), "body", e);
        }
    }

    private Optional<CommitForm.Commit> commit() {
        List<Change> changes = new ArrayList<>();
        Optional<RaftPeer> source = Optional.empty();
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            return Optional.empty();
        }
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String field = parser.currentName();
            JsonToken token = parser.nextToken();
            boolean known = true;
            if (field.equals("datum") && changes.isEmpty()) {
                known = addChange(changes);
            } else if (field.equals(CommitForm.MORE) && token == JsonToken.START_ARRAY) {
                known = !changes.isEmpty() && addMore(changes);
            } else if (field.equals("source") && token == JsonToken.START_OBJECT) {
                source = Optional.of(PeerForm.read(Text.parse(cutOut(), "source"), "source"));
            } else {
                parser.skipChildren();
            }
            if (!known) {
                return Optional.empty();
            }
        }
        return changes.isEmpty()
                ? Optional.empty()
                : source.map(
                        leader ->
                                new CommitForm.Commit(
                                        leader,
                                        changes.get(0),
                                        changes.subList(1, changes.size())));
    }

    private boolean addMore(List<Change> changes) {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (changes.size() > WireLimits.MAX_KEYS) {
                throw new DecodeException(
                        "has more than " + WireLimits.MAX_KEYS + " changes", CommitForm.MORE);
            }
            if (!addChange(changes)) {
                return false;
            }
        }
        return true;
    }

    /** Adds the change that begins here; false if it is in another form. */
    private boolean addChange(List<Change> changes) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            return false;
        }
        String key = "";
        String value = "";
        long timestamp = 0;
        Optional<JsonNode> own = Optional.empty();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String field = parser.currentName();
            JsonToken token = parser.nextToken();
            if (!isExpected(field, token)) {
                return false;
            }
            switch (field) {
                case "key" -> key = parser.getString();
                case "timestamp" -> timestamp = CommitForm.counted(parser.getLongValue());
                case PeerForm.EXTENSION -> own = Optional.of(Text.parse(cutOut(), "datum"));
                case "value" -> value = cutOut();
                default -> parser.skipChildren();
            }
        }
        if (own.isEmpty()) {
            return false;
        }
        changes.add(change(LegacyKey.parse(key).orThrow().text(), value, timestamp, own.get()));
        return true;
    }

    /** Reading a value as another type would leave the parser in the middle of it. */
    private static boolean isExpected(String field, JsonToken token) {
        return switch (field) {
            case "key" -> token == JsonToken.VALUE_STRING;
            case "timestamp" -> token == JsonToken.VALUE_NUMBER_INT;
            case "value", PeerForm.EXTENSION -> token == JsonToken.START_OBJECT;
            default -> true;
        };
    }

    /** The text of the object that begins here. */
    private String cutOut() {
        long from = parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        long to = parser.currentTokenLocation().getCharOffset();
        return json.substring((int) from, (int) to + 1);
    }

    private static Change change(String key, String value, long timestamp, JsonNode own) {
        Position position = PeerForm.readPosition(own, "datum.catamaran");
        return value.isEmpty()
                ? new Change.Delete(
                        new Tombstone(
                                key, CommitForm.counted(own.path("timestamp").asLong(0)), position))
                : new Change.Put(new Datum(key, value, timestamp, position));
    }
}

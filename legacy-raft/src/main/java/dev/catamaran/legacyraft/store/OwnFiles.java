package dev.catamaran.legacyraft.store;

import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstone;
import dev.catamaran.legacyraft.core.Tombstones;
import dev.catamaran.legacyraft.wire.WireLimits;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What a member keeps beside the datums: its version, tombstones, the 1.x term. */
final class OwnFiles {

    private static final Logger LOG = LoggerFactory.getLogger(OwnFiles.class);
    private static final JsonMapper MAPPER = JsonMapper.shared();

    /** Lines above twice what counts, at which the log is written anew when it is read. */
    private static final int COMPACT_LINES = 1_000;

    private static final long TERM_PAUSE_NANOS = 1_000_000_000L;

    /**
     * Position of the datums, and whether they are of one version and whole. Once a 1.x server has
     * used the home they have none, whatever they say themselves ({@code foreign}).
     */
    record Version(Position position, boolean mixed, boolean damaged, boolean foreign) {
        static final Version NONE = new Version(Position.NONE, false, false, false);
        static final Version FOREIGN = new Version(Position.NONE, false, false, true);

        static Version at(Position position) {
            return new Version(position, false, false, false);
        }
    }

    private final Home home;
    private final SafeFiles files;

    /** What counts of the log, in its order: the youngest is the last. */
    private final Map<String, Tombstone> buried = new LinkedHashMap<>();

    private boolean lost;
    private boolean termWritten;
    private long termWrittenNanos;

    OwnFiles(Home home, SafeFiles files) {
        this.home = home;
        this.files = files;
    }

    Version readVersion() throws IOException {
        JsonNode node = MAPPER.createObjectNode();
        try {
            node = Files.exists(home.version()) ? MAPPER.readTree(text(home.version())) : node;
        } catch (JacksonException e) {
            lost = true;
            Path kept = SafeFiles.copyAside(home.version(), home.quarantine());
            LOG.warn("version-broken kept={} because={}", kept, e.getOriginalMessage());
        }
        return new Version(
                position(node),
                node.path("mixed").asBoolean(false),
                node.path("damaged").asBoolean(false),
                node.path("foreign").asBoolean(false));
    }

    void writeVersion(Version version) throws IOException {
        ObjectNode node =
                put(MAPPER.createObjectNode(), version.position())
                        .put("mixed", version.mixed())
                        .put("damaged", version.damaged())
                        .put("foreign", version.foreign());
        files.write(home.version(), node.toString(), true);
    }

    /** Those that count, the youngest last; what cannot be read is kept aside and left out. */
    Collection<Tombstone> readTombstones() throws IOException {
        buried.clear();
        if (!Files.exists(home.tombstones())) {
            return List.of();
        }
        String text = text(home.tombstones());
        List<String> lines = text.lines().toList();
        boolean torn = !text.isEmpty() && !text.endsWith("\n");
        int broken = 0;
        for (int n = 0; n < lines.size(); n++) {
            if (!readTombstone(lines.get(n)) && !(torn && n == lines.size() - 1)) {
                broken++;
            }
        }
        if (broken > 0) {
            lost = true;
            Path kept = SafeFiles.copyAside(home.tombstones(), home.quarantine());
            LOG.warn("tombstones-broken lines={} of={} kept={}", broken, lines.size(), kept);
        }
        boolean overlong = lines.size() > COMPACT_LINES + 2 * buried.size();
        if (torn || broken > 0 || overlong || buried.size() > Tombstones.MOST) {
            keepYoungest();
            rewriteTombstones();
        }
        return List.copyOf(buried.values());
    }

    private boolean readTombstone(String line) {
        try {
            JsonNode node = MAPPER.readTree(line);
            String key = node.path("key").asString("");
            buried.remove(key);
            if (!key.isEmpty() && !node.path("alive").asBoolean(false)) {
                long timestamp = WireLimits.timestamp(node.path("timestamp").asLong(0));
                buried.put(key, new Tombstone(key, timestamp, position(node)));
            }
            return !key.isEmpty();
        } catch (JacksonException e) {
            return false;
        }
    }

    /** Whether something could not be read that nothing else tells of. */
    boolean isLost() {
        return lost;
    }

    /** The journal had all that the disk was not asked for, or the version tells of the loss. */
    void settleLoss() {
        lost = false;
    }

    /** When a key was last deleted, or found alive, as the file system says. */
    FileTime lastBuried() throws IOException {
        return Files.exists(home.tombstones())
                ? Files.getLastModifiedTime(home.tombstones())
                : FileTime.fromMillis(0);
    }

    private void keepYoungest() {
        List<String> old =
                buried.keySet().stream()
                        .limit(Math.max(0, buried.size() - Tombstones.MOST))
                        .toList();
        old.forEach(buried::remove);
    }

    boolean isBuried(String key) {
        return buried.containsKey(key);
    }

    void bury(Tombstone tombstone) throws IOException {
        if (tombstone.equals(buried.get(tombstone.key()))) {
            return;
        }
        files.append(home.tombstones(), line(tombstone).toString(), false);
        buried.remove(tombstone.key());
        buried.put(tombstone.key(), tombstone);
    }

    /** A key that another version holds alive, although one of ours had deleted it. */
    void unbury(String key) throws IOException {
        Tombstone gone = buried.remove(key);
        if (gone != null) {
            files.append(home.tombstones(), line(gone).put("alive", true).toString(), false);
        }
    }

    /** Forgets deletes that belong to no version up to this one. */
    void unburyAfter(Position position) throws IOException {
        if (buried.values().removeIf(one -> one.position().compareTo(position) > 0)) {
            rewriteTombstones();
        }
    }

    private void rewriteTombstones() throws IOException {
        StringBuilder lines = new StringBuilder();
        buried.values().forEach(tombstone -> lines.append(line(tombstone)).append('\n'));
        files.write(home.tombstones(), lines.toString(), true);
    }

    /** Whether a 1.x server wrote the term last: it puts the time before it, as a comment. */
    boolean isTermOf1x() throws IOException {
        return Files.exists(home.meta()) && text(home.meta()).startsWith("#");
    }

    long readTerm() throws IOException {
        if (!Files.exists(home.meta())) {
            return 0;
        }
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text(home.meta())));
            // Nacos 1.4 creates the file empty, and leaves it so until it has a term
            return Math.max(0, Long.parseLong(properties.getProperty("term", "0").trim()));
        } catch (IllegalArgumentException e) {
            LOG.warn(
                    "term-broken file={} advice=nothing; the term of this member's last vote"
                            + " counts, and the leader's once it is heard",
                    home.meta());
            return 0;
        }
    }

    /** What is no text in it does not keep it from being read. */
    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Not synced: a vote's term stands in the pledge, and only publishes move it between. */
    void writeTerm(long term) throws IOException {
        files.write(home.meta(), "term=" + term + "\n", false);
    }

    /** The term moves with every publish, and nothing depends on it: one write a second will do. */
    void writeTermNowAndThen(long term) throws IOException {
        long now = System.nanoTime();
        if (!termWritten || now - termWrittenNanos > TERM_PAUSE_NANOS) {
            writeTerm(term);
            termWritten = true;
            termWrittenNanos = now;
        }
    }

    /** Takes the term over from a 1.x server, and its sign with it, for good. */
    void takeTermOver() throws IOException {
        files.write(home.meta(), "term=" + readTerm() + "\n", true);
    }

    private static ObjectNode line(Tombstone tombstone) {
        ObjectNode node =
                MAPPER.createObjectNode()
                        .put("key", tombstone.key())
                        .put("timestamp", tombstone.timestamp());
        return put(node, tombstone.position());
    }

    private static ObjectNode put(ObjectNode node, Position position) {
        return node.put("ballot", position.ballot()).put("index", position.index());
    }

    private static Position position(JsonNode node) {
        return new Position(
                Math.max(0, node.path("ballot").asLong(0)),
                Math.max(0, node.path("index").asLong(0)));
    }
}

package dev.catamaran.legacyraft.wire;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.registry.decode.Decoded;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A datum without its value. At the first start all members hold nearly the same values, so they
 * compare summaries and send only what differs.
 *
 * @param hash of the value
 */
public record DatumSummary(String key, long timestamp, Position position, String hash) {
    private static final int FIELDS = 5;
    private static final int HASH_BYTES = 16;

    public static DatumSummary of(Datum datum) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256")
                            .digest(datum.value().getBytes(StandardCharsets.UTF_8));
            return new DatumSummary(
                    datum.key(),
                    datum.timestamp(),
                    datum.position(),
                    HexFormat.of().formatHex(hash, 0, HASH_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("no SHA-256 in this JVM", e);
        }
    }

    /** The summarised datum, if {@code held} has its value. */
    public Optional<Datum> completedBy(Datum held) {
        return of(held).hash.equals(hash)
                ? Optional.of(new Datum(key, held.value(), timestamp, position))
                : Optional.empty();
    }

    /** Orders the summarised datum and another of its key as {@link Datum#BY_AGE} does. */
    public int compareAge(Datum other) {
        return Datum.BY_AGE.compare(new Datum(key, "", timestamp, position), other);
    }

    /** A line with their number, so that a text that is cut off is refused; then one line each. */
    public static String encode(Collection<DatumSummary> summaries) {
        StringBuilder text = new StringBuilder().append(summaries.size()).append('\n');
        for (DatumSummary one : summaries) {
            text.append(one.timestamp)
                    .append(' ')
                    .append(one.position.ballot())
                    .append(' ')
                    .append(one.position.index())
                    .append(' ')
                    .append(one.hash)
                    .append(' ')
                    .append(one.key)
                    .append('\n');
        }
        return text.toString();
    }

    /** The summaries by key. */
    public static Decoded<Map<String, DatumSummary>> decode(String text) {
        Map<String, DatumSummary> summaries = new HashMap<>();
        List<String> lines = text.lines().toList();
        if (!text.endsWith("\n") || !lines.get(0).equals(Integer.toString(lines.size() - 1))) {
            return Decoded.refused("are not as many as the first line says", "summaries");
        }
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(" ", FIELDS);
            if (fields.length != FIELDS) {
                return Decoded.refused("have a line with too few fields", "summaries");
            }
            try {
                summaries.put(
                        fields[4],
                        new DatumSummary(
                                fields[4],
                                Long.parseLong(fields[0]),
                                new Position(Long.parseLong(fields[1]), Long.parseLong(fields[2])),
                                fields[3]));
            } catch (IllegalArgumentException e) {
                return Decoded.refused("have an illegal number", "summaries");
            }
        }
        return new Decoded.Ok<>(summaries);
    }
}

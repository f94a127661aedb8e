package dev.catamaran.legacyraft.wire;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.v1.FastjsonReferences;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Text as it travels: gzip, the decoding that receivers of 1.x do to JSON, JSON with bounds. */
final class Text {

    static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(WireLimits.MAX_DEPTH)
                                                    .maxStringLength(WireLimits.MAX_INFLATED)
                                                    .maxDocumentLength(WireLimits.MAX_INFLATED)
                                                    .build())
                                    .build())
                    .build();

    private Text() {}

    static JsonNode parse(String json, String where) {
        try {
            return read(json);
        } catch (JacksonException e) {
            throw new DecodeException("not JSON: " + e.getOriginalMessage(), where, e);
        }
    }

    /** Members up to 1.2 write references, which count from the beginning of the message. */
    private static JsonNode read(String json) {
        JsonNode message = MAPPER.readTree(json);
        FastjsonReferences.resolveAround(message);
        return message;
    }

    /**
     * Escapes what a receiver's URL decoding would change (spec: legacy-raft 1.4).
     *
     * @param times how often the receiver decodes
     */
    static String escape(String json, int times) {
        if (isUnescaped(json)) {
            return json;
        }
        String escaped = json;
        for (int i = 0; i < times; i++) {
            escaped = escaped.replace("%", "%25").replace("+", "%2B");
        }
        return escaped;
    }

    /** What {@link #escape} was given; throws for text that it cannot have made. */
    static String unescape(String text, int times) {
        if (isUnescaped(text)) {
            return text;
        }
        String decoded = text;
        try {
            for (int i = 0; i < times; i++) {
                decoded =
                        isOfTwo(decoded)
                                ? decoded.replace("%2B", "+").replace("%25", "%")
                                : URLDecoder.decode(decoded, StandardCharsets.UTF_8);
            }
        } catch (IllegalArgumentException e) {
            throw new DecodeException("bad percent escape: " + e.getMessage(), "body", e);
        }
        return decoded;
    }

    /** Most lists are; to look for a letter is many times quicker than to replace none. */
    private static boolean isUnescaped(String text) {
        return text.indexOf('%') < 0 && text.indexOf('+') < 0;
    }

    /** Whether nothing but what {@link #escape} makes is escaped; lists are long, and many. */
    private static boolean isOfTwo(String text) {
        for (int at = text.indexOf('%'); at >= 0; at = text.indexOf('%', at + 3)) {
            if (!text.startsWith("25", at + 1) && !text.startsWith("2B", at + 1)) {
                return false;
            }
        }
        return text.indexOf('+') < 0;
    }

    /** Percent-decodes until nothing changes; for keys, which hold no percent sign. */
    static String unescapeKey(String text) {
        String before = text;
        for (int i = 0; i < 3; i++) {
            String after = before.indexOf('%') < 0 ? before : unescape(before, 1);
            if (after.equals(before)) {
                break;
            }
            before = after;
        }
        return before;
    }

    /**
     * Reads the JSON of a body. Real 1.x nodes send it raw, though they decode what they receive;
     * members of ours send it escaped for that decoding and show by their extension field that they
     * did.
     *
     * @param escapes how often the sender escaped, if it is one of ours
     * @param ours whether a parsed body carries our extension
     */
    static JsonNode body(String text, int escapes, java.util.function.Predicate<JsonNode> ours) {
        if (text.indexOf('%') < 0) {
            // nothing was escaped: what is ours has no plus sign, what is theirs means it
            return parse(text, "body");
        }
        Optional<JsonNode> raw = tryParse(text);
        if (raw.isPresent() && !ours.test(raw.get())) {
            return raw.get();
        }
        return parse(unescape(text, escapes), "body");
    }

    private static Optional<JsonNode> tryParse(String text) {
        try {
            return Optional.of(read(text));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    static byte[] gzip(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256 + text.length() / 8);
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** The text of a body, gunzipped if it has gzip's magic, whatever its headers say. */
    static String plain(byte[] body) {
        return new String(Bodies.plain(body, size -> {}), StandardCharsets.UTF_8);
    }
}

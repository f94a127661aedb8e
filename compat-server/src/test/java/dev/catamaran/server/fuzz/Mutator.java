package dev.catamaran.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** Damages valid input at random. The same seed gives the same mutations. */
public final class Mutator {
    /** Values of every JSON type, at and past the limits of the types that parsers bind them to. */
    private static final List<String> VALUES =
            List.of(
                    "null",
                    "true",
                    "0",
                    "-1",
                    "1.5",
                    "65536",
                    "2147483647",
                    "2147483648",
                    "9223372036854775807",
                    "-9223372036854775808",
                    "9223372036854775808",
                    "1e999999999",
                    "\"\"",
                    "\" \"",
                    "\"-1\"",
                    "\"NaN\"",
                    "\"Infinity\"",
                    "\"%\"",
                    "\"@@\"",
                    "\"##\"",
                    "\"a@@b@@c\"",
                    "\"#true\"",
                    "\"../..\"",
                    "\"\\u0000\"",
                    "\"\\ud83d\"",
                    "\"" + "a.".repeat(3_000) + "\"",
                    "[]",
                    "[null]",
                    "[{}]",
                    "[[1]]",
                    "{}",
                    "{\"\":null}",
                    "{\"a\":{\"b\":[]}}",
                    "{\"$ref\":\"$\"}",
                    "{\"$ref\":\"..\"}",
                    "[".repeat(5_000) + "]".repeat(5_000));

    /** The largest and a negative protobuf length, and protobuf groups nested without end. */
    private static final List<byte[]> BYTES =
            Stream.of("ffffffff07", "ffffffffffffffffff01", "0b".repeat(20_000))
                    .map(HexFormat.of()::parseHex)
                    .toList();

    private final SplittableRandom random;

    public Mutator(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Mostly still JSON, with one value replaced or removed, so that it gets past the syntax. */
    public byte[] json(String valid) {
        if (random.nextInt(5) == 0) {
            return bytes(valid.getBytes(UTF_8));
        }
        JsonNode root = JsonMapper.shared().readTree(valid);
        RawValue value = new RawValue(pick(VALUES));
        List<Runnable> edits = new ArrayList<>();
        collect(root, value, edits);
        if (random.nextInt(edits.size() + 1) == 0) {
            return value.rawValue().toString().getBytes(UTF_8);
        }
        pick(edits).run();
        return root.toString().getBytes(UTF_8);
    }

    private void collect(JsonNode node, RawValue value, List<Runnable> edits) {
        if (node instanceof ObjectNode object) {
            for (String name : object.propertyNames()) {
                edits.add(() -> editField(object, name, value));
            }
        } else if (node instanceof ArrayNode array && !array.isEmpty()) {
            edits.add(() -> array.insert(random.nextInt(array.size()), array.rawValueNode(value)));
        }
        node.forEach(child -> collect(child, value, edits));
    }

    private void editField(ObjectNode object, String name, RawValue value) {
        switch (random.nextInt(8)) {
            case 0 -> object.remove(name);
            case 1 -> object.set(text(name), object.remove(name));
            case 2 -> object.put(name, text(object.get(name).asString("")));
            default -> object.putRawValue(name, value);
        }
    }

    public String text(String valid) {
        return new String(bytes(valid.getBytes(UTF_8)), UTF_8);
    }

    /** Replaces, removes, repeats or inserts bytes at one place, or cuts the input there. */
    public byte[] bytes(byte[] valid) {
        int at = random.nextInt(valid.length + 1);
        int end = Math.min(valid.length, at + 1 + random.nextInt(8));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(valid, 0, at);
        switch (random.nextInt(5)) {
            case 0 -> {
                out.write(random.nextInt(256));
                end = Math.min(valid.length, at + 1);
            }
            case 1 -> end = valid.length;
            case 2 -> {
                out.write(valid, at, end - at);
                end = at;
            }
            case 3 -> out.writeBytes(pick(BYTES));
            default -> {}
        }
        out.write(valid, end, valid.length - end);
        return out.toByteArray();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Runs a check, and shows the input if it throws anything, errors included. */
    public static void check(byte[] input, ThrowingCallable check) {
        Throwable thrown = catchThrowable(check);
        if (thrown != null) {
            throw new AssertionError(
                    "input: " + new String(input, 0, Math.min(input.length, 1_500), UTF_8), thrown);
        }
    }
}

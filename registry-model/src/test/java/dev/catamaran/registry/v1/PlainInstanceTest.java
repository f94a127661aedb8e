package dev.catamaran.registry.v1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The fast path against the trees of the JSON library. */
class PlainInstanceTest {

    private static final ServiceKey SERVICE = ServiceKey.parse("orders");
    private static final List<String> ODD =
            List.of(
                    "",
                    " ",
                    "\"",
                    "\\",
                    "\n",
                    "/",
                    "\u007f",
                    "\u2028",
                    "中文",
                    "😀",
                    "\ud83d",
                    "%+",
                    "]}",
                    ",",
                    ",{\"instanceId\":",
                    "$ref",
                    "$",
                    "@type",
                    "metadata",
                    "preserved.ip.delete.timeout",
                    "x".repeat(300));
    private static final double[] WEIGHTS = {
        0, 1, 0.01, 10_000, -1, 1e21, 1e-9, Double.MIN_VALUE, Double.NaN, Double.POSITIVE_INFINITY
    };

    @Test
    void usualInstancesTakeIt() {
        for (Map<String, String> labels :
                List.<Map<String, String>>of(
                        Map.of(), Map.of("a", ""), Map.of("a", "/x", "区", "东"))) {
            InstanceRecord usual =
                    InstanceRecord.persistent(
                            new InstanceKey(SERVICE, "10.0.0.1", 80, ""), 0.5, false, labels);

            assertThat(
                            PlainInstance.write(usual)
                                    .flatMap(text -> PlainInstance.read(SERVICE, text))
                                    .map(read -> read.withExtras(LegacyExtras.NONE)))
                    .contains(usual);
        }
    }

    @Test
    void everyInstanceIsWrittenAndReadAsByWayOfItsTree() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            InstanceRecord one = instance(random);

            assertThat(InstancesJson.element(one))
                    .isEqualTo(InstancesJson.instance(one).toString());
            readsAlike(InstancesJson.encode(List.of(one, instance(random))));
        }
    }

    @Test
    void noDamagedLetterIsReadOtherwise() {
        InstanceRecord one =
                InstanceRecord.persistent(
                        new InstanceKey(SERVICE, "a", 8, "c"), 1, true, Map.of("a", "1", "b", ""));
        InstanceRecord other =
                InstanceRecord.persistent(new InstanceKey(SERVICE, "b", 8, "c"), 2, true, Map.of());
        String json = InstancesJson.encode(List.of(one, other));
        for (int at = 0; at < json.length(); at++) {
            for (String letter : List.of("", " ", "\"", "\\", ",", "}", "0", "-", "a", "d")) {
                readsAlike(json.substring(0, at) + letter + json.substring(at));
                readsAlike(json.substring(0, at) + letter + json.substring(at + 1));
            }
        }
    }

    private static void readsAlike(String json) {
        assertThat(InstancesJson.decode(SERVICE, json))
                .as("%s", json)
                .isEqualTo(Decoded.of(() -> InstancesJson.read(SERVICE, json)));
    }

    private static InstanceRecord instance(Random random) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (int left = random.nextInt(3); left > 0; left--) {
            labels.put(text(random), text(random));
        }
        return new InstanceRecord(
                new InstanceKey(SERVICE, text(random), random.nextInt(3) - 1, text(random)),
                random.nextBoolean()
                        ? random.nextDouble()
                        : WEIGHTS[random.nextInt(WEIGHTS.length)],
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextBoolean(),
                labels,
                text(random),
                random.nextInt(10) == 0
                        ? LegacyExtras.NONE.with("marked", "true")
                        : LegacyExtras.NONE);
    }

    private static String text(Random random) {
        return random.nextInt(5) == 0
                ? ODD.get(random.nextInt(ODD.size()))
                : Integer.toString(random.nextInt(3));
    }
}

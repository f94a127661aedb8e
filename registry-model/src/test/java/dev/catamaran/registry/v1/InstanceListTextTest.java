package dev.catamaran.registry.v1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Version after version, whole or broken, against the codec that reads and writes everything. */
class InstanceListTextTest {

    private static final ServiceKey SERVICE = ServiceKey.parse("orders");
    private static final List<Map<String, String>> LABELS =
            List.of(
                    Map.of(),
                    Map.of("a", "中文 %+"),
                    Map.of("instanceId", "},{\"instanceId\":"),
                    Map.of("a", "]}"));

    @Test
    void whatHasNotChangedIsNotReadAgain() {
        InstanceListText.Reading first = read(InstanceListText.NONE, instance(1), instance(3));
        InstanceListText.Reading second = read(first.text(), instance(1), instance(2), instance(3));

        for (InstanceRecord before : first.instances().values()) {
            assertThat(second.instances().get(before.key())).isSameAs(before);
        }
    }

    @Test
    void everyVersionIsReadAndWrittenAsByTheWholeCodec() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            InstanceListText text = InstanceListText.NONE;
            SortedMap<InstanceKey, InstanceRecord> now = new TreeMap<>();
            for (int step = 0; step < 40; step++) {
                InstanceKey key = instance(random.nextInt(8)).key();
                now.put(
                        key,
                        InstanceRecord.persistent(
                                key,
                                random.nextInt(3),
                                true,
                                LABELS.get(random.nextInt(LABELS.size()))));
                now.remove(instance(random.nextInt(16)).key());
                String json = text.encode(now.values());
                assertThat(json).as("seed %d", seed).isEqualTo(InstancesJson.encode(now.values()));

                readsAlike(text, garbled(json, random));
                List<InstanceRecord> odd = new ArrayList<>(now.values());
                odd.add(random.nextInt(odd.size() + 1), instance(random.nextInt(8)));
                assertThat(text.encode(odd)).isEqualTo(InstancesJson.encode(odd));
                readsAlike(text, text.encode(odd));

                InstanceListText.Reading next = readsAlike(text, json).orThrow();
                text = next.text();
                now = new TreeMap<>(next.instances());
            }
        }
    }

    @Test
    void aReferenceToAnotherInstanceIsReadWithTheWholeList() {
        InstanceRecord refers =
                InstanceRecord.persistent(
                        instance(3).key(), 1, true, Map.of("$ref", "$.instanceList[1].metadata"));

        readsAlike(
                InstanceListText.NONE,
                InstancesJson.encode(List.of(instance(1), instance(2), refers)));
    }

    private static String garbled(String json, Random random) {
        int at = random.nextInt(json.length());
        String letters = ",{}[]\" 1";
        return json.substring(0, at)
                + letters.charAt(random.nextInt(letters.length()))
                + json.substring(at + random.nextInt(2));
    }

    private static Decoded<InstanceListText.Reading> readsAlike(
            InstanceListText before, String json) {
        Decoded<InstanceListText.Reading> read = before.decode(SERVICE, json);
        assertThat(read.value().map(InstanceListText.Reading::instances))
                .as(json)
                .isEqualTo(InstancesJson.decode(SERVICE, json).value());
        return read;
    }

    private static InstanceListText.Reading read(InstanceListText before, InstanceRecord... all) {
        return before.decode(SERVICE, InstancesJson.encode(List.of(all))).orThrow();
    }

    private static InstanceRecord instance(int number) {
        return InstanceRecord.persistent(
                new InstanceKey(SERVICE, "10.0.0." + number, 80, ""),
                1,
                true,
                Map.of("n", "n" + number));
    }
}

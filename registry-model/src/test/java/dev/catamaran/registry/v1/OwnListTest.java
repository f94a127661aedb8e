package dev.catamaran.registry.v1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The fast path against the trees of the JSON library. */
class OwnListTest {

    private static final ServiceKey SERVICE = ServiceKey.parse("orders");
    private static final LegacyDatum DATUM =
            new LegacyDatum(
                    new LegacyKey.Instances(SERVICE).text(),
                    7,
                    InstancesJson.encode(List.of(instance("a"), instance("b"))),
                    "{\"ballot\":1,\"index\":9}");

    @Test
    void aListOfOursTakesItAndOneOfARealServerDoesNot() {
        assertThat(OwnList.read(DATUM.encode()).map(OwnList::datum)).contains(DATUM);
        assertThat(OwnList.read(DATUM.withCatamaran("").encode())).isEmpty();
    }

    @Test
    void aSecondValueIsLeftToTheTree() {
        String json = DATUM.encode();

        assertThat(OwnList.read(json.substring(0, json.length() - 1) + ",\"value\":{}}")).isEmpty();
    }

    @Test
    void noDamagedLetterIsReadOtherwise() {
        String json = DATUM.encode();
        for (int at = 0; at < json.length(); at++) {
            for (String letter : List.of("", " ", "\"", "\\", ",", "}", "0", "-", "a", "#")) {
                readsAlike(json.substring(0, at) + letter + json.substring(at));
                readsAlike(json.substring(0, at) + letter + json.substring(at + 1));
            }
        }
    }

    private static void readsAlike(String json) {
        OwnList.read(json)
                .ifPresent(
                        list -> {
                            assertThat(LegacyDatum.decodeStored(json).value())
                                    .as("%s", json)
                                    .contains(list.datum());
                            assertThat(list.instances())
                                    .as("%s", json)
                                    .isEqualTo(
                                            InstancesJson.read(
                                                    list.key().key(), list.datum().value()));
                        });
    }

    private static InstanceRecord instance(String ip) {
        return InstanceRecord.persistent(
                new InstanceKey(SERVICE, ip, 8, "c"), 1, true, Map.of("a", "1"));
    }
}

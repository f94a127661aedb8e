package dev.catamaran.tool.upgrade.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class EditsTest {

    private static final ServiceKey SERVICE = ServiceKey.of("public", "G", "orders");
    private static final InstanceKey KEY = new InstanceKey(SERVICE, "127.0.0.7", 80, "");

    private final Edits before = Edits.of(List.of(node(0.5f, 3, false)));

    private static Inventory node(float threshold, double weight, boolean enabled) {
        return new Inventory(
                RegistryTable.EMPTY.with(
                        ServiceEntry.of(ServiceRecord.of(SERVICE, threshold, new TreeMap<>()))),
                true,
                Set.of(),
                Set.of(),
                List.of(
                        new InstanceRecord(
                                KEY,
                                weight,
                                enabled,
                                true,
                                true,
                                new TreeMap<>(),
                                "",
                                LegacyExtras.NONE)));
    }

    @Test
    void aReturnToTheDefaultsIsNamed() {
        assertThat(String.join("; ", before.lostIn(List.of(node(0, 1, true)))))
                .contains(
                        KEY + " was offline with weight 3.0",
                        SERVICE.text() + " has lost its protect threshold");
    }

    @Test
    void anotherValueOrAnEndedInstanceIsNoLoss() {
        assertThat(before.lostIn(List.of(node(0.2f, 3, true)))).isEmpty();
        assertThat(
                        before.lostIn(
                                List.of(
                                        new Inventory(
                                                RegistryTable.EMPTY,
                                                true,
                                                Set.of(),
                                                Set.of(),
                                                List.of()))))
                .isEmpty();
    }

    @Test
    void onlyAnInstanceWithoutAnEditIsRestored() {
        assertThat(before.toRestoreAt(node(0, 1, true))).isEqualTo(node(0, 3, false).registered());
        assertThat(before.toRestoreAt(node(0, 2, true))).isEmpty();
    }

    @Test
    void nodesThatDifferInAnEditDoNotAgree() {
        assertThat(
                        Agreement.UNREAD
                                .after(
                                        new TreeMap<>(
                                                Map.of(
                                                        "a",
                                                        node(0, 1, false),
                                                        "b",
                                                        node(0, 1, true))),
                                        Set.of())
                                .problems())
                .containsExactly(
                        KEY + " is offline with weight 1.0 at a, but online with weight 1.0 at b");
    }

    @Test
    void onlyWhatWasReportedAndHasNoOtherValueIsRestored() {
        Inventory lost = node(0, 1, true);
        Edits service = before.withLossReported(List.of(node(0, 3, false))).onlyReported();
        assertThat(service.toRestoreAt(lost)).isEmpty();
        assertThat(service.servicesToRestoreAt(lost))
                .containsExactly(ServiceRecord.of(SERVICE, 0.5f, new TreeMap<>()));
        Edits both = before.withLossReported(List.of(lost)).onlyReported();
        assertThat(both.toRestoreAt(lost)).isEqualTo(node(0, 3, false).registered());
        assertThat(both.toRestoreAt(node(0.2f, 2, true))).isEmpty();
        assertThat(both.servicesToRestoreAt(node(0.2f, 2, true))).isEmpty();
    }

    @Test
    void editsOfThisAndEarlierVersionsAreReadFromTheJournal() {
        JsonMapper json = JsonMapper.shared();
        Edits reported = before.withLossReported(List.of(node(0, 1, true)));
        assertThat(json.readValue(json.writeValueAsString(reported), Edits.class))
                .isEqualTo(reported);
        assertThat(json.readValue("{\"instances\":{},\"services\":[]}", Edits.class))
                .isEqualTo(Edits.NONE);
    }
}

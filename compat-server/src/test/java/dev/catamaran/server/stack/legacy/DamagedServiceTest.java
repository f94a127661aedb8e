package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstones;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DamagedServiceTest {
    private static final ServiceKey KEY = ServiceKey.of("", "", "s");
    private static final String META = LegacyRecords.metaKey(KEY);
    private static final String LIST = LegacyRecords.listKey(KEY);
    private static final String GOOD = "{\"ip\":\"127.0.0.1\",\"port\":80}";
    private static final String BAD = "{\"ip\":\"127.0.0.2\",\"port\":80,\"weight\":\"heavy\"}";
    private static final RegistryCommand REGISTER =
            new RegistryCommand.PutInstance(
                    InstanceRecord.persistent(
                            new InstanceKey(KEY, "127.0.0.3", 80, ""), 1, true, Map.of()));

    private static String list(String... instances) {
        return "{\"instanceList\":[" + String.join(",", instances) + "]}";
    }

    private static Held held(String settings, String list) {
        return Held.EMPTY.at(
                Position.NONE,
                KeyMap.<Datum>empty()
                        .with(META, new Datum(META, settings, 1, Position.NONE))
                        .with(LIST, new Datum(LIST, list, 1, Position.NONE)),
                Tombstones.NONE);
    }

    private static WritePlan plan(Held held, RegistryCommand command) {
        return WritePlan.of(held, Optional.empty(), true, command, 0);
    }

    private static List<String> written(Held held, RegistryCommand command) {
        return ((WritePlan.Changes) plan(held, command))
                .pieces().stream().map(WritePlan.Piece::key).toList();
    }

    @Test
    void unreadableSettingsHideNoInstanceAndAreReplacedOnlyByAnUpdate() {
        Held held = held("{\"protectThreshold\":\"half\"}", list(GOOD));

        assertThat(DamagedService.read(held, KEY).entry().orElseThrow().instances()).hasSize(1);
        assertThat(written(held, REGISTER)).containsExactly(LIST);
        assertThat(plan(held, new RegistryCommand.RemoveCluster(new ClusterKey(KEY, "c"))))
                .isInstanceOf(WritePlan.Refused.class);
        assertThat(written(held, new RegistryCommand.PutService(ServiceRecord.ofDefaults(KEY))))
                .containsExactly(META);
    }

    @Test
    void aValueThatIsNoListGoesOnlyWithItsService() {
        Held held = held("{}", "{}");

        assertThat(DamagedService.read(held, KEY).findings()).hasSize(1);
        assertThat(plan(held, REGISTER)).isInstanceOf(WritePlan.Refused.class);
        assertThat(written(held, new RegistryCommand.RemoveService(KEY)))
                .containsExactly(LIST, META);
    }

    @Test
    void aNacosServerMayRepeatAnUnreadableInstanceButAddNone() {
        assertThat(LegacyRecords.refusal(held("{}", list(BAD)), LIST, list(GOOD, BAD))).isEmpty();
        assertThat(LegacyRecords.refusal(held("{}", list(GOOD)), LIST, list(GOOD, BAD)))
                .isPresent();
    }
}

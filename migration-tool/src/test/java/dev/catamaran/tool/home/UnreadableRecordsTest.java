package dev.catamaran.tool.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.PayloadNames;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotBodies;
import dev.catamaran.registry.v2.SnapshotSalvage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored record that cannot be read is named, and its neighbours are read all the same. */
class UnreadableRecordsTest {

    private static final ServiceKey ORDERS = new ServiceKey("public", "DEFAULT_GROUP", "orders");
    private static final String LIST =
            "com.alibaba.nacos.naming.iplist.public##DEFAULT_GROUP@@orders";
    private static final String TOO_LONG = "h".repeat(300);

    @TempDir Path home;

    @Test
    void anInstanceInAFileOf1x() throws IOException {
        Path folder = Files.createDirectories(home.resolve("data/naming/data/public"));
        Files.writeString(
                folder.resolve(LIST),
                """
                {"key":"%s","timestamp":1,"value":{"instanceList":[
                {"ip":"127.0.0.1","port":80,"ephemeral":false},
                {"ip":"127.0.0.2","port":80,"ephemeral":false,"metadata":{"a":"\\ud83d"}},
                {"ip":"%s","port":80,"ephemeral":false}]}}
                """
                        .formatted(LIST, TOO_LONG));

        HomeRecords records;
        try (HomeInspector inspector = HomeInspector.open(Optional.empty())) {
            records =
                    ((HomeInspector.Answer.Inspected) inspector.inspect(home))
                            .inspection()
                            .records();
        }

        assertThat(records.isComplete()).isFalse();
        assertThat(records.answered().orElseThrow().records().table().instanceCount()).isOne();
        assertThat(records.findings())
                .extracting(HomeFinding::text)
                .satisfiesExactly(
                        first -> assertThat(first).contains("127.0.0.2:80", "@@orders"),
                        second -> assertThat(second).contains("instance hhh", "@@orders"));
        assertThat(((HomeContents.Refused) HomeReader.read(List.of(home))).text())
                .contains("@@orders", "--even-incomplete");
    }

    @Test
    void anInstanceInASnapshotOf2x() {
        InstanceRecord good = instance(ORDERS, "127.0.0.1");
        ServiceKey longName = new ServiceKey("public", "DEFAULT_GROUP", "s".repeat(600));
        byte[] body =
                SnapshotBodies.encodeInstances(
                        List.of(good, instance(ORDERS, TOO_LONG), instance(longName, "127.0.0.1")));
        byte[] archive = SnapshotArchive.INSTANCES.pack(body);
        RecordsReplay<?, InstanceRecord> replay = RecordsReplay.instances();

        List<String> unreadable = replay.load(archive, SnapshotArchive.fileMeta(archive));

        assertThat(replay.records()).extracting(InstanceRecord::key).containsExactly(good.key());
        assertThat(unreadable)
                .satisfiesExactlyInAnyOrder(
                        first -> assertThat(first).contains("@@sss"),
                        second -> assertThat(second).contains("@@orders", "hhh"));
    }

    @Test
    void aServiceAndAnOverrideInSnapshotsOf2x() {
        ServiceKey longName = new ServiceKey("public", "DEFAULT_GROUP", "s".repeat(600));
        List<ServiceKey> keys = List.of(longName, ORDERS);
        List<ServiceEntry> services =
                keys.stream().map(key -> ServiceEntry.of(ServiceRecord.ofDefaults(key))).toList();
        List<OverrideRecord> overrides =
                keys.stream()
                        .map(key -> instance(key, "127.0.0.1").key())
                        .map(key -> new OverrideRecord(key, 2, false, new TreeMap<>()))
                        .toList();
        List<Refusal> bad = new ArrayList<>();

        assertThat(
                        SnapshotSalvage.services(
                                        SnapshotBodies.encodeServices(services, 0), bad::add)
                                .orThrow())
                .containsExactly(services.get(1));
        assertThat(
                        SnapshotSalvage.overrides(
                                        SnapshotBodies.encodeOverrides(overrides, 0), bad::add)
                                .orThrow())
                .containsExactly(overrides.get(1));
        assertThat(bad).hasSize(2).allMatch(refusal -> refusal.where().contains("@@sss"));
    }

    @Test
    void anInstanceInTheLogOf2x() {
        byte[] write = GroupPayloads.encodeInstance(instance(ORDERS, TOO_LONG), 0);

        assertThat(GroupPayloads.decodeInstance(write).value()).isEmpty();
        assertThat(PayloadNames.of(write).orElseThrow())
                .startsWith("public##DEFAULT_GROUP@@orders hhh");
    }

    private static InstanceRecord instance(ServiceKey service, String ip) {
        InstanceKey key = new InstanceKey(service, ip, 80, "DEFAULT");
        return new InstanceRecord(
                key, 1, true, true, false, new TreeMap<>(), "", LegacyExtras.NONE);
    }
}

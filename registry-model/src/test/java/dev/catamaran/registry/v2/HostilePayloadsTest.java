package dev.catamaran.registry.v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.ReadRequest;
import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.google.protobuf.ByteString;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.AnyRecords;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class HostilePayloadsTest {

    @Test
    void refusesDeepNestingOfAnyKind() {
        String definition = "C0)java.util.concurrent.atomic.AtomicBoolean<91><05>value";
        for (String text :
                List.of(
                        "W".repeat(100_000),
                        "H<01>a".repeat(100_000),
                        "y".repeat(100_000),
                        definition.repeat(20_000),
                        definition + "<60>".repeat(100_000))) {
            assertThat(
                            Decoded.of(
                                    () ->
                                            Hessian.read(
                                                    WireText.bytes(text),
                                                    limit(5_000_000),
                                                    "test")))
                    .isInstanceOf(Decoded.Refused.class);
        }
    }

    @Test
    void refusesCountsThatNothingFollows() {
        for (String text :
                List.of(
                        "X" + "I<7f><ff><ff><ff>",
                        "V<13>java.util.ArrayList" + "I<7f><ff><ff><ff>",
                        "C0)java.util.concurrent.atomic.AtomicBooleanI<7f><ff><ff><ff>",
                        "C0)java.util.concurrent.atomic.AtomicBooleanI<ff><ff><ff><ff>",
                        "S<ff><ff>a",
                        "QI<7f><ff><ff><ff>",
                        "O<90>",
                        "Q<90>",
                        "")) {
            assertThat(Decoded.of(() -> Hessian.read(WireText.bytes(text), limit(1_000), "test")))
                    .isInstanceOf(Decoded.Refused.class);
        }
    }

    @Test
    void refusesAPayloadThatWasCutAnywhere() {
        ServiceEntry entry = new AnyRecords(3).entry();
        byte[] whole = SnapshotBodies.encodeServices(List.of(entry), 1);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = java.util.Arrays.copyOf(whole, length);
            assertThat(SnapshotBodies.decodeServices(cut)).isInstanceOf(Decoded.Refused.class);
        }
    }

    @Test
    void refusesAMapThatIsItsOwnValueOrKey() {
        assertThat(
                        Decoded.of(
                                () ->
                                        Hessian.read(
                                                WireText.bytes("H<01>aQ<90>Z"), limit(99), "test")))
                .isInstanceOf(Decoded.Refused.class);
        assertThat(
                        Decoded.of(
                                () ->
                                        Hessian.read(
                                                WireText.bytes("HQ<90><01>aZ"), limit(99), "test")))
                .isInstanceOf(Decoded.Refused.class);
    }

    @Property
    void brokenBytesAreRefusedAndNothingElse(@ForAll long seed) {
        Random random = new Random(seed);
        ServiceEntry entry = new AnyRecords(seed % 50).entry();
        List<byte[]> forms = new ArrayList<>();
        forms.add(GroupPayloads.encodeService(entry.service(), entry.clusters().values()));
        forms.add(SnapshotBodies.encodeInstances(entry.instances().values()));
        forms.add(SnapshotBodies.encodeServices(List.of(entry), 1));
        entry.instances()
                .values()
                .forEach(instance -> forms.add(GroupPayloads.encodeInstance(instance, 1)));
        byte[] bytes = forms.get(random.nextInt(forms.size())).clone();
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        byte[] cut = java.util.Arrays.copyOf(bytes, random.nextInt(bytes.length + 1));
        for (byte[] input : List.of(bytes, cut)) {
            assertThat(GroupPayloads.decodeInstance(input)).isNotNull();
            assertThat(GroupPayloads.decodeInstanceRemoval(input)).isNotNull();
            assertThat(GroupPayloads.decodeService(input)).isNotNull();
            assertThat(GroupPayloads.decodeOverride(input)).isNotNull();
            assertThat(GroupPayloads.decodeServiceRemoval(input)).isNotNull();
            assertThat(SnapshotBodies.decodeInstances(input)).isNotNull();
            assertThat(SnapshotBodies.decodeServices(input)).isNotNull();
            assertThat(SnapshotBodies.decodeOverrides(input)).isNotNull();
            assertThat(LogEntries.decode(input)).isNotNull();
            assertThat(SnapshotArchive.unpack(input, "")).isNotNull();
        }
    }

    @Property
    void recordsComeBackFromPayloadsAndSnapshots(@ForAll long seed) {
        ServiceEntry entry = new AnyRecords(seed).entry();
        ServiceEntry bare = ServiceEntry.of(entry.service());
        for (ClusterRecord cluster : entry.clusters().values()) {
            bare = bare.withCluster(cluster);
        }
        byte[] payload = GroupPayloads.encodeService(entry.service(), entry.clusters().values());
        List<OverrideRecord> overrides =
                entry.instances().values().stream()
                        .filter(i -> !i.key().cluster().contains(":"))
                        .map(
                                i ->
                                        new OverrideRecord(
                                                i.key(), i.weight(), i.enabled(), i.metadata()))
                        .toList();

        assertThat(GroupPayloads.decodeService(payload).orThrow()).isEqualTo(bare);
        assertThat(
                        SnapshotBodies.decodeServices(
                                        SnapshotBodies.encodeServices(List.of(entry), 1))
                                .orThrow())
                .containsExactly(bare);
        for (InstanceRecord instance : entry.instances().values()) {
            byte[] data = GroupPayloads.encodeInstance(instance, 1);
            assertThat(GroupPayloads.decodeInstance(data).orThrow()).isEqualTo(instance);
        }
        Map<String, InstanceRecord> onePerAddress = new TreeMap<>();
        entry.instances().values().forEach(i -> onePerAddress.put(i.key().address(), i));
        assertThat(
                        SnapshotBodies.decodeInstances(
                                        SnapshotBodies.encodeInstances(onePerAddress.values()))
                                .orThrow())
                .containsExactlyInAnyOrderElementsOf(onePerAddress.values());
        assertThat(
                        SnapshotBodies.decodeOverrides(SnapshotBodies.encodeOverrides(overrides, 1))
                                .orThrow())
                .containsExactlyInAnyOrderElementsOf(overrides);
    }

    @Test
    void refusesNamesThatAreTooLongOrHalf() {
        for (String name : List.of("n".repeat(513), "\ud800", " ")) {
            byte[] data = GroupPayloads.encodeServiceRemoval(new ServiceKey("public", "G", name));

            assertThat(GroupPayloads.decodeServiceRemoval(data))
                    .isInstanceOf(Decoded.Refused.class);
        }
    }

    /** No UTF-8 can hold one, so no file of 1.x could. */
    @Test
    void refusesHalfASurrogatePairWhereverItStands() {
        ServiceKey key = ServiceKey.of("", "", "s");
        String half = "a\udc00";
        TreeMap<String, String> labels = new TreeMap<>(Map.of(half, ""));
        ClusterRecord cluster = ClusterRecord.ofDefaults(new ClusterKey(key, half));
        InstanceKey instance = new InstanceKey(key, "1.1.1.1", 1, half);
        ServiceRecord service = ServiceRecord.ofDefaults(key);

        assertThat(
                        List.of(
                                GroupPayloads.decodeService(
                                        GroupPayloads.encodeCluster(service, cluster)),
                                GroupPayloads.decodeService(
                                        GroupPayloads.encodeService(
                                                service.withMetadata(labels), List.of())),
                                GroupPayloads.decodeInstance(
                                        GroupPayloads.encodeInstance(
                                                InstanceRecord.persistent(
                                                        instance, 1, true, Map.of()),
                                                1)),
                                GroupPayloads.decodeOverride(
                                        GroupPayloads.encodeOverride(
                                                new OverrideRecord(
                                                        new InstanceKey(key, "1.1.1.1", 1, ""),
                                                        1,
                                                        true,
                                                        labels)))))
                .allSatisfy(
                        decoded ->
                                assertThat(decoded.toString())
                                        .contains("has half a surrogate pair"));
    }

    @Test
    void readsLogEntriesOfEveryVersion() {
        WriteRequest write =
                WriteRequest.newBuilder()
                        .setGroup(GroupPayloads.INSTANCES)
                        .setOperation(GroupPayloads.ADD)
                        .setData(ByteString.copyFromUtf8("C0"))
                        .putExtendInfo("a", "b")
                        .build();
        ReadRequest read = ReadRequest.newBuilder().setGroup("g").build();
        byte[] marked = LogEntries.encode(write);
        byte[] markedRead = new byte[2 + read.getSerializedSize()];
        markedRead[0] = 0x38;
        markedRead[1] = 1;
        System.arraycopy(read.toByteArray(), 0, markedRead, 2, markedRead.length - 2);

        assertThat(marked).startsWith(0x38, 2, 0x0a);
        assertThat(LogEntries.decode(marked).orThrow())
                .isInstanceOfSatisfying(
                        LogEntries.Write.class,
                        entry -> assertThat(withoutUnknown(entry.request())).isEqualTo(write));
        assertThat(LogEntries.decode(write.toByteArray()).orThrow())
                .isEqualTo(new LogEntries.Write(write));
        assertThat(LogEntries.decode(markedRead).orThrow()).isEqualTo(new LogEntries.Read());
        assertThat(LogEntries.decode(new byte[0])).isInstanceOf(Decoded.Refused.class);
        assertThat(LogEntries.decode(new byte[] {0x38, 2, 0x0a, 99}))
                .isInstanceOf(Decoded.Refused.class);
    }

    private static Hessian.Limits limit(int most) {
        return new Hessian.Limits(most, most, Hessian.Limits.PAYLOAD.maxMemory());
    }

    private static WriteRequest withoutUnknown(WriteRequest request) {
        return request.toBuilder()
                .setUnknownFields(com.google.protobuf.UnknownFieldSet.getDefaultInstance())
                .build();
    }
}

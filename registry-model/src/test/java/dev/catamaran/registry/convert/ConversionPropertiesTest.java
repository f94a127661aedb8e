package dev.catamaran.registry.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.decode.PlainText;
import dev.catamaran.registry.records.AnyRecords;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.ServiceJson;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.SnapshotBodies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** What a report does not name comes back as it was; what it names as lost does not. */
class ConversionPropertiesTest {

    @Property
    void thereAndBackFrom1xDiffersInExactlyWhatTheReportNames(@ForAll long seed) {
        ServiceEntry entry = new AnyRecords(seed).oddEntry();
        Converted<V2Service> there = Conversion.toV2(entry);
        if (there.value().isEmpty()) {
            assertThat(effects(there.losses())).containsExactly(LossRule.Effect.LOSES_SERVICE);
            assertThat(there.losses().losses().get(0).key()).isEqualTo(entry.key().text());
            return;
        }
        Converted<ServiceEntry> back = Conversion.toV1(there.value().get());
        if (back.value().isEmpty()) {
            assertThat(effects(back.losses())).containsExactly(LossRule.Effect.LOSES_SERVICE);
            return;
        }

        assertThat(differing(records(entry), records(back.value().get())))
                .isEqualTo(lost(there.losses()));
        assertThat(lost(back.losses())).isEmpty();
    }

    @Property
    void thereAndBackFrom2xDiffersInExactlyWhatTheReportsName(@ForAll long seed) {
        V2Service service = received(anyV2(AnyRecords.of2x(seed)));
        Converted<ServiceEntry> there = Conversion.toV1(service);
        if (there.value().isEmpty()) {
            assertThat(effects(there.losses())).containsExactly(LossRule.Effect.LOSES_SERVICE);
            return;
        }
        ServiceEntry stored = stored(there.value().get());
        assertThat(records(stored)).isEqualTo(records(there.value().get()));
        Converted<V2Service> back = Conversion.toV2(stored);
        SortedSet<String> named = lost(there.losses());
        named.addAll(lost(back.losses()));
        SortedSet<String> differing =
                differing(records(service), records(back.value().orElseThrow()));

        // what an override brought to an instance and left again changes only the override
        SortedSet<String> missing = lost(there.losses());
        missing.removeIf(key -> named.contains("override of " + key));
        assertThat(differing).containsAll(missing);
        // an override that is laid over an instance changes that as well
        named.addAll(
                named.stream()
                        .filter(key -> key.startsWith("override of "))
                        .map(key -> key.substring("override of ".length()))
                        .toList());
        assertThat(named).containsAll(differing);
    }

    /** As it happens: from a file through records into payloads, and from these into a file. */
    @Property
    void bothFormsHoldEveryRecordThatTheyCarry(@ForAll long seed) {
        ServiceEntry entry = new AnyRecords(seed).oddEntry();
        ServiceEntry read = stored(entry);
        assertThat(records(read)).isEqualTo(records(withoutNotes(entry)));

        Optional<V2Service> there = Conversion.toV2(read).value();
        if (there.isEmpty()) {
            return;
        }
        V2Service sent = there.get();
        byte[] payload = GroupPayloads.encodeService(sent.service(), sent.clusters().values());
        ServiceEntry received = GroupPayloads.decodeService(payload).orThrow();
        assertThat(received.service()).isEqualTo(sent.service());
        assertThat(received.clusters()).isEqualTo(sent.clusters());
        if (!sent.service().ephemeral()) {
            List<InstanceRecord> all = List.copyOf(sent.instances().values());
            assertThat(
                            SnapshotBodies.decodeInstances(SnapshotBodies.encodeInstances(all))
                                    .orThrow())
                    .containsExactlyInAnyOrderElementsOf(all);
            for (InstanceRecord one : all) {
                assertThat(
                                GroupPayloads.decodeInstance(GroupPayloads.encodeInstance(one, 1))
                                        .orThrow())
                        .isEqualTo(one);
            }
        }
    }

    /** A file holds one of two instances of one key, and then no note of the other. */
    private static ServiceEntry withoutNotes(ServiceEntry entry) {
        ServiceEntry plain = entry;
        for (InstanceRecord one : entry.instances().values()) {
            TreeMap<String, String> fields = new TreeMap<>(one.extras().fields());
            fields.remove(LegacyExtras.DUPLICATE);
            plain = plain.withInstance(one.withExtras(new LegacyExtras(fields)));
        }
        return plain;
    }

    /** The service as it comes back from files of 1.x. */
    private static ServiceEntry stored(ServiceEntry entry) {
        ServiceKey key = entry.key();
        ServiceEntry service = ServiceJson.decode(key, ServiceJson.encode(entry)).orThrow();
        String instances = InstancesJson.encode(entry.instances().values());
        return new ServiceEntry(
                service.service(),
                service.clusters(),
                InstancesJson.decode(key, instances).orThrow());
    }

    private static V2Service anyV2(AnyRecords any) {
        ServiceKey key = any.serviceKey();
        boolean ephemeral = any.upTo(4) == 0;
        SortedMap<String, ClusterRecord> clusters = new TreeMap<>();
        for (int i = any.upTo(3); i > 0; i--) {
            ClusterRecord cluster = any.cluster(key);
            clusters.put(cluster.key().name(), cluster);
        }
        SortedMap<String, InstanceRecord> instances = new TreeMap<>();
        SortedMap<InstanceKey, OverrideRecord> overrides = new TreeMap<>();
        for (int i = any.upTo(6); i > 0; i--) {
            InstanceRecord instance = ofKind(any.instance(key), ephemeral);
            instances.put(instance.key().address(), instance);
            InstanceKey set = any.upTo(3) == 0 ? any.instanceKey(key) : instance.key();
            if (any.upTo(3) == 0) {
                overrides.put(set, any.override(set));
            }
        }
        return new V2Service(
                any.service(key).withEphemeral(ephemeral), clusters, instances, overrides);
    }

    private static InstanceRecord ofKind(InstanceRecord one, boolean ephemeral) {
        return new InstanceRecord(
                one.key(),
                one.weight(),
                one.enabled(),
                one.healthy(),
                ephemeral,
                one.metadata(),
                one.instanceId(),
                one.extras());
    }

    /** The service as it comes out of the payloads of 2.x, which hold no ephemeral instances. */
    private static V2Service received(V2Service sent) {
        byte[] payload = GroupPayloads.encodeService(sent.service(), sent.clusters().values());
        ServiceEntry entry = GroupPayloads.decodeService(payload).orThrow();
        for (InstanceRecord one : sent.instances().values()) {
            InstanceRecord read =
                    GroupPayloads.decodeInstance(GroupPayloads.encodeInstance(one, 1)).orThrow();
            entry = entry.withInstance(ofKind(read, one.ephemeral()));
        }
        List<OverrideRecord> overrides = new ArrayList<>();
        for (OverrideRecord one : sent.overrides().values()) {
            boolean named = !one.key().cluster().contains(":");
            overrides.add(
                    named
                            ? GroupPayloads.decodeOverride(GroupPayloads.encodeOverride(one))
                                    .orThrow()
                            : one);
        }
        return V2Service.of(entry, overrides);
    }

    /** Keys of the records that are on one side only, or differ, as reports show them. */
    private static SortedSet<String> differing(Map<String, Object> one, Map<String, Object> other) {
        SortedSet<String> keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        keys.removeIf(key -> one.containsKey(key) && one.get(key).equals(other.get(key)));
        return keys.stream().map(PlainText::of).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, Object> records(ServiceEntry entry) {
        Map<String, Object> records = new TreeMap<>();
        records.put(
                entry.key().text(),
                entry.service()
                        .withEphemeral(false)
                        .withExtras(LegacyFields.worth(entry.service().extras())));
        entry.clusters()
                .values()
                .forEach(
                        one ->
                                records.put(
                                        one.key().toString(),
                                        one.withExtras(LegacyFields.worth(one.extras()))));
        entry.instances().values().forEach(one -> records.put(one.key().toString(), noted(one)));
        return records;
    }

    /** With the other instance of its key, which the list held and no form carries. */
    private static InstanceRecord noted(InstanceRecord one) {
        LegacyExtras worth = LegacyFields.worth(one.extras());
        String other = one.extras().fields().get(LegacyExtras.DUPLICATE);
        return one.withExtras(other == null ? worth : worth.with(LegacyExtras.DUPLICATE, other));
    }

    private static Map<String, Object> records(V2Service service) {
        Map<String, Object> records = records(service.entry());
        records.put(service.key().text(), service.service());
        service.overrides()
                .values()
                .forEach(override -> records.put("override of " + override.key(), override));
        return records;
    }

    private static SortedSet<String> lost(LossReport report) {
        return report.losses().stream()
                .filter(loss -> effect(loss) != LossRule.Effect.WARNS)
                .map(Loss::key)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<LossRule.Effect> effects(LossReport report) {
        return report.losses().stream()
                .map(ConversionPropertiesTest::effect)
                .collect(Collectors.toSet());
    }

    private static LossRule.Effect effect(Loss loss) {
        return LossRule.named(loss.rule()).orElseThrow().effect();
    }
}

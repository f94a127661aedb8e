package dev.catamaran.tool.home;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.replay.GroupUpdates;
import dev.catamaran.registry.replay.RecordUpdate;
import dev.catamaran.registry.v2.InstanceAddress;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotSalvage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Holds the records of one 2.x naming group by key while {@link GroupUpdates} replays its log. */
final class RecordsReplay<K, V> implements GroupReplay {

    private final SnapshotArchive snapshot;
    private final BiFunction<byte[], Consumer<Refusal>, Decoded<List<V>>> decodeSnapshot;
    private final Function<V, K> keyOf;
    private final Function<WriteRequest, Decoded<RecordUpdate<K, V>>> decodeWrite;
    private final Map<K, V> records = new LinkedHashMap<>();

    private RecordsReplay(
            SnapshotArchive snapshot,
            BiFunction<byte[], Consumer<Refusal>, Decoded<List<V>>> decodeSnapshot,
            Function<V, K> keyOf,
            Function<WriteRequest, Decoded<RecordUpdate<K, V>>> decodeWrite) {
        this.snapshot = snapshot;
        this.decodeSnapshot = decodeSnapshot;
        this.keyOf = keyOf;
        this.decodeWrite = decodeWrite;
    }

    static RecordsReplay<InstanceAddress, InstanceRecord> instances() {
        return new RecordsReplay<>(
                SnapshotArchive.INSTANCES,
                SnapshotSalvage::instances,
                instance -> InstanceAddress.of(instance.key()),
                GroupUpdates::instance);
    }

    static RecordsReplay<ServiceKey, ServiceEntry> services() {
        return new RecordsReplay<>(
                SnapshotArchive.SERVICE_METADATA,
                SnapshotSalvage::services,
                ServiceEntry::key,
                GroupUpdates::service);
    }

    static RecordsReplay<InstanceKey, OverrideRecord> overrides() {
        return new RecordsReplay<>(
                SnapshotArchive.INSTANCE_METADATA,
                SnapshotSalvage::overrides,
                OverrideRecord::key,
                GroupUpdates::override);
    }

    @Override
    public void clear() {
        records.clear();
    }

    @Override
    public String snapshotFile() {
        return snapshot.fileName();
    }

    @Override
    public List<String> load(byte[] archive, String fileMeta) {
        byte[] body = SnapshotArchive.unpack(archive, fileMeta).orThrow();
        List<String> unreadable = new ArrayList<>();
        List<V> loaded =
                decodeSnapshot.apply(body, refusal -> unreadable.add(refusal.toString())).orThrow();
        clear();
        loaded.forEach(record -> records.put(keyOf.apply(record), record));
        return unreadable;
    }

    @Override
    public void apply(WriteRequest request) {
        decodeWrite.apply(request).orThrow().applyTo(records);
    }

    Collection<V> records() {
        return records.values();
    }
}

package dev.catamaran.server.stack.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alibaba.nacos.consistency.entity.ReadRequest;
import com.alibaba.nacos.consistency.entity.Response;
import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.google.protobuf.ByteString;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.replay.GroupUpdates;
import dev.catamaran.registry.replay.KeyValueUpdate;
import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.SwitchesJson;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.server.stack.StoreOf14;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * The key-value group (spec: jraft-groups 3.5): the store of 1.4, of which members go by the
 * switches only, as real servers do from 2.2 on. All else is kept as it is, for older ones.
 */
final class KeyValuesState implements RegistryGroupState {

    private final Object lock = new Object();
    private final Map<String, LegacyDatum> datums = new HashMap<>();

    /** Deleted since the start, or since the last snapshot came. */
    private final Set<String> removed = new HashSet<>();

    private boolean whole;
    private volatile boolean besideReal;
    private volatile Runnable onChange = () -> {};

    /** Replaces all switches. */
    static WriteRequest put(SwitchRecord switches) {
        // real servers count no changes in this group: the timestamp is always 0
        LegacyDatum datum = new LegacyDatum(LegacyKey.SWITCH_KEY, 0, SwitchesJson.encode(switches));
        return Payloads.request(
                Groups.KEY_VALUES, BatchRequests.WRITE, BatchRequests.encodeWrite(List.of(datum)));
    }

    /** The cluster's switches; empty where none are stored or they cannot be read. */
    Optional<SwitchRecord> switches() {
        Optional<LegacyDatum> stored = datum(LegacyKey.SWITCH_KEY);
        DecodedSwitches last = decoded;
        if (!last.datum().equals(stored)) {
            last =
                    new DecodedSwitches(
                            stored,
                            stored.flatMap(datum -> SwitchesJson.decode(datum.value()).value()));
            decoded = last;
        }
        return last.switches();
    }

    /** Every heartbeat reads the switches, so they are decoded once for each change. */
    private record DecodedSwitches(Optional<LegacyDatum> datum, Optional<SwitchRecord> switches) {}

    private volatile DecodedSwitches decoded =
            new DecodedSwitches(Optional.empty(), Optional.empty());

    private Optional<LegacyDatum> datum(String key) {
        synchronized (lock) {
            return Optional.ofNullable(datums.get(key));
        }
    }

    /** Keys of the records that real 1.4 servers keep here: all but the switches. */
    List<LegacyKey> records() {
        synchronized (lock) {
            return datums.keySet().stream()
                    .filter(key -> !key.equals(LegacyKey.SWITCH_KEY))
                    .flatMap(key -> LegacyKey.parse(key).value().stream())
                    .toList();
        }
    }

    /** All that the group has said to this member. */
    StoreOf14.Copy copy() {
        synchronized (lock) {
            return new StoreOf14.Copy(datums, removed, whole);
        }
    }

    /** Calls {@code listener} after each entry and each snapshot. */
    void onChange(Runnable listener) {
        onChange = listener;
    }

    @Override
    public String apply(WriteRequest request, long index) throws UnreadableEntryException {
        KeyValueUpdate update = Payloads.read(GroupUpdates.keyValues(request));
        synchronized (lock) {
            update.applyTo(datums);
            update.written().legal().forEach(datum -> removed.remove(datum.key()));
            update.deleted().legal().forEach(key -> removed.add(key.text()));
        }
        onChange.run();
        return "";
    }

    /** All of one group stand in one line: real servers write it a few times a year. */
    @Override
    public String check(WriteRequest request) throws UnreadableEntryException {
        byte[] data = Payloads.data(request);
        switch (request.getOperation()) {
            case BatchRequests.WRITE -> Payloads.read(BatchRequests.decodeWrite(data));
            case BatchRequests.DELETE -> Payloads.read(BatchRequests.decodeDelete(data));
            default -> throw Payloads.unknownOperation(request);
        }
        return Groups.KEY_VALUES;
    }

    /**
     * Whether real servers that do not live on the groups of 2.x may vote here. They have records
     * beside what went through the group, which this member does not: a snapshot of ours would
     * replace all they have, and an answer of ours would say that the rest does not exist.
     */
    void besideReal(boolean now) {
        besideReal = now;
    }

    @Override
    public Optional<String> noSnapshot() {
        return besideReal
                ? Optional.of("Nacos servers hold more than what went through this group")
                : Optional.empty();
    }

    /** What is there of the keys that a real server asks for. */
    Response read(ReadRequest request) {
        if (besideReal) {
            return WriteResponses.refusal(
                    "this member holds a part of the records only; ask again");
        }
        Decoded<List<LegacyKey>> keys = BatchRequests.decodeRead(request.getData().toByteArray());
        if (keys instanceof Decoded.Refused<List<LegacyKey>> refused) {
            return WriteResponses.refusal(refused.refusal().toString());
        }
        List<LegacyDatum> found =
                keys.orThrow().stream().flatMap(key -> datum(key.text()).stream()).toList();
        return Response.newBuilder()
                .setSuccess(true)
                .setData(ByteString.copyFrom(BatchRequests.encodeWrite(found)))
                .build();
    }

    @Override
    public Callable<SnapshotFile> capture() {
        Map<String, LegacyDatum> captured = copy().datums();
        return () -> {
            SortedMap<String, byte[]> files = new TreeMap<>();
            captured.forEach((key, datum) -> files.put(key, datum.encode().getBytes(UTF_8)));
            Payloads.requireLoadable(files.values().stream().mapToLong(file -> file.length).sum());
            byte[] packed = SnapshotArchive.KEY_VALUES.packFiles(files);
            return new SnapshotFile(packed, SnapshotArchive.KEY_VALUES.metaOf(packed));
        };
    }

    @Override
    public String snapshotFileName() {
        return SnapshotArchive.KEY_VALUES.fileName();
    }

    @Override
    public void load(SnapshotFile file) throws IOException {
        SortedMap<String, byte[]> files =
                Payloads.loaded(
                        SnapshotArchive.KEY_VALUES.unpackFiles(file.bytes(), file.userMeta()));
        Map<String, LegacyDatum> loaded = new HashMap<>();
        for (byte[] content : files.values()) {
            if (content.length == 0) {
                // what a power cut left of a file; real servers pass it over as well
                continue;
            }
            LegacyDatum datum = Payloads.loaded(LegacyDatum.decode(new String(content, UTF_8)));
            // a home that 1.3.1 has written has two files for some keys
            loaded.merge(datum.key(), datum, (one, other) -> other.isNewerThan(one) ? other : one);
        }
        synchronized (lock) {
            datums.clear();
            datums.putAll(loaded);
            removed.clear();
            whole = isOfGroup(loaded.values());
        }
        onChange.run();
    }

    /**
     * Whether the snapshot of a real 1.4 server was taken after that had left the HTTP raft.
     * Before, it is a copy of its files at some moment, and the HTTP raft went on. Only what came
     * through the group has timestamp 0 (spec: legacy-raft 6.4).
     */
    private static boolean isOfGroup(Collection<LegacyDatum> snapshot) {
        return snapshot.stream().anyMatch(datum -> datum.timestamp() == 0);
    }
}

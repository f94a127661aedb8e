package dev.catamaran.server.stack.legacy;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.OwnList;
import dev.catamaran.registry.v1.ServiceJson;
import dev.catamaran.registry.v1.StoredDatums;
import dev.catamaran.registry.v1.SwitchesJson;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * What a 1.x server makes of one file, small enough to be kept for as long as the file is the same.
 *
 * @param head its datum without the value
 * @param valueHash tells the values of two files of one key apart
 * @param content the value as records
 */
record RecordFile(LegacyDatum head, int valueHash, Decoded<Content> content) {

    sealed interface Content {}

    /** Of the entry, the service and its clusters count. */
    record Service(ServiceEntry entry) implements Content {}

    /** Of the entry, the instances count. */
    record Instances(ServiceEntry entry) implements Content {}

    record Switches(SwitchRecord record) implements Content {}

    /**
     * Reads a file; empty if it is of a service that no server takes any more.
     *
     * @param like its instances are taken in the place of those that are equal but for 1.x extras
     * @throws DecodeException if it holds no datum
     */
    static Optional<RecordFile> read(String file, String text, RegistryTable like) {
        Optional<OwnList> own = OwnList.read(text);
        if (own.isPresent()) {
            OwnList list = own.get();
            return Optional.of(
                    of(list.datum(), () -> instances(list.key().key(), list.instances(), like)));
        }
        return StoredDatums.read(Map.of(file, text)).orThrow().datums().values().stream()
                .findFirst()
                .map(datum -> of(datum, () -> content(datum, like)));
    }

    private static RecordFile of(LegacyDatum datum, Supplier<Content> content) {
        return new RecordFile(
                new LegacyDatum(datum.key(), datum.timestamp(), "", datum.catamaran()),
                datum.value().hashCode(),
                Decoded.of(content));
    }

    private static Content content(LegacyDatum datum, RegistryTable like) {
        LegacyKey key = LegacyKey.parse(datum.key()).orThrow();
        String value = datum.value();
        if (value.isEmpty()) {
            throw new DecodeException("has no value", "datum");
        }
        if (key instanceof LegacyKey.Service service) {
            return new Service(ServiceJson.decode(service.key(), value).orThrow());
        }
        if (key instanceof LegacyKey.Instances list) {
            return instances(list.key(), InstancesJson.decode(list.key(), value).orThrow(), like);
        }
        return new Switches(SwitchesJson.decode(value).orThrow());
    }

    private static Content instances(
            ServiceKey key, SortedMap<InstanceKey, InstanceRecord> listed, RegistryTable like) {
        ServiceEntry known =
                like.entry(key).orElseGet(() -> ServiceEntry.of(ServiceRecord.ofDefaults(key)));
        SortedMap<InstanceKey, InstanceRecord> read = new TreeMap<>(listed);
        read.replaceAll(
                (at, one) -> one.withExtras(known.instances().getOrDefault(at, one).extras()));
        return new Instances(
                new ServiceEntry(known.service(), known.clusters(), read).sharing(known));
    }
}

package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import dev.catamaran.registry.v1.SwitchesJson;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The records of one service in the datums of a version. Pure. */
final class LegacyRecords {

    private LegacyRecords() {}

    static String metaKey(ServiceKey service) {
        return new LegacyKey.Service(service).text();
    }

    static String listKey(ServiceKey service) {
        return new LegacyKey.Instances(service).text();
    }

    /** The datums that a command may change. */
    static List<String> keys(RegistryCommand command) {
        return command instanceof RegistryCommand.PutSwitches
                ? List.of(LegacyKey.SWITCH_KEY)
                : List.of(metaKey(command.service()), listKey(command.service()));
    }

    /** The service a datum belongs to; empty for switches. */
    static Optional<ServiceKey> serviceOf(String key) {
        return LegacyKey.parse(key).value().flatMap(LegacyKey::service);
    }

    /** The service with what belongs to it; implied with defaults when only a list is there. */
    static Decoded<Optional<ServiceEntry>> read(Held held, ServiceKey service) {
        Optional<Datum> meta = held.datums().get(metaKey(service));
        Optional<Datum> list = held.datums().get(listKey(service));
        if (meta.isEmpty() && list.isEmpty()) {
            return new Decoded.Ok<>(Optional.empty());
        }
        return Decoded.of(
                () -> {
                    ServiceEntry entry =
                            meta.map(datum -> ServiceJson.decode(service, datum.value()).orThrow())
                                    .orElseGet(
                                            () ->
                                                    ServiceEntry.of(
                                                            ServiceRecord.ofDefaults(service)));
                    if (list.isEmpty()) {
                        return Optional.of(entry);
                    }
                    SortedMap<InstanceKey, InstanceRecord> instances =
                            InstancesJson.decode(service, list.get().value()).orThrow();
                    return Optional.of(
                            new ServiceEntry(entry.service(), entry.clusters(), instances));
                });
    }

    /**
     * Why a value cannot replace what is held under a key. A Nacos server sends a service's whole
     * list, so it may repeat the unreadable instances that are stored already.
     */
    static Optional<Refusal> refusal(Held held, String key, String value) {
        return refusal(key, value).filter(refusal -> !repeatsStoredDamage(held, key, value));
    }

    private static boolean repeatsStoredDamage(Held held, String key, String value) {
        if (!(LegacyKey.parse(key).value().orElse(null) instanceof LegacyKey.Instances list)) {
            return false;
        }
        List<Optional<InstanceKey>> stored =
                DamagedService.read(held, list.key()).elements().stream()
                        .map(InstancesJson.Unreadable::key)
                        .toList();
        return InstancesJson.salvage(list.key(), value)
                .value()
                .filter(
                        sent ->
                                !sent.unreadable().isEmpty()
                                        && sent.unreadable().stream()
                                                .allMatch(one -> stored.contains(one.key())))
                .isPresent();
    }

    /** Why a value cannot be stored under a key; empty if it can. */
    static Optional<Refusal> refusal(String key, String value) {
        return LegacyKey.parse(key).value().flatMap(legal -> refusal(legal, value));
    }

    private static Optional<Refusal> refusal(LegacyKey key, String value) {
        if (key instanceof LegacyKey.Service service) {
            return ServiceJson.decode(service.key(), value).refused();
        }
        if (key instanceof LegacyKey.Instances list) {
            Decoded<SortedMap<InstanceKey, InstanceRecord>> instances =
                    InstancesJson.decode(list.key(), value);
            return instances
                    .refused()
                    .or(
                            () ->
                                    instances.orThrow().values().stream()
                                            .filter(one -> !Double.isFinite(one.weight()))
                                            .findFirst()
                                            .map(LegacyRecords::endless));
        }
        return SwitchesJson.decode(value).refused();
    }

    /** Some servers cannot read such a number, others write it as a text. */
    private static Refusal endless(InstanceRecord instance) {
        return new Refusal(
                "is not a finite number: " + instance.weight(),
                "weight of " + instance.key().address());
    }
}

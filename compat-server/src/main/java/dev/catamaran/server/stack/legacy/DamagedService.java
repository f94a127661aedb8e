package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossRule;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v1.InstanceListText;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.ServiceJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A service whose datums can be read only in part. The readable part is served and can be written;
 * the rest is kept as it is until a command replaces or removes it. Pure.
 *
 * @param entry what can be read, with default settings if those cannot; empty once it is removed
 * @param settings why the service's own datum cannot be read
 * @param list why its instance list cannot be read at all
 * @param elements the instances that cannot be read, in a list that can
 */
record DamagedService(
        ServiceKey key,
        Optional<ServiceEntry> entry,
        Optional<Refusal> settings,
        Optional<Refusal> list,
        List<InstancesJson.Unreadable> elements) {
    /** Longer addresses are cut in reports. */
    private static final int MAX_SHOWN = 1_500;

    static DamagedService read(Held held, ServiceKey key) {
        Optional<Decoded<ServiceEntry>> settings =
                held.datums()
                        .get(LegacyRecords.metaKey(key))
                        .map(datum -> ServiceJson.decode(key, datum.value()));
        Optional<Decoded<InstancesJson.Salvaged>> list =
                held.datums()
                        .get(LegacyRecords.listKey(key))
                        .map(datum -> InstancesJson.salvage(key, datum.value()));
        ServiceEntry bare =
                settings.flatMap(Decoded::value)
                        .orElseGet(() -> ServiceEntry.of(ServiceRecord.ofDefaults(key)));
        InstancesJson.Salvaged salvaged =
                list.flatMap(Decoded::value)
                        .orElseGet(() -> new InstancesJson.Salvaged(new TreeMap<>(), List.of()));
        return new DamagedService(
                key,
                Optional.of(
                        new ServiceEntry(bare.service(), bare.clusters(), salvaged.instances())),
                settings.flatMap(Decoded::refused),
                list.flatMap(Decoded::refused),
                salvaged.unreadable());
    }

    /** One finding for each part that cannot be read. */
    List<Loss> findings() {
        List<Loss> findings = new ArrayList<>();
        settings.ifPresent(
                why ->
                        findings.add(
                                LossRule.UNREADABLE.of(
                                        key.text(),
                                        "its settings and clusters cannot be read, so defaults"
                                                + " apply: "
                                                + why)));
        list.ifPresent(
                why ->
                        findings.add(
                                LossRule.UNREADABLE.of(
                                        key.text(),
                                        "its list of instances cannot be read: " + why)));
        for (InstancesJson.Unreadable element : elements) {
            String record = element.key().map(InstanceKey::toString).orElse(key.text());
            findings.add(
                    LossRule.UNREADABLE.of(
                            record.substring(0, Math.min(record.length(), MAX_SHOWN)),
                            "an instance cannot be read: " + element.refusal()));
        }
        return findings;
    }

    /** Why a command cannot be done: it would overwrite more of the unreadable than it names. */
    Optional<String> refusal(RegistryCommand command) {
        if (command instanceof RegistryCommand.RemoveService
                || command instanceof RegistryCommand.PutService) {
            return Optional.empty();
        }
        if (command instanceof RegistryCommand.PutCluster
                || command instanceof RegistryCommand.RemoveCluster) {
            return settings.map(
                    why ->
                            "the stored settings of service "
                                    + key
                                    + " cannot be read ("
                                    + why
                                    + "); update the service first");
        }
        return list.map(
                why ->
                        "the stored instances of service "
                                + key
                                + " cannot be read ("
                                + why
                                + "); remove the service first");
    }

    /** The service after a command that was not refused. */
    DamagedService after(RegistryCommand command, long clockMs) {
        Optional<ServiceEntry> next = WritePlan.after(entry, command, clockMs);
        if (next.isEmpty()) {
            return withOnly(next);
        }
        Optional<InstanceKey> named = instanceOf(command);
        return new DamagedService(
                key,
                next,
                command instanceof RegistryCommand.PutService ? Optional.empty() : settings,
                list,
                elements.stream()
                        .filter(one -> named.isEmpty() || !one.key().equals(named))
                        .toList());
    }

    /** The service without its unreadable parts, for a stack that only holds a copy. */
    DamagedService withoutDamage() {
        return withOnly(entry);
    }

    private DamagedService withOnly(Optional<ServiceEntry> readable) {
        return new DamagedService(key, readable, Optional.empty(), Optional.empty(), List.of());
    }

    private static Optional<InstanceKey> instanceOf(RegistryCommand command) {
        if (command instanceof RegistryCommand.PutInstance put) {
            return Optional.of(put.record().key());
        }
        return command instanceof RegistryCommand.RemoveInstance remove
                ? Optional.of(remove.key())
                : Optional.empty();
    }

    /** The datum changes that make this of {@code before}. */
    List<WritePlan.Piece> pieces(Held held, DamagedService before) {
        if (entry.isEmpty()) {
            return WritePlan.pieces(held, key, before.entry, entry, InstanceListText.NONE);
        }
        ServiceEntry now = entry.get();
        ServiceEntry old = before.entry.orElseThrow();
        List<WritePlan.Piece> pieces = new ArrayList<>();
        if (settings.isEmpty()
                && (before.settings.isPresent()
                        || !now.service().equals(old.service())
                        || !now.clusters().equals(old.clusters()))) {
            pieces.add(
                    new WritePlan.Piece(
                            LegacyRecords.metaKey(key), Optional.of(ServiceJson.encode(now))));
        }
        if (list.isEmpty()
                && (before.list.isPresent()
                        || !now.instances().equals(old.instances())
                        || !elements.equals(before.elements))) {
            pieces.add(
                    new WritePlan.Piece(
                            LegacyRecords.listKey(key),
                            Optional.of(InstancesJson.encode(now.instances().values(), elements))));
        }
        return pieces;
    }
}

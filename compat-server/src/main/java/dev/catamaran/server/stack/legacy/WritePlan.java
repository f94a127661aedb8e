package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.registry.reconcile.TableEdit;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.InstanceListText;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import dev.catamaran.registry.v1.SwitchesJson;
import dev.catamaran.server.stack.WriteOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates a command into datum changes. Nacos 1.x writes a service's whole instance list at
 * once; only the leader builds that list, from its own copy, so two writers cannot overwrite each
 * other. Pure.
 */
sealed interface WritePlan {

    /**
     * A datum to write or, without a value, to delete.
     *
     * @param key full key
     * @param value JSON text
     */
    record Piece(String key, Optional<String> value) {}

    /** The changes, in order; none when all is as the command wants it. */
    record Changes(List<Piece> pieces) implements WritePlan {
        public Changes {
            pieces = List.copyOf(pieces);
        }
    }

    /** The command cannot be done. */
    record Refused(String because) implements WritePlan {}

    /**
     * The changes that carry a command out on a version.
     *
     * @param held the version
     * @param before the service in it, as records
     * @param unreadable whether what it holds of the service cannot be read as records
     * @param clockMs since 1970; 1.x writes into a service when it was made, and a service that was
     *     removed and made again is told by that
     */
    static WritePlan of(
            Held held,
            Optional<ServiceEntry> before,
            boolean unreadable,
            RegistryCommand command,
            long clockMs) {
        if (command instanceof RegistryCommand.PutSwitches put) {
            return new Changes(switches(held, put.record()));
        }
        Optional<DamagedService> damaged =
                unreadable
                        ? Optional.of(DamagedService.read(held, command.service()))
                        : Optional.empty();
        Optional<String> refusal = refusal(damaged, command);
        if (refusal.isPresent()) {
            return new Refused(refusal.get());
        }
        List<Piece> pieces =
                damaged.isPresent()
                        ? damaged.get().after(command, clockMs).pieces(held, damaged.get())
                        : pieces(
                                held,
                                command.service(),
                                before,
                                after(before, command, clockMs),
                                InstanceListText.NONE);
        return ValueSize.refusal(held, pieces)
                .<WritePlan>map(Refused::new)
                .orElseGet(() -> new Changes(pieces));
    }

    /** Why a command about a service cannot be done. */
    static Optional<String> refusal(Optional<DamagedService> damaged, RegistryCommand command) {
        ServiceKey service = command.service();
        String complaint = LegacyKey.complaint(service);
        if (!complaint.isEmpty()) {
            return Optional.of("1.x cannot store service " + service + ": " + complaint);
        }
        return damaged.flatMap(stored -> stored.refusal(command));
    }

    /** A service after a command. */
    static Optional<ServiceEntry> after(
            Optional<ServiceEntry> before, RegistryCommand command, long clockMs) {
        Optional<ServiceEntry> after = TableEdit.apply(before, keepExtras(before, command));
        return before.isEmpty() ? after.map(made -> madeAt(made, clockMs)) : after;
    }

    private static ServiceEntry madeAt(ServiceEntry made, long clockMs) {
        LegacyExtras extras = made.service().extras();
        return extras.fields().containsKey(ServiceJson.CHANGED)
                ? made
                : new ServiceEntry(
                        made.service()
                                .withExtras(
                                        extras.with(ServiceJson.CHANGED, Long.toString(clockMs))),
                        made.clusters(),
                        made.instances());
    }

    /**
     * Whether a command that changes nothing here is to be carried out all the same. The mirror
     * sends a service that it sees as equal only when an operator wants it copied again, because
     * another member's copy, or a file, may not be as it should.
     */
    static boolean isRepair(RegistryCommand command, WriteOrigin origin) {
        return command instanceof RegistryCommand.PutService
                && origin.kind() == WriteOrigin.Kind.MIRROR;
    }

    /** What is held of a service, to be written on every member again. */
    static List<Piece> again(Held held, ServiceKey service) {
        return Stream.of(LegacyRecords.metaKey(service), LegacyRecords.listKey(service))
                .flatMap(key -> held.datums().get(key).stream())
                .map(datum -> new Piece(datum.key(), Optional.of(datum.value())))
                .toList();
    }

    /** What makes the cluster's switches those that are wanted. */
    static List<Piece> switches(Held held, SwitchRecord wanted) {
        // by meaning: a real leader writes all of them, also those that nobody has set
        boolean there =
                held.datums()
                        .get(LegacyKey.SWITCH_KEY)
                        .flatMap(datum -> SwitchesJson.decode(datum.value()).value())
                        .filter(wanted::sameAs)
                        .isPresent();
        Piece piece = new Piece(LegacyKey.SWITCH_KEY, Optional.of(SwitchesJson.encode(wanted)));
        return there ? List.of() : List.of(piece);
    }

    /** What makes one version of a service the other. */
    static List<Piece> pieces(
            Held held,
            ServiceKey service,
            Optional<ServiceEntry> before,
            Optional<ServiceEntry> after,
            InstanceListText recent) {
        String meta = LegacyRecords.metaKey(service);
        String list = LegacyRecords.listKey(service);
        boolean hasMeta = held.datums().get(meta).isPresent();
        boolean hasList = held.datums().get(list).isPresent();
        List<Piece> pieces = new ArrayList<>();
        if (after.isEmpty()) {
            // the list first: a service without instances is a whole thing, a list alone is not
            if (hasList) {
                pieces.add(new Piece(list, Optional.empty()));
            }
            if (hasMeta) {
                pieces.add(new Piece(meta, Optional.empty()));
            }
            return pieces;
        }
        ServiceEntry entry = after.get();
        boolean sameMeta =
                before.filter(
                                known ->
                                        known.service().equals(entry.service())
                                                && known.clusters().equals(entry.clusters()))
                        .isPresent();
        boolean sameList =
                before.map(ServiceEntry::instances)
                        .map(known -> known.equals(entry.instances()))
                        .orElseGet(() -> !hasList && entry.instances().isEmpty());
        if (!hasMeta || !sameMeta) {
            pieces.add(new Piece(meta, Optional.of(ServiceJson.encode(entry))));
        }
        if (!sameList) {
            pieces.add(new Piece(list, Optional.of(recent.encode(entry.instances().values()))));
        }
        return pieces;
    }

    /** Puts carry canonical fields; what only 1.x knows of a record stays with it. */
    private static RegistryCommand keepExtras(
            Optional<ServiceEntry> before, RegistryCommand command) {
        if (before.isEmpty()) {
            return command;
        }
        ServiceEntry known = before.get();
        if (command instanceof RegistryCommand.PutService put
                && put.record().extras().equals(LegacyExtras.NONE)) {
            return new RegistryCommand.PutService(
                    put.record().withExtras(known.service().extras()));
        }
        if (command instanceof RegistryCommand.PutCluster put
                && put.record().extras().equals(LegacyExtras.NONE)) {
            ClusterRecord old = known.clusters().get(put.record().key().name());
            return old == null
                    ? command
                    : new RegistryCommand.PutCluster(put.record().withExtras(old.extras()));
        }
        if (command instanceof RegistryCommand.PutInstance put
                && put.record().extras().equals(LegacyExtras.NONE)) {
            InstanceRecord old = known.instances().get(put.record().key());
            return old == null
                    ? command
                    : new RegistryCommand.PutInstance(put.record().withExtras(old.extras()));
        }
        return command;
    }
}

package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether a value can travel to the other members. 1.x keeps all instances of a service in one
 * value, and one that nobody takes would hold up every change after it. Pure.
 */
final class ValueSize {

    private ValueSize() {}

    /** Why a value is too large to be stored; what makes a large one smaller is never refused. */
    static Optional<String> refusal(Held held, String key, String value) {
        long size = WireLimits.travelling(value);
        if (size <= WireLimits.MAX_VALUE || size < now(held, key)) {
            return Optional.empty();
        }
        return Optional.of(
                "what is stored under "
                        + key
                        + " would have "
                        + size
                        + " bytes; more than "
                        + WireLimits.MAX_VALUE
                        + " cannot travel to the other members. Use fewer instances or less"
                        + " metadata in one service");
    }

    /** The first complaint about some pieces. */
    static Optional<String> refusal(Held held, List<WritePlan.Piece> pieces) {
        return pieces.stream()
                .flatMap(
                        piece ->
                                piece
                                        .value()
                                        .flatMap(value -> refusal(held, piece.key(), value))
                                        .stream())
                .findFirst();
    }

    private static long now(Held held, String key) {
        return held.datums().get(key).map(Datum::value).map(WireLimits::travelling).orElse(0L);
    }

    /**
     * The commands of one service that can be done together, where all of them are too much: those
     * that make its list too long are left out.
     */
    static List<ServiceBatches.Waiting> fitting(
            Held held,
            Optional<ServiceEntry> stored,
            List<ServiceBatches.Waiting> commands,
            long clockMs) {
        ServiceKey service = commands.get(0).command().service();
        long size = now(held, LegacyRecords.listKey(service));
        Optional<ServiceEntry> now = stored;
        List<ServiceBatches.Waiting> fitting = new ArrayList<>();
        for (ServiceBatches.Waiting waiting : commands) {
            long more = growth(now, waiting.command());
            if (more <= 0 || size + more <= WireLimits.MAX_VALUE) {
                size += more;
                now = WritePlan.after(now, waiting.command(), clockMs);
                fitting.add(waiting);
            }
        }
        return fitting;
    }

    private static long growth(Optional<ServiceEntry> now, RegistryCommand command) {
        if (command instanceof RegistryCommand.PutInstance put) {
            return size(Optional.of(put.record()))
                    - size(now.map(entry -> entry.instances().get(put.record().key())));
        }
        return command instanceof RegistryCommand.RemoveInstance gone
                ? -size(now.map(entry -> entry.instances().get(gone.key())))
                : 0;
    }

    private static long size(Optional<InstanceRecord> instance) {
        return instance.map(one -> WireLimits.travelling(InstancesJson.encode(List.of(one))))
                .orElse(0L);
    }
}

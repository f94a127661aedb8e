package dev.catamaran.server.naming;

import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.registry.convert.RecordLimits;
import dev.catamaran.registry.reconcile.TableEdit;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.ServiceJson;
import java.util.Map;
import java.util.Optional;

/** The limits that a write passes only together with the rest of its service. Pure. */
final class ServiceLimits {
    /** More than an instance without metadata takes in a 1.x list. */
    private static final int INSTANCE_BYTES = 500;

    private ServiceLimits() {}

    /**
     * Why a command would make its service too large for a stack.
     *
     * @param mirroredTo1x whether the legacy stack gets the write only from the mirror, and so
     *     cannot refuse it itself
     */
    static Optional<String> refusal(
            Optional<ServiceEntry> stored, RegistryCommand command, boolean mirroredTo1x) {
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        if (command instanceof RegistryCommand.PutInstance put) {
            return mirroredTo1x && outgrowsList(stored.get(), put.record())
                    ? Optional.of(
                            "Param 'metadata': with this instance the service would pass the "
                                    + WireLimits.MAX_VALUE
                                    + " bytes that the 1.x store holds of one. Use fewer instances"
                                    + " or less metadata in one service")
                    : Optional.empty();
        }
        if (!(command instanceof RegistryCommand.PutService
                || command instanceof RegistryCommand.PutCluster)) {
            return Optional.empty();
        }
        ServiceEntry after = TableEdit.apply(stored, command).orElseThrow();
        boolean fits =
                after.clusters().values().stream()
                                .allMatch(
                                        cluster -> RecordLimits.fitsIn2x(after.service(), cluster))
                        && (!mirroredTo1x || settingsBytes(after) <= WireLimits.MAX_VALUE);
        return fits || settingsBytes(after) < settingsBytes(stored.get())
                ? Optional.empty()
                : Optional.of(
                        "Param 'metadata' is too large together with that of the service and its"
                                + " clusters; shorten it");
    }

    private static long settingsBytes(ServiceEntry entry) {
        return WireLimits.travelling(ServiceJson.encode(entry));
    }

    /** Measuring a list takes as long as writing it, so only one that may be near the limit is. */
    private static boolean outgrowsList(ServiceEntry stored, InstanceRecord instance) {
        long estimate = INSTANCE_BYTES;
        for (Map.Entry<String, String> label : instance.metadata().entrySet()) {
            estimate += 3L * (label.getKey().length() + label.getValue().length());
        }
        if (estimate * (stored.instances().size() + 1) < WireLimits.MAX_VALUE) {
            return false;
        }
        long after = listBytes(stored.withInstance(instance));
        return after > WireLimits.MAX_VALUE && after > listBytes(stored);
    }

    private static long listBytes(ServiceEntry entry) {
        return WireLimits.travelling(InstancesJson.encode(entry.instances().values()));
    }
}

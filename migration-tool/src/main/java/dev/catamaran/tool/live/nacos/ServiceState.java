package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import java.util.List;
import java.util.Optional;

/**
 * A service as one member has it.
 *
 * @param settings the service and its clusters, without instances; empty if there is no service
 * @param instances all of them, also those that are disabled or unhealthy
 */
public record ServiceState(Optional<ServiceEntry> settings, List<InstanceRecord> instances) {

    public static final ServiceState ABSENT = new ServiceState(Optional.empty(), List.of());
}

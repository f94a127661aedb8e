package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import java.util.List;
import java.util.Set;

/**
 * What steps of the {@link LeaseTable} have changed.
 *
 * @param services services whose list of instances may differ now
 * @param clients holders whose instances may differ now
 * @param removals leases that ended
 * @param overrides whether an override was set or dropped
 */
public record LeaseChanges(
        Set<ServiceKey> services, Set<String> clients, List<Removal> removals, boolean overrides) {
    /**
     * A lease that ended.
     *
     * @param member the Catamaran member that held its connection; empty for other holders
     */
    public record Removal(InstanceKey key, String client, String member, LeaseState cause) {}
}

package dev.catamaran.server.lease;

import dev.catamaran.server.time.Clockwork;
import java.util.List;

/** A lease service of a member that is alone and has nothing to load. */
public final class LoadedLeases {
    private LoadedLeases() {}

    public static LeaseService of(String self) {
        LeaseService leases =
                new LeaseService(self, LeaseLimits.forHeap(1 << 30), Clockwork.MACHINE);
        leases.setStatus(LeaseService.Status.LOADED);
        return leases;
    }

    public static TopologyWatch alone(String self, LeaseService leases) {
        return new TopologyWatch(self, () -> new Topology(self, List.of()), leases::nowMs);
    }
}

package dev.catamaran.server.lease;

import dev.catamaran.server.time.Clockwork;
import java.util.List;
import java.util.Set;

/** A lease service of a member that is alone and has nothing to load. */
public final class LoadedLeases {
    private LoadedLeases() {}

    public static LeaseService of(String self) {
        return of(self, Clockwork.MACHINE);
    }

    public static LeaseService of(String self, Clockwork clock) {
        LeaseService leases = new LeaseService(self, LeaseLimits.forHeap(1 << 30), clock);
        leases.setStatus(LeaseService.Status.LOADED);
        return leases;
    }

    /** A topology that a Nacos 2.x server has just joined. */
    public static TopologyWatch joinedByNacos2(String self, LeaseService leases) {
        Topology topology =
                new Topology(
                        self,
                        List.of(
                                new Topology.Server(
                                        self, Topology.Dialect.CATAMARAN, true, false, true, false),
                                new Topology.Server(
                                        "127.0.0.1:2",
                                        Topology.Dialect.GRPC,
                                        true,
                                        false,
                                        true,
                                        false)));
        TopologyWatch watch = new TopologyWatch(self, () -> topology, leases::nowMs);
        watch.refresh();
        return watch;
    }

    /** How many leases are left after this time, with the timers run every second. */
    public static int sizeAfter(LeaseService leases, long millis) {
        return leases.call(
                table -> {
                    long start = leases.nowMs();
                    for (long now = start; now <= start + millis; now += 1_000) {
                        table.advance(now, now);
                        table.sweep(
                                new LeaseTimers.Conditions(
                                        true, Set.of(), Set.of(), key -> true, Set.of()));
                    }
                    return table.size();
                });
    }

    public static TopologyWatch alone(String self, LeaseService leases) {
        return new TopologyWatch(self, () -> new Topology(self, List.of()), leases::nowMs);
    }
}

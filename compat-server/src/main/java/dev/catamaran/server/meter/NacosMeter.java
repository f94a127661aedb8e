package dev.catamaran.server.meter;

import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.health.HealthChecks;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.naming.PersistentRegistry;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.write.ReadView;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.LongSummaryStatistics;
import java.util.function.ToDoubleFunction;

/**
 * The naming series that Nacos's Grafana dashboards and alerts query, with Nacos's names and
 * labels. The series of the config module are left to the servers that serve configuration.
 */
public final class NacosMeter implements GaugeSource, MeterBinder {
    private static final String NAMING = "naming";

    private final String self;
    private final ServiceView view;
    private final PersistentRegistry registry;
    private final LeaseService leases;
    private final PushService push;
    private final ClientConnections connections;
    private final HealthChecks checks;
    private final LegacyStack legacy;

    public NacosMeter(
            String self,
            ServiceView view,
            PersistentRegistry registry,
            LeaseService leases,
            PushService push,
            ClientConnections connections,
            HealthChecks checks,
            LegacyStack legacy) {
        this.self = self;
        this.view = view;
        this.registry = registry;
        this.leases = leases;
        this.push = push;
        this.connections = connections;
        this.checks = checks;
        this.legacy = legacy;
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        countExceptions(meters, "disk", LegacyStack::failedSaves);
        countExceptions(meters, "leaderSendBeatFailed", LegacyStack::failedBeats);
    }

    private void countExceptions(
            MeterRegistry meters, String name, ToDoubleFunction<LegacyStack> count) {
        FunctionCounter.builder("nacos_exception", legacy, count)
                .tags("module", NAMING, "name", name)
                .register(meters);
    }

    @Override
    public void read(GaugeValues gauges) {
        readRegistry(gauges);
        readPushes(gauges);
        gauges.putNacos("core", "longConnection", connections.size());
        gauges.putNacos(NAMING, "leaderStatus", leaderStatus());
        gauges.putNacos(NAMING, "tcpHealthCheck", checks.begun("TCP"));
        gauges.putNacos(NAMING, "httpHealthCheck", checks.begun("HTTP"));
        gauges.putNacos(NAMING, "mysqlHealthCheck", checks.begun("MYSQL"));
        // the spelling of Nacos 1.x
        gauges.putNacos(NAMING, "mysqlhealthCheck", checks.begun("MYSQL"));
    }

    /** Counts that are too low after a start would fire alerts, so they are left out. */
    private void readRegistry(GaugeValues gauges) {
        if (!leases.isLoaded()) {
            return;
        }
        try {
            long instances =
                    (long) registry.table().instanceCount() + leases.call(LeaseTable::size);
            gauges.putNacos(NAMING, "serviceCount", view.services().size());
            gauges.putNacos(NAMING, "ipCount", instances);
        } catch (ReadView.NotLoaded starting) {
            // the next scrape has them
        }
    }

    private void readPushes(GaugeValues gauges) {
        gauges.putNacos(NAMING, "subscriberCount", push.size());
        gauges.putNacos(NAMING, "pushPendingTaskCount", push.pending());
        gauges.putNacos(NAMING, "totalPush", push.counts().total());
        gauges.putNacos(NAMING, "failedPush", push.counts().failed());
        LongSummaryStatistics latency = push.counts().recentLatency();
        boolean none = latency.getCount() == 0;
        gauges.putNacos(NAMING, "avgPushCost", none ? -1 : Math.round(latency.getAverage()));
        gauges.putNacos(NAMING, "maxPushCost", none ? -1 : latency.getMax());
    }

    /** The role in the legacy raft: 1 leader, 0 follower, 2 candidate. Without that raft, 0. */
    private int leaderStatus() {
        if (registry.isFinal()) {
            return 0;
        }
        return legacy.leader().map(leader -> leader.equals(self) ? 1 : 0).orElse(2);
    }
}

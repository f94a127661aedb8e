package dev.catamaran.server.boot;

import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.ConnectionDrain;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.lease.HttpLeaseTransport;
import dev.catamaran.server.lease.LeaseFile;
import dev.catamaran.server.lease.LeaseLimits;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseReplicator;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseState;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LeaseTransport;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.lease.distro.GrpcDistroExporter;
import dev.catamaran.server.lease.distro.GrpcDistroImporter;
import dev.catamaran.server.lease.distro.HttpDistroExporter;
import dev.catamaran.server.lease.distro.HttpDistroImporter;
import dev.catamaran.server.lease.distro.OwnerForwarder;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.PeerConnections;
import dev.catamaran.server.meter.GaugeSource;
import dev.catamaran.server.meter.Metric;
import dev.catamaran.server.naming.PersistentRegistry;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.jraft.JRaftServer;
import dev.catamaran.server.startup.StartChecks;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.HomeCluster;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The lease table, its replication, and the Distro adapters. */
@Configuration(proxyBeanMethods = false)
class LeaseBeans {
    /**
     * The thread of the leases, and a connection pool of their own: heartbeats that are forwarded
     * to a slow Nacos server must not hold up the raft.
     */
    record LeaseIo(ScheduledExecutorService thread, HttpMemberClient client)
            implements AutoCloseable {
        @Override
        public void close() {
            thread.shutdownNow();
            client.close();
        }
    }

    @Bean
    LeaseIo leaseIo(ServerSettings settings, HomeCluster cluster, Clockwork clockwork)
            throws UnknownHostException {
        HttpMemberClient client = settings.memberClient(cluster);
        client.start();
        return new LeaseIo(clockwork.thread("leases"), client);
    }

    @Bean
    LeaseService leaseService(ServerSettings settings, Clockwork clockwork, JRaftServer jraft) {
        LeaseService leases =
                new LeaseService(
                        settings.self(),
                        LeaseLimits.forHeap(Runtime.getRuntime().maxMemory()),
                        clockwork);
        if (!settings.expiresInstances()) {
            leases.run(LeaseTable::keepSilentInstances);
        }
        jraft.leasesAre(
                key -> !leases.isLoaded() || leases.call(table -> table.instance(key)).isPresent());
        return leases;
    }

    @Bean
    TopologyWatch topologyWatch(ServerSettings settings, MemberRoster roster, LeaseService leases) {
        return new TopologyWatch(settings.self(), () -> Topology.of(roster), leases::nowMs);
    }

    @Bean
    LeaseTransport leaseTransport(LeaseIo io) {
        return new HttpLeaseTransport(io.client());
    }

    @Bean
    LeaseReplicator leaseReplicator(
            LeaseService leases, LeaseTransport transport, Clockwork clockwork) {
        return new LeaseReplicator(leases, transport, clockwork);
    }

    @Bean
    OwnerForwarder ownerForwarder(LeaseService leases, TopologyWatch topology, LeaseIo io) {
        return new OwnerForwarder(leases, topology, io.client());
    }

    @Bean
    HttpDistroImporter httpDistroImporter(LeaseService leases, TopologyWatch topology, LeaseIo io) {
        return new HttpDistroImporter(leases, topology, io.client());
    }

    @Bean
    HttpDistroExporter httpDistroExporter(
            LeaseService leases,
            TopologyWatch topology,
            HttpDistroImporter importer,
            LeaseIo io,
            Clockwork clockwork) {
        return new HttpDistroExporter(leases, topology, importer, io.client(), clockwork);
    }

    @Bean
    GrpcDistroImporter grpcDistroImporter(
            LeaseService leases, TopologyWatch topology, PeerConnections peers) {
        return new GrpcDistroImporter(leases, topology, peers);
    }

    @Bean
    GrpcDistroExporter grpcDistroExporter(
            LeaseService leases, TopologyWatch topology, PeerConnections peers, LeaseIo io) {
        return new GrpcDistroExporter(leases, topology, peers, io.thread());
    }

    @Bean
    LeaseNode leaseNode(
            ServerSettings settings,
            StartChecks.Outcome.Ready ready,
            LeaseService leases,
            LeaseReplicator replicator,
            TopologyWatch topology,
            List<LeaseNode.Adapter> adapters,
            PersistentRegistry registry,
            LeaseIo io) {
        return new LeaseNode(
                leases,
                replicator,
                topology,
                adapters,
                new LeaseFile(settings.home(), ready.replacesNacos()),
                () -> registry.switches().flag(SwitchField.HEALTH_CHECK_ENABLED),
                io.thread());
    }

    @Bean
    LeaseLifecycle leaseLifecycle(
            MemberReporter reporter,
            LeaseNode node,
            ClientConnections connections,
            LeaseService leases,
            TopologyWatch topology,
            HttpDistroExporter http,
            GrpcDistroExporter grpc) {
        Runnable lastExport =
                () -> {
                    http.exportAll();
                    grpc.withdrawConnections();
                };
        return new LeaseLifecycle(
                reporter,
                node,
                new ConnectionDrain(connections, leases, topology, lastExport, node::isFlushed));
    }

    @Bean
    GaugeSource leaseMeter(
            MeterRegistry registry,
            LeaseService leases,
            ClientConnections connections,
            PushService push) {
        for (LeaseState cause : leases.removals().keySet()) {
            Metric.LEASES_ENDED.track(
                    registry,
                    () -> leases.removals().getOrDefault(cause, 0L),
                    "cause",
                    cause.name().toLowerCase(Locale.ROOT));
        }
        return gauges -> {
            gauges.put(Metric.LEASES, leases.call(LeaseTable::size));
            gauges.put(Metric.LEASE_BYTES, leases.call(LeaseTable::bytes));
            gauges.put(Metric.LEASES_LOADED, leases.isLoaded());
            gauges.put(Metric.CLIENT_CONNECTIONS, connections.size());
            gauges.put(Metric.SUBSCRIPTIONS, push.size());
        };
    }
}

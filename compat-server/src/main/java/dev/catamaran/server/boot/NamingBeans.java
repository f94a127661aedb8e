package dev.catamaran.server.boot;

import dev.catamaran.server.auth.Authenticator;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.ClientDirectory;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.client.UdpPush;
import dev.catamaran.server.grpc.ClientRequestHandler;
import dev.catamaran.server.grpc.ConnectionBalancer;
import dev.catamaran.server.health.HealthOverlay;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.lease.distro.OwnerForwarder;
import dev.catamaran.server.member.OutOfService;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.PeerConnections;
import dev.catamaran.server.meter.GrpcRequestMeter;
import dev.catamaran.server.naming.EphemeralOverrides;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.naming.HandOverCheck;
import dev.catamaran.server.naming.InstanceEditor;
import dev.catamaran.server.naming.LocalSwitches;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.PersistentRegistry;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.naming.StackRegistry;
import dev.catamaran.server.relay.GrpcRelay;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.jraft.JRaftServer;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Steady;
import dev.catamaran.server.transition.TransitionWatch;
import dev.catamaran.server.write.ReadView;
import dev.catamaran.server.write.WriteService;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What clients call and are told: the naming service, their connections, and push. */
@Configuration(proxyBeanMethods = false)
class NamingBeans {
    /** The thread that pushes; a type of its own, because the timer is the only such bean. */
    record PushThread(ScheduledExecutorService executor) implements AutoCloseable {
        @Override
        public void close() {
            executor.shutdownNow();
        }
    }

    @Bean
    PersistentRegistry persistentRegistry(
            ReadView reads,
            WriteService writes,
            TransitionWatch watch,
            Stacks stacks,
            JRaftServer jraft,
            LocalSwitches local) {
        return new StackRegistry(reads, writes, watch, stacks.byId(), jraft.metadata(), local);
    }

    @Bean
    LocalSwitches localSwitches() {
        return new LocalSwitches();
    }

    @Bean
    InstanceEditor instanceEditor(NamingService naming, PersistentRegistry registry) {
        return new InstanceEditor(naming, registry);
    }

    @Bean
    HandOverCheck handOverCheck(PersistentRegistry registry, LeaseService leases) {
        return new HandOverCheck(registry, leases);
    }

    @Bean
    ClientDirectory clientDirectory(
            PersistentRegistry registry,
            LeaseService leases,
            ClientConnections connections,
            PushService push) {
        return new ClientDirectory(registry, leases, connections, push);
    }

    @Bean
    ConnectionBalancer connectionBalancer(
            ClientConnections connections, MemberRoster roster, PeerConnections peers) {
        return new ConnectionBalancer(connections, roster.self(), roster::addresses, peers);
    }

    @Bean
    ServiceView serviceView(
            PersistentRegistry registry,
            LeaseService leases,
            HealthOverlay health,
            Stacks stacks,
            ReadView reads) {
        ServiceView view = new ServiceView(registry, leases, health);
        stacks.byId()
                .forEach(
                        (id, stack) ->
                                stack.onChange(
                                        service -> {
                                            if (reads.reading() == id) {
                                                view.changed(service);
                                            }
                                        }));
        return view;
    }

    @Bean
    EphemeralOverrides ephemeralOverrides(
            PersistentRegistry registry,
            LeaseService leases,
            OwnerForwarder forwarder,
            TopologyWatch topology,
            LeaseNode node) {
        return new EphemeralOverrides(registry, leases, forwarder, topology, node::save);
    }

    @Bean
    NamingService namingService(
            PersistentRegistry registry,
            ServiceView view,
            LeaseService leases,
            OwnerForwarder forwarder,
            EphemeralOverrides overrides) {
        return new NamingService(registry, view, leases, forwarder, overrides);
    }

    @Bean
    PushThread pushThread(Clockwork clockwork) {
        return new PushThread(clockwork.thread("push"));
    }

    @Bean
    PushService pushService(
            ServiceView view, ReadView reads, Clockwork clockwork, PushThread thread) {
        PushService push =
                new PushService(
                        view, clockwork, thread.executor(), Runtime.getRuntime().maxMemory() / 4);
        reads.onSwitch(push::changedAll);
        return push;
    }

    @Bean
    UdpPush udpPush(ServerSettings settings, PushService push, PersistentRegistry registry) {
        return new UdpPush(settings.ip(), settings.pushNetworks(), push, registry::switches);
    }

    @Bean
    ClientConnections clientConnections(LeaseService leases, PushService push) {
        return new ClientConnections(leases, push);
    }

    @Bean
    RpcPort clientPort(
            NamingService naming,
            ClientConnections connections,
            OutOfService outOfService,
            Authenticator authenticator,
            GrpcRelay relay,
            MeterRegistry meters) {
        return new RpcPort(
                new ClientRequestHandler(naming, connections, outOfService, authenticator, relay),
                new GrpcRequestMeter(meters));
    }

    @Bean
    MemberLifecycle clientPortLifecycle(
            ServerSettings settings,
            PushService push,
            UdpPush udp,
            ClientConnections connections,
            EphemeralOverrides overrides,
            JRaftServer jraft,
            PersistentRegistry registry,
            LeaseService leases,
            ScheduledExecutorService timer,
            @Qualifier("clientPort") RpcPort port) {
        return new MemberLifecycle(
                List.of(
                        () ->
                                jraft.leasedServicesAre(
                                        key ->
                                                registry.generation() == Generation.V2
                                                        && !leases.call(
                                                                        table ->
                                                                                table.instances(
                                                                                        key))
                                                                .isEmpty()),
                        push::start,
                        () -> udp.start(timer),
                        () -> connections.start(timer),
                        () ->
                                timer.scheduleWithFixedDelay(
                                        Steady.work("moving-overrides", overrides::moveToRaft),
                                        1,
                                        1,
                                        TimeUnit.SECONDS),
                        () ->
                                port.open(
                                        settings.clientBindHost() + ":" + settings.port(),
                                        RpcPort.FOR_CLIENTS)));
    }
}

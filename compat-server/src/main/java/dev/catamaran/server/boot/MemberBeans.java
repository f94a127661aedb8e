package dev.catamaran.server.boot;

import dev.catamaran.server.auth.Authenticator;
import dev.catamaran.server.grpc.ConnectionBalancer;
import dev.catamaran.server.grpc.ServerRequestHandler;
import dev.catamaran.server.lease.distro.GrpcDistroImporter;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberList;
import dev.catamaran.server.member.MemberListWatch;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.OutOfService;
import dev.catamaran.server.member.Strangers;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.lookup.CachedList;
import dev.catamaran.server.member.report.BelongingLook;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.PeerConnections;
import dev.catamaran.server.member.report.SelfFacts;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.relay.NoticeForwarder;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.jraft.JRaftServer;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.transition.HomeCluster;
import dev.catamaran.server.transition.StateFile;
import dev.catamaran.server.transition.TransitionGroup;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import dev.catamaran.server.web.cluster.ClusterController.LookupSwitch;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Who is in the cluster and how members reach each other. */
@Configuration(proxyBeanMethods = false)
class MemberBeans {

    /** Timers only hand work on; none of it blocks. */
    private static final int TIMER_THREADS = 2;

    @Bean(destroyMethod = "shutdownNow")
    ScheduledExecutorService timer() {
        return Executors.newScheduledThreadPool(
                TIMER_THREADS,
                task -> {
                    Thread made = new Thread(task, "timer");
                    made.setDaemon(true);
                    return made;
                });
    }

    @Bean
    HttpMemberClient memberClient(ServerSettings settings, HomeCluster cluster)
            throws UnknownHostException {
        return settings.memberClient(cluster);
    }

    @Bean
    HomeCluster homeCluster(ServerSettings settings) {
        return new HomeCluster(new StateFile(settings.home(), settings.self()));
    }

    @Bean
    LookupSwitch lookupSwitch(ServerSettings settings, MemberList list) {
        return type ->
                settings.listSource()
                        .orElseThrow(ListSource::noOtherLookup)
                        .switchTo(type, list.get().listed());
    }

    @Bean
    MemberList memberList(ServerSettings settings) {
        return new MemberList(settings.membership());
    }

    /** Looks at nothing where the list was told, or where this member is alone. */
    @Bean
    ListWatch listWatch(
            ServerSettings settings,
            MemberList list,
            MemberRoster roster,
            Strangers strangers,
            HttpMemberClient client) {
        BelongingLook look = new BelongingLook(client);
        list.onChange(now -> CachedList.keepNow(settings.home(), now.listed()));
        return new ListWatch(
                settings.listSource()
                        .map(
                                source ->
                                        new MemberListWatch(
                                                list,
                                                settings.plan(),
                                                source,
                                                roster::otherPlans,
                                                comer ->
                                                        against(
                                                                comer,
                                                                list.get(),
                                                                look.at(List.of(comer)),
                                                                strangers),
                                                left ->
                                                        roster.isHeard(left)
                                                                ? roster.agreement().keepersOf(left)
                                                                : List.of(),
                                                left -> needsVoteOf(left, roster))));
    }

    private static boolean needsVoteOf(String member, MemberRoster roster) {
        return roster.members().stream()
                .filter(MemberInfo::self)
                .flatMap(self -> self.said().stream())
                .anyMatch(own -> roster.agreement().needsVoteOf(member, own.raft()));
    }

    /** Of two members both are a majority, from the moment on in which the second is listed. */
    private static Optional<String> against(
            String comer, Membership now, Map<String, Belonging> said, Strangers strangers) {
        return said.isEmpty() && now.listed().size() == 1
                ? Optional.of(
                        comer
                                + " does not answer as a member, and without it nothing could be"
                                + " written; start it with the same list, and this one is taken by"
                                + " itself")
                : strangers.toldOf(said);
    }

    /** The watch of the member list, where there is one. */
    record ListWatch(Optional<MemberListWatch> watch) implements AutoCloseable {

        void start() {
            watch.ifPresent(MemberListWatch::start);
        }

        @Override
        public void close() {
            watch.ifPresent(MemberListWatch::close);
        }
    }

    @Bean
    MemberRoster memberRoster(
            ServerSettings settings,
            MemberList list,
            TransitionWatch watch,
            TransitionGroup group,
            JRaftServer jraft,
            HomeCluster cluster,
            ObjectProvider<Readiness> readiness,
            ObjectProvider<LegacyStack> legacy) {
        MemberRoster roster =
                new MemberRoster(
                        list,
                        () -> {
                            TransitionView view = watch.view();
                            return new SelfFacts(
                                    view.phaseKnown()
                                            ? Optional.of(view.upgrade().phase())
                                            : Optional.empty(),
                                    view.upgrade().epoch(),
                                    // one that cannot be saved exists as well
                                    view.decisionExists() || group.applied().revision() > 0,
                                    readiness.getObject().takesWrites(),
                                    readiness.getObject().broken(),
                                    jraft.views(),
                                    rules(legacy.getObject()),
                                    belonging(cluster, legacy.getObject(), jraft),
                                    list.struck());
                        },
                        settings.reportInterval(),
                        System::nanoTime);
        list.onChange(roster::forgetOthersThan);
        return roster;
    }

    @Bean
    OutOfService outOfService(MemberList list, MemberRoster roster, Authenticator authenticator) {
        return new OutOfService(list, roster.agreement()::unlistedBy, authenticator::whyNotReady);
    }

    private static Belonging belonging(HomeCluster cluster, LegacyStack legacy, JRaftServer jraft) {
        return new Belonging(
                cluster.get(),
                Math.max(legacy.table().serviceCount(), jraft.stack().table().serviceCount()));
    }

    @Bean
    Strangers strangers(
            MemberRoster roster, HomeCluster cluster, JRaftServer jraft, LegacyStack legacy) {
        return new Strangers(
                roster.self(),
                () -> belonging(cluster, legacy, jraft),
                jraft.newGroups()::deciders,
                roster::others);
    }

    private static LegacyNeighbour rules(LegacyStack legacy) {
        if (legacy.bound()) {
            return LegacyNeighbour.OWN;
        }
        return switch (legacy.rules()) {
            case OWN -> LegacyNeighbour.EITHER;
            case SHARED -> LegacyNeighbour.SHARED;
            case LEFT -> LegacyNeighbour.LEFT;
        };
    }

    @Bean
    RpcPort peerPort(
            ServerSettings settings,
            MemberRoster roster,
            GrpcDistroImporter distro,
            ConnectionBalancer balancer,
            NoticeForwarder notices) {
        return new RpcPort(
                new ServerRequestHandler(
                        roster,
                        settings.requiredIdentityHeaders(),
                        distro,
                        balancer,
                        notices::toCompanions));
    }

    @Bean
    MemberLifecycle peerPortLifecycle(
            ServerSettings settings, @Qualifier("peerPort") RpcPort port) {
        return new MemberLifecycle(List.of(() -> port.open(settings.self(), RpcPort.FOR_SERVERS)));
    }

    @Bean
    PeerConnections peerConnections(ServerSettings settings, MemberList list) {
        PeerConnections peers = new PeerConnections(settings.identityHeaders());
        list.onChange(now -> peers.retain(now.listed()));
        return peers;
    }

    @Bean
    MemberReporter memberReporter(
            ServerSettings settings,
            MemberRoster roster,
            HttpMemberClient client,
            PeerConnections peers,
            ScheduledExecutorService timer) {
        return new MemberReporter(roster, client, peers, timer, settings.reportInterval());
    }
}

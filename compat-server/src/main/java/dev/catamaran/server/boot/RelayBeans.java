package dev.catamaran.server.boot;

import dev.catamaran.server.auth.Authenticator;
import dev.catamaran.server.auth.UpstreamUsers;
import dev.catamaran.server.limit.CallerLimits;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.PeerConnections;
import dev.catamaran.server.meter.GaugeSource;
import dev.catamaran.server.meter.Metric;
import dev.catamaran.server.relay.GrpcRelay;
import dev.catamaran.server.relay.HttpRelay;
import dev.catamaran.server.relay.NoticeForwarder;
import dev.catamaran.server.relay.UpstreamClient;
import dev.catamaran.server.relay.UpstreamWatch;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.time.Clockwork;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;

/** The relay to Nacos servers, and the logins that rest on it. */
@Configuration(proxyBeanMethods = false)
class RelayBeans {

    /** Probes and notices share a thread. Copying the grants blocks, and has its own. */
    record RelayThreads(ScheduledExecutorService upstreams, ScheduledExecutorService grants)
            implements AutoCloseable {
        @Override
        public void close() {
            upstreams.shutdownNow();
            grants.shutdownNow();
        }
    }

    @Bean
    RelayThreads relayThreads(Clockwork clockwork) {
        return new RelayThreads(clockwork.thread("upstreams"), clockwork.thread("grants"));
    }

    @Bean
    UpstreamClient upstreamClient(ServerSettings settings) {
        return new UpstreamClient(settings.identityHeaders());
    }

    @Bean
    UpstreamWatch upstreamWatch(
            ServerSettings settings, MemberRoster roster, UpstreamClient client) {
        return new UpstreamWatch(settings.relay(), roster, client);
    }

    @Bean
    NoticeForwarder noticeForwarder(
            UpstreamWatch upstreams,
            UpstreamClient client,
            PeerConnections peers,
            RelayThreads threads) {
        return new NoticeForwarder(upstreams, client, peers, threads.upstreams());
    }

    @Bean
    GrpcRelay grpcRelay(UpstreamWatch upstreams, NoticeForwarder notices) {
        GrpcRelay relay = new GrpcRelay(upstreams, notices);
        upstreams.onChange(relay::follow);
        return relay;
    }

    @Bean
    HttpRelay httpRelay(
            ServerSettings settings,
            UpstreamWatch upstreams,
            UpstreamClient client,
            NoticeForwarder notices) {
        HttpRelay relay =
                new HttpRelay(
                        settings.relay().contextPath(),
                        upstreams,
                        client,
                        notices,
                        CallerLimits.OF_THIS_PROCESS);
        upstreams.onChange(relay::follow);
        return relay;
    }

    @Bean
    UpstreamUsers upstreamUsers(
            ServerSettings settings, UpstreamWatch upstreams, UpstreamClient client) {
        return new UpstreamUsers(
                upstreams, client, settings.home().resolve("data/catamaran/grants.json"));
    }

    @Bean
    Authenticator authenticator(ServerSettings settings, UpstreamUsers users) {
        return new Authenticator(settings.login(), users, Clock.systemUTC());
    }

    @Bean
    MemberLifecycle relayLifecycle(
            ServerSettings settings,
            UpstreamWatch upstreams,
            NoticeForwarder notices,
            UpstreamUsers users,
            RelayThreads threads) {
        return new MemberLifecycle(
                List.of(
                        () -> upstreams.start(threads.upstreams()),
                        notices::start,
                        () -> {
                            if (settings.login().enabled()) {
                                users.start(threads.grants());
                            }
                        }));
    }

    /** Listeners move to other servers before the drain, instead of being cut off after it. */
    @Bean
    ApplicationListener<ContextClosedEvent> relayStop(HttpRelay http, GrpcRelay grpc) {
        return closed -> {
            http.close();
            grpc.close();
        };
    }

    @Bean
    GaugeSource relayMeter(UpstreamWatch upstreams, HttpRelay http, GrpcRelay grpc) {
        return gauges -> {
            upstreams
                    .get()
                    .servers()
                    .forEach(
                            server ->
                                    gauges.put(
                                            Metric.UPSTREAM_UP,
                                            server.isUp(),
                                            "upstream",
                                            server.address()));
            gauges.put(Metric.RELAYED_CALLS, http.size());
            gauges.put(Metric.RELAYED_CONNECTIONS, grpc.size());
        };
    }
}

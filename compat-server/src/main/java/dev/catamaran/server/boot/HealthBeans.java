package dev.catamaran.server.boot;

import dev.catamaran.judgement.MemberEvidence.State;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v2.ServerVersion;
import dev.catamaran.server.health.CheckDuties;
import dev.catamaran.server.health.CheckDuty;
import dev.catamaran.server.health.HealthChecks;
import dev.catamaran.server.health.HealthOverlay;
import dev.catamaran.server.health.HealthWriter;
import dev.catamaran.server.health.LegacyNews;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.naming.LocalSwitches;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.ops.ClusterSwitches;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.jraft.JRaftServer;
import dev.catamaran.server.stack.legacy.LegacySettings;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.time.Steady;
import dev.catamaran.server.transition.TransitionWatch;
import dev.catamaran.server.write.ReadView;
import dev.catamaran.server.write.WriteService;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Who checks persistent instances, and what. */
@Configuration(proxyBeanMethods = false)
class HealthBeans {

    private static final ServerVersion FIRST_WITH_GROUPS = new ServerVersion(2, 0, 0);

    /** Members in these states take part in the work (spec: jraft-groups 6.5). */
    private static final Set<State> PRESENT = EnumSet.of(State.UP, State.SUSPICIOUS);

    @Bean
    ClusterSwitches clusterSwitches(
            Stacks stacks, TransitionWatch watch, LocalSwitches local, WriteService writes) {
        return new ClusterSwitches(stacks.byId(), watch, local, writes::write);
    }

    /** Begins all of it. */
    interface Begin extends MemberLifecycle.Step {}

    @Bean
    Begin beginHealthChecks(
            HealthChecks checks,
            HealthWriter health,
            LegacyNews news,
            ScheduledExecutorService timer,
            JRaftServer jraft,
            MemberRoster roster) {
        return () -> {
            jraft.peersAre(
                    () -> oldest(roster),
                    () ->
                            roster.members().stream()
                                    .noneMatch(info -> info.kind() == MemberInfo.Kind.UNKNOWN));
            checks.start();
            news.start(timer);
            timer.scheduleWithFixedDelay(
                    Steady.work("health-overlay", health::reconcile), 1, 1, TimeUnit.SECONDS);
        };
    }

    /** A real server that names no version may be of any. */
    private static ServerVersion oldest(MemberRoster roster) {
        return roster.members().stream()
                .filter(info -> info.kind() == MemberInfo.Kind.REAL)
                .map(info -> ServerVersion.parse(info.version().orElse("")))
                .map(version -> version.value().orElse(FIRST_WITH_GROUPS))
                .min(Comparator.naturalOrder())
                .orElse(ServerVersion.NEWEST);
    }

    @Bean
    CheckDuties duties(
            Readiness readiness,
            TransitionWatch watch,
            Stacks stacks,
            MemberRoster roster,
            LocalSwitches local) {
        return () ->
                readiness.takesWrites()
                        ? watch.view()
                                .upgrade()
                                .primary()
                                .map(primary -> duty(stacks.byId().get(primary), roster, local))
                        : Optional.empty();
    }

    private static CheckDuty duty(RegistryStack primary, MemberRoster roster, LocalSwitches local) {
        return new CheckDuty(
                primary.stack(),
                primary.table(),
                roster.self(),
                present(roster),
                local.over(primary.switches().orElse(SwitchRecord.DEFAULTS)));
    }

    private static List<String> present(MemberRoster roster) {
        return roster.members().stream()
                .filter(info -> PRESENT.contains(info.reach().state()))
                .map(MemberInfo::address)
                .toList();
    }

    @Bean
    HealthOverlay healthOverlay() {
        return new HealthOverlay();
    }

    /** Whether Nacos 1.x servers may write to the primary stack, also while one of them is down. */
    interface SharedRaft extends BooleanSupplier {}

    @Bean
    SharedRaft sharedRaft(LegacyStack legacy, ReadView reads, TopologyWatch topology) {
        return () ->
                reads.reading() == Stack.LEGACY
                        && (legacy.rules() != LegacySettings.Rules.OWN
                                || topology.get().speaks(Topology.Dialect.HTTP));
    }

    @Bean
    HealthWriter healthWriter(
            HealthOverlay overlay,
            SharedRaft shared,
            CheckDuties duties,
            WriteService writes,
            HttpMemberClient client) {
        return new HealthWriter(overlay, shared, duties, writes::write, client);
    }

    @Bean
    HealthChecks healthChecks(ServerSettings settings, CheckDuties duties, HealthWriter health) {
        return new HealthChecks(settings.healthChecks(), duties, health::mark, health::isHealthy);
    }

    @Bean
    LegacyNews legacyNews(
            HttpMemberClient client,
            CheckDuties duties,
            SharedRaft shared,
            TopologyWatch topology,
            ServiceView view,
            HealthOverlay overlay) {
        return new LegacyNews(
                client,
                duties,
                () -> shared.getAsBoolean() ? healthPeers(topology.get()) : Set.of(),
                view::entries,
                overlay);
    }

    private static Set<String> healthPeers(Topology now) {
        Set<String> servers = new TreeSet<>(now.present(Topology.Dialect.HTTP));
        servers.addAll(now.present(Topology.Dialect.CATAMARAN));
        servers.remove(now.self());
        return servers;
    }
}

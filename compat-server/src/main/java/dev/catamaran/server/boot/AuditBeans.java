package dev.catamaran.server.boot;

import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.MemberList;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.mirror.Resync;
import dev.catamaran.server.ops.AuditDesk;
import dev.catamaran.server.ops.Leadership;
import dev.catamaran.server.ops.QuarantineWatch;
import dev.catamaran.server.ops.ResyncDesk;
import dev.catamaran.server.ops.ScaleDesk;
import dev.catamaran.server.ops.SeatDesk;
import dev.catamaran.server.ops.StatusReport;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.jraft.JRaftServer;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.transition.AuditTrail;
import dev.catamaran.server.transition.TransitionGroup;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What operators order besides moves, and what is put on record. */
@Configuration(proxyBeanMethods = false)
class AuditBeans {

    @Bean
    AuditTrail auditTrail(JRaftServer server) {
        return server.audit();
    }

    @Bean
    AuditDesk auditDesk(
            AuditTrail trail,
            TransitionGroup group,
            HttpMemberClient client,
            ServerSettings settings) {
        return new AuditDesk(trail, group, client, settings.self());
    }

    @Bean
    QuarantineWatch quarantineWatch(
            Mirror mirror,
            LegacyStack legacy,
            AuditDesk audit,
            AuditTrail trail,
            ScheduledExecutorService timer) {
        return new QuarantineWatch(
                mirror::heldBack,
                () -> mirror.lastPass().because(),
                () -> legacy.state().map(state -> state.heldBack().size()).orElse(0),
                audit,
                trail,
                timer);
    }

    @Bean
    SeatDesk seatDesk(
            ServerSettings settings,
            MemberList list,
            StatusReport report,
            LegacyStack legacy,
            JRaftServer jraft) {
        return new SeatDesk(
                list,
                settings.listSource(),
                report,
                () ->
                        !legacy.bound()
                                && legacy.table().serviceCount() == 0
                                && jraft.stack().table().serviceCount() == 0);
    }

    @Bean
    ScaleDesk scaleDesk(
            MemberRoster members,
            SeatDesk seat,
            HttpMemberClient client,
            TransitionGroup group,
            Leadership leadership,
            AuditDesk audit) {
        return new ScaleDesk(members, seat, client, group, leadership, audit);
    }

    @Bean
    ResyncDesk resyncDesk(
            Mirror mirror,
            Stacks stacks,
            TransitionGroup group,
            Leadership leadership,
            AuditDesk audit) {
        return new ResyncDesk(
                new Resync(mirror, stacks.byId(), ReconcileLimits.DEFAULT),
                group,
                leadership,
                audit);
    }
}

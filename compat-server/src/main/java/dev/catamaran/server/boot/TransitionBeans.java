package dev.catamaran.server.boot;

import dev.catamaran.judgement.Judge;
import dev.catamaran.judgement.JudgeSettings;
import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.MemberList;
import dev.catamaran.server.member.OutOfService;
import dev.catamaran.server.member.Strangers;
import dev.catamaran.server.member.identity.PeerRefusals;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.mirror.MirrorSettings;
import dev.catamaran.server.naming.HandOverCheck;
import dev.catamaran.server.ops.AuditDesk;
import dev.catamaran.server.ops.DeleteConfirmation;
import dev.catamaran.server.ops.FinalizeSwitch;
import dev.catamaran.server.ops.Leadership;
import dev.catamaran.server.ops.Preflight;
import dev.catamaran.server.ops.QuarantineWatch;
import dev.catamaran.server.ops.StatusReport;
import dev.catamaran.server.ops.UpgradeMetrics;
import dev.catamaran.server.proof.CopiesCheck;
import dev.catamaran.server.relay.UpstreamWatch;
import dev.catamaran.server.settings.IdentityKind;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.ServerSettings.Identity;
import dev.catamaran.server.startup.StartChecks;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.AgreedSettings;
import dev.catamaran.server.transition.AuditTrail;
import dev.catamaran.server.transition.Decider;
import dev.catamaran.server.transition.EvidenceSource;
import dev.catamaran.server.transition.FenceRunner;
import dev.catamaran.server.transition.JudgementLoop;
import dev.catamaran.server.transition.SavedState;
import dev.catamaran.server.transition.SealCollector;
import dev.catamaran.server.transition.SealService;
import dev.catamaran.server.transition.StateFile;
import dev.catamaran.server.transition.TransitionGroup;
import dev.catamaran.server.transition.TransitionKeeper;
import dev.catamaran.server.transition.TransitionWatch;
import dev.catamaran.server.transition.Witnesses;
import dev.catamaran.server.write.ReadView;
import dev.catamaran.server.write.WriteService;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The way of a write, the mirror, and everything round the judge. */
@Configuration(proxyBeanMethods = false)
class TransitionBeans {

    /** The time in which records and phases are moved. */
    @Bean
    Clockwork clockwork() {
        return Clockwork.MACHINE;
    }

    @Bean
    TransitionKeeper transitionKeeper(
            ServerSettings settings,
            TransitionGroup group,
            StartChecks.Outcome.Ready ready,
            Clockwork clockwork) {
        StateFile file = new StateFile(settings.home(), settings.self(), clockwork);
        return new TransitionKeeper(group, file::save, SavedState.of(ready.saved()), clockwork);
    }

    @Bean
    ReadView readView(Stacks stacks, TransitionWatch watch, ScheduledExecutorService timer) {
        return new ReadView(stacks.byId(), watch, timer);
    }

    @Bean
    WriteService writeService(
            Stacks stacks,
            TransitionWatch watch,
            ScheduledExecutorService timer,
            ServerSettings settings) {
        return new WriteService(stacks.byId(), watch, timer, settings.writeHold());
    }

    @Bean
    Mirror mirror(Stacks stacks, ServerSettings settings, Clockwork clockwork, AuditTrail audit) {
        return new Mirror(
                stacks.byId(),
                new MirrorSettings(
                        ReconcileLimits.DEFAULT,
                        settings.fullPassInterval(),
                        MirrorSettings.LINGER),
                clockwork,
                () -> QuarantineWatch.isOpen(audit.chain()));
    }

    @Bean
    SealService sealService(Stacks stacks, TransitionWatch watch, Clockwork clockwork) {
        return new SealService(stacks.byId(), watch, clockwork);
    }

    @Bean
    EvidenceSource evidenceSource(
            MemberRoster roster, Mirror mirror, TransitionWatch watch, CopiesCheck copies) {
        return new EvidenceSource(roster, mirror, watch, copies::doubts, Clockwork.MACHINE);
    }

    @Bean
    AgreedSettings agreedSettings(ServerSettings settings, MemberRoster roster) {
        JudgeSettings all = settings.judgeSettings();
        JudgeSettings byOrder = all.byOrderOnly();
        return () ->
                roster.agreement().otherPolicies().isEmpty() && roster.otherPlans().isEmpty()
                        ? all
                        : byOrder;
    }

    @Bean
    FenceRunner fenceRunner(
            Stacks stacks,
            MemberRoster roster,
            HttpMemberClient client,
            SealService seals,
            ScheduledExecutorService timer,
            Mirror mirror,
            Clockwork clockwork) {
        return new FenceRunner(
                stacks.byId(),
                new SealCollector(roster, client, seals, timer, clockwork),
                new Witnesses(roster, client, seals, timer, clockwork),
                mirror,
                clockwork);
    }

    @Bean
    JudgementLoop judgementLoop(
            TransitionGroup group,
            EvidenceSource evidence,
            Mirror mirror,
            FenceRunner fences,
            Decider judge,
            AgreedSettings settings,
            Clockwork clockwork) {
        return new JudgementLoop(group, evidence, mirror, fences, judge, settings, clockwork);
    }

    @Bean
    Decider judge() {
        return Judge::step;
    }

    @Bean
    DeleteConfirmation deleteConfirmation(
            TransitionGroup group, Leadership leadership, Mirror mirror, AuditDesk audit) {
        return new DeleteConfirmation(group, leadership, mirror, audit);
    }

    @Bean
    Leadership leadership(
            TransitionGroup group,
            JudgementLoop loop,
            Mirror mirror,
            EvidenceSource evidence,
            AgreedSettings settings,
            HttpMemberClient client,
            AuditDesk audit) {
        return new Leadership(group, loop, mirror, evidence, settings, client, audit);
    }

    @Bean
    StatusReport statusReport(
            MemberRoster roster,
            MemberList list,
            Strangers strangers,
            OutOfService outOfService,
            TransitionWatch watch,
            TransitionGroup group,
            Stacks stacks,
            Mirror mirror,
            AuditTrail trail,
            ReadView reads,
            WriteService writes,
            LeaseService leases) {
        return new StatusReport(
                roster,
                list,
                strangers,
                outOfService,
                watch,
                group,
                stacks.byId(),
                mirror,
                trail,
                reads,
                writes,
                leases);
    }

    @Bean
    Preflight preflight(
            MemberRoster roster,
            ServerSettings settings,
            HandOverCheck handOver,
            PeerRefusals refusals,
            UpstreamWatch upstreams,
            TransitionWatch watch) {
        return new Preflight(
                        roster,
                        settings.identity().map(Identity::kind).orElse(IdentityKind.NONE),
                        roster.agreement()::otherPolicies,
                        roster::otherPlans,
                        roster::configGroup,
                        handOver)
                .withRefusals(refusals)
                .withUpstreams(upstreams, () -> watch.view().upgrade().phase() == Phase.FINALIZED);
    }

    @Bean
    UpgradeMetrics upgradeMetrics(
            MemberRoster roster, TransitionWatch watch, Stacks stacks, PushService push) {
        return new UpgradeMetrics(roster, watch, stacks.byId(), push::size);
    }

    @Bean
    FinalizeSwitch finalizeSwitch(
            Leadership leadership,
            TransitionWatch watch,
            ScheduledExecutorService timer,
            ServerSettings settings) {
        return new FinalizeSwitch(leadership, watch, timer, settings.fenceLimit());
    }

    @Bean
    ReadyNote readyNote(
            ServerSettings settings,
            StatusReport report,
            TransitionWatch watch,
            ScheduledExecutorService timer,
            MemberApplication.StartTime started) {
        return new ReadyNote(settings, report, watch, timer, started);
    }
}

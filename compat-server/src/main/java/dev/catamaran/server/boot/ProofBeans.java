package dev.catamaran.server.boot;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.meter.FenceMeter;
import dev.catamaran.server.meter.MemberMeter;
import dev.catamaran.server.meter.MirrorMeter;
import dev.catamaran.server.meter.StackMeter;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.ops.MovePlans;
import dev.catamaran.server.ops.ProofDesk;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.proof.CopiesCheck;
import dev.catamaran.server.proof.CopyDesk;
import dev.catamaran.server.proof.ProofMeter;
import dev.catamaran.server.proof.Rounds;
import dev.catamaran.server.proof.WayBackCheck;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.startup.RollbackCheck;
import dev.catamaran.server.transition.AuditTrail;
import dev.catamaran.server.transition.TransitionGroup;
import dev.catamaran.server.transition.TransitionWatch;
import dev.catamaran.server.write.WriteService;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What is measured, and what is compared in the background. */
@Configuration(proxyBeanMethods = false)
class ProofBeans {

    /** Between two looks at this member's home, at least. */
    private static final Duration WAY_BACK_REST = Duration.ofSeconds(15);

    /** Between two comparisons of the members' copies, at least. */
    private static final Duration COPIES_REST = Duration.ofSeconds(10);

    private static final Duration CHECKPOINT_REST = Duration.ofSeconds(2);

    @Bean
    StackMeter stackMeter(MeterRegistry registry) {
        return new StackMeter(registry, System::nanoTime);
    }

    @Bean
    FenceMeter fenceMeter(MeterRegistry registry, TransitionWatch watch) {
        return new FenceMeter(registry, watch, System::nanoTime);
    }

    @Bean
    MirrorMeter mirrorMeter(Mirror mirror) {
        return new MirrorMeter(mirror, System::currentTimeMillis);
    }

    @Bean
    MemberMeter memberMeter(
            TransitionWatch watch,
            MemberRoster roster,
            Stacks stacks,
            Readiness readiness,
            TransitionGroup group,
            WriteService writes) {
        return new MemberMeter(
                watch,
                roster,
                stacks.byId(),
                new MemberMeter.Now(readiness::ready, group::isLeader, writes::heldCount));
    }

    @Bean
    ProofMeter proofMeter(WayBackCheck wayBack, CopiesCheck copies) {
        return new ProofMeter(wayBack, copies, System::currentTimeMillis);
    }

    @Bean
    WayBackCheck wayBackCheck(TransitionWatch watch, Stacks stacks, ServerSettings settings) {
        return new WayBackCheck(
                watch,
                requireNonNull(stacks.byId().get(Stack.JRAFT), "no such stack"),
                new RollbackCheck(settings.home()),
                System::currentTimeMillis);
    }

    @Bean
    CopyDesk copyDesk(
            TransitionWatch watch, Stacks stacks, LegacyStack legacy, WayBackCheck wayBack) {
        return new CopyDesk(
                watch,
                stacks.byId(),
                wayBack,
                () -> legacy.state().filter(MemberState::isServing).isPresent(),
                legacy::giveUpLeadership,
                System::currentTimeMillis);
    }

    @Bean
    CopiesCheck copiesCheck(
            MemberRoster roster, TransitionGroup group, CopyDesk own, HttpMemberClient client) {
        return new CopiesCheck(
                roster, group::isLeader, group::handOver, own, client, System::currentTimeMillis);
    }

    @Bean
    ProofDesk proofDesk(WayBackCheck wayBack, CopiesCheck copies, TransitionWatch watch) {
        return new ProofDesk(wayBack, copies, watch, System::currentTimeMillis);
    }

    @Bean
    MovePlans movePlans(
            TransitionGroup group,
            Stacks stacks,
            Mirror mirror,
            FenceMeter fences,
            ServerSettings settings) {
        return new MovePlans(
                group, stacks.byId(), mirror, fences, settings.fenceLimit(), settings.writeHold());
    }

    @Bean
    Rounds wayBackRounds(WayBackCheck wayBack) {
        return new Rounds("way-back", WAY_BACK_REST, wayBack::look);
    }

    @Bean
    Rounds checkpointRounds(Mirror mirror, AuditTrail trail) {
        return new Rounds(
                "checkpoints",
                CHECKPOINT_REST,
                () ->
                        mirror.lastPass()
                                .reached()
                                .filter(now -> !trail.checkpoint().equals(Optional.of(now)))
                                .ifPresent(trail::commit));
    }

    @Bean
    Rounds copiesRounds(CopiesCheck copies) {
        return new Rounds("copies", COPIES_REST, copies::look);
    }

    /** None of it is waited for by anything else, so it has an order of its own. */
    @Bean
    MemberLifecycle proofLifecycle(FenceMeter fences, List<Rounds> rounds) {
        return new MemberLifecycle(List.of(fences::start, () -> rounds.forEach(Rounds::start)));
    }
}

package dev.catamaran.server.boot;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberList;
import dev.catamaran.server.member.Strangers;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.RealServers;
import dev.catamaran.server.meter.StackMeter;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.ops.QuarantineWatch;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.jraft.GroupCommands;
import dev.catamaran.server.stack.jraft.JRaftServer;
import dev.catamaran.server.stack.jraft.JRaftSettings;
import dev.catamaran.server.stack.legacy.LegacyStack;
import dev.catamaran.server.stack.legacy.RulesKeeper;
import dev.catamaran.server.stack.legacy.SharedMark;
import dev.catamaran.server.stack.legacy.SwitchDesk;
import dev.catamaran.server.startup.StartRefusal;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Steady;
import dev.catamaran.server.transition.HomeCluster;
import dev.catamaran.server.transition.JudgementLoop;
import dev.catamaran.server.transition.LegacyArchiver;
import dev.catamaran.server.transition.SealService;
import dev.catamaran.server.transition.TransitionGroup;
import dev.catamaran.server.transition.TransitionKeeper;
import dev.catamaran.server.transition.TransitionWatch;
import dev.catamaran.server.write.ReadView;
import dev.catamaran.server.write.WriteService;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Both stacks, and the order in which the parts of a member start. */
@Configuration(proxyBeanMethods = false)
class StackBeans {

    @Bean
    JRaftServer jraftServer(
            ServerSettings settings, MemberList list, HomeCluster cluster, Clockwork clockwork) {
        JRaftServer server =
                new JRaftServer(
                        JRaftSettings.of(
                                        settings.home(),
                                        settings.self(),
                                        list.get().inGroups(),
                                        list.get().planned(),
                                        settings.jraftElectionTimeout(),
                                        settings.raftAccess())
                                .removingEmptyServices(settings.removesEmptyServices()),
                        clockwork);
        server.belongsTo(cluster);
        list.onChange(next -> server.relist(next.inGroups(), next.planned()));
        return server;
    }

    @Bean
    TransitionGroup transitionGroup(JRaftServer server) {
        return server.transition();
    }

    @Bean
    GroupCommands groupCommands(JRaftServer server) {
        return server.commands();
    }

    @Bean
    LegacyStack legacyStack(
            ServerSettings settings,
            MemberList list,
            HttpMemberClient client,
            TransitionWatch watch,
            MemberRoster roster,
            JRaftServer jraft,
            Clockwork clockwork) {
        LegacyStack stack =
                new LegacyStack(
                        settings.legacy(list.get()),
                        settings.home(),
                        client,
                        watch,
                        roster::livingOurs,
                        clockwork);
        stack.accompany(jraft.storeOf14());
        return stack;
    }

    @Bean
    RulesKeeper rulesKeeper(
            ServerSettings settings,
            MemberList list,
            LegacyStack legacy,
            MemberRoster roster,
            Founding founding) {
        return new RulesKeeper(
                legacy,
                () -> settings.wantedRules(list.get()),
                rules -> settings.legacy(list.get(), rules),
                () -> neighbours(roster),
                new SharedMark(settings.home()),
                founding::heldBack);
    }

    /** Whoever is alone in its list has nobody to ask. */
    @Bean
    Founding founding(
            ServerSettings settings, JRaftServer jraft, LegacyStack legacy, MemberRoster roster) {
        if (settings.planned().size() > 1) {
            jraft.newGroups().askFirst();
        }
        return new Founding(jraft.newGroups(), legacy, roster, settings.home(), System::nanoTime);
    }

    @Bean
    SwitchDesk switchDesk(HttpMemberClient client, MemberRoster roster, JRaftServer jraft) {
        return new SwitchDesk(client, roster::members, jraft::views);
    }

    @Bean
    RealServers realServers(MemberRoster roster) {
        return roster.real();
    }

    private static SortedMap<String, LegacyNeighbour> neighbours(MemberRoster roster) {
        SortedMap<String, LegacyNeighbour> others = new TreeMap<>();
        for (MemberInfo member : roster.members()) {
            if (!member.self() && roster.planned().contains(member.address())) {
                others.put(member.address(), member.legacy());
            }
        }
        return others;
    }

    @Bean
    Stacks stacks(LegacyStack legacy, JRaftServer jraft, StackMeter meter) {
        return new Stacks(
                Map.of(
                        Stack.LEGACY, meter.over(legacy),
                        Stack.JRAFT, meter.over(jraft.stack())));
    }

    @Bean
    LegacyArchiver legacyArchiver(TransitionWatch watch, LegacyStack legacy) {
        return new LegacyArchiver(watch, legacy::archive);
    }

    /** Nothing that waits for an answer of the transition starts before what gives it. */
    @Bean
    MemberLifecycle memberLifecycle(Raft raft, Work work, MemberReporter reporter) {
        return new MemberLifecycle(
                List.of(
                        work.client()::start,
                        work.seals()::start,
                        work.reads()::start,
                        work.writes()::start,
                        work.mirror()::start,
                        raft::startLegacy,
                        raft::startJRaft,
                        raft::startKeeper,
                        work.reads()::load,
                        work.loop()::start,
                        work.archiver()::start,
                        raft::found,
                        work.list()::start,
                        raft::keepVoters,
                        work.checks(),
                        work.quarantine()::start,
                        () -> work.renewal().start(raft.timer()),
                        () -> raft.delayPort(reporter)));
    }

    @Bean
    Renewal renewal(ServerSettings settings, JRaftServer jraft, Ending ending) {
        return new Renewal(
                settings.home(),
                () -> jraft.stack().broken().or(jraft.transition()::broken),
                ending);
    }

    @Bean
    Raft raft(
            ServerSettings settings,
            LegacyStack legacy,
            JRaftServer jraft,
            TransitionKeeper keeper,
            MemberRoster roster,
            Strangers strangers,
            Readiness readiness,
            RulesKeeper rules,
            Founding founding,
            ScheduledExecutorService timer) {
        return new Raft(
                settings, legacy, jraft, keeper, roster, strangers, readiness, rules, founding,
                timer);
    }

    @Bean
    Work work(
            HttpMemberClient client,
            SealService seals,
            ReadView reads,
            WriteService writes,
            Mirror mirror,
            JudgementLoop loop,
            LegacyArchiver archiver,
            MemberBeans.ListWatch list,
            HealthBeans.Begin checks,
            QuarantineWatch quarantine,
            Renewal renewal) {
        return new Work(
                client,
                seals,
                reads,
                writes,
                mirror,
                loop,
                archiver,
                list,
                checks,
                quarantine,
                renewal);
    }

    /** What holds files and ports, and can fail to open them. */
    record Raft(
            ServerSettings settings,
            LegacyStack legacy,
            JRaftServer jraft,
            TransitionKeeper keeper,
            MemberRoster roster,
            Strangers strangers,
            Readiness readiness,
            RulesKeeper rules,
            Founding founding,
            ScheduledExecutorService timer) {

        /** How often a member looks whether it can still do what a leader must. */
        private static final long LOOK_SECONDS = 1;

        /** How often a new member looks whether it has heard enough to begin. */
        private static final long FOUND_MS = 200;

        /** Who joins a cluster that has decided must not take itself for one that never did. */
        private void startKeeper() {
            roster.onDecided(keeper::othersHaveDecided);
            roster.onUndecided(keeper::nobodyHasDecided);
            keeper.onNotSaved(this::letOthersLead);
            timer.scheduleWithFixedDelay(
                    Steady.work("look-at-offices", this::lookAtOffices),
                    LOOK_SECONDS,
                    LOOK_SECONDS,
                    TimeUnit.SECONDS);
            keeper.start();
        }

        private void lookAtOffices() {
            rules.look();
            readiness.broken().ifPresent(this::letOthersLead);
        }

        /** A leader that cannot learn or save the epoch would hold up the writes of all. */
        private void letOthersLead(String because) {
            legacy.giveUpLeadership(because);
            jraft.stack().giveUpLeadership(because);
            jraft.transition().giveUpLeadership(because);
        }

        private void found() {
            timer.scheduleWithFixedDelay(
                    Steady.work("founding", founding::look), 0, FOUND_MS, TimeUnit.MILLISECONDS);
        }

        private void delayPort(MemberReporter reporter) {
            HttpPortDelay.await(() -> progress(reporter), System::nanoTime, CatamaranServer.PAUSE);
        }

        private HttpPortDelay.Progress progress(MemberReporter reporter) {
            reporter.survey().join();
            rules.look();
            if (roster.real().switched().isEmpty() || !rules.hasLeft()) {
                return roster.addresses().stream().anyMatch(roster::isSilent)
                        ? HttpPortDelay.Progress.ASKING
                        : HttpPortDelay.Progress.NOTHING_TO_WAIT_FOR;
            }
            return legacy.status().ready() || legacy.awaitsSnapshotFrom().isPresent()
                    ? HttpPortDelay.Progress.NOTHING_TO_WAIT_FOR
                    : HttpPortDelay.Progress.JOINING;
        }

        private void keepVoters() {
            // whoever belongs to another cluster is let into no group
            jraft.keepVoters(
                    () -> roster.agreement().agreedPlan().filter(plan -> !strangers.areListed()),
                    roster::members);
        }

        private void startLegacy() {
            try {
                rules.look();
                legacy.start();
            } catch (IOException e) {
                throw failure(e, "data/naming");
            }
        }

        private void startJRaft() {
            try {
                jraft.start(keeper);
            } catch (IOException e) {
                throw failure(e, "data/protocol/raft");
            }
        }

        private StartFailure failure(IOException failure, String directory) {
            return new StartFailure(
                    new StartRefusal(
                            String.valueOf(failure.getMessage()),
                            settings.home().resolve(directory).toString(),
                            "free the port or repair what the message names; logs/catamaran.log"
                                    + " may say more"));
        }
    }

    /** What only runs. */
    record Work(
            HttpMemberClient client,
            SealService seals,
            ReadView reads,
            WriteService writes,
            Mirror mirror,
            JudgementLoop loop,
            LegacyArchiver archiver,
            MemberBeans.ListWatch list,
            HealthBeans.Begin checks,
            QuarantineWatch quarantine,
            Renewal renewal) {}
}

package dev.catamaran.server.sim;

import dev.catamaran.judgement.Doubts;
import dev.catamaran.judgement.JudgeSettings;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.report.GrpcReports;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.SelfFacts;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.transition.EvidenceSource;
import dev.catamaran.server.transition.FenceRunner;
import dev.catamaran.server.transition.JudgementLoop;
import dev.catamaran.server.transition.SealCollector;
import dev.catamaran.server.transition.SealService;
import dev.catamaran.server.transition.TransitionKeeper;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.Witnesses;
import dev.catamaran.server.write.ReadView;
import dev.catamaran.server.write.WriteService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A running member: the parts of a server as it puts them together, on simulated stacks. */
final class SimMember {

    static final Duration FENCE_LIMIT = Duration.ofSeconds(2);
    private static final Duration REPORTS = Duration.ofSeconds(1);
    private static final Duration HOLD = Duration.ofSeconds(2);

    private final SimProcess process;
    private final Planted planted;
    private final SimTransition group;
    private final Map<Stack, SimStack> stacks = new EnumMap<>(Stack.class);
    private final TransitionKeeper keeper;
    private final ReadView reads;
    private final WriteService writes;
    private final Mirror mirror;
    private final SealService seals;
    private final MemberRoster roster;
    private final MemberReporter reporter;
    private final JudgementLoop loop;
    private final ScheduledExecutorService timer;
    private final List<Runnable> onEnd = new ArrayList<>();

    SimMember(Cluster cluster, SimProcess process, Home home) {
        this.process = process;
        Network network = cluster.network();
        this.planted = cluster.planted();
        this.timer = process.thread("timer");
        this.group = new SimTransition(cluster.transition(), process);
        this.keeper =
                new TransitionKeeper(
                        group,
                        home.store(process, () -> cluster.kill(process.member())),
                        home.read(process),
                        process);
        for (Stack id : Stack.values()) {
            stacks.put(id, cluster.stackOf(id, process, keeper));
        }
        Map<Stack, RegistryStack> both = Map.copyOf(stacks);
        this.reads = new ReadView(planted.stacksOfReaders(both), keeper, timer);
        this.writes = new WriteService(both, keeper, timer, HOLD, process);
        this.mirror = new Mirror(planted.stacksOfMirror(both, keeper), cluster.mirror(), process);
        this.seals = new SealService(both, keeper, process);
        Membership members = Membership.ofPlanned(process.member(), network.names());
        this.roster = new MemberRoster(() -> members, this::facts, REPORTS, process::nanoTime);
        MemberCalls client = new MemberCalls(network, process);
        this.reporter = new MemberReporter(roster, client, GrpcReports.NONE, timer, REPORTS);
        this.loop =
                new JudgementLoop(
                        group,
                        new EvidenceSource(roster, mirror, keeper, () -> Doubts.NONE, process),
                        mirror,
                        new FenceRunner(
                                both,
                                new SealCollector(roster, client, seals, timer, process),
                                new Witnesses(witnesses(), client, seals, timer, process),
                                mirror,
                                process),
                        planted.judge(),
                        () ->
                                JudgeSettings.DEFAULTS.withTimes(
                                        REPORTS.toMillis(), FENCE_LIMIT.toMillis()),
                        process);
    }

    private MemberRoster witnesses() {
        Membership alone = Membership.ofPlanned(process.member(), List.of(process.member()));
        return planted.asksWitnesses()
                ? roster
                : new MemberRoster(() -> alone, this::facts, REPORTS, process::nanoTime);
    }

    private SelfFacts facts() {
        TransitionView view = keeper.view();
        return new SelfFacts(
                view.phaseKnown() ? Optional.of(view.upgrade().phase()) : Optional.empty(),
                view.upgrade().epoch(),
                view.decisionExists() || group.applied().revision() > 0,
                true,
                keeper.notSaved(),
                new TreeMap<>(),
                LegacyNeighbour.OWN,
                Belonging.UNTOLD,
                Optional.empty());
    }

    /** In the order in which a server starts them. */
    void start() {
        seals.start();
        reads.start();
        writes.start();
        mirror.start();
        roster.onDecided(keeper::othersHaveDecided);
        roster.onUndecided(keeper::nobodyHasDecided);
        keeper.onNotSaved(this::letOthersLead);
        timer.scheduleWithFixedDelay(
                () -> keeper.notSaved().ifPresent(this::letOthersLead), 1, 1, TimeUnit.SECONDS);
        keeper.start();
        reads.load();
        loop.start();
        reporter.start();
        if (planted == Planted.COPIES_ON_REPLAY) {
            stacks.values().forEach(this::copyWhatIsApplied);
        }
    }

    /** As real servers do: each change is written to the other stack when it is applied here. */
    private void copyWhatIsApplied(SimStack from) {
        SimStack to = stack(from.stack() == Stack.LEGACY ? Stack.JRAFT : Stack.LEGACY);
        from.onChange(
                service -> {
                    WriteOrigin origin =
                            new WriteOrigin(
                                    WriteOrigin.Kind.MIRROR, keeper.view().upgrade().epoch());
                    Reconcile.service(from.table().entry(service), to.table().entry(service))
                            .forEach(command -> to.submit(command, origin));
                });
    }

    private void letOthersLead(String because) {
        stacks.values().forEach(stack -> stack.giveUpLeadership(because));
        group.giveUpLeadership(because);
    }

    /** Ends it at once. */
    void kill() {
        process.kill();
        onEnd.forEach(Runnable::run);
        onEnd.clear();
    }

    /** Calls {@code listener} when the member has ended. */
    void onEnd(Runnable listener) {
        onEnd.add(listener);
    }

    SimProcess process() {
        return process;
    }

    SimStack stack(Stack id) {
        return stacks.get(id);
    }

    SimTransition group() {
        return group;
    }

    TransitionKeeper keeper() {
        return keeper;
    }

    ReadView reads() {
        return reads;
    }

    WriteService writes() {
        return writes;
    }

    Mirror mirror() {
        return mirror;
    }

    SealService seals() {
        return seals;
    }

    MemberRoster roster() {
        return roster;
    }

    JudgementLoop loop() {
        return loop;
    }
}

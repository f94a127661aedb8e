package dev.catamaran.tool.rehearse;

import com.alibaba.nacos.api.exception.NacosException;
import dev.catamaran.history.Call;
import dev.catamaran.history.Counts;
import dev.catamaran.history.Finding;
import dev.catamaran.history.History;
import dev.catamaran.history.HistoryChecker;
import dev.catamaran.history.Pause;
import dev.catamaran.history.Story;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.MemberApi;
import dev.catamaran.tool.members.LocalCluster;
import dev.catamaran.tool.members.MemberProcess;
import dev.catamaran.tool.rehearse.applications.ApplicationReport;
import dev.catamaran.tool.rehearse.plan.Step;
import dev.catamaran.tool.rehearse.report.FindingCounts;
import dev.catamaran.tool.rehearse.report.RehearsalReport;
import dev.catamaran.tool.rehearse.report.StepReport;
import dev.catamaran.tool.rehearse.report.Timeline;
import dev.catamaran.tool.rehearse.writers.Workload;
import dev.catamaran.tool.rehearse.writers.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Plays the steps of a plan on a fleet and says what came of it. Used once, by one thread. */
public final class Rehearsal {

    /** A server gives up on a write within 6 s; five times that, and a loss is a loss. */
    private static final long LATE_NS = 30_000_000_000L;

    private static final long BASE_LIMIT_MS = 60_000;

    /** Wrong records whose writes are told. */
    private static final int MOST_STORIES = 5;

    private final RehearsalSettings settings;
    private final LocalCluster fleet;
    private final Consumer<String> live;
    private final LongSupplier clock;
    private final Observations seen;
    private final Poller waiting;
    private final History history = new History();
    private final HistoryChecker checker = new HistoryChecker(LATE_NS);
    private final List<StepStatistics.Taken> taken = new ArrayList<>();
    private final BaselineCheck base;
    private final ApplicationSteps applications;

    /**
     * A rehearsal that has not begun.
     *
     * @param live takes one line per step as it ends
     */
    public Rehearsal(RehearsalSettings settings, LocalCluster fleet, Consumer<String> live) {
        this.settings = settings;
        this.fleet = fleet;
        this.live = live;
        long beganNs = System.nanoTime();
        this.clock = () -> System.nanoTime() - beganNs;
        this.seen = new Observations(clock);
        this.waiting = new Poller(clock);
        this.base = new BaselineCheck(settings.base());
        this.applications = new ApplicationSteps(fleet.addresses(), waiting, seen);
    }

    /** Plays all steps, or as many as can be taken. Members that run at the end go on running. */
    public RehearsalReport play(List<Step> steps) {
        try (MemberApi api = new MemberApi();
                MemberApi watchApi = new MemberApi();
                ClosedPort probed = ClosedPort.reserve();
                Workload load = load(probed.number());
                applications) {
            Cluster cluster = new Cluster(fleet, api, waiting, seen);
            Checkpoint checkpoint = new Checkpoint(cluster, waiting, seen, base, checker);
            ClusterActions moves =
                    new ClusterActions(cluster, waiting, seen, history, settings.dwellMs());
            String failure = "";
            try (StatusSampler watch =
                    new StatusSampler(new Cluster(fleet, watchApi, waiting, seen), seen)) {
                watch.start();
                for (int i = 0; i < steps.size() && failure.isEmpty(); i++) {
                    failure = take(steps.get(i), i + 1, steps.size(), load, checkpoint, moves);
                }
                load.stop();
            }
            return report(load, checkpoint, failure);
        }
    }

    private Workload load(int probedPort) {
        try {
            return Workload.connect(
                    new WorkloadSettings(
                            fleet.addresses(),
                            settings.writesPerSecond(),
                            settings.scratch(),
                            OptionalInt.of(probedPort)),
                    history,
                    clock,
                    address -> fleet.member(address).starts());
        } catch (NacosException e) {
            throw new IllegalStateException("the Nacos client cannot be set up", e);
        }
    }

    /** Takes one step; gives the reason if it failed, else an empty text. */
    private String take(
            Step step,
            int number,
            int of,
            Workload load,
            Checkpoint checkpoint,
            ClusterActions moves) {
        long startNs = clock.getAsLong();
        String note;
        boolean ok = true;
        try {
            note = act(step, load, checkpoint, moves);
        } catch (StepFailed e) {
            note = String.valueOf(e.getMessage());
            ok = false;
        }
        StepStatistics.Taken now =
                new StepStatistics.Taken(
                        step,
                        startNs,
                        clock.getAsLong(),
                        seen.lastPhase(),
                        seen.lastDigest(),
                        note,
                        ok);
        taken.add(now);
        tell(now, number, of, load.spans());
        return ok ? "" : step.title() + ": " + note;
    }

    private String act(Step step, Workload load, Checkpoint checkpoint, ClusterActions moves)
            throws StepFailed {
        if (step instanceof Step.StartMembers) {
            moves.startAll();
            checkpoint.awaitBase(BASE_LIMIT_MS);
            return base.records() + " records of the homes on every member";
        }
        if (step instanceof Step.StartLoad) {
            load.start();
            moves.awaitWrites();
            return settings.writesPerSecond() + " writes per second through all members";
        }
        if (step instanceof Step.StartApplications) {
            return applications.start();
        }
        if (step instanceof Step.JudgeApplications) {
            return applications.judge();
        }
        if (step instanceof Step.KillMember kill) {
            return moves.kill(kill.victim());
        }
        if (step instanceof Step.HurtMember hurt) {
            return moves.hurt(hurt);
        }
        if (step instanceof Step.Move move) {
            String story = moves.move(move);
            if (move.to() == Phase.FINALIZED) {
                applications.windDown();
            }
            return story;
        }
        if (step instanceof Step.Checkpoint point) {
            return judge(point, load, checkpoint);
        }
        throw new AssertionError("no way to take " + step);
    }

    private String judge(Step.Checkpoint point, Workload load, Checkpoint checkpoint)
            throws StepFailed {
        if (point.last()) {
            load.stop();
            return checkpoint.judge(load, history);
        }
        load.pause();
        try {
            return checkpoint.judge(load, history);
        } finally {
            load.resume();
        }
    }

    private void tell(StepStatistics.Taken now, int number, int of, List<Pause.Span> spans) {
        StepReport report =
                new StepStatistics(history.calls(), spans, seen).reports(List.of(now)).get(0);
        live.accept(
                "%7.1fs  %2d/%d  %-7s %-58s %5.1fs  %s"
                        .formatted(
                                report.startMs() / 1000.0,
                                number,
                                of,
                                report.ok() ? "ok" : "FAILED",
                                report.title(),
                                report.durationMs() / 1000.0,
                                "acked %d refused %d unknown %d; %s"
                                        .formatted(
                                                report.writes().acknowledged(),
                                                report.writes().refused(),
                                                report.writes().unknown(),
                                                report.note())));
    }

    private RehearsalReport report(Workload load, Checkpoint checkpoint, String failure) {
        List<Call> calls = history.calls();
        List<Finding> findings = new ArrayList<>(checkpoint.findings());
        findings.addAll(checker.judge(calls, List.of()));
        tellStories(findings, calls);
        StepStatistics ledger = new StepStatistics(calls, load.spans(), seen);
        List<StepReport> steps = ledger.reports(taken);
        FindingCounts tally = FindingCounts.of(findings, checkpoint.baseFindings());
        long endMs = seen.nowMs();
        ApplicationReport consumed = applications.report();
        boolean passed = failure.isEmpty() && tally.isClean() && consumed.isClean();
        return new RehearsalReport(
                passed ? RehearsalReport.Verdict.PASSED : RehearsalReport.Verdict.FAILED,
                because(tally, consumed, failure),
                endMs,
                base.records(),
                Counts.of(calls, 0, Long.MAX_VALUE),
                tally,
                ledger.longestPauseMs(),
                steps.stream()
                        .filter(StepReport::plannedSwitch)
                        .mapToLong(StepReport::longestWritePauseMs)
                        .max()
                        .orElse(0),
                load.readsAnswered(),
                load.readsFailed(),
                steps,
                fleet.members().stream().map(seen::member).toList(),
                findings,
                checkpoint.baseFindings(),
                consumed,
                new Timeline(
                        endMs, seen.bands(endMs), ledger.seconds(endMs), seen.lag(), seen.marks()));
    }

    private void tellStories(List<Finding> findings, List<Call> calls) {
        findings.stream()
                .filter(finding -> finding.kind().fatal())
                .map(Finding::record)
                .distinct()
                .limit(MOST_STORIES)
                .forEach(
                        record -> {
                            live.accept("what was written to " + record + ":");
                            Story.of(record, calls).forEach(live);
                        });
    }

    private static String because(FindingCounts tally, ApplicationReport consumed, String failure) {
        List<String> reasons = new ArrayList<>();
        if (!tally.isClean()) {
            reasons.add(
                    "lost %d, resurrected %d, duplicated %d, phantom %d"
                            .formatted(
                                    tally.lost(),
                                    tally.resurrected(),
                                    tally.duplicated(),
                                    tally.phantom()));
        }
        if (!consumed.isClean()) {
            reasons.add(
                    "ephemeral instances: missed %d, stale %d, first %s"
                            .formatted(
                                    consumed.missed(),
                                    consumed.stale(),
                                    consumed.findings().get(0).text()));
        }
        if (!failure.isEmpty()) {
            reasons.add(failure);
        }
        if (!reasons.isEmpty()) {
            return String.join("; and ", reasons);
        }
        return "every step was taken, every acknowledged write and every record of the homes is"
                + " there"
                + (consumed.instances() == 0 ? "" : ", and no consumer missed a live instance");
    }

    /** Addresses and process ids of the members that run. */
    public static List<String> running(LocalCluster fleet) {
        return fleet.members().stream()
                .filter(MemberProcess::isAlive)
                .map(member -> member.address() + " pid " + member.pid())
                .toList();
    }
}

package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.task.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Orders a phase until the members are there. Most refusals pass by themselves within seconds. */
record PhaseChange(Run run, Observer observer) {

    private static final long SOAK_ROUND_MS = 60_000;

    PhaseChange(Run run) {
        this(run, run.observer());
    }

    /** The task that moves the members on, and whose undo moves them back. */
    static Task forward(Step.Kind kind, Phase from, Phase to) {
        Task.Undo undo =
                new Task.Undo() {
                    @Override
                    public boolean isNeeded(Run run) {
                        return run.job().has(Mark.ORDERED);
                    }

                    @Override
                    public String run(Run run, Consumer<String> announce)
                            throws StepFailedException, InterruptedException {
                        announce.accept("the members go back to " + from);
                        new PhaseChange(run).moveTo(from, Phase.LEGACY);
                        return "the members are in " + from + " again.";
                    }
                };
        Task.Change change =
                run -> {
                    run.job().set(Mark.ORDERED);
                    new PhaseChange(run).moveTo(to, Phase.JRAFT, Phase.FINALIZED);
                };
        return Task.gated(kind, change).undoneBy(undo);
    }

    /**
     * A task of a rollback. It has no gate, since a cluster that fails one is the reason for it.
     */
    static Task back(Step.Kind kind, Phase to, String summary) {
        return Task.of(
                kind,
                run -> {
                    new PhaseChange(run).moveTo(to, Phase.LEGACY);
                    return summary;
                });
    }

    /** Passes the gate every minute, each time against the instances of the minute before. */
    void soak() throws IOException, StepFailedException, InterruptedException {
        long end = run.job().markTime(Mark.SOAKING_SINCE) + run.file().times().soak().toMillis();
        for (long left = end - observer.nowMs(); left > 0; left = end - observer.nowMs()) {
            observer.say((left + 999) / 1000 + " s of the soak are left");
            observer.pause(Duration.ofMillis(Math.min(left, SOAK_ROUND_MS)));
            if (left > SOAK_ROUND_MS) {
                run.pass();
                run.gate().renewBaseline();
            }
        }
        observer.awaitState(
                "the members to verify the 1.x files for a rollback",
                cluster -> {
                    List<String> problems = new ArrayList<>(cluster.wayBackProblems());
                    problems.addAll(cluster.membersNotIn(Set.of(Phase.JRAFT, Phase.FINALIZED)));
                    return problems;
                });
    }

    /** Asks the operator in every run, because the dry run of FINALIZED may show new losses. */
    boolean mayFinalize() throws StepFailedException, InterruptedException {
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now ->
                                now.anyMemberIn(Phase.FENCED)
                                        ? List.of("a switch is under way")
                                        : run.gate().unready(run.step(), now));
        return cluster.anyMemberIn(Phase.FINALIZED)
                || run.options().confirmsFinalize().test(awaitFinalizable());
    }

    /**
     * Moves the cluster.
     *
     * @param beyond the phases in which the step has nothing left to do either
     */
    void moveTo(Phase to, Phase... beyond) throws StepFailedException, InterruptedException {
        List<Phase> reached = new ArrayList<>(List.of(beyond));
        reached.add(to);
        observer.await(
                "every member to be in " + to,
                () -> {
                    ClusterState cluster = observer.state();
                    String member = anyMember(cluster);
                    List<String> behind = cluster.membersNotIn(Set.copyOf(reached));
                    boolean underWay =
                            cluster.anyMemberIn(Phase.FENCED)
                                    || reached.stream().anyMatch(cluster::anyMemberIn);
                    if (behind.isEmpty() || underWay) {
                        return behind;
                    }
                    OrderResult result = run.job().cluster().order(member, order(to));
                    return result.accepted() ? behind : refusal(result);
                });
    }

    /** Waits until nothing stands in the way of FINALIZED, and returns what it would drop. */
    private OrderResult awaitFinalizable() throws StepFailedException, InterruptedException {
        List<OrderResult> last = new ArrayList<>();
        observer.await(
                "the cluster to be fit for FINALIZED",
                () -> {
                    String member = anyMember(observer.state());
                    last.add(
                            0,
                            run.job().cluster().order(member, order(Phase.FINALIZED).asDryRun()));
                    List<String> problems = new ArrayList<>(observer.cluster().preflight(member));
                    if (!last.get(0).accepted()) {
                        problems.addAll(refusal(last.get(0)));
                    }
                    return problems;
                });
        return last.get(0);
    }

    /** Only FINALIZED is confirmed: a way back that is known to be broken needs a person. */
    private Order order(Phase to) {
        String reason =
                (run.job().progress().rollback() ? "rollback" : "upgrade")
                        + " job "
                        + run.job().store().id();
        return Order.phase(to, to == Phase.FINALIZED).from(run.options().operator(), reason);
    }

    private static List<String> refusal(OrderResult result) {
        return result.because().isEmpty() ? List.of("the order was refused") : result.reasons();
    }

    private static String anyMember(ClusterState cluster) throws IOException {
        return cluster.running(Software.CATAMARAN).stream()
                .filter(address -> cluster.node(address).member().isPresent())
                .findFirst()
                .orElseThrow(() -> new IOException("no member answers"));
    }
}

package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.RunningJob;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Orders a phase until the members are there. Most refusals pass by themselves within seconds. */
record PhaseChange(Observer observer, RunningJob job, String operator, String reason) {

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
                    OrderResult result = job.cluster().order(member, order(to));
                    return result.accepted() ? behind : refusal(result);
                });
    }

    /** Waits until nothing stands in the way of FINALIZED, and returns what it would drop. */
    OrderResult awaitFinalizable() throws StepFailedException, InterruptedException {
        List<OrderResult> last = new ArrayList<>();
        observer.await(
                "the cluster to be fit for FINALIZED",
                () -> {
                    String member = anyMember(observer.state());
                    last.add(0, job.cluster().order(member, order(Phase.FINALIZED).asDryRun()));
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
        return Order.phase(to, to == Phase.FINALIZED).from(operator, reason);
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

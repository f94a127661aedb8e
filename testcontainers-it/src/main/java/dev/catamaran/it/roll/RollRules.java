package dev.catamaran.it.roll;

import dev.catamaran.judgement.Phase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What the runbooks allow, asked of a whole plan. */
public final class RollRules {

    /** The ladder as it is ordered; a fence is none of the orders. */
    private static final List<Phase> LADDER =
            List.of(Phase.LEGACY, Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED);

    private enum Seat {
        FIRST,
        OURS,
        LAST
    }

    private final RollPlan plan;
    private final Seat[] seats = new Seat[RollPlan.MEMBERS];
    private final List<String> broken = new ArrayList<>();
    private Phase phase = Phase.LEGACY;

    private RollRules(RollPlan plan) {
        this.plan = plan;
        Arrays.fill(seats, Seat.FIRST);
    }

    /** The rules that a plan breaks, each with the step; empty if it is legal. */
    public static List<String> brokenBy(RollPlan plan) {
        RollRules rules = new RollRules(plan);
        rules.demand(
                plan.route().begins().contains(plan.from()), "begin with a version of the route");
        if (plan.route() != Route.UP_AND_BACK) {
            rules.demand(
                    Route.LATER.contains(plan.to()) && plan.to().compareTo(plan.from()) > 0,
                    "end with a later version that reads homes of ours");
        }
        for (RollStep step : plan.steps()) {
            rules.take(step);
        }
        Seat end = plan.route() == Route.UP_AND_BACK ? Seat.FIRST : Seat.LAST;
        rules.demand(rules.all(end), "leave no seat half way");
        return List.copyOf(rules.broken);
    }

    private void take(RollStep step) {
        int before = broken.size();
        if (step instanceof RollStep.Begin begin) {
            demand(plan.route().isFrom1x() && all(Seat.FIRST), "begin once, beside 1.x servers");
            seats[begin.member() - 1] = Seat.OURS;
        } else if (step instanceof RollStep.Ours ours) {
            takeOurs(ours);
        } else if (step instanceof RollStep.Real real) {
            takeReal(real);
        } else if (step instanceof RollStep.Move move) {
            takeMove(move.to());
        } else if (step instanceof RollStep.Suffer suffer) {
            // real servers lose what is written while one of them dies, among themselves too
            demand(seat(suffer.member()) == Seat.OURS, "harm only ours");
        } else if (step instanceof RollStep.TurnBack) {
            demand(all(Seat.OURS) && phase == Phase.LEGACY, "turn back from LEGACY, all at once");
            Arrays.fill(seats, Seat.FIRST);
        } else {
            throw new AssertionError("no rule for " + step);
        }
        for (int i = before; i < broken.size(); i++) {
            broken.set(i, step.line() + ": " + broken.get(i));
        }
    }

    private void takeOurs(RollStep.Ours step) {
        demand(seat(step.member()) == Seat.FIRST, "take the seat of a real server");
        if (plan.route().isFrom1x() && plan.route() != Route.UP_FROM_14) {
            demand(!all(Seat.FIRST), "keep 1.4 servers on the raft of 1.x by one of ours");
        }
        seats[step.member() - 1] = Seat.OURS;
        if (plan.route().isFrom1x()) {
            demand(step.keepsHome(), "take over the records of 1.x with the home");
        }
    }

    private void takeReal(RollStep.Real step) {
        demand(seat(step.member()) != Seat.LAST, "take each seat once");
        if (plan.route().isFrom1x()) {
            demand(phase == Phase.FINALIZED, "hand over from FINALIZED only");
        }
        seats[step.member() - 1] = Seat.LAST;
    }

    private void takeMove(Phase to) {
        demand(all(Seat.OURS) && plan.route().isFrom1x(), "move a cluster of ours only");
        demand(phase != Phase.FINALIZED, "stay once FINALIZED");
        demand(
                Math.abs(LADDER.indexOf(to) - LADDER.indexOf(phase)) == 1 && LADDER.contains(to),
                "move one phase at a time");
        phase = to;
    }

    private Seat seat(int member) {
        return seats[member - 1];
    }

    private boolean all(Seat kind) {
        return Arrays.stream(seats).allMatch(seat -> seat == kind);
    }

    private void demand(boolean isSo, String rule) {
        if (!isSo) {
            broken.add(rule);
        }
    }
}

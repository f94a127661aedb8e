package dev.catamaran.it.roll;

import dev.catamaran.judgement.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Draws plans. Each is legal by {@link RollRules}, which does not know how they are drawn. */
public final class RollPlanner {

    private static final List<String> CLIENTS_OF_1X = List.of("1.1.4", "1.4.7");
    private static final List<String> CLIENTS =
            List.of("1.1.4", "1.4.7", "2.0.4", "2.2.4", "2.5.2");

    private final Route route;
    private final Random random;
    private final List<RollStep> steps = new ArrayList<>();

    private RollPlanner(Route route, long seed) {
        this.route = route;
        this.random = new Random(seed);
    }

    /** The plan of this seed on this route; always the same. */
    public static RollPlan draw(Route route, long seed) {
        RollPlanner planner = new RollPlanner(route, seed);
        String from = planner.one(route.begins());
        String to =
                route == Route.UP_AND_BACK
                        ? from
                        : planner.one(
                                Route.LATER.stream().filter(v -> v.compareTo(from) > 0).toList());
        List<String> clients =
                planner.some(route.isFrom1x() ? CLIENTS_OF_1X : CLIENTS, route.isFrom1x() ? 1 : 2);
        switch (route) {
            case UP_FROM_1X, UP_FROM_14 -> planner.upFrom1x();
            case UP_AND_BACK -> planner.upAndBack(seed % 2 == 0);
            case THROUGH_2X -> planner.through2x();
        }
        return new RollPlan(seed, route, from, to, clients, planner.steps);
    }

    private void upFrom1x() {
        allBecomeOurs();
        move(Phase.MIRRORING, Phase.JRAFT);
        if (random.nextBoolean()) {
            detour();
        }
        move(Phase.FINALIZED);
        allBecomeReal();
    }

    private void upAndBack(boolean leavesRaft) {
        allBecomeOurs();
        move(Phase.MIRRORING, Phase.JRAFT);
        if (random.nextInt(3) == 0) {
            detour();
        }
        move(Phase.MIRRORING, Phase.LEGACY);
        steps.add(new RollStep.TurnBack(leavesRaft));
    }

    /** Down, perhaps to the ground, and up again. */
    private void detour() {
        move(Phase.MIRRORING);
        if (random.nextBoolean()) {
            move(Phase.LEGACY, Phase.MIRRORING);
        }
        move(Phase.JRAFT);
    }

    private void through2x() {
        List<Integer> seats = members();
        List<Integer> ours = seats.subList(0, 1 + random.nextInt(RollPlan.MEMBERS));
        for (int member : ours) {
            steps.add(new RollStep.Ours(member, random.nextBoolean()));
            perhapsHarm(ours.subList(0, ours.indexOf(member) + 1));
        }
        allBecomeReal();
    }

    private void allBecomeOurs() {
        List<Integer> seats = members();
        for (int member : seats) {
            steps.add(
                    steps.isEmpty() && route != Route.UP_FROM_14
                            ? new RollStep.Begin(member)
                            : new RollStep.Ours(member, true));
            perhapsHarm(seats.subList(0, seats.indexOf(member) + 1));
        }
    }

    private void allBecomeReal() {
        for (int member : members()) {
            steps.add(new RollStep.Real(member, random.nextBoolean()));
        }
    }

    private void move(Phase... phases) {
        for (Phase phase : phases) {
            steps.add(new RollStep.Move(phase));
            perhapsHarm(members());
        }
    }

    private void perhapsHarm(List<Integer> ours) {
        if (random.nextInt(4) == 0) {
            steps.add(new RollStep.Suffer(one(ours), one(List.of(RollStep.Harm.values()))));
        }
    }

    private List<Integer> members() {
        return some(IntStream.rangeClosed(1, RollPlan.MEMBERS).boxed().toList(), RollPlan.MEMBERS);
    }

    private <T> T one(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> List<T> some(List<T> choices, int count) {
        List<T> mixed = new ArrayList<>(choices);
        Collections.shuffle(mixed, random);
        return List.copyOf(mixed.subList(0, count));
    }
}

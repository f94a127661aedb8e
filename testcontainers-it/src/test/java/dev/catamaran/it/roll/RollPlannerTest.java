package dev.catamaran.it.roll;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RollPlannerTest {

    private static final int PLANS = 5_000;

    @Test
    void everyPlanIsLegalAndTheSameSeedGivesTheSame() {
        for (Route route : Route.values()) {
            Set<List<RollStep>> different = new HashSet<>();
            for (long seed = 0; seed < PLANS; seed++) {
                RollPlan plan = RollPlanner.draw(route, seed);

                assertThat(RollRules.brokenBy(plan)).as(plan.text()).isEmpty();
                assertThat(RollPlanner.draw(route, seed)).isEqualTo(plan);
                different.add(plan.steps());
            }
            assertThat(different).as("%s", route).hasSizeGreaterThan(100);
        }
    }

    @Test
    void aPlanIsReadByAPerson() {
        assertThat(RollPlanner.draw(Route.UP_FROM_1X, 1).text())
                .isEqualTo(
                        """
                        seed 1: from 2.0.4 as 1.4.2 to 2.2.3, clients 1.4.7
                         1  member 2 is one of ours from the beginning
                         2  member 2 is halted
                         3  member 3 becomes one of ours, on the home
                         4  member 1 becomes one of ours, on the home
                         5  all go to MIRRORING
                         6  all go to JRAFT
                         7  all go to MIRRORING
                         8  all go to JRAFT
                         9  member 3 is restarted
                        10  all go to FINALIZED
                        11  member 2 is halted
                        12  member 1 becomes a real server of the last version, on an empty home
                        13  member 3 becomes a real server of the last version, on an empty home
                        14  member 2 becomes a real server of the last version, on the home
                        """);
        assertThat(RollPlanner.draw(Route.UP_AND_BACK, 1).text())
                .isEqualTo(
                        """
                        seed 1: from 2.0.4 as 1.4.2 to 2.0.4 as 1.4.2, clients 1.4.7
                         1  member 3 is one of ours from the beginning
                         2  member 3 is restarted
                         3  member 1 becomes one of ours, on the home
                         4  member 2 becomes one of ours, on the home
                         5  all go to MIRRORING
                         6  member 1 is killed
                         7  all go to JRAFT
                         8  all go to MIRRORING
                         9  all go to LEGACY
                        10  all go to MIRRORING
                        11  all go to JRAFT
                        12  all go to MIRRORING
                        13  member 2 is killed
                        14  all go to LEGACY
                        15  member 1 is halted
                        16  all stop, and the first servers take over on the homes
                        """);
        assertThat(RollPlanner.draw(Route.THROUGH_2X, 1).text())
                .isEqualTo(
                        """
                        seed 1: from 2.0.4 to 2.2.3, clients 2.2.4, 1.1.4
                         1  member 1 becomes one of ours, on the home
                         2  member 1 is halted
                         3  member 2 becomes one of ours, on an empty home
                         4  member 1 becomes a real server of the last version, on the home
                         5  member 3 becomes a real server of the last version, on the home
                         6  member 2 becomes a real server of the last version, on an empty home
                        """);
    }

    @Test
    void aRollOf14BeginsWithRealServersAlone() {
        assertThat(RollPlanner.draw(Route.UP_FROM_14, 49).text())
                .isEqualTo(
                        """
                        seed 49: from 2.0.4 as 1.4.2 to 2.3.2, clients 1.4.7
                         1  member 3 becomes one of ours, on the home
                         2  member 1 becomes one of ours, on the home
                         3  member 2 becomes one of ours, on the home
                         4  all go to MIRRORING
                         5  all go to JRAFT
                         6  all go to FINALIZED
                         7  member 2 is restarted
                         8  member 3 becomes a real server of the last version, on the home
                         9  member 2 becomes a real server of the last version, on the home
                        10  member 1 becomes a real server of the last version, on the home
                        """);
    }

    @Test
    void everyRuleIsAskedOfThePlan() {
        assertBroken(Route.THROUGH_2X, new RollStep.Ours(1, true), "leave no seat half way");
        assertBroken(Route.UP_FROM_1X, new RollStep.Ours(1, false), "by one of ours");
        assertBroken(Route.UP_FROM_1X, new RollStep.Real(1, true), "from FINALIZED only");
        assertBroken(Route.UP_FROM_1X, new RollStep.Move(Phase.MIRRORING), "a cluster of ours");
        assertBroken(Route.UP_FROM_1X, new RollStep.Move(Phase.JRAFT), "one phase at a time");
        assertBroken(Route.UP_AND_BACK, new RollStep.TurnBack(false), "from LEGACY");
        assertBroken(
                Route.THROUGH_2X, new RollStep.Suffer(1, RollStep.Harm.KILLED), "harm only ours");
    }

    @Test
    void aStepThatIsLeftOutIsNoticed() {
        RollPlan plan = RollPlanner.draw(Route.UP_FROM_1X, 1);
        for (int i = 0; i < plan.steps().size(); i++) {
            if (!(plan.steps().get(i) instanceof RollStep.Suffer)) {
                List<RollStep> fewer = new ArrayList<>(plan.steps());
                fewer.remove(i);

                assertThat(RollRules.brokenBy(with(plan, fewer))).as("without %s", i).isNotEmpty();
            }
        }
    }

    private static void assertBroken(Route route, RollStep step, String rule) {
        RollPlan plan = with(RollPlanner.draw(route, 1), List.of(step));

        assertThat(RollRules.brokenBy(plan)).anySatisfy(line -> assertThat(line).contains(rule));
    }

    private static RollPlan with(RollPlan plan, List<RollStep> steps) {
        return new RollPlan(
                plan.seed(), plan.route(), plan.from(), plan.to(), plan.clients(), steps);
    }
}

package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One file takes simulated servers through three releases. */
class RouteTest {

    private static Simulation route(int servers, boolean offline, String... releases) {
        Simulation run = new Simulation(new SimulatedCluster(1, servers), "anna");
        run.cluster.swaps.begin(releases[0], Arrays.copyOfRange(releases, 1, releases.length));
        run.cluster.swaps.offline = offline;
        run.cluster.mayStopAll = offline;
        run.accepted = Set.of("untested-target", "clients-cut-off", "open-admin-api");
        return run;
    }

    private static Simulation threeHops(int servers, boolean offline) {
        return route(
                servers,
                offline,
                servers == 1 || offline ? "1.4.3" : "2.0.4",
                "2.5.5",
                "3.2.4",
                "3.3.2");
    }

    @ParameterizedTest
    @CsvSource({"3, false", "3, true", "1, false"})
    void theSameCommandGoesOnAfterAKillAnywhere(int servers, boolean offline) {
        int kills = 0;
        for (int change = 0; ; change += 47) {
            Simulation run = threeHops(servers, offline);
            if (!run.isKilledAt(change, run::upgradeToTheEnd)) {
                break;
            }
            kills++;
            assertEnds(run, run.upgradeToTheEnd(), Outcome.UPGRADED, "3.3.2", "change " + change);
        }
        assertThat(kills).isGreaterThan(5);
    }

    @Test
    void onePlanHasEveryJobWithItsPointOfNoReturn() {
        Simulation run = threeHops(3, false);
        run.until = Optional.of("preflight");
        run.upgrade();

        assertThat(run.output)
                .containsSubsequence(
                        "Plan: from Nacos 2.0.4 to Nacos 2.5.5, with the rolling strategy",
                        "Then: from Nacos 2.5.5 to Nacos 3.2.4, with the rolling strategy",
                        "  Rollback: to Nacos 2.5.5, possible until the step roll-3, which asks for"
                                + " your confirmation",
                        "Then: from Nacos 3.2.4 to Nacos 3.3.2, with the rolling strategy")
                .anyMatch(line -> line.matches("In all: 3 jobs, and about \\d+ min"));
    }

    @Test
    void aLaterJobThatWouldBeRefusedStopsTheFirst() {
        Simulation run = route(3, false, "2.0.4", "2.5.5", "3.3.2");

        Driver.Result result = run.upgrade();

        assertEnds(run, result, Outcome.REFUSED, "2.0.4", "at once");
        assertThat(result.message())
                .contains("cannot go straight from 2.5.5 to 3.3.2", "go through 3.2.4");
    }

    @Test
    void whatWasAcceptedForTheFirstJobIsNotAskedAgain() {
        Simulation run = route(3, false, "2.2.3", "2.5.5", "3.0.0");
        run.accepted = Set.of();
        assertThat(run.upgrade().message()).contains("untested-target");

        run.accepted = Set.of("untested-target");
        run.until = Optional.of("prove");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.PAUSED);

        run.accepted = Set.of();
        run.until = Optional.empty();
        assertEnds(run, run.upgradeToTheEnd(), Outcome.UPGRADED, "3.0.0", "at the end");
    }

    @Test
    void aSingleServerRollsBackTheJobThatBroughtItsRelease() {
        Simulation run = threeHops(1, false);
        run.upgrade();
        run.upgrade();

        Driver.Result result = run.rollback();

        assertEnds(run, result, Outcome.ROLLED_BACK, "2.5.5", "after two jobs");
        assertEnds(run, run.upgradeToTheEnd(), Outcome.UPGRADED, "3.3.2", "afterwards");
    }
}

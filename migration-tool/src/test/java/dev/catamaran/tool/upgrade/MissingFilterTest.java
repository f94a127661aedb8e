package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** No server of a cluster is restarted without a packet filter by accident. */
class MissingFilterTest {

    private final Simulation run = SwapTest.cluster(1, "2.2.3", "2.5.1");

    @Test
    void anUpgradeAndARestartAreRefused() {
        run.cluster.restarts.hasFilter = false;

        for (Result result : List.of(run.upgrade(), run.restart())) {
            assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
            assertThat(result.message()).contains("nft is missing", "--accept no-packet-filter");
        }
        assertThat(run.cluster.commands).isEmpty();
    }

    @Test
    void withConsentEachServerRefusesWritesBeforeItStops() {
        run.cluster.restarts.hasFilter = false;
        run.accepted = Set.of(TrafficControl.NO_FILTER);

        SwapTest.assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "with consent");
    }

    @Test
    void aFilterThatIsLostAfterTheCheckKeepsTheServerRunning() {
        run.until = Optional.of("prove");
        run.upgrade();
        run.until = Optional.empty();
        run.cluster.restarts.hasFilter = false;

        Result result = run.upgrade();

        assertThat(result.message()).contains("was not stopped", "nft is missing");
        SwapTest.assertEnds(run, result, Outcome.FAILED, "2.2.3", "the refusal");
    }
}

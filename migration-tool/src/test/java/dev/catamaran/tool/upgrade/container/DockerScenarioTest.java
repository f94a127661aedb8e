package dev.catamaran.tool.upgrade.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.driver.Driver;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class DockerScenarioTest extends ScenarioContract {

    private Consumer<FakeEngine> change = engine -> {};

    @Override
    protected String name() {
        return "docker";
    }

    @Override
    protected Setup create(ScenarioRun run) throws Exception {
        return new EngineSetup(run, change);
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return 1;
    }

    @Override
    protected boolean onlyReads(String call) {
        return call.matches("check:.*|.*: docker (container|ps|image) .*");
    }

    @Test
    void aServerThatFailsItsProbeIsNotUpgraded() throws Exception {
        change = engine -> engine.unhealthyImage = "nacos:2.5.2";

        Driver.Result result = upgradeSingleServer();

        assertThat(result.outcome()).isEqualTo(Driver.Outcome.FAILED);
        assertThat(result.message()).contains("to pass its probes");
    }

    @Test
    void refusesTheDataOfAnEarlierAttempt() throws Exception {
        change = engine -> engine.containers.get("nacos0").data.setAside("2.5.2");

        Driver.Result result = upgradeSingleServer();

        assertThat(result.outcome()).isEqualTo(Driver.Outcome.REFUSED);
        assertThat(result.message()).contains("earlier-attempt");
    }

    @Test
    void aRollbackRemovesTheTrialOfAKilledDriver() throws Exception {
        survivesKillAfter(
                "prove-nacos2 nacos0: docker start #1",
                Strategy.STAGED,
                Scenario.Direction.FORWARD,
                true);
    }
}

package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.file.Way;
import org.junit.jupiter.api.Test;

class DockerScenarioTest extends ScenarioContract {

    @Override
    protected String name() {
        return "docker";
    }

    @Override
    protected Setup create(ScenarioRun run) throws Exception {
        return new EngineSetup(run);
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return 3;
    }

    @Override
    protected boolean onlyReads(String call) {
        return call.matches("check:.*|.*: docker (container|ps|image) .*");
    }

    @Test
    void aRollbackRemovesTheTrialOfAKilledDriver() throws Exception {
        survivesKillAfter(
                "prove-nacos2 nacos0: docker start #1",
                Way.STAGED,
                Scenario.Direction.FORWARD,
                true);
    }
}

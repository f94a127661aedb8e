package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.file.Way;
import org.junit.jupiter.api.Test;

class KubernetesScenarioTest extends ScenarioContract {

    @Override
    protected String name() {
        return "kubernetes";
    }

    @Override
    protected Setup create(ScenarioRun run) throws Exception {
        return new KubernetesSetup(run);
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return 3;
    }

    @Override
    protected boolean onlyReads(String call) {
        return call.matches("check: exec.*|.*: GET .*");
    }

    @Test
    void aRollbackRemovesTheTrialOfAKilledDriver() throws Exception {
        survivesKillAfter(
                "prove-nacos2 nacos-0.peers: PATCH pods/nacos-upgrade-trial #1",
                Way.STAGED,
                Scenario.Direction.FORWARD,
                true);
    }

    @Test
    void aResumedRestartResumesPeerFinder() throws Exception {
        survivesKillAfter(
                "start-same nacos-1.peers: GET pods/nacos-1 #1",
                Way.ROLLING,
                Scenario.Direction.RESTART,
                false);
    }
}

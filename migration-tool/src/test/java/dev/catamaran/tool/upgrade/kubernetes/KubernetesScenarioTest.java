package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;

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
        return 6;
    }
}

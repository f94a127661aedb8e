package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;

class ComposeScenarioTest extends ScenarioContract {

    @Override
    protected String name() {
        return "compose";
    }

    @Override
    protected Setup create(ScenarioRun run) throws Exception {
        return new EngineSetup(run, engine -> {});
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return 1;
    }

    @Override
    protected boolean onlyReads(String call) {
        return call.matches("check:.*|.*: docker (container|ps|image) .*");
    }
}

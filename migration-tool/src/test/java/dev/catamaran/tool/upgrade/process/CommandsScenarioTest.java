package dev.catamaran.tool.upgrade.process;

import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;

class CommandsScenarioTest extends ScenarioContract {

    @Override
    protected String name() {
        return "commands";
    }

    @Override
    protected Setup create(ScenarioRun run) throws Exception {
        return new CommandsSetup(run);
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return 2;
    }
}

package dev.catamaran.tool.upgrade.process;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import org.junit.jupiter.api.Test;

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

    @Test
    void aRollbackStopsTheServerThatAnUndoWasStarting() throws Exception {
        survivesKillAfter(
                "start-nacos1 127.0.0.1: ssh #1", Strategy.STAGED, Scenario.Direction.UNDO, true);
    }
}

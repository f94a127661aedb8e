package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Faults.Kind;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HostsInPlaceScenarioTest extends HostsScenarios {

    @Override
    protected String name() {
        return "hosts-in-place";
    }

    @Override
    protected String quickRows() {
        return "(single|staged)-rollback|rolling-undo";
    }

    @Test
    @Tag("full")
    void anUndoRepeatsTheFailedStopOfAServerThatHangs() throws Exception {
        survives(
                Kind.KILL_SCRIPT,
                "stop-catamaran 127.0.0.1: 127.0.0.1 stop-catamaran #1",
                1,
                Strategy.STAGED,
                Direction.UNDO,
                false);
    }
}

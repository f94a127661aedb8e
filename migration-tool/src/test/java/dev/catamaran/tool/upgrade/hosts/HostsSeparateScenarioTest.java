package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Faults.Kind;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import dev.catamaran.tool.upgrade.Scenario.Option;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

class HostsSeparateScenarioTest extends HostsScenarios {

    @Override
    protected String name() {
        return "hosts-separate";
    }

    @Override
    protected String quickRows() {
        return "rolling-rollback|offline-undo";
    }

    @Test
    void aRollbackRestoresTheEditsThatAKilledRunHadNotSetAgain() throws Exception {
        survivesKillAfter(
                "start-new 127.0.0.1: 127.0.0.1 start-new #1",
                Strategy.SINGLE,
                Direction.FORWARD,
                true);
    }

    @Test
    @DisabledIfSystemProperty(
            named = "scenario.seed",
            matches = ".*[13579]",
            disabledReason = "the host has no unit")
    void aRollbackEnablesTheUnitThatAKilledStopHasDisabled() throws Exception {
        survives(
                Kind.KILL_SCRIPT,
                "stop-old 127.0.0.1: 127.0.0.1 stop-old #1",
                2,
                Strategy.SINGLE,
                Direction.FORWARD,
                true);
    }

    @Test
    void aRollbackAfterAnUndoRestoresTheOfflineFlag() throws Exception {
        survivesKillAfter(
                "start-old 127.0.0.1: 127.0.0.1 start-old #1",
                Strategy.SINGLE,
                Direction.UNDO,
                true);
    }

    @Test
    @Tag("full")
    void aRollbackAfterAnOfflineUndoKeepsTheOldServersData() throws Exception {
        survives(
                Kind.KILL_AFTER,
                "start-old 127.0.0.2: 127.0.0.2 start-old #1",
                0,
                Strategy.OFFLINE,
                Direction.UNDO,
                true,
                Option.DERBY);
    }
}

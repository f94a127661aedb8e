package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.naming.LocalSwitches;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.transition.ManualWatch;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterSwitchesTest {

    private static final SwitchRecord OTHERS =
            SwitchRecord.DEFAULTS.with(SwitchField.HEALTH_CHECK_ENABLED, "false");

    private final MemoryStack legacy = new MemoryStack(Stack.LEGACY);
    private final MemoryStack jraft = new MemoryStack(Stack.JRAFT);

    @Test
    void aChangeKeepsWhatOthersHaveSet() {
        jraft.put(new RegistryCommand.PutSwitches(OTHERS));

        assertThat(change(Phase.FINALIZED, "healthCheckTimes", "5").status())
                .isEqualTo(OpsAnswer.OK);
        assertThat(jraft.switches()).contains(OTHERS.with(SwitchField.CHECK_TIMES, "5"));
    }

    /** It writes all of them, and might undo what another member took a moment ago. */
    @Test
    void aMemberThatMayBeBehindWritesNone() {
        jraft.put(new RegistryCommand.PutSwitches(OTHERS));
        jraft.reachable(false);
        OpsAnswer answer = change(Phase.JRAFT, "healthCheckTimes", "5");

        assertThat(answer.status()).isEqualTo(OpsAnswer.NOT_NOW);
        assertThat(answer.json()).contains("try again");
        assertThat(jraft.switches()).contains(OTHERS);
    }

    /** A real leader of 1.x confirms nothing. */
    @Test
    void the1xStoreTakesThemByItsOwnCopy() {
        legacy.put(new RegistryCommand.PutSwitches(OTHERS));
        legacy.reachable(false);

        assertThat(change(Phase.LEGACY, "healthCheckTimes", "5").status()).isEqualTo(OpsAnswer.OK);
        assertThat(legacy.switches()).contains(OTHERS.with(SwitchField.CHECK_TIMES, "5"));
    }

    @Test
    void aValueThatFitsNotIsRefused() {
        assertThat(change(Phase.JRAFT, "check", "perhaps").status()).isEqualTo(OpsAnswer.ILLEGAL);
        assertThat(jraft.switches()).isEmpty();
    }

    private OpsAnswer change(Phase phase, String entry, String value) {
        Map<Stack, MemoryStack> stacks = Map.of(Stack.LEGACY, legacy, Stack.JRAFT, jraft);
        UpgradeState upgrade = new UpgradeState(phase, 3, Optional.empty(), false, "");
        WriteOrigin origin = new WriteOrigin(WriteOrigin.Kind.CLIENT, upgrade.epoch());
        return new ClusterSwitches(
                        Map.copyOf(stacks),
                        new ManualWatch(upgrade),
                        new LocalSwitches(),
                        command ->
                                stacks.get(upgrade.primary().orElseThrow()).submit(command, origin))
                .change(entry, value)
                .join();
    }
}

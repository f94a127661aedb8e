package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static dev.catamaran.tool.upgrade.settings.TemporarySetting.CLIENT_EXPIRY;
import static dev.catamaran.tool.upgrade.settings.TemporarySetting.FAILURE_THRESHOLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Temporary settings, lost edits and changed secrets, on simulated servers. */
class TemporarySettingsTest {

    private final Simulation run = SwapTest.cluster(1, "2.2.3", "2.5.1");
    private final SimulatedCluster cluster = run.cluster;

    private void once(String event, Runnable action) {
        cluster.hook =
                what -> {
                    if (what.startsWith(event)) {
                        cluster.hook = later -> {};
                        action.run();
                    }
                };
    }

    private void nacosSchedulesADeletionDuringTheBackup() {
        once(
                "after backup-database",
                () -> {
                    cluster.restarts.editsExpireAtMs.put(cluster.leader.address, cluster.nowMs());
                    cluster.advance(15_000);
                });
    }

    private void assertRestored(Result result, Outcome outcome, String release) {
        assertEnds(run, result, outcome, release, "the run");
        assertThat(cluster.settings.inForce).isEmpty();
        assertThat(result.progress().holds()).isEmpty();
    }

    @Test
    void thePeersHaveTheSettingsUntilTheNextServerAnswers() {
        once(
                "after start-new",
                () ->
                        assertThat(cluster.machines)
                                .filteredOn(
                                        one ->
                                                cluster.settings.has(one.address, FAILURE_THRESHOLD)
                                                        && cluster.settings.has(
                                                                one.address, CLIENT_EXPIRY))
                                .hasSize(2));
        assertRestored(run.upgrade(), Outcome.UPGRADED, "2.5.1");

        assertThat(cluster.settings.withoutWarmup).hasSize(3);
    }

    @Test
    void aDeletionThatWasPutOffIsCancelledBeforeAPause() {
        nacosSchedulesADeletionDuringTheBackup();
        run.until = Optional.of("prove");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.PAUSED);
        assertThat(cluster.settings.inForce).isEmpty();
        assertThat(cluster.commands).anyMatch(command -> command.startsWith("backup-database"));
        run.assertClientsAreServed("paused");
    }

    @Test
    void aRollbackRestoresThem() {
        run.until = Optional.of("roll-1");
        run.upgrade();
        run.until = Optional.empty();
        assertRestored(run.rollback(), Outcome.ROLLED_BACK, "2.2.3");
    }

    @Test
    void anUndoRestoresThem() {
        run.undoesHarm = true;
        cluster.swaps.hangingRelease = "2.5.1";
        assertRestored(run.upgrade(), Outcome.UNDONE, "2.2.3");
    }

    @ParameterizedTest
    @EnumSource
    void theNextRunRestoresWhatAKilledOneHasSet(TemporarySetting setting) {
        once(
                "set " + setting,
                () -> {
                    throw new Simulation.Killed("set");
                });
        assertThatThrownBy(run::upgrade).isInstanceOf(Simulation.Killed.class);
        cluster.endWatcher();
        run.until = Optional.of("preflight");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.PAUSED);
        assertThat(cluster.settings.inForce).isEmpty();
    }

    @Test
    void withoutThemALossIsNamedBeforeAnyStopAndRestoredOnRequest() {
        cluster.settings.result = SettingsControl.Result.NOT_WRITABLE;
        nacosSchedulesADeletionDuringTheBackup();
        assertThat(run.upgrade().message()).contains("was offline", "--restore-edits");
        assertThat(String.join("\n", run.output))
                .contains(
                        "so Nacos may delete the weights",
                        "warning: " + SimulatedRestarts.EDITED + " was offline");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(cluster.commands).noneMatch(command -> command.startsWith("stop-"));
        run.restoreEdits = true;
        assertRestored(run.upgrade(), Outcome.UPGRADED, "2.5.1");
    }

    @Test
    void theCheckSaysWhichSettingsCannotBeChanged() {
        cluster.settings.result = SettingsControl.Result.NOT_WRITABLE;
        run.until = Optional.of("preflight");
        run.upgrade();
        assertThat(String.join("\n", run.output))
                .containsSubsequence(
                        "What applications will notice:",
                        "The driver cannot rely on nacos.core.member.fail-access-cnt=0",
                        "Plan: ");
    }

    @Test
    void acceptedInstancesStayAcceptedWhenTheStepStopsForLostEdits() {
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-new")) {
                        cluster.hook = later -> {};
                        cluster.ephemeral.removeAll(List.of("app-1", "app-2", "app-3"));
                        cluster.restarts.offline = false;
                    }
                };
        assertThat(run.upgrade().message()).contains("--accept-missing");
        run.acceptMissing = true;
        assertThat(run.upgrade().message()).contains("--restore-edits");
        run.acceptMissing = false;
        run.restoreEdits = true;
        assertRestored(run.upgrade(), Outcome.UPGRADED, "2.5.1");
    }

    @Test
    void aChangeThatNoStopHasNamedIsNotOverwrittenAndIsAcceptedOnce() {
        run.until = Optional.of("roll-1");
        run.upgrade();
        cluster.restarts.offline = false;
        run.until = Optional.of("roll-2");
        run.restoreEdits = true;
        assertThat(run.upgrade().message()).contains("was offline");
        run.restoreEdits = false;
        run.accepted = Set.of("edits-changed");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.PAUSED);
        run.accepted = Set.of();
        run.until = Optional.empty();
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(cluster.restarts.offline).isFalse();
    }

    @Test
    void aRestartStopsAtTheFirstServerThatRefusesTheTokens() {
        cluster.swaps.releaseWithAnotherKey = "2.2.3";
        assertThat(run.restart().message()).contains("refuses the tokens", "--accept token-secret");
        assertThat(cluster.commands).filteredOn(command -> command.startsWith("stop-")).hasSize(1);
        run.accepted = Set.of("token-secret");
        assertRestored(run.restart(), Outcome.RESTARTED, "2.2.3");
    }
}

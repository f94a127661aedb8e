package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.report.UpgradeReport;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a rollback or undo does with configs that were imported at Nacos 3.x. */
class RollbackContentTest {
    private static final ConfigKey CHANGED = new ConfigKey("", "G", "shop.txt");
    private static final ConfigKey ADDED = new ConfigKey("", "G", "stock.txt");
    private static final Map<ConfigKey, String> IMPORT =
            Map.of(CHANGED, "imported", ADDED, "imported");

    private static Simulation singleWithImport() {
        Simulation run = SwapTest.single(1);
        run.cluster.swaps.begin("2.2.3", "3.0.3");
        run.cluster.content.publish(SimulatedContent.config(CHANGED), "earlier");
        run.upgrade();
        run.cluster.content.imported.putAll(IMPORT);
        return run;
    }

    private static void assertKept(Simulation run) {
        assertThat(run.cluster.content.items)
                .containsEntry(SimulatedContent.config(CHANGED), "imported")
                .containsEntry(SimulatedContent.config(ADDED), "imported");
    }

    @Test
    void theOldServerHasAnImportFromItsStart() {
        Simulation run = singleWithImport();
        run.cluster.hook =
                what -> {
                    if (what.startsWith("after start-old")) {
                        assertKept(run);
                    }
                };
        assertThat(UpgradeReport.headline(run.rollback())).startsWith("Rolled back: ");
        assertKept(run);
    }

    @Test
    void theRollbackOfAnEndedJobTakesTheListOfBetasFromTheDatabase() {
        Simulation run = singleWithImport();
        run.cluster.content.asksForEveryBeta = false;

        assertThat(UpgradeReport.headline(run.rollback())).startsWith("Rolled back: ");
        assertThat(run.cluster.content.asksForEveryBeta).isFalse();
    }

    @Test
    void aServerThatIsDownKeepsItsConfigsButIsNotReportedAsCompared() {
        Simulation run = singleWithImport();
        run.cluster.machines.get(0).process = Software.NONE;
        run.cluster.swaps.targetOfSilentServer = Optional.of("3.0.3");
        assertThat(run.rollback().progress().differences())
                .singleElement()
                .asString()
                .contains("not compared");
        assertThat(run.cluster.commands).anyMatch(command -> command.startsWith("return-derby"));
        assertKept(run);
    }

    @Test
    void anImportIsKeptOrNamedAfterAKillAtAnyChange() {
        for (boolean repairs : new boolean[] {true, false}) {
            for (int change = 0; ; change++) {
                Simulation run = singleWithImport();
                run.cluster.content.ignoresRepairs = !repairs;
                if (!run.isKilledAt(change, run::rollback)) {
                    assertThat(change).isGreaterThan(10);
                    break;
                }
                Result result = run.rollback();
                assertThat(UpgradeReport.headline(result))
                        .startsWith(repairs ? "Rolled back: " : "Rolled back with differences");
                if (repairs) {
                    assertKept(run);
                } else {
                    assertThat(result.progress().differences().toString())
                            .contains("shop.txt has another MD5", "stock.txt is missing");
                }
            }
        }
    }

    @Test
    void aClusterKeepsAnImportOfTheLastSecondInARollbackAndAnUndo() {
        for (boolean undo : new boolean[] {true, false}) {
            Simulation run = SwapTest.cluster(1, "2.5.1", "3.0.3");
            run.undoesHarm = true;
            run.until = Optional.of("roll-1");
            run.cluster.swaps.releaseWithAnotherKey = undo ? "3.0.3" : "";
            run.cluster.hook =
                    what -> {
                        if (what.startsWith("after stop-new")) {
                            run.cluster.content.imported.putAll(IMPORT);
                        }
                    };
            Result result = run.upgrade();
            run.until = Optional.empty();
            result = undo ? result : run.rollback();
            assertThat(result.outcome()).isEqualTo(undo ? Outcome.UNDONE : Outcome.ROLLED_BACK);
            assertThat(result.progress().differences()).isEmpty();
            assertKept(run);
        }
    }
}

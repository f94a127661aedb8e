package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.file.Way;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class KubernetesScenarioTest extends ScenarioContract {

    private Consumer<FakeKubernetes> change = api -> {};

    @Override
    protected String name() {
        return "kubernetes";
    }

    @Override
    protected Setup create(ScenarioRun run) throws Exception {
        return new KubernetesSetup(run, change);
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return 2;
    }

    @Override
    protected boolean onlyReads(String call) {
        return call.matches("check: exec.*|.*: GET .*");
    }

    @Test
    void resetsTheChoicesThatAReturnByHandHasLeft() throws Exception {
        change =
                api ->
                        api.objects.put(
                                "configmaps/nacos-upgrade-servers",
                                Fixtures.yaml(
                                        "data: {nacos-0: catamaran, nacos-1: catamaran, nacos-2:"
                                                + " none}"));

        survivesKillAfter(
                "backup-running nacos-0.peers: GET services #1",
                Way.STAGED,
                Scenario.Direction.FORWARD,
                false);
    }

    @Test
    void aServerThatFailsItsProbeIsNotUpgraded() throws Exception {
        change = api -> api.targetFailsProbes = true;

        Driver.Result result = upgradeSingleServer();

        assertThat(result.outcome()).isEqualTo(Driver.Outcome.FAILED);
        assertThat(result.message()).contains("to pass its probes");
    }

    @Test
    void refusesTheDataOfAnEarlierAttempt() throws Exception {
        change = api -> api.pods.get("nacos-0").data.setAside("2.5.2");

        Driver.Result result = upgradeSingleServer();

        assertThat(result.outcome()).isEqualTo(Driver.Outcome.REFUSED);
        assertThat(result.message()).contains("earlier-attempt");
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

    @Test
    void aResumedRollbackGivesTheOtherPodsTheirTemplateBack() throws Exception {
        survivesKillAfter(
                "start-old nacos-1.peers: DELETE pods/nacos-1 #1",
                Way.ROLLING,
                Scenario.Direction.ROLLBACK,
                false);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.file.Way;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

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

    private void passesWith(Consumer<FakeKubernetes> cluster, Way way, Direction direction)
            throws Exception {
        change = cluster.andThen(FakeKubernetes::install);
        switch (way) {
            case STAGED -> passes(way, direction, "1.4.3", "2.5.2");
            case ROLLING ->
                    passes(
                            way,
                            direction,
                            direction == Direction.RESTART ? "3.1.1" : "2.5.2",
                            "3.1.1");
            case SINGLE -> passes(way, direction, "2.2.3", "2.5.2");
        }
    }

    @ParameterizedTest
    @CsvSource({"ROLLING,FORWARD", "ROLLING,RESTART", "SINGLE,ROLLBACK"})
    void knowsPodsWhoseImagesAPolicyRewrites(Way way, Direction direction) throws Exception {
        passesWith(api -> api.pinsImages = true, way, direction);
    }

    @ParameterizedTest
    @CsvSource({"STAGED,UNDO", "ROLLING,UNDO"})
    void needsNoRegistryAfterTheFirstStop(Way way, Direction direction) throws Exception {
        passesWith(
                api -> {
                    api.losesRegistry = true;
                    Workload.containers(api.objects.get("statefulsets/nacos").at("/spec/template"))
                            .forEach(one -> ((ObjectNode) one).put("imagePullPolicy", "Always"));
                },
                way,
                direction);
    }

    @ParameterizedTest
    @EnumSource(names = {"FORWARD", "RESTART"})
    void aReadinessGateOpensWithoutAPacketFilter(Direction direction) throws Exception {
        passesWith(
                api -> {
                    api.hasReadinessGate = true;
                    api.allowsEphemeralContainers = false;
                },
                Way.ROLLING,
                direction);
    }

    @Test
    void withoutAPacketFilterThePauseBeginsAfterThePreStopHook() throws Exception {
        passesWith(
                api -> {
                    api.preStopLooks = 20;
                    api.allowsEphemeralContainers = false;
                },
                Way.ROLLING,
                Direction.FORWARD);
    }

    @Test
    void aStagedUpgradeNeedsNoPacketFilter() throws Exception {
        passesWith(api -> api.allowsEphemeralContainers = false, Way.STAGED, Direction.FORWARD);
    }

    @Test
    void aNearlyFullNodeIsEnough() throws Exception {
        passesWith(api -> api.freeCpu = 0.01, Way.STAGED, Direction.FORWARD);
    }

    @Test
    void aFullNodeIsNamedInItsOwnWords() throws Exception {
        change = api -> api.freeCpu = 0;

        Driver.Result result = upgradeSingleServer();

        assertThat(result.outcome()).isEqualTo(Driver.Outcome.REFUSED);
        assertThat(result.message())
                .contains("no-room", "OutOfcpu the node is full")
                .doesNotContain("waited");
    }
}

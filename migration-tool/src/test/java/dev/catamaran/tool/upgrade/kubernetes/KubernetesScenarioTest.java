package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Faults;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import dev.catamaran.tool.upgrade.Scenario.Option;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.container.FakeContainer;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class KubernetesScenarioTest extends ScenarioContract {

    /** Null for the cluster as it is installed. */
    private Consumer<FakeKubernetes> change;

    private boolean handsOver;
    private KubernetesSetup setup;

    KubernetesScenarioTest() {
        // the simulated pods have no access log, which a roll to 3.2 asks for
        accepted = Set.of("clients-cut-off");
    }

    @Override
    protected String name() {
        return "kubernetes";
    }

    @Override
    protected Setup create(ScenarioRun run) throws Exception {
        setup = new KubernetesSetup(run, change == null ? api -> {} : change);
        // as in a file that init writes now; the tests of a changed cluster have an earlier one
        setup.handsOver = change == null || handsOver;
        return setup;
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return scenario.options().isEmpty() && scenario.direction() == Direction.ROLLBACK ? 1 : 0;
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
                Strategy.STAGED,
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
                Strategy.STAGED,
                Scenario.Direction.FORWARD,
                true);
    }

    @Test
    void aRollbackAfterAnUndoLeavesEveryPodInItsServices() throws Exception {
        survivesKillAfter(
                "after start-nacos1 nacos-0.peers: PATCH pods/nacos-2 #1",
                Strategy.STAGED,
                Scenario.Direction.UNDO,
                true);
    }

    @Test
    void aResumedRestartResumesPeerFinder() throws Exception {
        survivesKillAfter(
                "start-same nacos-1.peers: GET pods/nacos-1 #1",
                Strategy.ROLLING,
                Scenario.Direction.RESTART,
                false);
    }

    @Test
    void aResumedRollbackGivesTheOtherPodsTheirTemplateBack() throws Exception {
        survivesKillAfter(
                "stop-new nacos-1.peers: DELETE pods/nacos-1 #1",
                Strategy.ROLLING,
                Scenario.Direction.ROLLBACK,
                false);
    }

    @Test
    void aRollbackFollowsAnUndoWhosePodsStillWaitForTheirData() throws Exception {
        survives(
                Faults.Kind.DISK_FULL,
                "start-new nacos-0.peers: exec nacos-0 #1",
                1,
                Strategy.OFFLINE,
                Direction.FORWARD,
                true,
                Option.DERBY,
                Option.NO_CLAIMS,
                Option.ORDERED);
    }

    private void passesWith(Consumer<FakeKubernetes> cluster, Strategy way, Direction direction)
            throws Exception {
        change = cluster.andThen(FakeKubernetes::install);
        switch (way) {
            case STAGED, OFFLINE -> passes(way, direction, "1.4.3", "2.5.2");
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
    void knowsPodsWhoseImagesAPolicyRewrites(Strategy way, Direction direction) throws Exception {
        passesWith(api -> api.pinsImages = true, way, direction);
    }

    @ParameterizedTest
    @CsvSource({"STAGED,UNDO", "ROLLING,UNDO"})
    void needsNoRegistryAfterTheFirstStop(Strategy way, Direction direction) throws Exception {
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
        accepted = Set.of(TrafficControl.NO_FILTER);
        passesWith(
                api -> {
                    api.hasReadinessGate = true;
                    api.allowsEphemeralContainers = false;
                },
                Strategy.ROLLING,
                direction);
    }

    @Test
    void withoutAPacketFilterThePauseBeginsAfterThePreStopHook() throws Exception {
        accepted = Set.of(TrafficControl.NO_FILTER);
        passesWith(
                api -> {
                    api.preStopLooks = 20;
                    api.allowsEphemeralContainers = false;
                },
                Strategy.ROLLING,
                Direction.FORWARD);
    }

    @Test
    void aRollDoesNotDependOnWhenAStatefulSetEndsItsRollout() throws Exception {
        passesWith(api -> api.endsRolloutsOnDelete = true, Strategy.ROLLING, Direction.UNDO);
    }

    private ObjectNode workload() {
        return setup.api.objects.getOrDefault(
                "statefulsets/nacos", setup.api.objects.get("deployments/nacos"));
    }

    private OwnDefinition handover() throws Exception {
        return setup.control.definition().orElseThrow();
    }

    private List<String> pods() {
        return setup.api.pods.values().stream().map(pod -> new Pod(pod.json).uid()).toList();
    }

    /** Changes the template as the operator's tool does, which must replace no pod. */
    private OwnDefinition.Result checkAfter(Consumer<ObjectNode> edit) throws Exception {
        List<String> before = pods();
        JsonNode template = workload().at("/spec/template").deepCopy();
        edit.accept(Fixtures.server(workload()));
        setup.api.reconcile();
        OwnDefinition.Result result = handover().check(Set.of());
        assertThat(handover().blocksRestart()).isTrue();
        assertThat(pods()).isEqualTo(before);
        workload().withObject("/spec").set("template", template);
        setup.api.reconcile();
        return result;
    }

    private List<String> findingsAfter(Consumer<ObjectNode> edit) throws Exception {
        return checkAfter(edit).findings().stream().map(Finding::check).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"ROLLING", "SINGLE"})
    void theHandoverRefusesATemplateThatWouldNotWork(Strategy way) throws Exception {
        handsOver = true;
        passesWith(api -> {}, way, Direction.FORWARD);

        assertThat(handover().check(Set.of()).findings())
                .extracting(Finding::check)
                .containsExactly("not-applied");
        assertThat(findingsAfter(nacos -> nacos.put("image", "nacos:1.4.3")))
                .containsExactly("definition-image");
        assertThat(findingsAfter(nacos -> nacos.remove("volumeMounts")))
                .containsExactly("definition-data");
        assertThat(findingsAfter(nacos -> PodTemplates.setVariable(nacos, "MODE", "other")))
                .containsExactly("definition-settings");
        assertThat(
                        findingsAfter(
                                nacos ->
                                        nacos.set(
                                                "readinessProbe",
                                                Fixtures.yaml(
                                                        "httpGet: {path:"
                                                            + " /nacos/v1/console/health/readiness,"
                                                            + " port: http}"))))
                .containsExactly("definition-probe");
        assertThat(
                        findingsAfter(
                                nacos ->
                                        nacos.set(
                                                "startupProbe",
                                                Fixtures.yaml("{periodSeconds: 5}"))))
                .containsExactly("definition-probe");
        OwnDefinition.Result harmless =
                checkAfter(nacos -> PodTemplates.setVariable(nacos, "TEAM", "a"));
        assertThat(harmless.findings()).isEmpty();
        assertThat(harmless.needsRestart()).isTrue();
    }

    @Test
    void anOpenHandoverKeepsTheOldReleaseFromAnEvictedPod() throws Exception {
        passes(Strategy.STAGED, Direction.FORWARD, "1.4.3", "2.5.2");
        Fixtures.server(workload()).put("image", "nacos:1.4.3");

        setup.api.recreatePods();

        assertThat(setup.api.pods.values())
                .extracting(pod -> pod.server().orElseThrow().release())
                .containsOnly("2.5.2");
        assertThat(setup.control.summaryLines())
                .anyMatch(line -> line.startsWith("Handover:  still open"));
    }

    /**
     * A restarted server must join its peers before it reports itself, and so before its probes
     * pass.
     */
    @Test
    void theStartOfARestartDoesNotWaitForTheProbes() throws Exception {
        passes(Strategy.STAGED, Direction.FORWARD, "1.4.3", "2.5.2");
        setup.api.targetFailsProbes = true;

        setup.control.start(
                new Request(CommandName.START_SAME, "nacos-0.peers:8848", "2.5.2", "2.5.2"),
                ServerRole.SAME,
                "");

        assertThat(new Pod(setup.api.pods.get("nacos-0").json).passesProbes()).isFalse();
    }

    @Test
    void theHandoverRestoresTheStrategyAndGivesUpTheDriversFields() throws Exception {
        passes(Strategy.ROLLING, Direction.FORWARD, "2.2.3", "2.5.2");
        workload()
                .withArray("/metadata/managedFields")
                .add(Fixtures.yaml("manager: helm"))
                .add(Fixtures.yaml("manager: catamaran"));

        handover().complete();

        assertThat(workload().at("/spec/updateStrategy"))
                .isEqualTo(Fixtures.chart().at("/spec/updateStrategy"));
        assertThat(workload().findValuesAsString("manager")).containsExactly("helm");
        assertThat(handover().check(Set.of()))
                .isEqualTo(new OwnDefinition.Result(List.of(), List.of(), false));
        assertThat(setup.control.summaryLines())
                .singleElement()
                .asString()
                .contains("helm rollback");
    }

    @Test
    void anEarlierFileEndsWithTheOperatorsStrategy() throws Exception {
        passesWith(api -> {}, Strategy.ROLLING, Direction.FORWARD);

        assertThat(workload().at("/spec/updateStrategy"))
                .isEqualTo(Fixtures.chart().at("/spec/updateStrategy"));
        assertThat(workload().toString()).doesNotContain(RolloutHold.OPEN, "UPGRADE_NAMESPACE");
    }

    @Test
    void theFilesForGitHaveNeitherTheHoldNorASecret() throws Exception {
        change =
                api -> {
                    api.objects.put(
                            "configmaps/db",
                            Kind.CONFIG_MAP.named("db").set("data", Fixtures.yaml("host: mysql")));
                    Fixtures.server(api.objects.get("statefulsets/nacos"))
                            .withArrayProperty("envFrom")
                            .add(Fixtures.yaml("configMapRef: {name: db}"));
                    api.install();
                };
        handsOver = true;
        passes(Strategy.ROLLING, Direction.FORWARD, "2.2.3", "2.5.2");

        assertThat(setup.finalFiles.get("manifest.yaml"))
                .contains(
                        "host: mysql", "kind: Service", "type: RollingUpdate", RolloutHold.APPLIED)
                .doesNotContain("partition", RolloutHold.OPEN);
        assertThat(setup.finalFiles.get("git/from-2.2.3/kustomization.yaml"))
                .contains("image: nacos:2.5.2", "envFrom", "client-grpc", RolloutHold.APPLIED);
        assertThat(setup.finalFiles)
                .allSatisfy(
                        (name, text) ->
                                assertThat(
                                                name.startsWith("git/")
                                                        && (text.contains(FakeContainer.TOKEN)
                                                                || text.contains("host: mysql")))
                                        .isFalse());
    }

    @ParameterizedTest
    @CsvSource({"count, has no nftables", "counted, the kubelet's probes"})
    void goesOnWithoutAFilterThatDoesNotWork(String action, String reason) throws Exception {
        accepted = Set.of(TrafficControl.NO_FILTER);
        passesWith(
                api -> {
                    api.filterAnswersNone = Set.of(action);
                    Fixtures.server(api.objects.get("statefulsets/nacos"))
                            .without("startupProbe")
                            .withObject("/livenessProbe/tcpSocket")
                            .put("port", "http");
                },
                Strategy.ROLLING,
                Direction.FORWARD);

        TrafficControl traffic = setup.control.traffic();
        assertThat(traffic.describe())
                .anyMatch(note -> note.contains(reason) && note.contains("can be lost"));
        assertThat(traffic.canDelayWrites(setup.context.file().addresses().get(0))).isFalse();
    }

    @Test
    void aSingleServerCanBeRestartedForAHandover() throws Exception {
        change =
                api -> {
                    ObjectNode deployment = api.objects.get("deployments/nacos");
                    api.objects.put("persistentvolumeclaims/own", Json.object());
                    PodTemplates.mount(
                            deployment.withObject("/spec/template"),
                            Fixtures.server(deployment),
                            Workload.DATA,
                            "own",
                            PodTemplates.claimVolume("own"));
                    api.install();
                };
        passes(Strategy.SINGLE, Direction.RESTART, "2.5.2", "2.5.2");
    }

    @Test
    void aStagedUpgradeWithoutAPacketFilterNeedsConsent() throws Exception {
        Consumer<FakeKubernetes> noFilter = api -> api.allowsEphemeralContainers = false;
        assertThatThrownBy(() -> passesWith(noFilter, Strategy.STAGED, Direction.FORWARD))
                .hasMessageContainingAll(
                        "the upgrade cannot begin", "ephemeralcontainers", "enforce=privileged");

        accepted = Set.of(TrafficControl.NO_FILTER);
        passesWith(noFilter, Strategy.STAGED, Direction.FORWARD);
    }

    @Test
    void aNearlyFullNodeIsEnough() throws Exception {
        passesWith(api -> api.freeCpu = 0.01, Strategy.STAGED, Direction.FORWARD);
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

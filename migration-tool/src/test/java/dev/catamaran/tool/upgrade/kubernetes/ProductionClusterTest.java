package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.server;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.file.InvalidFileException;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.Replacement;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.QuotaRoom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The driver's pods on a cluster with a service mesh, full nodes and a registry that can fail. */
class ProductionClusterTest {

    private static final String FILE =
            """
            platform: kubernetes
            way: single
            nodes: [{address: "nacos-0.prod:8848"}]
            kubernetes: {namespace: prod, statefulset: nacos, container: server, dir: out, image: "catamaran:1", nacos2-image: "nacos:2.5.1", %s}
            """;

    private final ObjectNode set = Fixtures.chart();

    private PodTemplates templatesWith(String keys) throws Exception {
        Kubernetes target =
                UpgradeFileReader.parse("upgrade.yaml", FILE.formatted(keys))
                        .deployment(Kubernetes.class)
                        .orElseThrow();
        return new PodTemplates(new Workload(set, "server"), target, Fixtures.NODES);
    }

    @Test
    void helperPodsFollowTheServersIntoOrOutOfAMesh() throws Exception {
        set.withObject("/spec/template/metadata/labels")
                .put("sidecar.istio.io/inject", "false")
                .put("tier", "registry");
        set.withObject("/spec/template/metadata/annotations")
                .put("linkerd.io/inject", "enabled")
                .put("prometheus.io/scrape", "true");

        JsonNode pod =
                Json.pod(
                        "trial",
                        templatesWith(
                                        "pod-labels: {team: infra, app: other}, pod-annotations:"
                                                + " {a.example/b: c d}")
                                .helperPod("trial"));

        assertThat(pod.path("metadata"))
                .isEqualTo(
                        yaml(
                                """
                                name: trial
                                labels: {sidecar.istio.io/inject: "false", team: infra, app: trial, catamaran/upgrade: nacos}
                                annotations: {linkerd.io/inject: enabled, a.example/b: c d}
                                """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pod-labels: {a b: c}", "pod-labels: {a: c d}", "pod-annotations: [a]"})
    void labelsThatKubernetesWouldRefuseAreRefusedWithTheirLine(String keys) {
        assertThatThrownBy(() -> templatesWith(keys))
                .isInstanceOf(InvalidFileException.class)
                .hasMessageContaining("line 4");
    }

    @Test
    void helperPodsMustNotJoinAServiceOfTheServers() throws Exception {
        List<JsonNode> services = List.of(yaml("spec: {selector: {tier: registry}}"));

        assertThat(
                        new DriverJob(templatesWith("pod-labels: {tier: registry}"))
                                .isTakenForServer(services))
                .isTrue();
        assertThat(
                        new DriverJob(templatesWith("pod-labels: {tier: tools}"))
                                .isTakenForServer(services))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "requests: {cpu: 500m, memory: 2Gi}",
                "limits: {cpu: 1, memory: 1G}",
                "requests: {memory: 8Mi}"
            })
    void aTransitionalPodNeedsNoMoreRoomThanTheOperators(String resources) {
        server(set).set("resources", yaml(resources));

        JsonNode template =
                Fixtures.templates(set)
                        .interim(Fixtures.SETTINGS, new Replacement(3, false, true))
                        .template();

        for (String resource : List.of("cpu", "memory")) {
            assertThat(QuotaRoom.use(template, resource))
                    .isCloseTo(
                            QuotaRoom.use(set.at("/spec/template"), resource),
                            org.assertj.core.data.Offset.offset(1e-9));
        }
    }

    @Test
    void theInterimTemplatePrefersTheNodesThatHaveItsImages() {
        server(set).put("imagePullPolicy", "Always");

        JsonNode once = WorkloadEdits.interim(set.at("/spec/template"), "server", Set.of("worker"));

        assertThat(once.findValuesAsString("imagePullPolicy")).containsExactly("IfNotPresent");
        assertThat(once.at("/spec/affinity").toString()).contains("preferred", "worker");
        assertThat(WorkloadEdits.interim(once, "server", Set.of("worker"))).isEqualTo(once);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOperatorsSecretStaysTheSourceOfAPrivateVariable(boolean byEntry) {
        if (byEntry) {
            server(set)
                    .withArrayProperty("env")
                    .add(
                            yaml(
                                    "{name: NACOS_AUTH_TOKEN, valueFrom: {secretKeyRef: {name: own,"
                                            + " key: token}}}"));
        }
        Workload workload =
                new Workload(set, "server")
                        .withVariables(Map.of("NACOS_AUTH_TOKEN", Fixtures.TOKEN));

        PodTemplates.WithSecret next = nacos3(workload);

        JsonNode env = Json.container(next.template(), "server").path("env");
        assertThat(next.secret()).doesNotContainValue(Fixtures.TOKEN);
        assertThat(Json.named(env, "PRIVATE_NACOS_AUTH_TOKEN").toString())
                .contains(byEntry ? "secretKeyRef" : "$(NACOS_AUTH_TOKEN)");
        assertThat(
                        Json.named(env, "NACOS_AUTH_TOKEN")
                                .path("value")
                                .asString(next.secret().get("NACOS_AUTH_TOKEN")))
                .isEqualTo("unused");
    }

    @Test
    void aFormerAddressIsRefusedUntilItCanBeForwarded() {
        String rules =
                FormerAddresses.rules(
                        Map.of(
                                "127.0.0.2",
                                new FormerAddresses.Move("nacos-0", "127.0.0.9", 0),
                                "127.0.0.3",
                                new FormerAddresses.Move("nacos-1", "", 0)),
                        8848,
                        false);

        assertThat(rules.lines().filter(line -> line.contains("dnat")))
                .singleElement()
                .asString()
                .contains("daddr 127.0.0.2 ", "to 127.0.0.9");
        assertThat(rules.lines().filter(line -> line.contains("reject"))).hasSize(2);
        assertThat(rules).contains("{ 7848 timeout", "{ 8848 timeout", "{ 9849 timeout");
    }

    @Test
    void connectionsStayTrackedWhileNoAddressIsForwarded() {
        String rules =
                FormerAddresses.rules(
                        Map.of("127.0.0.3", new FormerAddresses.Move("nacos-1", "", 0)),
                        8848,
                        false);

        assertThat(rules).doesNotContain("dnat").contains(" ct state ");
    }

    @Test
    void aJobWhosePodWasLostIsKeptWhileItsClaimIsStillAttached() {
        Optional<Pod> pending = Optional.of(new Pod(yaml("status: {phase: Pending}")));
        Optional<Pod> onFailedNode =
                Optional.of(new Pod(yaml("metadata: {deletionTimestamp: now}")));

        assertThat(JobLauncher.mayHaveRun(yaml("status: {failed: 1}"), pending)).isTrue();
        assertThat(JobLauncher.mayHaveRun(yaml("status: {}"), onFailedNode)).isTrue();
        assertThat(JobLauncher.mayHaveRun(yaml("status: {active: 1}"), pending)).isFalse();
    }

    @Test
    void aSecretInTheTemplateItselfMovesToTheDriversSecret() {
        PodTemplates.setVariable(server(set), "NACOS_AUTH_TOKEN", Fixtures.TOKEN);
        Workload workload =
                new Workload(set, "server")
                        .withVariables(Map.of("NACOS_AUTH_TOKEN", Fixtures.TOKEN));

        PodTemplates.WithSecret next = nacos3(workload);

        assertThat(FinalFiles.changes(workload, next.template()).toString())
                .doesNotContain(Fixtures.TOKEN);
        assertThat(
                        Json.named(
                                Json.container(next.template(), "server").path("env"),
                                "NACOS_AUTH_TOKEN"))
                .isEmpty();
        assertThat(next.secret())
                .containsEntry("PRIVATE_NACOS_AUTH_TOKEN", Fixtures.TOKEN)
                .containsEntry("NACOS_AUTH_TOKEN", "unused");
    }

    private static PodTemplates.WithSecret nacos3(Workload workload) {
        ContainerSettings settings =
                new ContainerSettings(
                        Fixtures.SETTINGS.process(),
                        Fixtures.SETTINGS.report(),
                        Map.of(),
                        Map.of(
                                "NACOS_AUTH_TOKEN",
                                "unused",
                                "PRIVATE_NACOS_AUTH_TOKEN",
                                Fixtures.TOKEN),
                        Map.of(),
                        Map.of());
        return new PodTemplates(workload, Fixtures.TARGET, Fixtures.NODES)
                .release(settings, "nacos:3", "3.1.1");
    }
}

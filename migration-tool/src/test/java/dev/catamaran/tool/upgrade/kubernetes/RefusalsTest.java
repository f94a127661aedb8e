package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.NODES;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.server;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.upgrade.file.InvalidFileException;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class RefusalsTest {

    private static final String FILE =
            """
            platform: kubernetes
            kubernetes: {namespace: prod, statefulset: nacos, container: server, dir: out, image: "catamaran:1", nacos2-image: "nacos:2.5.1"}
            nodes: [{address: "nacos-0.peers:8848"}, {address: "nacos-1.peers:8848"}, {address: "nacos-2.peers:8848"}]
            companion: nacos-companion:8848
            """;

    private final ObjectNode set = Fixtures.chart();
    private final Map<Kind, JsonNode> objects = new EnumMap<>(Kind.class);

    private List<Finding> findings(String... accepted) throws Exception {
        ObjectReader reader =
                (kind, name) ->
                        name.isEmpty()
                                ? Optional.of(
                                        Json.of(
                                                Map.of(
                                                        "items",
                                                        Optional.ofNullable(objects.get(kind))
                                                                .stream()
                                                                .toList())))
                                : Optional.ofNullable(objects.get(kind));
        return WorkloadFindings.of(
                new Workload(set, "server"), Fixtures.TARGET, reader, false, Set.of(accepted));
    }

    @Test
    void nothingStandsInTheWayOfAStockChartBesideOtherWorkloads() throws Exception {
        objects.put(
                Kind.AUTOSCALER, yaml("spec: {scaleTargetRef: {kind: Deployment, name: nacos}}"));
        objects.put(Kind.NETWORK_POLICY, yaml("spec: {podSelector: {matchLabels: {app: shop}}}"));

        assertThat(findings()).isEmpty();
    }

    @Test
    void aPolicyOfTheDatabaseIsNamedWithAllThatMustPass() throws Exception {
        objects.put(
                Kind.NETWORK_POLICY,
                yaml(
                        "spec: {podSelector: {matchLabels: {app: mysql}}, ingress: [{from:"
                                + " [{podSelector: {matchLabels: {app: nacos}}}]}]}"));

        assertThat(findings())
                .singleElement()
                .extracting(Finding::remedy)
                .asString()
                .contains("7848", "9848", "9849", "8080", "DNS", "API server", "database");
    }

    @Test
    void aRolloutHasEndedOnceEveryPodIsOfTheNewRevision() throws Exception {
        set.withObject("/status").put("updateRevision", "b").put("updatedReplicas", 2);
        assertThat(findings()).extracting(Finding::check).containsExactly("rollout");

        set.withObject("/status").put("updatedReplicas", 3);
        assertThat(findings()).isEmpty();
    }

    @Test
    void everyObstacleIsNamedAtOnceAndOnlyTwoCanBeAccepted() throws Exception {
        set.withArray("/metadata/ownerReferences").add(yaml("{kind: Nacos, name: registry}"));
        set.withArray("/metadata/managedFields").add(yaml("manager: argocd-controller"));
        set.withObject("/status").put("updateRevision", "b");
        server(set)
                .put("image", "nacos")
                .withArrayProperty("env")
                .add(yaml("{name: EMBEDDED_STORAGE, value: embedded}"));
        server(set)
                .withArrayProperty("volumeMounts")
                .add(yaml("{name: all, mountPath: /home/nacos/bin}"));
        objects.put(
                Kind.AUTOSCALER, yaml("spec: {scaleTargetRef: {kind: StatefulSet, name: nacos}}"));
        objects.put(Kind.NETWORK_POLICY, yaml("spec: {podSelector: {}}"));
        String[] all = {
            "operator",
            "gitops",
            "autoscaler",
            "network-policy",
            "embedded-storage",
            "rollout",
            "unsupported"
        };

        assertThat(findings()).extracting(Finding::check).containsExactly(all);
        assertThat(findings(all))
                .extracting(Finding::check)
                .hasSize(all.length - 2)
                .doesNotContain("gitops", "network-policy");
    }

    @Test
    void theMemberListMustNameEachPod() {
        Workload workload = new Workload(set, KubernetesInit.nacosContainer(set));
        List<Finding> findings = new ArrayList<>();

        assertThat(workload.container()).isEqualTo("server");
        assertThat(
                        KubernetesInit.nodes(
                                workload, "#2021\r\n\r\n" + String.join("\r\n", NODES), findings))
                .isEqualTo(NODES);
        assertThat(findings).isEmpty();
        KubernetesInit.nodes(workload, "10.1.0.4:8848\n10.1.0.5:8848\n10.1.0.6:8848\n", findings);
        KubernetesInit.nodes(
                workload, String.join("\n", NODES) + "\nnacos-0.peers.prod.svc.:8848", findings);
        assertThat(findings)
                .extracting(Finding::check)
                .containsExactly("member-list", "member-list");
    }

    @Test
    void theFileTakesOnlyNamesThatAreSafeInCommands() throws Exception {
        assertThat(UpgradeFileReader.parse("file", FILE).deployment(Kubernetes.class))
                .contains(Fixtures.TARGET);
        Map.of(
                        "namespace: prod", "namespace: ../kube-system",
                        "image: \"catamaran:1\"", "image: --privileged",
                        "nacos-2.peers", "mysql-0.peers",
                        "nacos-1.peers", "nacos-1.others")
                .forEach(
                        (sound, wrong) ->
                                assertThatThrownBy(
                                                () ->
                                                        UpgradeFileReader.parse(
                                                                "file", FILE.replace(sound, wrong)))
                                        .isInstanceOf(InvalidFileException.class)
                                        .hasMessageContaining(wrong.replaceFirst(".*: ", "")));
    }

    @Test
    void theStatefulSetOfAStoppedOperatorIsTakenWithoutItsWrapperAndHook() throws Exception {
        ArrayNode command =
                server(set).putArray("command").add("sh").add("-c").add("./my-start.sh");
        assertThat(findings()).extracting(Finding::check).containsExactly("unsupported");
        command.set(
                2,
                """
                for element in a b
                do ping $element; done
                echo "init success" && exec bin/docker-startup.sh\
                """);
        server(set)
                .set(
                        "lifecycle",
                        yaml(
                                "preStop: {exec: {command: [sh, -c, rm -rf"
                                        + " /home/nacos/data/protocol/raft]}}"));
        server(set).withArrayProperty("env").insert(0, yaml("{name: OWN, value: kept}"));
        assertThat(findings()).isEmpty();

        PodTemplates templates = Fixtures.templates(set);
        PodTemplates.WithSecret next = templates.release(Fixtures.SETTINGS, "nacos:3.1.1", "3.1.1");
        assertThat(next.template().toString()).doesNotContain("ping", "rm -rf");
        JsonNode spec =
                yaml(OperatorWorkload.resourcePatch(templates.workload(), next, Set.of()))
                        .path("spec");
        assertThat(Json.text(spec, "/image")).isEqualTo("nacos:3.1.1");
        assertThat(spec.findValuesAsString("key")).hasSameElementsAs(next.secret().keySet());
        assertThat(spec.toString())
                .contains("kept")
                .doesNotContain(Fixtures.TOKEN, "NACOS_SERVERS");
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.NODES;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.SETTINGS;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.TOKEN;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.chart;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.plain;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.templates;
import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.yaml;
import static dev.catamaran.tool.upgrade.kubernetes.api.Json.container;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class PodTemplatesTest {

    private static List<String> values(JsonNode list, String key) {
        return list.valueStream().map(one -> one.path(key).asString()).toList();
    }

    private static PodTemplates.WithSecret transitional(ObjectNode set) {
        return templates(set)
                .transitional(
                        Map.of("nacos-0", SETTINGS), "nacos-companion:8848", Optional.empty());
    }

    @Test
    void membersReachTheCompanionOverHttpAndBothGrpcPorts() {
        JsonNode service = HelperPods.companionService("nacos-companion", plain(), 8848);

        assertThat(values(service.at("/spec/ports"), "port"))
                .containsExactly("8848", "9848", "9849");
        assertThat(values(service.at("/spec/ports"), "name")).doesNotHaveDuplicates();
    }

    @Test
    void bothServersOfATransitionalPodShareAVolumeForData() {
        JsonNode template = transitional(plain()).template();

        assertThat(values(template.at("/spec/containers"), "image"))
                .containsExactly("shipper:1", "nacos:1.4.2", "catamaran:1");
        assertThat(Json.named(template.at("/spec/volumes"), "nacos-data").has("emptyDir")).isTrue();
        for (String name : List.of("server", "catamaran")) {
            assertThat(
                            Json.named(container(template, name).path("volumeMounts"), "nacos-data")
                                    .path("mountPath")
                                    .asString())
                    .isEqualTo("/home/nacos/data");
        }
        assertThat(container(template, "catamaran").at("/resources/requests/memory").asString())
                .isEqualTo("2032Mi");
        assertThat(container(template, "server").at("/resources/requests/memory").asString())
                .isEqualTo("16Mi");
    }

    /** Each run of the driver is another process, and replaces the pods whose digest differs. */
    @Test
    void theDigestDoesNotDependOnTheOrderOfKeys() {
        ObjectNode reordered = plain();
        ObjectNode server = (ObjectNode) container(reordered.at("/spec/template"), "server");
        server.set("name", server.remove("name"));

        assertThat(reordered.toString()).isNotEqualTo(plain().toString());
        assertThat(PodTemplates.digest(transitional(reordered).template()))
                .isEqualTo(PodTemplates.digest(transitional(plain()).template()));
    }

    @Test
    void aTransitionalPodHasNoPeerFinderAndNoProbeThatRestartsIt() {
        JsonNode template = transitional(chart()).template();

        assertThat(values(template.at("/spec/initContainers"), "name"))
                .containsExactly("wait-for-database");
        assertThat(template.toString())
                .doesNotContain("peer-finder", "livenessProbe", "startupProbe", "nacos-data");
        assertThat(
                        Json.named(container(template, "catamaran").path("env"), "NACOS_SERVERS")
                                .path("value")
                                .asString())
                .isEqualTo(String.join(" ", NODES));
    }

    @Test
    void nacos2GetsWhatItLacksFromASecretAndKeepsTheOperatorsSources() {
        PodTemplates.WithSecret nacos2 = templates(plain()).nacos2(SETTINGS);

        assertThat(nacos2.secret())
                .containsOnlyKeys(
                        "NACOS_AUTH_TOKEN", "SPRING_DATASOURCE_PLATFORM", "JVM_XMS", "JAVA_OPT");
        assertThat(values(container(nacos2.template(), "server").path("env"), "name"))
                .as("a variable of the template would beat the Secret's")
                .containsExactly("PREFER_HOST_MODE", "MYSQL_SERVICE_PASSWORD", "NACOS_SERVERS");
        assertThat(nacos2.template().toString()).doesNotContain(TOKEN).contains("nacos:2.5.1");
    }

    @Test
    void aStartupProbeOfNacos2IsAsPatientWithoutItsDelay() {
        JsonNode server = container(templates(chart()).nacos2(SETTINGS).template(), "server");

        assertThat(server.path("startupProbe"))
                .isEqualTo(yaml("{periodSeconds: 5, failureThreshold: 39}"));
        assertThat(server.has("livenessProbe")).isTrue();
    }

    @Test
    void aHelperIsNoPodOfTheClusterAndSharesNoData() {
        PodTemplates templates = templates(chart());
        PodTemplates.WithSecret helper =
                templates.helper("nacos-companion", SETTINGS.companion(), SETTINGS);

        assertThat(helper.template().at("/metadata/labels/app").asString())
                .isEqualTo("nacos-companion");
        assertThat(helper.template().toString())
                .doesNotContain("store", "shipper", "a b c")
                .contains("registry");
        assertThat(helper.secret()).containsEntry("NACOS_SERVERS", "127.0.0.1:8848");
    }

    @Test
    void theDigestTellsTemplatesApartAndSurvivesSaving() throws Exception {
        String digest = PodTemplates.digest(transitional(plain()).template());

        assertThat(
                        PodTemplates.digest(
                                transitional((ObjectNode) Json.parse(plain().toString()))
                                        .template()))
                .isEqualTo(digest);
        assertThat(PodTemplates.digest(transitional(chart()).template())).isNotEqualTo(digest);
        assertThat(
                        PodTemplates.digest(
                                templates(plain())
                                        .transitional(
                                                Map.of("nacos-1", SETTINGS),
                                                "nacos-companion:8848",
                                                Optional.empty())
                                        .template()))
                .as("with another Secret")
                .isNotEqualTo(digest);
    }

    @Test
    void theMembersTokenIsOnlyInTheirSecret() {
        PodTemplates.WithSecret next =
                templates(plain())
                        .transitional(Map.of("nacos-0", SETTINGS), "any", Optional.of("the-token"));

        assertThat(next.secret()).containsEntry("catamaran-admin-token", "the-token");
        assertThat(next.template().toString()).doesNotContain("the-token");
    }

    @Test
    void servicesGetGrpcBesideHttp() {
        Workload workload = templates(plain()).workload();
        JsonNode clients =
                yaml(
                        "{metadata: {name: clients}, spec: {ports: [{port: 80, targetPort: http,"
                                + " nodePort: 30000}]}}");
        JsonNode peers =
                yaml(
                        "{metadata: {name: peers}, spec: {ports: [{name: a, port: 8848}, {name: b,"
                                + " port: 9848}]}}");

        assertThat(workload.servicePatch(clients, 8848))
                .containsExactly(
                        Workload.add("/spec/ports/0/name", "http"),
                        Workload.add(
                                "/spec/ports/-",
                                yaml(
                                        "{name: client-grpc, port: 1080, targetPort: 9848,"
                                                + " nodePort: 31000}")));
        assertThat(workload.servicePatch(peers, 8848))
                .containsExactly(
                        Workload.add("/spec/publishNotReadyAddresses", true),
                        Workload.add(
                                "/spec/ports/-",
                                yaml("{name: server-grpc, port: 9849, targetPort: 9849}")));
        assertThat(workload.servicePatch(yaml("{spec: {ports: [{port: 9100}]}}"), 8848)).isEmpty();
    }

    @Test
    void theDriverMayChangeOnlyObjectsThatItsRoleNames() {
        JsonNode role =
                new DriverJob(templates(plain()))
                        .rights(List.of("peers"), List.of(), true, List.of())
                        .get(1);

        assertThat(role.path("rules"))
                .filteredOn(rule -> rule.path("resourceNames").isEmpty())
                .isNotEmpty()
                .allMatch(rule -> rule.path("verbs").equals(Json.of(List.of("list"))));
        assertThat(role.path("rules"))
                .filteredOn(rule -> rule.path("resources").toString().contains("secrets"))
                .isNotEmpty()
                .noneMatch(rule -> rule.path("verbs").toString().matches(".*(get|list).*"));
    }

    @Test
    void kubernetesExpandsNothingInTheOperatorsArguments() {
        JsonNode job =
                new DriverJob(templates(plain()))
                        .job(List.of("upgrade", "--accept=$(TZ)"), "run", "UTC");

        assertThat(
                        job.at("/spec/template/spec/containers/0/command")
                                .valueStream()
                                .map(JsonNode::asString))
                .endsWith("upgrade", "--accept=$$(TZ)");
    }

    @Test
    void theFinalFilesKeepSecretsApartAndDropWhatKubernetesNoted() {
        JsonNode service = yaml("{metadata: {name: clients}, spec: {clusterIP: 10.96.0.9}}");
        JsonNode secret = Json.secret("nacos-nacos2", Map.of("NACOS_AUTH_TOKEN", TOKEN));

        Map<String, String> ofChart =
                FinalFiles.of(chart(), List.of(service), secret, "host:5000/nacos:2.5.1");

        assertThat(ofChart.get(FinalFiles.MANIFEST))
                .contains("kind: StatefulSet", "kind: Service", "namespace: prod")
                .doesNotContain(
                        "resourceVersion", "uid", "status", "10.96.0.9", "NACOS_AUTH_TOKEN");
        assertThat(yaml(ofChart.get(FinalFiles.SECRET)).path("data"))
                .isEqualTo(secret.path("data"));
        assertThat(ofChart.get(FinalFiles.SECRET)).contains("namespace: prod");
        assertThat(yaml(ofChart.get(FinalFiles.VALUES)).at("/nacos/image"))
                .isEqualTo(yaml("{repository: 'host:5000/nacos', tag: 2.5.1}"));
        assertThat(FinalFiles.of(plain(), List.of(), secret, "nacos:2.5.1"))
                .doesNotContainKey(FinalFiles.VALUES);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Fixtures.yaml;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.container.FakeContainer;
import dev.catamaran.tool.upgrade.container.RaftIdentity;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.QuotaRoom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Floating tags, variables from any source, mounts and quotas. */
class OrdinaryWorkloadsTest {
    private final ObjectNode set = Fixtures.plain();
    private final ObjectNode server = Fixtures.server(set);
    private final Workload workload = new Workload(set, "server");

    private static PodTemplates templates(Workload workload) {
        return new PodTemplates(workload, Fixtures.TARGET, Fixtures.NODES);
    }

    @ParameterizedTest
    @CsvSource({
        "docker-pullable://hub/nacos@sha256:12ab, hub/nacos@sha256:12ab",
        "import-2020@sha256:12ab, nacos:latest",
        "sha256:12ab, nacos:latest"
    })
    void aFloatingTagIsPinnedToTheRunningImage(String id, String pinned) {
        server.put("image", "nacos:latest").put("imagePullPolicy", "Always");
        Pod pod =
                new Pod(
                        yaml(
                                "status: {containerStatuses: [{name: server, imageID: '"
                                        + id
                                        + "'}]}"));

        JsonNode nacos = WorkloadEdits.withPinnedImage(workload, pod).nacos();

        assertThat(Json.text(nacos, "/image")).isEqualTo(pinned);
        assertThat(WorkloadEdits.pullsAlways(nacos)).isFalse();
    }

    @Test
    void variablesStayWithTheOperatorsConfigMapsAndSecrets() throws Exception {
        Workload known =
                workload.withVariables(
                        Map.of(
                                "NACOS_AUTH_TOKEN",
                                FakeContainer.TOKEN,
                                "JVM_XMX",
                                "700m",
                                "JAVA_OPT",
                                "-Da=b",
                                "MYSQL_SERVICE_DB_PARAM",
                                "characterEncoding"));

        PodTemplates.WithSecret next = templates(known).nacos2(new FakeContainer().read());

        assertThat(next.secret())
                .doesNotContainKeys(
                        "NACOS_AUTH_TOKEN", "JVM_XMX", "JAVA_OPT", "MYSQL_SERVICE_DB_PARAM")
                .containsEntry("UPGRADED_MYSQL_SERVICE_DB_PARAM", "=utf8");
        assertThat(next.secret().get("SPRING_APPLICATION_JSON"))
                .contains("?${MYSQL_SERVICE_DB_PARAM}${UPGRADED_MYSQL_SERVICE_DB_PARAM}");
        assertThat(next.template().toString())
                .contains("$(JAVA_OPT) -Dsun.net")
                .doesNotContain(FakeContainer.TOKEN);
    }

    @Test
    void aTrialGetsTheServersAccountAndPluginsButNotItsMemberListOrData() {
        set.withObject("/spec/template/spec")
                .setAll(
                        yaml(
                                """
                                serviceAccountName: puller
                                volumes: [{name: conf, configMap: {name: c}}, {name: jars, emptyDir: {}}, {name: disk, hostPath: {path: /srv}}]
                                initContainers:
                                  - {name: fill-plugins, volumeMounts: [{name: jars}]}
                                  - {name: chown, volumeMounts: [{name: jars}, {name: disk}]}
                                """));
        Map.of("conf", "conf", "jars", "plugins", "disk", "data")
                .forEach(
                        (name, path) ->
                                server.withArrayProperty("volumeMounts")
                                        .addObject()
                                        .put("name", name)
                                        .put("mountPath", "/home/nacos/" + path));

        assertThat(workload.withVariables(Map.of()).keepsData()).isTrue();
        assertThat(workload.keepsData()).as("as an earlier version saved it").isFalse();
        assertThat(
                        templates(workload)
                                .helper("trial", Map.of(), Fixtures.SETTINGS)
                                .template()
                                .toString())
                .contains("puller", "fill-plugins", "/conf/application.properties")
                .doesNotContain("/conf\"", "disk");
    }

    @Test
    void theProbePullsEveryImageOfTheTemplate() {
        assertThat(
                        templates(workload)
                                .probe("node", List.of("nacos:2.5.1"))
                                .findValuesAsString("image"))
                .containsExactly("catamaran:1", "nacos:2.5.1", "shipper:1", "nacos:1.4.2");
    }

    @Test
    void aQuotaIsNamedWithWhatItMustBe() {
        server.withObject("/resources/limits").put("memory", "2Gi");
        JsonNode pod =
                templates(workload)
                        .transitional(Map.of("any", Fixtures.SETTINGS), "any", Optional.empty())
                        .template();
        JsonNode quota =
                yaml(
                        "status: {hard: {limits.memory: 9Gi, cpu: 2010m, pods: '4'}, used:"
                                + " {limits.memory: 6Gi, cpu: 1500m, pods: '3'}}");

        assertThat(QuotaRoom.shortages(List.of(quota), resource -> QuotaRoom.use(pod, resource)))
                .singleElement()
                .asString()
                .contains("9Gi of limits.memory", "10240Mi");
    }

    @Test
    void thePatchHasOnlyWhatChangedAndNoSecret() {
        Workload edited =
                WorkloadEdits.withClaim(new Workload(Fixtures.deployment(), "server"), "new-claim");

        assertThat(FinalFiles.patch(edited, templates(edited).nacos2(Fixtures.SETTINGS).template()))
                .contains(
                        "kind: Deployment",
                        "Recreate",
                        "rollingUpdate: null",
                        "new-claim",
                        "nacos:2.5.1",
                        "$patch: delete")
                .doesNotContain(Fixtures.TOKEN, "shipper", "PREFER_HOST_MODE", "tolerations");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.9, /spec/containers/1/env/4/value", "nacos-5f-x, /spec/hostname"})
    void theWayBackOfASingleServerClaimsTheAddressOfItsRaft(String voter, String field)
            throws Exception {
        RaftIdentity identity =
                RaftIdentity.read(
                                (script, out) ->
                                        out.write(
                                                ("jraft.StablePBMeta\b\1\22\16" + voter + ":7848")
                                                        .getBytes(UTF_8)))
                        .orElseThrow();

        Workload edited =
                WorkloadEdits.withIdentity(
                        new Workload(Fixtures.deployment(), "server"),
                        new Pod(yaml("metadata: {name: nacos-5f-x}")),
                        identity);

        assertThat(Json.text(edited.template(), field)).isEqualTo(voter);
    }

    @Test
    void noPodMayLandOnThePeersFolderOfANode() {
        JsonNode affinity =
                WorkloadEdits.onNodes(workload, Set.of("a", "b", "c"))
                        .template()
                        .at("/spec/affinity");
        assertThat(affinity.findValues("matchFields")).hasSize(3);
        assertThat(affinity.path("podAntiAffinity").findValue("labelSelector"))
                .isEqualTo(set.at("/spec/selector"));
    }

    @Test
    void aChartsOwnEmptyDirIsCalledNotDurable() {
        set.withObject("/metadata/annotations").put("meta.helm.sh/release-name", "nacos");
        assertThat(FinalFiles.chartWarning(WorkloadEdits.withClaim(workload, "c"))).isEmpty();
        server.withArrayProperty("volumeMounts")
                .add(yaml("{name: data, mountPath: /home/nacos/data}"));
        assertThat(FinalFiles.chartWarning(WorkloadEdits.withClaim(workload, "c")))
                .get()
                .asString()
                .contains("helm upgrade");
    }

    @Test
    void aHelperAsksForNoMoreProcessorTimeThanTheServer() {
        server.withObject("/resources/requests").put("cpu", "10m");
        assertThat(templates(workload).probe("node", List.of()).findValuesAsString("cpu"))
                .containsOnly("10m");
        server.set("resources", yaml("limits: {memory: 2Gi}"));
        assertThat(templates(workload).probe("node", List.of()).findValues("cpu")).isEmpty();
    }
}

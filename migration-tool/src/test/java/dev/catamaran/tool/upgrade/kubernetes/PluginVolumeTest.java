package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class PluginVolumeTest {
    private static PluginVolume volume(String... jars) {
        return new PluginVolume("nacos", new TargetPlugins("nacos:3.2.2", List.of(jars)));
    }

    @Test
    void aLaterUpgradeReplacesTheJarsOfAnEarlierOne() {
        ObjectNode template =
                Fixtures.yaml("spec: {containers: [{name: nacos, image: 'nacos:3.2.2'}]}");
        ObjectNode nacos = (ObjectNode) Json.container(template, "nacos");
        volume("jars/a-1.jar").addTo(template, nacos);
        volume("jars/a-2.jar").addTo(template, nacos);
        assertThat(Json.list(nacos, "/volumeMounts"))
                .extracting(Workload::mountPath)
                .containsExactly("/home/nacos/plugins/a-2.jar");
        assertThat(Json.names(template, "/spec/initContainers")).containsExactly(PluginVolume.NAME);
        volume().addTo(template, nacos);
        assertThat(template.toString()).doesNotContain("plugins");
    }

    @Test
    void anArchiveIsSplitIntoConfigMapsThatKubernetesTakes() {
        byte[] archive = new byte[2_500_000];
        new Random(1).nextBytes(archive);
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (JsonNode map : volume("a.jar").configMaps(archive)) {
            byte[] part =
                    Base64.getDecoder().decode(map.path("binaryData").iterator().next().asString());
            assertThat(part.length).isLessThan(1 << 20);
            joined.writeBytes(part);
        }
        assertThat(joined.toByteArray()).isEqualTo(archive);
    }
}

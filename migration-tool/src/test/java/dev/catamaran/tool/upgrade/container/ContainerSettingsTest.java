package dev.catamaran.tool.upgrade.container;

import static dev.catamaran.tool.upgrade.container.FakeContainer.PASSWORD;
import static dev.catamaran.tool.upgrade.container.FakeContainer.TOKEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read from a container, and the variables that its successors get. */
class ContainerSettingsTest {

    private final FakeContainer container = new FakeContainer();

    private static List<String> checks(Map<String, ContainerSettings> nodes, boolean login) {
        return ContainerSettings.judge(nodes, login, Set.of()).findings().stream()
                .map(Finding::check)
                .toList();
    }

    @Test
    void nacos2GetsWhatTheImageOf1xLeftToItsDefaults() throws Exception {
        ContainerSettings settings = container.read();

        assertThat(checks(Map.of("nacos1:8848", settings), true)).isEmpty();
        assertThat(settings.nacos2())
                .containsEntry("SPRING_DATASOURCE_PLATFORM", "mysql")
                .containsEntry("MYSQL_SERVICE_DB_PARAM", "characterEncoding=utf8")
                .containsEntry("MYSQL_SERVICE_PASSWORD", PASSWORD)
                .containsEntry("NACOS_AUTH_ENABLE", "true")
                .containsEntry("NACOS_AUTH_TOKEN", TOKEN)
                .containsEntry("NACOS_AUTH_IDENTITY_VALUE", "one-of-us")
                .containsEntry("JVM_XMX", "700m")
                .doesNotContainKey("NACOS_SERVERS");
        assertThat(settings.member()).isEqualTo(Map.of("JVM_XMX", "700m"));
    }

    @Test
    void customPropertiesMoveIntoJsonThatOnlyRefersToSecrets() throws Exception {
        assertThat(container.read().nacos2().get("SPRING_APPLICATION_JSON"))
                .contains(
                        "\"management.endpoints.web.exposure.include\":\"*\"",
                        "\"nacos.naming.data.warmup\":\"true\"",
                        "${MYSQL_SERVICE_PASSWORD}")
                .doesNotContain(PASSWORD, TOKEN, "one-of-us");
    }

    @Test
    void theCompanionAndTheTrialListOnlyThemselves() throws Exception {
        ContainerSettings settings = container.read();

        assertThat(settings.companion())
                .containsEntry("NACOS_SERVERS", "127.0.0.1:8848")
                .containsEntry("FUNCTION_MODE", "config");
        assertThat(settings.trial())
                .containsEntry("NACOS_SERVERS", "127.0.0.1:8848")
                .doesNotContainKey("FUNCTION_MODE");
    }

    @Test
    void embeddedStorageIsAFinding() throws Exception {
        container.options.add("-DembeddedStorage=true");

        assertThat(checks(Map.of("nacos1:8848", container.read()), true))
                .containsExactly("embedded-storage");
    }

    @Test
    void anotherSecretAndAMissingLoginAreFoundTogether() throws Exception {
        ContainerSettings first = container.read();
        container.variables.put("NACOS_AUTH_TOKEN", TOKEN.replace('M', 'N'));

        assertThat(checks(Map.of("nacos1:8848", first, "nacos2:8848", container.read()), false))
                .containsExactlyInAnyOrder("settings-differ", "login-missing");
    }

    @Test
    void settingsOutsideTheHomeAreRefused() {
        container.options.add("-Dspring.config.location=/etc/nacos/");

        assertThatIOException().isThrownBy(container::read).withMessageContaining("/etc/nacos/");
    }

    @Test
    void theSavedFormIsReadBackAndNeverQuoted() throws Exception {
        ContainerSettings settings = container.read();
        byte[] cut = new String(settings.toJson(), UTF_8).replaceFirst("}$", "").getBytes(UTF_8);

        assertThat(ContainerSettings.fromJson(settings.toJson())).isEqualTo(settings);
        assertThat(settings.toString()).doesNotContain(PASSWORD, TOKEN);
        assertThatIOException()
                .isThrownBy(() -> ContainerSettings.fromJson(cut))
                .withMessage("the saved settings of a container are damaged")
                .withNoCause();
    }

    @Test
    void onlyNacos23To25IsATarget() throws Exception {
        for (String version : List.of("1.4.2", "2.2.3", "3.0.0")) {
            container.version = version;
            assertThatIOException()
                    .isThrownBy(container::nacos2Version)
                    .withMessageContaining(version);
        }
        container.version = "2.5.1";
        assertThat(container.nacos2Version()).isEqualTo("2.5.1");
    }

    @ParameterizedTest
    @CsvSource({
        "nacos/nacos-server, true",
        "nacos/nacos-server:latest, true",
        "registry:5000/nacos-server, true",
        "registry:5000/nacos-server:v2.5.1, false",
        "nacos-server:latest@sha256:0a, false"
    })
    void anImageFloatsWithoutAVersionOrDigest(String image, boolean floats) {
        assertThat(ImageName.floats(image)).isEqualTo(floats);
    }
}

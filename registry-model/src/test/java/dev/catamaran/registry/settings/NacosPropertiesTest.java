package dev.catamaran.registry.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NacosPropertiesTest {

    private static NacosProperties of(String file, Map<String, String> environment) {
        return new NacosProperties(
                NacosProperties.parse(file.getBytes(StandardCharsets.UTF_8)),
                Map.of(),
                environment);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,false,端口",
        "UTF-8,true,端口",
        "UTF-16LE,true,端口",
        "UTF-16BE,true,端口",
        "GBK,false,端口",
        "ISO-8859-1,false,clé"
    })
    void readsAFileInAnyEncoding(String charset, boolean mark, String word) {
        String text =
                (mark ? "\uFEFF" : "")
                        + "server.port=8858\r\n# "
                        + word
                        + "\r\nname="
                        + word
                        + "\r\n";

        assertThat(NacosProperties.parse(text.getBytes(Charset.forName(charset))))
                .isEqualTo(Map.of("server.port", "8858", "name", word));
    }

    @Test
    void fillsPlaceholdersFromVariablesOtherKeysAndDefaults() {
        NacosProperties properties =
                of("a=${A:one}-${B:two}\nb=${C:${a}}\nc=${C:}\nd=pa$$word\n", Map.of("B", "$2"));

        assertThat(properties.get("a")).contains("one-$2");
        assertThat(properties.get("b")).contains("$2");
        assertThat(properties.get("c")).isEmpty();
        assertThat(properties.get("c", "d")).contains("pa$$word");
    }

    @Test
    void namesTheKeyOfAPlaceholderThatCannotBeFilled() {
        NacosProperties properties = of("secret=abc${MISSING}\nloop=${loop}\n", Map.of());

        assertThatThrownBy(() -> properties.get("secret"))
                .hasMessageContainingAll("secret", "MISSING")
                .hasMessageNotContaining("abc");
        assertThatThrownBy(() -> properties.get("loop")).hasMessageContaining("loop");
    }

    @Test
    void theImagesLoginSwitchBeatsTheFileAndItsOtherVariablesDoNot() {
        NacosProperties properties =
                of(
                        "nacos.core.auth.enabled=false\nserver.port=8858\n",
                        Map.of(
                                "NACOS_AUTH_ENABLE",
                                "true",
                                "NACOS_APPLICATION_PORT",
                                "1",
                                "NACOS_AUTH_IDENTITY_KEY",
                                "k"));

        assertThat(properties.isOn("nacos.core.auth.enabled")).isTrue();
        assertThat(properties.get("server.port")).contains("8858");
        assertThat(properties.get("nacos.core.auth.server.identity.key")).contains("k");
    }
}

package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.settings.NacosProperties;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InPlaceSettingsEditorTest {
    @ParameterizedTest
    @CsvSource({
        "db.password=${PW}, PW, db.password.0, ${PW}, false",
        "db.password.0=${PW:x}, PW, db.password.1, ${PW:x}, false",
        "#, DB_PASSWORD, db.password.0, ${DB_PASSWORD}, false",
        "#, A_IDENTITY_VALUE, a.identity.value, ${A_IDENTITY_VALUE}, false",
        CompanionSettings.OLD_SECRET + "=${PW}, PW, " + CompanionSettings.SECRET + ", ${PW}, false",
        "db.password=hunter2, UNUSED, db.password.0, hunter2, false",
        "db.password=${OF_SCRIPT}, OF_SCRIPT, db.password.0, hunter2, true",
        "#, UNUSED, a.identity.value, hunter2, true"
    })
    void aSecretStaysOutOfTheFileOrTheFileIsMarked(
            String line, String variable, String key, String written, boolean marked) {
        byte[] file = line.getBytes(UTF_8);
        // the second round is the next upgrade
        for (int round = 0; round < 2; round++) {
            NacosProperties old =
                    new NacosProperties(
                            NacosProperties.parse(file), Map.of(), Map.of(variable, "hunter2"));
            file =
                    new InPlaceSettingsEditor(old, "export OF_SCRIPT=hunter2")
                            .edit(file, Map.of(key, "hunter2"), any -> "why");
            assertThat(NacosProperties.parse(file)).isEqualTo(Map.of(key, written));
            assertThat(new String(file, UTF_8).lines())
                    .filteredOn(one -> one.startsWith("# catamaran: a secret was added"))
                    .hasSize(marked ? 1 : 0);
        }
    }
}

package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.settings.NacosProperties;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PropertiesEditorTest {
    private static final Map<String, String> WANTED =
            Map.of(
                    "z",
                    "1",
                    "url",
                    "jdbc:x?a=b",
                    "platform",
                    "mysql",
                    "password",
                    "${PW}",
                    "added",
                    "a\\订");

    private static final String BEFORE =
            """
            # 数据库配置 \\
            z : 1
            url=jdbc:\\
              x
            gone=1
            blank=
            platform=mysql\s
            password=${PW}\
            """;

    private static final String AFTER =
            """
            # 数据库配置 \\
            z : 1
            # catamaran: why url
            #url=jdbc:\\
            #  x
            url=jdbc:x?a=b
            # catamaran: why gone
            #gone=1
            blank=
            # catamaran: why platform
            #platform=mysql\s
            platform=mysql
            password=${PW}

            # catamaran: why added
            added=a\\u005c\\u8ba2
            """;

    private final PropertiesEditor editor = new PropertiesEditor(WANTED, key -> "why " + key);

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "GBK, true"})
    void onlyWhatDiffersChangesAndASecondEditChangesNothing(Charset charset, boolean windows) {
        String newline = windows ? "\r\n" : "\n";
        byte[] edited = editor.edit(BEFORE.replace("\n", newline).getBytes(charset));
        assertThat(new String(edited, charset)).isEqualTo(AFTER.replace("\n", newline));
        assertThat(editor.edit(edited)).isEqualTo(edited);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "z=1\nz=2",
                "z=2\nz=1",
                "\ufeffz=1",
                "\ufeff# comment\n",
                "z=1\rgone=2\r",
                "z=1\\",
                "url=a\\\\\nz=3"
            })
    void anyFileEndsUpWithTheWantedEntries(String file) {
        assertThat(NacosProperties.parse(editor.edit(file.getBytes(UTF_8)))).isEqualTo(WANTED);
    }
}

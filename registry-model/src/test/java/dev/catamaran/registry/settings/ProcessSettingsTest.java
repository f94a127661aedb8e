package dev.catamaran.registry.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessSettingsTest {

    private static final String ON = "nacos.core.auth.enabled=true";
    private static final String OFF = "nacos.core.auth.enabled=false";

    private static ProcessSettings process(
            String version, String file, String command, Map<String, String> environment) {
        return ProcessSettings.of(
                version,
                List.of(new ProcessSettings.SettingsFile("file", entries(file), false)),
                JavaCommand.parse(List.of(command.split(" ")), environment),
                environment);
    }

    private static Map<String, String> entries(String text) {
        return NacosProperties.parse(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "1.4.1, java -D" + ON + " -jar n.jar, , true",
        "1.4.1, java -jar n.jar -D" + ON + ", , false",
        "1.4.1, java -jar n.jar --" + ON + ", , true",
        "1.4.1, java -D" + ON + " -jar n.jar --" + OFF + ", , true",
        "1.4.1, java -cp lib Main, NACOS_CORE_AUTH_ENABLED=true, true",
        "1.4.1, java -jar n.jar, " + ON + ", true",
        "1.4.1, java -jar n.jar, JAVA_TOOL_OPTIONS=-D" + ON + ", true",
        "1.4.1, java -jar n.jar, NACOS_AUTH_ENABLE=true, false",
        "1.3.2, java -D" + ON + " -jar n.jar, , true",
        "1.3.2, java -jar n.jar --" + ON + ", NACOS_CORE_AUTH_ENABLED=true, false"
    })
    void theLoginSwitchIsResolvedAsThatVersionDoes(
            String version, String command, String variable, boolean logins) {
        ProcessSettings read =
                process(version, OFF, command, entries(variable == null ? "" : variable));

        assertThat(ProcessSettings.fromJson(read.toJson()).properties().logins()).isEqualTo(logins);
    }

    @Test
    void keepsOnlyTheVariablesThatMatterAndKnowsEachSource() {
        ProcessSettings read =
                process(
                        "1.4.2",
                        "a=${A:${B:b}}\nmaxContent=1\nc=file\nd=file\ne=file",
                        "java -Xmx1g -Dc=option -Dd=option -Xmx3G -jar n.jar --d=argument",
                        Map.of("B", "x", "MAXCONTENT", "2", "TZ", "UTC", "CLOUD_KEY", "hidden"));

        assertThat(read.environment()).containsOnlyKeys("B", "MAXCONTENT", "TZ");
        assertThat(List.of("maxContent", "c", "d", "e"))
                .map(key -> read.properties().source(key).orElseThrow())
                .containsExactly("variable MAXCONTENT", "-D option", "argument", "file");
        assertThat(read.command().heapMb()).isEqualTo(3072);
    }

    @Test
    void customPropertiesCountOnlyWhereTheCommandNamesThem() {
        String image =
                "java -jar n.jar --spring.config.location=classpath:/,file:/h/init.d/,file:/h/conf/"
                        + " --spring.config.name=application,custom";
        String archive = "java -jar n.jar --spring.config.additional-location=file:/h/conf/";

        assertThat(ProcessSettings.locations(process("", "", image, Map.of()).properties()))
                .containsExactly(
                        "/h/init.d/application.properties",
                        "/h/init.d/custom.properties",
                        "/h/conf/application.properties",
                        "/h/conf/custom.properties");
        assertThat(ProcessSettings.locations(process("", "", archive, Map.of()).properties()))
                .endsWith("/h/conf/application.properties")
                .noneMatch(file -> file.contains("custom"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ON + " # on",
                "nacos.core.auth.enabled=\"true\"",
                "NACOS.CORE.AUTH.ENABLED=true",
                "nacos.core.auth.enabled＝true"
            })
    void anUnreadableSwitchIsNeverOff(String line) {
        assertThatThrownBy(new NacosProperties(entries(line), Map.of(), Map.of())::logins)
                .isInstanceOf(NacosProperties.UnresolvedException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"version\": hidden", "db.password=hidden"})
    void anotherFileIsRefusedWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> ProcessSettings.fromJson(text.getBytes(UTF_8)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hidden")
                .hasNoCause();
    }

    @Test
    void variablesThatTheShellDroppedComeFromTheLauncher() {
        Map<String, String> environment = Map.of(NacosProperties.DOTTED_VARIABLES, "a.b=c\n" + ON);

        assertThat(new NacosProperties(entries(OFF), Map.of(), environment).logins()).isTrue();
    }

    @Test
    void aStartScriptThatTurnsLoginsOnRefusesUntilTheOperatorDecides() {
        String script = "JAVA_OPT=\"${JAVA_OPT} -D" + ON + "\"";

        assertThat(conflict(OFF, script, Map.of())).contains(true);
        assertThat(conflict(OFF, "", Map.of("JAVA_OPT", "-D" + ON))).contains(true);
        assertThat(conflict(OFF, script, Map.of("NACOS_CORE_AUTH_ENABLED", "false")))
                .contains(false);
        assertThat(conflict(ON, "-D" + OFF, Map.of())).contains(false);
        assertThat(conflict(OFF, "# " + script, Map.of())).isEmpty();
        assertThat(conflict(ON, script, Map.of())).isEmpty();
    }

    private static Optional<Boolean> conflict(
            String file, String script, Map<String, String> environment) {
        return LoginHints.conflict(
                        new NacosProperties(entries(file), Map.of(), environment),
                        Map.of("bin/startup.sh", script.getBytes(UTF_8)),
                        environment)
                .map(LoginHints.Conflict::refuses);
    }
}

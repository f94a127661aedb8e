package dev.catamaran.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.server.auth.AuthSettings;
import dev.catamaran.server.auth.Tokens;
import dev.catamaran.server.settings.SettingsReader.Reading;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NacosSettingsTest {

    private static final String LOGIN =
            "nacos.core.auth.enabled=true;nacos.core.auth.plugin.nacos.token.secret.key=SECRET;catamaran.config.upstream=http://127.0.0.1:1;";

    @TempDir Path home;

    private Reading read(String lines, Map<String, String> environment) throws IOException {
        Files.createDirectories(home.resolve("conf"));
        Files.writeString(
                home.resolve("conf/application.properties"),
                lines.replace(";", "\n").replace("SECRET", Tokens.SECRET));
        return SettingsReader.read(
                Map.of(SettingKey.HOME, new SettingSources.Raw(home.toString(), "test")),
                Map.of(),
                Map.of(),
                environment);
    }

    private ServerSettings usable(String lines, Map<String, String> environment)
            throws IOException {
        Reading reading = read(lines, environment);
        assertThat(reading).isInstanceOf(Reading.Usable.class);
        return ((Reading.Usable) reading).settings();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                LOGIN + "nacos.core.auth.system.type=oidc|the plugin 'oidc'",
                LOGIN + "nacos.core.auth.plugin.nacos.token.secret.key=hunter2|no token secret",
                LOGIN + "nacos.core.auth.enable.userAgentAuthWhite=false|server.identity.key",
                LOGIN + "catamaran.config.upstream=|catamaran companion",
                "nacos.core.auth.enabled=ture|neither true nor false",
                "nacos.core.auth.enabled=${NOT_SET}|NOT_SET",
                "nacos.core.auth.server.identity.key=a"
                        + " b;nacos.core.auth.server.identity.value=hunter2|a header name",
                "server.ssl.key-store=k.p12|server.ssl.enabled",
                "nacos.remote.server.rpc.tls.enable=true|asks for TLS",
                "server.servlet.contextPath=nacos|is no path",
                "catamaran.config.upstream=http://u:hunter2@127.0.0.1:1|without user, password or"
                        + " query",
                "catamaran.config.upstream=127.0.0.1:1|http://HOST:PORT",
                "catamaran.config.upstream=http://127.0.0.1:8848|is in the member list",
                "catamaran.admin.token-file=missing|cannot be read"
            })
    void aSettingThatCannotBeObeyedStopsTheStart(String lines, String reason) throws IOException {
        assertThat(read(lines, Map.of()))
                .isInstanceOfSatisfying(
                        Reading.Unusable.class,
                        unusable ->
                                assertThat(unusable.problems().toString())
                                        .contains(reason)
                                        .doesNotContain("hunter2", Tokens.SECRET));
    }

    @ParameterizedTest
    @CsvSource({"FROM_USER", "TO_PASSWORD", "JOURNAL", "SERVICE_HOST", "PORT_8848_TCP"})
    void variablesOfTheToolAndOfKubernetesDoNotStopTheStart(String name) throws IOException {
        assertThat(usable("", Map.of("CATAMARAN_" + name, "x")).self()).isEqualTo("127.0.0.1:8848");
    }

    @Test
    void obeysTheVariablesOfTheOfficialImage() throws IOException {
        ServerSettings settings =
                usable(
                        "server.port=${NACOS_APPLICATION_PORT:8848};server.servlet.contextPath=${SERVER_SERVLET_CONTEXTPATH:/nacos}",
                        Map.of(
                                "NACOS_APPLICATION_PORT",
                                "8858",
                                "NACOS_SERVER_IP",
                                "127.0.0.2",
                                "NACOS_SERVERS",
                                "127.0.0.2:8858 127.0.0.3",
                                "SERVER_SERVLET_CONTEXTPATH",
                                "/",
                                "NACOS_AUTH_ENABLE",
                                "true",
                                "NACOS_AUTH_TOKEN",
                                Tokens.SECRET,
                                "NACOS_AUTH_IDENTITY_KEY",
                                "who",
                                "NACOS_AUTH_IDENTITY_VALUE",
                                "me"));

        assertThat(settings.self()).isEqualTo("127.0.0.2:8858");
        assertThat(settings.members()).containsExactly("127.0.0.2:8858", "127.0.0.3:8858");
        assertThat(settings.relay().contextPath()).isEmpty();
        assertThat(settings.identityHeaders()).isEqualTo(Map.of("who", "me"));
        assertThat(settings.login())
                .isEqualTo(new AuthSettings(true, List.of(Tokens.SECRET), false, Optional.empty()));
        assertThat(settings.toString()).doesNotContain(Tokens.SECRET);
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void userNamesIgnoreCaseWhileNacosHasItsCacheOff(boolean cached, boolean ignoresCase)
            throws IOException {
        String lines = LOGIN + "nacos.core.auth.caching.enabled=" + cached;

        assertThat(usable(lines, Map.of()).login().ignoresNameCase()).isEqualTo(ignoresCase);
    }

    @Test
    void aSavedReadingReplacesTheHomesSettingsButNotCatamaransOwn() throws IOException {
        List<String> command =
                List.of(
                        "java",
                        "-Dnacos.core.auth.enabled=true",
                        "-Dnacos.core.auth.default.token.secret.key=" + Tokens.SECRET,
                        "-Dnacos.core.auth.plugin.nacos.token.secret.key=AAAA" + Tokens.SECRET,
                        "-Dserver.port=8858");
        Path saved =
                Files.write(
                        home.resolve("saved.json"),
                        ProcessSettings.of(
                                        "1.4.1",
                                        List.of(),
                                        JavaCommand.parse(command, Map.of()),
                                        Map.of())
                                .toJson());

        ServerSettings settings =
                usable(
                        "nacos.core.auth.enabled=false;catamaran.address=127.0.0.2:8868;"
                                + "catamaran.config.upstream=http://127.0.0.1:1",
                        Map.of(ProcessSettings.VARIABLE, saved.toString()));

        assertThat(settings.login().enabled()).isTrue();
        assertThat(settings.self()).isEqualTo("127.0.0.2:8868");
        assertThat(settings.login().secrets()).containsExactly(Tokens.SECRET);
    }

    @ParameterizedTest
    @CsvSource({
        "CATAMARAN_SETTINGS, missing.json, CATAMARAN_SETTINGS names missing.json",
        "JAVA_OPT, -Dnacos.core.auth.enabled=true, JAVA_OPT turns them on"
    })
    void loginsThatMayBeOnAreNotTakenForOff(String variable, String value, String problem)
            throws IOException {
        assertThat(((Reading.Unusable) read("", Map.of(variable, value))).problems())
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void anUpstreamWithoutAPathHasTheClustersAndOtherKeysAreNamed() throws IOException {
        ServerSettings settings =
                usable(
                        "server.servlet.context-path=/r/;catamaran.config.upstream=http://a:1,"
                                + " https://b/, http://c:1/n/;db.num=1;nacos.naming.push.x=1",
                        Map.of());

        assertThat(settings.relay().companions())
                .map(URI::toString)
                .containsExactly("http://a:1/r", "https://b", "http://c:1/n");
        assertThat(settings.ignoredKeys()).containsExactly("nacos.naming.push.x");
    }
}

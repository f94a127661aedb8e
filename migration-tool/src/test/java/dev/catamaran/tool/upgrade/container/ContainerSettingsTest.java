package dev.catamaran.tool.upgrade.container;

import static dev.catamaran.tool.upgrade.container.FakeContainer.PASSWORD;
import static dev.catamaran.tool.upgrade.container.FakeContainer.TOKEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.companion.ImageVariables;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.node.StartupProgress;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read from a container, and the variables that its successors get. */
class ContainerSettingsTest {

    private final FakeContainer container = new FakeContainer();

    private static List<String> checks(Map<String, ContainerSettings> nodes, boolean login) {
        return ContainerSettings.judge(nodes, login, false, Set.of()).findings().stream()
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
    void aStandaloneServerStaysOnDerbyAndItsTrialNeedsNoUser() throws Exception {
        container.options.add("-Dnacos.standalone=true");
        ContainerSettings settings = container.read();
        assertThat(checks(Map.of("nacos1:8848", settings), true)).isEmpty();
        assertThat(
                        ContainerSettings.judge(
                                        Map.of("nacos1:8848", settings), true, false, Set.of())
                                .embedded())
                .isTrue();
        assertThat(settings.nacos2())
                .containsEntry("NACOS_SERVER_IP", "127.0.0.1")
                .containsEntry("NACOS_AUTH_ENABLE", "true")
                .doesNotContainKey("SPRING_DATASOURCE_PLATFORM");
        assertThat(settings.trial()).containsEntry("NACOS_AUTH_ENABLE", "false");
        assertThat(settings.report().derby()).isTrue();
    }

    @Test
    void aRollKeepsWhatOnlyAMemberWouldLose() throws Exception {
        container.version = "2.3.2";
        container.options.addAll(
                List.of(
                        "-Dnacos.naming.expireInstance=false",
                        "-Dnacos.core.auth.enable.userAgentAuthWhite=true"));
        ContainerSettings settings = container.read();
        assertThat(checks(Map.of("nacos1:8848", settings), true)).isEmpty();
        assertThat(settings.nacos2().get("SPRING_APPLICATION_JSON"))
                .contains(
                        "expireInstance\":\"false",
                        "userAgentAuthWhite\":\"${NACOS_AUTH_USER_AGENT")
                .doesNotContain("param.check");
        assertThat(settings.nacos2())
                .containsEntry("NACOS_AUTH_USER_AGENT_AUTH_WHITE_ENABLE", "true");
    }

    @Test
    void nacos3GetsTheSettingsThatAnEarlierUpgradeWroteUnderItsOwnKeys() throws Exception {
        container.options.add("-Dnacos.config.retention.days=7");
        container.variables.putAll(container.read().nacos2());
        container.options.remove("-Dnacos.config.retention.days=7");
        container.version = "2.5.1";
        ContainerSettings settings =
                container.read().forRelease("3.0.3", Optional.empty(), List.of());
        assertThat(checks(Map.of("nacos1:8848", settings), true)).isEmpty();
        for (Map<String, String> variables : List.of(settings.nacos2(), settings.trial())) {
            assertThat(ImageVariables.TRACED)
                    .as("what the start script prints")
                    .map(variables::get)
                    .containsOnly("unused");
            assertThat(variables).containsEntry("PRIVATE_NACOS_AUTH_TOKEN", TOKEN);
            assertThat(variables.get("SPRING_APPLICATION_JSON"))
                    .contains(
                            "${PRIVATE_NACOS_AUTH_TOKEN}", "${PRIVATE_NACOS_AUTH_IDENTITY_VALUE}");
        }
        assertThat(settings.nacos2().get("SPRING_APPLICATION_JSON"))
                .contains(
                        "retention.days\":\"7",
                        "nacos.server.main.port",
                        "\"nacos.server.contextPath\":\"/nacos",
                        "auth.admin.enabled\":\"${nacos.core.auth.enabled}")
                .doesNotContain("\"server.port", "server.servlet.contextPath", PASSWORD);
    }

    @Test
    void nacos3GetsOneSecretOnAllNodesIfLoginsAreOff(@TempDir Path first, @TempDir Path second)
            throws Exception {
        container.version = "2.5.1";
        container.options.remove("-Dnacos.core.auth.enabled=true");
        container.variables.put("NACOS_AUTH_TOKEN", "");
        Map<String, String> variables = variablesOfNacos3(first);
        assertThat(Base64.getDecoder().decode(variables.get("PRIVATE_NACOS_AUTH_TOKEN")))
                .hasSizeGreaterThanOrEqualTo(32);
        assertThat(variables).isEqualTo(variablesOfNacos3(first));
        assertThat(variablesOfNacos3(second))
                .as("another cluster with the same settings")
                .doesNotContainValue(variables.get("PRIVATE_NACOS_AUTH_TOKEN"));
        assertThat(variables.get("SPRING_APPLICATION_JSON"))
                .contains("auth.console.enabled\":\"${nacos.core.auth.enabled}");
        assertThat(variables).containsEntry("NACOS_AUTH_ENABLE", "false");
    }

    /** The stock secret has 69 characters: Nacos 2.2.3 takes them raw, and others drop the last. */
    @ParameterizedTest
    @CsvSource({"2.0.4, 51", "2.1.2, 51", "2.2.0.1, 51", "2.2.1, 69", "2.2.3, 69"})
    void everyReleaseOfARollSignsWithTheKeyOfTheFirst(String version, int keyBytes)
            throws Exception {
        String stock = "SecretKey" + "0123456789".repeat(6);
        container.version = version;
        container.variables.put("NACOS_AUTH_TOKEN", stock);
        byte[] key =
                keyBytes == 69
                        ? stock.getBytes(UTF_8)
                        : Base64.getDecoder().decode(stock.substring(0, 68));
        assertThat(Base64.getDecoder().decode(container.read().nacos2().get("NACOS_AUTH_TOKEN")))
                .isEqualTo(key);
    }

    @Test
    void aSecretAmongTheJavaOptionsIsNamedAndNotShown() throws Exception {
        container.options.add("-Ddb.password.0=" + PASSWORD);

        assertThat(
                        ContainerSettings.judge(
                                        Map.of("nacos1:8848", container.read()),
                                        true,
                                        false,
                                        Set.of())
                                .notes())
                .anyMatch(note -> note.contains("print [db.password.0] to the container's log"))
                .noneMatch(note -> note.contains(PASSWORD));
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
                    .isThrownBy(() -> ReleaseImages.require(container.nacosVersion(), true))
                    .withMessageContaining(version);
        }
        container.version = "2.5.1";
        assertThat(ReleaseImages.require(container.nacosVersion(), true)).isEqualTo("2.5.1");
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

    private Map<String, String> variablesOfNacos3(Path workspace) throws Exception {
        Path saved = workspace.resolve("settings.json");
        AuthSecretSeed.create(saved, Set.of("open-admin-api"));
        return container.read().forRelease("3.0.3", AuthSecretSeed.read(saved), List.of()).nacos2();
    }

    @Test
    void withoutAuthenticationNacos3GetsAProtectedAdminApiAndNoPublishedSecret() throws Exception {
        container.options.addAll(
                List.of(
                        "-Dnacos.core.auth.enabled=false",
                        "-Dnacos.core.auth.default.token.secret.key="
                                + "SecretKey0123456789".repeat(4),
                        "-Dnacos.core.auth.server.identity.key=serverIdentity",
                        "-Dnacos.core.auth.server.identity.value=security"));
        Function<Set<String>, Optional<String>> seed =
                accepted -> Optional.of(AuthSecretSeed.withChoice("0a", accepted));
        Map<String, String> stock =
                container.read().forRelease("3.2.4", seed.apply(Set.of()), List.of()).nacos2();
        assertThat(stock.get("SPRING_APPLICATION_JSON"))
                .contains(
                        "auth.admin.enabled\":\"true",
                        "auth.console.enabled\":\"true",
                        "compatibility.console.enabled\":\"${nacos.core.auth.enabled}");
        assertThat(stock.get("PRIVATE_NACOS_AUTH_TOKEN")).doesNotContain("SecretKey");
        assertThat(stock.get("PRIVATE_NACOS_AUTH_IDENTITY_VALUE")).hasSize(64);
        assertThat(
                        container
                                .read()
                                .forRelease(
                                        "3.2.4", seed.apply(Set.of("open-admin-api")), List.of())
                                .nacos2())
                .containsEntry("PRIVATE_NACOS_AUTH_IDENTITY_VALUE", "security");
    }

    @Test
    void aTrialKeepsTheFlagsOfASmallHeap() throws Exception {
        assertThat(container.read().trial()).containsEntry("JVM_XMS", "192m");
        container.options.addAll(List.of("-Xms128m", "-Xmx128m"));
        assertThat(container.read().trial()).containsEntry("JVM_XMS", "128m");
    }

    @Test
    void valuesThatOnlyTheOldReleaseTakesAreOverridden() throws Exception {
        container.options.addAll(List.of("-Dserver.tomcat.basedir=", "-Dnacos.standalone=true"));
        assertThat(container.read().nacos2().get("SPRING_APPLICATION_JSON"))
                .contains("basedir\":\"file:.", "datasource.platform\":\"\"");
    }

    @Test
    void mountedFilesKeepTheirKeys() throws Exception {
        List<String> mounts = List.of("/home/nacos/conf", "/home/nacos/init.d/custom.properties");
        ContainerSettings settings = container.read().forRelease("2.5.1", Optional.empty(), mounts);

        assertThat(settings.nacos2().get("SPRING_APPLICATION_JSON"))
                .contains(
                        "optional:file:/home/nacos/init.d/custom.properties",
                        "${db.password}",
                        "${nacos.core.auth.default.token.secret.key}")
                .doesNotContain("exposure.include", "identity");
        assertThat(settings.trial().get("SPRING_APPLICATION_JSON"))
                .contains("exposure.include", "identity");
        assertThat(settings.mountedFilesNote(mounts))
                .get()
                .asString()
                .contains("nacos.core.auth.enabled")
                .doesNotContain("db.password");

        container.version = "2.5.1";
        container.options.removeIf(option -> option.contains("spring.config.name"));
        container.variables.putAll(settings.nacos2());
        assertThat(container.read().nacos2().get("SPRING_APPLICATION_JSON"))
                .as("the next upgrade")
                .contains("exposure.include");
    }

    @ParameterizedTest
    @CsvSource({"C POSIX en_US.utf8, en_US.UTF-8", "C C.utf8 en_US.utf8, C.UTF-8", "'', C.UTF-8"})
    void theLocaleIsOneThatTheImageHas(String listed, String chosen) throws Exception {
        ContainerShell image =
                (script, out) -> out.write(listed.replace(' ', '\n').getBytes(UTF_8));
        assertThat(container.read().withLocale(image.utf8Locale()).nacos2())
                .containsEntry("LC_ALL", chosen);
    }

    @Test
    void nacos3KeepsTheHealthRouteUnlessTheOperatorChoseTheRoutes() throws Exception {
        container.version = "2.5.2";
        assertThat(
                        container
                                .read()
                                .forRelease("3.1.1", Optional.empty(), List.of())
                                .nacos2()
                                .get("SPRING_APPLICATION_JSON"))
                .contains("exposure.include\":\"*\"");
        container.options.removeIf(option -> option.contains("spring.config.name"));
        assertThat(
                        container
                                .read()
                                .forRelease("3.1.1", Optional.empty(), List.of())
                                .nacos2()
                                .get("SPRING_APPLICATION_JSON"))
                .contains("exposure.include\":\"health\"");
    }

    @Test
    void eachImageGetsItsOwnLocale(@TempDir Path folder) throws Exception {
        SavedFiles saved = new SavedFiles(folder, "");
        ContainerSettings settings = container.read();
        assertThat(saved.forImage(settings, "centos")).isEqualTo(settings);
        saved.saveLocales(Map.of("centos", "en_US.UTF-8", "alpine", "C.UTF-8"));
        assertThat(saved.forImage(settings, "centos").nacos2())
                .containsEntry("LC_ALL", "en_US.UTF-8");
        assertThat(saved.forImage(settings, "alpine").nacos2()).containsEntry("LC_ALL", "C.UTF-8");
    }

    @Test
    void aSecretThatMovesIntoAVariableIsNamed() throws Exception {
        assertThat(container.read().secretVariablesNote().orElseThrow())
                .contains("[NACOS_AUTH_IDENTITY_VALUE]");
    }

    @Test
    void unknownVariablesAndBackupsStayPrivate(@TempDir Path folder) throws Exception {
        ComposeChanges changes = new ComposeChanges();
        changes.add(
                "nacos",
                "nacos:3",
                Map.of(),
                Map.of("DB_PW", "hidden"),
                List.of(),
                Optional.empty());
        changes.write(new SavedFiles(folder, ""), "");
        assertThat(folder.resolve("compose.changes.yaml"))
                .content()
                .contains("DB_PW")
                .doesNotContain("hidden");
        assertThat(
                        Files.getPosixFilePermissions(
                                SavedFiles.backup(folder, "a", ".tar").getParent()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', /none, true",
        "plugins/aes-2.0.jar, /none, false",
        "BOOT-INF/lib/aes.jar, /none, false",
        "'', /home/nacos/plugins, false"
    })
    void aPluginIsLostUnlessTheImageOrAMountHasIt(String ofImage, String mount, boolean lost)
            throws Exception {
        container.version = "2.2.3";
        container.plugin = "plugins/aes-1.0.jar";
        container.options.add("-Dloader.path=/home/nacos/plugins");
        ContainerSettings settings =
                container.read().withPlugins(List.of(List.of(ofImage)), List.of(mount));
        assertThat(checks(Map.of("nacos1:8848", settings), true))
                .isEqualTo(lost ? List.of("setting-dropped") : List.of());
    }

    @Test
    void onlyTheMainWebServerOfNacos3GetsTheManagementPort() throws Exception {
        container.version = "2.2.3";
        container.options.add("-Dmanagement.server.port=18848");
        ContainerSettings settings =
                container.read().forRelease("3.0.3", Optional.empty(), List.of());
        assertThat(settings.trial().get("SPRING_APPLICATION_JSON")).doesNotContain("18848");
        container.version = "3.0.3";
        container.options.remove("-Dmanagement.server.port=18848");
        container.variables.putAll(settings.nacos2());
        for (ContainerSettings one :
                List.of(
                        settings,
                        container.read().forRelease("3.1.1", Optional.empty(), List.of()))) {
            assertThat(one.nacos2().get("SPRING_APPLICATION_JSON").replace("\"", ""))
                    .contains(
                            "management.server.port:${web.management-port.",
                            "port.unbound:18848",
                            "${local.management.port:unbound}:-1}");
        }
    }

    @Test
    void aStartOfNacos3EndsWithItsConsole() throws Exception {
        ContainerSettings settings = container.read();
        String begun = "   Pid: 1\nINFO Nacos Server API started successfully in 1 ms\n";
        String failed = begun + "Caused by: java.net.BindException\nERROR Nacos failed to start\n";
        assertThat(settings.hasStarted(begun)).isFalse();
        assertThat(settings.hasStarted(begun + "INFO Nacos Console started successfully")).isTrue();
        assertThatIOException().isThrownBy(() -> settings.hasStarted(failed));
        assertThat(ContainerLog.ifHalfStarted(failed, Map.of()).orElseThrow())
                .contains("BindException", StartupProgress.HALF_STARTED);
        assertThat(ContainerLog.ifHalfStarted(failed + begun, Map.of()))
                .as("after a restart")
                .isEmpty();
    }

    @Test
    void aMountThatHidesTheTargetsPluginsIsAFinding() throws Exception {
        ContainerSettings read =
                ContainerSettings.read(
                        new FakeContainer(), Instant.now(), new Member("127.0.0.1", 8848), "salt");
        List<String> stock = List.of("plugins/default-auth-plugin-3.2.2.jar");
        assertThat(read.mountedPlugins("a", stock, List.of("/home/nacos/plugins"), Set.of()))
                .get()
                .asString()
                .contains("plugins-hidden", stock.get(0));
        assertThat(
                        read.mountedPlugins(
                                "a",
                                stock,
                                List.of(
                                        "/home/nacos/plugins/peer-finder",
                                        "/home/nacos/plugins/own.jar"),
                                Set.of()))
                .isEmpty();
    }
}

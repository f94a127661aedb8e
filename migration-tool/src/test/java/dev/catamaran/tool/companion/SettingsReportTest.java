package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** From the {@code /proc} folder of a 1.x server to its report and the next servers' settings. */
class SettingsReportTest {

    private static final Member ADDRESS = Member.parse("127.0.0.1:8848").orElseThrow();
    private static final String SECRET = "hidden0123456789012345678901234567890123456789ab";
    private static final String LOGINS = "-Dnacos.core.auth.enabled=true";
    private static final String FILE =
            """
            db.url.0=jdbc:mysql://127.0.0.1:1/nacos
            db.user=nacos
            db.password=hidden
            server.tomcat.basedir=
            server.tomcat.max-http-post-size=10MB
            management.endpoints.web.exposure.include=*
            nacos.naming.empty-service.auto-clean=true
            nacos.istio.mcp.server.enabled=false
            nacos.core.auth.system.type=nacos
            nacos.core.auth.enabled=false
            nacos.core.auth.enable.userAgentAuthWhite=true
            nacos.core.auth.server.identity.key=
            nacos.core.auth.default.token.secret.key=%s
            """
                    .formatted(SECRET);

    @TempDir Path folder;

    private Instant started = Instant.MAX.minusSeconds(60);

    private String release = "1.4.1";

    private String location = "file:HOME/conf/";
    private final Map<String, byte[]> inJar = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    @Test
    void theMetricsRouteThatNacos20HasInItsJarStaysOn() throws Exception {
        release = "2.0.4";
        Path saved = Files.write(folder.resolve("saved.json"), process("", "", "").toJson());
        Files.writeString(
                saved,
                Files.readString(saved).replace("management.endpoints", "#management.endpoints"));
        Path nacos = CompanionFiles.distribution(folder, "2.3.2");

        SuccessorSettings.write(
                nacos, home(), ADDRESS, Map.of(ProcessSettings.VARIABLE, saved.toString()));

        assertThat(nacos.resolve("conf/application.properties"))
                .content()
                .contains("exposure.include=prometheus,health");
    }

    /** The chart's URL names no zone, and the official image runs in Asia/Shanghai. */
    @ParameterizedTest
    @CsvSource({
        "2.3.2, '', '', %2B08:00",
        "2.3.2, '', TZ=Asia/Tokyo, %2B09:00",
        "2.1.2, -Duser.timezone=UTC, TZ=Asia/Tokyo, %2B00:00",
        "2.0.4, '', '', %2B08:00",
        "2.0.4, -Dnacos.standalone=true -Dspring.datasource.platform=mysql, '', ''",
        "1.4.2, '', '', ''",
        "2.4.3, '', '', ''"
    })
    void theNextServerStampsConfigsInTheZoneOfThoseBefore(
            String version, String flags, String environ, String offset) throws Exception {
        release = version;
        ProcessSettings process =
                JavaTimeZone.withSystemZone(process("", flags, environ), "GMT+0800\n");

        assertThat(new CompanionSettings(DatabaseSettings.of(process), "home").value("db.url.0"))
                .isEqualTo(
                        "jdbc:mysql://127.0.0.1:1/nacos"
                                + (offset.isEmpty()
                                        ? ""
                                        : "?sessionVariables=time_zone='" + offset + "'"));
    }

    @ParameterizedTest
    @CsvSource({
        "2.0.3,"
            + " nacos.core.auth.default.token.secret.key=SecretKey012345678901234567890123456789012345678901234567890123456789,"
            + " token secret is a published one",
        "2.0.3, nacos.core.auth.server.identity.value=security, identity is a published one",
        "2.0.3, nacos.core.auth.enable.userAgentAuthWhite=true, user agent",
        "1.4.1, management.endpoints.web.exposure.include=env, actuator routes (env)",
        "2.2.1, nacos.core.auth.enabled=false, loses its login page",
        "2.2.3, nacos.core.auth.enabled=false, authentication of clients is disabled"
    })
    void whatStaysOpenIsNamedWithoutItsSecret(String version, String line, String note)
            throws Exception {
        release = version;
        String closed =
                """
                nacos.core.auth.enabled=true
                nacos.core.auth.enable.userAgentAuthWhite=false
                nacos.core.auth.server.identity.key=serverIdentity
                nacos.core.auth.server.identity.value=hidden
                management.endpoints.web.exposure.include=health, prometheus
                """;
        assertThat(report(process(closed, "", "")).notes()).isEmpty();
        assertThat(report(process(closed + line, "", "")).notes().toString())
                .contains(note)
                .doesNotContain("SecretKey0", "hidden");
    }

    @ParameterizedTest
    @CsvSource({
        "2.0.3, '', true",
        "2.0.3, basedc userDn password filter.prefix, false",
        "2.2.3, '', false"
    })
    void theLdapSettingsOf20NeedASearchAccount(String version, String keys, boolean lost)
            throws Exception {
        release = version;
        String lines =
                "nacos.core.auth.system.type=ldap\n"
                        + keys.replaceAll("\\S+", "nacos.core.auth.ldap.$0=x\n");
        assertThat(
                        report(process(lines, LOGINS, "")).settings().stream()
                                .anyMatch(
                                        one ->
                                                one.needsAccept()
                                                        && one.key()
                                                                .equals(
                                                                        LdapCompatibility
                                                                                .LDAP_PATTERN)))
                .isEqualTo(lost);
    }

    @Test
    void nacos3KeepsAnOperatorsLoginSwitchAndLetsTheOtherFollow() throws Exception {
        release = "2.5.1";
        assertThat(
                        new ImageVariables(
                                        process("nacos.core.auth.admin.enabled=true", "", ""),
                                        "3.0.3",
                                        Optional.empty(),
                                        List.of())
                                .nacos2()
                                .get("SPRING_APPLICATION_JSON"))
                .contains(
                        "auth.admin.enabled\":\"true",
                        "auth.console.enabled\":\"${nacos.core.auth.enabled}");
    }

    @Test
    void inPlaceAVariableOfTheUnitStaysOutOfTheFileAndLogsKeepTheirNames() throws Exception {
        ProcessSettings process =
                process(
                        "# mine\ndb.password.0=${OF_UNIT}\ndb.user.0=${OF_SCRIPT}\n",
                        "",
                        "OF_UNIT=from-unit\0OF_SCRIPT=from-script");
        Files.writeString(
                Files.createDirectories(home().resolve("bin")).resolve("startup.sh"),
                "export OF_SCRIPT=from-script");
        Files.writeString(
                home().resolve("conf/application.properties"),
                "\nadded.in.the.soak=1\n",
                StandardOpenOption.APPEND);
        Path saved = Files.write(folder.resolve("saved.json"), process.toJson());
        Path nacos = CompanionFiles.distribution(folder, "2.5.1");
        Path file =
                Files.writeString(
                        nacos.resolve("conf/application.properties"),
                        "server.tomcat.accesslog.file-date-format=HH");

        SuccessorSettings.write(
                nacos, home(), ADDRESS, Map.of(ProcessSettings.VARIABLE, saved.toString()), true);

        assertThat(file)
                .content()
                .contains(
                        "# mine\ndb.password.0=${OF_UNIT}\n",
                        "\ndb.user.0=from-script\n",
                        "\nadded.in.the.soak=1\n")
                .doesNotContain("from-unit", "file-date-format");
    }

    @Test
    void nacos2GetsWhatTheProcessHad() throws Exception {
        ProcessSettings process =
                process(
                        "maxContent=5\nnacos.core.member.lookup.type=address-server\n",
                        LOGINS + " -Xmx600m -Duser.timezone=GMT+8 -Ddb.password=hidden2",
                        "TZ=Asia/Shanghai\0SERVER_TOMCAT_MAX_THREADS=9");
        Path saved = Files.write(folder.resolve("saved.json"), process.toJson());
        Path nacos = CompanionFiles.distribution(folder, "2.3.2");

        List<String> notes =
                SuccessorSettings.write(
                        nacos, home(), ADDRESS, Map.of(ProcessSettings.VARIABLE, saved.toString()));

        assertThat(notes).containsExactly("logins: on");
        assertThat(DatabaseSettings.entries(nacos.resolve("conf/application.properties")))
                .containsEntry("nacos.core.auth.enabled", "true")
                .containsEntry("nacos.core.auth.enable.userAgentAuthWhite", "false")
                .containsEntry(
                        "nacos.core.auth.server.identity.value",
                        DerivedIdentity.value(Base64.getDecoder().decode(SECRET)))
                .containsEntry("db.password.0", "hidden2")
                .containsEntry("server.tomcat.max-http-form-post-size", "10MB")
                .containsEntry("server.tomcat.threads.max", "9")
                .containsEntry("server.tomcat.accesslog.enabled", "false")
                .containsEntry("management.endpoints.web.exposure.include", "*")
                .containsEntry("maxContent", "5")
                .containsEntry("nacos.naming.use-new-raft.first", "true")
                .containsEntry("nacos.core.member.lookup.type", "address-server")
                .containsEntry("nacos.core.param.check.enabled", "false");
        assertThat(nacos.resolve("conf/catamaran.env"))
                .content()
                .contains(
                        "CUSTOM_NACOS_MEMORY='-Xmx600m'",
                        "_JAVA_OPTIONS='-Xms600m -Xmn300m -Xmx600m'",
                        "TZ='Asia/Shanghai'",
                        "--add-opens=java.base/java.util=ALL-UNNAMED",
                        "-Duser.timezone=GMT+8")
                .doesNotContain("hidden");
        assertThat(report(process).findings()).isEmpty();
        assertThat(report(process).heapMb()).isEqualTo(600);
    }

    @Test
    void theCompanionTakesNeitherTheClusterNorThePortsOfItsNeighbour() throws Exception {
        ProcessSettings process =
                process(
                        "nacos.core.member.lookup.type=address-server\nmanagement.server.port=1",
                        "",
                        "");

        assertThat(
                        new CompanionSettings(DatabaseSettings.of(process), "home")
                                .forCompanion(Map.of()))
                .containsEntry("nacos.core.member.lookup.type", "file")
                .doesNotContainKey("management.server.port");
    }

    @ParameterizedTest
    @CsvSource({
        "nacos.naming.expireInstance=false, '', nacos.naming.expireInstance",
        "nacos.istio.mcp.server.enabled=true, '', nacos.istio.mcp.server.enabled",
        "management.server.port=9000, '', management.server.port",
        "other=${NOT_SET}, '', other",
        "'', -javaagent:/a.jar=key=hidden, -javaagent:/a.jar",
        "'', -Djavax.net.ssl.trustStorePassword=hidden, javax.net.ssl.trustStorePassword",
        "db.password＝hidden, -XX:+UseG1GC, ",
        "hidden, '', "
    })
    void onlyAChangeOfBehaviourNeedsAcceptAndNoValueIsShown(String line, String flag, String key)
            throws Exception {
        SettingsReport report = report(process(line, flag, ""));

        assertThat(report.settings())
                .filteredOn(Setting::needsAccept)
                .map(Setting::key)
                .isEqualTo(key == null ? List.of() : List.of(key));
        assertThat(report.toString()).doesNotContain("hidden");
    }

    @Test
    void pluginsAndAChangedLogConfigurationAreListed() throws Exception {
        ProcessSettings process = process("", "-Dloader.path=member/plugins/cmdb", "");
        Files.createFile(Files.createDirectories(home().resolve("plugins/cmdb")).resolve("a.jar"));
        Files.writeString(home().resolve("conf/nacos-logback.xml"), "<configuration/>");

        assertThat(report(process).settings())
                .filteredOn(Setting::needsAccept)
                .map(Setting::key)
                .containsExactly("plugins/cmdb/a.jar", "conf/nacos-logback.xml");
    }

    @Test
    void allFindingsComeAtOnce() throws Exception {
        ProcessSettings process =
                process(
                        """
                        server.ssl.enabled=true
                        server.port=8849
                        nacos.core.auth.system.type=oidc
                        nacos.core.auth.ldap.password=${NOT_SET}
                        nacos.core.auth.default.token.secret.key=short
                        """,
                        LOGINS + " -DembeddedStorage=true",
                        "");

        assertThat(report(process, "2.2.3").findings())
                .map(Finding::check)
                .containsExactlyInAnyOrder(
                        "tls",
                        "address",
                        "auth-plugin",
                        "unreadable-setting",
                        "token-secret",
                        "embedded-storage",
                        "distribution");
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "false, tls"})
    void anOfflineUpgradeKeepsDerbyAPluginAndTlsThatAcceptsPlainConnections(
            boolean compatibility, String refusal) throws Exception {
        String properties =
                """
                nacos.core.auth.system.type=oidc
                nacos.remote.server.rpc.tls.enableTls=true
                nacos.remote.server.rpc.tls.compatibility=%s
                """;
        ProcessSettings process =
                DatabaseSettings.forUpgrade(
                        process(properties.formatted(compatibility), "-DembeddedStorage=true", ""),
                        true);

        assertThat(report(process, "2.5.2").findings())
                .map(Finding::check)
                .containsExactlyElementsOf(refusal.lines().toList());
        CarriedSettings carried = new CarriedSettings(DatabaseSettings.of(process));
        assertThat(carried.options()).contains("-DembeddedStorage=true");
        assertThat(carried.properties())
                .containsEntry("nacos.remote.server.rpc.tls.enableTls", "true");
    }

    @ParameterizedTest
    @CsvSource({
        "'\"\"', '', false",
        "derby, '', false",
        "'\"\"', -DembeddedStorage=true, true",
        "MySQL, -DembeddedStorage=true, false",
        "other, -Dnacos.standalone=true, true"
    })
    void storageIsDecidedAsByNacos1(String platform, String flag, boolean embedded)
            throws Exception {
        DatabaseSettings read =
                DatabaseSettings.of(process("spring.datasource.platform=" + platform, flag, ""));

        assertThat(read.platform()).isEqualTo(embedded ? "derby" : "mysql");
    }

    @Test
    void aFileChangedAfterTheStartIsAFindingOnlyWithLogins() throws Exception {
        started = Instant.EPOCH;
        SettingsReport open = report(process("", "", ""));

        assertThat(open.findings()).isEmpty();
        assertThat(open.notes())
                .filteredOn(note -> !note.startsWith(SecurityNotes.PREFIX))
                .singleElement()
                .asString()
                .contains("was changed");
        assertThat(report(process("", LOGINS, "")).findings())
                .map(Finding::check)
                .containsExactly("changed-settings");
    }

    @Test
    void digestsDifferOnlyInWhatDiffers() throws Exception {
        Map<String, String> one = report(process("", LOGINS, "")).digests();
        Map<String, String> other =
                report(process(CompanionSettings.OLD_SECRET + "=x" + SECRET, LOGINS, "")).digests();

        assertThat(other.get("token secret")).isNotEqualTo(one.get("token secret"));
        assertThat(other.get("database")).isEqualTo(one.get("database"));
    }

    @Test
    void anUnreadableProcessOrAnotherHomesIsRefused() throws Exception {
        process("", "", "");

        assertThatThrownBy(() -> RunningServer.read(folder, folder.resolve("proc"), started))
                .hasMessageContaining("is not the Nacos server of");
        Files.delete(folder.resolve("proc/environ"));
        assertThatThrownBy(() -> RunningServer.read(home(), folder.resolve("proc"), started))
                .hasMessageContaining("cannot be read");
    }

    @Test
    void withoutAReadingAStartScriptWithLoginsIsRefused() throws Exception {
        CompanionFiles.home(folder, FILE);
        Files.writeString(
                Files.createDirectories(home().resolve("logs")).resolve("start.out"),
                "java " + LOGINS);
        Path nacos = CompanionFiles.distribution(folder, "2.5.1");

        assertThatThrownBy(() -> SuccessorSettings.write(nacos, home(), ADDRESS, Map.of()))
                .hasMessageContaining("logs/start.out turns them on");
        assertThat(nacos.resolve("conf/application.properties.dist")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "zh_CN.UTF-8, C.utf8 zh_CN.utf8, zh_CN.UTF-8",
        "zh_CN.UTF-8, C C.utf8, C.UTF-8",
        "zh_CN.GBK, C zh_CN.GBK en_US.utf8, en_US.UTF-8",
        "'', C POSIX, "
    })
    void theLocaleIsAnInstalledOneWithUtf8(String old, String installed, String chosen) {
        assertThat(JvmSettings.utf8Locale(Map.of("LANG", old), List.of(installed.split(" "))))
                .isEqualTo(Optional.ofNullable(chosen));
    }

    private Path home() {
        return folder.resolve("member");
    }

    private ProcessSettings process(String more, String flags, String environ) throws Exception {
        Path home = CompanionFiles.home(folder, FILE + more);
        Path jar = CompanionFiles.distribution(folder, release).resolve("target/nacos-server.jar");
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            for (Map.Entry<String, byte[]> entry : inJar.entrySet()) {
                Files.createDirectories(zip.getPath(entry.getKey()).getParent());
                Files.write(zip.getPath(entry.getKey()), entry.getValue());
            }
        }
        Path proc = Files.createDirectories(folder.resolve("proc"));
        String command =
                ("java -server %s -Dnacos.member.list= -Dnacos.home=%s -jar %s"
                                + " --spring.config.additional-location=%s"
                                + " --server.max-http-header-size=524288 nacos.nacos")
                        .formatted(flags, home, jar, location.replace("HOME", home.toString()));
        Files.writeString(proc.resolve("cmdline"), command.replaceAll(" +", "\0"));
        Files.writeString(proc.resolve("environ"), environ);
        Files.deleteIfExists(proc.resolve("cwd"));
        Files.createSymbolicLink(proc.resolve("cwd"), folder);
        return RunningServer.read(home, proc, started);
    }

    private SettingsReport report(ProcessSettings process) throws Exception {
        return report(process, "2.5.1");
    }

    private SettingsReport report(ProcessSettings process, String target) throws Exception {
        return SettingsReport.of(
                home(),
                DatabaseSettings.of(process),
                Optional.of(CompanionFiles.distribution(folder, target)),
                Optional.of(ADDRESS),
                "salt",
                environment);
    }

    @ParameterizedTest
    @CsvSource({
        "3.2.4, nacos.core.auth.plugin.nacos.token., nacos.core.auth.system.type, db., false",
        "3.2.4, nacos.core.auth.plugin.nacos.token., nacos.core.auth.system.type, db., true",
        "3.3.1, nacos.plugin.auth.nacos.token., nacos.plugin.auth.type,"
                + " nacos.plugin.datasource.db., false",
        "3.3.1, nacos.plugin.auth.nacos.token., nacos.plugin.auth.type,"
                + " nacos.plugin.datasource.db., true"
    })
    void nacos33GetsEachValueUnderTheNameThatItPrefers(
            String running, String token, String type, String db, boolean inPlace)
            throws Exception {
        release = running;
        String padded =
                Base64.getEncoder()
                        .encodeToString(
                                "a secret of thirty-two letters.."
                                        .getBytes(StandardCharsets.UTF_8));
        ProcessSettings process =
                process(
                        "%1$ssecret.key=%2$s\n%1$sexpire.seconds=3600\n%3$s=ldap\n%4$surl.0=jdbc:mysql://127.0.0.1:2,127.0.0.1:3/own\n%4$spool.config.maximumPoolSize=77\n"
                                .formatted(token, padded, type, db),
                        "",
                        "");
        Map<String, String> wanted =
                Map.of(
                        "nacos.plugin.auth.nacos.token.secret.key", padded,
                        "nacos.plugin.auth.nacos.token.expire.seconds", "3600",
                        "nacos.plugin.auth.type", "ldap",
                        "nacos.plugin.datasource-dialect.type", "mysql",
                        "nacos.plugin.datasource.db.url.0",
                                "jdbc:mysql://127.0.0.1:2,127.0.0.1:3/own",
                        "nacos.plugin.datasource.db.password.0", "hidden",
                        "nacos.plugin.datasource.db.pool.config.maximumPoolSize", "77");

        Path nacos = writeFor("3.3.2", process, inPlace);
        NacosProperties onHost =
                new NacosProperties(
                        DatabaseSettings.entries(nacos.resolve("conf/application.properties")),
                        Map.of(),
                        Map.of());
        Map<String, String> variables =
                new ImageVariables(process, "3.3.2", Optional.empty(), List.of()).nacos2();
        NacosProperties inImage =
                new NacosProperties(
                        JsonMapper.shared()
                                .readValue(
                                        variables.get("SPRING_APPLICATION_JSON"),
                                        new TypeReference<Map<String, String>>() {}),
                        Map.of(),
                        variables);

        wanted.forEach(
                (key, value) -> {
                    assertThat(onHost.get(key)).as(key).contains(value);
                    assertThat(inImage.get(key)).as(key).contains(value);
                });
        assertThat(SettingsChecks.ofProcess(process, false, Optional.empty())).isEmpty();
    }

    @Test
    void onlyNacos33PrefersTheNewNames() throws Exception {
        String both =
                """
                nacos.core.auth.plugin.nacos.token.expire.seconds=3600
                nacos.plugin.auth.nacos.token.expire.seconds=600
                """;
        for (Map.Entry<String, String> server :
                Map.of("3.2.4", "3600", "3.3.1", "600").entrySet()) {
            release = server.getKey();
            CompanionSettings next =
                    new CompanionSettings(DatabaseSettings.of(process(both, "", "")), "home");

            assertThat(next.value(CompanionSettings.EXPIRY)).isEqualTo(server.getValue());
        }
    }

    @Test
    void aSecretFromAVariableStaysOutOfTheFileOfNacos33() throws Exception {
        release = "3.3.1";
        ProcessSettings process =
                process(
                        "nacos.plugin.datasource.db.password.0=${OWN_PASSWORD}\n",
                        "",
                        "OWN_PASSWORD=private");

        assertThat(writeFor("3.3.2", process, true).resolve("conf/application.properties"))
                .content()
                .contains("${OWN_PASSWORD}")
                .doesNotContain("private");
    }

    @Test
    void aNacos3KeepsItsPortAndPathAndOpensNothing() throws Exception {
        release = "3.0.3";
        ProcessSettings process =
                process("nacos.server.main.port=9000\nnacos.server.contextPath=\n", "", "");
        Map<String, String> variables =
                new ImageVariables(process, "3.1.0", Optional.empty(), List.of()).nacos2();
        assertThat(variables).containsEntry("NACOS_APPLICATION_PORT", "9000");
        assertThat(variables.get("SPRING_APPLICATION_JSON").replace("\"", ""))
                .contains(
                        "nacos.server.contextPath:/,",
                        "auth.admin.enabled:true",
                        "auth.console.enabled:true",
                        "compatibility.admin.enabled:false")
                .doesNotContain("param.check");
    }

    @Test
    void aPortThatStaysSetDoesNotReachTheConsoleOfNacos3() throws Exception {
        ProcessSettings inFile = process("server.port=8848", "", "");
        assertThat(settingsFor3(inFile)).doesNotContain("\"server.port");
        assertThat(
                        List.of(
                                settingsFor3(inFile, folder.toString()),
                                settingsFor3(process("", "", "SERVER_PORT=8848")),
                                settingsFor3(process("", "-Dserver.port=8848", ""))))
                .allMatch(json -> json.contains("\"server.port\":\"${web.port."));
    }

    @Test
    void derbyGetsTimeToBootUnlessTheOperatorHasSetALimit() throws Exception {
        String key = "db.pool.config.connectionTimeout";
        String standalone = "-Dnacos.standalone=true";
        assertThat(settingsFor3(process("", standalone, ""))).contains(key + "\":\"30000");
        assertThat(settingsFor3(process(key + "=9000", standalone, "")))
                .contains(key + "\":\"9000");
    }

    @ParameterizedTest
    @CsvSource({"'', WARN", "=debug, WARN", "=ERROR, ERROR"})
    void nacos3GetsALogLevelThatHidesItsSecrets(String own, String level) throws Exception {
        release = "2.5.1";
        String key = "logging.level.com.alibaba.nacos.core";
        ProcessSettings process = process(own.isEmpty() ? "" : key + own, "", "");
        ImageVariables image = new ImageVariables(process, "3.0.3", Optional.empty(), List.of());
        assertThat(List.of(image.nacos2(), image.trial()))
                .map(variables -> variables.get("SPRING_APPLICATION_JSON"))
                .allMatch(json -> json.contains("\"%s\":\"%s\"".formatted(key, level)));

        for (boolean inPlace : List.of(false, true)) {
            assertThat(
                            NacosProperties.parse(
                                    Files.readAllBytes(
                                            writeFor3(process, inPlace)
                                                    .resolve("conf/application.properties"))))
                    .containsEntry(key, level);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-Dlogging.level.com.alibaba.nacos.core=info, ''",
        "'', LOGGING_LEVEL_COM_ALIBABA_NACOS_CORE=info"
    })
    void aLogLevelThatAUnitPassesOnIsOverridden(String option, String variable) throws Exception {
        release = "2.5.1";
        assertThat(writeFor3(process("", option, variable), true).resolve("conf/catamaran.env"))
                .content()
                .contains("\"logging.level.com.alibaba.nacos.core\":\"WARN\"");
    }

    @Test
    void theLogConfigurationOfNacos3HidesItsSecretsAfterAReloadToo() throws Exception {
        release = "2.5.1";
        ProcessSettings process = process("", "", "");
        Path file = writeFor3(process, true).resolve("conf/nacos-logback.xml");
        Files.writeString(file, "<configuration>\n</configuration>\n");

        writeFor3(process, true);
        writeFor3(process, true);

        assertThat(file)
                .content()
                .containsOnlyOnce("<logger name=\"com.alibaba.nacos.core\" level=\"WARN\"/>")
                .containsOnlyOnce("remote.client\" level=\"OFF\"/>\n</configuration>");
    }

    private Path writeFor3(ProcessSettings process, boolean inPlace) throws Exception {
        return writeFor("3.0.3", process, inPlace);
    }

    private Path writeFor(String target, ProcessSettings process, boolean inPlace)
            throws Exception {
        write("member/bin/startup.sh", "");
        environment.put(
                ProcessSettings.VARIABLE,
                Files.write(folder.resolve("saved.json"), process.toJson()).toString());
        Path nacos = CompanionFiles.distribution(folder, target);
        SuccessorSettings.write(nacos, home(), ADDRESS, environment, inPlace);
        return nacos;
    }

    private static String settingsFor3(ProcessSettings process, String... mounts) throws Exception {
        return new ImageVariables(process, "3.0.3", Optional.empty(), List.of(mounts))
                .nacos2()
                .get("SPRING_APPLICATION_JSON");
    }

    /** Spring reads a folder without "file:" too, but the jar's own file then overrides it. */
    @ParameterizedTest
    @CsvSource({
        "2.2.3, file:HOME/conf/, /registry, true",
        "2.2.3, HOME/conf/, /nacos, true",
        "1.4.1, optional:file:HOME/conf/, /nacos, true",
        "1.4.0, HOME/conf/, /registry, true",
        "2.2.3, '', /nacos, false"
    })
    void filesCountAsTheReleaseReadsThem(String version, String given, String path, boolean read)
            throws Exception {
        release = version;
        location = given;
        inJar.put(
                "BOOT-INF/classes/application.properties",
                "server.servlet.contextPath=/nacos".getBytes(UTF_8));
        ProcessSettings process = process("server.servlet.contextPath=/registry", "", "");
        assertThat(new ImageVariables(process).contextPath()).isEqualTo(path);
        assertThat(process.properties().get("db.user").isPresent()).isEqualTo(read);
        assertThat(RunningServer.overriddenByJar(process).isPresent())
                .isEqualTo(read && path.equals("/nacos"));
    }

    @ParameterizedTest
    @CsvSource({"1.4.8, '', 1", "2.0.4, '', 1", "2.1.0, AAAA, 2", "2.5.1, AAAA, 2"})
    void theReleaseDecidesWhichTokenKeysCount(String version, String prefix, String expiry)
            throws Exception {
        release = version;
        String lines =
                String.join(
                        "\n",
                        CompanionSettings.SECRET + "=AAAA" + SECRET,
                        CompanionSettings.OLD_EXPIRY + "=1",
                        CompanionSettings.EXPIRY + "=2");
        assertThat(
                        new CompanionSettings(
                                        DatabaseSettings.of(process(lines, LOGINS, "")), "home")
                                .forSuccessor(Map.of()))
                .containsEntry(CompanionSettings.SECRET, prefix + SECRET)
                .containsEntry(CompanionSettings.EXPIRY, expiry);
    }

    @ParameterizedTest
    @CsvSource({
        "2.0.3, datasource.platform=derby, '', mysql",
        "2.1.2, datasource.platform=mariadb, '', mysql",
        "2.2.3, sql.init.platform=derby, '', mysql",
        "2.2.3, sql.init.platform=derby, -DembeddedStorage=true, derby",
        "2.1.2, sql.init.platform=mysql, -Dnacos.standalone=true, derby",
        "2.2.0, sql.init.platform=mysql, -Dnacos.standalone=true, mysql"
    })
    void theReleaseDecidesTheStore(String version, String line, String flag, String store)
            throws Exception {
        release = version;
        assertThat(DatabaseSettings.of(process("spring." + line, flag, "")).platform())
                .isEqualTo(store);
    }

    @ParameterizedTest
    @CsvSource({
        "site, encryption.spi.EncryptionPluginService, Mirror, true",
        "nacos-aes, encryption.spi.X, com.alibaba.nacos.Aes, true",
        "default-auth, auth.spi.X, com.alibaba.nacos.plugin.auth.impl.X, false",
        "nacos-datasource, datasource.mapper.Mapper, dm.X, false",
        "jasypt, '', '', true",
        "spring-boot, '', '', false"
    })
    void codeInsideTheJarIsLostUntilTheTargetHasIt(
            String name, String service, String provider, boolean lost) throws Exception {
        release = "2.2.3";
        String pom = "META-INF/maven/com.alibaba.nacos/%s/pom.properties";
        byte[] version = ("version=" + release).getBytes(UTF_8);
        ByteArrayOutputStream library = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(library)) {
            zip.putNextEntry(
                    new ZipEntry(
                            service.isEmpty()
                                    ? "META-INF/spring.factories"
                                    : "META-INF/services/com.alibaba.nacos.plugin." + service));
            zip.write(("# licence\r\n" + provider + "\r\n").getBytes(UTF_8));
            if (name.equals("default-auth")) {
                zip.putNextEntry(new ZipEntry(pom.formatted(name)));
                zip.write(version);
            }
        }
        inJar.put(pom.formatted("nacos-console"), version);
        inJar.put("BOOT-INF/lib/" + name + "-1.0.jar", library.toByteArray());
        ProcessSettings process = process("", "", "");
        assertThat(report(process).lostPlugins()).hasSize(lost ? 1 : 0);
        write("nacos-2.5.1/plugins/" + name + "-2.0.jar", "");
        assertThat(report(process).lostPlugins()).isEmpty();
    }

    @Test
    void inPlaceTheHomesPluginsAndTheUnitsOptionsStay() throws Exception {
        release = "2.2.3";
        String flags =
                "-javaagent:/unit.jar -XX:+UseG1GC -Dserver.port=8848 -javaagent:/opt/script.jar";
        ProcessSettings process =
                process(
                        "",
                        flags + " -Dloader.path=member/plugins,extra",
                        "JAVA_OPT=" + flags + " -jar a.jar");
        write("member/bin/startup.sh", "JAVA_OPT=\"${JAVA_OPT} -javaagent:${AGENTS}/script.jar\"");
        write("member/plugins/a.jar", "");
        Path outside = write("extra/b.jar", "");
        environment.put(InheritedEnvironment.FILE, folder.resolve("proc/environ").toString());
        environment.put(InheritedEnvironment.UNIT, "nacos");
        assertThat(report(process).settings())
                .filteredOn(one -> one.fate() == Setting.Fate.DROPPED)
                .map(Setting::key)
                .containsExactly("-javaagent:/opt/script.jar", outside.toString());

        environment.put(
                ProcessSettings.VARIABLE,
                Files.write(folder.resolve("saved.json"), process.toJson()).toString());
        Path nacos = CompanionFiles.distribution(folder, "3.0.3");
        SuccessorSettings.write(nacos, home(), ADDRESS, environment, true);
        assertThat(nacos.resolve("conf/catamaran.env"))
                .content()
                .contains("-XX:-UseConcMarkSweepGC", "\"server.port\":\"${web.port.");

        write("member/bin/startup.sh", "source /etc/profile");
        assertThat(report(process).settings())
                .filteredOn(Setting::needsAccept)
                .map(Setting::key)
                .contains("-javaagent:/unit.jar");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void anOptionStaysAnOptionUnlessItIsASecretOrTheDriverSetsIt() throws Exception {
        release = "2.2.3";
        String kept = "-Dnacos.core.notify.ring-buffer-size=65536";
        ProcessSettings process =
                process("", kept + " -Dnacos.cmdb.password=hidden -Dnacos.console.port=81", "");
        CarriedSettings carried =
                new CompanionSettings(DatabaseSettings.of(process), "home").carried();

        assertThat(carried.options()).containsExactly(kept);
        assertThat(carried.properties()).containsKeys("nacos.cmdb.password", "nacos.console.port");
    }

    @ParameterizedTest
    @CsvSource({
        "1.4.3, functionMode=naming, false",
        "2.2.3, functionMode=config, false",
        "2.3.2, functionMode=config, true",
        "2.5.1, deployment.type=server, false"
    })
    void aSettingBlocksOnlyIfTheRunningReleaseObeysIt(String version, String option, boolean blocks)
            throws Exception {
        release = version;

        assertThat(report(process("", "-Dnacos." + option, "")).settings())
                .filteredOn(Setting::needsAccept)
                .hasSize(blocks ? 1 : 0);
    }

    @Test
    void anIgnoredFunctionModeDoesNotTakeEffectOnTheTarget() throws Exception {
        release = "2.2.3";
        ProcessSettings process = process("", "-Dnacos.functionMode=config", "");
        Path saved = Files.write(folder.resolve("saved.json"), process.toJson());
        Path nacos = CompanionFiles.distribution(folder, "2.5.1");

        SuccessorSettings.write(
                nacos, home(), ADDRESS, Map.of(ProcessSettings.VARIABLE, saved.toString()));

        assertThat(nacos.resolve("conf/catamaran.env"))
                .content()
                .contains("_JAVA_OPTIONS='-Dnacos.functionMode='");
        assertThat(new ImageVariables(process).nacos2()).containsEntry("FUNCTION_MODE", "all");
        assertThat(new ImageVariables(process).companion())
                .containsEntry("FUNCTION_MODE", "config");
    }
}

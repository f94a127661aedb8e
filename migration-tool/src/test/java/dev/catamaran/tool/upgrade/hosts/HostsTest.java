package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.companion.Setting;
import dev.catamaran.tool.upgrade.Simulation;
import dev.catamaran.tool.upgrade.file.Hosts.Host;
import dev.catamaran.tool.upgrade.file.InvalidFileException;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.NodeSettings;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.Ssh;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The platform's decisions, from what a host reports. ScenarioIT runs it on real hosts. */
class HostsTest {

    private static final String HEALTHY =
            """
            Welcome to this host!
            root=1
            pid=42
            user=nacos
            unit=nacos
            parent=systemd
            home=/opt/nacos
            heap=2g
            beside-home=1
            user-home=/home/nacos
            home-found=1
            home-writable=1
            data-mb=10
            free-mb=5000
            memory-mb=4000
            java=17
            java-8=/usr/lib/jvm/8
            java-21=/usr/lib/jvm/21
            java-17=/usr/lib/jvm/17
            """;

    private static String text(String facts) {
        String nodes =
                IntStream.rangeClosed(1, 3)
                        .mapToObj(
                                i ->
                                        HostsInit.node(
                                                "10.0.0." + i + ":8848",
                                                "ops@10.0.0." + i,
                                                Facts.parse(facts),
                                                "2",
                                                Path.of("n.tar.gz")))
                        .collect(Collectors.joining());
        return "platform: hosts\nnacos2: n.tar.gz\ncompanion: 10.0.0.1:8858\nnodes:\n" + nodes;
    }

    private static Host first(String text) throws InvalidFileException {
        UpgradeFile file = UpgradeFileReader.parse("u", text);
        return file.hosts().orElseThrow().at("10.0.0.1:8858").orElseThrow();
    }

    @Test
    void initTakesTheOldestJavaThatFitsAndFoldersBesideTheHome() throws Exception {
        assertThat(first(text(HEALTHY)))
                .isEqualTo(
                        new Host(
                                "10.0.0.1:8848",
                                "ops@10.0.0.1",
                                "/opt/nacos",
                                "nacos",
                                "nacos",
                                "/usr/lib/jvm/17",
                                "/opt/nacos-upgrade",
                                "/opt/nacos-2",
                                2048));
    }

    @Test
    void onlyAFileThatAsksForThePacketFilterGetsIt() throws Exception {
        assertThat(UpgradeFileReader.parse("u", text(HEALTHY)).packetFilter()).isTrue();
        assertThat(
                        UpgradeFileReader.parse("u", text(HEALTHY) + "packet-filter: Off")
                                .packetFilter())
                .isFalse();
        assertThat(
                        UpgradeFileReader.parse("u", text(HEALTHY) + "packet-filter: true")
                                .packetFilter())
                .isTrue();
        assertThatThrownBy(() -> first(text(HEALTHY) + "packet-filter: nft"))
                .hasMessageContaining("write true or false");
    }

    @Test
    void aReleasedFileKeepsItsSeparateLayout() throws Exception {
        assertThat(UpgradeFileReader.parse("u", text(HEALTHY)).hosts().orElseThrow().inPlace())
                .isFalse();
        assertThat(
                        UpgradeFileReader.parse("u", text(HEALTHY) + "layout: in-place")
                                .hosts()
                                .orElseThrow()
                                .inPlace())
                .isTrue();
        assertThatThrownBy(() -> first(text(HEALTHY) + "layout: inplace"))
                .hasMessageContaining("Write in-place or separate");
    }

    @Test
    void withoutJavaAndRightsAllGoesIntoTheUsersHome() throws Exception {
        Host host = first(text(HEALTHY + "java-17=\njava-21=\nbeside-home=\n"));

        assertThat(host.java()).isEqualTo("/home/nacos/nacos-upgrade/java");
        assertThat(host.nacos2()).isEqualTo("/home/nacos/nacos-2");
        assertThat(HostFindings.copiesJava(host)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"/opt/nacos", "/opt/nacos/home", "''"})
    void aUserWhoOwnsOnlyTheHomeGetsFoldersInsideIt(String userHome) throws Exception {
        String text = text(HEALTHY + "beside-home=\nuser-home=" + userHome) + "layout: in-place";

        assertThat(first(text).dir()).isEqualTo("/opt/nacos/nacos-upgrade");
        assertThatThrownBy(() -> first(text.replace("nacos-upgrade", "data")))
                .hasMessageContaining("overlap");
    }

    @Test
    void aServerOnThisMachineHasNoSshAndKeepsItsUnpackedDownload() throws Exception {
        String node =
                HostsInit.node(
                        "127.0.0.1:8848",
                        "",
                        Facts.parse(HEALTHY),
                        "2.5.2",
                        Path.of("/opt/nacos-2.5.2"));
        UpgradeFile file =
                UpgradeFileReader.parse(
                        "u", "platform: hosts\nway: single\nnacos2: n\nnodes:\n" + node);
        Host host = file.hosts().orElseThrow().machines().get(0);

        assertThat(host.ssh()).isEmpty();
        assertThat(host.nacos2()).isEqualTo("/opt/nacos-2.5.2-new");
        assertThat(file.hosts().orElseThrow().programs()).doesNotContain("ssh");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /opt/nacos-upgrade | /opt/my files | nodes.dir: '/opt/my files' cannot be used
                    /opt/nacos-upgrade | /opt/../etc | nodes.dir: '/opt/../etc' cannot be used
                    /opt/nacos-upgrade | / | nodes.dir: '/' cannot be used
                    /opt/nacos-upgrade | /opt | home, dir and nacos2 overlap
                    /opt/nacos-upgrade | /opt/nacos/nacos-upgrade | home, dir and nacos2 overlap
                    /opt/nacos-2 | /opt/nacos/ | home, dir and nacos2 overlap
                    ops@10.0.0.1 | -oProxyCommand=x | nodes.ssh: '-oProxyCommand=x' cannot be used
                    heap: 2g | heap: 2 | nodes.heap: '2' cannot be used
                    heap: 2g | hepa: 2g | nodes.hepa: unknown key
                    10.0.0.1:8858 | 10.0.0.9:8858 | the companion runs on a node
                    nacos2: n.tar.gz | soak: 1m | the key nacos2 is missing
                    """)
    void aWrongValueIsNamed(String right, String wrong, String message) {
        assertThatThrownBy(() -> first(text(HEALTHY).replace(right, wrong)))
                .hasMessageContaining(message);
    }

    private static List<String> checks(String facts) throws InvalidFileException {
        Host host = first(text(HEALTHY));
        List<Finding> findings =
                new ArrayList<>(HostFindings.ofAccess(host, Facts.parse(facts), true));
        findings.addAll(HostFindings.ofCapacity(host, Facts.parse(facts), true, 2048));
        return findings.stream().map(Finding::check).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "missing=tar, program-missing",
        "as-user=0, rights",
        "root=, rights",
        "home-writable=, rights",
        "home-found=, home",
        "pid=, home",
        "user=root, user",
        "unit=other, unit",
        "container=1, container",
        "foreign-unit=nacos2, unit-exists",
        "nacos2-files=3, folder-exists",
        "dir-files=3, folder-exists",
        "java=8, java",
        "in-place-obstacle=no script, layout",
        "free-mb=900, disk",
        "data-filesystem=tmpfs, data-volatile",
        "memory-mb=1000, memory"
    })
    void eachFaultOfAHostIsOneFinding(String fact, String check) throws Exception {
        assertThat(checks(HEALTHY)).isEmpty();
        assertThat(checks(HEALTHY + fact)).containsExactly(check);
    }

    @ParameterizedTest
    @CsvSource({
        "starters=/etc/cron.d/nacos, other-starter",
        "dependents=seata.service, dependent-unit"
    })
    void whatCanStartTheOldServerIsAFindingUntilItIsAccepted(String fact, String check)
            throws Exception {
        Host host = first(text(HEALTHY));
        assertThat(HostFindings.ofOtherStarters(host, Facts.parse(fact), Set.of()))
                .extracting(Finding::check)
                .containsExactly(check);
        assertThat(HostFindings.ofOtherStarters(host, Facts.parse(fact), Set.of(check))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1, false, true",
        "0, true, true",
        "1, true, false",
        "0, false, false",
        "'', true, false"
    })
    void theOpenDatabaseMustBeOfTheKindThatTheSettingsName(
            String open, boolean named, boolean refused) throws Exception {
        assertThat(
                        HostFindings.ofStore(
                                        first(text(HEALTHY)),
                                        Facts.parse("derby-open=" + open),
                                        named)
                                .isPresent())
                .isEqualTo(refused);
    }

    @Test
    void aRebootMustStartWhatRunsAndNothingElse() throws Exception {
        Facts units =
                Facts.parse(
"""
unit.nacos=disabled active
unit.catamaran=enabled inactive
unit.nacos2=disabled active
unit.nacos-2.5.1=disabled failed
script-refuses=1
""");
        assertThat(
                        HostFindings.ofBoot(
                                first(text(HEALTHY)),
                                Facts.parse("unit.nacos=enabled inactive"),
                                true))
                .isEmpty();
        assertThat(HostFindings.ofBoot(first(text(HEALTHY)), units, false))
                .map(problem -> problem.replaceFirst(".*: ", ""))
                .containsExactly(
                        "systemctl disable catamaran",
                        "systemctl enable nacos2",
                        "mv /opt/nacos/bin/startup-nacos.sh /opt/nacos/bin/startup.sh");
    }

    @ParameterizedTest
    @CsvSource({"255, 7", "1, 0"})
    void onlyAFailedConnectionIsRetried(int exitCode, int retries) {
        List<String> log = new ArrayList<>();
        assertThatThrownBy(
                        () ->
                                Ssh.retry(
                                        new Simulation(1).observer().ticker(),
                                        log::add,
                                        () -> {
                                            throw new StepFailedException.CommandFailed(
                                                    "stop failed", exitCode);
                                        }))
                .hasMessage("stop failed");
        assertThat(log).hasSize(retries);
    }

    @Test
    void aSupervisorWouldRestartTheOldServer() {
        assertThat(HostFindings.unmanaged("a", Facts.parse("unit=none\nparent=supervisord")))
                .isPresent();
        assertThat(HostFindings.unmanaged("a", Facts.parse("unit=none\nparent=systemd"))).isEmpty();
    }

    @Test
    void theHeapMustHoldTheLongPollsOfANodeThatIsDown() throws Exception {
        int needed = HostFindings.memberHeapMb(64_000, 3, 1_000);

        assertThat(needed).isEqualTo(2_812);
        assertThat(
                        HostFindings.ofCapacity(
                                first(text(HEALTHY)), Facts.parse(HEALTHY), false, needed))
                .singleElement()
                .extracting(Finding::remedy)
                .isEqualTo("write heap: 2812m or more for this node");
    }

    private static NodeSettings settings(boolean logins, String secret, Setting... all) {
        return new NodeSettings(
                logins,
                List.of(all),
                List.of(),
                Map.of("token secret", secret),
                List.of(),
                false,
                "mysql",
                "nacos");
    }

    @Test
    void nodesThatDifferAndLostSettingsAreFindings() {
        Setting lost =
                new Setting("-javaagent", "JVM flag", Setting.Fate.DROPPED, "no agent", true);
        Map<String, NodeSettings> nodes =
                new TreeMap<>(
                        Map.of(
                                "a",
                                settings(true, "1", lost),
                                "b",
                                settings(true, "2"),
                                "c",
                                settings(false, "1")));

        CheckResult result = NodeSettings.judge(nodes, false, false, Set.of());

        assertThat(result.findings())
                .extracting(Finding::evidence)
                .containsExactly(
                        "-javaagent (JVM flag) is dropped: no agent",
                        "the authentication setting differs between [a, b] and [c]",
                        "the token secret differs between [a, c] and [b]",
                        "authentication is enabled, and the driver has no credentials");
        CheckResult accepted =
                NodeSettings.judge(
                        Map.of("a", settings(true, "1", lost)), true, false, Set.of("-javaagent"));
        assertThat(accepted.findings()).isEmpty();
        assertThat(accepted.notes()).contains("-javaagent (JVM flag) is dropped: no agent");
    }

    @Test
    void aNativeBuildIsNamedAsSuch(@TempDir Path folder) throws Exception {
        Files.createFile(
                Files.createDirectory(folder.resolve("target")).resolve("aot-manifest.properties"));

        assertThat(archiveFinding(folder).orElseThrow().evidence()).contains("a native build");
    }

    @Test
    void aMissingOrCutOffArchiveIsAFinding(@TempDir Path folder) throws Exception {
        Path zip = Files.writeString(folder.resolve("nacos.zip"), "PK\3\4");
        Path cutOff =
                Files.write(
                        folder.resolve("nacos.tar.gz"),
                        new byte[] {31, -117, 8, 0, 0, 0, 0, 0, 0, 3});

        for (Path archive : List.of(zip, cutOff, folder.resolve("none"))) {
            assertThat(archiveFinding(archive)).isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2.5.1, ''",
        "2.3.0, ''",
        "1.4.8, holds Nacos 1.4.8",
        "3.0.0, holds Nacos 3.0.0",
        "x, has no Nacos server"
    })
    void theArchiveMustHoldAVersionThatCanTakeOver(
            String version, String fault, @TempDir Path folder) throws Exception {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Start-Class", "com.alibaba.nacos.Nacos");
        manifest.getMainAttributes().putValue("Implementation-Version", version);
        Path jar =
                Files.createDirectories(folder.resolve("nacos/target")).resolve("nacos-server.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        new ProcessBuilder("tar", "-czf", "n.tar.gz", "nacos")
                .directory(folder.toFile())
                .start()
                .waitFor();

        String evidence =
                archiveFinding(folder.resolve("n.tar.gz")).map(Finding::evidence).orElse("");

        assertThat(evidence).contains(fault).matches(text -> text.isEmpty() == fault.isEmpty());
    }

    @Test
    void theScriptGetsTextAsTextAndLeavesTheInputToItsAction(@TempDir Path folder)
            throws Exception {
        String dir = folder + "/it's $(touch x) here";
        Path source = Files.createDirectories(folder.resolve("source"));
        Path file = Files.writeString(source.resolve("file"), "content");
        HostAction call =
                HostAction.of(
                        new Ssh(Optional.empty()),
                        "",
                        Map.of("dir", dir, "user", System.getProperty("user.name")),
                        List.of("install-catamaran", "a stamp", dir + "/catamaran"));

        for (int repeat = 0; repeat < 2; repeat++) {
            CommandProcess.Output output =
                    call.run(
                            CommandProcess.WITHOUT_JOB,
                            new Bundle(new TreeMap<>(Map.of("bin/file", file)))::writeTar,
                            Duration.ofMinutes(1));

            assertThat(output.exitCode()).as(output.error()).isZero();
            assertThat(Path.of(dir, "catamaran/bin/file")).isRegularFile().hasContent("content");
            assertThat(Path.of(dir, "catamaran/.catamaran-stamp")).hasContent("a stamp");
        }
    }

    @Test
    void aNacos3ThatIsMoreOpenThanStockIsNoted() {
        Map<String, NodeSettings> open = Map.of("a", settings(false, ""));
        assertThat(NodeSettings.judge(open, true, true, Set.of()).notes())
                .noneMatch(note -> note.startsWith("Security: "));
        CheckResult accepted = NodeSettings.judge(open, true, true, Set.of("open-admin-api"));
        assertThat(accepted.findings()).isEmpty();
        assertThat(accepted.notes()).anyMatch(note -> note.startsWith("Security: "));
        assertThat(NodeSettings.judge(open, true, false, Set.of()).findings()).isEmpty();
        assertThat(
                        NodeSettings.judge(Map.of("a", settings(true, "")), true, true, Set.of())
                                .findings())
                .isEmpty();
    }

    private static Optional<Finding> archiveFinding(Path archive) {
        List<Finding> findings = new ArrayList<>();
        Nacos2Archive.release(archive, true, findings);
        return findings.stream().findFirst();
    }
}

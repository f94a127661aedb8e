package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.traffic.ScriptedSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code live-settings.sh} beside a process that logs each new value of the key a.b-c. */
class LiveSettingsScriptTest {

    private static final String BASH = System.getenv().getOrDefault("TEST_BASH", "bash");
    private static final String RELOADER =
            """
            while sleep 0.05; do
                now=$(grep -a ^a.b-c= conf/application.properties) && [ "$now" != "$last" ] &&
                    echo "Get it config from env, $now" >>logs/nacos.log && last=$now
            done
            """;

    /** It is no UTF-8, and its last line is unfinished. */
    private static final String OWN = "# \u00d6\u00d0\r\n# a.b-c=3\r\nown=1\\";

    private static final FileTime MODIFIED = FileTime.fromMillis(1_000_000_123);

    @TempDir Path home;
    private Path file;
    private Process server;
    private Process reloader;

    @BeforeEach
    void start() throws Exception {
        Files.createDirectory(home.resolve("logs"));
        file = Files.createDirectory(home.resolve("conf")).resolve("application.properties");
        write(OWN);
        Files.writeString(home.resolve("node.sh"), HostAction.scripts("in-place"));
        ProcessBuilder builder =
                new ProcessBuilder(
                        "bash", "-c", "read", "java", "-Dnacos.home=" + home, "-Doption=1");
        builder.environment().put("A_VARIABLE", "1");
        server = builder.start();
        reloader = new ProcessBuilder("bash", "-c", RELOADER).directory(home.toFile()).start();
    }

    @AfterEach
    void stop() {
        server.destroyForcibly();
        reloader.destroyForcibly();
    }

    private void write(String text) throws Exception {
        Files.setLastModifiedTime(Files.writeString(file, text, ISO_8859_1), MODIFIED);
    }

    @Test
    void marksTheDataAgainstOldReleases() throws Exception {
        Path term = Files.createDirectories(home.resolve("data/naming")).resolve("meta.properties");
        Files.writeString(term, "term=7");

        assertThat(run("beside-server block_old_releases")).isEqualTo("RELOADED");
        assertThat(run("beside-server block_old_releases")).isEqualTo("RELOADED");

        assertThat(term.resolve("README")).content().contains("An old Nacos");
        assertThat(term.resolveSibling("meta.properties.before-upgrade")).hasContent("term=7");
        // the running release would fail on that rule too, unless it reads its rules elsewhere
        assertThat(home.resolve("data/tps")).doesNotExist();
        Files.createDirectory(home.resolve("data/upgraded-rules"));
        run("beside-server block_old_releases");
        assertThat(home.resolve("data/tps/CONFIG_PUSH_COUNT")).isNotEmptyFile();
    }

    private String run(String action) throws Exception {
        String script =
                "PATH=${BASH%/*}:$PATH TMPDIR=$PWD user=$(id -un) home=$PWD dir=$PWD/d"
                        + " nacos2=$PWD/n layout=in-place; . ./node.sh "
                        + action;
        CommandProcess.Output output =
                CommandProcess.capture(
                        new ProcessBuilder(BASH, "-c", script).directory(home.toFile()),
                        CommandProcess.Input.NONE,
                        Duration.ofMinutes(1));
        assertThat(output.exitCode()).as(output.error()).isZero();
        return Facts.parse(output.out()).text("result");
    }

    private void assertFileIs(String text) throws Exception {
        assertThat(Files.readString(file, ISO_8859_1)).isEqualTo(text);
        assertThat(Files.getLastModifiedTime(file)).isEqualTo(MODIFIED);
    }

    @Test
    void theDefaultReturnsWithoutTheDriverAndTheFileIsAsItWas() throws Exception {
        assertThat(run("beside-server change_live a.b-c 0 1 3")).isEqualTo("RELOADED");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> {
                            assertThat(home.resolve("logs/nacos.log"))
                                    .content()
                                    .containsSubsequence("=0", "=3");
                            assertFileIs(OWN);
                        });
    }

    @Test
    void theTimerEnablesAuthenticationForAServerThatReadsItsFileLate() throws Exception {
        assertThat(run("beside-server pause_authentication a.b-c 2")).isEqualTo("RELOADED");
        assertThat(home.resolve("logs/nacos.log")).content().contains("a.b-c=false");
        reloader.destroyForcibly().waitFor();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () ->
                                assertThat(Files.readString(file, ISO_8859_1))
                                        .endsWith("\na.b-c=true\n"));
        run("beside-server pause_authentication a.b-c 60");
        assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("a.b-c=true", "a.b-c=false");
        assertThat(run("beside-server find_temporary a.b-c")).isEqualTo("RELOADED");
        run("beside-server pause_authentication a.b-c 0");
        assertThat(run("beside-server find_temporary a.b-c")).isEqualTo("POSSIBLE");
    }

    @Test
    void anEndedTimerLeavesNoProcess() throws Exception {
        run("beside-server change_live a.b-c 0 617 3");
        assertThat(isSleeping(617)).isTrue();
        run("beside-server change_live a.b-c 3 0 3");
        run("beside-server pause_authentication a.b-c 618");
        assertThat(isSleeping(618)).isTrue();
        run("beside-server pause_authentication a.b-c 0");

        await().atMost(Duration.ofMinutes(1)).until(() -> !isSleeping(617) && !isSleeping(618));
    }

    private static boolean isSleeping(int seconds) {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .anyMatch(command -> command.endsWith("sleep " + seconds));
    }

    @Test
    void aReloadIsConfirmedWithoutALogLineButNotWithoutAReader() throws Exception {
        reloader.destroyForcibly().waitFor();
        assertThat(run("beside-server change_live a.b-c 3 0 3")).isEqualTo("UNCONFIRMED");
        Files.setAttribute(file, "lastAccessTime", FileTime.fromMillis(0));
        Files.readAllBytes(file);
        assumeThat(Files.getAttribute(file, "lastAccessTime"))
                .as("the file system keeps access times")
                .isNotEqualTo(FileTime.fromMillis(0));

        String silent = RELOADER.replace("logs/nacos.log", "/dev/null");
        reloader = new ProcessBuilder("bash", "-c", silent).directory(home.toFile()).start();

        assertThat(run("beside-server change_live a.b-c 3 0 3")).isEqualTo("RELOADED");
        assertFileIs(OWN);
    }

    /** The images of Nacos 2.3 to 3.1 are Alpine's. Debian's BusyBox lacks only their flock. */
    @Test
    void itWorksInAContainerWithTheProgramsOfBusyBox() throws Exception {
        String script =
                """
                set -eu; mkdir bin; ln -s "$(command -v flock)" "$BASH" bin/
                for name in $(busybox --list); do [ -e "bin/$name" ] || ln -s "$(command -v busybox)" "bin/$name"; done
                PATH=$PWD/bin
                """
                        + ScriptedSettings.SCRIPT
                        + "in_container change_live option probe 0 3; in_container change_live"
                        + " a.b-c 0 0 3";
        org.junit.jupiter.api.Assumptions.assumeTrue(
                Boolean.getBoolean("require.programs") || Files.exists(Path.of("/bin/busybox")),
                "no BusyBox");

        CommandProcess.Output output =
                CommandProcess.capture(
                        new ProcessBuilder(BASH, "-c", script).directory(home.toFile()),
                        CommandProcess.Input.NONE,
                        Duration.ofMinutes(1));

        assertThat(output.outOrFail("").lines())
                .containsExactly("result=SET_BY_OPERATOR", "result=RELOADED");
        assertThat(Files.readString(file, ISO_8859_1)).isEqualTo(OWN);
        assertThat(Files.getLastModifiedTime(file).toMillis() / 1000)
                .isEqualTo(MODIFIED.toMillis() / 1000);
    }

    @Test
    void anEditReplacesItsKeysAndKeepsTheRestOfTheFile() throws Exception {
        write("a.b = old\r\naxb=1\n" + OWN);
        Files.writeString(home.resolve("entries"), "a.b=n&w/+\n#end\n");

        assertThat(run("beside-server edit_settings <entries")).isEqualTo("RELOADED");

        assertFileIs("axb=1\n" + OWN + "\n\na.b=n&w/+\n");
        assertThat(Files.getPosixFilePermissions(file))
                .doesNotContain(PosixFilePermission.OTHERS_READ);
    }

    @Test
    void anEditThatIsCutOffChangesNothing() throws Exception {
        Files.writeString(home.resolve("entries"), "a.b=half");

        assertThatThrownBy(() -> run("beside-server edit_settings <entries"))
                .hasMessageContaining("cut off");

        assertFileIs(OWN);
    }

    @Test
    void anOptionOrAVariableWouldOverrideAnEdit() throws Exception {
        assertThat(run("beside-server probe_edit own a.b")).isEqualTo("POSSIBLE");
        assertThat(run("beside-server probe_edit own option")).isEqualTo("OVERRIDDEN");
        assertThat(run("beside-server probe_edit a.variable")).isEqualTo("OVERRIDDEN");
    }

    @Test
    void aProbeChangesNothing() throws Exception {
        assertThat(run("beside-server change_live a.b-c probe 0 3")).isEqualTo("POSSIBLE");
        assertThat(run("beside-server change_live own probe 0 3")).isEqualTo("SET_BY_OPERATOR");
        assertFileIs(OWN);
    }

    @Test
    void theOperatorsOwnValuesAndLinkedFilesAreLeftAlone() throws Exception {
        for (String key : new String[] {"own", "option", "a.vari-able"}) {
            assertThat(run("beside-server change_live " + key + " 0 0 3"))
                    .as(key)
                    .isEqualTo("SET_BY_OPERATOR");
        }
        Files.createSymbolicLink(file, Files.move(file, home.resolve("elsewhere")));
        assertThat(run("beside-server change_live a.b-c 0 0 3")).isEqualTo("NOT_WRITABLE");
        assertFileIs(OWN);
    }

    @Test
    void aLineThatACrashHasLeftGoesAndLaterLinesStay() throws Exception {
        write("own=1\n\n# catamaran: temporary\na.b-c=0\nlater=1\n");
        run("beside-server change_live own 3 0 3");
        assertThat(file).content().isEqualTo("own=1\n\nlater=1\n");
    }

    @Test
    void onlyTheWarmupThatTheUpgradeHasSetIsRemoved() throws Exception {
        String mark =
                "# catamaran: a starting server lists no instances before it has loaded them\r\n";
        String on = "nacos.naming.data.warmup=true\r\n";
        String off = "nacos.naming.data.warmup = false\r\n";
        write(on + mark + on + mark + "#" + off + on + mark + off + OWN);
        run("remove-warmup");
        assertFileIs(on + off + mark + off + OWN);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.catamaran.tool.upgrade.container.BusyBox;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that run in the Nacos container of a pod, on BusyBox. */
class PodScriptsTest {
    private static final String PACK_CHANGES =
            Bash.script("kubernetes/pack-changes.sh", PodData.BACKED_UP);

    @TempDir Path root;
    private BusyBox shell;

    @BeforeEach
    void install() throws Exception {
        shell = BusyBox.in(root);
        shell.text("touch -d 2020-01-01 data/old " + PodData.BACKED_UP);
    }

    @Test
    void anArchiveThatTarCutOffFails() {
        for (String script : List.of(PodData.PACK, PACK_CHANGES)) {
            assertThatIOException()
                    .isThrownBy(() -> shell.packShrinkingFile(script))
                    .withMessageContaining("short read");
        }
    }

    @Test
    void archivesLeaveOutTheConfigCache() throws Exception {
        shell.text("mkdir data/config-data; touch 'data/a b' data/config-data/a");
        shell.saveArchive(PodData.PACK, root.resolve("all"));
        shell.saveArchive(PACK_CHANGES, root.resolve("changed"));
        assertThat(shell.text("tar -tzf ../all").lines()).containsOnly("./old", "./a b");
        assertThat(shell.text("tar -tf ../changed").lines()).containsOnly("./.copied", "./a b");
    }

    @Test
    void aProgramIsSignalledByItsName() throws Exception {
        Process server = shell.sh("-c", "read line").start();
        try {
            Files.createSymbolicLink(
                    Files.createDirectories(root.resolve("proc/" + server.pid())).resolve("exe"),
                    Path.of("/jre/java"));
            shell.text(PodControl.signal("java", "TERM"));
            assertThat(server.onExit()).succeedsWithin(Duration.ofSeconds(30));
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void portsAreReadFromTheKernelsTable() throws Exception {
        shell.text(
                "touch tcp6; echo '0: 00000000:1EA8 00000000:0000 0A\n"
                        + "1: 0100007F:9000 0200007F:2290 02 0' >tcp");
        assertThat(shell.text(PodControl.CONNECTING.formatted(8848).replace("/proc/net/", "")))
                .startsWith("1:");
    }

    @Test
    void aStopWaitsForTheHttpPortAndTheRaftLogsButNotForTheRaftPort() throws Exception {
        String stoppingServer =
                """
                echo '0: 00000000:1EA8 00000000:0000 0A' >tcp6
                echo '0: 00000000:2290 00000000:0000 0A' >tcp
                mkdir -p 1/fd; ln -s /home/nacos/data/protocol/raft/naming/log/LOCK 1/fd/9
                sleep() { if [ -s tcp ]; then echo port; : >tcp; else echo logs; rm -f 1/fd/9; fi; }
                """;
        String await =
                Bash.script("kubernetes/await-closed.sh", "8848").replaceAll("/proc/(net/)?", "");

        assertThat(shell.text(stoppingServer + await)).isEqualTo("port\nlogs\n");
    }

    @Test
    void theReleaseAndTheVariablesAreRead() throws Exception {
        shell.text(
                "mkdir target; printf 'PK\\0\\377lib/nacos-core-2.5.2.jar\\0'"
                        + " >target/nacos-server.jar");
        assertThat(shell.text(KubernetesInit.PRINT_CORE_JAR).strip()).isEqualTo("2.5.2");
        assertThat(Workload.parseVariables(shell.text(Workload.PRINT_VARIABLES)))
                .containsKey("PATH");
    }

    @Test
    void aPodWaitsUntilItsReleaseIsChosen() throws Exception {
        String guard =
                Bash.script("kubernetes/await-release.sh", "2.5.5")
                        .replace("/etc/catamaran-servers/$HOSTNAME", "pod")
                        .replace("/tmp/", "");
        assertThat(shell.text(guard)).as("without a job").isEmpty();
        assertThat(shell.text("printf 2.5.5 >pod.release\n" + guard)).isEmpty();
        for (String release : List.of("2.2.3", "2.5.5 held")) {
            for (String end : List.of("printf 2.5.5 >pod.release", "touch start")) {
                String before =
                        "rm -f start; printf '%s' >pod.release; sleep() { echo waits; %s; }\n"
                                .formatted(release, end);
                assertThat(shell.text(before + guard))
                        .contains("must not start")
                        .endsWith("waits\nwaits\n");
            }
        }
    }

    @Test
    void aProtectedFolderOutlivesAPreStopHook() throws Exception {
        shell.text(Bash.script("kubernetes/protect-folder.sh", Workload.DATA, root + "/local"));
        assertThat(shell.text("rm -rf " + Workload.DATA + "; rm -rf conf; ls")).isEqualTo("data\n");
    }
}

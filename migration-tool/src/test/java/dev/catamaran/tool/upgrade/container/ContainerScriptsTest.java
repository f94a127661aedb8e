package dev.catamaran.tool.upgrade.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that every platform runs in a Nacos container, on BusyBox. */
class ContainerScriptsTest {
    @TempDir Path root;
    private BusyBox shell;

    @BeforeEach
    void install() throws Exception {
        shell = BusyBox.in(root);
    }

    @Test
    void aBackupThatTarCutOffFails() {
        assertThatIOException()
                .isThrownBy(() -> shell.packShrinkingFile(EnginePlatform.PACK_HOME))
                .withMessageContaining("short read");
    }

    @Test
    void aBackupIsRetriedAndAFailedOneKeepsTheLastCopy() throws Exception {
        Path backup = root.resolve("backup.tar");
        shell.saveArchive(
                "[ -f data/a ] || { touch data/a; exit 1; }; " + EnginePlatform.PACK_HOME, backup);
        assertThatIOException().isThrownBy(() -> shell.saveArchive("echo half; false", backup));
        assertThat(shell.text("tar -tf ../backup.tar")).contains("data/a");
    }

    @Test
    void theRemedyForAnEarlierAttemptClearsItsFinding() throws Exception {
        assertThat(StaleDataCheck.find("n:1", "2.5.2", shell, "EXEC")).isEmpty();
        shell.text(
                "mkdir %1$s; cd %1$s; mkdir before-2.5.2 before-3.1.1 before-3.0.3.partial undone-1"
                        .formatted(EngineCleanup.OLD_DATA));
        Finding found = StaleDataCheck.find("n:1", "2.5.2", shell, "EXEC").get(0);
        assertThat(found.evidence()).contains("has before-3.0.3.partial before-3.1.1 from");
        shell.text(found.remedy().replaceFirst(".*EXEC", ""));
        assertThat(StaleDataCheck.find("n:1", "2.5.2", shell, "EXEC")).isEmpty();
        assertThat(shell.text("find data")).contains("releases/before-2.5.2", "before-3.1.1");
        assertThat(shell.text(EngineCleanup.OLD_DATA_SIZE)).matches("\\d+\n");
    }

    @Test
    void fillingAVolumeMovesTheDataOfAnEarlierAttemptAside() throws Exception {
        shell.text("touch conf/new; tar -cf ../new.tar conf; mkdir " + EngineCleanup.OLD_DATA);
        shell.text(
                "exec <../new.tar\n"
                        + Bash.script("container/fill-volume.sh", "--strip-components=1"));
        assertThat(shell.text("ls data")).matches("new\nreplaced-\\w+\n");
    }

    @Test
    void theProcessAndItsFilesAreListed() throws Exception {
        Path process = Files.createDirectories(root.resolve("proc/7"));
        Files.writeString(process.resolve("cmdline"), "/bin/java\0-Dnacos.home=/x\0");
        Files.createSymbolicLink(process.resolve("cwd"), root);
        shell.text("touch conf/a.properties data/b");
        assertThat(shell.text(Bash.script("container/list-files.sh")))
                .matches(".*/proc/7\n.*\n\\d+ .*/conf/a.properties\n");
    }

    @Test
    void aNativeBuildIsNamedAsImageAndAsRunningServer() throws Exception {
        shell.text("mkdir target; touch target/aot-manifest.properties");

        assertThatThrownBy(shell::nacosVersion).hasMessageContaining("a native build");
        assertThatThrownBy(() -> shell.text(Bash.script("container/list-files.sh")))
                .isInstanceOfSatisfying(
                        IOException.class,
                        failure ->
                                assertThat(ContainerSettings.unreadable("a", failure).evidence())
                                        .contains("a native build"));
    }

    @Test
    void theFactsOfAnImageAreRead() throws Exception {
        Files.write(
                Files.createDirectory(root.resolve("nacos/target")).resolve("nacos-server.jar"),
                FakeContainer.jar("2.5.2"));
        assertThat(shell.nacosVersion()).isEqualTo("2.5.2");
        assertThat(shell.utf8Locale()).isEqualTo("C.UTF-8");
        assertThat(shell.nacosSchema("mysql")).isEmpty();
        assertThat(RaftIdentity.read(shell)).isEmpty();
        assertThat(shell.text(ContainerCopy.SYSTEM_ZONE.replace("/etc/", "")))
                .matches("GMT[-+]\\d{4}\n");
    }
}

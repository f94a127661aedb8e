package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The replay of logged reads on a real single server, while an application keeps publishing. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class ReplayIT {
    @Test
    void aPlantedTargetIsRefusedBeforeAnyStopAndTheStockOnePasses(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        Supplies.requireRootAnd("unshare", "ip", "curl", "zip", "unzip", "pgrep");
        Process script =
                new ProcessBuilder(
                                "unshare",
                                "-npf",
                                "--kill-child",
                                "--mount-proc",
                                "bash",
                                Supplies.root()
                                        + "/testcontainers-it/src/test/resources/planted-target.sh",
                                Supplies.release().toString(),
                                Supplies.archive("1.4.3").toString(),
                                Supplies.archive("2.5.2").toString(),
                                Supplies.java8().toString())
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("script.log").toFile())
                        .start();
        try {
            await().atMost(Duration.ofMinutes(20)).until(() -> !script.isAlive());
        } finally {
            script.destroyForcibly();
        }

        assertThat(script.exitValue()).as("see %s/script.log", folder).isZero();
        assertThat(folder.resolve("planted.log"))
                .content()
                .contains(
                        "dataId=planted.yaml&group=G&tenant=shop gets other content",
                        "called by 127.0.0.1 (shop/1.0), last seen",
                        "--accept answers-differ")
                .containsPattern(" 1 of \\d+ reads differ")
                .doesNotContain("hidden-token")
                .endsWith("exit code 1\n");
        assertThat(folder.resolve("pid-after"))
                .hasSameTextualContentAs(folder.resolve("pid-before"));
        assertThat(folder.resolve("stock.log"))
                .content()
                .contains("Replayed 6 of 6 sampled reads")
                .endsWith("exit code 0\n");
    }
}

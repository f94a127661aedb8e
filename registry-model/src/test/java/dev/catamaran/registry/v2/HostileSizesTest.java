package dev.catamaran.registry.v2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing that a decoder is given may end a process with a heap of 512 MB. */
@Tag("full")
class HostileSizesTest {

    @Test
    void whatUnfoldsToMoreThanAHeapOf512MegabytesIsRefusedAndAnHonestSnapshotIsRead()
            throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx512m",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                HostileSizes.class.getName())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        // Java 25 warns of Hessian's use of Unsafe
        List<String> lines = output.lines().filter(line -> !line.startsWith("WARNING: ")).toList();
        assertThat(lines).last().isEqualTo("honest: read 150000");
        assertThat(lines.subList(0, lines.size() - 1))
                .allMatch(line -> line.contains(": refused, "));
        assertThat(lines).hasSize(12);
    }
}

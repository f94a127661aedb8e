package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints what a node spends on an access log of 1 GB. Needs GNU time. */
@InSuite(Suite.FIGURES)
@Tag("figures")
class AccessLogFiguresIT {
    private static final String TOKEN = "&accessToken=" + "eyJhbGciOi".repeat(12);

    @Test
    void oneGigabyte(@TempDir Path folder) throws IOException {
        // the script finds the log among this process's open files
        try (Writer log = Files.newBufferedWriter(folder.resolve("access_log.2025-01-02.log"))) {
            for (long i = 0, size = 0; size < 1L << 30; i++) {
                String line = line(i);
                log.write(line);
                size += line.length();
            }
            log.flush();
            String output =
                    Hosts.execute(
                            new ProcessBuilder(
                                    "time",
                                    "-f",
                                    "%e s, %U + %S s of CPU, largest process %M kB",
                                    "sh",
                                    "-c",
                                    AccessLogScript.of("/nacos"),
                                    "sh",
                                    "/proc/" + ProcessHandle.current().pid()));

            assertThat(output)
                    .contains("/v1/cs/configs", "/v1/ns/instance/beat")
                    .doesNotContain(TOKEN);
            System.out.println(
                    output.length() / 1024
                            + " kB of output, "
                            + output.substring(output.lastIndexOf('\n') + 1));
        }
    }

    /** Every tenth line reads a config that no other line reads; the rest are heartbeats. */
    private static String line(long i) {
        String request =
                i % 10 == 0
                        ? "GET /nacos/v1/cs/configs?group=G&dataId=app-" + i + "&tenant="
                        : "PUT /nacos/v1/ns/instance/beat?serviceName=app-"
                                + i % 3000
                                + "&namespaceId=";
        return "127.0.1."
                + i % 251
                + " - - [02/Jan/2025:15:00:00 +0800] \""
                + request
                + i % 61
                + TOKEN
                + " HTTP/1.1\" 200 64 1 Nacos-Java-Client:v1.4.1 -\n";
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.Response;
import dev.catamaran.tool.upgrade.InstantTicker;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodDataTest {

    /** A container without a claim, which ends soon after the signal to stop. */
    private static final class EndingContainer extends ApiClient {
        String data = "records";
        boolean ended;

        EndingContainer() throws Exception {
            super(
                    SSLContext.getDefault(),
                    URI.create("http://127.0.0.1"),
                    Path.of(""),
                    Fixtures.TARGET,
                    Duration.ZERO);
        }

        @Override
        Response send(String method, String path, String type, String body) {
            return new Response(path, 200, "{}");
        }

        @Override
        void exec(
                String pod, String container, String script, Optional<Path> input, OutputStream out)
                throws IOException {
            if (ended) {
                throw new IOException("exit code 137");
            }
            if (script.contains("'TERM'")) {
                data += ", and a write during the shutdown";
                ended = true;
            }
            if (script.contains("echo lost")) {
                out.write((data.isEmpty() ? "lost" : "").getBytes(UTF_8));
            } else if (input.isPresent()) {
                data = Files.readString(input.get());
            } else {
                out.write(data.getBytes(UTF_8));
            }
        }
    }

    @Test
    void aServerThatRestartsEmptyAfterAnInterruptedStopGetsItsDataBack(@TempDir Path folder)
            throws Exception {
        EndingContainer container = new EndingContainer();
        PodData data =
                new PodData(
                        container,
                        new Workspace(folder),
                        WorkloadEdits.withClaim(
                                new Workload(Fixtures.deployment(), "server"), "data"));
        for (int attempt = 0; attempt < 2; attempt++) {
            data.backUp("nacos-0");
            data.stopAndSaveChanges("nacos-0", new InstantTicker(), line -> {});
            container.data = "";
            container.ended = false;
        }

        data.fillClaim("nacos-0");

        assertThat(container.data).isEqualTo("records, and a write during the shutdown");
    }
}

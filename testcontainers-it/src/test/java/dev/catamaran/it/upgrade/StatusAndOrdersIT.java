package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs status, phase, hold and release, at a member that wants the admin token. */
@InSuite(Suite.TOOLS)
@Tag("full")
class StatusAndOrdersIT {

    @TempDir Path folder;

    private String member = "";

    @Test
    void anOperatorMovesAMemberThroughEveryPhase() throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "0123456789abcdef0123\n");
        try (ServerCluster cluster =
                ClusterPlan.of(
                                OurCluster.kind()
                                        .setting("catamaran.admin.token-file", token.toString()),
                                1)
                        .prepare()) {
            member = cluster.addresses().get(0);
            try (Tool watch = run("status", "--watch")) {
                watch.awaitText("cannot be asked");
                cluster.start();
                cluster.awaitUp();

                assertThat(
                                Tool.start(
                                                folder,
                                                Map.of(),
                                                "phase",
                                                "mirroring",
                                                "--member",
                                                member)
                                        .endsWith(3)
                                        .text())
                        .contains("--token-file");
                assertThat(
                                run("phase", "MIRRORING", "--dry-run", "--wait", "60")
                                        .endsWith(0)
                                        .text())
                        .startsWith("WOULD_MOVE: phase ");
                run("hold", "--reason", "封网 \"freeze\"", "--by", "张伟").endsWith(0);
                assertThat(run("release", "--dry-run").endsWith(0).text())
                        .startsWith("WOULD_RELEASE: phase LEGACY");
                assertThat(run("phase", "MIRRORING", "--json").endsWith(3).json().toString())
                        .contains("\"verdict\":\"REFUSED\"", "freeze");
                run("release").endsWith(0);
                run("phase", "MIRRORING").endsWith(0);
                assertThat(run("phase", "JRAFT", "--wait", "120").endsWith(0).text())
                        .startsWith("MOVED: phase JRAFT");
                assertThat(run("phase", "FINALIZED").endsWith(3).text()).contains("confirm");
                run("phase", "FINALIZED", "--confirm", "--wait", "120").endsWith(0);

                assertThat(
                                run("status", "--json")
                                        .endsWith(0)
                                        .json()
                                        .at("/status/phase")
                                        .asString())
                        .isEqualTo("FINALIZED");
                watch.awaitText("OK: phase FINALIZED");
            }
        }
    }

    private Tool run(String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--member", member, "--token-file", folder.resolve("token").toString()));
        return Tool.start(folder, Map.of(), all.toArray(String[]::new));
    }
}

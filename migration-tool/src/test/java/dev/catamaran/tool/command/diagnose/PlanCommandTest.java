package dev.catamaran.tool.command.diagnose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.home.GoldenHomes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The way of a cluster of which a home is at hand. */
class PlanCommandTest {

    @TempDir Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        return CatamaranTool.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(args);
    }

    @ParameterizedTest
    @CsvSource({
        "1.4.2, 2.5.1, 1.4.1, 3",
        "2.0.3-upgraded, 2.5.1, 2.0.0, 3",
        "2.4.1, 3.0.1, 2.3.1, 3",
    })
    void isPlannedFromTheOldestVersionThatMayHaveWrittenTheHome(
            String home, String to, String from, int nodes) throws Exception {
        Path unpacked = GoldenHomes.unpacked(home, folder);

        int exit = run("plan", "--from", unpacked.toString(), "--to", to, "--json");

        assertThat(exit).as(err.toString()).isZero();
        JsonNode plan = JsonMapper.shared().readTree(out.toString());
        assertThat(plan.path("from").asString()).isEqualTo(from);
        assertThat(plan.path("nodes").asInt()).isEqualTo(nodes);
        assertThat(plan.path("records").asInt()).isGreaterThan(30);
        assertThat(plan.path("storage").asString()).isEqualTo("embedded");
        assertThat(err.toString()).contains("was written by Nacos").contains("the oldest of these");
    }

    @Test
    void ignoresTheDerbyFilesOfAHomeThatHasMovedToMysql() throws Exception {
        Path home = GoldenHomes.unpacked("2.4.1", folder);
        Files.writeString(
                Files.createDirectories(home.resolve("conf")).resolve("application.properties"),
                "spring.datasource.platform=mysql\ndb.url.0=jdbc:mysql://127.0.0.1/nacos\n");

        assertThat(run("plan", "--from", home.toString(), "--to", "2.5.1", "--json")).isZero();
        assertThat(JsonMapper.shared().readTree(out.toString()).path("storage").asString())
                .isEqualTo("external");
    }

    @Test
    void neverAdvisesAnOlderRocksDbThanTheHomeHas() throws Exception {
        Path home = GoldenHomes.unpacked("2.4.1", folder);

        assertThat(run("plan", "--from", home.toString(), "--to", "2.1.2")).isZero();
        assertThat(out.toString())
                .contains("rocksdb-downgrade")
                .contains("Parallel: fill a new cluster, move the clients (advised)");
    }

    @Test
    void saysThatTheHomeOf13DoesNotHoldTheRecords() throws Exception {
        Path home = GoldenHomes.unpacked("1.3.2", folder);

        assertThat(run("plan", "--from", home.toString(), "--to", "2.5.1")).isZero();
        assertThat(err.toString()).contains("catamaran export --from-live URL");
        assertThat(out.toString()).contains("From 1.3 to 2.5.1").doesNotContain("0 records");
    }

    @Test
    void saysWhatIsNoHomeAndWhichHomesTellNothing() throws Exception {
        Path empty = Files.createDirectory(folder.resolve("empty"));

        assertThat(run("plan", "--from", empty.toString(), "--to", "2.5.1")).isEqualTo(2);
        assertThat(err.toString()).contains("not the home of a server");
        assertThat(run("plan", "--from", folder.resolve("none") + "", "--to", "2.5.1"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("is no version, and there is no such home");

        Path ours = GoldenHomes.unpacked("2.4.1", folder);
        Path own = Files.createDirectories(ours.resolve("data/catamaran/rebuild")).getParent();
        assertThat(run("plan", "--from", ours.toString(), "--to", "2.5.1"))
                .as("a rebuild leaves the home to its server")
                .isZero();
        Files.writeString(own.resolve("home.json"), "{}");
        assertThat(run("plan", "--from", ours.toString(), "--to", "2.5.1")).isEqualTo(2);
        assertThat(err.toString()).contains("Name the version instead");
    }

    @Test
    void refusesAVersionThatMayBeATypo() {
        assertThat(run("plan", "--from", "2.03", "--to", "2.5.1")).isEqualTo(2);
        assertThat(run("doctor", "--members", "127.0.0.1:1", "--to", "2.03")).isEqualTo(2);
        assertThat(err.toString()).contains("--from 2.03 is no version", "--to 2.03 is no version");
    }

    @ParameterizedTest
    @CsvSource({
        "1.3.2, 2.5.1, embedded",
        "1.4.2, 3.0.3, external",
        "2.0.4, 2.5.x, unknown",
        "2.0.3, 3.1.0, external",
        "1.4.0, 2.5.1, external",
        "3.0.1, 3.1.0, external"
    })
    void everyCommandOfAPlanParses(String from, String to, String storage) {
        run("plan", "--from", from, "--to", to, "--storage", storage, "--json");
        JsonNode plan = JsonMapper.shared().readTree(out.toString());
        List<String> commands =
                Stream.concat(
                                plan.findValues("commands").stream().flatMap(JsonNode::valueStream),
                                plan.findValues("instead").stream())
                        .map(text -> text.asString().replaceFirst("^.*?: catamaran ", "catamaran "))
                        .filter(command -> command.startsWith("catamaran "))
                        .distinct()
                        .toList();

        assertThat(commands).isNotEmpty();
        CommandLine tool = CatamaranTool.commandLine();
        for (String command : commands) {
            String[] words = command.replaceAll("^catamaran | +#.*", "").split(" ");
            assertThatCode(() -> tool.parseArgs(words)).as(command).doesNotThrowAnyException();
        }
    }
}

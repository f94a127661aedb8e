package dev.catamaran.tool.command.home;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.derby.DerbyHomes;
import dev.catamaran.tool.job.DatabaseServer;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.ReleasedSchemas;
import dev.catamaran.tool.schema.Schema;
import dev.catamaran.tool.schema.TestDatabase;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SchemaCommandTest {

    @TempDir Path folder;

    private record Run(int code, String out, String err) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "check | 2 | either --url or --home",
                "check --url jdbc:mysql://127.0.0.1:1/n?password=hidden | 2 |"
                        + " CATAMARAN_DB_PASSWORD",
                "check --url jdbc:oracle:thin:1 | 3 | is not understood",
                "check --home HOME/none | 3 | has no settings",
                "dump --home HOME --out HOME/conf/application.properties | 3 | a file already",
                "plan --home HOME --to 3.2 | 2 | from 1.1 to 3.0",
                "apply --home HOME --to 2.5 --lock-wait 0 | 2 | --lock-wait takes",
                "apply --home HOME --to 2.5 | 3 | catamaran schema import-derby"
            })
    void refusesBadInput(String arguments, int code, String message) throws Exception {
        Path home = home("server.port=8848");

        Run run = run(("schema " + arguments.replace("HOME", home.toString())).split(" ", -1));

        assertThat(run.code()).as(run.err()).isEqualTo(code);
        assertThat(run.err()).contains(message).doesNotContain("hidden");
    }

    @Test
    void checkPrintsWhatStopsApplyAsJsonWithoutADatabase() throws Exception {
        Run run =
                run(
                        "schema",
                        "check",
                        "--home",
                        home("db.url.0=jdbc:none\nspring.datasource.platform=mysql").toString(),
                        "--json");

        JsonNode finding = JsonMapper.shared().readTree(run.out()).path("findings").path(0);
        assertThat(run.code()).isEqualTo(3);
        assertThat(finding.propertyNames())
                .containsExactlyInAnyOrder(
                        "weight", "code", "what", "where", "todo", "check", "evidence", "remedy");
        assertThat(finding.path("check").asString()).isEqualTo("bad-url");
    }

    @Tag("full")
    @Test
    void aKilledApplyIsResumedAndEndsAsThePrintedScriptDoes() throws Exception {
        try (DatabaseServer server = mariadb()) {
            String script = ReleasedSchemas.of("1.4.6") + ReleasedSchemas.ROWS;
            TestDatabase byScript = TestDatabase.create(server, script);
            TestDatabase database = TestDatabase.create(server, script);
            Schema before = database.nacos().schema();
            Map<String, String> rows = database.checksums(before);
            String home =
                    home("db.url.0=%s?socketTimeout=1\ndb.user=%s\ndb.password=%s"
                                    .formatted(
                                            database.url(),
                                            DatabaseServer.USER,
                                            DatabaseServer.PASSWORD))
                            .toString();
            assertThat(run("schema", "check", "--home", home, "--to", "2.5").code()).isEqualTo(1);
            byScript.execute(run("schema", "plan", "--home", home, "--to", "2.5").out().strip());

            String job =
                    killedAt("[2/", "schema", "apply", "--url", database.url(), "--to", "2.5")
                            .orElseThrow();
            // each run finishes at least one step, and dies as it begins its second
            int kills = 1;
            while (killedAt("[2/", "jobs", "resume", job).isPresent()) {
                kills++;
            }

            assertThat(kills).isGreaterThan(1);
            assertThat(database.structure()).isEqualTo(byScript.structure());
            assertThat(database.checksums(before)).isEqualTo(rows);
            assertThat(run("schema", "check", "--home", home, "--to", "2.5").code()).isZero();
            assertDone(job);
        }
    }

    @Tag("full")
    @Test
    void aKilledImportIsResumed() throws Exception {
        try (DatabaseServer server = mariadb()) {
            TestDatabase database = TestDatabase.create(server, "");
            String home = DerbyHomes.create(folder.resolve("home")).toString();
            assertThat(
                            killedAt(
                                    "[1/",
                                    "schema",
                                    "import-derby",
                                    home,
                                    "--url",
                                    database.url(),
                                    "--dry-run"))
                    .isEmpty();
            assertThat(database.structure()).isEmpty();

            String job =
                    killedAt("[3/", "schema", "import-derby", home, "--url", database.url())
                            .orElseThrow();
            assertThat(killedAt("copy the rows", "jobs", "resume", job)).isPresent();
            assertThat(killedAt("never", "jobs", "resume", job)).isEmpty();

            assertThat(database.query("SELECT content FROM config_info ORDER BY id"))
                    .isEqualTo(List.of("x ", DerbyHomes.CONTENT));
            assertDone(job);
        }
    }

    private void assertDone(String job) {
        String shown = run("jobs", "show", job, "--json", "--journal", journal()).out();
        JsonNode json = JsonMapper.shared().readTree(shown);
        assertThat(json.findValuesAsString("state")).hasSizeGreaterThan(2).containsOnly("DONE");
        assertThat(shown).doesNotContain(DatabaseServer.PASSWORD);
    }

    /**
     * Runs the tool as a process, and kills it when a line begins with the marker.
     *
     * @return the id of the job that it announced, or ""; empty if it ended well by itself
     */
    private Optional<String> killedAt(String marker, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Djava.io.tmpdir=" + folder,
                                "-cp",
                                System.getProperty("java.class.path"),
                                CatamaranTool.class.getName()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--journal", journal()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(NacosDatabase.USER_VARIABLE, DatabaseServer.USER);
        builder.environment().put(NacosDatabase.PASSWORD_VARIABLE, DatabaseServer.PASSWORD);
        Process process = builder.start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = process.inputReader(UTF_8)) {
            String job = "";
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                job = line.startsWith("job ") ? line.substring("job ".length()) : job;
                if (line.startsWith(marker)) {
                    return Optional.of(job);
                }
            }
            assertThat(process.waitFor()).as(String.join("\n", lines)).isZero();
            assertThat(lines).noneMatch(line -> line.contains(" WARN "));
            return Optional.empty();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private String journal() {
        return folder.resolve("journal").toString();
    }

    private DatabaseServer mariadb() throws Exception {
        Optional<DatabaseServer> started = DatabaseServer.mariadb(folder);
        assumeTrue(started.isPresent(), "MariaDB is not installed");
        return started.get();
    }

    private Path home(String settings) throws IOException {
        Path conf = Files.createDirectories(folder.resolve("home/conf"));
        Files.writeString(conf.resolve("application.properties"), settings);
        return folder.resolve("home");
    }

    private static Run run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code =
                CatamaranTool.commandLine()
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err))
                        .execute(arguments);
        return new Run(code, out.toString(), err.toString());
    }
}

package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.StoredFiles.Home;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.tool.live.admin.ClusterStatus;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Today's server and tool open the files that the released builds wrote, and miss nothing. */
@InSuite(Suite.RELEASED_INTERFACE)
class ReleasedFilesIT {

    @TempDir Path folder;

    private StoredFiles stored;

    @BeforeEach
    void unpack() throws IOException {
        stored = StoredFiles.unpack(folder.resolve("stored"));
    }

    @ParameterizedTest
    @EnumSource
    void aMemberKeepsThePhaseRecordsHistoryAndAuditLogOfAHome(Home home) throws Exception {
        String answers = "answers/" + home.stack;
        List<JsonNode> moves = moves(stored.read(answers + "-history.json"));
        JsonNode lastMove = moves.get(moves.size() - 1);
        try (ServerCluster member = stored.member(Distribution.here(), home);
                MemberApi api = new MemberApi();
                Registrations client = new Registrations()) {
            member.start();
            member.awaitUp();

            ClusterStatus status = api.status(home.address);
            assertThat(status.phase().name()).isEqualTo(home.name());
            assertThat(status.epoch()).isEqualTo(lastMove.path("epoch").asLong());
            assertThat(lines(home.get("/catamaran/v1/records?stack=" + home.stack).body()))
                    .isEqualTo(lines(stored.read(answers + "-records.jsonl")));
            // in LEGACY a member serves before its transition group has replayed its log
            await().atMost(MemberCluster.SOON)
                    .untilAsserted(
                            () -> {
                                assertThat(moves(home.get("/catamaran/v1/history").body()))
                                        .containsSequence(moves);
                                assertThat(lines(home.get("/catamaran/v1/audit").body()))
                                        .containsSequence(
                                                lines(stored.read(answers + "-audit.json")));
                            });
            client.changeAndJudge(member.nodes());
        }
    }

    @Test
    void theToolRestoresABackupWhoseRecordsEqualTheExport() throws Exception {
        String manifest = onlyFileIn("backups/backups");
        String restored = folder.resolve("restored").toString();

        tool("restore", stored.path("backups"), manifest.replace(".json", ""), restored);
        tool("verify", restored, stored.path("export.jsonl"));
        tool("export", "--from", restored, "--out", stored.path("again.jsonl"));

        assertThat(lines(stored.read("again.jsonl")))
                .containsSequence(lines(stored.read("answers/jraft-records.jsonl")));
    }

    @Test
    void theToolReadsEveryJobOfTheJournal() throws Exception {
        assertThat(lines(tool("jobs", "export", "--journal", stored.path("journal"))))
                .isEqualTo(lines(stored.read("answers/jobs.jsonl")));
    }

    @Test
    void theToolUndoesARebuildAndAppliesItsPlanAgain() throws Exception {
        String home = stored.path("rebuilt");

        tool("rebuild", "undo", home);
        assertThat(GoldenHomes.picture(Path.of(home)))
                .isEqualTo(GoldenHomes.picture(Path.of(stored.path("jraft"))));

        // the plan names the place where the home was when it was written
        String moved = "--source=/srv/nacos/rebuilt=" + home;
        tool("rebuild", "apply", stored.path("plan.json"), home, moved);
        tool("rebuild", "verify", home);
        assertThat(stored.read("rebuilt/data/upgrade.state")).contains("member=127.0.0.1\\:4888");
    }

    @Test
    void aMemberWithoutAnUpstreamKeepsThePermissionsAndOverridesOfAHome() throws Exception {
        StoredFiles second = secondRelease();
        Map<String, String> instance =
                Map.of("serviceName", "orders", "ip", "127.1.0.1", "port", "8080");
        try (ServerCluster member = second.memberWithLogins(Distribution.here())) {
            member.start();
            NacosApi api = member.node(0).api();

            api.useToken(second.read("answers/writer.token"));
            await().atMost(MemberCluster.SOON)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> api.send("POST", "/v1/ns/instance", instance).isOk());

            api.useToken(second.read("answers/reader.token"));
            assertThat(api.send("DELETE", "/v1/ns/instance", instance).status()).isEqualTo(403);
            await().atMost(MemberCluster.SOON)
                    .untilAsserted(
                            () ->
                                    assertThat(api.get("/v1/ns/instance/list", instance).text())
                                            .contains("\"weight\":7.0", "\"note\":\"中文\""));
        }
    }

    @Test
    void theToolReadsEveryConfigNamespaceAndUserOfAnExport() throws Exception {
        StoredFiles second = secondRelease();
        String export = second.path("configs.jsonl");
        JsonNode written =
                lines(second.read("configs.jsonl")).stream()
                        .filter(line -> line.has("include"))
                        .findFirst()
                        .orElseThrow();

        String output = tool("verify", export, export, "--include", "all", "--json");

        JsonNode read =
                JsonMapper.shared()
                        .readTree(output.substring(output.indexOf('{')))
                        .at("/configuration/a");
        assertThat(read.required("counts")).isEqualTo(written.required("counts"));
        assertThat(read.required("digest")).isEqualTo(written.required("digest"));
    }

    @Test
    void schemaAcceptsTheTablesThatItAddedAndGoesOnFromThem() throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs") || MariaDb.isInstalled(), "needs MariaDB");
        try (MariaDb database = MariaDb.start()) {
            Path home = folder.resolve("home");
            Files.write(
                    Files.createDirectories(home.resolve("conf")).resolve("application.properties"),
                    database
                            .create("nacos", secondRelease().read("database.sql"))
                            .entrySet()
                            .stream()
                            .map(Map.Entry::toString)
                            .toList());
            List<String> history = schemaHistory(database);
            String journal = "--journal=" + folder.resolve("journal");

            tool("schema", "check", "--home=" + home, "--to=2.5.1");
            tool("schema", "apply", "--home=" + home, "--to=2.5.1", journal);
            assertThat(schemaHistory(database)).isNotEmpty().isEqualTo(history);

            database.execute("nacos", "DROP TABLE config_info_gray");
            tool("schema", "apply", "--home=" + home, "--to=2.5.1", journal);
            tool("schema", "check", "--home=" + home, "--to=2.5.1");
            assertThat(schemaHistory(database))
                    .hasSizeGreaterThan(history.size())
                    .containsSequence(history);
        }
    }

    private static List<String> schemaHistory(MariaDb database) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = database.connect("nacos");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT CONCAT_WS(' ', version, description, success) FROM"
                                    + " catamaran_config_schema_history ORDER BY installed_rank")) {
            while (row.next()) {
                rows.add(row.getString(1));
            }
        }
        return rows;
    }

    private StoredFiles secondRelease() throws IOException {
        return StoredFiles.unpack("stored-6cde4387.zip", folder.resolve("second"));
    }

    /** Runs the tool, which must succeed, and returns its output. */
    private String tool(String... arguments) throws Exception {
        ToolRun.Said said = new ToolRun(folder, Optional.empty()).run(List.of(arguments));
        assertThat(said.exit()).as("%s%n%s", List.of(arguments), said.text()).isZero();
        return said.text();
    }

    private String onlyFileIn(String entry) {
        String[] names = Path.of(stored.path(entry)).toFile().list();
        assertThat(names).hasSize(1);
        return names[0];
    }

    private static List<JsonNode> moves(String history) {
        return JsonMapper.shared().readTree(history).path("moves").valueStream().toList();
    }

    private static List<JsonNode> lines(String jsonLines) {
        List<JsonNode> lines = jsonLines.lines().map(JsonMapper.shared()::readTree).toList();
        assertThat(lines).isNotEmpty();
        return lines;
    }
}

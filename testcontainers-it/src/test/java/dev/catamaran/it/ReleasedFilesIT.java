package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.StoredFiles.Home;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.tool.live.admin.ClusterStatus;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Today's server and tool open the files that the released build wrote, and miss nothing. */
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

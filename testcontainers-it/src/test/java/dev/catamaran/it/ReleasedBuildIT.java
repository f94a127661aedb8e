package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.StoredFiles.Home;
import dev.catamaran.it.dump.GoldenLoad;
import dev.catamaran.it.dump.LiveClusters;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.MemberApi;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Today's build runs beside the last release and keeps its interface. Additions are allowed. */
@InSuite(Suite.RELEASED_INTERFACE)
@Tag("full")
class ReleasedBuildIT {

    /** Names a stored instance, so that most routes answer with data. */
    private static final String QUERY =
            "?serviceName=DEFAULT_GROUP@@orders&ip=127.1.0.2&port=8080&clusterName=east"
                    + "&cluster=east&ephemeral=false&pageNo=1&pageSize=10&stack=legacy";

    private static final Pattern SAMPLE = Pattern.compile("(?m)^([a-z]\\w+)(\\{.*\\})? \\S+$");

    @TempDir Path folder;

    @Test
    void aReleasedMemberAndTwoOfTodayLoseNothingInAnyPhase() throws Exception {
        CatamaranServer released = new CatamaranServer(ReleasedBuild.get().server(), List.of());
        CatamaranServer today = new CatamaranServer(Distribution.here().server(), List.of());
        try (ServerCluster cluster = ClusterPlan.of(List.of(released, today, today)).prepare();
                MemberApi api = new MemberApi();
                Registrations client = new Registrations()) {
            cluster.start();
            cluster.awaitUp();
            GoldenLoad.into(cluster.node(0).api());
            MemberCluster members = new MemberCluster(api);
            for (Phase phase :
                    List.of(
                            Phase.MIRRORING,
                            Phase.JRAFT,
                            Phase.MIRRORING,
                            Phase.JRAFT,
                            Phase.FINALIZED)) {
                // each build leads the JRaft groups, and so decides a move, while the other follows
                lead(cluster.node(phase == Phase.MIRRORING ? 1 : 0));
                client.goRound(cluster.nodes());
                members.climb(cluster.addresses(), phase);
                client.stop();
                client.changeAndJudge(cluster.nodes());
            }

            ServerNode first = cluster.node(0);
            first.stop();
            first.become(today);
            first.start();
            first.awaitUp(MemberCluster.SOON);
            client.changeAndJudge(cluster.nodes());
            LiveClusters.assertAllSay(cluster, GoldenLoad.expected());
        }
    }

    private static void lead(ServerNode member) {
        String[] address = member.address().split(":", -1);
        String command =
                "{\"command\":\"transferLeader\",\"value\":\"%s:%d\"}"
                        .formatted(address[0], Integer.parseInt(address[1]) - 1000);
        await().atMost(MemberCluster.SOON)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () ->
                                assertThat(member.api().post("/v1/core/ops/raft", command).text())
                                        .contains("\"code\":200"));
    }

    @Test
    void everythingThatTheReleasedBuildDeclaresIsStillDeclared() throws Exception {
        try (DeclaredInterface released = new DeclaredInterface(ReleasedBuild.get());
                DeclaredInterface today = new DeclaredInterface(Distribution.here())) {
            SoftAssertions all = new SoftAssertions();
            all.assertThat(missing(released.publicTypes(), today.publicTypes())).isEmpty();
            all.assertThat(missing(released.mainClasses(), today.mainClasses())).isEmpty();
            all.assertThat(missing(released.routes(), today.routes())).isEmpty();
            all.assertThat(missing(released.verbsAndFlags(), today.verbsAndFlags()))
                    .as("the changelog names the flags that are gone")
                    .containsExactlyInAnyOrder(
                            "catamaran upgrade init --nacos2 1",
                            "catamaran upgrade init --nacos2-image 1");
            all.assertThat(missing(released.settings(), today.settings())).isEmpty();
            all.assertThat(missing(released.metrics(), today.metrics())).isEmpty();
            all.assertAll();
        }
    }

    /** Both builds run on the same stored home, one after the other. */
    @ParameterizedTest
    @EnumSource
    void everyGetRouteKeepsItsStatusFieldsAndMetrics(Home home) throws Exception {
        Distribution released = ReleasedBuild.get();
        List<String> paths;
        try (DeclaredInterface declared = new DeclaredInterface(released)) {
            paths =
                    declared.routes().stream()
                            .filter(route -> route.matches("GET [^*{]+"))
                            .map(route -> route.substring("GET ".length()))
                            .toList();
        }
        Set<String> expected = new TreeSet<>();
        try (ServerCluster member = unpack("released").member(released, home)) {
            start(member);
            // a member that has just started also reports things that pass
            await().atMost(MemberCluster.SOON)
                    .pollInterval(Duration.ofSeconds(10))
                    .until(
                            () -> {
                                Set<String> before = Set.copyOf(expected);
                                expected.clear();
                                expected.addAll(answers(home, paths));
                                return expected.equals(before);
                            });
        }
        try (ServerCluster member = unpack("today").member(Distribution.here(), home)) {
            start(member);
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> assertThat(missing(expected, answers(home, paths))).isEmpty());
        }
    }

    private static void start(ServerCluster member) throws Exception {
        member.start();
        member.awaitUp();
        try (Registrations client = new Registrations()) {
            client.changeThrough(member.nodes());
        }
    }

    private static Set<String> answers(Home home, List<String> paths) throws Exception {
        Set<String> lines = new TreeSet<>();
        for (String path : paths) {
            HttpResponse<String> answer = home.get(path + QUERY);
            lines.add(path + " answers " + answer.statusCode());
            addFields(path, answer.body(), lines);
            if (path.endsWith("/prometheus")) {
                SAMPLE.matcher(answer.body())
                        .results()
                        .map(sample -> sample.group(1) + labels(sample.group()))
                        .forEach(lines::add);
            }
        }
        return lines;
    }

    private static Set<String> labels(String sample) {
        return new TreeSet<>(
                Pattern.compile("(\\w+)=\"")
                        .matcher(sample)
                        .results()
                        .map(l -> l.group(1))
                        .toList());
    }

    @Test
    void theToolKeepsItsExitCodesAndJsonFields() throws Exception {
        assertThat(missing(outputs(ReleasedBuild.get(), "a"), outputs(Distribution.here(), "b")))
                .isEmpty();
    }

    @Test
    void theToolOpensTheExportBackupAndJournalOfAReleasedTool() throws Exception {
        StoredFiles stored = unpack("stored");
        String home = stored.path("jraft");
        String export = folder.resolve("export.jsonl").toString();
        String backups = folder.resolve("backups").toString();
        String restored = folder.resolve("restored").toString();
        String journal = "--journal=" + folder.resolve("journal");
        Distribution released = ReleasedBuild.get();
        tool(released, "export", "--from", home, "--out", export);
        tool(released, "backup", home, "--to", backups, journal);
        String jobs = tool(released, "jobs", "export", journal);
        String[] manifests = Path.of(backups, "backups").toFile().list();
        assertThat(manifests).hasSize(1);

        Distribution today = Distribution.here();
        assertThat(tool(today, "jobs", "export", journal)).contains("backup").isEqualTo(jobs);
        tool(today, "restore", backups, manifests[0].replace(".json", ""), restored);
        tool(today, "verify", restored, export);
        tool(today, "verify", export, stored.path("export.jsonl"));
    }

    /** Runs a build's tool, which must succeed, and returns its output. */
    private String tool(Distribution build, String... arguments) throws Exception {
        ToolRun.Said said = new ToolRun(folder, Optional.empty()).run(build, List.of(arguments));
        assertThat(said.exit()).as("%s%n%s", List.of(arguments), said.text()).isZero();
        return said.text();
    }

    private Set<String> outputs(Distribution build, String copy) throws Exception {
        StoredFiles stored = unpack(copy);
        Set<String> lines = new TreeSet<>();
        for (String command :
                List.of(
                        "inspect @legacy",
                        "inspect @jraft",
                        "verify @legacy @export.jsonl",
                        "export --from @jraft --out @again.jsonl",
                        "backup @legacy --to @backups",
                        "backup list @backups",
                        "backup verify @backups",
                        "rebuild status @rebuilt",
                        "rebuild verify @rebuilt",
                        "rebuild undo @rebuilt",
                        "jobs list --journal @journal",
                        "plan --from 1.4.2 --to 2.5.1")) {
            List<String> arguments =
                    Pattern.compile(" ")
                            .splitAsStream(command + " --json")
                            .map(w -> w.startsWith("@") ? stored.path(w.substring(1)) : w)
                            .toList();
            ToolRun.Said said = new ToolRun(folder, Optional.empty()).run(build, arguments);
            lines.add(command + " exits with " + said.exit());
            // lines of progress come before the JSON
            String json = said.text().replaceFirst("(?ms)\\A.*?^(?=[{\\[])", "");
            assertThat(addFields(command, json, lines)).as(said.text()).isTrue();
        }
        return lines;
    }

    /** Adds the path and type of every field; returns whether the text is JSON. */
    private static boolean addFields(String source, String text, Set<String> lines) {
        if (!text.startsWith("{") && !text.startsWith("[")) {
            return false;
        }
        JsonMapper json = JsonMapper.shared();
        json.readValues(json.createParser(text), JsonNode.class)
                .forEachRemaining(value -> addFields(source + " ", value, lines));
        return true;
    }

    private static void addFields(String path, JsonNode value, Set<String> lines) {
        lines.add(path + " is " + value.getNodeType());
        if (value.isArray()) {
            value.forEach(element -> addFields(path + "[]", element, lines));
        } else {
            value.forEachEntry((name, field) -> addFields(path + "." + name, field, lines));
        }
    }

    private static Set<String> missing(Set<String> released, Set<String> today) {
        assertThat(released).isNotEmpty();
        Set<String> missing = new TreeSet<>(released);
        missing.removeAll(today);
        return missing;
    }

    private StoredFiles unpack(String copy) throws Exception {
        return StoredFiles.unpack(folder.resolve(copy));
    }
}

package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Holds a member's answers about the cluster against those of real servers: scripts, probes and
 * consoles that read theirs must be able to read ours.
 */
class RealAnswersTest {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String CORE = "/nacos/v1/core/cluster";
    private static final String CORE2 = "/nacos/v2/core/cluster";

    @TempDir private static Path home;
    private static LiveMember member;

    @BeforeAll
    static void start() throws IOException {
        member = LiveMember.start(home, Map.of());
        // before that no version is shown, as a real 1.x server would act on it
        member.climbTo("MIRRORING");
        member.climbTo("JRAFT");
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private record Captured(String version, String path, int status, String type, String body) {

        static List<Captured> all() throws IOException {
            String text;
            try (InputStream in = RealAnswersTest.class.getResourceAsStream("/real/answers.txt")) {
                text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
            return Arrays.stream(text.split("\n\n"))
                    .filter(block -> !block.startsWith("#"))
                    .map(block -> block.strip().split("\n"))
                    .map(Captured::of)
                    .toList();
        }

        private static Captured of(String[] lines) {
            String[] asked = lines[0].split(" ", 2);
            String[] answered = lines[1].split(" ", 2);
            return new Captured(
                    asked[0], asked[1], Integer.parseInt(answered[0]), answered[1], lines[2]);
        }
    }

    @Test
    void hasEverythingThatRealServersSayInTheSameForm() throws Exception {
        List<Captured> all = Captured.all();
        assertThat(all).hasSizeGreaterThan(15);
        for (Captured real : all) {
            String what = real.version() + " " + real.path();
            HttpResponse<String> ours =
                    HttpClient.newHttpClient()
                            .send(
                                    HttpRequest.newBuilder(
                                                    URI.create(
                                                            "http://"
                                                                    + member.address()
                                                                    + real.path()))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
            assertThat(ours.statusCode()).as(what).isEqualTo(real.status());
            assertThat(ours.headers().firstValue("Content-Type").orElse(""))
                    .as(what)
                    .startsWith(real.type());
            if (real.type().startsWith("text")) {
                assertThat(ours.body()).as(what).isEqualTo(real.body());
            } else {
                List<String> lacking = new ArrayList<>();
                compare("", JSON.readTree(real.body()), JSON.readTree(ours.body()), lacking);
                assertThat(lacking).as(what + " is answered by " + ours.body()).isEmpty();
            }
        }
    }

    /** Names what a real answer has and ours has not, or has in another form. */
    private static void compare(String at, JsonNode real, JsonNode ours, List<String> lacking) {
        if (real.isNull()) {
            return;
        }
        if (real.isNumber() ? !ours.isNumber() : real.getNodeType() != ours.getNodeType()) {
            lacking.add(at + " is " + ours);
        } else if (real.isArray() && !real.isEmpty()) {
            compare(at + "[0]", real.path(0), ours.path(0), lacking);
        } else if (real.isObject() && !at.endsWith("metaDataMap")) {
            real.properties()
                    .forEach(
                            one ->
                                    compare(
                                            at + "/" + one.getKey(),
                                            one.getValue(),
                                            ours.path(one.getKey()),
                                            lacking));
        }
    }

    @Test
    void answersBothGenerationsAboutTheCluster() throws Exception {
        String self = member.address();
        assertThat(member.send("GET", CORE + "/simple/nodes", ""))
                .isEqualTo("200 {\"code\":200,\"message\":null,\"data\":[\"" + self + "\"]}");
        assertThat(member.send("GET", CORE + "/health", ""))
                .isEqualTo("200 {\"code\":200,\"message\":null,\"data\":\"UP\"}");
        assertThat(member.send("GET", CORE2 + "/node/self/health", ""))
                .isEqualTo("200 {\"code\":0,\"message\":\"success\",\"data\":\"UP\"}");
        assertThat(member.get(CORE2 + "/node/self").path("data").path("address").asString())
                .isEqualTo(self);
        assertThat(member.get(CORE + "/nodes?keyword=127.0.0").path("data")).hasSize(1);
        assertThat(member.get(CORE + "/nodes?keyword=10.").path("data")).isEmpty();
        assertThat(member.get(CORE2 + "/node/list?state=up&address=127").path("data")).hasSize(1);
        assertThat(member.get(CORE2 + "/node/list?state=DOWN").path("data")).isEmpty();
        assertThat(member.send("GET", CORE2 + "/node/list?state=fine", ""))
                .isEqualTo(
                        "400 {\"code\":23000,\"message\":\"illegal state\","
                                + "\"data\":\"Illegal state: fine\"}");
    }

    @Test
    void tellsInWordsWhetherItsRaftGroupsAreWell() {
        // an entry is committed a moment before it is applied, and the groups elect one by one
        await().atMost(Duration.ofSeconds(30)).untilAsserted(RealAnswersTest::assertGroupsAreWell);
    }

    private static void assertGroupsAreWell() throws Exception {
        JsonNode raft = member.get("/catamaran/v1/raft");

        assertThat(raft.path("answer").asString())
                .isEqualTo(
                        "Every raft group elects a leader of its own: different leaders are all"
                                + " right, and so is one for all. All 5 groups have one, and every"
                                + " member follows it.");
        JsonNode group = raft.path("groups").path(0);
        assertThat(group.path("name").asString()).isEqualTo("catamaran_transition");
        assertThat(group.path("members").path(0).path("member").asString())
                .isEqualTo(member.address());
        assertThat(group.path("members").path(0).path("committed").asLong()).isPositive();
        assertThat(group.path("members").path(0).path("lag").asLong(-1)).isZero();
    }

    @Test
    void changesNoListByTheseCalls() throws Exception {
        assertThat(member.send("POST", CORE + "/switch/lookup?type=file", ""))
                .startsWith("200 {\"code\":500,")
                .contains("catamaran.members");
        assertThat(member.send("POST", CORE + "/server/leave", "[\"" + member.address() + "\"]"))
                .startsWith("200 {\"code\":405,")
                .contains("cluster.conf");
        assertThat(member.send("DELETE", CORE2 + "/nodes?addresses=" + member.address(), ""))
                .startsWith("200 {\"code\":405,");
        assertThat(member.send("PUT", CORE2 + "/lookup?type=file", "")).startsWith("409 ");
        assertThat(member.send("PUT", CORE2 + "/node/list", "[]")).startsWith("409 ");
        assertThat(member.get(CORE + "/nodes").path("data")).hasSize(1);
    }

    @Test
    void answersOperatorsOfSecondGeneration() throws Exception {
        assertThat(member.get("/nacos/v2/ns/ops/metrics"))
                .isEqualTo(
                        JSON.readTree(
                                "{\"code\":0,\"message\":\"success\",\"data\":{\"status\":\"UP\"}}"));
        assertThat(
                        member.get("/nacos/v2/ns/operator/metrics?onlyStatus=false")
                                .path("data")
                                .path("clientCount")
                                .isInt())
                .isTrue();
        assertThat(member.send("PUT", "/nacos/v2/ns/operator/switches?entry=check&value=no", ""))
                .startsWith("400 {\"code\":30000,");
        assertThat(
                        member.send(
                                "PUT",
                                "/nacos/v2/ns/operator/switches?entry=healthCheckTimes&value=4",
                                ""))
                .isEqualTo("200 {\"code\":0,\"message\":\"success\",\"data\":\"ok\"}");
        assertThat(member.get("/nacos/v2/ns/ops/switches").path("data").path("checkTimes").asInt())
                .isEqualTo(4);
    }

    @Test
    void tellsProbesOfBothGenerationsThatItLivesAndIsReady() throws Exception {
        assertThat(member.send("GET", "/nacos/v1/console/health/liveness", "")).isEqualTo("200 OK");
        String ok = "200 {\"code\":0,\"message\":\"success\",\"data\":\"ok\"}";
        assertThat(member.send("GET", "/nacos/v2/console/health/liveness", "")).isEqualTo(ok);
        assertThat(member.send("GET", "/nacos/v2/console/health/readiness", "")).isEqualTo(ok);
    }
}

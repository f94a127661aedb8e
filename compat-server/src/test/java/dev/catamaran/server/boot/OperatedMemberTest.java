package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.meter.Metric;
import dev.catamaran.server.proof.CopiesCheck;
import dev.catamaran.server.proof.WayBackCheck;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What an operator sees and orders on the way up, on one whole member. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatedMemberTest {

    private static final String RESYNC = "/catamaran/v1/resync";
    private static final String PHASE = "/catamaran/v1/phase";
    private static final String STATUS = "/catamaran/v1/status";

    @TempDir private static Path home;
    private static LiveMember member;

    @BeforeAll
    static void start() throws Exception {
        member = LiveMember.start(home, Map.of());
        await().atMost(Duration.ofSeconds(60))
                .until(() -> member.send("GET", "/catamaran/v1/healthz", "").startsWith("200"));
        for (int port = 1; port <= 3; port++) {
            String one = "?serviceName=orders&ip=10.0.0.1&ephemeral=false&port=" + port;
            assertThat(member.send("POST", "/nacos/v1/ns/instance" + one, "")).isEqualTo("200 ok");
        }
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    @Test
    @Order(1)
    void anOrderIsOnRecordWithItsCallerBeforeWhatItMoves() throws Exception {
        member.climbTo("MIRRORING");
        String refused = "{\"to\":\"FINALIZED\",\"reason\":\"too early\"}";
        assertThat(
                        member.send(
                                "POST",
                                "/catamaran/v1/phase",
                                refused,
                                "X-Catamaran-Operator",
                                "anna"))
                .startsWith("409 ");

        // the climb may have ordered twice, and then has a decision of its own
        String decided = "on the order to move to FINALIZED";
        await().until(() -> audit().toString().contains(decided));
        List<JsonNode> entries = audit().stream().map(line -> line.path("entry")).toList();
        // before or after the order: the member takes orders as soon as it leads
        assertThat(entries)
                .anyMatch(entry -> entry.path("because").asString("").contains("first leader"));
        int ordered = first(entries, "what", "move to MIRRORING");
        int moved = first(entries, "phase", "MIRRORING");
        assertThat(ordered).isLessThan(moved);
        JsonNode order = entries.get(first(entries, "what", "move to FINALIZED"));
        assertThat(order.path("kind").asString()).isEqualTo("order");
        assertThat(order.path("reason").asString()).isEqualTo("too early");
        assertThat(order.path("caller").toString())
                .isEqualTo("{\"name\":\"anna\",\"proved\":false,\"address\":\"127.0.0.1\"}");
        JsonNode decision = entries.get(first(entries, "what", decided));
        assertThat(decision.path("kind").asString()).isEqualTo("decision");
        assertThat(decision.path("verdict").asString()).isEqualTo("REFUSED");
        assertThat(decision.path("rules").asString()).contains("no-such-step");
    }

    @Test
    @Order(2)
    void aServiceIsCopiedAgainByAnOrder() throws Exception {
        String orders = "{\"service\":\"public##DEFAULT_GROUP@@orders\"%s}";
        await().until(() -> member.send("POST", RESYNC, orders.formatted("")).startsWith("200 "));

        assertThat(member.send("POST", RESYNC, orders.formatted(",\"dryRun\":true")))
                .contains("\"to\":\"jraft\"", "\"written\":4", "\"dryRun\":true");
        assertThat(member.send("POST", RESYNC, orders.formatted(",\"dryrun\":true")))
                .startsWith("400 ")
                .contains("dryrun");
        assertThat(member.send("POST", RESYNC, "{\"service\":\"nope\"}"))
                .startsWith("409 ")
                .contains("no-such-record");
        await().until(() -> audit().toString().contains("\"kind\":\"repair\""));
    }

    @Test
    @Order(3)
    void aDryRunTellsThePlanTheLossesAndThePause() throws Exception {
        String empty = "/nacos/v1/ns/service?serviceName=unused&protectThreshold=0.5";
        assertThat(member.send("POST", empty, "")).isEqualTo("200 ok");
        String dry = "{\"to\":\"JRAFT\",\"dryRun\":true}";

        String answer =
                await().atMost(Duration.ofSeconds(60))
                        .until(
                                () -> member.send("POST", PHASE, dry),
                                text -> text.contains("WOULD_MOVE"));
        JsonNode plan = JsonMapper.shared().readTree(answer.substring("200 ".length()));
        assertThat(plan.path("plan")).hasSize(4);
        assertThat(plan.path("plan").get(3).asString())
                .contains("the JRaft stack takes the writes");
        assertThat(plan.path("pause").path("expectedMs").asLong(-1)).isBetween(0L, 5_000L);
        assertThat(plan.path("pause").path("atMostMs").asLong()).isEqualTo(5_000);
        assertThat(plan.path("lossesCount").asInt()).isEqualTo(plan.path("losses").size());
        assertThat(plan.path("losses").toString())
                .contains("empty-service", "DEFAULT_GROUP@@unused");
        assertThat(member.send("DELETE", empty, "")).isEqualTo("200 ok");
        assertThat(member.get(STATUS).path("phase").asString()).isEqualTo("MIRRORING");
    }

    @Test
    @Order(4)
    void theWayBackIsProvedFromTheFilesAsLongAsThereIsOne() throws Exception {
        assertThat(member.get(STATUS).path("wayBack").isNull()).isTrue();
        member.climbTo("JRAFT");
        WayBackCheck check = member.bean(WayBackCheck.class);
        await().untilAsserted(
                        () -> {
                            check.look();
                            assertThat(member.get(STATUS).path("wayBack").path("text").asString())
                                    .matches("way back verified \\d s ago, 4 of 4 records");
                        });
        member.bean(CopiesCheck.class).look();
        assertThat(member.send("GET", "/catamaran/v1/explain", "")).contains("\"way-back\"");
        assertThat(member.get(STATUS).path("copies").path("members").get(0).asString())
                .isEqualTo(member.address());

        Path file = instances();
        Files.writeString(file, Files.readString(file).replace("\"weight\":1.0", "\"weight\":3.0"));
        for (int look = 0; look < 3; look++) {
            check.look();
        }
        assertThat(member.get(STATUS).path("wayBack").path("trouble").asString())
                .contains("orders differs in weight: '3.0' in the home, '1.0' in the cluster");
        member.bean(CopiesCheck.class).look();
        assertThat(member.send("GET", "/catamaran/v1/explain", "")).contains("way-back-differs");
        assertThat(member.send("POST", "/catamaran/v1/phase", "{\"to\":\"MIRRORING\"}"))
                .startsWith("409 ")
                .contains("way-back-broken");
        assertThat(metrics()).contains("\ncatamaran_way_back_good 0.0\n");

        String orders = "{\"service\":\"public##DEFAULT_GROUP@@orders\"}";
        await().until(() -> member.send("POST", RESYNC, orders).startsWith("200 "));
        check.look();
        assertThat(metrics())
                .as("a resync mends files")
                .contains("\ncatamaran_way_back_good 1.0\n");
        member.bean(CopiesCheck.class).look();
        String absent = orders.replace("}", ",\"record\":\"instance 9.9.9.9:80#DEFAULT\"}");
        assertThat(member.send("POST", RESYNC, absent)).contains("no-such-record");
    }

    private static Path instances() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("data/naming/data"))) {
            return files.filter(file -> file.toString().contains("iplist"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    @Order(5)
    void everyFigureIsThereForPrometheus() throws Exception {
        String text = metrics();

        for (Metric metric : Metric.values()) {
            String figure = "(?m)^" + metric.id() + "(_count)?[ {].*$";
            if (metric == Metric.UPSTREAM_UP) {
                // one series for each upstream, and this member has none
                assertThat(text).doesNotContainPattern(figure);
            } else {
                assertThat(text).as(metric.id()).containsPattern(figure);
            }
        }
        assertThat(text)
                .contains("\njvm_memory_used_bytes{")
                .contains("\njvm_threads_live_threads ")
                .contains("\nprocess_cpu_usage ")
                .contains("\nprocess_files_open_files ")
                .contains("\nprocess_uptime_seconds ")
                .contains("catamaran_phase{phase=\"JRAFT\"} 1.0\n")
                .contains("catamaran_phase{phase=\"MIRRORING\"} 0.0\n")
                .containsPattern("fence_seconds_count\\{outcome=\"through\"} 1\n")
                .containsPattern("write_seconds_count\\{outcome=\"done\",stack=\"legacy\"} 5\n")
                .containsPattern("mirror_copied_total\\{record=\"instance\"} [1-9]");
    }

    private static String metrics() throws Exception {
        String answer = member.send("GET", "/actuator/prometheus", "");
        assertThat(answer).startsWith("200 ");
        return answer.substring("200 ".length());
    }

    /** By the words of docs/members/admin-api.md alone, as somebody else would check it. */
    @Test
    @Order(6)
    void everyLineOfTheAuditIsBoundToTheOneBefore() throws Exception {
        String previous = "0".repeat(64);
        long sequence = 0;
        String lines = member.send("GET", "/catamaran/v1/audit", "").substring("200 ".length());
        for (String line : lines.lines().toList()) {
            JsonNode read = JsonMapper.shared().readTree(line);
            byte[] bound =
                    line.substring(0, line.lastIndexOf(",\"hash\":"))
                            .getBytes(StandardCharsets.UTF_8);
            String hash =
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bound));
            assertThat(read.path("hash").asString()).isEqualTo(hash);
            assertThat(read.path("previous").asString()).isEqualTo(previous);
            assertThat(read.path("sequence").asLong()).isEqualTo(++sequence);
            previous = hash;
        }

        List<JsonNode> entries = audit().stream().map(line -> line.path("entry")).toList();
        int ordered = first(entries, "what", "move to JRAFT");
        int fenced = first(entries, "phase", "FENCED");
        int moved = first(entries, "phase", "JRAFT");
        assertThat(List.of(ordered, fenced, moved)).isSorted();
    }

    private static int first(List<JsonNode> entries, String field, String value) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).path(field).asString("").equals(value)) {
                return i;
            }
        }
        throw new AssertionError("no entry with " + field + "=" + value + " in " + entries);
    }

    private static List<JsonNode> audit() throws Exception {
        String answer = member.send("GET", "/catamaran/v1/audit", "");
        assertThat(answer).startsWith("200 ");
        return answer.substring("200 ".length())
                .lines()
                .map(line -> JsonMapper.shared().readTree(line))
                .toList();
    }
}

package dev.catamaran.server.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcCaller;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.write.ReadView;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Ephemeral instances over HTTP at one whole member. */
@Tag("full")
class EphemeralMemberTest {
    private static final String INSTANCE = "/nacos/v1/ns/instance";
    private static final String DATUM =
            "com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@";

    @TempDir static Path home;
    private static LiveMember member;

    @BeforeAll
    static void start() throws IOException {
        member = LiveMember.start(home, Map.of());
        await().atMost(Duration.ofSeconds(60)).until(() -> member.bean(Readiness.class).ready());
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static JsonNode hosts(String service) throws Exception {
        return member.get(INSTANCE + "/list?serviceName=" + service).path("hosts");
    }

    private static String beat(String service, String json) throws Exception {
        return member.send(
                "PUT",
                INSTANCE
                        + "/beat?serviceName="
                        + service
                        + "&beat="
                        + URLEncoder.encode(json, UTF_8),
                "");
    }

    @Test
    void aFullBeatRegistersAndALightOneDoesNot() throws Exception {
        String light = INSTANCE + "/beat?serviceName=beating&ip=127.0.0.9&port=80";
        assertThat(member.send("PUT", light, ""))
                .isEqualTo("200 {\"clientBeatInterval\":5000,\"code\":20404}");

        assertThat(
                        beat(
                                "beating",
                                "{\"ip\":\"127.0.0.9\",\"port\":80,\"weight\":2,\"metadata\":{\"preserved.heart.beat.interval\":\"1000\"}}"))
                .isEqualTo(
                        "200 {\"clientBeatInterval\":1000,\"code\":10200,\"lightBeatEnabled\":true}");

        assertThat(member.send("PUT", light, "")).contains("10200");
        assertThat(hosts("beating").at("/0/weight").asDouble()).isEqualTo(2);
        assertThat(member.bean(ReadView.class).readable().entry(ServiceKey.parse("beating")))
                .isEmpty();
    }

    @Test
    void listsBothKindsAndExpiresOnlyTheEphemeralOne() throws Exception {
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                member.send(
                                                "POST",
                                                INSTANCE
                                                        + "?serviceName=mixed&ip=127.0.0.8&port=80&ephemeral=false",
                                                "")
                                        .equals("200 ok"));
        member.send(
                "POST",
                INSTANCE
                        + "?serviceName=mixed&ip=127.0.0.9&port=80&metadata=preserved.ip.delete.timeout=3000",
                "");
        assertThat(hosts("mixed")).hasSize(2);

        await().atMost(Duration.ofSeconds(60)).until(() -> hosts("mixed").size() == 1);
        assertThat(hosts("mixed").at("/0/ephemeral").asBoolean()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{|'beat'",
                "{\"port\":80}|'beat.ip'",
                "{\"ip\":\"127.0.0.9\",\"port\":\"x\"}|'beat.port'",
                "{\"ip\":\"127.0.0.9\",\"port\":80,\"metadata\":[]}|'beat.metadata'",
                "{\"ip\":\"127.0.0.9\",\"port\":80,\"weight\":-1}|weights"
            })
    void aMalformedBeatNamesTheFieldAndChangesNothing(String json, String field) throws Exception {
        assertThat(beat("malformed", json)).startsWith("400 ").contains(field);
        assertThat(hosts("malformed")).isEmpty();
    }

    @Test
    void takesAMessageOfDatumsWholeOrNotAtAll() throws Exception {
        String datums =
                """
                {"%sgood":{"value":{"instanceList":[{"ip":"127.0.0.9","port":80}]}},
                 "%sother":{"value":{"instanceList":[{"ip":"127.0.0.9","port":%s}]}}}
                """;

        assertThat(
                        member.send(
                                "PUT",
                                "/nacos/v1/ns/distro/datum",
                                datums.formatted(DATUM, DATUM, "[]")))
                .startsWith("400 ")
                .contains("other.value.instanceList[0].port");
        assertThat(hosts("good")).isEmpty();

        assertThat(
                        member.send(
                                "PUT",
                                "/nacos/v1/ns/distro/datum",
                                datums.formatted(DATUM, DATUM, "81")))
                .isEqualTo("200 ok");
        JsonNode given =
                member.get("/nacos/v1/ns/distro/datums")
                        .path(DATUM + "good")
                        .at("/value/instanceList/0");
        assertThat(given.path("ephemeral").asBoolean()).isTrue();
        assertThat(given.path("lastBeat").asLong()).isGreaterThan(System.currentTimeMillis());
    }

    @Test
    void servesTheSeriesOfNacosDashboards() throws Exception {
        String instance = INSTANCE + "?serviceName=metered&ip=127.0.0.9&port=80";
        String subscribe = "{\"serviceName\":\"metered\",\"subscribe\":true}";
        try (RpcCaller client =
                new RpcCaller(member.bean(ServerSettings.class).port() + RpcPort.FOR_CLIENTS)) {
            client.stream().onNext(Payload.of("ConnectionSetupRequest", "{\"abilityTable\":{}}"));
            await().until(() -> !client.told().isEmpty());
            client.ask("SubscribeServiceRequest", subscribe);
            client.ask("SubscribeServiceRequest", "{}");
            client.ask("MadeUpRequest", "{}");
            assertThat(member.send("POST", instance, "")).isEqualTo("200 ok");
            assertThat(member.send("POST", instance + "1&ephemeral=false&weight=-1", ""))
                    .startsWith("400 ");
            assertThat(member.send("POST", "/nacos/v2/ns/service?serviceName=timed", ""))
                    .startsWith("200 ");
            member.send("GET", "/nacos/v1/ns/MadeUp", "");

            await().atMost(Duration.ofSeconds(60)).untilAsserted(EphemeralMemberTest::assertSeries);
        }
        assertThat(member.send("GET", "/nacos/prometheus", ""))
                .startsWith("404 ")
                .contains("nacos.prometheus.metrics.enabled");
    }

    private static void assertSeries() throws Exception {
        JsonNode counts = member.get("/nacos/v1/ns/operator/metrics");
        String naming = "nacos_monitor{module=\"naming\",name=\"%s\"} %d.0";
        String scrape = member.send("GET", "/nacos/actuator/prometheus", "");
        assertThat(scrape.lines())
                .contains(
                        naming.formatted("serviceCount", counts.path("serviceCount").asInt()),
                        naming.formatted("ipCount", counts.path("instanceCount").asInt()),
                        naming.formatted("subscriberCount", counts.path("subscribeCount").asInt()),
                        naming.formatted("leaderStatus", 1),
                        naming.formatted("maxPushCost", -1),
                        "nacos_monitor{module=\"core\",name=\"longConnection\"} 1.0",
                        "nacos_exception_total{module=\"naming\",name=\"disk\"} 0.0",
                        """
                        http_server_requests_seconds_count{exception="None",method="POST",\
                        outcome="SUCCESS",status="200",uri="/v2/ns/service"} 1\
                        """,
                        """
                        grpc_server_requests_seconds_count{errorCode="0",module="naming",\
                        requestClass="SubscribeServiceRequest",success="true",throwableClass="None"} 1\
                        """);
        assertThat(scrape)
                .containsPattern("name=\"totalPush\"} [1-9]")
                .contains("outcome=\"CLIENT_ERROR\",status=\"400\",uri=\"/v1/ns/instance\"}")
                .contains("requestClass=\"SubscribeServiceRequest\",success=\"false\"")
                .doesNotContain("MadeUp");
    }

    /** Consumers keep the last list that was pushed for as long as no server answers. */
    @Test
    void aStoppingMemberTimesOutNoInstance(@TempDir Path own) throws Exception {
        String instance =
                INSTANCE
                        + "?serviceName=last&ip=127.0.0.9&port=80&metadata="
                        + "preserved.heart.beat.timeout=500,preserved.ip.delete.timeout=1000";
        String healthy = INSTANCE + "/list?serviceName=last&healthyOnly=true";
        try (LiveMember stopping = LiveMember.start(own, Map.of())) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> stopping.bean(Readiness.class).ready());

            stopping.bean(LeaseLifecycle.class).stop();
            assertThat(stopping.send("POST", instance, "")).isEqualTo("200 ok");

            await().during(Duration.ofSeconds(2))
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> assertThat(stopping.get(healthy).path("hosts")).hasSize(1));
        }
    }

    @Test
    void afterAColdStartWaitsForClientsAndKeepsAnInstanceOffline(@TempDir Path own)
            throws Exception {
        String instance = INSTANCE + "?serviceName=cold&ip=127.0.0.9&port=80";
        try (LiveMember first = LiveMember.start(own, Map.of())) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> first.send("POST", instance, "").equals("200 ok"));
            assertThat(first.send("PUT", instance + "&enabled=false", "")).isEqualTo("200 ok");
            try (LiveMember second = first.restart()) {
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> second.bean(Readiness.class).takesWrites());
                assertThat(second.send("GET", "/nacos/v1/console/health/readiness", ""))
                        .startsWith("500 ");
                assertThat(second.send("GET", "/catamaran/v1/healthz/ready", ""))
                        .startsWith("503 ");
                assertThat(second.send("GET", INSTANCE + "/list?serviceName=cold", ""))
                        .startsWith("503 not now: this member has just started");

                assertThat(second.send("POST", instance, "")).isEqualTo("200 ok");

                assertThat(
                                second.get(
                                                "/nacos/v1/ns/catalog/instances?serviceName=cold&clusterName=DEFAULT&pageNo=1&pageSize=9")
                                        .at("/list/0/enabled")
                                        .asBoolean())
                        .isFalse();
            }
        }
    }
}

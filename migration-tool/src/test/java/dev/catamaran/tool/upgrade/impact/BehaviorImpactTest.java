package dev.catamaran.tool.upgrade.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.callers.RouteCounters;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The evidence of an installation against the generated table of differences. */
class BehaviorImpactTest {
    private static final Instant SEEN = Instant.parse("2026-01-31T08:00:00Z");
    private static final String JAVA = "Nacos-Java-Client:v1.4.2";

    private final List<LoggedCall> calls = new ArrayList<>();
    private final List<LoggedCall> counted = new ArrayList<>();
    private final List<InstanceRecord> instances = new ArrayList<>();
    private final List<ServiceRecord> services = new ArrayList<>();
    private final Set<String> metrics = new HashSet<>();
    private final List<Client> clients = new ArrayList<>();
    private final Set<String> accepted = new HashSet<>();
    private boolean missesCallers;
    private boolean hasAdapter;

    @ParameterizedTest
    @CsvSource({
        "offline-flag-kept, 2.5.2, PUT /v1/ns/instance?serviceName=shop&enabled=false, curl/8",
        "offline-flag-kept, 2.5.2, PUT /v1/ns/instance?serviceName=shop&enabled=true&weight=0.0,"
                + " curl/8",
        "offline-flag-kept, 2.5.2, PUT /v1/ns/instance, ''",
        "service-made-persistent, 2.5.2, POST /v1/ns/service?serviceName=coupons, GuzzleHttp/7",
        "list-field-gone, 2.5.2, GET /v1/ns/instance/list?serviceName=stock,"
                + " Nacos-Go-Client:v1.0.1",
        "route-removed, 2.5.2, GET /v1/ns/operator/distro/server?serviceName=mail, curl/8",
        "route-removed, 2.5.2, GET /v1/ns/ops/servers, curl/8",
        "route-removed, 2.5.2, GET /v1/of-a-plugin, curl/8",
        "route-removed, 2.5.2, GET /v1/auth/users, curl/8",
        "trailing-slash-refused, 3.1.1, GET /v1/cs/configs?trailingSlash=true, curl/8"
    })
    void aCallThatTheTargetAnswersDifferentlyBlocksUntilItIsAcceptedOrHasEnded(
            String finding, String target, String request, String agent) {
        call(request, 200, agent);
        String route = request.replaceFirst("\\?.*", "");
        assertThat(assess("1.4.3", target).findings())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains(finding + ": ", route, "10.0.0.5", "--accept " + finding);

        for (String key : List.of(finding, "calls-until=" + SEEN)) {
            accepted.clear();
            accepted.add(key);
            assertThat(findings("1.4.3", target)).as(key).isEmpty();
        }
    }

    @Test
    void aScriptThatBringsItsInstanceOnlineAgainIsOnlyNoted() {
        call("PUT /v1/ns/instance?serviceName=shop&enabled=false", 200, "curl/8");
        call("PUT /v1/ns/instance?serviceName=other&enabled=true", 200, "curl/8");
        assertThat(findings("1.4.3", "2.5.2")).containsExactly("offline-flag-kept");
        assertThat(findings("2.2.3", "2.5.2")).as("2.2 behaves so already").isEmpty();

        call("PUT /v1/ns/instance?serviceName=DEFAULT_GROUP@@shop&enabled=true", 200, "curl/8");
        assertThat(findings("1.4.3", "2.5.2")).isEmpty();
        assertThat(shown("1.4.3", "2.5.2")).contains("stays offline");
    }

    @Test
    void aServiceThatIsCreatedForPersistentInstancesIsNoFinding() {
        call("GET /v1/ns/service?serviceName=db", 500, "curl/8");
        call("POST /v1/ns/service?serviceName=db", 200, "curl/8");
        call("POST /v1/ns/instance?serviceName=db&ephemeral=false", 200, "curl/8");

        assertThat(findings("1.4.3", "2.5.2")).isEmpty();
        assertThat(shown("1.4.3", "2.5.2")).contains("GET /v1/ns/service is called", "400 or 404");
    }

    @Test
    void aLoggedRegistrationOfTheOtherKindBlocksThoughItsInstanceHasGone() {
        register("A", Map.of());
        call("POST /v1/ns/instance?serviceName=orders&ephemeral=false", 200, "curl/8");
        assertThat(findings("1.4.3", "2.5.2")).as("another group").isEmpty();

        call("POST /v1/ns/instance?serviceName=orders&groupName=G&ephemeral=false", 200, "curl/8");
        assertThat(findings("1.4.3", "2.5.2")).containsExactly("service-kinds-mixed");

        instances.clear();
        assertThat(findings("1.4.3", "2.5.2")).isEmpty();
        call("POST /v1/ns/instance?serviceName=G@@orders", 200, JAVA);
        assertThat(findings("1.4.3", "2.5.2")).containsExactly("service-kinds-mixed");
    }

    @Test
    void droppedFieldsAreNamedToCallersOtherThanTheJavaSdk() {
        call("GET /v1/ns/operator/metrics", 200, "curl/8");
        call("GET /v1/ns/instance/list?serviceName=a", 200, "lua-resty-http/0.16");

        assertThat(findings("1.4.3", "2.5.2")).isEmpty();
        assertThat(shown("1.4.3", "2.5.2")).contains("hosts[].valid", "instanceCount");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster-name-refused, 2.0.3, zone_a, a, 1",
        "heartbeat-settings-refused, 1.4.3, A, preserved.heart.beat.timeout, 3000",
        "heartbeat-settings-refused, 2.0.3, A, preserved.heart.beat.interval, 20000",
        "reserved-metadata, 1.4.3, A, publishInstanceWeight, 5",
        "instance-id-changed, 1.3.2, A, preserved.instance.id.generator, snowflake"
    })
    void aLiveInstanceBlocksWithoutAnyLog(
            String finding, String from, String cluster, String key, String value) {
        register(cluster, Map.of(key, value));

        assertThat(assess(from, "2.5.2").findings())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains(finding + ": ", "orders/127.0.0.2:80#" + cluster);
    }

    @Test
    void oneAddressInTwoClustersAndAnOldGoSdkBlockWithoutAnyLog() {
        register("A", Map.of());
        register("B", Map.of());
        clients.add(Client.of("10.0.0.7", "Nacos-Go-Client:v1.0.1", false));

        assertThat(findings("1.4.3", "2.5.2"))
                .containsExactlyInAnyOrder("one-instance-per-address", "list-field-gone");
    }

    @Test
    void ordinaryJavaApplicationsGetNeitherAFindingNorANote() {
        call(
                "POST /v1/ns/instance?serviceName=G@@providers:a.B::&clusterName=DEFAULT&enable=true&weight=1.0",
                200,
                JAVA);
        call(
                "DELETE /v1/ns/instance?serviceName=G@@a&clusterName=DEFAULT&ephemeral=true",
                200,
                JAVA);
        call("PUT /v1/ns/instance/beat", 200, JAVA);
        call("GET /v1/ns/instance/list?serviceName=a", 200, JAVA);
        call("GET /v1/ns/service/list?groupName=G", 200, JAVA);
        call("GET /v1/ns/operator/metrics", 200, JAVA);
        call("GET /v1/cs/configs?dataId=a&group=G", 200, "Java/1.8.0");
        call("POST /v1/cs/configs/listener", 200, JAVA);
        call("POST /v1/auth/users/login", 200, JAVA);
        call("GET /actuator/prometheus", 200, "Prometheus/2.4");
        register(
                "zone-a",
                Map.of(
                        "preserved.register.source",
                        "SPRING_CLOUD",
                        "preserved.heart.beat.interval",
                        "1000"));
        clients.add(Client.of("10.0.0.7", JAVA, false));

        assertThat(findings("1.4.3", "member", "2.5.2")).isEmpty();
        assertThat(shown("1.4.3", "member", "2.5.2")).isEmpty();
    }

    @Test
    void aRouteThatTheTableDoesNotKnowIsNotTakenForUnchanged() {
        call("GET /index.html", 200, "curl/8");
        call("GET /v1/ns/instance/list", 200, JAVA);

        assertThat(shown("2.2.3", "2.5.2"))
                .contains("Not compared", "/index.html")
                .doesNotContain("/instance/list");
        call("GET /v3/client/ns/instance/list", 200, "curl/8");
        assertThat(shown("3.2.2", "3.3.0")).contains("Not compared", "/v3/client/ns/instance/list");
    }

    @Test
    void withoutALogTheCheckListsWhatItCannotSeeAndReadsTheCounters() {
        missesCallers = true;
        assertThat(shown("1.4.3", "2.5.2"))
                .contains(
                        "Not compared",
                        "offline-flag-kept",
                        "list-field-gone",
                        "removed HTTP routes");

        String counter =
                "http_server_requests_seconds_count{exception=\"None\",method=\"%s\",status=\"200\",uri=\"%s\",}"
                    + " 1.2E7\n";
        counted.addAll(
                RouteCounters.parse(
                        counter.formatted("POST", "/v1/ns/service")
                                + counter.formatted("GET", "/v1/ns/operator/distro/server")
                                + counter.formatted("GET", "/v1/auth/users")
                                + counter.formatted("PUT", "/v1/ns/distro/checksum")));
        assertThat(findings("1.4.3", "2.5.2")).isEmpty();
        assertThat(shown("1.4.3", "2.5.2"))
                .as("Catamaran calls some of these routes itself")
                .contains("distro/server")
                .doesNotContain("POST /v1/ns/service", "/v1/auth/users", "checksum");
    }

    @Test
    void aThresholdThatTheTargetAppliesDifferentlyBlocksAndNamesItsService() {
        services.add(ServiceRecord.of(ServiceKey.of("", "G", "orders"), 0.3f, Map.of()));
        assertThat(findings("1.4.3", "2.5.2")).isEmpty();

        services.add(ServiceRecord.of(ServiceKey.of("", "G", "billing"), -1, Map.of()));
        assertThat(findings("2.2.3", "2.5.2")).isEmpty();
        assertThat(assess("1.4.3", "2.5.2", "3.2.2").findings())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains(
                        "billing (protection threshold -1.0)", "1 of 1 listed instances as healthy")
                .doesNotContain("orders");
    }

    @Test
    void onlyConfigsWhoseContentTypeChangesAreNamed() {
        call("GET /v1/cs/configs?dataId=a.yaml&servedAs=text/plain", 200, "okhttp/4");
        assertThat(shown("1.4.3", "2.5.2")).isEmpty();

        call("GET /v1/cs/configs?dataId=b.json&servedAs=application/json", 200, "Java/1.8.0");
        assertThat(shown("1.4.3", "2.5.2")).contains("b.json", "gzip").doesNotContain("a.yaml");
    }

    @Test
    void subscribersAreToldThatUdpPushesEnd() {
        hasAdapter = true;
        call("GET /v1/ns/instance/list?serviceName=a", 200, JAVA);
        assertThat(shown("2.5.2", "3.2.2")).doesNotContain("UDP");

        call("GET /v1/ns/instance/list?serviceName=a&udpPort=true", 200, "Nacos-C-Client:v1.0.21");
        assertThat(shown("1.4.3", "2.5.2")).doesNotContain("UDP");
        assertThat(shown("2.5.2", "3.2.2")).contains("UDP", "Nacos-C-Client 1.0.21", "10.0.0.5");
    }

    @Test
    void aJavaSdkOverHttpIsToldOfItsStatusCallWithoutALog() {
        hasAdapter = true;
        clients.add(Client.of("10.0.0.5", JAVA, false));

        assertThat(shown("1.4.3", "2.5.2")).doesNotContain("getServerStatus");
        assertThat(shown("1.4.3", "2.5.2", "3.2.2")).containsOnlyOnce("getServerStatus");
    }

    @Test
    void anExposedMetricThatIsRenamedIsNamedOnce() {
        metrics.add("nacos_monitor{module=naming,name=serviceCount}");
        assertThat(shown("1.4.3", "2.5.2")).isEmpty();

        metrics.add("nacos_monitor{module=naming,name=mysqlhealthCheck}");
        assertThat(shown("1.4.3", "2.5.2", "3.2.2"))
                .containsOnlyOnce("mysqlhealthCheck")
                .contains("now name=mysqlHealthCheck");
    }

    @Test
    void findingsOfSeveralRoutesOfferOneTimeAndNoSdkIsToldToChangeItsCall() {
        call("GET /v1/ns/operator/metrics", 200, JAVA);
        call("GET /v1/ns/instance/list", 200, JAVA);
        Optional<Instant> later = Optional.of(SEEN.plusSeconds(9));
        calls.add(new LoggedCall("GET", "/v1/ns/service/list", Map.of(), 200, "b", JAVA, later, 1));

        String text = String.join("\n", CheckText.findings(assess("2.5.2", "3.2.2").findings()));

        assertThat(text)
                .containsOnlyOnce("legacy-adapter")
                .contains("calls-until=" + later.orElseThrow())
                .doesNotContain("calls-until=" + SEEN, "TCP check");
    }

    private CheckResult assess(String from, String... targets) {
        Usage usage =
                new Usage(
                        Map.of(),
                        calls,
                        List.of(),
                        false,
                        instances,
                        services,
                        clients,
                        metrics,
                        counted,
                        missesCallers,
                        hasAdapter);
        return CallerImpact.assess(List.of(from), List.of(targets), usage, accepted);
    }

    private List<String> findings(String from, String... targets) {
        return assess(from, targets).findings().stream().map(Finding::check).toList();
    }

    private String shown(String from, String... targets) {
        return String.join("\n", CheckText.withoutRoutine(assess(from, targets).notes()));
    }

    private void call(String request, int status, String agent) {
        String[] parts = request.split("[ ?&]", -1);
        Map<String, String> parameters = new HashMap<>();
        Stream.of(parts)
                .skip(2)
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> parameters.put(pair[0], pair[1]));
        calls.add(
                new LoggedCall(
                        parts[0],
                        parts[1],
                        parameters,
                        status,
                        "10.0.0.5",
                        agent,
                        Optional.of(SEEN),
                        1));
    }

    private void register(String cluster, Map<String, String> metadata) {
        InstanceKey key =
                new InstanceKey(new ServiceKey("public", "G", "orders"), "127.0.0.2", 80, cluster);
        instances.add(
                new InstanceRecord(
                        key, 1, true, true, true, new TreeMap<>(metadata), "", LegacyExtras.NONE));
    }
}

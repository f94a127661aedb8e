package dev.catamaran.tool.upgrade.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallerImpactTest {
    private static final Instant SEEN = Instant.parse("2026-01-31T08:00:00Z");
    private static final Map<String, String> PUBLIC_RULES =
            Map.of("tenant", "public", "group", "G", "dataId", "rules");

    private final Map<ContentKey, String> content = new HashMap<>();
    private final List<LoggedCall> calls = new ArrayList<>();
    private final List<Usage.Listener> listeners = new ArrayList<>();
    private final Set<String> accepted = new HashSet<>();
    private boolean hasAdapter;
    private boolean authEnabled = true;

    @ParameterizedTest
    @CsvSource({"1.3.2", "1.4.3", "2.0.3", "2.2.3", "2.4.3", "2.5.1", "3.0.3"})
    void ordinaryApplicationsGetNoFinding(String from) {
        // these calls come from curl, and 3.x drops a field of the instance list
        accepted.add("fields-changed");
        config("", "a");
        grant("shop", "writers", ":*:*", "rw");
        grant("report", "readers", ":*:*", "r");
        grant("other", "neighbours", "other:*:*", "rw");
        grant("deploy", "all", "*:*:*", "rw");
        call("/v1/cs/configs", Map.of("group", "G", "dataId", "rules"), 99, SEEN);
        call("/v1/ns/instance/list", Map.of("namespaceId", "public"), 99, SEEN);
        listen("", true);

        assertThat(findings(from, "member", "2.5.1", "2.5.2", "3.1.1")).isEmpty();
    }

    @Test
    void aFieldThatALaterJobDropsIsAskedBeforeTheFirstJob() {
        LoggedCall script =
                new LoggedCall(
                        "GET",
                        "/v1/ns/instance/list",
                        Map.of("serviceName", "shop"),
                        200,
                        "127.0.0.5",
                        "curl/8.1",
                        Optional.of(SEEN),
                        3);
        calls.add(script);
        hasAdapter = true;

        assertThat(findings("2.2.3", "2.5.5")).isEmpty();
        assertThat(findings("2.2.3", "2.5.5", "3.2.4"))
                .singleElement()
                .asString()
                .contains("fields-changed", "allIPs", "Nacos 3.2.4", "curl/8.1");

        accepted.add("fields-changed");
        assertThat(findings("2.2.3", "2.5.5", "3.2.4")).isEmpty();
        String route = CallerImpact.route(script);
        assertThat(CallerImpact.mayBeChanged(route, "allIPs", accepted)).isTrue();
        assertThat(CallerImpact.mayBeChanged(route, "neverNamed", accepted)).isFalse();
    }

    @Test
    void anUnknownTargetIsNoted() {
        assertThat(assess("1.4.3", "member").notes())
                .singleElement()
                .asString()
                .contains("release is unknown");
        assertThat(assess("1.4.3", "member", "2.5.2").notes()).isEmpty();
    }

    @Test
    void aLostPermissionNamesTheNarrowestReplacement() {
        grant("shop", "apps", ":*:*", "r");
        grant("shop", "apps", "public:*:*", "rw");
        assertThat(findings("2.2.3", "2.5.1"))
                .singleElement()
                .asString()
                .contains(
                        "permission-lost",
                        "shop register instances over gRPC",
                        "role=apps&resource=:*:naming/*&action=w)");

        grant("shop", "second-role", ":*:naming/*", "w");
        assertThat(findings("2.2.3", "2.5.1")).isEmpty();
    }

    @Test
    void aPermissionThatWidensOnALaterTargetIsAFinding() {
        grant("shop", "apps", ":*:naming/*", "rw");
        ContentKey wide = grant("shop", "apps", "public:*:*", "rw");
        assertThat(findings("2.2.3", "2.5.2", "3.0.3"))
                .singleElement()
                .asString()
                .contains(
                        "permission-widened",
                        "3.0.3",
                        "write configs",
                        "resource=public:*:naming/*&action=rw");

        content.remove(wide);
        grant("shop", "apps", "public:*:naming/*", "rw");
        assertThat(findings("2.2.3", "2.5.2", "3.0.3")).isEmpty();
    }

    @Test
    void permissionsDoNotMatterWithoutAuthenticationOrForAnAdmin() {
        grant("shop", "apps", "public:*:*", "rw");
        authEnabled = false;
        assertThat(findings("2.2.3", "2.5.1", "3.0.3")).isEmpty();

        authEnabled = true;
        grant("shop", "ROLE_ADMIN", "", "");
        assertThat(findings("2.2.3", "2.5.1", "3.0.3")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"''", "*", "([", "\\E*\\Q", "订单:*:*", "console/users"})
    void oddResourcesAreNoFinding(String resource) {
        grant("shop", "apps", resource, "rw");
        assertThat(findings("2.2.3", "2.5.1", "3.0.3")).isEmpty();
    }

    @Test
    void aNarrowedPermissionKeepsTheConfigsUnderTheIdPublic() {
        config("public", "a");
        ContentKey wide = grant("shop", "apps", "public:*:config/*", "rw");
        assertThat(findings("2.2.3", "3.0.3"))
                .singleElement()
                .asString()
                .contains("public:GROUP:config/DATA_ID", "public/G/rules", "get no updates")
                .doesNotContain("delete that");
        assertThat(findings("2.2.3", "2.5.2")).anyMatch(text -> text.contains("also opens"));

        content.remove(wide);
        grant("shop", "apps", "public:G:config/rules", "rw");
        assertThat(findings("2.2.3", "3.0.3")).isEmpty();
    }

    @Test
    void configsUnderTheIdPublicNeedAnEqualCopy() {
        config("public", "a");
        assertThat(findings("2.2.3", "2.5.1"))
                .singleElement()
                .asString()
                .contains("namespace-changed", "public/G/rules");
        assertThat(findings("2.2.3", "3.0.3")).isEmpty();
        config("", "b");
        assertThat(findings("2.2.3", "2.5.1"))
                .singleElement()
                .asString()
                .contains("would overwrite");
        config("", "a");
        assertThat(findings("2.2.3", "2.5.1")).isEmpty();
    }

    @Test
    void aListenerThatWouldMissUpdatesIsNamedDespiteTheCopy() {
        config("public", "a");
        config("", "a");
        listen("public", true);
        assertThat(findings("2.2.3", "2.5.2"))
                .singleElement()
                .asString()
                .contains("10.0.0.7", "public/G/rules");
        assertThat(findings("2.2.3", "3.0.3")).isEmpty();
    }

    @Test
    void anHttpReadOfPublicIsSentToATargetWithoutTheFault() {
        config("", "a");
        call("/v1/cs/configs", PUBLIC_RULES, 1, SEEN);
        assertThat(findings("1.4.3", "2.5.1"))
                .singleElement()
                .asString()
                .contains("10.0.0.5 (curl/8)", SEEN.toString(), "take Nacos 2.5.5");
        assertThat(findings("1.4.3", "2.5.2", "3.0.3")).isEmpty();
    }

    @Test
    void onlyAnSdkWithoutGrpcNeedsTheStatusRoute() {
        hasAdapter = true;
        askForStatus("Nacos-Java-Client:v2.5.2");
        assertThat(findings("2.5.2", "3.2.2")).isEmpty();

        askForStatus("Nacos-Java-Client:v1.4.8");
        assertThat(findings("1.4.3", "2.5.2", "3.2.2"))
                .singleElement()
                .asString()
                .contains("v1.4.8", "only to 2.5 first")
                .doesNotContain("v2.5.2");
    }

    private void askForStatus(String userAgent) {
        calls.add(
                new LoggedCall(
                        "GET",
                        "/v1/ns/operator/metrics",
                        Map.of(),
                        200,
                        "10.0.0.5",
                        userAgent,
                        Optional.of(SEEN),
                        1));
    }

    @Test
    void aCorrectedCallerStopsBlockingUntilItCallsAgain() {
        call("/v1/console/namespaces", Map.of(), 1, SEEN);
        assertThat(findings("1.4.3", "2.5.2", "3.0.3"))
                .singleElement()
                .asString()
                .contains("route-removed", "--accept calls-until=" + SEEN);

        accepted.add("calls-until=" + SEEN);
        assertThat(findings("1.4.3", "3.0.3")).isEmpty();
        call("/v1/console/namespaces", Map.of(), 1, SEEN.plusSeconds(1));
        assertThat(findings("1.4.3", "3.0.3")).hasSize(1);
        assertThat(calls)
                .map(call -> CallerImpact.isAccepted(call, accepted))
                .containsExactly(true, false);

        accepted.add("route-removed");
        assertThat(findings("1.4.3", "3.0.3")).isEmpty();
        assertThat(CallerImpact.mayBeRemoved("GET /v1/console/namespaces", accepted)).isTrue();
        assertThat(CallerImpact.mayBeRemoved("GET /prometheus/namespaceId/dev", accepted))
                .isFalse();
    }

    @Test
    void servicesInTheNamespaceNullNeedTheirOwnPermissionOn3x() {
        accepted.add("fields-changed");
        grant("shop", "apps", ":*:*", "rw");
        call("/v1/ns/instance/list", Map.of("namespaceId", "null"), 1, SEEN);
        assertThat(findings("1.4.3", "2.5.2", "3.1.1"))
                .singleElement()
                .asString()
                .contains("3.1.1", "null:*:naming/*");
        grant("shop", "apps", "null:*:naming/*", "rw");
        assertThat(findings("1.4.3", "3.1.1")).isEmpty();
    }

    @Test
    void aPermissionThatOnlyMembersHonourIsAFinding() {
        grant("shop", "apps", "public:*:*", "rw");
        assertThat(findings("1.4.3", "member", "2.5.2"))
                .singleElement()
                .asString()
                .contains("permission-widened", "members", "delete that permission");
    }

    @Test
    void aMistypedTimeIsRefused() {
        accepted.add("calls-until=today");
        assertThat(findings("1.4.3", "2.5.2")).singleElement().asString().contains("names no time");
    }

    @Test
    void onlyAPolledHealthRouteBlocks() {
        call("/v1/console/health/readiness", Map.of(), 1, SEEN);
        assertThat(findings("2.5.2", "3.1.1")).isEmpty();
        assertThat(assess("2.5.2", "3.1.1").notes()).anyMatch(note -> note.contains("10.0.0.5"));

        call("/v1/console/health/readiness", Map.of(), 500, SEEN);
        assertThat(findings("2.5.2", "3.1.1"))
                .singleElement()
                .asString()
                .contains("TCP check", "/v1/ns/operator/metrics");
        assertThat(assess("2.5.2", "3.2.0").toString())
                .contains("TCP check")
                .doesNotContain("/v1/ns/operator/metrics");
    }

    @Test
    void theAdapterDecidesWhichRoutesNacos32Serves() {
        call("/v1/ns/instance/list", Map.of(), 1, SEEN);
        call("/v1/console/health/readiness", Map.of(), 500, SEEN);
        call("/v1/ns/operator/metrics", Map.of(), 500, SEEN);
        assertThat(findings("2.5.2", "3.2.2"))
                .hasSize(2)
                .anyMatch(one -> one.matches("(?s).*/instance/list.*nacos-api-legacy-adapter.*"))
                .anyMatch(one -> one.matches("(?s).*/health/readiness.*TCP check.*"));

        // the server has its own handler for this route, so Spring finds two
        hasAdapter = true;
        assertThat(findings("2.5.2", "3.2.2"))
                .singleElement()
                .asString()
                .contains("/v1/ns/operator/metrics", "TCP check");
    }

    @Test
    void aRouteThatGainsALoginIsNoted() {
        call("/v1/core/cluster/nodes", Map.of(), 1, SEEN);
        assertThat(findings("1.4.3", "2.5.2")).isEmpty();
        assertThat(assess("1.4.3", "2.5.2").notes())
                .singleElement()
                .asString()
                .contains("admin's login", "10.0.0.5");
    }

    private CheckResult assess(String from, String... targets) {
        CheckResult result =
                CallerImpact.assess(
                        List.of(from),
                        List.of(targets),
                        new Usage(
                                content,
                                calls,
                                listeners,
                                authEnabled,
                                List.of(),
                                List.of(),
                                List.of(),
                                Set.of(),
                                List.of(),
                                false,
                                hasAdapter),
                        accepted);
        return new CheckResult(result.findings(), CheckText.withoutRoutine(result.notes()));
    }

    private List<String> findings(String from, String... targets) {
        return assess(from, targets).findings().stream().map(Finding::text).toList();
    }

    private void config(String namespace, String md5) {
        content.put(ContentKey.of(ContentKey.Type.CONFIG, List.of(namespace, "G", "rules")), md5);
    }

    private ContentKey grant(String user, String role, String resource, String action) {
        ContentKey permission =
                ContentKey.of(ContentKey.Type.PERMISSION, List.of(role, resource, action));
        content.put(ContentKey.of(ContentKey.Type.ROLE, List.of(role, user)), "");
        content.put(permission, "");
        return permission;
    }

    private void call(String path, Map<String, String> parameters, long count, Instant seen) {
        calls.add(
                new LoggedCall(
                        "GET",
                        path,
                        parameters,
                        200,
                        "10.0.0.5",
                        "curl/8",
                        Optional.of(seen),
                        count));
    }

    private void listen(String namespace, boolean grpc) {
        listeners.add(
                new Usage.Listener(
                        Client.of("10.0.0.7", "Nacos-Java-Client:v2.2.3", grpc),
                        new ConfigKey(namespace, "G", "rules")));
    }
}

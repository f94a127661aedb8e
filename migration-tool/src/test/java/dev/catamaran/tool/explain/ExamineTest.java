package dev.catamaran.tool.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.explain.vitals.FakeServer;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.plan.VersionRange;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Each fault is planted in a server, and named by what is seen of it from outside. */
class ExamineTest {

    @Test
    void findsNothingInAHealthyServerButThatLoginsAreOff() throws Exception {
        try (FakeServer server = server("2.3.2")) {
            assertThat(examined(server)).containsExactly("logins-off");
            assertThat(
                            Explain.examine(at(server), Optional.empty(), ClusterAccess.ANONYMOUS)
                                    .warns())
                    .isFalse();
        }
    }

    @Test
    void namesThePortThatIsBlockedAndWhatItIsFor() throws Exception {
        try (FakeServer server = server("2.3.2", 1001)) {
            JsonNode finding = finding(server, "port-blocked");

            assertThat(finding.path("what").asString(""))
                    .startsWith("port " + (port(server) + 1001) + " cannot be spoken to");
            assertThat(finding.path("why").asString("")).contains("servers of 2.x report");
        }
    }

    @Test
    void examinesAServerOnceThatIsAskedByAnotherNameThanItHas() throws Exception {
        try (FakeServer server = server("2.3.2", 1001)) {
            server.with("/nacos/v1/console/server/state", "{}")
                    .with(
                            "/nacos/v1/core/cluster/self",
                            "{\"data\":{\"address\":\"" + server.address() + "\"}}");
            URI byName = URI.create("http://localhost:" + port(server));

            assertThat(
                            findings(
                                            Explain.examine(
                                                    List.of(byName),
                                                    Optional.empty(),
                                                    ClusterAccess.ANONYMOUS))
                                    .valueStream())
                    .filteredOn(one -> one.path("id").asString("").equals("port-blocked"))
                    .extracting(one -> one.path("node").asString(""))
                    .containsExactly(server.address());
        }
    }

    @Test
    void asksAStandaloneServerOnlyForThePortOfItsClients() throws Exception {
        String state = "/nacos/v1/console/server/state";
        try (FakeServer old = server("1.4.6", -1000, 1000, 1001);
                FakeServer server = server("2.5.1", -1000, 1000, 1001)) {
            old.with(state, "{\"version\":\"1.4.6\",\"standalone_mode\":\"standalone\"}");
            server.with(state, "{\"version\":\"2.5.1\",\"startup_mode\":\"standalone\"}");

            assertThat(examined(old)).containsExactly("logins-off");
            assertThat(planned(old, "2.5.1")).contains("single-way-open");
            assertThat(planned(old, "2.0.4"))
                    .contains("planned-hop-standalone-not-copied", "upgrade-refused")
                    .doesNotContain("planned-hop-rocksdb-downgrade");
            assertThat(finding(server, "port-blocked").path("what").asString(""))
                    .startsWith("port " + (port(server) + 1000));
        }
    }

    @Test
    void asksNoServerOf1xForThePortsOf2x() throws Exception {
        try (FakeServer server = server("1.4.2", 1000, 1001)) {
            assertThat(examined(server)).containsExactly("logins-off");
        }
    }

    /** So looks a server at another address than its groups know; it says that it is up. */
    @Test
    void namesAServerWhoseGroupsNeverHadALeader() throws Exception {
        try (FakeServer server = server("2.3.2")) {
            server.with(
                    "/nacos/v1/core/cluster/nodes",
                    nodes(server, "2.3.2", "\"raftMetaData\":{\"metaDataMap\":{}}"));

            assertThat(finding(server, "group-without-leader").path("what").asString(""))
                    .startsWith("it shows no raft group");
        }
    }

    @Test
    void namesTheServerWhoseClockIsOff() throws Exception {
        try (FakeServer right = server("2.3.2");
                FakeServer wrong = server("2.3.2").ahead(Duration.ofSeconds(90))) {
            JsonNode finding = finding(wrong, "clock-off", right);

            assertThat(finding.path("node").asString("")).isEqualTo(wrong.address());
            assertThat(finding.path("what").asString(""))
                    .matches("its clock is (89|90|91) s ahead of the others");
        }
    }

    @Test
    void namesTheListsThatDiffer() throws Exception {
        try (FakeServer one = server("2.3.2");
                FakeServer other = server("2.3.2")) {
            one.with(
                    "/nacos/v1/core/cluster/nodes",
                    "{\"data\":[{\"address\":\""
                            + one.address()
                            + "\",\"state\":\"UP\"},{\"address\":\""
                            + other.address()
                            + "\",\"state\":\"UP\"}]}");

            // the second is found in the list of the first, and lists itself alone
            JsonNode finding = finding(one, "lists-differ");

            assertThat(finding.path("evidence").toString())
                    .contains("\"" + other.address() + ": " + other.address() + "\"");
        }
    }

    @Test
    void namesAMemberThatStandsThereByItsNameAndHereByItsAddress() throws Exception {
        try (FakeServer one = server("2.3.2");
                FakeServer other = server("2.3.2")) {
            String byName = "localhost:" + port(other);
            one.with(
                    "/nacos/v1/core/cluster/nodes",
                    "{\"data\":[{\"address\":\""
                            + one.address()
                            + "\",\"state\":\"UP\"},{\"address\":\""
                            + byName
                            + "\",\"state\":\"UP\"}]}");

            JsonNode finding = finding(one, "member-by-two-names", other);

            assertThat(finding.path("what").asString(""))
                    .startsWith(other.address() + " and " + byName + " are one member");
            assertThat(finding.path("evidence").toString())
                    .contains(byName + " stands in the list of " + one.address());
        }
    }

    @Test
    void namesTheLossOfAMajorityAndLetsNobodyBeTakenOut() throws Exception {
        try (FakeServer one = server("2.3.2")) {
            one.with(
                    "/nacos/v1/core/cluster/nodes",
                    "{\"data\":[{\"address\":\""
                            + one.address()
                            + "\"},{\"address\":\"127.0.0.1:1\"},{\"address\":\"127.0.0.1:2\"}]}");

            assertThat(Explain.examine(at(one), Optional.empty(), ClusterAccess.ANONYMOUS).text())
                    .contains("majority-lost", "only 1 of 3 members answer")
                    .doesNotContain("take it out");
        }
    }

    @Test
    void namesAPortOfAMemberOfOursThatIsBlocked() throws Exception {
        try (FakeServer member = new FakeServer(-1000)) {
            member.with(
                    "/catamaran/v1/status",
                    "{\"phase\":\"JRAFT\",\"epoch\":3,\"ready\":true,\"identity\":\"own\",\"members\":[]}");

            assertThat(finding(member, "port-blocked").path("what").asString(""))
                    .startsWith("port " + (port(member) - 1000));
        }
    }

    @Test
    void aPortThatAdmitsOnlyMembersIsNotBlocked() throws Exception {
        try (FakeServer member = legacyMember(true)) {
            member.denyStrangers();

            assertThat(examined(member)).isEmpty();
        }
    }

    @Test
    void namesAMemberThatRefusesItsPeersAndIsDownForThem() throws Exception {
        try (FakeServer member = legacyMember(true);
                FakeServer nacos = server("1.4.1")) {
            member.with(
                    "/catamaran/v1/preflight",
                    """
                    [{"check":"peer-refused","member":"%s","evidence":"no identity","advice":"set it"}]
                    """
                            .formatted(nacos.address()));
            nacos.with(
                    "/nacos/v1/core/cluster/nodes",
                    """
                    {"data":[{"address":"%s","state":"UP"},{"address":"%s","state":"DOWN"}]}
                    """
                            .formatted(nacos.address(), member.address()));

            Explain.Answer answer = Explain.live(at(nacos), ClusterAccess.ANONYMOUS);

            assertThat(ids(answer)).containsExactly("peer-refused", "member-seen-down");
            assertThat(findings(answer).findValuesAsString("node")).containsOnly(member.address());
            assertThat(answer.text()).contains(nacos.address() + ": no identity", "set it");
        }
    }

    @Test
    void namesAMemberThatWaitsForASnapshot() throws Exception {
        try (FakeServer member = legacyMember(false)) {
            member.with(
                    "/catamaran/v1/explain",
                    "[{\"rule\":\"awaits-snapshot\",\"evidence\":\"empty\",\"change\":\"ask\"}]");

            assertThat(ids(Explain.live(at(member), ClusterAccess.ANONYMOUS)))
                    .containsExactly("awaits-snapshot");
        }
    }

    private static FakeServer legacyMember(boolean ready) throws Exception {
        return new FakeServer()
                .with(
                        "/catamaran/v1/status",
                        "{\"phase\":\"LEGACY\",\"epoch\":0,\"ready\":%s,\"members\":[]}"
                                .formatted(ready));
    }

    @Test
    void namesAMemberOfOursThatServesNobodyAndSaysWhy() throws Exception {
        try (FakeServer member = new FakeServer()) {
            member.with(
                    "/catamaran/v1/status",
                    "{\"phase\":\"JRAFT\",\"epoch\":3,\"ready\":false,\"identity\":\"own\","
                            + "\"outOfService\":\"[b] go by a list without it\",\"members\":[]}");

            member.refuseClients();

            assertThat(examined(member)).containsExactly("member-out-of-service");
            assertThat(finding(member, "member-out-of-service").path("what").asString(""))
                    .endsWith("503: [b] go by a list without it");
        }
    }

    @Test
    @Tag("full")
    void namesServersThatDoNotListEquallyManyServices() throws Exception {
        String path = "/nacos/v1/ns/catalog/services";
        // later servers of 2.x tell nothing but their status without it
        String figures = "/nacos/v1/ns/operator/metrics?onlyStatus=false";
        try (FakeServer one = server("2.3.2").with(path, "{\"count\":20,\"serviceList\":[]}");
                FakeServer other = server("2.3.2").with(path, "{\"count\":19}")) {
            assertThat(finding(one, "counts-differ", other).path("evidence").toString())
                    .contains(one.address() + ": 20 services", other.address() + ": 19 services");
            other.with(path, "{\"count\":20}");
            one.with(figures, "{\"status\":\"UP\",\"instanceCount\":100}");
            other.with(figures, "{\"status\":\"UP\",\"instanceCount\":3}");
            assertThat(finding(one, "counts-differ", other).path("evidence").toString())
                    .contains(other.address() + ": 3 instances")
                    .doesNotContain("in public");
            other.with(figures, "{\"status\":\"UP\",\"instanceCount\":100}");
            assertThat(
                            ids(
                                    Explain.examine(
                                            at(one, other),
                                            Optional.empty(),
                                            ClusterAccess.ANONYMOUS)))
                    .doesNotContain("counts-differ");
        }
    }

    @Test
    void anEmptyServiceThatOnlyOneServerStillHasIsNoDifference() throws Exception {
        String all = "/nacos/v1/ns/catalog/services";
        String withInstances =
                all
                        + "?namespaceId=public&withInstances=false&serviceNameParam=&groupNameParam=&hasIpCount=true&pageNo=1&pageSize=1";
        try (FakeServer one = server("2.5.2").with(all, "{\"count\":11}");
                FakeServer other = server("2.5.2").with(all, "{\"count\":12}")) {
            other.with(withInstances, "{\"count\":11}");
            assertThat(
                            ids(
                                    Explain.examine(
                                            at(one, other),
                                            Optional.empty(),
                                            ClusterAccess.ANONYMOUS)))
                    .doesNotContain("counts-differ");
        }
    }

    @Test
    void countsTheClientsAndTellsWhereTheConfigurationsAre() throws Exception {
        String client = "{\"metaInfo\":{\"clientIp\":\"10.0.0.%s\",\"version\":\"%s\"}}";
        try (FakeServer one = server("2.3.2");
                FakeServer other = server("2.3.2")) {
            one.with(
                    "/nacos/v2/core/loader/current",
                    "{\"a\":"
                            + client.formatted("1", "Nacos-Java-Client:v2.0.3")
                            + ",\"b\":"
                            + client.formatted("2", "Nacos-Server:v2.3.2")
                            + "}");
            other.with(
                    "/nacos/v2/core/loader/current",
                    "{\"c\":" + client.formatted("1", "Nacos-Java-Client:v2.0.3") + "}");
            one.with(
                    "/nacos/v1/core/cluster/nodes",
                    "{\"data\":[{\"address\":\""
                            + one.address()
                            + "\",\"state\":\"UP\",\"extendInfo\":{\"version\":\"2.3.2\","
                            + "\"raftMetaData\":{\"metaDataMap\":{\"nacos_config\":{\"leader\":\"\","
                            + "\"raftGroupMember\":[],\"term\":1}}}}}]}");

            assertThat(finding(one, "clients-connected", other).path("evidence").toString())
                    .isEqualTo("[\"Nacos-Java-Client:v2.0.3: 2\"]");
            assertThat(finding(one, "embedded-storage").path("severity").asString(""))
                    .isEqualToIgnoringCase("note");
        }
    }

    @Test
    void namesServicesThatNoCopyOf2xCanHold() throws Exception {
        String host = "{\"ip\":\"10.0.0.1\",\"port\":80,\"clusterName\":\"%s\",\"ephemeral\":%s}";
        String both =
                "{\"hosts\":["
                        + host.formatted("DEFAULT", "true")
                        + ","
                        + host.formatted("DEFAULT", "false")
                        + "]}";
        try (FakeServer server = server("2.0.3")) {
            server.with(
                            "/nacos/v1/ns/service/names",
                            "{\"services\":{\"public\":[\"DEFAULT_GROUP@@mixed\"]}}")
                    .with("/nacos/v1/ns/instance/list", both);

            JsonNode finding = finding(server, "services-never-balance");

            assertThat(finding.path("evidence").get(0).asString(""))
                    .isEqualTo(
                            "public##DEFAULT_GROUP@@mixed has 1 persistent and 1 ephemeral"
                                    + " instances");
        }
    }

    @Test
    void findsAMixedServiceOf1xOutsideTheDefaultGroup() throws Exception {
        try (FakeServer server = server("1.4.6")) {
            server.with("/nacos/v1/ns/service/names", "{\"services\":{\"public\":[\"mixed\"]}}")
                    .with(
                            "/nacos/v1/ns/catalog/services",
                            "{\"serviceList\":[{\"name\":\"mixed\",\"groupName\":\"G1\"}],\"count\":1}")
                    .with(
                            "/nacos/v1/ns/instance/list?namespaceId=public&groupName=G1&serviceName=G1%40%40mixed",
                            "{\"hosts\":[{\"ip\":\"10.0.0.1\",\"ephemeral\":true},{\"ip\":\"10.0.0.2\",\"ephemeral\":false}]}");

            assertThat(finding(server, "services-never-balance").path("evidence").toString())
                    .contains("G1@@mixed");
        }
    }

    @Test
    void repeatsWhatAServerSaysThatDoesNotBecomeReady() throws Exception {
        try (FakeServer server = server("2.4.1")) {
            server.with("/nacos/v1/console/health/readiness", "500 naming not in readiness\n");

            assertThat(finding(server, "server-not-ready").path("what").asString(""))
                    .endsWith("naming not in readiness");
        }
    }

    @Test
    void aServerThatRefusesToTellItsStatusIsNotReady() throws Exception {
        try (FakeServer server = server("2.0.4")) {
            server.with(
                    "/nacos/v1/ns/operator/metrics",
                    "503 server is DOWNnow, please try again later!");

            assertThat(finding(server, "server-not-ready").path("what").asString(""))
                    .contains("server is DOWN");
        }
    }

    @Test
    void namesSwitchesThatAreOffWithoutAJob() throws Exception {
        try (FakeServer server = server("2.0.3")) {
            server.with(
                    "/nacos/v1/ns/operator/switches",
                    "{\"healthCheckEnabled\":false,\"pushEnabled\":false}");
            assertThat(examined(server))
                    .contains("health-checks-off", "pushes-off")
                    .doesNotContain("upgrade-unfinished");
            assertThat(finding(server, "health-checks-off").toString())
                    .contains("no upgrade job has recorded this");
        }
    }

    @Test
    void namesTheOpenSecurityHolesWithTheirRemedies() throws Exception {
        try (FakeServer server = server("2.0.3")) {
            server.with("/nacos/v1/cs/configs", "a value");
            assertThat(
                            Explain.examine(at(server), Optional.empty(), ClusterAccess.ANONYMOUS)
                                    .text())
                    .contains(
                            "still open: raft-deserialization",
                            "still open: disabled authentication",
                            "nacos.core.auth.enabled=true")
                    .doesNotContain("token secret");
        }
    }

    @Test
    void knowsAServerOf3xAndRaisesNoAlarm() throws Exception {
        try (FakeServer server = new FakeServer()) {
            server.with(
                    "/nacos/v3/admin/core/state", "{\"code\":0,\"data\":{\"version\":\"3.2.2\"}}");
            server.with("/nacos/v3/client/cs/config", "{\"code\":20004}");
            server.with("/nacos/v3/admin/core/cluster/node/self", "{\"code\":0}");

            Explain.Answer answer =
                    Explain.examine(at(server), Optional.empty(), ClusterAccess.ANONYMOUS);

            assertThat(answer.text())
                    .contains("3.2.2", "QVD-2026-59388", "only-security")
                    .doesNotContain("tells-nothing");
            assertThat(answer.warns()).as(answer.text()).isFalse();
        }
    }

    /** The same server of 3.x, whose admin API answers. */
    private static FakeServer serverOf3x(String readiness, int services) throws Exception {
        FakeServer server = server("3.2.2");
        String node =
                """
                {"code":0,"data":[{"address":"%s","state":"UP","extendInfo":{"version":"3.2.2",
                "raftMetaData":{"metaDataMap":{"naming_instance_metadata":{"leader":"a:7848"}}}}}]}
                """;
        return server.with("/nacos/v1/core/cluster/nodes", "{}")
                .with("/nacos/v1/console/server/state", "{}")
                .with("/nacos/v3/admin/core/cluster/node/list", node.formatted(server.address()))
                .with("/nacos/v3/admin/core/state/readiness", readiness)
                .with(
                        "/nacos/v3/admin/ns/service/list",
                        "{\"code\":0,\"data\":{\"totalCount\":%d}}".formatted(services));
    }

    @Test
    void examinesAServerOf3xThroughItsAdminApi() throws Exception {
        try (FakeServer one = serverOf3x("{\"code\":0}", 2);
                FakeServer other = serverOf3x("{\"code\":30000,\"message\":\"naming\"}", 1)) {
            assertThat(examined(one)).containsExactly("logins-off");
            assertThat(
                            ids(
                                    Explain.examine(
                                            at(one, other),
                                            Optional.empty(),
                                            ClusterAccess.ANONYMOUS)))
                    .contains("server-not-ready", "counts-differ");
        }
    }

    @Test
    void seesWhoGetsInWithoutALogin() throws Exception {
        try (FakeServer server = server("2.0.3").shut("serverIdentity: security")) {
            assertThat(examined(server)).containsExactly("default-identity", "behind-a-login");
            server.shut("User-Agent: Nacos-Server");
            assertThat(examined(server)).containsExactly("user-agent-trusted", "behind-a-login");
            server.shut("serverIdentity: ours alone");
            assertThat(examined(server)).containsExactly("behind-a-login");
        }
    }

    @Test
    void namesMembersOfOursThatShowEachOtherWhatEverybodyKnows() throws Exception {
        String status = "{\"phase\":\"LEGACY\",\"epoch\":0,\"identity\":\"%s\",\"members\":[]}";
        try (FakeServer member = new FakeServer()) {
            member.with("/catamaran/v1/status", status.formatted("default"));
            assertThat(finding(member, "default-identity").path("evidence").toString())
                    .contains(member.address());
            member.with("/catamaran/v1/status", status.formatted("none"));
            assertThat(examined(member)).containsExactly("no-identity");
            member.with("/catamaran/v1/status", status.formatted("own"));
            assertThat(examined(member)).isEmpty();
        }
    }

    @Test
    void namesWhatAPlannedHopWouldLose() throws Exception {
        try (FakeServer server = server("1.4.6")) {
            assertThat(planned(server, "2.0.4")).contains("planned-hop-rocksdb-downgrade");
        }
        try (FakeServer server = server("1.4.2")) {
            assertThat(planned(server, "2.2.3")).contains("planned-hop-jump-over-2.2");
            assertThat(planned(server, "2.1.2"))
                    .contains("planned-hop-upgrade-switch-off", "planned-preconditions");
            assertThat(
                            Explain.examine(
                                            at(server),
                                            VersionRange.parse("2.5"),
                                            ClusterAccess.ANONYMOUS)
                                    .text())
                    .contains("catamaran schema apply --home HOME --to 2.5.5");
            assertThat(planned(server, "1.4.2")).containsExactly("logins-off");
        }
    }

    private static FakeServer server(String version, int... closed) throws Exception {
        FakeServer server = new FakeServer(closed);
        String groups =
                "\"raftMetaData\":{\"metaDataMap\":{\"naming_service_metadata\":{\"leader\":"
                        + "\"127.0.0.1:7848\",\"raftGroupMember\":[],\"term\":1}}}";
        return server.with("/nacos/v1/core/cluster/nodes", nodes(server, version, groups))
                .with("/nacos/v1/console/server/state", "{\"version\":\"" + version + "\"}");
    }

    private static String nodes(FakeServer server, String version, String groups) {
        return "{\"data\":[{\"address\":\""
                + server.address()
                + "\",\"state\":\"UP\",\"extendInfo\":{\"version\":\""
                + version
                + "\","
                + groups
                + "}}]}";
    }

    private static int port(FakeServer server) {
        return URI.create("http://" + server.address()).getPort();
    }

    private static List<URI> at(FakeServer... servers) {
        return Arrays.stream(servers)
                .map(server -> URI.create("http://" + server.address()))
                .toList();
    }

    private static List<String> examined(FakeServer server) throws IOException {
        return ids(Explain.examine(at(server), Optional.empty(), ClusterAccess.ANONYMOUS));
    }

    private static List<String> planned(FakeServer server, String to) throws IOException {
        return ids(Explain.examine(at(server), VersionRange.parse(to), ClusterAccess.ANONYMOUS));
    }

    private static List<String> ids(Explain.Answer answer) {
        return findings(answer).valueStream().map(one -> one.path("id").asString("")).toList();
    }

    private static JsonNode finding(FakeServer server, String id, FakeServer... others)
            throws IOException {
        List<URI> all =
                java.util.stream.Stream.concat(at(server).stream(), at(others).stream()).toList();
        List<JsonNode> found =
                findings(Explain.examine(all, Optional.empty(), ClusterAccess.ANONYMOUS))
                        .valueStream()
                        .filter(one -> one.path("id").asString("").equals(id))
                        .collect(Collectors.toList());
        assertThat(found).as(id).hasSize(1);
        return found.get(0);
    }

    private static JsonNode findings(Explain.Answer answer) {
        return JsonMapper.shared().readTree(answer.json()).path("findings");
    }
}

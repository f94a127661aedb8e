package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.client.PushService;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcCaller;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Small calls that consoles and scripts make of real servers, from the first phase to the last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScriptedCallsTest {

    private static final String NS = "/nacos/v1/ns/";
    private static final String ORDERS = "serviceName=orders&ip=10.0.0.1&port=80&ephemeral=false";
    private static final String NAMES = "\"services\":{\"public\":[\"DEFAULT_GROUP@@orders\"]}";

    private static final String MISSING = "400 caused: Param 'pageNo' is required.;";

    @TempDir private static Path home;
    private static LiveMember member;

    @BeforeAll
    static void start() throws Exception {
        member = LiveMember.start(home, Map.of());
        await().atMost(Duration.ofSeconds(60))
                .until(() -> member.send("POST", NS + "instance?" + ORDERS, "").equals("200 ok"));
        // who checks what is shared out a moment later
        await().atMost(Duration.ofSeconds(60))
                .until(() -> ask("operator/distro/server?serviceName=orders").startsWith("200 "));
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static String ask(String path) throws Exception {
        return member.send("GET", NS + path, "");
    }

    @Test
    @Order(1)
    void answersWhatTheyAsk() throws Exception {
        String owner = "200 {\"responsibleServer\":\"" + member.address() + "\"}";
        assertThat(ask("operator/distro/server?serviceName=orders")).isEqualTo(owner);
        assertThat(ask("operator/distro/client?ip=10.0.0.1&port=80")).isEqualTo(owner);
        assertThat(ask("operator/distro/server?serviceName=none")).startsWith("400 caused: ");
        assertThat(ask("operator/distro/status")).contains("\"status\":[{", member.address());
        assertThat(ask("health/server")).contains("total services: 1, local port:");
        assertThat(ask("health/checkers")).contains("\"TCP\":{\"type\":\"TCP\"}", "\"MYSQL\"");
        assertThat(ask("service/selector/types")).contains("\"data\":[\"none\",\"label\"]");
        assertThat(ask("service/names?expr=order")).contains(NAMES, "\"count\":1");
        assertThat(ask("operator/cluster/states?pageNo=1&pageSize=10"))
                .startsWith("200 {\"clusterStateList\":[{\"nodeIp\":\"" + member.address())
                .endsWith("}],\"count\":1}");
        assertThat(ask("operator/cluster/states")).isEqualTo(MISSING);
        assertThat(ask("service/names?namespaceId=other"))
                .isEqualTo("200 {\"services\":{\"other\":[]},\"count\":0}");
    }

    @Test
    @Order(1)
    void aTrailingSlashIsIgnoredAsByNacos() throws Exception {
        assertThat(member.send("POST", NS + "instance/?" + ORDERS, "")).isEqualTo("200 ok");
        assertThat(ask("instance/list/?serviceName=orders"))
                .startsWith("200 ")
                .contains("10.0.0.1");
        assertThat(ask("service/names/?expr=order")).contains(NAMES);
    }

    @Test
    @Order(1)
    void aClusterNameThatBothReleasesRefuseIsRefused() throws Exception {
        assertThat(member.send("POST", NS + "instance?clusterName=zone_a&" + ORDERS, ""))
                .startsWith("400 ")
                .contains("zone_a");
    }

    /** A client of 2.x is connected to this member, and to no other. */
    @Test
    @Order(2)
    void namesWhoWantsToBeToldAndHowThatWent() throws Exception {
        int port = Integer.parseInt(member.address().substring("127.0.0.1:".length()));
        String subscribers = "service/subscribers?serviceName=order";
        assertThat(ask(subscribers)).isEqualTo("200 {\"subscribers\":[],\"count\":0}");
        try (RpcCaller client = new RpcCaller(port + 1000)) {
            client.stream()
                    .onNext(
                            Payload.of(
                                    "ConnectionSetupRequest",
                                    "{\"clientVersion\":\"Nacos-Java-Client:v2.0.3\","
                                            + "\"labels\":{\"AppName\":\"shop\"}}"));
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            () ->
                                    RpcCaller.json(
                                                            client.ask(
                                                                    "SubscribeServiceRequest",
                                                                    "{\"namespace\":\"public\","
                                                                        + "\"serviceName\":\"orders\","
                                                                        + "\"subscribe\":true}"))
                                                    .path("resultCode")
                                                    .asInt(0)
                                            == 200);

            assertThat(ask(subscribers))
                    .isEqualTo(
                            "200 {\"subscribers\":[{\"addrStr\":\"127.0.0.1\",\"agent\":"
                                    + "\"Nacos-Java-Client:v2.0.3\",\"app\":\"shop\",\"ip\":"
                                    + "\"127.0.0.1\",\"port\":0,\"namespaceId\":\"public\","
                                    + "\"serviceName\":\"DEFAULT_GROUP@@orders\",\"cluster\":"
                                    + "\"\"}],\"count\":1}");
            assertThat(ask(subscribers + "&namespaceId=other")).contains("\"count\":0");
            assertThat(ask("operator/metrics")).contains("\"subscribeCount\":1");

            String change = "instance?" + ORDERS + "&metadata=a=1";
            assertThat(member.send("PUT", NS + change, "")).isEqualTo("200 ok");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !ask("operator/push/state").contains("\"total\":0"));
        }
        // it acknowledged nothing, so it may have been told twice
        assertThat(ask("operator/push/state?reset=true"))
                .startsWith("200 {\"succeed\":1,\"total\":")
                .endsWith("\"reset\":true}");
        assertThat(ask("operator/push/state")).contains("\"total\":0,\"ratio\":0");
    }

    @Test
    @Order(2)
    void changesWhatIsLoggedOrSaysThatNothingIs() throws Exception {
        String log = NS + "operator/log?logName=";
        assertThat(member.send("PUT", log + "naming-push&logLevel=DEBUG", "")).isEqualTo("200 ok");
        assertThat(LoggerFactory.getLogger(PushService.class).isDebugEnabled()).isTrue();
        assertThat(member.send("PUT", log + "naming-push&logLevel=info", "")).isEqualTo("200 ok");
        assertThat(LoggerFactory.getLogger(PushService.class).isDebugEnabled()).isFalse();

        assertThat(member.send("PUT", log + "naming-cmdb&logLevel=INFO", ""))
                .startsWith("400 ")
                .contains("no log 'naming-cmdb' is written here");
        assertThat(member.send("PUT", log + "naming-raft&logLevel=loud", "")).startsWith("400 ");
    }

    @Test
    @Order(2)
    void listsServicesAsConsolesDo() throws Exception {
        String page = "catalog/services?pageNo=1&pageSize=10";
        assertThat(ask(page))
                .isEqualTo(
                        "200 {\"serviceList\":[{\"name\":\"orders\",\"groupName\":"
                                + "\"DEFAULT_GROUP\",\"clusterCount\":1,\"ipCount\":1,"
                                + "\"healthyInstanceCount\":1,\"triggerFlag\":\"false\"}],"
                                + "\"count\":1}");
        assertThat(ask(page + "&serviceNameParam=none")).contains("\"count\":0");
        assertThat(ask(page + "&instance=10.0.0.1:80&hasIpCount=true")).contains("\"count\":1");
        assertThat(ask(page + "&withInstances=true"))
                .startsWith("200 [{\"serviceName\":\"orders\",\"groupName\":\"DEFAULT_GROUP\"")
                .contains("\"clusterMap\":{\"DEFAULT\":{\"hosts\":[{\"ip\":\"10.0.0.1\"");
    }

    /** The raft of 1.x has ended then; the services have not. */
    @Test
    @Order(3)
    void saysTheSameOnceFinalizedAndThatTheRaftOf1xHasStopped() throws Exception {
        assertThat(ask("raft/listeners")).startsWith("200 ");
        member.climbTo("MIRRORING");
        member.climbTo("JRAFT");
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                member.send(
                                                "PUT",
                                                NS
                                                        + "operator/switches"
                                                        + "?entry=doubleWriteEnabled&value=false",
                                                "")
                                        .equals("200 ok"));
        await().atMost(Duration.ofSeconds(30)).until(() -> ask("raft/state").startsWith("500 "));

        for (String call : new String[] {"state", "leader", "peer", "listeners"}) {
            assertThat(ask("raft/" + call))
                    .as(call)
                    .isEqualTo("500 caused: old raft protocol already stop;");
        }
        assertThat(ask("service/names")).startsWith("200 ").contains(NAMES);
        assertThat(ask("operator/distro/client?ip=10.0.0.1&port=80")).startsWith("200 ");
    }
}

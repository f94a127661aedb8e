package dev.catamaran.server.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One member on a 1.x home with damaged records, called with the mistakes that people make. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorInputTest {
    private static final String NS = "/nacos/v1/ns/";
    private static final String LONG_IP = "h".repeat(256);

    @TempDir static Path home;
    private static LiveMember member;

    @BeforeAll
    static void start() throws Exception {
        store("long-ip", instance("127.0.0.1", "") + "," + instance(LONG_IP, ""));
        store("emoji", instance("127.0.0.1", "") + "," + instance("127.0.0.2", "\\ud83d"));
        store(
                "fat",
                instance("127.0.0.1", "") + "," + instance("127.0.0.2", "x".repeat(2_200_000)));
        member =
                LiveMember.start(
                        home,
                        Map.of(
                                "catamaran.health-checks",
                                "off",
                                "catamaran.listen",
                                "all",
                                "catamaran.upgrade.policy",
                                "operator"));
        await().atMost(Duration.ofSeconds(90))
                .until(() -> member.get("/catamaran/v1/status").path("ready").asBoolean());
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static String instance(String ip, String note) {
        return "{\"ip\":\""
                + ip
                + "\",\"port\":80,\"ephemeral\":false,\"metadata\":{\"note\":\""
                + note
                + "\"}}";
    }

    private static void store(String service, String instances) throws IOException {
        String key = "com.alibaba.nacos.naming.iplist.public##DEFAULT_GROUP@@" + service;
        Path file = Files.createDirectories(home.resolve("data/naming/data/public")).resolve(key);
        Files.writeString(
                file,
                "{\"key\":\""
                        + key
                        + "\",\"timestamp\":1,\"value\":{\"instanceList\":["
                        + instances
                        + "]}}");
    }

    private static String form(String method, String path, String... namesAndValues)
            throws Exception {
        StringJoiner form = new StringJoiner("&");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            form.add(namesAndValues[i] + "=" + URLEncoder.encode(namesAndValues[i + 1], UTF_8));
        }
        return member.send(
                method, path, form.toString(), "Content-Type", "application/x-www-form-urlencoded");
    }

    private static String write(String method, String service, String ip) throws Exception {
        return form(
                method, NS + "instance?port=80&ephemeral=false", "serviceName", service, "ip", ip);
    }

    private static List<String> listed(String service) throws Exception {
        return member.get(NS + "instance/list?serviceName=" + service)
                .path("hosts")
                .findValuesAsString("ip");
    }

    private static List<String> problems() throws Exception {
        return member.get("/catamaran/v1/status")
                .at("/recordProblems/records")
                .valueStream()
                .map(one -> one.path("rule").asString() + " " + one.path("record").asString())
                .toList();
    }

    /** Sends what no HTTP client would, in these bytes. */
    private static String raw(String head, Charset charset) throws IOException {
        URI at = URI.create("http://" + member.address());
        try (Socket socket = new Socket(at.getHost(), at.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((head + "\r\nHost: a\r\nConnection: close\r\n\r\n").getBytes(charset));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    @Order(1)
    void namesStoredRecordsThatAreUnreadableOrTooLargeAndServesTheirNeighbours() throws Exception {
        assertThat(problems())
                .containsExactly(
                        "record-unreadable public##DEFAULT_GROUP@@emoji/127.0.0.2:80#DEFAULT",
                        "record-unreadable public##DEFAULT_GROUP@@long-ip/"
                                + LONG_IP
                                + ":80#DEFAULT",
                        "record-too-large public##DEFAULT_GROUP@@fat/127.0.0.2:80#DEFAULT");
        assertThat(listed("long-ip")).containsExactly("127.0.0.1");

        assertThat(write("POST", "emoji", "127.0.0.3")).isEqualTo("200 ok");

        assertThat(listed("emoji")).containsExactly("127.0.0.1", "127.0.0.3");
        assertThat(problems()).as("a neighbour's write keeps what cannot be read").hasSize(3);
    }

    @Test
    @Order(2)
    void refusesWhatEitherStackCannotHoldWhileTheLegacyStackIsThePrimary() throws Exception {
        assertRefusesWhatCannotBeHeld();
    }

    @Test
    @Order(3)
    void saysWhatToMendInsteadOfWaitAndGoesOnOnceItIsMended() throws Exception {
        member.climbTo("MIRRORING");
        String order = "{\"to\":\"JRAFT\",\"dryRun\":true}";
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () ->
                                assertThat(member.send("POST", "/catamaran/v1/phase", order))
                                        .startsWith("409")
                                        .contains("@@fat/", "@@emoji/", "@@long-ip/")
                                        .doesNotContain("\"change\":\"wait"));

        assertThat(write("DELETE", "long-ip", LONG_IP)).isEqualTo("200 ok");
        assertThat(write("POST", "emoji", "127.0.0.2")).isEqualTo("200 ok");
        assertThat(write("DELETE", "fat", "127.0.0.2")).isEqualTo("200 ok");

        assertThat(problems()).isEmpty();
        member.climbTo("JRAFT");
        assertThat(listed("emoji")).containsExactly("127.0.0.1", "127.0.0.2", "127.0.0.3");
    }

    @Test
    @Order(4)
    void refusesTheSameWhileTheJRaftStackIsThePrimary() throws Exception {
        assertRefusesWhatCannotBeHeld();
    }

    private static void assertRefusesWhatCannotBeHeld() throws Exception {
        String target =
                "?serviceName=fat&ip=127.0.0.9&port=80&ephemeral=false&protectThreshold=0&clusterName=c&checkPort=80&useInstancePort4Check=true";
        for (String metadata :
                List.of(
                        "a=" + "x".repeat(2_200_000),
                        "{\"a\":\"\\ud83d\"}",
                        "k".repeat(50_001) + "=v",
                        "$ref=$.a")) {
            for (String call :
                    List.of(
                            "POST v1/ns/instance",
                            "POST v2/ns/instance",
                            "PUT v1/ns/instance",
                            "PUT v1/ns/service",
                            "PUT v2/ns/service",
                            "PUT v1/ns/cluster")) {
                String[] parts = call.split(" ", -1);
                assertThat(
                                form(
                                        parts[0],
                                        "/nacos/" + parts[1] + target,
                                        "metadata",
                                        metadata,
                                        "healthChecker",
                                        "{\"type\":\"TCP\"}"))
                        .as(call)
                        .startsWith("400")
                        .contains("'metadata'");
            }
        }
        assertThat(
                        form(
                                "PUT",
                                NS + "cluster" + target,
                                "healthChecker",
                                "{\"type\":\"HTTP\",\"path\":\"\\ud83d\"}"))
                .startsWith("400")
                .contains("'healthChecker'");
        assertThat(write("POST", "fat", LONG_IP)).startsWith("400").contains("'ip'");
        assertThat(listed("fat")).doesNotContain("127.0.0.9");
    }

    @Test
    void registersAndRemovesInstancesByHostNameAndIpv6Address() throws Exception {
        for (String ip : List.of("db1.example.invalid", "::1", "[::1]")) {
            assertThat(write("POST", "db", ip)).isEqualTo("200 ok");
            assertThat(listed("db")).containsExactly(ip);
            assertThat(write("DELETE", "db", ip)).isEqualTo("200 ok");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    &metadata=load=100%; 'metadata'
                    &metadata=n=%B6%A9%B5%A5; 'metadata'
                    &metadata={"a":"b"}&weight=1; 'metadata'
                    &weight=1&groupName=订单; 'groupName'
                    &weight=1,5; 'weight'
                    &groupName=my%20team; groupName
                    &groupName=my team; %20
                    """,
            quoteCharacter = '`')
    void namesTheParameterThatIsWrong(String more, String named) throws Exception {
        String answer =
                raw(
                        "POST "
                                + NS
                                + "instance?serviceName=a&ip=127.0.0.9&port=80&ephemeral=false"
                                + more
                                + " HTTP/1.1",
                        UTF_8);

        assertThat(answer).startsWith("HTTP/1.1 400").contains(named).doesNotContain("<html");
    }

    @Test
    void answersOtherMalformedRequestsInPlainText() throws Exception {
        assertThat(member.send("GET", "/catamaran/v1/diff?limit=all", ""))
                .startsWith("400")
                .contains("'limit'");
        assertThat(raw("GET /nacos/%zz HTTP/1.1", UTF_8))
                .startsWith("HTTP/1.1 400")
                .contains("the path")
                .doesNotContain("<html");
        assertThat(raw("GET /nacos?accessToken=s3cret&a={ HTTP/1.1", UTF_8))
                .contains("'a'")
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @CsvSource({"张伟,UTF-8", "Jörg,UTF-8", "李娜,GBK", "Søren,ISO-8859-1"})
    void notesAnOperatorsNameInAnyScript(String name, Charset charset) throws Exception {
        assertThat(
                        raw(
                                "POST /catamaran/v1/release HTTP/1.1\r\nX-Catamaran-Operator: "
                                        + name,
                                charset))
                .startsWith("HTTP/1.1 200");
        assertThat(member.send("GET", "/catamaran/v1/audit", "")).contains(name);
    }

    @Test
    void countsClientsByVersion() throws Exception {
        for (String service : List.of("fat", "emoji")) {
            member.send(
                    "GET",
                    NS + "instance/list?udpPort=9&serviceName=" + service,
                    "",
                    "User-Agent",
                    "Nacos-Java-Client:v1.4.7");
        }

        assertThat(member.get("/catamaran/v1/status").at("/clients/byVersion"))
                .hasToString("{\"Nacos-Java-Client:v1.4.7\":1}");
    }

    @Test
    void answersProbesOnAnotherInterfaceWhenToldToListenOnAll() throws Exception {
        URI probe =
                URI.create(
                        "http://"
                                + member.address().replace("127.0.0.1", "127.0.0.2")
                                + "/nacos/actuator/health");

        try (InputStream answer = probe.toURL().openStream()) {
            assertThat(answer).hasContent("{\"status\":\"UP\"}");
        }
    }
}

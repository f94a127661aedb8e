package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.wire.PeerForm;
import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.server.MemberPorts;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.SettingKey;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader;
import dev.catamaran.server.settings.SettingsReader.Reading;
import dev.catamaran.server.startup.StartChecks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Every raft endpoint of 1.0 to 1.4 and of the copy in 2.0 and 2.1, over HTTP, as their senders
 * call it (spec: legacy-raft 1). This test is the leader of a raft of two, and says what 1.x says.
 */
class RaftEndpointsTest {

    private static final String RAFT = "/nacos/v1/ns/raft";
    private static final String JSON = "application/json;charset=UTF-8";
    private static final String META = "com.alibaba.nacos.naming.domains.meta.public##G@@";
    private static final String IDENTITY = "Members-Only";
    private static final String SECRET = "s3cret";

    @TempDir private static Path home;
    private static ConfigurableApplicationContext context;
    private static String self;
    private static String leader;

    private final HttpClient http = HttpClient.newHttpClient();
    private long term;
    private static final String AGENT = "Nacos-Server:1.3.2";

    @BeforeAll
    static void start() throws IOException {
        self = "127.0.0.1:" + MemberPorts.free();
        leader = "127.0.0.1:" + MemberPorts.free();
        Reading reading =
                SettingsReader.read(
                        Map.of(
                                SettingKey.HOME,
                                new Raw(home.toString(), "test"),
                                SettingKey.ADDRESS,
                                new Raw(self, "test"),
                                SettingKey.MEMBERS,
                                new Raw(self + "," + leader, "test"),
                                SettingKey.IDENTITY_KEY,
                                new Raw(IDENTITY, "test"),
                                SettingKey.IDENTITY_VALUE,
                                new Raw(SECRET, "test")),
                        Map.of("catamaran.legacy.rules", "shared"),
                        Map.of(),
                        Map.of());
        ServerSettings settings = ((Reading.Usable) reading).settings();
        StartChecks.Outcome outcome = StartChecks.run(settings);
        assertThat(outcome).isInstanceOf(StartChecks.Outcome.Ready.class);
        StartChecks.Outcome.Ready ready = (StartChecks.Outcome.Ready) outcome;
        context = MemberApplication.start(settings, ready, System.nanoTime(), () -> {});
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    /** The member follows this test from here on, even if it has campaigned meanwhile. */
    @BeforeEach
    void lead() throws Exception {
        String peer = send("GET", "/peer", JSON, new byte[0]).substring("200 ".length());
        term = Math.max(801, PeerForm.decode(peer).orThrow().term());
        String answer = send("POST", "/beat", JSON, beat("LEADER", ""));
        assertThat(answer).startsWith("200 {\"ip\":\"" + self + "\"").contains("\"FOLLOWER\"");
    }

    @Test
    void aVoteComesAsQueryBefore14AndAsFormFromThenOn() throws Exception {
        String asked = "vote=" + encoded(peer(leader, "CANDIDATE", 0));

        assertThat(send("POST", "/vote?" + asked + "&encoding=UTF-8&nofix=1&", JSON, new byte[0]))
                .startsWith("200 {\"ip\":\"" + self);
        assertThat(send("POST", "/vote", "application/x-www-form-urlencoded", bytes(asked)))
                .startsWith("200 {\"ip\":\"" + self);
        String stranger = "vote=" + encoded(peer("127.0.0.1:1", "CANDIDATE", 9));
        assertThat(send("POST", "/vote?" + stranger, JSON, new byte[0]))
                .isEqualTo("500 caused: can not find peer: 127.0.0.1:1;");
    }

    @Test
    void aCommitIsKeptAndServedAsItWasSentWhateverItsHeadersSay() throws Exception {
        String datum =
                datum(META + "kept", "{\"name\":\"G@@kept\",\"metadata\":{\"a\":\"b%2B+c\"}}");

        assertThat(send("POST", "/datum/commit", JSON, commit(datum))).isEqualTo("200 ok");

        // by hand once, and once more by the query builder
        String keys = encoded(encoded(META + "kept," + META + "unknown"));
        assertThat(send("GET", "/datum?keys=" + keys, JSON, new byte[0]))
                .isEqualTo("200 [" + datum + ",null]");
        assertThat(send("GET", "/datum?keys=" + encoded(META + "kept"), JSON, new byte[0]))
                .isEqualTo("200 [" + datum + "]");
        assertThat(send("GET", "/state", JSON, new byte[0]))
                .startsWith("200 {\"services\":")
                .contains(leader);
    }

    /** A key deleted through another member comes percent-encoded, in a body of a DELETE. */
    @Test
    void aDeleteIsUnderstoodWithAnEncodedKey() throws Exception {
        String datum = datum(META + "gone", "{\"name\":\"G@@gone\"}");
        assertThat(send("POST", "/datum/commit", JSON, commit(datum))).isEqualTo("200 ok");

        String gone =
                "{\"key\":\"" + META.replace("##", "%23%23").replace("@@", "%40%40") + "gone\"";
        assertThat(send("DELETE", "/datum/commit", JSON, commit(gone + ",\"timestamp\":0}")))
                .isEqualTo("200 ok");

        assertThat(send("GET", "/datum?keys=" + encoded(META + "gone"), JSON, new byte[0]))
                .isEqualTo("200 [null]");
    }

    @Test
    void saysWhoLeadsAndWhoItIs() throws Exception {
        assertThat(send("GET", "/peer", JSON, new byte[0])).startsWith("200 {\"ip\":\"" + self);
        assertThat(send("GET", "/leader", JSON, new byte[0]))
                .startsWith("200 {\"leader\":\"{\\\"ip\\\":\\\"" + leader);
        assertThat(send("GET", "/listeners", JSON, new byte[0]))
                .isEqualTo("200 {\"listeners\":[\"com.alibaba.nacos.naming.domains.meta.\"]}");
        assertThat(call("GET", "/nacos/v1/ns/operator/cluster/state", JSON, new byte[0]))
                .startsWith("200 {\"ip\":\"" + self);
    }

    @Test
    void refusesAsRealServersRefuse() throws Exception {
        assertThat(send("POST", "/beat", JSON, beat("CANDIDATE", "")))
                .isEqualTo("400 caused: invalid state from master, state: CANDIDATE;");
        String foreign = "{\"datum\":" + datum(META + "x", "{}") + ",\"source\":";
        assertThat(
                        send(
                                "POST",
                                "/datum/commit",
                                JSON,
                                bytes(foreign + peer(self, "LEADER", term + 99) + "}")))
                .isEqualTo(
                        "500 caused: peer(" + self + ") tried to publish data but wasn't leader;");
        assertThat(send("PUT", "/datum/reload?key=" + encoded(META + "x"), JSON, new byte[0]))
                .startsWith("500 caused: ");
        assertThat(send("POST", "/datum/commit", JSON, commit(datum(META + "x", "null"))))
                .isEqualTo("500 caused: received empty datum;");
        assertThat(send("POST", "/datum", JSON, bytes(datum("x", "{}"))))
                .isEqualTo("400 caused: unknown type publish key: x;");
        assertThat(send("GET", "/nothing", JSON, new byte[0])).startsWith("501");
        String distro = "/nacos/v1/ns/distro/datum";
        assertThat(call("PUT", distro, JSON, bytes(" {} ")))
                .isEqualTo("400 caused: receive empty entity!;");
        assertThat(call("PUT", distro, JSON, bytes("{\"a\":{}}")))
                .startsWith("400 caused: a: is not the key");
    }

    /** Real servers pass on what their clients send to whom they take for the leader (1.1). */
    @Test
    void passesWishesOnToTheLeaderButNotRoundAndRound() throws Exception {
        byte[] wish = bytes("{\"key\":\"" + META + "wish\",\"value\":{}}");
        String delete = "/datum?key=" + encoded(encoded(META + "wish"));
        assertThat(send("POST", "/datum", JSON, wish)).startsWith("500 leader failed, caused by");

        // this one takes the member for the leader in its turn
        SendingBack.Next self = (method, path, body) -> call(method, path, JSON, body);
        try (SendingBack other = new SendingBack(leader, RAFT + "/datum", self)) {
            assertThat(send("POST", "/datum", JSON, wish)).contains("do not agree who leads");
            assertThat(send("DELETE", delete, JSON, new byte[0])).contains("do not agree");
            assertThat(other.methods()).containsExactly("POST", "DELETE");
        }
    }

    /** Real servers hear everybody (spec: legacy-raft 9.2 S1). */
    @Test
    void hearsOnlyMembersThatKnowTheSecret() throws Exception {
        String secret = IDENTITY + ": " + SECRET + "\r\n";
        String member = "User-Agent: " + HttpMemberClient.USER_AGENT + "\r\n";
        for (String path :
                new String[] {
                    RAFT + "/datum?keys=x",
                    RAFT + ";a=b/datum?keys=x",
                    "/nacos/v1/ns/%72aft/datum?keys=x",
                    "/nacos//v1/ns/raft/datum?keys=x",
                    "/catamaran/v1/internal/legacy/inventory"
                }) {
            String get = "GET " + path;
            assertThat(raw("127.0.0.2", get, secret)).as(path).startsWith("HTTP/1.1 403");
            assertThat(raw("127.0.0.1", get, member)).as(path).startsWith("HTTP/1.1 403");
            assertThat(raw("127.0.0.1", get, member + IDENTITY + ": S3cret\r\n"))
                    .as(path)
                    .startsWith("HTTP/1.1 403")
                    .contains("identity header of members is missing or wrong");
        }
        assertThat(raw("127.0.0.1", "GET " + RAFT + "/datum?keys=x", secret))
                .startsWith("HTTP/1.1 200")
                .contains("[null]");
        assertThat(raw("127.0.0.1", "GET " + RAFT + "/datum?keys=x", ""))
                .as("Nacos 1.3 has no identity")
                .startsWith("HTTP/1.1 200");
        assertThat(raw("127.0.0.2", "GET " + RAFT + "/peer", "")).startsWith("HTTP/1.1 200");
        assertThat(raw("127.0.0.2", "GET " + RAFT + "/state", ""))
                .contains("Cache-Control: no-cache", "Content-Encode: gzip");
        assertThat(raw("127.0.0.2", "GET /nacos/v1/core/cluster/self", ""))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void aBodyThatIsTooLargeIsNotRead() throws Exception {
        String length =
                IDENTITY + ": " + SECRET + "\r\nContent-Length: " + (WireLimits.MAX_BODY + 1);
        for (String call :
                new String[] {
                    "POST " + RAFT + "/beat",
                    "POST " + RAFT + "/datum",
                    "POST " + RAFT + "/datum/commit",
                    "DELETE " + RAFT + "/datum/commit",
                    "POST /catamaran/v1/internal/legacy/command"
                }) {
            // answered although nothing of it has been sent
            assertThat(raw("127.0.0.1", call, length + "\r\n"))
                    .as(call)
                    .startsWith("HTTP/1.1 413")
                    .contains("larger than " + WireLimits.MAX_BODY + " bytes");
        }
    }

    @Test
    void whatGrowsTooLargeOrTooDeepIsRefused() throws Exception {
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bomb)) {
            byte[] blanks = bytes(" ".repeat(1 << 20));
            for (int size = 0; size <= WireLimits.MAX_INFLATED; size += blanks.length) {
                zip.write(blanks);
            }
        }

        assertThat(send("POST", "/beat", JSON, bomb.toByteArray()))
                .startsWith("400 caused: ")
                .contains("inflates to more than ");
        assertThat(send("POST", "/datum/commit", JSON, bytes("[".repeat(100_000))))
                .startsWith("400 caused: ");
    }

    /** A few letters of JSON take a hundred bytes each while they are read. */
    @Test
    void whatWouldTakeTooMuchMemoryIsNotRead() throws Exception {
        byte[] noise = new byte[500_000];
        new Random(1).nextBytes(noise);
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bomb)) {
            zip.write(bytes("[\"" + Base64.getEncoder().encodeToString(noise) + "\""));
            byte[] objects = bytes(",{}".repeat(100_000));
            for (int i = 0; i < 130; i++) {
                zip.write(objects);
            }
            zip.write(']');
        }

        assertThat(send("POST", "/datum/commit", JSON, bomb.toByteArray()))
                .startsWith("503 caused: ")
                .contains("grow with the heap");
    }

    @Test
    void whatCouldLeaveItsFolderIsRefused() throws Exception {
        for (String bad :
                new String[] {
                    "com.alibaba.nacos.naming.domains.meta.../../x##G@@s",
                    "com.alibaba.nacos.naming.domains.meta...##G@@x",
                    "com.alibaba.nacos.naming.domains.meta.public##G@@../../x",
                    "com.alibaba.nacos.naming.iplist.a/b##G@@s",
                    "com.alibaba.nacos.naming.iplist.ephemeral.public##G@@s",
                    "../../etc/passwd"
                }) {
            assertThat(send("POST", "/datum/commit", JSON, commit(datum(bad, "{}"))))
                    .as(bad)
                    .startsWith("400 caused: ");
            assertThat(send("DELETE", "/datum/commit", JSON, commit(datum(encoded(bad), "{}"))))
                    .as(bad)
                    .startsWith("400 caused: ");
            assertThat(send("GET", "/datum?keys=" + encoded(bad), JSON, new byte[0]))
                    .as(bad)
                    .isEqualTo("200 [null]");
            assertThat(send("DELETE", "/datum?key=" + encoded(bad), JSON, new byte[0]))
                    .as(bad)
                    .startsWith("400 caused: ");
            assertThat(send("POST", "/datum", JSON, bytes(datum(bad, "{}"))))
                    .as(bad)
                    .startsWith("400 caused: ");
        }
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files).noneMatch(file -> file.getFileName().toString().equals("x"));
        }
    }

    private static String datum(String key, String value) {
        return "{\"key\":\"" + key + "\",\"value\":" + value + ",\"timestamp\":1}";
    }

    private byte[] commit(String datum) {
        return bytes("{\"datum\":" + datum + ",\"source\":" + peer(leader, "LEADER", term) + "}");
    }

    private static String peer(String ip, String state, long term) {
        return "{\"ip\":\""
                + ip
                + "\",\"voteFor\":\""
                + ip
                + "\",\"term\":"
                + term
                + ",\"leaderDueMs\":18309,\"heartbeatDueMs\":5000,\"state\":\""
                + state
                + "\"}";
    }

    /** A JSON text in a JSON object, gzipped. */
    private byte[] beat(String state, String datums) throws IOException {
        String inner = "{\"peer\":" + peer(leader, state, term) + ",\"datums\":[" + datums + "]}";
        String outer = "{\"beat\":\"" + inner.replace("\"", "\\\"") + "\"}";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write(bytes(outer));
        }
        return bytes.toByteArray();
    }

    private String send(String method, String path, String type, byte[] body) throws Exception {
        return call(method, RAFT + path, type, body);
    }

    /** With the headers of 1.0 to 1.3, which say gzip whatever the body is. */
    private String call(String method, String path, String type, byte[] body) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + self + path))
                        .header("User-Agent", AGENT)
                        .header("Content-Type", type)
                        .header("Content-Encoding", "gzip")
                        .header(IDENTITY, SECRET)
                        .method(method, BodyPublishers.ofByteArray(body))
                        .build();
        HttpResponse<String> response =
                http.send(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
        return response.statusCode() + " " + response.body();
    }

    /** The whole answer to a request without a body, called from this address. */
    private static String raw(String source, String call, String headers) throws IOException {
        String host = self.substring(0, self.indexOf(':'));
        int port = Integer.parseInt(self.substring(host.length() + 1));
        InetAddress local = InetAddress.getByName(source);
        try (Socket socket = new Socket(InetAddress.getByName(host), port, local, 0)) {
            String head = call + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n" + headers;
            socket.getOutputStream().write(bytes(head + "\r\n"));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

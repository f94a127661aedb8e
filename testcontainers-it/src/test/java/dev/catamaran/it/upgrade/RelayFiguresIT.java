package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.DigestUtils;

/** What the relay costs: time in a config read, and heap for held long polls beside Nacos 1.x. */
@InSuite(Suite.FIGURES)
@Tag("figures")
class RelayFiguresIT {

    private static final String CONFIG = "relayed";
    private static final String CONTENT = "x".repeat(1_000);

    private static final int WARM_UP_TURNS = 10;
    private static final int TURNS = 20;
    private static final Duration TURN = Duration.ofMillis(500);

    private static final int POLLS = Integer.getInteger("catamaran.it.polls", 10_000);
    private static final int POLLS_PER_BATCH = 50;

    /** At a megabyte each, Nacos 1.x would need more heap for all polls than most machines have. */
    private static final int NACOS_1_POLLS = Math.min(POLLS, 2_000);

    /** For a member's jars, stores and other connections. */
    private static final int SPARE_FILES = 1_000;

    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    @Test
    void readTimeAndHeapOfHeldPolls() throws IOException {
        try (NacosWithMember servers =
                new NacosWithMember(
                        "relay-figures",
                        RelayFiguresIT::withRoomForPolls,
                        OverloadFiguresIT.smallMember())) {
            servers.start();
            servers.publish(CONFIG, CONTENT);
            measureReads(servers);
            measurePolls(servers);
        }
    }

    @Test
    void heapOfTheSamePollsAtNacos1() throws IOException {
        List<SuppliedNacos> given = SuppliedNacos.given(1);
        if (given.isEmpty()) {
            NacosWithMember.notRun(
                    "no Nacos 1.x was supplied; name one with -D" + SuppliedNacos.property(1));
        }
        try (MariaDb database = MariaDb.start();
                ServerCluster cluster =
                        ClusterPlan.of(
                                        withRoomForPolls(given.get(0).on(database))
                                                // as its start script does
                                                .setting("server.max-http-header-size", "524288"),
                                        1)
                                .standalone()
                                .prepare();
                Polls polls = new Polls(cluster.node(0))) {
            cluster.start();
            cluster.awaitUp();
            ServerNode nacos = cluster.node(0);
            Map<String, String> config =
                    Map.of("dataId", CONFIG, "group", "DEFAULT_GROUP", "content", CONTENT);
            assertThat(nacos.api().send("POST", "/v1/cs/configs", config).text()).isEqualTo("true");
            await().atMost(LIMIT)
                    .until(() -> NacosWithMember.read(nacos, CONFIG).text(), CONTENT::equals);
            long before = liveHeap(nacos);

            polls.open(NACOS_1_POLLS, "", nacos);

            String value = heap(NACOS_1_POLLS, liveHeap(nacos) - before, before);
            assertThat(polls.answered()).isZero();
            Witness.figure("live heap of held long polls", given.get(0).toString(), value);
            System.err.println(
                    "FIGURE live heap of held long polls, " + given.get(0) + ": " + value);
        }
    }

    private static SuppliedServer withRoomForPolls(SuppliedServer server) {
        return server.heap(3_072)
                .setting("server.tomcat.max-connections", "100000")
                .setting("server.tomcat.accept-count", "4096");
    }

    private static void measureReads(NacosWithMember servers) throws IOException {
        List<Long> direct = new ArrayList<>();
        List<Long> relayed = new ArrayList<>();
        for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
            if (turn == 0) {
                direct.clear();
                relayed.clear();
            }
            readForOneTurn(servers.nacos(), direct);
            readForOneTurn(servers.member(), relayed);
        }
        report(
                servers,
                "median of a config read",
                "%.2f ms direct (%,d reads), %.2f ms through a member (%,d reads): %+.2f ms"
                        .formatted(
                                medianMs(direct),
                                direct.size(),
                                medianMs(relayed),
                                relayed.size(),
                                medianMs(relayed) - medianMs(direct)));
    }

    private static void readForOneTurn(ServerNode server, List<Long> nanos) throws IOException {
        long end = System.nanoTime() + TURN.toNanos();
        for (long from = System.nanoTime(); from < end; from = System.nanoTime()) {
            NacosApi.Reply reply = NacosWithMember.read(server, CONFIG);
            nanos.add(System.nanoTime() - from);
            assertThat(reply.text()).isEqualTo(CONTENT);
        }
    }

    private static double medianMs(List<Long> nanos) {
        return nanos.stream().sorted().toList().get(nanos.size() / 2) / 1e6;
    }

    private static void measurePolls(NacosWithMember servers) throws IOException {
        ServerNode member = servers.member();
        // a member has two sockets for each poll, and the same limit as this JVM
        long fileLimit =
                ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getMaxFileDescriptorCount();
        int fitting = (int) Math.min(POLLS, (fileLimit - SPARE_FILES) / 2);
        String token = "&accessToken=" + Logins.awaitToken(member.api(), Logins.APPLICATION);
        long before = liveHeap(member);
        try (Polls polls = new Polls(member)) {
            polls.open(POLLS, token, servers.nacos());
            int held = POLLS - polls.answered();
            report(
                    servers,
                    "live heap of held long polls",
                    heap(held, liveHeap(member) - before, before)
                            + (held < POLLS
                                    ? " (no more fit into %,d open files)".formatted(fileLimit)
                                    : ""));
            assertThat(held).as("polls that were held").isGreaterThanOrEqualTo(fitting);
            assertServesOthers(member);

            long from = System.nanoTime();
            servers.publish(CONFIG, "changed");
            await("every poll to be answered")
                    .atMost(LIMIT)
                    .until(polls::answered, answers -> answers == POLLS);
            report(
                    servers,
                    "a change answers all polls in",
                    (System.nanoTime() - from) / 1_000_000 + " ms");
            List<String> statuses = polls.statuses();
            assertThat(Collections.frequency(statuses, "200")).isEqualTo(held);
            assertThat(Collections.frequency(statuses, "503")).isEqualTo(POLLS - held);
        }
        servers.publish(CONFIG, CONTENT);
        await("the member to close its idle connections to Nacos")
                .atMost(LIMIT)
                .until(() -> openFiles(servers.nacos()) < SPARE_FILES);
        try (Polls polls = new Polls(member)) {
            polls.open(2_000, token + "&padding=" + "x".repeat(100_000), servers.nacos());
            assertThat(polls.answered()).as("polls past the heap's limit").isPositive();
            assertServesOthers(member);
            report(
                    servers,
                    "live heap with long polls of 100 KB past the limit",
                    heap(2_000 - polls.answered(), liveHeap(member) - before, before));
        }
    }

    private static void assertServesOthers(ServerNode member) throws IOException {
        assertThat(NacosWithMember.read(member, CONFIG).text()).isEqualTo(CONTENT);
        Map<String, String> instance =
                Map.of("serviceName", "orders", "ip", "127.0.0.9", "port", "80");
        assertThat(member.api().send("POST", "/v1/ns/instance", instance).text()).isEqualTo("ok");
        assertThat(member.api().get("/v1/ns/instance/list", instance).text()).contains("127.0.0.9");
    }

    private static String heap(int held, long bytes, long before) {
        return "%,d held: %.0f MB, %,d bytes each, on top of %.0f MB"
                .formatted(held, bytes / 1e6, bytes / Math.max(1, held), before / 1e6);
    }

    /** Long polls at one server, each on its own connection. */
    private static final class Polls implements AutoCloseable {
        private final ServerNode server;
        private final List<Socket> sockets = new ArrayList<>();

        Polls(ServerNode server) {
            this.server = server;
        }

        /** Returns when each poll has reached {@code nacos} or was refused. */
        void open(int count, String moreFields, ServerNode nacos) throws IOException {
            URI at = URI.create("http://" + server.address());
            byte[] request = longPoll(at, moreFields);
            while (sockets.size() < count) {
                Socket poll = new Socket(at.getHost(), at.getPort());
                sockets.add(poll);
                poll.getOutputStream().write(request);
                if (sockets.size() % POLLS_PER_BATCH == 0) {
                    // a round trip keeps the backlogs of both servers short
                    assertThat(NacosWithMember.read(server, CONFIG).text()).isEqualTo(CONTENT);
                }
            }
            await("the polls to reach Nacos, or to be refused")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> openFiles(nacos) + answered() >= count);
        }

        int answered() throws IOException {
            int answered = 0;
            for (Socket poll : sockets) {
                answered += poll.getInputStream().available() > 0 ? 1 : 0;
            }
            return answered;
        }

        List<String> statuses() throws IOException {
            List<String> statuses = new ArrayList<>();
            for (Socket poll : sockets) {
                statuses.add(new String(poll.getInputStream().readNBytes(12), UTF_8).substring(9));
            }
            return statuses;
        }

        @Override
        public void close() throws IOException {
            for (Socket poll : sockets) {
                poll.close();
            }
        }
    }

    /** Asks for two minutes instead of a client's 30 s, so that no poll ends before the change. */
    private static byte[] longPoll(URI member, String moreFields) {
        String body =
                "Listening-Configs="
                        + CONFIG
                        + "%02DEFAULT_GROUP%02"
                        + DigestUtils.md5DigestAsHex(CONTENT.getBytes(UTF_8))
                        + "%01"
                        + moreFields;
        return String.join(
                        "\r\n",
                        "POST /nacos/v1/cs/configs/listener HTTP/1.1",
                        "Host: " + member.getAuthority(),
                        "Long-Pulling-Timeout: 120000",
                        // the other headers of the Java client 1.4
                        "Client-AppName: unknown",
                        "Client-RequestTS: 1700000000000",
                        "Client-RequestToken: 0123456789abcdef0123456789abcdef",
                        "exConfigInfo: true",
                        "Client-Version: 1.4.6",
                        "RequestId: 01234567-89ab-cdef-0123-456789abcdef",
                        "Accept-Charset: UTF-8",
                        "User-Agent: Java/1.8.0_402",
                        "Accept: text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2",
                        "Connection: keep-alive",
                        "Content-Type: application/x-www-form-urlencoded",
                        "Content-Length: " + body.length(),
                        "",
                        body)
                .getBytes(UTF_8);
    }

    private static long openFiles(ServerNode server) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(server.pid()), "fd"))) {
            return files.count();
        }
    }

    /** Bytes of reachable objects, after a full collection. */
    static long liveHeap(ServerNode server) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process process =
                new ProcessBuilder(jcmd, Long.toString(server.pid()), "GC.class_histogram")
                        .redirectErrorStream(true)
                        .start();
        String histogram = new String(process.getInputStream().readAllBytes(), UTF_8);
        Files.writeString(server.logs().resolve("class-histogram.txt"), histogram);
        Matcher total = TOTAL.matcher(histogram);
        assertThat(total.find()).as("jcmd printed: %s", histogram).isTrue();
        return Long.parseLong(total.group(1));
    }

    private static void report(NacosWithMember servers, String title, String value)
            throws IOException {
        Witness.figure(title, "catamaran", value);
        System.err.println("FIGURE " + title + ": " + value);
        Files.writeString(
                servers.evidence().resolve("result.txt"),
                title + ": " + value + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}

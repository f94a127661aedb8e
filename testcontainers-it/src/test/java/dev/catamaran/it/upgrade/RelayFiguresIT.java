package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerNode;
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
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.DigestUtils;

/** What the relay costs: time in a config read, and heap for held long polls. */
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

    /** For a member's jars, stores and other connections. */
    private static final int SPARE_FILES = 1_000;

    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    @Test
    void readTimeAndHeapOfHeldPolls() throws IOException {
        try (NacosWithMember servers =
                new NacosWithMember(
                        "relay-figures", RelayFiguresIT::withRoomForPolls, OurCluster.lasting())) {
            servers.start();
            servers.publish(CONFIG, CONTENT);
            measureReads(servers);
            measurePolls(servers);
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
        int count = (int) Math.min(POLLS, (fileLimit - SPARE_FILES) / 2);
        URI at = URI.create("http://" + member.address());
        byte[] request = longPoll(at, Logins.awaitToken(member.api(), Logins.APPLICATION));
        long before = liveHeap(member);
        List<Socket> polls = new ArrayList<>();
        try {
            while (polls.size() < count) {
                Socket poll = new Socket(at.getHost(), at.getPort());
                polls.add(poll);
                poll.getOutputStream().write(request);
                if (polls.size() % POLLS_PER_BATCH == 0) {
                    // a round trip keeps the backlogs of both servers short
                    NacosWithMember.read(member, CONFIG);
                }
            }
            await("the polls to reach Nacos, or to be refused")
                    .atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> openFiles(servers.nacos()) + answered(polls) >= count);
            long bytes = liveHeap(member) - before;
            int held = count - answered(polls);
            report(
                    servers,
                    "live heap of held long polls",
                    "%,d of %,d held%s: %.0f MB, %,d bytes each, on top of %.0f MB"
                            .formatted(
                                    held,
                                    count,
                                    count < POLLS
                                            ? " (no more fit into %,d open files)"
                                                    .formatted(fileLimit)
                                            : "",
                                    bytes / 1e6,
                                    bytes / Math.max(1, held),
                                    before / 1e6));
            assertThat(held).as("polls that were held").isEqualTo(count);

            long from = System.nanoTime();
            servers.publish(CONFIG, "changed");
            await("every poll to be answered")
                    .atMost(LIMIT)
                    .until(() -> answered(polls), answers -> answers == count);
            report(
                    servers,
                    "a change answers all polls in",
                    (System.nanoTime() - from) / 1_000_000 + " ms");
            for (Socket poll : polls) {
                assertThat(new String(poll.getInputStream().readNBytes(12), UTF_8))
                        .isEqualTo("HTTP/1.1 200");
            }
        } finally {
            for (Socket poll : polls) {
                poll.close();
            }
        }
    }

    /** Asks for two minutes instead of a client's 30 s, so that no poll ends before the change. */
    private static byte[] longPoll(URI member, String token) {
        String body =
                "Listening-Configs="
                        + CONFIG
                        + "%02DEFAULT_GROUP%02"
                        + DigestUtils.md5DigestAsHex(CONTENT.getBytes(UTF_8))
                        + "%01&accessToken="
                        + token;
        return String.join(
                        "\r\n",
                        "POST /nacos/v1/cs/configs/listener HTTP/1.1",
                        "Host: " + member.getAuthority(),
                        "Long-Pulling-Timeout: 120000",
                        "Content-Type: application/x-www-form-urlencoded",
                        "Content-Length: " + body.length(),
                        "",
                        body)
                .getBytes(UTF_8);
    }

    private static int answered(List<Socket> polls) throws IOException {
        int answered = 0;
        for (Socket poll : polls) {
            answered += poll.getInputStream().available() > 0 ? 1 : 0;
        }
        return answered;
    }

    private static long openFiles(ServerNode server) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(server.pid()), "fd"))) {
            return files.count();
        }
    }

    /** Bytes of reachable objects, after a full collection. */
    private static long liveHeap(ServerNode server) throws IOException {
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

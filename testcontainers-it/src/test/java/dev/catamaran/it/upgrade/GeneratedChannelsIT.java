package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.GeneratedCallsIT.RELEASES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.replay.MetricNames;
import dev.catamaran.tool.live.nacos.replay.PushProbe;
import dev.catamaran.tool.live.nacos.replay.ServiceSettingsProbe;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures each release's pushes, metrics and the effect of service settings, with the probes that
 * a trial uses. The table that the check reads must be the one that the servers give.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
class GeneratedChannelsIT {
    private static final Path TABLE =
            Path.of(
                    "../migration-tool/src/main/resources/dev/catamaran/tool/release/generated-channels.txt");

    private static final String GROUP = "CHANNELS";
    private static final String METRIC = "metric ";

    /** The SDKs that Nacos's switches name. It pushes to no other over UDP. */
    private static final List<String> SDKS =
            List.of(
                    "Nacos-Java-Client",
                    "Nacos-Go-Client",
                    "Nacos-C-Client",
                    "Nacos-CSharp-Client",
                    "Nacos-DNS");

    private static final List<Selector> SELECTORS =
            List.of(
                    new Selector.None(),
                    new Selector.Label("CONSUMER.label.a=PROVIDER.label.a", Set.of("a")));

    @Test
    void theTableIsTheOneThatTheServersGive() throws Exception {
        Map<String, Map<String, String>> measured = new HashMap<>();
        List<Map<String, String>> results = Parallel.map(RELEASES, 4, GeneratedChannelsIT::measure);
        for (int i = 0; i < RELEASES.size(); i++) {
            measured.put(RELEASES.get(i), results.get(i));
        }
        List<String> table = lines(measured);
        Files.write(
                Files.createDirectories(Path.of("target/calls")).resolve(TABLE.getFileName()),
                table);

        assertThat(Files.readAllLines(TABLE))
                .as("the check's table; the measured one is in target/calls")
                .containsExactlyElementsOf(table);
    }

    private static Map<String, String> measure(String release)
            throws IOException, InterruptedException {
        try (ServerCluster nacos = start(release);
                LiveServer server =
                        new LiveServer(
                                new ServerAddress(
                                        "http://" + nacos.node(0).api().address(), "/nacos"),
                                Credentials.NONE)) {
            return measure(server, release);
        }
    }

    /** One at a time, so that no start slows the measuring of others down much. */
    private static synchronized ServerCluster start(String release) throws IOException {
        return ReleaseServers.startOpen(release);
    }

    private static Map<String, String> measure(LiveServer server, String release)
            throws IOException, InterruptedException {
        ServerKind kind =
                release.startsWith("3.") ? ServerKind.ANY_WITH_V3 : ServerKind.ANY_WITH_V1;
        await(release + " to take registrations")
                .atMost(Duration.ofMinutes(1))
                .until(() -> new ServerApi(server::probe, kind).isReady());
        Map<String, String> cells = settings(server, kind);
        PushProbe pushes = new PushProbe(server, kind, GROUP);
        for (String sdk : SDKS) {
            cells.put(
                    "push " + PushProbe.udp(sdk),
                    cell(pushes.arrive(PushProbe.udp(sdk + ":v1.4.2"))));
        }
        cells.put("push " + PushProbe.LONG_POLL, cell(pushes.arrive(PushProbe.LONG_POLL)));
        if (!release.startsWith("1.")) {
            cells.put("push " + PushProbe.GRPC, cell(pushes.arrive(PushProbe.GRPC)));
        }
        // Nacos registers some gauges only when a task that runs every 30 s first sets them
        Ticker.SYSTEM.pause(Duration.ofSeconds(35));
        MetricNames.of(new ServerApi(server::probe).prometheus().requireOk().text())
                .forEach(series -> cells.put(METRIC + series, "yes"));
        return cells;
    }

    private static Map<String, String> settings(LiveServer server, ServerKind kind)
            throws IOException, InterruptedException {
        Map<String, String> cells = new HashMap<>();
        for (float threshold : ServiceSettingsProbe.THRESHOLDS) {
            for (Selector selector : SELECTORS) {
                ServiceRecord settings =
                        new ServiceRecord(
                                ServiceKey.of("", GROUP, "s"),
                                threshold,
                                new TreeMap<>(),
                                selector,
                                LegacyExtras.NONE);
                try (ServiceSettingsProbe copy =
                        new ServiceSettingsProbe(server, kind, GROUP, settings)) {
                    copy.write();
                    // there is no condition to await, since the next answer is what is measured
                    Ticker.SYSTEM.pause(Duration.ofMillis(1500));
                    cells.put("setting " + ServiceSettingsProbe.rowOf(settings), copy.served());
                } catch (IOException e) {
                    // Nacos 1.3 can parse no label expression, so no service there has one
                    assertThat(e).hasMessageContaining("parse expression failed");
                }
            }
        }
        return cells;
    }

    private static String cell(boolean holds) {
        return holds ? "yes" : "no";
    }

    private static List<String> lines(Map<String, Map<String, String>> measured) {
        List<String> lines = new ArrayList<>();
        lines.add("# Generated by GeneratedChannelsIT; see docs/reference/release-differences.md.");
        lines.add("release | " + String.join(" ", RELEASES));
        Set<String> names = new TreeSet<>();
        measured.values().forEach(cells -> names.addAll(cells.keySet()));
        for (String name : names) {
            String cells =
                    RELEASES.stream()
                            .map(release -> cell(name, measured.get(release)))
                            .collect(Collectors.joining(" "));
            if (!name.startsWith(METRIC) || matters(name.substring(METRIC.length()), cells)) {
                lines.add(name + " | " + cells);
            }
        }
        return lines;
    }

    /** A metric that has only gained labels is still found by a query for the earlier one. */
    private static String cell(String name, Map<String, String> cells) {
        return name.startsWith(METRIC)
                ? cell(
                        cells.keySet().stream()
                                .anyMatch(
                                        one ->
                                                one.startsWith(METRIC)
                                                        && MetricNames.selects(name, one)))
                : cells.getOrDefault(name, "-");
    }

    /**
     * A new metric of Nacos may be another's new name. Timers of Nacos and of the garbage collector
     * appear only once they have timed something, which some never do on a single server.
     */
    private static boolean matters(String series, String cells) {
        return !series.matches("(jvm_gc|nacos_timer)_.*")
                && cells.matches(MetricNames.isOfNacos(series) ? ".*no.*" : ".*yes no.*");
    }
}

package dev.catamaran.server.meter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.transition.ManualWatch;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrometheusExporterTest {

    /** What the meters of commit afc42f01 answer after the same events as in the first test. */
    private static final Path RELEASED = Path.of("src/test/resources/released-scrape.txt");

    private final PrometheusMeterRegistry registry = Registries.empty();
    private final AtomicLong nowNanos = new AtomicLong();

    @Test
    void theScrapeOfTheReleasedMetricsIsUnchanged(@TempDir Path folder) throws IOException {
        String released = Files.readString(RELEASED);
        timeWrites(new StackMeter(registry, nowNanos::get));
        ManualWatch watch = new ManualWatch(UpgradeState.START);
        new FenceMeter(registry, watch, nowNanos::get).start();
        timeAFence(watch);
        Path snmp =
                Files.writeString(folder.resolve("snmp"), "Tcp: OutSegs RetransSegs\nTcp: 9 2\n");
        new NetworkMeter(snmp).bindTo(registry);
        GaugeSource everyGauge =
                gauges ->
                        Stream.of(Metric.values())
                                .filter(
                                        metric ->
                                                released.contains(
                                                        "# TYPE " + metric.id() + " gauge\n"))
                                .forEach(metric -> gauges.put(metric, 0.25));

        String scrape = new PrometheusExporter(registry, List.of(everyGauge)).scrape();

        // Micrometer adds a gauge with the recent maximum to each histogram
        assertThat(scrape.lines().filter(line -> !line.contains("_seconds_max")))
                .containsExactlyElementsOf(released.lines().toList());
    }

    /** Writes that take no time, exactly a bucket's limit, just more, and more than all limits. */
    private void timeWrites(StackMeter meter) {
        RegistryCommand put =
                new RegistryCommand.PutService(
                        ServiceRecord.ofDefaults(ServiceKey.of("", "", "a")));
        MemoryStack stack = new MemoryStack(Stack.JRAFT);
        for (long nanos : new long[] {0, 2_500_000, 2_500_001, 9_000_000_000L}) {
            stack.gate(
                    (command, origin) -> {
                        nowNanos.addAndGet(nanos);
                        return new WriteResult.Done();
                    });
            for (WriteOrigin.Kind kind : WriteOrigin.Kind.values()) {
                meter.over(stack).submit(put, new WriteOrigin(kind, 1)).join();
            }
        }
    }

    private void timeAFence(ManualWatch watch) {
        UpgradeState fenced = UpgradeState.START.movedTo(Phase.MIRRORING).fencedFor(Phase.JRAFT);
        watch.move(fenced);
        nowNanos.addAndGet(200_000_000);
        watch.move(fenced.movedTo(Phase.JRAFT));
    }

    @Test
    void eachScrapeHasOnlyTheCurrentSeriesAndValues() {
        List<String> members = new ArrayList<>(List.of("a", "b"));
        GaugeSource source =
                gauges ->
                        members.forEach(
                                member ->
                                        gauges.put(
                                                Metric.MEMBER_UP,
                                                members.size() > 1,
                                                "member",
                                                member));
        PrometheusExporter exporter = new PrometheusExporter(registry, List.of(source));
        assertThat(exporter.scrape()).contains("{member=\"a\"} 1.0\n", "{member=\"b\"} 1.0\n");

        members.remove("b");
        assertThat(exporter.scrape()).contains("{member=\"a\"} 0.0\n").doesNotContain("\"b\"");

        members.clear();
        assertThat(exporter.scrape()).isEmpty();

        members.add("a \"b\" \\ c\nd");
        assertThat(exporter.scrape())
                .contains("\ncatamaran_member_up{member=\"a \\\"b\\\" \\\\ c\\nd\"} 0.0\n");
    }

    @Test
    void aCounterCannotBeSetLikeAGauge() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new GaugeValues().put(Metric.MIRROR_COPIED, 1))
                .withMessage("catamaran_mirror_copied_total is a COUNTER, not a GAUGE");
    }
}

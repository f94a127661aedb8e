package dev.catamaran.server.meter;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkMeterTest {

    @TempDir private Path folder;

    private String read(String counters) throws IOException {
        Path file = Files.writeString(folder.resolve("snmp"), counters);
        return scrape(file);
    }

    private static String scrape(Path counters) {
        PrometheusMeterRegistry registry = Registries.empty();
        new NetworkMeter(counters).bindTo(registry);
        return registry.scrape();
    }

    @Test
    void followsTheKernelAndKeepsTheLastCountWhenAReadFails() throws IOException {
        Path file = Files.writeString(folder.resolve("snmp"), "Tcp: OutSegs\nTcp: 1\n");
        PrometheusMeterRegistry registry = Registries.empty();
        new NetworkMeter(file).bindTo(registry);

        Files.writeString(file, "Tcp: OutSegs\nTcp: 2\n");
        assertThat(registry.scrape()).contains("catamaran_tcp_segments_sent_total 2.0\n");
        Files.delete(file);
        assertThat(registry.scrape()).contains("catamaran_tcp_segments_sent_total 2.0\n");
    }

    @Test
    void tellsWhatTheKernelCounts() throws IOException {
        String text =
                read(
                        """
                        Ip: Forwarding DefaultTTL
                        Ip: 1 64
                        Tcp: RtoAlgorithm InSegs OutSegs RetransSegs InErrs
                        Tcp: 1 500 2571680 9991 0
                        """);

        assertThat(text)
                .contains("catamaran_tcp_segments_sent_total 2571680.0\n")
                .contains("catamaran_tcp_segments_repeated_total 9991.0\n");
    }

    @Test
    void hasNoFiguresWhereNobodyCounts() throws IOException {
        assertThat(read("Tcp: OutSegs\nTcp: many\n")).doesNotContain("catamaran_tcp");
        assertThat(read("")).doesNotContain("catamaran_tcp");
        assertThat(scrape(folder.resolve("none"))).doesNotContain("catamaran_tcp");
    }
}

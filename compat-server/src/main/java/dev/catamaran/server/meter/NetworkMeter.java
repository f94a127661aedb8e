package dev.catamaran.server.meter;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How much of what this machine sends over TCP is lost on the way. A network that loses packets
 * looks like slow members, elections and timeouts everywhere; nothing else tells it apart from
 * them. Linux counts it; elsewhere the figures are missing.
 */
public final class NetworkMeter implements MeterBinder {

    private static final Path KERNEL = Path.of("/proc/net/snmp");
    private static final String TCP = "Tcp:";

    private final Path counters;

    public NetworkMeter() {
        this(KERNEL);
    }

    NetworkMeter(Path counters) {
        this.counters = requireNonNull(counters, "counters is null");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        track(registry, Metric.TCP_SENT, "OutSegs");
        track(registry, Metric.TCP_REPEATED, "RetransSegs");
    }

    private void track(MeterRegistry registry, Metric metric, String name) {
        read(name)
                .ifPresent(
                        first -> {
                            // a failed read repeats the last count: a drop would look like a reboot
                            AtomicLong last = new AtomicLong(first);
                            metric.track(
                                    registry,
                                    () -> {
                                        read(name).ifPresent(last::set);
                                        return last.get();
                                    });
                        });
    }

    private OptionalLong read(String name) {
        List<List<String>> tcp;
        try {
            tcp =
                    Files.readAllLines(counters, StandardCharsets.UTF_8).stream()
                            .filter(line -> line.startsWith(TCP))
                            .map(line -> List.of(line.split(" ", -1)))
                            .toList();
        } catch (IOException notLinux) {
            return OptionalLong.empty();
        }
        // a line of names, and one of numbers
        if (tcp.size() != 2
                || tcp.get(0).size() != tcp.get(1).size()
                || !tcp.get(0).contains(name)) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(tcp.get(1).get(tcp.get(0).indexOf(name))));
        } catch (NumberFormatException unreadable) {
            return OptionalLong.empty();
        }
    }
}

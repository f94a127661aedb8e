package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prints the driver's time and memory on a large registry beside a tenth of it. Both sizes run on
 * one cluster under writes.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class DriverFiguresIT {
    private static final int SERVICES = 3_000;
    private static final int INSTANCES_PER_SERVICE = 10;

    /** Registers instances that need no heartbeat, so that the servers' time goes to the driver. */
    private static final String REGISTRATION =
            "url = http://%s/nacos/v1/ns/instance?serviceName=many-%d&ip=127.24.%d.%d&port=8080"
                    + "&metadata=preserved.heart.beat.timeout%%3D9000000,"
                    + "preserved.ip.delete.timeout%%3D9000000%n";

    private record Cost(double seconds, long peakMegabytes) {}

    @Test
    void besideATenthOfTheData() throws IOException {
        HostsSetup run =
                new HostsSetup(
                        Scenario.parse(
                                "driver-figures,hosts-in-place,staged,forward,1.4.3,2.5.2,,logins=off"));
        run.play(
                () -> {
                    run.init(run.row.to());
                    register(run, 0, SERVICES / 10);
                    Map<String, Cost> small = replaceOneServerAndRollBack(run);
                    register(run, SERVICES / 10, SERVICES);
                    Map<String, Cost> large = replaceOneServerAndRollBack(run);
                    large.forEach((what, cost) -> print(run, what, cost, small.get(what)));
                    run.audit();
                });
    }

    private static void register(HostsSetup run, int firstService, int endService)
            throws IOException {
        String calls =
                IntStream.range(
                                firstService * INSTANCES_PER_SERVICE,
                                endService * INSTANCES_PER_SERVICE)
                        .mapToObj(DriverFiguresIT::registration)
                        .collect(Collectors.joining());
        Path file = Files.writeString(run.folder.resolve("registrations"), calls);
        String curl = "exec curl --noproxy '*' -fsS --fail-early --retry 3 -X POST -K \"$0\"";
        Hosts.execute(run.asOperator(List.of("sh", "-c", curl, file.toString())));
        // the instances must reach every server before the driver compares the servers
        new Recorder().idle(Duration.ofSeconds(15));
    }

    private static String registration(int instance) {
        return REGISTRATION.formatted(
                Hosts.SERVERS.get(0),
                instance / INSTANCES_PER_SERVICE,
                instance / 250,
                instance % 250 + 1);
    }

    private static Map<String, Cost> replaceOneServerAndRollBack(HostsSetup run)
            throws IOException {
        Map<String, Cost> costs = new LinkedHashMap<>();
        costs.put("the check", measure(run, "upgrade", "check", FILE));
        costs.put("up to the first stop", measure(run, "upgrade", FILE, "--until", "prove"));
        costs.put("one replacement", measure(run, "upgrade", FILE, "--until", "catamaran-1"));
        costs.put("its rollback", measure(run, "upgrade", "rollback", FILE));
        return costs;
    }

    private static Cost measure(HostsSetup run, String... command) throws IOException {
        AtomicLong peak = new AtomicLong();
        long began = System.nanoTime();
        run.driver.expect(
                0,
                running -> peak.accumulateAndGet(peakKilobytes(running.process()), Math::max),
                command);
        assertThat(peak).as("the driver's peak memory").hasPositiveValue();
        return new Cost((System.nanoTime() - began) / 1e9, peak.get() / 1024);
    }

    /** The peak resident memory of a process so far, or 0 once the process has ended. */
    static long peakKilobytes(Process process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }

    private static void print(HostsSetup run, String what, Cost large, Cost small) {
        String figure =
                String.format(
                        Locale.ROOT,
                        "%.0f s beside %.0f s, ratio %.1f; %d MB beside %d MB, ratio %.1f",
                        large.seconds(),
                        small.seconds(),
                        large.seconds() / small.seconds(),
                        large.peakMegabytes(),
                        small.peakMegabytes(),
                        (double) large.peakMegabytes() / small.peakMegabytes());
        run.note(what + ": " + figure);
        Witness.figure("driver", what, figure);
    }
}

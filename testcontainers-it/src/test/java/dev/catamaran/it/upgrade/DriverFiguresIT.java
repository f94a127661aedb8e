package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;

import dev.catamaran.it.ReleasedBuild;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prints the driver's times beside those of an earlier release, on one cluster under writes. This
 * build goes first, on the colder servers.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class DriverFiguresIT {
    /** Registers instances that need no heartbeat, so that the servers' time goes to the driver. */
    private static final String REGISTRATION =
            "url ="
                + " http://%s/nacos/v1/ns/instance?serviceName=many-%d&ip=127.24.0.%d&port=8080&metadata=preserved.heart.beat.timeout%%3D9000000,preserved.ip.delete.timeout%%3D9000000%n";

    private record Gate(double seconds, long megabytes) {}

    @Test
    void besideAnEarlierRelease() throws IOException, InterruptedException {
        Path earlier = Supplies.releaseIn(ReleasedBuild.THIRD.checkout());
        HostsSetup run =
                new HostsSetup(
                        new Scenario(
                                "driver-figures",
                                "hosts-separate",
                                "staged",
                                "forward",
                                "1.4.1",
                                "2.5.1",
                                "",
                                List.of("logins=off", "old-file")));
        run.play(
                () -> {
                    register(run, 0, 200, 3);
                    print(
                            run,
                            "200 services, before the first stop",
                            prepare(run, Supplies.release()),
                            prepare(run, earlier));
                    register(run, 200, 3_000, 1);
                    Gate now = gate(run, Supplies.release());
                    Gate before = gate(run, earlier);
                    print(run, "3,000 services, a full gate", now.seconds(), before.seconds());
                    run.note(
                            "peak resident memory: %d MB beside %d MB"
                                    .formatted(now.megabytes(), before.megabytes()));
                    run.audit();
                });
    }

    private static void register(HostsSetup run, int first, int end, int instances)
            throws IOException {
        Path calls =
                Files.writeString(
                        run.folder.resolve("registrations"),
                        IntStream.range(first * instances, end * instances)
                                .mapToObj(
                                        n ->
                                                REGISTRATION.formatted(
                                                        Hosts.SERVERS.get(0),
                                                        n % (end - first) + first,
                                                        (n - first * instances) / (end - first)
                                                                + 1))
                                .collect(Collectors.joining()));
        Hosts.execute(
                run.asOperator(
                        List.of(
                                "curl",
                                "--noproxy",
                                "*",
                                "-fsS",
                                "--fail-early",
                                "--retry",
                                "3",
                                "-X",
                                "POST",
                                "-K",
                                calls.toString())));
    }

    /**
     * The seconds from the command to the end of the last step that stops no server, on hosts
     * without the driver's files.
     */
    private static double prepare(HostsSetup run, Path release) throws IOException {
        for (int host : Hosts.NUMBERS) {
            run.hosts.on(host, "while pgrep -f '[n]acos-upgrade/'; do sleep 1; done");
            run.hosts.on(host, "rm -rf /opt/nacos-upgrade /opt/nacos-2");
        }

        run.driver.use(release);
        run.init(run.row.to());
        long began = System.nanoTime();
        // the earlier release cannot pause after the step prove
        run.driver.killWhen(
                output -> output.contains("] catamaran-1:"),
                "upgrade",
                FILE,
                "--until",
                "catamaran-1");
        double seconds = (System.nanoTime() - began) / 1e9;
        run.driver.expect(0, "upgrade", "rollback", FILE);
        return seconds;
    }

    /** The step stop-companion has a full gate in both releases, and nothing else to do here. */
    private static Gate gate(HostsSetup run, Path release) throws IOException {
        run.driver.use(release);
        AtomicLong began = new AtomicLong();
        AtomicLong ended = new AtomicLong();
        AtomicLong kilobytes = new AtomicLong();
        run.driver.expect(
                0,
                running -> {
                    String output = running.text();
                    if (output.contains("  stop-companion " + Hosts.ip(1))) {
                        began.compareAndSet(0, System.nanoTime());
                    }
                    if (output.contains("done in")) {
                        ended.compareAndSet(0, System.nanoTime());
                    } else if (running.process().isAlive()) {
                        Files.readAllLines(Path.of("/proc/" + running.process().pid() + "/status"))
                                .stream()
                                .filter(line -> line.startsWith("VmHWM"))
                                .forEach(
                                        line ->
                                                kilobytes.set(
                                                        Long.parseLong(
                                                                line.replaceAll("\\D", ""))));
                    }
                },
                "upgrade",
                "rollback",
                FILE,
                "--take-over");
        return new Gate((ended.get() - began.get()) / 1e9, kilobytes.get() / 1024);
    }

    private static void print(HostsSetup run, String what, double seconds, double earlier) {
        String figure =
                String.format(
                        Locale.ROOT,
                        "%.0f s beside %.0f s, ratio %.2f",
                        seconds,
                        earlier,
                        seconds / earlier);
        run.note(what + ": " + figure);
        Witness.figure("driver", what, figure);
    }
}

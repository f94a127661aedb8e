package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.ReleasedBuild;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Prints how long a client is refused during an upgrade from 1.4.8 to 2.5.5 on MySQL, beside a
 * plain stop of the old release and a plain start of the target.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class OutageFiguresIT {

    private static final int ROUNDS = Integer.getInteger("catamaran.it.rounds", 3);

    private static final String CONFIGS =
            """
            SET cte_max_recursion_depth = 1000000;
            CREATE TABLE numbers AS WITH RECURSIVE s(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM s WHERE n < 10 * %1$d - 1)
              SELECT n, REPEAT(CONCAT('a.key.of.the.application=', MD5(n), '\\n'), 35) AS text FROM s;
            INSERT INTO tenant_info (kp, tenant_id, tenant_name, gmt_create, gmt_modified)
              SELECT '1', CONCAT('team-', n), CONCAT('team-', n), 1, 1 FROM numbers WHERE n < %2$d;
            INSERT INTO config_info (data_id, group_id, tenant_id, content, md5)
              SELECT CONCAT('app-', n), 'G', CONCAT('team-', n %% %2$d), text, MD5(text) FROM numbers WHERE n < %1$d;
            INSERT INTO his_config_info (id, data_id, group_id, tenant_id, content, md5, op_type, gmt_create, gmt_modified)
              SELECT 1 + n %% %1$d, CONCAT('app-', n %% %1$d), 'G', CONCAT('team-', n %% %2$d), text, MD5(text), 'U',
                NOW() - INTERVAL 9 DAY, NOW() - INTERVAL 9 DAY FROM numbers;
            INSERT INTO config_info_beta (data_id, group_id, tenant_id, content, md5, beta_ips)
              SELECT data_id, group_id, tenant_id, 'beta', MD5('beta'), '127.9.9.9' FROM config_info WHERE group_id = 'G' LIMIT 20;
            DROP TABLE numbers;
            """;

    /** A host's own loopback refuses Nacos's probes at once. */
    private static final String REGISTRATION =
            "url ="
                + " http://%s/nacos/v1/ns/instance?ephemeral=false&namespaceId=team-%d&serviceName=db-%d&ip=127.25.%d.%d&port=9%n";

    /**
     * Prints each time at which any server gives both a config and a list of instances. A filtered
     * call soon gives up.
     */
    private static final String CLIENT =
            """
            get() { curl --noproxy '*' -fs --connect-timeout 0.3 -m 9 -A Catamaran-Test "http://$server/nacos/v1/$1"; }
            while sleep 0.1; do
                for server; do
                    get 'cs/configs?tenant=team-0&group=G&dataId=app-0' >/dev/null &&
                        get 'ns/instance/list?namespaceId=team-0&serviceName=db-0' | grep -q 127.25.0.1 &&
                        date +%s%3N && break
                done
            done
            """;

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    @ParameterizedTest(name = "{0}-{1}")
    @CsvSource({"single, 1", "single, 25", "offline, 1", "offline, 25"})
    void besideAPlainRestart(String strategy, int scale) throws IOException, InterruptedException {
        String name = strategy + "-" + scale;
        Supplies.assume(
                name.matches(System.getProperty("catamaran.it.outages", ".*")), "not selected");
        Optional<Path> released =
                name.equals("single-1") ? Optional.of(ReleasedBuild.checkout()) : Optional.empty();
        String row = "outage-%s,hosts-in-place,%s,forward,1.4.8,2.5.5,,logins=off small stock";
        HostsSetup run = new HostsSetup(Scenario.parse(row.formatted(name, strategy)));
        run.measure(
                () -> {
                    run.stopApplications();
                    Path answers = run.folder.resolve("answers");
                    List<String> command = new ArrayList<>(List.of("sh", "-c", CLIENT, "sh"));
                    command.addAll(run.servers());
                    Process client =
                            run.asApplication(command).redirectOutput(answers.toFile()).start();
                    try {
                        double stop = fill(run, scale);
                        run.init(run.row.to());
                        for (int round = 0; round < ROUNDS; round++) {
                            measureRound(run, answers, stop);
                        }
                        if (released.isPresent()) {
                            run.use(released.get());
                            run.init(run.row.to());
                            timeReleasedBuild(run, answers);
                        }
                    } finally {
                        client.descendants().forEach(ProcessHandle::destroy);
                        client.destroy();
                    }
                    figures.forEach((what, values) -> print(run, name, what, values));
                });
    }

    /**
     * Returns the seconds of the plain stop by which the old release loads the configs. It precedes
     * the registrations, because Nacos 1.4 would not load a thousand services again.
     */
    private static double fill(HostsSetup run, int scale) throws IOException {
        int namespaces = 12 * scale;
        run.hosts.sql(CONFIGS.formatted(2_000 * scale, namespaces));
        double stop = seconds(() -> stop(run));
        start(run);
        for (String server : run.servers()) {
            String ready =
                    "for _ in $(seq 900); do curl --noproxy '*' -fs -o /dev/null"
                            + " http://$0/nacos/v1/console/health/readiness && exit; sleep 1; done;"
                            + " exit 1";
            Hosts.execute(run.asOperator(List.of("sh", "-c", ready, server)));
        }
        // a cluster of 1.4 changes its raft protocol some seconds after its start
        new Recorder().idle(Duration.ofSeconds(20));
        String calls =
                IntStream.range(0, 200 * scale)
                        .mapToObj(
                                n ->
                                        REGISTRATION.formatted(
                                                run.servers().get(0),
                                                n / 5 % namespaces,
                                                n / 5,
                                                n / 250,
                                                n % 250 + 1))
                        .collect(Collectors.joining());
        Path file = Files.writeString(run.folder.resolve("registrations"), calls);
        String curl =
                "exec curl --noproxy '*' -fsS --fail-early --retry 3 -A Catamaran-Test -X POST -K"
                        + " \"$0\"";
        Hosts.execute(run.asOperator(List.of("sh", "-c", curl, file.toString())));
        return stop;
    }

    /** As in the runbook, a check precedes the upgrade. */
    private void check(HostsSetup run, String build) throws IOException {
        add(build + "the check, s", seconds(() -> run.driver.expect(0, "upgrade", "check", FILE)));
    }

    private void timeReleasedBuild(HostsSetup run, Path answers) throws IOException {
        check(run, "0.6.0: ");
        long beganMs = System.currentTimeMillis();
        run.driver.expect(0, "upgrade", FILE, "--yes");
        Gap outage = longestGap(answers, beganMs);
        add("0.6.0: up to the first stop, s", (outage.fromMs() - beganMs) / 1000.0);
        add("0.6.0: the outage that a client saw, s", outage.seconds());
    }

    private void measureRound(HostsSetup run, Path answers, double stop) throws IOException {
        check(run, "");

        long beganMs = System.currentTimeMillis();
        AtomicLong peak = new AtomicLong();
        DriverCli.Watcher memory =
                running ->
                        peak.accumulateAndGet(
                                DriverFiguresIT.peakKilobytes(running.process()), Math::max);
        String output = run.driver.expect(0, memory, "upgrade", FILE, "--yes").text();
        add("the upgrade, s", (System.currentTimeMillis() - beganMs) / 1000.0);
        Gap outage = longestGap(answers, beganMs);
        Matcher reported =
                Pattern.compile("Outage: +no server answered for (\\d+) s").matcher(output);
        assertThat(reported.find()).as("the summary's outage").isTrue();

        stop(run);
        double start = seconds(() -> start(run, answers));
        add("a plain stop, s", stop);
        add("a plain start, s", start);
        add("the outage that a client saw, s", outage.seconds());
        add("the outage that the summary reports, s", Double.parseDouble(reported.group(1)));
        add("the outage, beside a plain stop and start", outage.seconds() / (stop + start));
        add("up to the first stop, s", (outage.fromMs() - beganMs) / 1000.0);

        long backMs = System.currentTimeMillis();
        run.driver.expect(0, memory, "upgrade", "rollback", FILE, "--yes");
        add("the rollback, s", (System.currentTimeMillis() - backMs) / 1000.0);
        add("the rollback's outage, s", longestGap(answers, backMs).seconds());
        add("the driver's peak memory, MB", peak.get() / 1024.0);
    }

    /** As an impatient operator does: Nacos would wait half a minute for its idle threads. */
    private static void stop(HostsSetup run) throws IOException {
        for (int host = 1; host <= run.servers().size(); host++) {
            run.hosts.on(host, "systemctl stop --no-block nacos");
        }
        for (int host = 1; host <= run.servers().size(); host++) {
            run.hosts.on(host, "while ss -Hltn 'sport = :8848' | grep -q .; do sleep 0.1; done");
        }
        new Recorder().idle(Duration.ofSeconds(2));
        for (int host = 1; host <= run.servers().size(); host++) {
            run.hosts.on(host, "pkill -KILL -f 'nacos[.]nacos' || true; systemctl stop nacos");
        }
    }

    private static void start(HostsSetup run) throws IOException {
        for (int host = 1; host <= run.servers().size(); host++) {
            run.hosts.on(host, "systemctl start --no-block nacos");
        }
    }

    /** Returns once the client has been served. */
    private static void start(HostsSetup run, Path answers) throws IOException {
        long size = Files.size(answers);
        start(run);
        await("a server to answer")
                .atMost(Duration.ofMinutes(15))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> Files.size(answers) > size);
    }

    private record Gap(long fromMs, double seconds) {}

    private static Gap longestGap(Path answers, long sinceMs) throws IOException {
        Gap longest = new Gap(sinceMs, 0);
        long last = sinceMs;
        for (String line : Files.readAllLines(answers)) {
            long time = Math.max(sinceMs, Long.parseLong(line));
            if ((time - last) / 1000.0 > longest.seconds()) {
                longest = new Gap(last, (time - last) / 1000.0);
            }
            last = time;
        }
        return longest;
    }

    private interface Work {
        void run() throws IOException;
    }

    private static double seconds(Work work) throws IOException {
        long began = System.nanoTime();
        work.run();
        return (System.nanoTime() - began) / 1e9;
    }

    private void add(String what, double value) {
        figures.computeIfAbsent(what, any -> new ArrayList<>()).add(value);
    }

    private static void print(HostsSetup run, String name, String what, List<Double> values) {
        String figure =
                String.format(
                        Locale.ROOT,
                        "%.2f, the median of %s",
                        values.stream().sorted().toList().get(values.size() / 2),
                        values.stream().map(one -> Math.round(one * 100) / 100.0).toList());
        run.note(what + ": " + figure);
        Witness.figure("outage " + name, what, figure);
    }
}

package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static dev.catamaran.it.upgrade.HostsUpgradeIT.FORM_SIZE;
import static dev.catamaran.it.upgrade.HostsUpgradeIT.stock;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rolling way on three systemd hosts; see {@code docs/how-to/test-the-whole-upgrade.md}. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class RollingUpgradeIT {
    private static final String TARGET = "2.5.1";
    private static final String LAST = "3.0.3";
    private static final int FAILED_CALLS = 17;

    /** Nacos deletes the edits of a closed connection's instances a minute or more later. */
    private static final Duration AFTERMATH = Duration.ofMinutes(5);

    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);

    @Test
    @Upgrades(value = "rolling, 2.0.3 to 2.5", on = UpgradePlatform.HOSTS)
    void from203Aged() throws IOException {
        HostsRun.play("roll-2.0.3", hardened("2.0.3"), RollingUpgradeIT::rollAged);
    }

    @Test
    @Upgrades(value = "rolling, 2.2.3 to 2.5", on = UpgradePlatform.HOSTS)
    void from223Aged() throws IOException {
        HostsRun.play("roll-2.2.3", hardened("2.2.3"), RollingUpgradeIT::rollAged);
    }

    @Test
    @Upgrades(value = "rolling, 2.0.3 to 2.5", on = UpgradePlatform.HOSTS)
    void from203WithFaults() throws IOException {
        HostsRun.play(
                "roll-2.0.3-faults",
                hardened("2.0.3"),
                run -> {
                    run.prepareRoll();
                    run.driver.keepLayout();
                    run.driver.keepDefaultSettle();
                    init(run, TARGET);
                    undoABadNode(run, "2.0.3");
                    long from = System.currentTimeMillis();
                    killWhilePushesAreHeld(run);
                    run.softly.assertThat(rollAndJudge(run, from)).contains("resuming job");
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.0.3 to 2.5", on = UpgradePlatform.HOSTS)
    void from203InASeparateHomeAndRestarted() throws IOException {
        HostsRun.play(
                "roll-2.0.3-restart",
                aged("2.0.3"),
                run -> {
                    run.prepareRoll();
                    init(run, TARGET);
                    run.roll(TARGET);
                    assertEnabledUnits(run, "nacos-" + TARGET);
                    restartWithAChangedSetting(run);
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.0.4 to 2.5", on = UpgradePlatform.HOSTS)
    void from204GrownFrom14() throws IOException {
        HostsRun.play(
                "roll-2.0.4-grown",
                stock(
                        "2.0.4",
                        FORM_SIZE,
                        "logins=file",
                        "earlier=" + HostsSupplies.archive("1.4.2")),
                run -> {
                    init(run, TARGET, "2.2.3");
                    run.driver.expect(0, "upgrade", FILE, "--yes", "--until", "double-write");
                    run.audit();
                    run.prepareRoll();
                    run.roll(TARGET);
                    run.driver.expect(
                            0,
                            "export",
                            "--from-live",
                            "http://" + Hosts.SERVERS.get(0),
                            "--out",
                            "after.jsonl");
                    run.softly
                            .assertThat(
                                    Files.readString(run.driver.folder().resolve("after.jsonl")))
                            .as("the records of Nacos 1.4")
                            .contains("127.22.0.1", "127.22.0.5", "\"team\":\"b\"");
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.1.2 to 2.5", on = UpgradePlatform.HOSTS)
    void from212WithoutLogins() throws IOException {
        HostsRun.play(
                "roll-2.1.2",
                stock("2.1.2", FORM_SIZE, "logins=off", "start=script"),
                run -> {
                    run.prepareRoll();
                    init(run, TARGET);
                    run.roll(TARGET);
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.5.1 to 3.0.3", on = UpgradePlatform.HOSTS)
    void from251To3() throws IOException {
        HostsRun.play(
                "roll-2.5.1",
                stock(TARGET, FORM_SIZE, "logins=file"),
                run -> {
                    run.prepareRoll();
                    init(run, LAST);
                    run.roll(LAST);
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.2.3 to 3.0.3", on = UpgradePlatform.HOSTS)
    void from223To3() throws IOException {
        HostsRun.play(
                "roll-2.2.3-to-3",
                stock("2.2.3", FORM_SIZE, "logins=file", "hardened=yes"),
                run -> {
                    run.driver.keepLayout();
                    run.prepareRoll();
                    init(run, LAST);
                    undoABadNode(run, "2.2.3");
                    run.roll(LAST);
                    Hosts.NUMBERS.forEach(run::assertConsole);
                });
    }

    private static void init(HostsRun run, String target, String... via) throws IOException {
        run.probe("before");
        List<String> options =
                new ArrayList<>(
                        List.of(
                                "--member=" + Hosts.SERVERS.get(0),
                                "--ssh=operator",
                                "--ssh-config=" + run.hosts.sshConfig(),
                                "--nacos2=" + HostsSupplies.archive(target)));
        for (String hop : via) {
            options.add("--via=" + HostsSupplies.archive(hop));
        }
        run.driver.init(options.toArray(String[]::new));
    }

    private static HostsRun.Setup aged(String version) {
        return stock(version, FORM_SIZE, "logins=file", "aged=yes");
    }

    private static HostsRun.Setup hardened(String version) {
        return stock(version, FORM_SIZE, "logins=file", "aged=yes", "hardened=yes");
    }

    private static void rollAged(HostsRun run) throws IOException {
        SameInstallation installation = new SameInstallation(run, Hosts.NUMBERS);
        run.prepareRoll();
        run.driver.keepDefaultSettle();
        init(run, TARGET);
        run.softly
                .assertThat(rollAndJudge(run, System.currentTimeMillis()))
                .as("the clients")
                .contains("Nacos-Java-Client 2.5.2 over gRPC", "Nacos-Java-Client 1.4.7 over HTTP");
        installation.assertAfterCleanupAndReboot(TARGET);
    }

    /** Rolls in place, judges the time since {@code from}, and returns the driver's output. */
    private static String rollAndJudge(HostsRun run, long from) throws IOException {
        Tool ended = run.driver.expect(0, "upgrade", FILE, "--yes");
        noteRestarts(run, from);
        run.finish(ended);
        auditAftermath(run, from);
        run.assertRelease(TARGET);
        run.judgeRoll("with five more minutes", from);
        assertOneRestartEach(run, from, "nacos");
        run.softly
                .assertThat(run.figures().since(from).failedCalls().size())
                .as("failed SDK calls")
                .isLessThanOrEqualTo(FAILED_CALLS);
        return ended.text();
    }

    private static void auditAftermath(HostsRun run, long from) throws IOException {
        run.noteFigures("the roll", from);
        new Recorder().idle(AFTERMATH);
        run.audit();
    }

    private static void noteRestarts(HostsRun run, long from) throws IOException {
        NacosUnits units = new NacosUnits(run.hosts);
        double minutes = (System.currentTimeMillis() - units.firstStopSince(from)) / 60_000.0;
        String figures =
                String.format(
                        Locale.ROOT,
                        "restarts: %d; minutes from the first stop: %.1f",
                        units.startsSince(from),
                        minutes);
        run.note(figures);
        Witness.figure("cluster " + run.folder.getFileName(), "restarts", figures);
    }

    private static void assertOneRestartEach(HostsRun run, long from, String unit)
            throws IOException {
        run.softly
                .assertThat(new NacosUnits(run.hosts).startsSince(from))
                .as("restarts")
                .isEqualTo(3);
        assertEnabledUnits(run, unit);
    }

    private static void assertEnabledUnits(HostsRun run, String unit) throws IOException {
        for (int host : Hosts.NUMBERS) {
            run.softly
                    .assertThat(new NacosUnits(run.hosts).enabled(host))
                    .as("enabled units of host %d", host)
                    .containsExactly(unit + ".service");
        }
    }

    private static void killWhilePushesAreHeld(HostsRun run) throws IOException {
        run.driver.killWhen(output -> output.contains("holding pushes"), "upgrade", FILE, "--yes");
        Recorder clock = new Recorder();
        long killed = clock.now();
        List<String> held = heldPushesAndClosedPorts(run);
        run.note("at the kill: " + held);
        run.softly.assertThat(held).as("what the killed driver held").isNotEmpty();
        while (!held.isEmpty() && clock.now() + 1_000 <= killed + RECOVERY_LIMIT.toMillis()) {
            clock.idle(Duration.ofSeconds(1));
            held = heldPushesAndClosedPorts(run);
        }
        run.note("%d ms after the kill: %s".formatted(clock.now() - killed, held));
        run.softly.assertThat(held).as("still held a minute after the kill").isEmpty();
    }

    private static List<String> heldPushesAndClosedPorts(HostsRun run) throws IOException {
        String script =
                """
                for ip; do
                    curl --noproxy '*' -sm 2 "http://$ip:8848/nacos/v1/ns/operator/switches" |
                        grep -q '"pushEnabled":true' || echo "pushes of $ip"
                    for port in 8848 9848; do
                        timeout 1 bash -c ": </dev/tcp/$ip/$port" 2>/dev/null || echo "$ip:$port"
                    done
                done
                """;
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        Hosts.NUMBERS.forEach(host -> command.add(Hosts.ip(host)));
        return Hosts.execute(run.asApplication(command)).lines().toList();
    }

    /** Nacos rereads many settings while it runs, but Tomcat reads this one only at its start. */
    private static void restartWithAChangedSetting(HostsRun run) throws IOException {
        String properties = "/opt/nacos-" + TARGET + "/conf/application.properties";
        for (int host : Hosts.NUMBERS) {
            run.hosts.on(host, "sed -i '$a server.server-header=changed' " + properties);
        }
        long from = System.currentTimeMillis();
        Tool ended = run.driver.expect(0, "upgrade", "restart", FILE, "--yes");
        noteRestarts(run, from);
        run.finish(ended);
        for (int host : Hosts.NUMBERS) {
            run.softly
                    .assertThat(
                            run.hosts.on(host, "curl -sIm 10 " + Hosts.ip(host) + ":8848/nacos/"))
                    .as("the headers of host %d", host)
                    .contains("Server: changed");
        }
        run.assertRelease(TARGET);
        run.judgeRoll("the restart", from);
        assertOneRestartEach(run, from, "nacos-" + TARGET);
    }

    /** The first new server starts, and then ends. No check can see the fault. */
    private static void undoABadNode(HostsRun run, String source) throws IOException {
        long from = System.currentTimeMillis();
        String dropIn = "/etc/systemd/system/nacos.service.d";
        for (int host : Hosts.NUMBERS) {
            run.hosts.on(
                    host,
                    """
                    mkdir -p %1$s
                    : >/run/fault-times
                    cat >%1$s/fault.conf <<'END'
                    [Service]
                    ExecStartPost=+systemd-run sh -c 'grep -q catamaran.env /opt/nacos/bin/startup.sh || exit 0; until curl -fs %2$s:8848/nacos/v1/ns/operator/metrics || curl -fs %2$s:8848/nacos/v3/admin/core/state; do sleep 1; done; sleep 5; date +%%%%s000 >/run/fault-times; systemctl kill --kill-who=main -s KILL nacos'
                    Restart=no
                    END
                    systemctl daemon-reload
                    """
                            .formatted(dropIn, Hosts.ip(host)));
        }
        run.expectUndo(
                "SERVER_ENDS",
                PlantedFault.MEMBER_ENDS.cause,
                () -> {
                    long ended = PlantedFault.MEMBER_ENDS.harmBegan(run.hosts, run.figures());
                    for (int host : Hosts.NUMBERS) {
                        run.hosts.on(host, "rm -r " + dropIn + "; systemctl daemon-reload");
                    }
                    return ended;
                });
        run.assertRelease(source);
        run.judgeRoll("the undo", from);
        assertEnabledUnits(run, "nacos");
    }

    /** The baseline: the same cluster and applications, rolled straight to the target by hand. */
    @ParameterizedTest
    @CsvSource({
        "2.0.3,2.5.1,file,yes",
        "2.1.2,2.5.1,off,no",
        "2.2.3,2.5.1,file,yes",
        "2.5.1,3.0.3,file,no"
    })
    @Tag("control")
    void plainRoll(String version, String target, String logins, String aged) throws IOException {
        HostsRun.play(
                "plain-" + version,
                stock(version, FORM_SIZE, "logins=" + logins, "aged=" + aged),
                run -> {
                    run.prepareRoll();
                    HostsUpgradeIT.applySchema(run);
                    long from = System.currentTimeMillis();
                    for (int host : Hosts.NUMBERS) {
                        replaceByHand(run, host, target);
                        new Recorder().idle(Duration.ofSeconds(30));
                    }
                    noteRestarts(run, from);
                    run.audit();
                    auditAftermath(run, from);
                    run.noteFigures("with five more minutes", from);
                    run.assertRelease(target);
                });
    }

    private static void replaceByHand(HostsRun run, int host, String target) throws IOException {
        run.hosts.on(
                host,
                """
                mkdir /opt/nacos-2
                cd /opt/nacos-2
                tar -xz --strip-components=1
                cp ../nacos/conf/cluster.conf conf
                sed -i '/^nacos.core.auth.*=$/d' conf/application.properties
                echo >>conf/application.properties
                sed -n 's/auth.default.token/auth.plugin.nacos.token/; /^nacos.core.auth/p; /^spring.datasource.platform/,$p' \\
                    ../nacos/conf/application.properties >>conf/application.properties
                echo spring.sql.init.platform=mysql >>conf/application.properties
                """,
                HostsSupplies.archive(target));
        run.note("replacing host " + host);
        run.hosts.on(
                host,
                """
                systemctl stop nacos
                cp -a /opt/nacos/data /opt/nacos-2
                chown -R nacos:nacos /opt/nacos-2
                systemd-run --unit=nacos2 --service-type=forking --uid=nacos --working-directory=/opt/nacos-2 \\
                    --setenv=JAVA_HOME=/usr/lib/jvm/java-17-openjdk-amd64 /bin/bash /opt/nacos-2/bin/startup.sh
                """);
        awaitStart(run, host);
    }

    private static void awaitStart(HostsRun run, int host) {
        await("Nacos to start on host " + host)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                run.hosts.on(
                                        host,
                                        "cat /opt/nacos-2/logs/start* | grep 'started"
                                                + " successfully'"));
    }
}

package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static dev.catamaran.it.upgrade.HostsUpgradeIT.FORM_SIZE;
import static dev.catamaran.it.upgrade.HostsUpgradeIT.stock;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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
                    init(run, TARGET, "2.2.3", "2.3.2");
                    run.driver.expect(0, "upgrade", FILE, "--yes", "--until", "double-write");
                    run.audit();
                    run.addGrpcApplications();
                    undoABadNode(run);
                    roll(run, TARGET);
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
                    run.addGrpcApplications();
                    init(run, TARGET, "2.2.3", "2.3.2");
                    roll(run, TARGET);
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.2.3 to 2.5", on = UpgradePlatform.HOSTS)
    void from223WithAKill() throws IOException {
        HostsRun.play(
                "roll-2.2.3",
                stock("2.2.3", FORM_SIZE, "logins=file"),
                run -> {
                    run.addGrpcApplications();
                    init(run, TARGET, "2.3.2");
                    run.softly
                            .assertThat(run.driver.expect(0, "upgrade", "check", FILE).text())
                            .as("the clients")
                            .contains(
                                    "Nacos-Java-Client 2.5.2 over gRPC",
                                    "Nacos-Java-Client 1.4.7 over HTTP");
                    long from = System.currentTimeMillis();
                    run.driver.killWhen(
                            Pattern.compile("(?s)roll-2: .*prepare-new").asPredicate(),
                            "upgrade",
                            FILE,
                            "--yes");
                    run.softly.assertThat(roll(run, TARGET)).contains("resuming job");
                    run.noteFigures("to 2.5, with the kill", from);
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.5.1 to 3.0.3", on = UpgradePlatform.HOSTS)
    void from251To3() throws IOException {
        HostsRun.play(
                "roll-2.5.1",
                stock(TARGET, FORM_SIZE, "logins=file"),
                run -> {
                    run.addGrpcApplications();
                    init(run, LAST);
                    roll(run, LAST);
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

    private static String roll(HostsRun run, String target) throws IOException {
        long from = System.currentTimeMillis();
        String output = run.upgradeDirectly();
        run.noteFigures("to " + target, from);
        run.assertRelease(target);
        run.assertNothingLostOrWrong();
        return output;
    }

    /** The first new server starts, and then ends. No check can see the fault. */
    private static void undoABadNode(HostsRun run) throws IOException {
        String dropIn = "/etc/systemd/system/nacos-2.2.3.service.d";
        for (int host : Hosts.NUMBERS) {
            run.hosts.on(
                    host,
                    """
                    mkdir -p %1$s
                    : >/run/fault-times
                    cat >%1$s/fault.conf <<'END'
                    [Service]
                    ExecStartPost=+systemd-run sh -c 'until curl -fs %2$s:8848/nacos/v1/ns/operator/metrics; do sleep 1; done; sleep 5; date +%%%%s000 >/run/fault-times; systemctl kill --kill-who=main -s KILL nacos-2.2.3'
                    Restart=no
                    END
                    """
                            .formatted(dropIn, Hosts.ip(host)));
        }
        run.expectUndo(
                "SERVER_ENDS",
                PlantedFault.MEMBER_ENDS.cause,
                () -> {
                    long ended = PlantedFault.MEMBER_ENDS.harmBegan(run.hosts, run.figures());
                    for (int host : Hosts.NUMBERS) {
                        run.hosts.on(host, "rm -r " + dropIn);
                    }
                    return ended;
                });
        run.assertRelease("2.0.4");
    }

    /** The baseline: the same cluster and applications, rolled straight to the target by hand. */
    @ParameterizedTest
    @CsvSource({"2.0.4,2.5.1,file", "2.1.2,2.5.1,off", "2.2.3,2.5.1,file", "2.5.1,3.0.3,file"})
    @Tag("control")
    void plainRoll(String version, String target, String logins) throws IOException {
        HostsRun.play(
                "plain-" + version,
                stock(version, FORM_SIZE, "logins=" + logins),
                run -> {
                    run.addGrpcApplications();
                    HostsUpgradeIT.applySchema(run);
                    for (int host : Hosts.NUMBERS) {
                        replaceByHand(run, host, target);
                        new Recorder().idle(Duration.ofSeconds(30));
                    }
                    run.audit();
                    run.assertRelease(target);
                });
    }

    /**
     * The control of the roll to 3.x. A server is behind for so short a time that the three starts
     * of a plain roll can miss it, so one server is restarted until a read shows it.
     */
    @Test
    @Tag("control")
    void controlAStartedNacos3ServesOldConfigs() throws IOException {
        HostsRun.play(
                "restarts-" + LAST,
                stock(TARGET, FORM_SIZE, "logins=file"),
                run -> {
                    HostsUpgradeIT.applySchema(run);
                    replaceByHand(run, 2, LAST);
                    for (int start = 2; start <= 20 && !servedAnOldConfig(run, 2); start++) {
                        run.note("start " + start + " of host 2");
                        run.hosts.on(2, "rm /opt/nacos-2/logs/start*; systemctl restart nacos2");
                        awaitStart(run, 2);
                    }
                    run.softly.assertThat(servedAnOldConfig(run, 2)).as("a stale read").isTrue();
                });
    }

    /** Waits for five more answers of the server, whose port opens after its log says "started". */
    private static boolean servedAnOldConfig(HostsRun run, int host) throws IOException {
        int before = configReads(run, host).size();
        await("config reads at host " + host)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> configReads(run, host).size() >= before + 5);
        return configReads(run, host).stream().anyMatch(read -> !read.ok());
    }

    private static List<Observation> configReads(HostsRun run, int host) throws IOException {
        String server = Hosts.SERVERS.get(host - 1);
        return run.figures()
                .where(one -> one.kind() == Kind.CONFIG_READ && one.server().equals(server));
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

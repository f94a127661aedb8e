package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.ReleasedBuild;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.upgrade.HostsRun.Setup;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code catamaran upgrade} from the release archive, on three systemd hosts with a stock Nacos
 * 1.x; see {@code docs/how-to/test-the-whole-upgrade.md}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class HostsUpgradeIT {

    private static final String METRICS = "management.endpoints.web.exposure.include=*";
    static final String FORM_SIZE = "server.tomcat.max-http-form-post-size=10MB";

    /** The name of {@link #FORM_SIZE} in the Spring Boot of Nacos 1.3, which 1.4.1 still reads. */
    static final String OLD_FORM_SIZE = "server.tomcat.max-http-post-size=10MB";

    private static final Duration SETTLE = Duration.ofSeconds(30);

    static Setup stock(String version, String formSize, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("setting=" + METRICS, "setting=" + formSize));
        if (version.matches("2\\.[3-9].*")) {
            // the applications have long metadata and a Chinese data id
            all.add("setting=nacos.core.param.check.enabled=false");
        }
        return new Setup(version, Duration.ofSeconds(2), all);
    }

    @Test
    @Upgrades(value = "staged, 1.4.2 to 2.5", on = UpgradePlatform.HOSTS)
    void stock142WithLoginsByOptionAndAnotherTimeZone() throws IOException {
        HostsRun.play(
                "1.4.2",
                stock("1.4.2", FORM_SIZE, "logins=option", "timezone=Asia/Shanghai"),
                HostsUpgradeIT::upgrade);
    }

    @Test
    @Upgrades(value = "staged, 1.4.8 to 2.5", on = UpgradePlatform.HOSTS)
    void stock148ByBareScriptWithoutLogins() throws IOException {
        HostsRun.play(
                "1.4.8",
                stock("1.4.8", FORM_SIZE, "logins=off", "start=script"),
                HostsUpgradeIT::upgrade);
    }

    @Test
    @Upgrades(value = "staged, 1.3.2 to 2.5", on = UpgradePlatform.HOSTS)
    void stock132WithLogins() throws IOException {
        HostsRun.play(
                "1.3.2", stock("1.3.2", OLD_FORM_SIZE, "logins=file"), HostsUpgradeIT::upgrade);
    }

    @Test
    @Upgrades(
            value = {"staged, 1.4.1 to 2.5", "rolling, 2.5.1 to 3.0.3"},
            on = UpgradePlatform.HOSTS)
    void from141To3WithOneCommand() throws IOException {
        HostsRun.play(
                "1-to-3",
                stock("1.4.1", OLD_FORM_SIZE, "logins=file", "hardened=yes"),
                run -> {
                    run.driver.keepLayout();
                    run.probe("before");
                    run.driver.init(
                            run.initOptions("2.5.1", "--then=" + HostsSupplies.archive("3.0.3")));
                    run.upgradeToTheEnd();
                    run.assertUndisturbed(run.figures());
                    run.assertAfterCleanupAndReboot("3.0.3", Hosts.NUMBERS);
                });
    }

    /** The pause leaves a member and a companion of the released build beside two Nacos 1.x. */
    @Test
    @Upgrades(value = "staged, 1.4.1 to 2.5", on = UpgradePlatform.HOSTS)
    void finishesAJobOfTheLastRelease() throws IOException, InterruptedException {
        Path released = HostsSupplies.releaseIn(ReleasedBuild.THIRD.checkout());
        HostsRun.play(
                "paused-job",
                stock("1.4.1", OLD_FORM_SIZE, "logins=file"),
                run -> {
                    run.probe("before");
                    run.driver.use(released);
                    init(run);
                    run.driver.expect(0, "upgrade", FILE, "--until", "catamaran-1");
                    long from = System.currentTimeMillis();
                    run.driver.use(HostsSupplies.release());
                    run.softly.assertThat(run.upgradeToTheEnd()).contains("resuming job");
                    assertEndsOnNacos2(run);
                    run.assertNothingLost();
                    run.noteFigures("this build", from);
                    run.assertUndisturbed(run.figures().since(from));
                });
    }

    private static void init(HostsRun run) throws IOException {
        run.driver.init(
                "--member=" + Hosts.SERVERS.get(0),
                "--ssh=operator",
                "--ssh-config=" + run.hosts.sshConfig(),
                "--nacos2=" + run.supplies.nacos2());
    }

    private static void upgrade(HostsRun run) throws IOException {
        List<String> homes = checksums(run);
        run.probe("before");
        init(run);
        run.driver.expect(0, "upgrade", "check", FILE);
        run.upgradeToTheEnd();

        SoftAssertions softly = run.softly;
        assertEndsOnNacos2(run);
        run.assertNothingLost();
        run.assertUndisturbed(run.figures());
        softly.assertThat(run.nacos1Processes()).as("1.x processes, one per host").hasSize(3);
        softly.assertThat(checksums(run)).as("conf and bin of Nacos 1.x").isEqualTo(homes);
    }

    /** Nacos itself rewrites cluster.conf with a dated comment, so only its members count. */
    private static List<String> checksums(HostsRun run) throws IOException {
        List<String> all = new ArrayList<>();
        for (int host : Hosts.NUMBERS) {
            String script =
                    """
                    cd /opt/nacos
                    find conf bin -maxdepth 1 -type f ! -name cluster.conf ! -name '*.log' \
                        -exec sha256sum {} + | sort
                    grep -v '^#' conf/cluster.conf | sort
                    """;
            run.hosts.on(host, script).lines().forEach(line -> all.add(host + ": " + line));
        }
        return all;
    }

    private static void assertEndsOnNacos2(HostsRun run) throws IOException {
        assertVersion(run, "2\\.");
    }

    private static void assertVersion(HostsRun run, String prefix) throws IOException {
        for (int host : Hosts.NUMBERS) {
            String state =
                    """
                    curl -sm 10 http://%1$s:8848/nacos/v1/console/server/state || true
                    curl -sm 10 -o /dev/null -w ' member:%%{http_code}' \
                        http://%1$s:8848/catamaran/v1/status || true
                    """;
            run.softly
                    .assertThat(run.hosts.on(host, state.formatted(Hosts.ip(host))))
                    .as("the server of host %d", host)
                    .containsPattern("\"version\":\"" + prefix)
                    .endsWith("member:404");
        }
    }

    @Test
    @Upgrades(value = "staged, 1.4.1 to 2.5", on = UpgradePlatform.HOSTS)
    void plantedFaultsAreNamedOrUndone() throws IOException {
        HostsRun.play(
                "faults",
                stock("1.4.1", OLD_FORM_SIZE, "logins=file", "hardened=yes"),
                run -> {
                    SameInstallation installation = new SameInstallation(run, Hosts.NUMBERS);
                    init(run);
                    checkNamesABlockedPort(run);
                    gateNamesLostContent(run);
                    isUndone(run, PlantedFault.WRONG_TOKEN_SECRET);
                    isUndone(run, PlantedFault.MEMBER_ENDS);
                    rebootInTheSoak(run, installation);
                    isUndone(run, PlantedFault.WRONG_DATABASE_PASSWORD);
                    finishDespiteADroppedConnection(run);
                    run.probe("after");
                    run.audit();
                    assertEndsOnNacos2(run);
                    run.assertNothingLost();
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                    installation.assertAfterCleanupAndReboot("2.5.1");
                });
    }

    /** The driver may stop at the outage. The next run must then go on without any repair. */
    private static void rebootInTheSoak(HostsRun run, SameInstallation installation)
            throws IOException {
        long from = System.currentTimeMillis();
        AtomicBoolean rebooted = new AtomicBoolean();
        Tool ended =
                run.driver.run(
                        Map.of(),
                        running -> {
                            if (running.text().contains("of the soak are left")
                                    && !rebooted.getAndSet(true)) {
                                run.assertFewMissed("up to the soak", run.figures().since(from));
                                installation.rebootMemberAndCompanion(1);
                            }
                        },
                        "upgrade",
                        FILE,
                        "--until",
                        "soak");
        run.softly.assertThat(rebooted).as("a reboot in the soak").isTrue();
        run.softly.assertThat(ended.text()).doesNotContain("undoing");
        run.audit();
    }

    /** Nacos 1.x does not use this port, so the cluster looks healthy. */
    private static void checkNamesABlockedPort(HostsRun run) throws IOException {
        run.note("fault: port 9849 of host 2 is blocked for host 1");
        run.hosts.nft(
                2,
                "add table ip fault; add chain ip fault input { type filter hook input priority 0;"
                        + " };"
                        + " add rule ip fault input ip saddr %s tcp dport 9849 drop"
                                .formatted(Hosts.ip(1)));
        run.hosts.nft(
                1,
                "add table ip fault; add chain ip fault input { type filter hook input priority 0; }; add rule ip fault input ip saddr %s tcp dport 8858 drop"
                        .formatted(Hosts.OPERATOR_IP));
        Tool check = run.driver.run(Map.of(), running -> {}, "upgrade", "check", FILE, "--json");
        run.hosts.nft(1, "delete table ip fault");
        run.hosts.nft(2, "delete table ip fault");
        run.softly.assertThat(check.awaitExit()).as("blocked port: exit code").isEqualTo(3);
        run.softly
                .assertThat(Files.readString(check.out()))
                .as("blocked port: findings")
                .contains(Hosts.ip(2) + ":9849", Hosts.ip(1) + ":8858");
    }

    private static void gateNamesLostContent(HostsRun run) throws IOException {
        String rows =
                """
                INSERT INTO tenant_info (kp, tenant_id, tenant_name, gmt_create, gmt_modified) VALUES (1, 'shop', 'Shop', 0, 0);
                INSERT INTO config_info (data_id, group_id, tenant_id, content, md5) VALUES ('quiet', 'G', 'shop', 'a', MD5('a'));
                INSERT INTO users VALUES ('auditor', 'none', TRUE);
                """;
        run.hosts.sql(
                rows
                        + "INSERT INTO config_info_beta (data_id, group_id, tenant_id, content,"
                        + " md5, beta_ips) VALUES ('quiet', 'G', 'shop', 'b', MD5('b'),"
                        + " '127.0.0.9')");
        run.driver.expect(0, "upgrade", FILE, "--until", "backup");
        run.note("fault: a config, a user and a namespace are lost");
        run.hosts.sql(
                "DELETE FROM tenant_info; DELETE FROM config_info WHERE tenant_id = 'shop'; DELETE"
                        + " FROM users WHERE username = 'auditor'");
        run.softly
                .assertThat(run.driver.expect(1, "upgrade", FILE, "--until", "schema").text())
                .contains(
                        "config shop/G/quiet is missing",
                        "user auditor is missing",
                        "namespace shop is missing")
                .doesNotContain("application.yaml");
        run.hosts.sql(rows);
    }

    /** The member's unit ends the operator's ssh sessions while the driver stops it. */
    private static void finishDespiteADroppedConnection(HostsRun run) throws IOException {
        run.hosts.on(
                2,
                """
                mkdir -p /run/systemd/system/nacos.service.d
                printf '[Service]\\nExecStopPost=-+pkill -KILL -u operator sshd\\n' >/run/systemd/system/nacos.service.d/drop.conf
                systemctl daemon-reload
                """);
        run.softly
                .assertThat(run.driver.expect(0, "upgrade", FILE, "--yes", "--json").text())
                .contains(
                        "the ssh connection failed; trying again", "1 beta, 1 namespace, 3 users");
    }

    private static void isUndone(HostsRun run, PlantedFault fault) throws IOException {
        run.note("fault: " + fault);
        fault.plant(run.hosts);
        run.expectUndo(
                fault.name(),
                fault.cause,
                () -> {
                    long harmBegan = fault.harmBegan(run.hosts, run.figures());
                    fault.remove(run.hosts);
                    return harmBegan;
                });
    }

    @Test
    @Upgrades(value = "rollback to 1.4", on = UpgradePlatform.HOSTS)
    void bothRollbacksLoseNoWrite() throws IOException {
        HostsRun.play(
                "rollbacks",
                stock("1.4.1", OLD_FORM_SIZE, "logins=file"),
                run -> {
                    init(run);
                    for (String step : List.of("catamaran-1", "soak")) {
                        run.driver.expect(0, "upgrade", FILE, "--until", step);
                        run.audit();
                        run.driver.expect(0, "upgrade", "rollback", FILE);
                        run.probe("after the rollback from " + step);
                        run.audit();
                        assertVersion(run, "1\\.");
                        // the later rollback stops every server
                        if (step.equals("catamaran-1")) {
                            run.assertFewMissed("the first rollback", run.figures());
                        }
                    }
                    run.assertNothingLost();
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                });
    }

    /** The control of the rollbacks: it measures what Nacos 1.x loses without Catamaran. */
    @Test
    @Tag("control")
    void controlRestartsNacos1Alone() throws IOException {
        List<String> options = stock("1.4.1", OLD_FORM_SIZE, "logins=file").options();
        HostsRun.play(
                "control",
                new Setup("1.4.1", Duration.ofMillis(400), options),
                run -> {
                    run.probe("before");
                    for (int host : Hosts.NUMBERS) {
                        run.note("restarting host " + host);
                        run.hosts.on(host, "systemctl stop nacos; rm /opt/nacos/logs/start.out");
                        run.hosts.on(host, "systemctl start nacos");
                        awaitStartAndSettle(run, host, "/opt/nacos");
                    }
                    run.audit();
                    assertVersion(run, "1\\.");
                    run.softly.assertThat(run.nacos1Processes()).as("1.x processes").hasSize(6);
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                });
    }

    /** The baseline of the upgrade. Logins are off, so Nacos 2.x needs no further setting. */
    @Test
    @Tag("control")
    void baselineReplacesNacos1Directly() throws IOException {
        HostsRun.play(
                "baseline",
                stock("1.4.2", FORM_SIZE, "logins=off"),
                run -> {
                    run.probe("before");
                    applySchema(run);
                    for (int host : Hosts.NUMBERS) {
                        replaceDirectly(run, host);
                    }
                    run.probe("after");
                    run.audit();
                    assertEndsOnNacos2(run);
                });
    }

    static void applySchema(HostsRun run) throws IOException {
        String url =
                "jdbc:mysql://%s:3306/nacos?allowPublicKeyRetrieval=true"
                        .formatted(Hosts.OPERATOR_IP);
        Map<String, String> login =
                Map.of(
                        "CATAMARAN_DB_USER",
                        "nacos",
                        "CATAMARAN_DB_PASSWORD",
                        run.hosts.databasePassword());
        run.driver
                .run(login, running -> {}, "schema", "apply", "--url", url, "--to", "2.5")
                .endsWith(0);
    }

    private static void replaceDirectly(HostsRun run, int host) throws IOException {
        run.hosts.on(
                host,
                """
                mkdir /opt/nacos-2
                cd /opt/nacos-2
                tar -xz --strip-components=1
                cp ../nacos/conf/cluster.conf conf
                echo >>conf/application.properties
                sed -n '/^spring.datasource.platform/,$p' ../nacos/conf/application.properties \
                    >>conf/application.properties
                """,
                run.supplies.nacos2());
        run.note("replacing host " + host);
        run.hosts.on(
                host,
                """
                systemctl stop nacos
                cp -a /opt/nacos/data /opt/nacos-2
                chown -R nacos:nacos /opt/nacos-2
                systemd-run --unit=nacos2 --service-type=forking --uid=nacos \
                    --working-directory=/opt/nacos-2 --setenv=JAVA_HOME=%s \
                    /opt/nacos-2/bin/startup.sh
                """
                        .formatted(Hosts.JAVA_8));
        awaitStartAndSettle(run, host, "/opt/nacos-2");
    }

    private static void awaitStartAndSettle(HostsRun run, int host, String home) {
        await("Nacos to start on host " + host)
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                run.hosts.on(
                                        host,
                                        "grep 'started successfully' " + home + "/logs/start.out"));
        run.note("host " + host + " has started");
        new Recorder().idle(SETTLE);
    }
}

package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures what the scenarios' workload suffers when Nacos is restarted or replaced by hand. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
@Tag("control")
class ControlIT {
    private static final Duration SETTLE = Duration.ofSeconds(30);

    private static HostsSetup hosts(String id, String way, String from, String to, String option)
            throws IOException {
        return new HostsSetup(
                new Scenario(
                        id,
                        "hosts-separate",
                        way,
                        "forward",
                        from,
                        to,
                        "",
                        List.of(option.split(" ", -1))));
    }

    /** The control of the rollbacks: it measures what Nacos 1.x loses without Catamaran. */
    @Test
    void controlRestartsNacos1Alone() throws IOException {
        HostsSetup run = hosts("control", "staged", "1.4.1", "1.4.1", "heavy");
        run.measure(
                () -> {
                    run.probe("before");
                    for (int host : Hosts.NUMBERS) {
                        run.note("restarting host " + host);
                        run.hosts.on(host, "systemctl stop nacos; rm /opt/nacos/logs/start.out");
                        run.hosts.on(host, "systemctl start nacos");
                        awaitStartAndSettle(run, host, "/opt/nacos");
                    }
                    run.audit();
                    run.assertRelease("1.4.1");
                    run.softly.assertThat(run.nacos1Processes()).as("1.x processes").hasSize(6);
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                });
    }

    /** The baseline of the upgrade. Logins are off, so Nacos 2.x needs no further setting. */
    @Test
    void baselineReplacesNacos1Directly() throws IOException {
        HostsSetup run = hosts("baseline", "staged", "1.4.2", "2.5.1", "logins=off");
        run.measure(
                () -> {
                    run.probe("before");
                    applySchema(run);
                    for (int host : Hosts.NUMBERS) {
                        replaceDirectly(run, host);
                    }
                    run.probe("after");
                    run.audit();
                    run.assertRelease(run.row.to());
                });
    }

    /** The baseline: the same cluster and applications, rolled straight to the target by hand. */
    @ParameterizedTest
    @CsvSource({
        "2.0.3,2.5.1,aged",
        "2.1.2,2.5.1,logins=off",
        "2.2.3,2.5.1,aged",
        "2.5.1,3.0.3,logins=file"
    })
    void plainRoll(String version, String target, String option) throws IOException {
        rollByHand(hosts("plain-" + version, "rolling", version, target, option + " aftermath"));
    }

    /** The controls of the rows {@code hosts-nginx-2.1.2} and {@code hosts-nginx-2.2-to-3}. */
    @ParameterizedTest
    @CsvSource({"2.1.2,2.5.2,apart", "2.2.3,3.1.1,host"})
    void nginxWithAPlainRoll(String version, String target, String nginx) throws IOException {
        rollByHand(
                hosts(
                        "plain-nginx-" + version,
                        "rolling",
                        version,
                        target,
                        "stock nginx=" + nginx));
    }

    /** The control of the row {@code hosts-stock}. */
    @Test
    void aPlainRollFromNacos1() throws IOException {
        rollByHand(hosts("plain-stock", "staged", "1.4.3", "2.5.2", "stock http-only"));
    }

    private static void rollByHand(HostsSetup run) throws IOException {
        String target = run.row.to();
        run.measure(
                () -> {
                    run.addGrpcApplications();
                    if (run.row.isRolling()) {
                        run.addEdits();
                    }
                    applySchema(run);
                    long from = System.currentTimeMillis();
                    for (int host : Hosts.NUMBERS) {
                        replaceByHand(run, host, target);
                        new Recorder().idle(Duration.ofSeconds(30));
                    }
                    run.noteRestarts(from);
                    run.result.measured(from, System.currentTimeMillis());
                    // the target may refuse the old token, and the audit would find nothing
                    run.request(Workload.LOG_IN);
                    run.audit();
                    run.noteFigures("the roll", from);
                    if (run.row.has("aftermath")) {
                        run.awaitAftermath();
                        run.audit();
                        run.noteFigures("with five more minutes", from);
                    }
                    run.assertRelease(target);
                });
    }

    private static void applySchema(HostsSetup run) throws IOException {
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

    private static void replaceDirectly(HostsSetup run, int host) throws IOException {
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
                Supplies.archive(run.row.to()));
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

    private static void awaitStartAndSettle(HostsSetup run, int host, String home) {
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

    private static void replaceByHand(HostsSetup run, int host, String target) throws IOException {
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
                # 1.x needs no server identity, but the target does not start without one
                sed -Ei 's/^(nacos.core.auth.server.identity.[a-z]+=)\\s*$/\\1control/' conf/application.properties
                """,
                Supplies.archive(target));
        run.note("replacing host " + host);
        run.hosts.on(
                host,
                """
                systemctl stop nacos
                cp -a /opt/nacos/data /opt/nacos-2
                chown -R nacos:nacos /opt/nacos-2
                systemd-run --unit=nacos2 --service-type=forking --uid=nacos --working-directory=/opt/nacos-2 \\
                    --setenv=JAVA_HOME=%s /bin/bash /opt/nacos-2/bin/startup.sh
                """
                        .formatted(
                                target.startsWith("3.")
                                        ? "/usr/lib/jvm/java-17-openjdk-amd64"
                                        : Hosts.JAVA_8));
        awaitStart(run, host);
    }

    private static void awaitStart(HostsSetup run, int host) {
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

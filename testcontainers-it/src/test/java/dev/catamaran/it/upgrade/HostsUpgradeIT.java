package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.upgrade.HostsRun.Setup;
import dev.catamaran.it.upgrade.Observation.Kind;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * {@code catamaran upgrade} from the release archive, on three systemd hosts with a stock Nacos
 * 1.x; see {@code docs/how-to/test-the-whole-upgrade.md}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class HostsUpgradeIT {

    private static final String METRICS = "management.endpoints.web.exposure.include=*";
    private static final String FORM_SIZE = "server.tomcat.max-http-form-post-size=10MB";

    /** The name of {@link #FORM_SIZE} in the Spring Boot of Nacos 1.3, which 1.4.1 still reads. */
    private static final String OLD_FORM_SIZE = "server.tomcat.max-http-post-size=10MB";

    private static final Duration SETTLE = Duration.ofSeconds(30);
    private static final Duration UNDO_LIMIT = Duration.ofSeconds(30);

    private static Setup stock(String version, String formSize, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("setting=" + METRICS, "setting=" + formSize));
        return new Setup(version, Duration.ofSeconds(2), all);
    }

    @Test
    void stock141WithLoginsAndNoIdentity() throws IOException {
        HostsRun.play(
                "1.4.1", stock("1.4.1", OLD_FORM_SIZE, "logins=file"), HostsUpgradeIT::upgrade);
    }

    @Test
    void stock142WithLoginsByOptionAndAnotherTimeZone() throws IOException {
        HostsRun.play(
                "1.4.2",
                stock("1.4.2", FORM_SIZE, "logins=option", "timezone=Asia/Shanghai"),
                HostsUpgradeIT::upgrade);
    }

    @Test
    void stock148ByBareScriptWithoutLogins() throws IOException {
        HostsRun.play(
                "1.4.8",
                stock("1.4.8", FORM_SIZE, "logins=off", "start=script"),
                HostsUpgradeIT::upgrade);
    }

    @Test
    void stock132WithLogins() throws IOException {
        HostsRun.play(
                "1.3.2", stock("1.3.2", OLD_FORM_SIZE, "logins=file"), HostsUpgradeIT::upgrade);
    }

    private static void upgrade(HostsRun run) throws IOException {
        List<String> homes = checksums(run);
        run.probe("before");
        run.driver.init(run.supplies.nacos2());
        run.driver.expect(0, "upgrade", "check", FILE);
        AtomicBoolean probed = new AtomicBoolean();
        Tool driver =
                run.driver.expect(
                        0,
                        running -> {
                            if (!probed.get() && allInJraft(run.figures())) {
                                probed.set(true);
                                run.probe("during");
                            }
                        },
                        "upgrade",
                        FILE,
                        "--yes",
                        "--json");
        run.probe("after");
        run.audit();

        HostsFigures figures = run.figures();
        SoftAssertions softly = run.softly;
        assertEndsOnNacos2(run);
        assertNothingLost(run);
        softly.assertThat(probed).as("probed during the upgrade").isTrue();
        softly.assertThat(figures.failed(Kind.PROBE)).as("failed probes").isEmpty();
        softly.assertThat(figures.incompleteAtMembers().size())
                .as("polls of members that lacked a live instance")
                .isZero();
        softly.assertThat(figures.instanceSecondsMissingPer100())
                .as("the consumer's instance-seconds missing per 100 steady instances")
                .isLessThanOrEqualTo(5);
        softly.assertThat(figures.failed(Kind.CONFIG_PUBLISH).size())
                .as("failed config publishes")
                .isZero();
        softly.assertThat(figures.longestWriteOutageSeconds())
                .as("seconds of failing persistent writes in a row")
                .isLessThanOrEqualTo(15);
        softly.assertThat(driver.text().contains("undoing")).as("a step was undone").isFalse();
        softly.assertThat(run.nacos1Processes()).as("1.x processes, one per host").hasSize(3);
        softly.assertThat(checksums(run)).as("conf and bin of Nacos 1.x").isEqualTo(homes);
    }

    private static boolean allInJraft(HostsFigures figures) {
        return figures.where(one -> one.subject().equals(Phase.JRAFT.name())).stream()
                .map(Observation::server)
                .toList()
                .containsAll(Hosts.SERVERS);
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

    private static void assertNothingLost(HostsRun run) throws IOException {
        HostsFigures figures = run.figures();
        run.softly
                .assertThat(figures.where(one -> one.kind() == Kind.PERSISTENT_WRITE && one.ok()))
                .as("acknowledged persistent writes")
                .isNotEmpty();
        run.softly.assertThat(figures.lostWrites().size()).as("lost persistent writes").isZero();
        run.softly.assertThat(figures.failed(Kind.CONFIG_DELIVERY)).as("stale listener").isEmpty();
    }

    @Test
    void plantedFaultsAreNamedOrUndone() throws IOException {
        HostsRun.play(
                "faults",
                stock("1.4.1", OLD_FORM_SIZE, "logins=file"),
                run -> {
                    run.driver.init(run.supplies.nacos2());
                    checkNamesABlockedPort(run);
                    run.driver.expect(0, "upgrade", "check", FILE);
                    for (PlantedFault fault : PlantedFault.values()) {
                        isUndone(run, fault);
                    }
                    run.driver.expect(0, "upgrade", FILE, "--yes", "--json");
                    run.probe("after");
                    run.audit();
                    assertEndsOnNacos2(run);
                    assertNothingLost(run);
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                });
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
        Tool check = run.driver.run(Map.of(), running -> {}, "upgrade", "check", FILE, "--json");
        run.hosts.nft(2, "delete table ip fault");
        run.softly.assertThat(check.awaitExit()).as("blocked port: exit code").isEqualTo(3);
        run.softly
                .assertThat(Files.readString(check.out()))
                .as("blocked port: findings")
                .contains(Hosts.ip(2) + ":9849");
    }

    private static void isUndone(HostsRun run, PlantedFault fault) throws IOException {
        run.note("fault: " + fault);
        fault.plant(run.hosts);
        AtomicLong undoBegan = new AtomicLong(Recording.NEVER);
        Tool driver =
                run.driver.expect(
                        1,
                        running -> {
                            if (Files.readString(running.err()).contains("undoing")) {
                                undoBegan.compareAndSet(
                                        Recording.NEVER, System.currentTimeMillis());
                            }
                        },
                        "upgrade",
                        FILE,
                        "--yes",
                        "--json");
        long harmBegan = fault.harmBegan(run.hosts, run.figures());
        fault.remove(run.hosts);

        SoftAssertions softly = run.softly;
        softly.assertThat(harmBegan).as("%s took effect", fault).isLessThan(Recording.NEVER);
        softly.assertThat(undoBegan.get()).as("%s: an undo", fault).isLessThan(Recording.NEVER);
        if (Math.max(harmBegan, undoBegan.get()) < Recording.NEVER) {
            Duration delay = Duration.ofMillis(undoBegan.get() - harmBegan);
            run.note(
                    "harm at %s, undo %d ms later"
                            .formatted(Observation.time(harmBegan), delay.toMillis()));
            softly.assertThat(delay).as("%s: harm to undo", fault).isLessThanOrEqualTo(UNDO_LIMIT);
        }
        JsonNode answer = driver.json();
        softly.assertThat(answer.path("outcome").asString("")).as("%s", fault).isEqualTo("UNDONE");
        softly.assertThat(answer.path("message").asString(""))
                .as("%s: the message", fault)
                .containsPattern(fault.cause);
        String report =
                Files.readString(run.driver.folder().resolve(answer.path("report").asString()));
        Files.writeString(run.driver.folder().resolve("report-" + fault + ".html"), report);
        softly.assertThat(report.contains("class=\"verdict good\""))
                .as("%s: the report is green", fault)
                .isFalse();
        softly.assertThat(fault.cause.matcher(report).find())
                .as("%s: the report matches %s", fault, fault.cause)
                .isTrue();
        run.audit();
    }

    @Test
    void bothRollbacksLoseNoWrite() throws IOException {
        HostsRun.play(
                "rollbacks",
                stock("1.4.1", OLD_FORM_SIZE, "logins=file"),
                run -> {
                    run.driver.init(run.supplies.nacos2());
                    for (String step : List.of("catamaran-1", "soak")) {
                        run.driver.expect(0, "upgrade", FILE, "--until", step);
                        run.audit();
                        run.driver.expect(0, "upgrade", "rollback", FILE);
                        run.probe("after the rollback from " + step);
                        run.audit();
                        assertVersion(run, "1\\.");
                    }
                    assertNothingLost(run);
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                });
    }

    /** The control of the rollbacks: it measures what Nacos 1.x loses without Catamaran. */
    @Test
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
    void baselineReplacesNacos1Directly() throws IOException {
        HostsRun.play(
                "baseline",
                stock("1.4.1", FORM_SIZE, "logins=off"),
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

    private static void applySchema(HostsRun run) throws IOException {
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

package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Nacos on the systemd {@link Hosts}, in either layout. */
final class HostsSetup extends ClusterRun {
    private static final int FAILED_CALLS = 17;

    /** Nacos deletes the edits of a closed connection's instances a minute or more later. */
    private static final Duration AFTERMATH = Duration.ofMinutes(5);

    /** The check trusts only an access log that shows several days, as that of a cluster in use. */
    private static final String AGE_ACCESS_LOG =
            """
            log=$(ls -l /proc/[0-9]*/fd 2>/dev/null | grep -o '/[^ ]*/access_log[^/]*$' | head -n 1)
            old=${log%/*}/access_log.$(date -d '4 days ago' +%F).log
            time=$(LC_ALL=C date -d '4 days ago' '+%d/%b/%Y:%T %z')
            echo "127.0.0.1 - - [$time] \\"GET /nacos/ HTTP/1.1\\" 200 1 1 Mozilla/5.0 -" >"$old"
            chown --reference="$log" "$old"
            touch -d '4 days ago' "$old"
            """;

    final Hosts hosts;
    private final HostsProcesses oldServers;
    private final List<Integer> numbers;
    private final boolean inPlace;
    private final HostsAccess access;
    private final List<String> options = new ArrayList<>();
    private String home = "nacos";
    private SameInstallation installation;

    HostsSetup(Scenario row) throws IOException {
        super(row);
        Supplies.requireRootAnd(
                "debootstrap", "systemd-nspawn", "nsenter", "ip", "nft", "ssh", "curl");
        for (String release : row.releases()) {
            Supplies.archive(release);
        }
        if (row.hasNginx()) {
            Supplies.requireRootAnd("nginx");
        }
        hosts = new Hosts(folder.resolve("hosts"));
        access = new HostsAccess(this);
        oldServers = new HostsProcesses(hosts);
        numbers =
                Hosts.NUMBERS.subList(
                        0,
                        row.isSingle() ? 1 : row.value("servers").map(Integer::parseInt).orElse(3));
        inPlace = row.setup().equals("hosts-in-place");
        options.addAll(
                List.of(
                        "nacos=" + Supplies.archive(row.from()),
                        "java8=" + Supplies.java8(),
                        "java17=" + System.getProperty("java.home"),
                        "mysql=" + Supplies.mysql(),
                        "logins=file",
                        row.isSingle() ? "mode=standalone" : "mode=cluster"));
        if (row.has(Postgres.OPTION)) {
            plugins(row.from()).forEach(jar -> options.add("plugin=" + jar));
        }
        row.settings().forEach(setting -> options.add("setting=" + setting));
        for (String option : row.options()) {
            switch (option.split("=", -1)[0]) {
                case "aged", "hardened" -> options.add(option + "=yes");
                case "servers",
                        "logins",
                        "start",
                        "storage",
                        "timezone",
                        "filter",
                        "nginx",
                        "access" ->
                        options.add(option);
                case "earlier" ->
                        options.add(
                                "earlier=" + Supplies.archive(row.value("earlier").orElseThrow()));
                case "old-bash" -> options.add("bash=" + Supplies.path("catamaran.it.bash", ""));
                default -> {}
            }
        }
    }

    @Override
    void start() throws IOException {
        hosts.up(options);
        access.prepare();
        note(
                "the hosts have "
                        + hosts.on(
                                        1,
                                        "/bin/bash --version | head -n 1; iptables --version;"
                                                + " command -v nft || echo no nft")
                                .lines()
                                .toList());
        if (!inPlace) {
            background.repeat(Duration.ofSeconds(1), oldServers::sample);
        }
        if (row.has("hardened")) {
            installation = new SameInstallation(this, numbers);
        }
    }

    @Override
    void stop() throws IOException {
        hosts.close();
    }

    @Override
    List<String> servers() {
        return Hosts.SERVERS.subList(0, numbers.size());
    }

    @Override
    List<String> endpoints() {
        return row.value("nginx")
                .map(
                        where ->
                                List.of(
                                        (where.equals("host") ? Hosts.ip(1) : "10.42.0.3")
                                                + ":18848"))
                .orElse(servers());
    }

    @Override
    String applicationsIp() {
        return Hosts.APPLICATIONS_IP;
    }

    @Override
    Stream<ProcessHandle> processes() throws IOException {
        List<ProcessHandle> all = new ArrayList<>();
        for (int host : numbers) {
            hosts.processes(host).forEach(all::add);
        }
        return all.stream();
    }

    @Override
    void init(String target) throws IOException {
        initWith(access.initOptions(target));
        if (inPlace) {
            assertThat(driver.folder().resolve(FILE)).content().contains("\nlayout: in-place");
        } else {
            driver.set("layout", row.has("old-file") ? "" : "separate");
        }
    }

    @Override
    void beforeUpgrade() throws IOException {
        if (row.has(Postgres.OPTION)) {
            new Postgres(this).refuseAndExtendSchema();
        }
        for (int host : row.isGrpcOnly() ? numbers : List.<Integer>of()) {
            hosts.on(host, AGE_ACCESS_LOG);
        }
        if (row.has("same-database")) {
            new TrialDatabase(this).assertUnchanged();
        }
    }

    @Override
    void changeSetting() throws IOException {
        for (int host : numbers) {
            hosts.on(
                    host,
                    "sed -i '$a %s' /opt/%s/conf/application.properties"
                            .formatted(CHANGED_SETTING, home));
        }
    }

    @Override
    void restart() throws IOException {
        long from = System.currentTimeMillis();
        super.restart();
        assertOneRestartEach(from);
    }

    @Override
    void stopAndStart() throws IOException {
        for (int host : numbers) {
            hosts.on(
                    host,
                    "systemctl restart --no-block " + (inPlace ? "nacos" : "nacos-" + row.to()));
        }
    }

    @Override
    void undo() throws IOException {
        if (!inPlace || row.isSingle() || row.isOffline()) {
            super.undo();
        } else {
            if (row.isStaged()) {
                HostsFaults.isUndone(this, PlantedFault.WRONG_TOKEN_SECRET);
            } else {
                HostsFaults.undoABadNode(this);
            }
            assertRelease(row.from());
        }
        assertEnabledUnit();
    }

    @Override
    void killDriver() throws IOException {
        super.killDriver();
        if (row.isRolling()) {
            HostsFaults.assertPushesAndPortsReturn(this);
        }
    }

    @Override
    String upgrade(String release) throws IOException {
        if (row.has("faults")) {
            return HostsFaults.upgradeThroughFaults(this, installation);
        }
        long from = System.currentTimeMillis();
        boolean keepsOldHome = !inPlace && row.isStaged() && row.direction().equals("forward");
        List<String> oldHomes = keepsOldHome ? checksums() : List.of();
        String output = super.upgrade(release);
        access.judge(output);
        if (keepsOldHome) {
            softly.assertThat(nacos1Processes()).as("1.x processes, one per host").hasSize(3);
            softly.assertThat(checksums()).as("conf and bin of Nacos 1.x").isEqualTo(oldHomes);
        }
        if (row.isRolling()) {
            home = inPlace ? home : "nacos-" + release;
            judgeRoll(from, output);
        }
        return output;
    }

    private void judgeRoll(long from, String output) throws IOException {
        if (!row.has("start=script") && row.releases().size() == 2) {
            assertOneRestartEach(from);
        }
        if (row.has("aftermath")) {
            awaitAftermath();
            judge("with five more minutes", Judge.Period.ROLL, from);
            softly.assertThat(figures().since(from).failedCalls())
                    .as("failed SDK calls")
                    .hasSizeLessThanOrEqualTo(FAILED_CALLS);
            if (!row.has("kill")) {
                softly.assertThat(output)
                        .as("the clients")
                        .contains(
                                "Nacos-Java-Client 2.5.2 over gRPC",
                                "Nacos-Java-Client 1.4.7 over HTTP");
            }
        }
    }

    void awaitAftermath() {
        new Recorder().idle(AFTERMATH);
    }

    @Override
    void afterUpgrade() throws IOException {
        if (row.has(Postgres.OPTION)) {
            new Postgres(this).assertBackupAndPlugins();
        }
        if (row.has("restart")) {
            restart();
        }
        if (row.has(Securing.OPTION)) {
            Securing securing = new Securing(this);
            securing.play("] await-tokens:", "every server has the new secrets");
            endWrites();
            audit();
            stopApplications();
            note("rebooting");
            hosts.reboot();
            securing.assertOldCredentialsAreRefused();
        }
        if (row.value("earlier").isPresent()) {
            driver.expect(
                    0,
                    "export",
                    "--from-live",
                    "http://" + servers().get(0),
                    "--out",
                    "after.jsonl");
            softly.assertThat(driver.folder().resolve("after.jsonl"))
                    .content()
                    .as("the records of Nacos 1.4")
                    .contains("127.22.0.1", "127.22.0.5", "\"team\":\"b\"");
        }
        // a small single server stays rolled back
        if (row.last().startsWith("3.")
                && !(row.has("small") && row.direction().equals("rollback"))) {
            awaitConsoles();
            if (row.has("hardened")) {
                rebootNacos3();
            }
        } else if (row.has("hardened")) {
            installation.assertAfterCleanupAndReboot(row.last());
        }
    }

    /** The console of Nacos 3.x starts after its server. */
    private void awaitConsoles() {
        numbers.forEach(
                host -> awaitRoute(Hosts.ip(host) + ":8080", "/v3/console/health/readiness"));
    }

    /** A Nacos 3.x must come back with its content, and without the driver's files. */
    private void rebootNacos3() throws IOException {
        installation.assertDependentsKeptRunning();
        endWrites();
        cleanUp();
        audit();
        long from = System.currentTimeMillis();
        note("rebooting");
        hosts.reboot();
        awaitConsoles();
        assertRelease(row.last());
        // the audit waits out the warm-up, in which a server refuses lists
        audit();
        judge("the reboot", Judge.Period.REBOOT, from);
        assertEnabledUnit();
    }

    private void assertOneRestartEach(long from) throws IOException {
        noteRestarts(from);
        softly.assertThat(new NacosUnits(hosts).startsSince(from))
                .as("restarts")
                .isEqualTo(numbers.size());
        assertEnabledUnit();
    }

    private void assertEnabledUnit() throws IOException {
        for (int host : numbers) {
            softly.assertThat(new NacosUnits(hosts).enabled(host))
                    .as("enabled units of host %d", host)
                    .containsExactly(home + ".service");
        }
    }

    List<String> nacos1Processes() {
        return oldServers.nacos1();
    }

    void noteRestarts(long from) throws IOException {
        NacosUnits units = new NacosUnits(hosts);
        double minutes = (System.currentTimeMillis() - units.firstStopSince(from)) / 60_000.0;
        String figures =
                String.format(
                        Locale.ROOT,
                        "restarts: %d; minutes from the first stop: %.1f",
                        units.startsSince(from),
                        minutes);
        note(figures);
        Witness.figure("cluster " + folder.getFileName(), "restarts", figures);
    }

    /** Nacos itself rewrites cluster.conf with a dated comment, so only its members count. */
    private List<String> checksums() throws IOException {
        List<String> all = new ArrayList<>();
        for (int host : Hosts.NUMBERS) {
            String script =
                    """
                    cd /opt/nacos
                    find conf bin -maxdepth 1 -type f ! -name cluster.conf ! -name '*.log' \
                        -exec sha256sum {} + | sort
                    grep -v '^#' conf/cluster.conf | sort
                    """;
            hosts.on(host, script).lines().forEach(line -> all.add(host + ": " + line));
        }
        return all;
    }

    @Override
    ProcessBuilder asOperator(List<String> command) {
        return hosts.asOperator(command);
    }

    @Override
    ProcessBuilder asDriver(Path release, List<String> arguments) {
        return access.driver(release, arguments);
    }

    @Override
    Path release() throws IOException {
        return access.release();
    }

    @Override
    ProcessBuilder asApplication(List<String> command) {
        return hosts.asApplication(command);
    }

    @Override
    Path logs() {
        return hosts.logs();
    }

    /** The journals are included because sudo logs the arguments of even the briefest command. */
    @Override
    List<Path> filesWithoutSecrets() throws IOException {
        List<Path> files = new ArrayList<>(filesIn(driver.folder()));
        filesIn(hosts.logs()).stream()
                .filter(
                        file ->
                                file.toString()
                                        .matches(".*(-journal\\.log|/nacos[^/]*-upgrade/logs/.*)"))
                .forEach(files::add);
        return files;
    }

    @Override
    Map<String, String> secrets() throws IOException {
        Map<String, String> secrets = new HashMap<>(super.secrets());
        secrets.put("the database password", hosts.databasePassword());
        secrets.putAll(access.passwords());
        return secrets;
    }
}

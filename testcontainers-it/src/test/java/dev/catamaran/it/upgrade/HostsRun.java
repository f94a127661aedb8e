package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.opentest4j.TestAbortedException;

/** One test on {@link Hosts}. */
final class HostsRun extends ClusterRun {

    interface Scenario {
        void play(HostsRun run) throws IOException;
    }

    /**
     * How a cluster is set up.
     *
     * @param options of {@code hosts.sh up}
     */
    record Setup(String version, Duration writePause, List<String> options) {

        List<String> servers() {
            return options.contains("mode=standalone")
                    ? Hosts.SERVERS.subList(0, 1)
                    : Hosts.SERVERS;
        }

        boolean logins() {
            return !options.contains("logins=off");
        }
    }

    final HostsSupplies supplies;
    final Hosts hosts;

    private HostsProcesses processes;

    private HostsRun(Path folder, Setup setup, HostsSupplies supplies, Hosts hosts)
            throws IOException {
        super(folder, setup.logins());
        this.supplies = supplies;
        this.hosts = hosts;
    }

    /** Plays a scenario, and prints and saves its summary however it ends. */
    static void play(String name, Setup setup, Scenario scenario) throws IOException {
        HostsSupplies supplies = HostsSupplies.require(setup.version());
        Path folder = Path.of("target", "hosts", name).toAbsolutePath();
        Hosts hosts = new Hosts(folder.resolve("hosts"));
        // A killed run leaves its hosts up.
        hosts.close();
        HostsRun run = new HostsRun(folder, setup, supplies, hosts);
        try (hosts;
                Background background = new Background()) {
            run.startHosts(setup);
            run.processes = new HostsProcesses(hosts, run.watchForSecrets());
            background.repeat(Duration.ofSeconds(1), run.processes::sample);
            try {
                run.startApplications(
                        setup.servers(),
                        setup.servers(),
                        Hosts.APPLICATIONS_IP,
                        setup.writePause());
                scenario.play(run);
            } finally {
                run.stopApplications();
                run.note("Nacos 1.x processes: " + run.nacos1Processes());
            }
            background.assertNoFailure();
        } catch (TestAbortedException notSupplied) {
            // a scenario that lacks a distribution is listed as not run, unless it had failed
            run.softly.assertAll();
            throw notSupplied;
        } catch (IOException | RuntimeException | AssertionError e) {
            run.softly.fail("the scenario ended early: " + e, e);
        }
        run.conclude();
    }

    private void startHosts(Setup setup) throws IOException {
        List<String> options = new ArrayList<>(setup.options());
        options.add("nacos=" + supplies.nacos1());
        options.add("java8=" + supplies.java8());
        options.add("java17=" + System.getProperty("java.home"));
        options.add("mysql=" + supplies.mysql());
        note("starting Nacos " + setup.version() + " with " + setup.options());
        hosts.up(options);
    }

    /** The options of {@code upgrade init} for this target. */
    String[] initOptions(String target, String... more) throws IOException {
        List<String> options =
                new ArrayList<>(
                        List.of(
                                "--member=" + Hosts.SERVERS.get(0),
                                "--ssh=operator",
                                "--ssh-config=" + hosts.sshConfig(),
                                "--to=" + HostsSupplies.archive(target)));
        options.addAll(List.of(more));
        return options.toArray(String[]::new);
    }

    /** The console of Nacos 3.x starts after its server. */
    void assertConsole(int host) {
        await("the console of host " + host)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                hosts.on(
                                        host,
                                        "curl -fsm 5 "
                                                + Hosts.ip(host)
                                                + ":8080/v3/console/health/readiness"));
    }

    /** A Nacos 3.x must come back with its content, and without the driver's files. */
    void assertAfterCleanupAndReboot(String release, List<Integer> numbers) throws IOException {
        driver.expect(
                0, "upgrade", "cleanup", HostsDriver.FILE, "--backups", "--old-release", "--yes");
        hosts.reboot();
        numbers.forEach(this::assertConsole);
        assertRelease(release);
        audit();
        probe("after the reboot");
        assertNothingLostOrWrong();
    }

    List<String> nacos1Processes() {
        return processes.nacos1();
    }

    @Override
    ProcessBuilder asOperator(List<String> command) {
        return hosts.asOperator(command);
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
        return Map.of(
                "the database password",
                hosts.databasePassword(),
                "the token secret",
                TOKEN_SECRET,
                "the admin's password",
                Logins.PASSWORD);
    }
}

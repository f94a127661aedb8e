package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Kills the driver while it delays writes, loses a weight while no driver runs, and finishes the
 * roll with {@code --restore-edits}.
 */
record InterruptedRoll(HostsSetup run) {

    static final String OPTION = "interrupted";

    private static final Duration WRITES_RETURN = Duration.ofSeconds(10);
    private static final Duration SETTINGS_RETURN = Duration.ofSeconds(60);

    void play() throws IOException {
        Recorder clock = new Recorder();
        long from = clock.now();
        List<String> files = settingsFiles();
        run.driver.killWhen(
                output -> output.contains("delaying HTTP naming writes"), "upgrade", FILE, "--yes");
        long killed = clock.now();
        assertWritesReturn(clock, killed);
        run.softly.assertThat(leases()).as("timers of fail-access-cnt=0").isNotEmpty();
        while (!leases().isEmpty() && clock.now() < killed + SETTINGS_RETURN.toMillis()) {
            clock.idle(Duration.ofSeconds(1));
        }
        run.note(
                "fail-access-cnt was restored %d ms after the kill"
                        .formatted(clock.now() - killed));
        run.softly.assertThat(leases()).as("timers a minute after the kill").isEmpty();
        run.softly.assertThat(settingsFiles()).as("application.properties").isEqualTo(files);

        run.request(Workload.RESET_WEIGHT);
        run.softly
                .assertThat(run.driver.expect(1, "upgrade", FILE, "--yes").text())
                .contains("returned to their defaults", "--restore-edits")
                .doesNotContain("undoing");
        run.driver.expect(0, "upgrade", FILE, "--yes", "--restore-edits");
        run.assertRelease(run.row.to());
        run.judge("the interrupted roll", Judge.Period.ROLL, from);
    }

    /** The write has no login, so it changes nothing. Its refusal shows that it has arrived. */
    private void assertWritesReturn(Recorder clock, long killed) throws IOException {
        String url = "http://" + run.endpoints().get(0) + "/nacos/v1/ns/instance?serviceName=none";
        List<String> curl = new ArrayList<>(List.of("curl", "--noproxy", "*", "-sSm", "30", url));
        curl.addAll(List.of("-X", "DELETE", "-A", "Catamaran-Test", "-w", "%{http_code}"));
        String answer = Hosts.execute(run.asApplication(curl));
        Duration waited = Duration.ofMillis(clock.now() - killed);
        run.note("a write sent at the kill was answered after %d ms".formatted(waited.toMillis()));
        run.softly.assertThat(answer).endsWith("403");
        run.softly
                .assertThat(waited)
                .as("its wait")
                .isBetween(Duration.ofSeconds(1), WRITES_RETURN);
    }

    private List<String> leases() throws IOException {
        List<String> timers = new ArrayList<>();
        for (int host : Hosts.NUMBERS) {
            timers.addAll(
                    run.hosts.on(host, "pgrep -f '[c]atamaran-lease-' || true").lines().toList());
        }
        return timers;
    }

    private List<String> settingsFiles() throws IOException {
        List<String> files = new ArrayList<>();
        for (int host : Hosts.NUMBERS) {
            files.add(
                    run.hosts.on(
                            host,
                            "cd /opt/nacos/conf; cksum application.properties;"
                                    + " stat -c '%U %a %y' application.properties"));
        }
        return files;
    }
}

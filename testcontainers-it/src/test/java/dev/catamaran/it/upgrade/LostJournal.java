package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/** What must hold after a job was taken over without its journal. */
record LostJournal(ClusterRun run) {

    static final String OPTION = "lost-journal";

    /** The driver's output once it has stopped the second server of a roll. */
    static final Pattern SECOND_STOP = Pattern.compile("(?s)] roll-2: .*prepare-new");

    void finish() throws IOException {
        if (run instanceof HostsSetup) {
            takeARestartOver();
        }
        assertInstancesExpire(Duration.ofSeconds(60));
    }

    private void takeARestartOver() throws IOException {
        long from = System.currentTimeMillis();
        run.driver.killWhen(
                output -> output.contains("keeping clients away"),
                "upgrade",
                "restart",
                FILE,
                "--yes");
        run.driver.useJournalIn("third-machine");
        run.softly.assertThat(doctor()).contains("upgrade-unfinished", "health-checks-off");
        run.softly
                .assertThat(text("upgrade", "check", FILE))
                .contains("has not ended", "Health checks are off", "as a job has left it");
        run.softly
                .assertThat(run.driver.expect(3, "upgrade", "restart", FILE, "--yes").text())
                .contains("--take-over");

        run.driver.expect(0, "upgrade", "restart", FILE, "--yes", "--take-over");
        run.judge("the restart that was taken over", Judge.Period.ROLL, from);
        run.softly
                .assertThat(doctor())
                .doesNotContain("upgrade-unfinished", "health-checks-off", "pushes-off");
        run.softly.assertThat(text("upgrade", "check", FILE)).doesNotContain("paused or held");
        run.driver.useJournalIn("");
        run.softly
                .assertThat(run.driver.expect(0, "upgrade", "cleanup", FILE, "--yes").text())
                .contains("closed job");
    }

    private String doctor() throws IOException {
        return text("doctor", "--members", String.join(",", run.servers()), "--json");
    }

    private String text(String... command) throws IOException {
        return run.driver.run(Map.of(), running -> {}, command).text();
    }

    /** Each server owns one of the consecutive addresses, and must expire it. */
    void assertInstancesExpire(Duration limit) throws IOException {
        String release = run.row.has("dead-driver") ? run.row.from() : run.row.last();
        String server = run.servers().get(0);
        String route =
                release.startsWith("3.") ? "/nacos/v3/client/ns/instance" : "/nacos/v1/ns/instance";
        String[] post = run.asAdmin(server, release, "POST");
        String[] get = run.asAdmin(server, release, "GET");
        for (int i = 1; i <= run.servers().size(); i++) {
            run.curl(server, route + "?serviceName=silent&port=80&ip=127.99.0." + i, post);
        }
        String list = route + "/list?serviceName=silent";
        await("the registrations")
                .atMost(Duration.ofSeconds(10))
                .until(() -> run.curl(server, list, get).contains("127.99.0."));
        long from = System.currentTimeMillis();
        await("the expiry of instances without heartbeats")
                .atMost(limit)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> !run.curl(server, list, get).contains("127.99.0."));
        run.note(
                "instances without heartbeats expired after %d s"
                        .formatted((System.currentTimeMillis() - from) / 1000));
    }
}

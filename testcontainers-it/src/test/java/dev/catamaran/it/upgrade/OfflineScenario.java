package dev.catamaran.it.upgrade;

import dev.catamaran.it.report.UpgradePlatform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The steps of a scenario in which all servers stop at once, while configs are being published. */
final class OfflineScenario {

    /** Publishes a new config every 0.1 s until one fails, and prints the number of each. */
    private static final String PUBLISH =
            """
            n=0
            while n=$((n + 1)); [ "$(call POST cs/configs -d "group=%s&dataId=last-$n&content=$n" 2>/dev/null)" = true ]; do
                echo $n
                sleep 0.1
            done
            """;

    private static final String READ =
            """
            for server in %s; do
                curl --noproxy '*' -sSm 20 -H "Authorization: Bearer $token" "http://$server/nacos/v1/cs/configs?group=%s&dataId=last-%s" | head -n 1 | tr -d '\\n'
                echo
            done
            """;

    private final ClusterRun run;
    private final Scenario row;
    private final SingleServerScenario content;
    private String kept = "";

    OfflineScenario(ClusterRun run) {
        this.run = run;
        this.row = run.row;
        this.content = new SingleServerScenario(run, row);
    }

    void play() throws IOException {
        kept = content.seed();
        if (row.has("failing")) {
            run.undo();
            assertKept("the undo");
        }
        if (row.has("kill")) {
            long from = System.currentTimeMillis();
            run.killDriver();
            run.assertRelease(row.to());
            run.judge("the killed upgrade", Judge.Period.OUTAGE, from);
            assertKept("the killed upgrade");
            rollBack("FIRST");
        }
        long from = System.currentTimeMillis();
        whilePublishing(
                "UPGRADE",
                () ->
                        run.softly
                                .assertThat(run.upgrade(row.to()))
                                .contains("no server answered for"));
        noteOutage("the upgrade", from);
        assertKept("the upgrade");
        if (row.platform() != UpgradePlatform.KUBERNETES) {
            from = System.currentTimeMillis();
            run.note("a plain stop and start");
            run.stopAndStart();
            new Recorder().idle(Duration.ofSeconds(15));
            run.assertServersReturn();
            new Recorder().idle(Duration.ofSeconds(20));
            noteOutage("a plain stop and start", from);
            run.result.plainOutage(run.figures().since(from).longestWriteOutageSeconds());
        }
        if (row.direction().equals("rollback")) {
            rollBack("ROLLBACK");
        }
    }

    private void rollBack(String group) throws IOException {
        long from = System.currentTimeMillis();
        whilePublishing(
                group,
                () -> {
                    if (row.has("crashed")) {
                        ((KubernetesSetup) run).crashServers();
                    }
                    run.driver.expect(0, "upgrade", "rollback", DriverCli.FILE, "--yes");
                });
        run.assertRelease(row.from());
        run.judge(
                "the rollback",
                row.has("crashed") ? Judge.Period.OUTAGE : Judge.Period.SINGLE,
                from);
        noteOutage("the rollback", from);
        assertKept("the rollback");
    }

    /** The last config that was acknowledged before the stop must be at every server afterwards. */
    private void whilePublishing(String group, Recorder.Call command) throws IOException {
        CompletableFuture<String> published =
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return content.shell(PUBLISH.formatted(group));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        task -> new Thread(task).start());
        command.run();
        List<String> numbers = published.join().lines().toList();
        String last = numbers.get(numbers.size() - 1);
        run.note("%s configs were published until the stop".formatted(last));
        run.softly
                .assertThat(
                        content.shell(READ.formatted(String.join(" ", run.servers()), group, last))
                                .lines())
                .as("the last config before the stop")
                .hasSameSizeAs(run.servers())
                .containsOnly(last);
    }

    private void assertKept(String after) throws IOException {
        run.softly
                .assertThat(content.read())
                .as("history, beta and users after %s", after)
                .isEqualTo(kept);
    }

    private void noteOutage(String cause, long from) throws IOException {
        run.note(
                "%s: an application's writes failed for %s s"
                        .formatted(cause, run.figures().since(from).longestWriteOutageSeconds()));
    }
}

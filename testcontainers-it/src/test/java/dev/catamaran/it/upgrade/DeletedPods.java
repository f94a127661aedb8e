package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;

import java.io.IOException;
import java.time.Duration;

/** Deletes the last pod of the earlier release and one of the later release, in a paused roll. */
record DeletedPods(KubernetesSetup run) {

    static final String OPTION = "deleted-pods";

    void play() throws IOException {
        run.driver.expect(0, "upgrade", FILE, "--until", "roll-2");
        long from = System.currentTimeMillis();
        delete(0, run.row.from());
        delete(2, run.row.to());
        // the clients of a deleted pod have registered again by then
        new Recorder().idle(Duration.ofSeconds(60));
        run.judge("the deleted pods", Judge.Period.OUTAGE, from);
        // at a plain restart, Nacos itself would have deleted some of these
        run.addEdits();
    }

    private void delete(int ordinal, String release) throws IOException {
        run.note("deleting the pod nacos-%d of Nacos %s".formatted(ordinal, release));
        long from = System.currentTimeMillis();
        run.node.shell("kubectl delete pod nacos-" + ordinal);
        String server = run.servers().get(ordinal);
        run.awaitRoute(server, "/nacos/v1/console/health/readiness");
        run.note(
                "it served again after %d s".formatted((System.currentTimeMillis() - from) / 1000));
        run.softly
                .assertThat(run.curl(server, "/nacos/v1/console/server/state"))
                .as("the deleted pod nacos-%d", ordinal)
                .contains("\"version\":\"" + release);
        // with OrderedReady, the next deleted pod would wait for this one
        run.node.shell(
                "kubectl wait pod nacos-%d --for=condition=Ready --timeout=5m".formatted(ordinal));
    }
}

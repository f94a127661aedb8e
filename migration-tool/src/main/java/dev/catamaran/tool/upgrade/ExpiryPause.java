package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.plan.Software;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Pauses the expiry checks of Nacos 1.x servers, which otherwise delete live instances whenever a
 * server comes or goes. A server is recorded before it is paused, so that any later run of the job
 * restores it; one whose checks the operator has turned off is left alone.
 */
record ExpiryPause(Observer observer, RunningJob job) {

    /** Short, because a run that is ending waits for it. */
    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(20);

    void begin(List<String> servers) throws StepFailedException, InterruptedException {
        for (String server : servers) {
            observer.await(
                    server + " to pause its expiry checks",
                    () -> {
                        if (observer.cluster().checksAreOn(server)) {
                            job.update(progress -> progress.withPaused(server, true));
                            observer.cluster().setChecks(server, false);
                            observer.log().accept("  paused the expiry checks of " + server);
                        }
                        return List.of();
                    });
        }
    }

    boolean isOn() {
        return !job.progress().paused().isEmpty();
    }

    /** Restores every server that can be reached, and fails if one is left. */
    void end() throws IOException, StepFailedException, InterruptedException {
        List<String> paused = job.progress().paused();
        List<String> left = new ArrayList<>();
        for (String server : paused) {
            if (!observer.poll(
                            server + " to resume its checks", RESTORE_LIMIT, () -> resume(server))
                    .isEmpty()) {
                left.add(server);
            }
        }
        // only now, so that a broken journal keeps no server paused
        for (String server : paused) {
            job.update(progress -> progress.withPaused(server, left.contains(server)));
        }
        if (!left.isEmpty()) {
            throw new StepFailedException(
                    ("the expiry checks of %s may still be paused. The next run restores them, and"
                                    + " so does a restart of the server")
                            .formatted(String.join(", ", left)));
        }
    }

    private List<String> resume(String server) throws IOException {
        Software software = observer.cluster().node(server).software();
        if (software != Software.CATAMARAN && software != Software.NACOS_2) {
            observer.cluster().setChecks(server, true);
            observer.log().accept("  resumed the expiry checks of " + server);
        }
        return List.of();
    }
}

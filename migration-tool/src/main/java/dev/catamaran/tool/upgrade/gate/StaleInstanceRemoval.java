package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Reading;
import dev.catamaran.tool.upgrade.watch.Returns;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes a deregistered instance that Nacos has put back during a restart. Nacos would expire it,
 * but the driver has paused that.
 */
final class StaleInstanceRemoval {

    /**
     * A live instance sends a heartbeat every 5 s, and a server tells its time in whole seconds.
     */
    private static final Duration SILENCE = Duration.ofSeconds(7);

    /** An instance that has had heartbeats for this long has really registered again. */
    private static final long SUSPECT_MS = 60_000;

    /** Keeps the watcher's readings on time when many applications restart. */
    private static final int MAX_PER_READING = 20;

    private final Timeline timeline;
    private final RestartClient client;
    private Returns returns = Returns.NONE;

    StaleInstanceRemoval(Timeline timeline, RestartClient client) {
        this.timeline = timeline;
        this.client = client;
    }

    /** Called on the watcher's thread, with each reading of the servers that admit clients. */
    void after(Reading reading, boolean duringRestart) {
        long now = timeline.observer().nowMs();
        returns = duringRestart ? returns.after(reading, now) : Returns.NONE;
        List<String> suspects = new ArrayList<>(returns.between(now - SUSPECT_MS, now));
        // the driver's own probes leave and return all the time, and send no heartbeats
        suspects.removeIf(ImpactMeter::isCanary);
        Collections.shuffle(suspects);
        suspects.stream()
                .limit(MAX_PER_READING)
                .forEach(instance -> removeIfSilent(instance, reading));
    }

    private void removeIfSilent(String instance, Reading reading) {
        for (Map.Entry<String, Set<String>> node : reading.lists().entrySet()) {
            try {
                if (node.getValue().contains(instance)
                        && client.removeIfSilent(node.getKey(), instance, SILENCE)) {
                    String text =
                            "removed %s, which was deregistered, came back, and sends no heartbeats"
                                    .formatted(instance);
                    timeline.observer().say(text);
                    timeline.record(Event.Kind.DISTURBANCE, text);
                    return;
                }
            } catch (IOException ownerIsDown) {
                // the next reading asks again
            }
        }
    }
}

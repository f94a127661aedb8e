package dev.catamaran.tool.upgrade.kubernetes;

import java.io.IOException;
import java.util.List;

/**
 * Pauses the chart's peer-finder in these pods. It would take a pod that is being replaced off the
 * member list, and so out of the raft. A new pod starts with its peer-finder running.
 */
record PeerFinderHold(ApiClient api, Workload workload, List<String> addresses) {

    void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        for (Pod pod : workload.hasPeerFinder() ? api.pods(addresses) : List.<Pod>of()) {
            if (!pod.isTransitional() && pod.isRunning()) {
                api.shell(pod.name(), workload.container())
                        .text(PodControl.signal("peer-finder", signal));
            }
        }
    }
}

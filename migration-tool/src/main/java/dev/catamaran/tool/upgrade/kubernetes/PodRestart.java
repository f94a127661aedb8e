package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Restarts a server by deleting its pod, which returns with the StatefulSet's current template. */
record PodRestart(
        ApiClient api,
        Waiter waiter,
        FormerAddresses former,
        Kubernetes target,
        List<String> addresses,
        Consumer<String> log) {

    /** Nacos closes its ports and its raft at once, and then waits for idle threads. */
    static final int STOP_SECONDS = 3;

    void stop(String name, boolean runsNacos3) throws IOException, InterruptedException {
        Pod old = waiter.forPod(name, pod -> !pod.isDeleted());
        Workload workload = api.workload(target);
        String image = Json.text(workload.nacos(), "/image");
        if (!new HelperPods(api, waiter, new PodTemplates(workload, target, addresses))
                .runsImageOfTemplate(old)) {
            throw new IOException(
                    "the StatefulSet names the image %s, which is not the one that runs. Name the running one, or use catamaran upgrade"
                            .formatted(image));
        }
        peerFindersBesides(name).pause();
        if (RolloutHold.isOpen(workload) && workload.hasOutdatedPods()) {
            new RolloutHold(api, waiter, workload).allowNewPods();
        }
        if (!former.retire(old) && runsNacos3) {
            new InPlaceStop(api, waiter, addresses.size(), log).stop(old, target.container());
        }
        api.delete(old, STOP_SECONDS);
        waiter.forPod(name, pod -> !pod.uid().equals(old.uid()));
        former.forwardTo(waiter.forPod(name, pod -> !pod.ip().isEmpty()));
    }

    void awaitStart(String name) throws IOException, InterruptedException {
        if (addresses.size() == 1 || !api.workload(target).hasPeerFinder()) {
            // The probes come too late. A single server needs its packet filter before it is Ready,
            // and any other reports itself to its peers 5 s after its start, while writes must
            // wait.
            waiter.untilStarted(name);
            return;
        }
        // the pod is still out of its Services, for which a readiness gate would wait
        waiter.untilProbed(name, Pod::passesProbes);
        peerFindersBesides(name).resume();
    }

    private PeerFinderHold peerFindersBesides(String pod) throws IOException, InterruptedException {
        return new PeerFinderHold(
                api,
                api.workload(target),
                addresses.stream().filter(one -> !Kubernetes.pod(one).equals(pod)).toList());
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import java.io.IOException;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Stops a server but keeps its pod, whose address then refuses connections until the peers count
 * the server as down.
 *
 * <p>Nacos 3.x forwards HTTP writes without a connect timeout. At the address of a deleted pod they
 * hang for two minutes, which blocks their clients' heartbeats and fills the connection pool for
 * all other peers. This stop is for clusters in which {@link FormerAddresses} cannot prevent that.
 */
record InPlaceStop(ApiClient api, Waiter waiter, int servers, Consumer<String> log) {

    /**
     * The kubelet would restart a server that is only signalled. With an invalid image name, it
     * ends the container and neither pulls nor starts anything.
     */
    static final String SUFFIX = "/STOPPED";

    static boolean hasStopped(Pod pod, String container) {
        return pod.image(container).endsWith(SUFFIX);
    }

    /** The caller must delete the pod afterwards. A single server has no peers to wait for. */
    void stop(Pod pod, String container) throws IOException, InterruptedException {
        if (servers > 1 && (hasStopped(pod, container) || invalidateImage(pod, container))) {
            log.accept("  waiting until Nacos marks the stopped server as down");
            // the server answers for as long as a preStop hook runs
            waiter.until(
                    "the server in %s to end".formatted(pod.name()),
                    () -> stillRuns(pod, container) ? "its container runs" : "");
            waiter.ticker().pause(PodControl.refusalTime(servers));
        }
    }

    private boolean stillRuns(Pod pod, String container) throws IOException, InterruptedException {
        return api.findPod(pod.name())
                .filter(now -> now.uid().equals(pod.uid()) && now.runs(container))
                .isPresent();
    }

    private boolean invalidateImage(Pod pod, String container) throws InterruptedException {
        if (!pod.runs(container)) {
            return false;
        }
        int index = Json.names(pod.json(), "/spec/containers").indexOf(container);
        String path = "/spec/containers/%d/image".formatted(index);
        JsonNode change = Workload.add(path, pod.image(container) + SUFFIX);
        try {
            return hasStopped(new Pod(api.change(Kind.POD, pod.name(), change)), container);
        } catch (IOException refused) {
            log.accept(
                    "  warning: the pod is deleted with its server, so HTTP writes may hang for two"
                            + " minutes: "
                            + refused.getMessage());
            return false;
        }
    }
}

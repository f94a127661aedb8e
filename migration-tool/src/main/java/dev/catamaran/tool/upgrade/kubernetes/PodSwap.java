package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.WithSecret;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Swaps the Nacos release of a single server, by changing the template and deleting its pod. An
 * idle pod comes in between, in which the data is copied. Every command can be repeated. {@link
 * PodRoll} and {@link AllPods} do the same for clusters, with the templates of this class.
 */
record PodSwap(
        WorkloadControl set,
        PodControl pods,
        PodData data,
        FormerAddresses former,
        Consumer<String> log,
        ContainerSettings settings,
        ReleaseImages images) {

    PodTemplates templates() {
        return set.templates();
    }

    String container() {
        return templates().workload().container();
    }

    boolean keepsData() {
        return templates().workload().keepsData();
    }

    WithSecret template(String release) throws IOException {
        String image = images.requireImageOf(release);
        return templates()
                .release(data.workspace().saved().forImage(settings, image), image, release);
    }

    WithSecret earlier(Request request) throws IOException {
        return images.imageOf(request.from()).isPresent()
                ? template(request.from())
                : templates().original();
    }

    void stop(Request request, ServerRole server) throws IOException, InterruptedException {
        set.prepare();

        WithSecret next = server == ServerRole.OLD ? template(request.to()) : earlier(request);
        String pod = Kubernetes.pod(request.address());
        if (keepsData()
                && set.waiter().forPod(pod, one -> !one.isDeleted()).isRunning()
                && data.losesData(pod)) {
            data.stopAndSaveChanges(pod, set.waiter().ticker(), log);
        }
        replace(pod, keepsData() ? templates().idle() : next);
    }

    void start(Request request, ServerRole server) throws IOException, InterruptedException {
        String pod = Kubernetes.pod(request.address());
        replace(pod, server == ServerRole.NEW ? template(request.to()) : earlier(request));
        set.waiter().untilStarted(pod);
    }

    void onClaim(String pod, String script, Optional<Path> input)
            throws IOException, InterruptedException {
        if (keepsData()) {
            replace(pod, templates().idle());
            set.waiter().forPod(pod, Pod::isRunning);
            data.fillClaim(pod);

            // the verb reads its input only for Nacos 1.x, and the sender must not be cut off
            String whole =
                    input.isEmpty() ? script : "cat >/tmp/records && " + script + " </tmp/records";
            set.api().exec(pod, container(), whole, input);
        }
    }

    private void replace(String name, WithSecret template)
            throws IOException, InterruptedException {
        while (true) {
            Pod pod = set.waiter().forPod(name, one -> !one.isDeleted());
            if (template.made(pod)) {
                return;
            }
            OperatorWorkload.protectRaftData(set.api(), pod, templates().workload());
            set.use(template);
            if (templates().target().isDeployment()) {
                // until then, its ReplicaSet would make another pod of the old template
                Waiter.Condition ended =
                        () ->
                                set.api().findPod(pod.name()).stream().allMatch(Pod::isDeleted)
                                        ? ""
                                        : "it has not been deleted";
                set.waiter().until("the Deployment to end its pod", ended);
            }

            set.api().delete(pod, templates().idle().made(pod) ? 1 : PodRestart.STOP_SECONDS);
        }
    }

    /** The release of the file that this pod runs; empty for the operator's own. */
    Optional<String> releaseOf(Pod pod) {
        return Optional.ofNullable(images.releases().get(pod.requestedImage(container())))
                .filter(release -> !templates().original().made(pod));
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.WithSecret;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Replaces one pod of a roll. Every command can be repeated.
 *
 * <p>Any pod may be deleted at any time, also while no driver runs. The driver's ConfigMap names
 * the release that each pod's data is for, and the {@link ReleaseGuard} lets no other start. The
 * {@link RollPartition} has the pod return with that release, if the pods of the later release are
 * the highest ones. So the driver replaces the pods from the highest down.
 */
final class PodRoll {

    /** Follows the release in the ConfigMap while the driver changes the pod's data. */
    private static final String HELD = " held";

    /**
     * @param template has the guard
     */
    private record Release(String version, WithSecret template) {}

    private final PodSwap swap;
    private final WorkloadControl set;
    private final Request request;
    private final Release earlier;
    private final Release later;
    private final RollPartition partition;

    PodRoll(PodSwap swap, Request request) throws IOException {
        this.swap = swap;
        this.set = swap.set();
        this.request = request;
        boolean isOriginal = swap.images().imageOf(request.from()).isEmpty();
        this.earlier =
                guarded(
                        isOriginal ? swap.settings().process().version() : request.from(),
                        swap.earlier(request));
        this.later = guarded(request.to(), swap.template(request.to()));
        this.partition = new RollPartition(set, earlier.template, later.template);
    }

    private Release guarded(String version, WithSecret template) {
        return new Release(version, ReleaseGuard.addTo(template, version, swap.templates()));
    }

    /** Whether no server can start in this pod until the driver says so. */
    static boolean isHeld(WorkloadControl set, String pod)
            throws IOException, InterruptedException {
        return waits(set.api().pod(pod)) && set.choice(ReleaseGuard.key(pod)).endsWith(HELD);
    }

    private static boolean waits(Pod pod) {
        return pod.awaitsInit(ReleaseGuard.CONTAINER);
    }

    private String pod() {
        return Kubernetes.pod(request.address());
    }

    /** To be called before a stop, while all servers are still in service. */
    void prepare() throws IOException, InterruptedException {
        set.prepare();
        recordReleases();
        if (!partition.isPrepared()) {
            partition.prepare();
        }
        arrange(pod());
    }

    /** Leaves a pod of the other release, which waits. */
    void stop(ServerRole server) throws IOException, InterruptedException {
        set.prepare();

        swap.pods().peerFinders().pause();
        recordReleases();
        hold(server == ServerRole.OLD ? later : earlier);
    }

    /**
     * Runs a script that prepares the data for this server. Without a claim, the server gets its
     * data from the leader.
     */
    void changeData(ServerRole server, String script) throws IOException, InterruptedException {
        if (swap.keepsData()) {
            hold(server == ServerRole.NEW ? later : earlier);
            set.waiter().forPod(pod(), one -> one.runsInit(ReleaseGuard.CONTAINER));
            set.api().exec(pod(), ReleaseGuard.CONTAINER, script, Optional.empty());
        }
    }

    void start(ServerRole server) throws IOException, InterruptedException {
        Release release = server == ServerRole.NEW ? later : earlier;
        recordReleases();
        set.choose(ReleaseGuard.key(pod()), release.version);
        replace(pod(), release, false);
        Pod pod =
                set.waiter()
                        .forPod(pod(), one -> !waits(one) || one.runsInit(ReleaseGuard.CONTAINER));
        if (waits(pod)) {
            try {
                set.api().shell(pod(), ReleaseGuard.CONTAINER).text(ReleaseGuard.START);
            } catch (IOException e) {
                // the guard may just have ended, and otherwise ends when it sees the ConfigMap
                swap.log().accept("  the pod starts by itself: " + e.getMessage());
            }
        }
        swap.former().forwardTo(set.waiter().untilStarted(pod()));
        replaceMisplacedPods();
    }

    /** Waits for the repaired servers, since a step takes one that does not answer for harm. */
    void resume() throws IOException, InterruptedException {
        for (String name : replaceMisplacedPods()) {
            set.waiter().untilProbed(name, Pod::passesProbes);
        }
    }

    /**
     * Replaces the pods that wait because they have the wrong release. That happens to a deleted
     * pod if the servers are not in the order of their releases.
     */
    private List<String> replaceMisplacedPods() throws IOException, InterruptedException {
        List<String> replaced = new ArrayList<>();
        for (Pod pod : swap.pods().all()) {
            String chosen = waits(pod) ? set.choice(ReleaseGuard.key(pod.name())) : "";
            for (Release release : List.of(earlier, later)) {
                if (chosen.equals(release.version) && !release.template.made(pod)) {
                    swap.log()
                            .accept(
                                    "  replacing the pod %s, which needs Nacos %s"
                                            .formatted(pod.name(), chosen));
                    replace(pod.name(), release, false);
                    replaced.add(pod.name());
                }
            }
        }
        return replaced;
    }

    /** A server that has started shows best which release its data is for. */
    private void recordReleases() throws IOException, InterruptedException {
        set.createChoices();
        for (Pod pod : swap.pods().all()) {
            if (!pod.isDeleted() && !waits(pod) && !swap.templates().idle().made(pod)) {
                Release release =
                        swap.releaseOf(pod).equals(Optional.of(later.version)) ? later : earlier;
                set.choose(ReleaseGuard.key(pod.name()), release.version);
            }
        }
    }

    private void hold(Release release) throws IOException, InterruptedException {
        set.choose(ReleaseGuard.key(pod()), release.version + HELD);
        replace(pod(), release, true);
    }

    private void replace(String name, Release release, boolean mustWait)
            throws IOException, InterruptedException {
        while (true) {
            arrange(name);
            Pod pod = set.waiter().forPod(name, one -> !one.isDeleted());
            if (release.template.made(pod)
                    && !InPlaceStop.hasStopped(pod, swap.container())
                    && (waits(pod) || !mustWait)) {
                return;
            }
            OperatorWorkload.protectRaftData(set.api(), pod, swap.templates().workload());
            if (!swap.former().retire(pod) && request.involvesNacos3()) {
                new InPlaceStop(set.api(), set.waiter(), set.podNames().size(), swap.log())
                        .stop(pod, swap.container());
            }
            set.api().delete(pod, waits(pod) ? 1 : PodRestart.STOP_SECONDS);
        }
    }

    /** Has this pod return with its chosen release, and all others too if their order allows. */
    private void arrange(String name) throws IOException, InterruptedException {
        List<String> names = set.podNames();
        JsonNode choices = set.choices();
        List<String> ofEarlier =
                names.stream()
                        .filter(
                                one ->
                                        choices.path(ReleaseGuard.key(one))
                                                .asString("")
                                                .replace(HELD, "")
                                                .equals(earlier.version))
                        .toList();
        int count = ofEarlier.size();
        if (count > 0
                && count < names.size()
                && ofEarlier.equals(names.subList(0, count))
                && partition.isPrepared()) {
            partition.split(count);
        } else {
            partition.useOnly((ofEarlier.contains(name) ? earlier : later).template);
        }
    }
}

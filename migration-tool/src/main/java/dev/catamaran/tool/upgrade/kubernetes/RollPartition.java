package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.WithSecret;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Has a StatefulSet create its lower pods from the earlier template of a roll, and the others from
 * the later one. That is what the {@code partition} of a rolling update does, with the current and
 * the updated revision.
 *
 * <p>The controller would also delete each pod above the partition that has another revision. So
 * those pods are labelled as updated first, and only the driver deletes one.
 */
record RollPartition(WorkloadControl set, WithSecret earlier, WithSecret later) {

    /** In the driver's ConfigMap: the earlier template's digest and revision. */
    private static final String EARLIER_REVISION = "earlier-revision";

    private static JsonNode partitionAt(int ordinal) {
        return Json.of(
                Map.of("type", "RollingUpdate", "rollingUpdate", Map.of("partition", ordinal)));
    }

    private String entryFor(Workload live) {
        return PodTemplates.digest(earlier.template()) + "/" + live.currentRevision();
    }

    /** Whether the current revision is that of the earlier template. */
    boolean isPrepared() throws IOException, InterruptedException {
        return set.choice(EARLIER_REVISION).equals(entryFor(set.live()));
    }

    /** Makes it so. The current revision changes only when all pods are updated and Ready. */
    void prepare() throws IOException, InterruptedException {
        for (String pod : set.podNames()) {
            set.waiter().untilReady(pod);
        }
        set.useVariant(earlier);
        labelFrom(0);
        set.useStrategy(partitionAt(0));
        set.waiter().untilRolledOut(set.live());
        set.choose(EARLIER_REVISION, entryFor(set.live()));
    }

    /** From now on, this many pods come from the earlier template. Some must, and some not. */
    void split(int partition) throws IOException, InterruptedException {
        if (!isInUse(later)) {
            set.useVariant(later, partitionAt(set.podNames().size()));
        }
        if (!set.live().strategy().equals(partitionAt(partition))) {
            labelFrom(partition);
            set.useStrategy(partitionAt(partition));
        }
    }

    /** From now on, all pods come from this template. */
    void useOnly(WithSecret template) throws IOException, InterruptedException {
        if (!isInUse(template) || !Json.text(set.live().strategy(), "/type").equals("OnDelete")) {
            set.useVariant(template);
        }
    }

    private boolean isInUse(WithSecret wanted) throws IOException, InterruptedException {
        JsonNode template = set.live().template();
        return PodTemplates.digest(template).equals(PodTemplates.digest(wanted.template()))
                && ReleaseGuard.isIn(template);
    }

    /** Labels the pods from this ordinal on as updated, and waits until the controller knows. */
    private void labelFrom(int partition) throws IOException, InterruptedException {
        Workload live = set.live();
        List<String> names = set.podNames();
        for (String name : names.subList(partition, names.size())) {
            for (Pod pod : set.api().findPod(name).stream().toList()) {
                set.label(pod, live.updateRevision());
            }
        }
        // once all pods count as updated, the StatefulSet forgets the earlier revision
        for (Pod first : set.api().findPod(names.get(0)).stream().toList()) {
            if (partition > 0 && live.isOfTemplate(first)) {
                set.label(first, live.currentRevision());
            }
        }
        set.waiter().until("the StatefulSet to count its updated pods", this::miscount);
    }

    private String miscount() throws IOException, InterruptedException {
        Workload now = set.live();
        List<Pod> pods = set.api().pods(set.templates().addresses());
        long labelled =
                pods.stream().filter(pod -> !pod.isDeleted() && now.isOfTemplate(pod)).count();
        return now.updatedReplicas() == labelled ? "" : "it counts " + now.updatedReplicas();
    }
}

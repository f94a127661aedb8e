package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Waits for Kubernetes to do what it was asked to. */
record Waiter(ObjectReader objects, Duration limit, Ticker ticker) {

    private static final Duration POLL = Duration.ofMillis(300);

    /** Waits for as long as the file allows a start. */
    static Waiter of(ObjectReader objects, PlatformContext context) {
        return new Waiter(objects, context.file().times().start(), context.ticker());
    }

    /** One look. */
    interface Condition {
        /** Why the waiting goes on; empty when it is over. */
        String unmet() throws IOException, InterruptedException;
    }

    void until(String what, Condition condition) throws IOException, InterruptedException {
        long deadline = ticker.nowMs() + limit.toMillis();
        for (String unmet = condition.unmet(); !unmet.isEmpty(); unmet = condition.unmet()) {
            if (ticker.nowMs() > deadline) {
                throw new IOException(
                        "waited %d s (timeouts.start) for %s: %s"
                                .formatted(limit.toSeconds(), what, unmet));
            }
            ticker.pause(POLL);
        }
    }

    /** Waits until the workload's controller has seen the generation of this reading of it. */
    void untilObserved(Workload workload, JsonNode reading)
            throws IOException, InterruptedException {
        long generation = reading.at("/metadata/generation").asLong(0);
        until(
                "the %s's controller".formatted(workload.kind().title),
                () -> {
                    JsonNode now = objects.get(workload.kind(), workload.name());
                    long observed = now.at("/status/observedGeneration").asLong(0);
                    return observed >= generation ? "" : "it has not seen the new template";
                });
    }

    /** Waits until the revision of a StatefulSet's template has become its current one. */
    void untilRolledOut(Workload set) throws IOException, InterruptedException {
        until(
                "the StatefulSet to count its pods as updated",
                () -> {
                    Workload now =
                            new Workload(objects.get(set.kind(), set.name()), set.container());
                    return now.currentRevision().equals(now.updateRevision())
                            ? ""
                            : "some pod is not Ready";
                });
    }

    /** Waits for a pod of this name that is as wanted, and gives up at once if it is stuck. */
    Pod forPod(String name, Predicate<Pod> wanted) throws IOException, InterruptedException {
        return forPod(name, wanted, Pod::isStuck);
    }

    /** Waits for a pod that no controller replaces, and that runs before any server has stopped. */
    Pod forHelper(String name, Predicate<Pod> wanted) throws IOException, InterruptedException {
        return forPod(
                name,
                wanted,
                pod -> pod.isStuck() || pod.cannotPull() || pod.lacksObject() || pod.isRejected());
    }

    private Pod forPod(String name, Predicate<Pod> wanted, Predicate<Pod> hopeless)
            throws IOException, InterruptedException {
        Pod[] found = new Pod[1];
        Condition isWanted =
                () -> {
                    Pod pod = objects.findPod(name).orElse(null);
                    if (pod == null) {
                        return "it does not exist; see kubectl describe statefulset";
                    }
                    found[0] = pod;
                    if (wanted.test(pod)) {
                        return "";
                    }
                    if (hopeless.test(pod) && !pod.isDeleted()) {
                        throw new IOException(
                                "the pod %s cannot start: %s".formatted(name, pod.problem()));
                    }
                    return pod.problem();
                };
        until("the pod " + name, isWanted);
        return found[0];
    }

    /** Waits until a pod's containers have been created, however long its pulls back off. */
    Pod untilStarted(String name) throws IOException, InterruptedException {
        return forPod(name, pod -> !pod.ip().isEmpty() && pod.hasImages());
    }

    /** Waits until a pod is Ready. The initial delays of its probes extend the limit. */
    void untilReady(String name) throws IOException, InterruptedException {
        untilProbed(name, Pod::isReady);
    }

    void untilProbed(String name, Predicate<Pod> wanted) throws IOException, InterruptedException {
        Duration delay = forPod(name, pod -> !pod.isDeleted()).probeDelay();
        new Waiter(objects, limit.plus(delay), ticker).forPod(name, wanted);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A pod, as the API server shows it. */
record Pod(JsonNode json) {

    static final String REVISION = "/metadata/labels/controller-revision-hash";

    String name() {
        return Json.name(json);
    }

    String uid() {
        return Json.text(json, "/metadata/uid");
    }

    String ip() {
        return Json.text(json, "/status/podIP");
    }

    String node() {
        return Json.text(json, "/spec/nodeName");
    }

    /**
     * The {@link PodTemplates#DIGEST digest} of the driver's template; empty for the operator's.
     */
    String digest() {
        return PodTemplates.digest(json);
    }

    /** Whether it has a container for Nacos 1.x and one for a member. */
    boolean isTransitional() {
        return !Json.container(json, PodTemplates.MEMBER).isMissingNode();
    }

    /**
     * The Nacos image that the driver asked for. An admission policy may have rewritten the image
     * field, so that is used only for the pods of earlier drivers, which have no annotation.
     */
    String requestedImage(String container) {
        return json.at("/metadata/annotations")
                .path(WorkloadEdits.IMAGE)
                .asString(image(container));
    }

    boolean isOf(JsonNode template) {
        return digest().equals(PodTemplates.digest(template));
    }

    boolean hasAddedClaim() {
        return WorkloadEdits.hasAddedClaim(json);
    }

    boolean isOriginal() {
        return digest().isEmpty();
    }

    boolean isNacos2() {
        return !isOriginal() && !isTransitional();
    }

    boolean isDeleted() {
        return !json.at("/metadata/deletionTimestamp").isMissingNode();
    }

    /** Whether it stays, has an address, and all its containers run. */
    boolean isRunning() {
        List<JsonNode> containers = Json.list(json, "/status/containerStatuses");
        return !isDeleted()
                && !ip().isEmpty()
                && !containers.isEmpty()
                && containers.stream().allMatch(one -> one.path("state").has("running"));
    }

    boolean isReady() {
        return Json.hasCondition(json, "Ready");
    }

    /** Whether its probes pass. Unlike Ready, this does not wait for a readiness gate. */
    boolean passesProbes() {
        return Json.hasCondition(json, "ContainersReady");
    }

    boolean hasCrashed(String container) {
        return !isDeleted() && (isTerminated(container) || restarts(container) > 0);
    }

    int restarts(String container) {
        return status(container).path("restartCount").asInt(0);
    }

    boolean runs(String container) {
        return status(container).path("state").has("running");
    }

    boolean hasPassedStartup(String container) {
        return status(container).path("started").asBoolean(false);
    }

    boolean isTerminated(String container) {
        return status(container).path("state").has("terminated");
    }

    Instant started(String container) {
        return Instant.parse(Json.text(status(container), "/state/running/startedAt"));
    }

    private JsonNode status(String container) {
        return Json.named(json.at("/status/containerStatuses"), container);
    }

    /** Whether it has this init container, which has not succeeded yet. */
    boolean awaitsInit(String container) {
        return !Json.named(json.at("/spec/initContainers"), container).isMissingNode()
                && initStatus(container).at("/state/terminated/exitCode").asInt(-1) != 0;
    }

    boolean runsInit(String container) {
        return initStatus(container).path("state").has("running");
    }

    private JsonNode initStatus(String container) {
        return Json.named(json.at("/status/initContainerStatuses"), container);
    }

    /** The name of a running ephemeral container that begins with this prefix. */
    Optional<String> runningEphemeralContainer(String prefix) {
        return Json.list(json, "/status/ephemeralContainerStatuses").stream()
                .filter(status -> status.path("state").has("running"))
                .map(status -> Json.text(status, "/name"))
                .filter(name -> name.startsWith(prefix))
                .findFirst();
    }

    /** Whether a container waits for something that only a person can repair. */
    boolean isStuck() {
        return waitsFor("ErrImageNeverPull|InvalidImageName|CrashLoopBackOff");
    }

    /** Whether a pull has failed. The kubelet repeats it, so a server's pod may still start. */
    boolean cannotPull() {
        return waitsFor("ImagePullBackOff");
    }

    /** Whether a container refers to a Secret, a ConfigMap or a key that does not exist. */
    boolean lacksObject() {
        return waitsFor("CreateContainerConfigError");
    }

    /** Whether its node has refused or evicted it. */
    boolean isRejected() {
        return Json.text(json, "/status/phase").equals("Failed")
                && !Json.text(json, "/status/reason").isEmpty();
    }

    private boolean waitsFor(String reasons) {
        return waiting().anyMatch(one -> Json.text(one, "/reason").matches(reasons));
    }

    private Stream<JsonNode> waiting() {
        return Stream.of("/status/initContainerStatuses", "/status/containerStatuses")
                .flatMap(list -> Json.list(json, list).stream())
                .map(one -> one.at("/state/waiting"));
    }

    /** Why it does not serve, in the words of Kubernetes. */
    String problem() {
        if (isRunning() && !isReady()) {
            String cause = passesProbes() ? "readiness gate is closed" : "probe fails";
            return "it runs, but is not Ready. kubectl describe pod %s shows which %s"
                    .formatted(name(), cause);
        }
        Stream<JsonNode> scheduling =
                Json.list(json, "/status/conditions").stream()
                        .filter(one -> Json.text(one, "/type").equals("PodScheduled"));
        String said =
                Stream.of(Stream.of(json.path("status")), waiting(), scheduling)
                        .flatMap(one -> one)
                        .map(one -> Json.text(one, "/reason") + " " + Json.text(one, "/message"))
                        .map(String::strip)
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .collect(Collectors.joining("; "));
        return said.isEmpty() ? "it is " + Json.text(json, "/status/phase") : said;
    }

    String image(String container) {
        return Json.text(Json.container(json, container), "/image");
    }

    String imageId(String container) {
        return Json.text(status(container), "/imageID").replaceFirst(".*://", "");
    }

    /** Whether the node has all its images. A container may have ended, for lack of its command. */
    boolean hasImages() {
        List<JsonNode> all = Json.list(json, "/status/containerStatuses");
        return !isDeleted()
                && !isRejected()
                && !all.isEmpty()
                && all.stream().noneMatch(one -> one.path("state").has("waiting"));
    }

    /** The longest time after its start for which the kubelet may not have probed it. */
    Duration probeDelay() {
        long longest = 0;
        for (JsonNode container : json.at("/spec/containers")) {
            for (String kind : List.of("startupProbe", "readinessProbe")) {
                JsonNode probe = container.path(kind);
                long delay = probe.path("initialDelaySeconds").asLong(0);
                long period = probe.path("periodSeconds").asLong(0);
                long passes = probe.path("successThreshold").asLong(1);
                longest = Math.max(longest, delay + period * passes);
            }
        }
        return Duration.ofSeconds(longest);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import com.alibaba.nacos.consistency.entity.Response;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.SimulatedProcesses;
import dev.catamaran.tool.upgrade.container.FakeImages;
import dev.catamaran.tool.upgrade.container.FakeVolume;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.QuotaRoom;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** An API server whose controllers replace a pod at once. Each request is a point for faults. */
final class FakeKubernetes extends ApiClient {

    private static final String REVISION = "/metadata/labels/controller-revision-hash";

    /** By RESOURCE/NAME. */
    final Map<String, ObjectNode> objects = new TreeMap<>();

    /** By name; the pod of a Deployment is nacos-0 here. */
    final Map<String, FakePod> pods = new TreeMap<>();

    boolean targetFailsProbes;

    /** Whether admission gives the images of each pod a digest. */
    boolean pinsImages;

    /** Whether no image can be pulled while the driver controls the pods. */
    boolean losesRegistry;

    /** Whether a pod becomes Ready only once the clients' Service selects it. */
    boolean hasReadinessGate;

    /** For how many looks at its pod a container outlives the change of its image. */
    int preStopLooks;

    boolean allowsEphemeralContainers = true;

    /** Whether a deleted pod of the workload gets a successor. */
    boolean canSchedule = true;

    Runnable onTemplateChange = () -> {};

    /** Runs after each change of an object or in a pod. */
    Runnable afterChange = () -> {};

    /** Whether the current revision follows the pods also under OnDelete. */
    boolean endsRolloutsOnDelete;

    /** What {@code filter.sh} prints for these actions in place of its program. */
    Set<String> filterAnswersNone = Set.of();

    /** The CPU that the node has left for a pod that is placed by its name. */
    double freeCpu = Double.MAX_VALUE;

    private final Map<String, Integer> stopping = new HashMap<>();

    private final ObjectNode workload;
    private final boolean isDeployment;
    private final FakeImages images;
    private final List<String> addresses;
    private final Map<String, FakeVolume> claims = new HashMap<>();
    private final Map<String, JsonNode> revisions = new HashMap<>();
    private int created;
    private boolean keptImages;

    FakeKubernetes(UpgradeFile file, ObjectNode workload, FakeImages images) throws Exception {
        super(
                SSLContext.getDefault(),
                URI.create("http://127.0.0.1"),
                Path.of(""),
                file.deployment(Kubernetes.class).orElseThrow(),
                Duration.ZERO);
        Kind kind = new Workload(workload, "server").kind();
        this.workload = workload;
        this.isDeployment = kind == Kind.DEPLOYMENT;
        this.images = images;
        this.addresses = file.addresses();
        workload.withObject("/metadata").put("generation", 0);
        objects.put(kind.resource + "/nacos", workload);
        reconcile();
    }

    /** Does what the controllers of the workload and of the companion do. */
    void reconcile() {
        JsonNode template = workload.at("/spec/template");
        String strategy = Json.text(new Workload(workload, "server").strategy(), "/type");
        String revision = "r" + Json.canonical(template).hashCode();
        revisions.put(revision, template.deepCopy());
        if (!revision.equals(Json.text(workload, "/status/updateRevision"))) {
            onTemplateChange.run();
        }
        ObjectNode status = workload.withObject("/status").put("updateRevision", revision);
        boolean isPaused = workload.at("/spec/paused").asBoolean(false);
        boolean mayCreate = canSchedule;
        for (String address : addresses) {
            String name = Kubernetes.pod(address);
            if (pods.containsKey(name)
                    && !isPaused
                    && !strategy.equals("OnDelete")
                    && nextRevision(address).equals(revision)
                    && !Json.text(pods.get(name).json, REVISION).equals(revision)) {
                assertThat(strategy)
                        .as("the strategy by which %s is replaced", name)
                        .isEqualTo("Recreate");
                removePod(name);
            }
            if (!pods.containsKey(name) && mayCreate) {
                String of = nextRevision(address);
                ObjectNode pod =
                        start(
                                name,
                                isDeployment ? "nacos-hash-" + created : name,
                                revisions.get(of));
                pod.withArray("/metadata/ownerReferences").addObject().put("name", "nacos-hash");
                pod.withObject("/metadata/labels").put("controller-revision-hash", of);
            }
            mayCreate &= !isOrdered() || isReady(address);
        }
        long updated =
                addresses.stream()
                        .flatMap(address -> podAt(address).stream())
                        .filter(pod -> Json.text(pod.json, REVISION).equals(revision))
                        .count();
        status.put("updatedReplicas", updated);
        if (updated == addresses.size() && (endsRolloutsOnDelete || !strategy.equals("OnDelete"))) {
            status.put("currentRevision", revision);
        }

        JsonNode companion = objects.get("statefulsets/nacos-companion");
        if (companion == null) {
            removePod("nacos-companion-0");
        } else if (!pods.containsKey("nacos-companion-0")) {
            start("nacos-companion-0", "nacos-companion-0", companion.at("/spec/template"));
        }
    }

    /** The revision from which the controller would make this pod now. */
    private String nextRevision(String address) {
        boolean isHeld =
                workload.at("/spec/paused").asBoolean(false)
                        || addresses.indexOf(address)
                                < workload.at("/spec/updateStrategy/rollingUpdate/partition")
                                        .asInt(0);
        return Json.text(workload, isHeld ? "/status/currentRevision" : "/status/updateRevision");
    }

    /** The release that would start if this pod were deleted now; empty if none would. */
    Optional<String> releaseAfterDeletion(String address) {
        ObjectNode pod = (ObjectNode) revisions.get(nextRevision(address)).deepCopy();
        pod.withObject("/metadata").put("name", Kubernetes.pod(address));
        return new FakePod(pod, new FakeVolume(), choices(), images)
                .server()
                .map(Setup.Server::release);
    }

    private JsonNode choices() {
        return objects.getOrDefault("configmaps/nacos-upgrade-servers", Json.object()).path("data");
    }

    private boolean isOrdered() {
        return Json.text(workload, "/spec/podManagementPolicy").equals("OrderedReady");
    }

    private Optional<FakePod> podAt(String address) {
        return Optional.ofNullable(pods.get(Kubernetes.pod(address)));
    }

    private ObjectNode start(String key, String name, JsonNode template) {
        ObjectNode pod = (ObjectNode) template.deepCopy();
        requireObjects(pod);
        admit(pod);
        boolean isPlaced = pod.path("spec").has("nodeName");
        if (losesRegistry && objects.containsKey("poddisruptionbudgets/nacos-upgrade")) {
            assertThat(pod.findValuesAsString("imagePullPolicy"))
                    .as("%s without a registry", name)
                    .doesNotContain("Always");
        }
        pod.withObject("/metadata").put("name", name).put("uid", "uid" + ++created);
        pod.withObject("/spec").put("nodeName", "worker");
        pod.withObject("/status").put("podIP", "127.0.0.1");

        FakePod started = new FakePod(pod, dataOf(key, pod), choices(), images);

        if (isPlaced && QuotaRoom.use(pod, "cpu") > freeCpu) {
            pod.putObject("status")
                    .put("phase", "Failed")
                    .put("reason", "OutOfcpu")
                    .put("message", "the node is full");
        }
        if (new Pod(pod).isTransitional()
                && addresses.contains(key + Kubernetes.domain(addresses.get(0)))) {
            requireOldServersWouldReturn();
        }
        objects.put("pods/" + name, pod);
        pods.put(key, started);
        return pod;
    }

    private ObjectNode admit(ObjectNode pod) {
        for (JsonNode container : pinsImages ? pod.at("/spec/containers") : Json.object()) {
            ((ObjectNode) container).put("image", FakePod.image(container) + FakePod.DIGEST);
        }
        return pod;
    }

    /** Replaces the first pods by those of the template and the admission as they are now. */
    void install() {
        List.copyOf(pods.keySet()).forEach(this::removePod);
        created = 0;
        reconcile();
    }

    /** Any other pod could be evicted now, and would run what the ConfigMap says. */
    private void requireOldServersWouldReturn() {
        objects.get("configmaps/nacos-upgrade-servers")
                .path("data")
                .forEachEntry(
                        (name, choice) -> {
                            if (pods.containsKey(name)
                                    && new Pod(pods.get(name).json).isOriginal()) {
                                assertThat(choice.asString())
                                        .as("the choice for %s", name)
                                        .isEqualTo("nacos1");
                            }
                        });
    }

    /** The kubelet starts no pod that refers to a missing object. */
    private void requireObjects(JsonNode pod) {
        List<String> needed = new ArrayList<>();
        pod.findValues("secretRef")
                .forEach(one -> needed.add("secrets/" + Json.text(one, "/name")));
        pod.findValues("configMap").stream()
                .filter(one -> !one.path("optional").asBoolean(false))
                .forEach(one -> needed.add("configmaps/" + Json.text(one, "/name")));
        pod.findValuesAsString("secretName").forEach(name -> needed.add("secrets/" + name));
        pod.findValuesAsString("claimName")
                .forEach(name -> needed.add("persistentvolumeclaims/" + name));
        assertThat(needed).isSubsetOf(objects.keySet());
    }

    private FakeVolume dataOf(String key, JsonNode pod) {
        ObjectNode owner = workload.deepCopy();
        owner.withObject("/spec").set("template", pod);
        Workload mounted = new Workload(owner, "server");
        return mounted.mountAt(Workload.DATA)
                .filter(mounted::isClaim)
                .map(
                        mount ->
                                claims.computeIfAbsent(
                                        Json.text(mount, "/name")
                                                + "-"
                                                + key
                                                + "/"
                                                + Json.text(mount, "/subPath"),
                                        absent -> new FakeVolume()))
                .orElseGet(FakeVolume::new);
    }

    private void removePod(String key) {
        Optional.ofNullable(pods.remove(key))
                .ifPresent(pod -> objects.remove("pods/" + Json.name(pod.json)));
    }

    /** Deletes every pod, except a server's whose data the operator had never put on a claim. */
    void recreatePods() {
        List.copyOf(pods.keySet()).stream()
                .filter(
                        key ->
                                !new Pod(pods.get(key).json).uid().equals("uid1")
                                        || claims.containsValue(pods.get(key).data))
                .forEach(this::removePod);
        reconcile();
    }

    /** Deletes a pod behind the driver's back. */
    void evict(String name) {
        removePod(name);
        reconcile();
    }

    private static String podKey(String name) {
        return name.startsWith("nacos-hash-") ? "nacos-0" : name;
    }

    @Override
    Response send(String method, String path, String type, String body)
            throws IOException, InterruptedException {
        String key = path.substring(path.indexOf("/prod/") + "/prod/".length()).split("\\?", 2)[0];
        return images.run()
                .faults()
                .call(
                        method + " " + key,
                        () -> {
                            probe();
                            if (key.endsWith("/ephemeralcontainers")) {
                                return addEphemeralContainer(key, body, path.contains("dryRun"));
                            }
                            Optional<?> answer =
                                    method.equals("GET")
                                            ? read(key)
                                            : change(key, type, body, path.contains("dryRun"));
                            return new Response(
                                    path,
                                    answer.isPresent() ? 200 : 404,
                                    answer.map(Object::toString).orElse(""));
                        });
    }

    private boolean isReady(String address) {
        if (podAt(address).filter(pod -> new Pod(pod.json).isRunning()).isEmpty()) {
            return false;
        }
        FakePod pod = podAt(address).orElseThrow();
        SimulatedProcesses processes = images.run().processes();
        // the installed pods run before the simulation follows them
        return processes == null
                || pod.isIdleWithoutProbe()
                || (processes.answers(address)
                        && !(targetFailsProbes && new Pod(pod.json).isNacos2()));
    }

    private void probe() {
        if (addresses.stream().anyMatch(address -> podAt(address).isEmpty())) {
            reconcile();
        }
        for (String address : addresses) {
            if (podAt(address).isEmpty()) {
                continue;
            }
            ObjectNode pod = pods.get(Kubernetes.pod(address)).json;

            boolean passes = isReady(address);
            boolean selected =
                    Fixtures.selects(objects.getOrDefault("services/clients", Json.object()), pod);
            ArrayNode conditions = pod.withObjectProperty("status").putArray("conditions");
            conditions
                    .addObject()
                    .put("type", "ContainersReady")
                    .put("status", passes ? "True" : "False");
            conditions
                    .addObject()
                    .put("type", "Ready")
                    .put("status", passes && (selected || !hasReadinessGate) ? "True" : "False");
        }
    }

    private void endStoppedContainer(String key) {
        if (stopping.containsKey(key) && stopping.merge(key, -1, Integer::sum) < 0) {
            stopping.remove(key);
            ((ObjectNode) Json.named(objects.get(key).at("/status/containerStatuses"), "server"))
                    .putObject("state")
                    .putObject("waiting")
                    .put("reason", "InvalidImageName");
        }
    }

    private Response addEphemeralContainer(String key, String body, boolean dryRun)
            throws IOException {
        if (!allowsEphemeralContainers) {
            return new Response(key, 403, "{\"message\": \"violates PodSecurity\"}");
        }
        assertThat(body).as("an ephemeral container").doesNotContain("subPath");
        ObjectNode pod = objects.get(key.replace("/ephemeralcontainers", ""));
        for (JsonNode container :
                dryRun ? Json.object() : Json.parse(body).at("/spec/ephemeralContainers")) {
            pod.withArray("/spec/ephemeralContainers").add(container);
            pod.withArray("/status/ephemeralContainerStatuses")
                    .addObject()
                    .set("name", container.path("name"))
                    .withObject("/state/running");
        }
        return new Response(key, 200, pod.toString());
    }

    private Optional<?> read(String key) {
        if (key.contains("/")) {
            endStoppedContainer(key);
            return key.endsWith("/log") ? Optional.of("") : Optional.ofNullable(objects.get(key));
        }
        ObjectNode list = Json.object();
        list.putArray("items")
                .addAll(
                        objects.keySet().stream()
                                .filter(one -> one.startsWith(key + "/"))
                                .map(objects::get)
                                .toList());
        return Optional.of(list);
    }

    private Optional<JsonNode> change(String key, String type, String body, boolean dryRun)
            throws IOException {
        boolean applies = type.startsWith("apply");
        ObjectNode object = applies ? (ObjectNode) Json.parse(body) : objects.get(key);
        if (object == null || dryRun) {
            return Optional.ofNullable(applies && key.startsWith("pods/") ? admit(object) : object);
        }
        if (type.startsWith("json-patch")) {
            Json.parse(body).forEach(operation -> patch(object, operation));
            if (key.startsWith("pods/") && InPlaceStop.hasStopped(new Pod(object), "server")) {
                stopping.put(key, preStopLooks);
                endStoppedContainer(key);
            }
        } else if (applies && key.startsWith("pods/")) {
            start(Json.name(object), Json.name(object), object);
            keptImages |= key.endsWith("-probe-0");
        } else if (applies) {
            objects.put(key, object);
        } else if (!key.startsWith("pods/")) {
            objects.remove(key);
        } else if (Json.text(Json.parse(body), "/preconditions/uid")
                .equals(new Pod(object).uid())) {
            assertThat(stopping)
                    .as("servers that still answer when their pause has ended")
                    .isEmpty();
            requireNoForwardWouldHang(podKey(Json.name(object)));
            if (objects.containsKey("poddisruptionbudgets/nacos-upgrade")
                    && !PodTemplates.isHelper(object)
                    && !keptImages) {
                throw new AssertionError("no pod has kept the images on the node");
            }
            removePod(podKey(Json.name(object)));
        }
        reconcile();
        afterChange.run();
        return Optional.of(object);
    }

    /**
     * Nacos 3.x waits without a timeout for a peer whose address vanishes while it counts as up.
     */
    private void requireNoForwardWouldHang(String deleted) {
        List<String> servers = addresses.stream().map(Kubernetes::pod).toList();
        if (servers.contains(deleted) && isReady(addresses.get(servers.indexOf(deleted)))) {
            assertThat(
                            servers.stream()
                                    .filter(peer -> !peer.equals(deleted) && pods.containsKey(peer))
                                    .filter(
                                            peer ->
                                                    !pods.get(peer)
                                                            .refuses(
                                                                    new Pod(pods.get(deleted).json)
                                                                            .ip()))
                                    .flatMap(peer -> pods.get(peer).server().stream())
                                    .map(Setup.Server::release))
                    .as("the peers of the running server %s", deleted)
                    .noneMatch(release -> release.startsWith("3."));
        }
    }

    static void patch(ObjectNode object, JsonNode operation) {
        String path = Json.text(operation, "/path");
        String parent = path.substring(0, path.lastIndexOf('/'));
        String field = path.substring(parent.length() + 1).replace("~1", "/");
        if (field.equals("-")) {
            object.withArray(parent).add(operation.path("value"));
        } else if (Json.text(operation, "/op").equals("remove")) {
            object.withObject(parent).remove(field);
        } else {
            object.withObject(parent).set(field, operation.path("value"));
        }
    }

    @Override
    void exec(
            String name,
            String container,
            String script,
            Optional<Path> input,
            OutputStream out,
            Duration limit)
            throws IOException, InterruptedException {
        String given = input.isPresent() ? Files.readString(input.get()) : "";
        if (filterAnswersNone.stream()
                .anyMatch(action -> given.contains("\naction='" + action + "'"))) {
            out.write("none".getBytes(UTF_8));
            return;
        }
        out.write(
                images.run()
                        .faults()
                        .call(
                                "exec " + name,
                                () ->
                                        Optional.ofNullable(pods.get(podKey(name)))
                                                .orElseThrow(
                                                        () -> new IOException(name + " not found"))
                                                .exec(container, script, given)));
        afterChange.run();
    }
}

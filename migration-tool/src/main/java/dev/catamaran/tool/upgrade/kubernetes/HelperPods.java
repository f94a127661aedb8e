package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.ContainerLog;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.platform.TrialClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The pods that the driver runs beside the servers. */
record HelperPods(ApiClient api, Waiter waiter, PodTemplates templates) {

    /**
     * A StatefulSet, so that its pod returns when it is lost, under a name that a Role can list.
     */
    void startCompanion(ContainerSettings settings) throws IOException, InterruptedException {
        String name = templates.names().companion();
        PodTemplates.WithSecret pod = templates.helper(name, settings.companion(), settings);
        JsonNode labels = templates.helperSelector(name);
        ObjectNode set = Kind.STATEFUL_SET.named(name);
        set.withObject("/spec").put("serviceName", name).set("template", pod.template());
        set.withObject("/spec/selector").set("matchLabels", labels);

        api.apply(Kind.SECRET, pod.secretObject());
        api.apply(Kind.SERVICE, companionService(name, labels, templates.port()));
        api.apply(Kind.STATEFUL_SET, set);
        // a drain would stop logins and publishes
        api.apply(Kind.DISRUPTION_BUDGET, WorkloadControl.budget(name, set.at("/spec/selector")));
    }

    /** Members relay clients of 2.x to the second port, and send change notices to the third. */
    static ObjectNode companionService(String name, JsonNode labels, int port) {
        ObjectNode service = Kind.SERVICE.named(name);
        service.withObject("/spec").set("selector", labels);
        ArrayNode ports = service.withArray("/spec/ports");
        ports.addObject().put("name", "server").put("port", port);
        ports.addObject().put("name", "client-rpc").put("port", port + 1000);
        ports.addObject().put("name", "server-rpc").put("port", port + 1001);
        return service;
    }

    Optional<String> logIfCompanionEnded(ContainerSettings settings)
            throws IOException, InterruptedException {
        Pod pod = api.pod(templates.names().companionPod());
        String container = templates.workload().container();
        if (!pod.hasCrashed(container)) {
            return Optional.empty();
        }
        String log = api.log(pod.name(), container, !pod.isTerminated(container));
        return Optional.of(ContainerLog.tail(log, settings.companion()));
    }

    void stopCompanion() throws IOException, InterruptedException {
        String name = templates.names().companion();
        api.delete(Kind.STATEFUL_SET, name);
        api.delete(Kind.DISRUPTION_BUDGET, name);
        api.delete(Kind.SERVICE, name);
        api.delete(Kind.SECRET, name);
    }

    /**
     * Starts Nacos 2.x apart from the cluster, until it has served a login and a config. Returns
     * what was compared.
     */
    List<String> prove(ContainerSettings settings, Member node, TrialClient client)
            throws IOException, InterruptedException {
        TrialClient.Exercise exercise =
                client.begin(node, settings.contextPath(), settings.report());
        String name = templates.names().trial();
        String container = templates.workload().container();
        PodTemplates.WithSecret trial = templates.helper(name, settings.trial(), settings);
        trial.template().withObject("/spec").put("restartPolicy", "Never");
        // with strict mutual TLS, Istio refuses a call to a pod that is in no Service
        trial.template()
                .withObject("/metadata/annotations")
                .put("traffic.sidecar.istio.io/excludeInboundPorts", Integer.toString(node.port()));
        api.apply(Kind.SECRET, trial.secretObject());
        try {
            create(name, trial.template());
            String ip = waiter.forHelper(name, pod -> !pod.ip().isEmpty()).ip();
            String url = "http://" + ApiClient.inUrl(ip) + ":" + node.port();
            ServerAddress address = new ServerAddress(url, settings.contextPath());
            waiter.until(
                    "it to be ready",
                    () -> {
                        if (api.pod(name).isTerminated(container)) {
                            throw new IOException("it did not start");
                        }
                        if (!client.isReady(address)) {
                            return "it does not answer at %s. If its log shows a complete start, check that no NetworkPolicy or service mesh blocks the driver"
                                    .formatted(ip);
                        }
                        return settings.hasStarted(api.log(name, container, false))
                                ? ""
                                : "its console has not started";
                    });
            return exercise.run(address);
        } catch (IOException e) {
            throw new IOException(
                    "the target with this node's settings: %s. Its log:\n%s"
                            .formatted(e.getMessage(), log(name, container, settings.trial())),
                    e);
        } finally {
            remove(name);
            api.delete(Kind.SECRET, name);
        }
    }

    private String log(String pod, String container, Map<String, String> secrets)
            throws InterruptedException {
        try {
            return ContainerLog.tail(api.log(pod, container, false), secrets);
        } catch (IOException neverStarted) {
            return ContainerLog.tail("", secrets);
        }
    }

    /** Reads something in the containers of the {@link PodTemplates#probe probe}. */
    interface ProbeReader<T> {
        T read(Pod probe) throws IOException, InterruptedException;
    }

    /**
     * Has a node pull every image that its next pods need, so that no replacement waits or fails
     * for that.
     */
    <T> T withProbe(JsonNode probe, ProbeReader<T> reader)
            throws IOException, InterruptedException {
        return run(leanest(probe), reader);
    }

    private <T> T run(JsonNode probe, ProbeReader<T> reader)
            throws IOException, InterruptedException {
        String name = templates.names().probe();
        try {
            create(name, probe);
            return reader.read(waiter.forHelper(name, Pod::hasImages));
        } finally {
            remove(name);
        }
    }

    /** A probe must fit on a full node, but a LimitRange may demand more than the least request. */
    private JsonNode leanest(JsonNode probe) throws InterruptedException {
        JsonNode lean = probe.deepCopy();
        for (JsonNode container : lean.at("/spec/containers")) {
            JsonNode requests = container.at("/resources/requests");
            if (requests.has("cpu")) {
                ((ObjectNode) requests).put("cpu", "1m");
            }
        }
        try {
            api.tryPod(Json.pod(templates.names().trial(), lean));
            return lean;
        } catch (IOException refused) {
            return probe;
        }
    }

    /** Fails unless a node can take a pod with these requests, beside those that it has. */
    void proveRoom(String node, JsonNode requests) throws IOException, InterruptedException {
        run(templates.roomProbe(node, requests), Pod::name);
    }

    /** Whether the template names the pod's image, once admission policies have rewritten it. */
    boolean runsImageOfTemplate(Pod pod) throws IOException, InterruptedException {
        String image = Json.text(templates.workload().nacos(), "/image");
        String running =
                pod.image(templates.workload().container()).replace(InPlaceStop.SUFFIX, "");
        JsonNode probe = Json.pod(templates.names().probe(), templates.probe("", List.of(image)));
        return image.equals(running) || new Pod(api.tryPod(probe)).image("nacos-0").equals(running);
    }

    /**
     * Keeps these images, and the operator's, on the servers' nodes until {@link #removeLeftovers}.
     * The kubelet deletes only images without a container, and an ended pod takes no room.
     */
    void keepImages(List<String> images) throws IOException, InterruptedException {
        List<String> nodes =
                api.pods(templates.addresses()).stream()
                        .map(Pod::node)
                        .distinct()
                        .sorted()
                        .toList();
        for (String node : nodes) {
            String name = templates.names().imageKeeper(nodes.indexOf(node));
            if (api.findPod(name)
                    .filter(pod -> pod.node().equals(node) && pod.hasImages())
                    .isEmpty()) {
                JsonNode keeper = templates.probe(node, images);
                WorkloadEdits.useLocalImages(keeper);
                keeper.at("/spec/containers")
                        .forEach(one -> PodTemplates.setCommand((ObjectNode) one, List.of("true")));
                create(name, leanest(keeper));
                waiter.forHelper(name, Pod::hasImages);
            }
        }
    }

    /** A shell in one of the Nacos images that a probe was made with. */
    ContainerShell shell(Pod probe, List<String> images, String image) {
        return api.shell(probe.name(), "nacos-" + images.indexOf(image));
    }

    ReleaseImages releases(Pod probe, List<String> images)
            throws IOException, InterruptedException {
        Map<String, String> releases = new LinkedHashMap<>();
        for (String image : images) {
            releases.put(image, shell(probe, images, image).nacosVersion());
        }
        return new ReleaseImages(releases);
    }

    /** A killed run may have left a trial server running on the production database. */
    void removeLeftovers() throws IOException, InterruptedException {
        remove(templates.names().trial());
        api.delete(Kind.SECRET, templates.names().trial());
        remove(templates.names().probe());
        for (int number = 0; number < templates.addresses().size(); number++) {
            remove(templates.names().imageKeeper(number));
        }
    }

    private void create(String name, JsonNode template) throws IOException, InterruptedException {
        remove(name);
        Waiter.Condition gone = () -> api.has(Kind.POD, name) ? "it still exists" : "";
        waiter.until("an earlier pod " + name + " to end", gone);
        api.apply(Kind.POD, Json.pod(name, template));
    }

    private void remove(String name) throws IOException, InterruptedException {
        for (Pod pod : api.findPod(name).stream().toList()) {
            api.delete(pod, 1);
        }
    }
}

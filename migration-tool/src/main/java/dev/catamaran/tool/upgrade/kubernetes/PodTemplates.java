package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Workload.DATA;
import static dev.catamaran.tool.upgrade.kubernetes.Workload.mountPath;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.tool.companion.ImageVariables;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.HealthCommand;
import dev.catamaran.tool.upgrade.container.MountPoints;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.Replacement;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.kubernetes.api.QuotaRoom;
import dev.catamaran.tool.upgrade.process.Resources;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives the driver's pod templates from the operator's. Pure. Secrets are only referred to.
 *
 * @param addresses those of the nodes
 */
record PodTemplates(Workload workload, Kubernetes target, List<String> addresses) {

    /** The annotation that tells which of the driver's templates a pod was made from. */
    static final String DIGEST = "catamaran/template";

    /** The label of the driver's own pods, whose value is the StatefulSet's name. */
    static final String HELPER_LABEL = "catamaran/upgrade";

    /** The name of a member's container. */
    static final String MEMBER = "catamaran";

    /** Pods change their addresses, and Java would keep using an old one for 30 s. */
    static final String SHORT_DNS_CACHE =
            "-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1";

    /** Begins the name of a variable that stands in for one of the operator's. */
    static final String OWN_PREFIX = "UPGRADED_";

    private static final String NAMESPACE = "UPGRADE_NAMESPACE";
    private static final String SETTINGS_JSON = "SPRING_APPLICATION_JSON";
    private static final String SETTINGS = "/etc/catamaran-settings";

    /**
     * The labels and annotations that turn the sidecar of Istio, Linkerd or Kuma on or off, or set
     * it up.
     */
    private static final Pattern MESH_KEY = Pattern.compile("(^|\\.)(istio|linkerd|kuma)\\.io/");

    static final List<String> PROBES = List.of("startupProbe", "livenessProbe", "readinessProbe");

    /** What a helper pod needs of the template to be scheduled and to reach the database. */
    private static final List<String> SHARED_WITH_HELPERS =
            List.of(
                    "imagePullSecrets",
                    "serviceAccountName",
                    "securityContext",
                    "runtimeClassName",
                    "nodeSelector",
                    "tolerations",
                    "hostAliases",
                    "dnsConfig",
                    "dnsPolicy",
                    "enableServiceLinks");

    /** A pod template, and the name and variables of its Secret. */
    record WithSecret(ObjectNode template, String secretName, Map<String, String> secret) {
        boolean made(Pod pod) {
            return pod.isOf(template);
        }

        /** A variant of the template, with the same digest and Secret. */
        WithSecret with(ObjectNode variant) {
            return new WithSecret(variant, secretName, secret);
        }

        ObjectNode secretObject() {
            return Json.secret(secretName, secret);
        }
    }

    ObjectNames names() {
        return new ObjectNames(workload.name());
    }

    String companionAddress() {
        return names().companion() + ":" + port();
    }

    int port() {
        return Integer.parseInt(addresses.get(0).replaceFirst(".*:", ""));
    }

    /**
     * The template while Nacos 1.x servers and members are mixed. It has a container for each, and
     * a ConfigMap says which one runs in which pod. So the driver can choose the order, works on a
     * stopped server's data, and a deleted pod returns as what it was.
     *
     * @param settings of each pod
     * @param token the members' admin token
     */
    WithSecret transitional(
            Map<String, ContainerSettings> settings, String companion, Optional<String> token) {
        ObjectNode template = base();
        ObjectNode nacos = nacos(template);
        nacos.remove(PROBES);
        mount(template, nacos, "/run/catamaran", "catamaran-run", Map.of("emptyDir", Map.of()));
        Map<String, ?> choices = Map.of("configMap", Map.of("name", names().servers()));
        mount(template, nacos, "/etc/catamaran-servers", "catamaran-servers", choices);
        ObjectNode member = nacos.deepCopy().put("name", MEMBER).put("image", target.image());
        member.remove(List.of("ports", "lifecycle"));
        supervise(nacos, ChosenServer.NACOS1);
        supervise(member, ChosenServer.CATAMARAN);
        shareRequests(nacos, member);
        member.set("readinessProbe", portProbe());
        mount(template, member, SETTINGS, "catamaran-settings", secretVolume(names().servers()));
        Json.addNamed(member, "env", "UPGRADE_POD_NAME")
                .withObject("/valueFrom/fieldRef")
                .put("fieldPath", "metadata.name");
        Map<String, String> variables = new TreeMap<>(settings.values().iterator().next().member());
        variables.put(
                "CATAMARAN_ADDRESS", "$(UPGRADE_POD_NAME)" + Kubernetes.domain(addresses.get(0)));
        variables.put("CATAMARAN_SETTINGS", SETTINGS + "/$(UPGRADE_POD_NAME)");
        variables.put("CATAMARAN_CONFIG_UPSTREAM", "http://" + companion);
        variables.put("CATAMARAN_JAVA_OPTS", SHORT_DNS_CACHE);
        variables.forEach((name, value) -> setVariable(member, name, value));
        template.withArray("/spec/containers").add(member);
        Map<String, String> secret = new TreeMap<>();
        for (Map.Entry<String, ContainerSettings> pod : settings.entrySet()) {
            byte[] process = pod.getValue().process().toJson();
            secret.put(pod.getKey(), Json.canonical(JsonMapper.shared().readTree(process)));
        }
        token.ifPresent(text -> secret.put(JobToken.FILE, text));
        return stamped(template, names().servers(), secret);
    }

    /**
     * Only one of the two containers runs a server, so the pod must need no more room than before.
     */
    private static void shareRequests(ObjectNode nacos, ObjectNode member) {
        if (nacos.path("resources").isEmpty()) {
            return;
        }
        ObjectNode least = Json.object();
        for (String resource : List.of("cpu", "memory")) {
            double whole = QuotaRoom.use(member, resource, false);
            double part = Math.min(whole, resource.equals("cpu") ? 0.01 : 16 << 20);
            if (whole > 0) {
                least.put(resource, QuotaRoom.quantity(resource, part));
                member.withObject("/resources/requests")
                        .put(resource, QuotaRoom.quantity(resource, whole - part));
            }
        }
        nacos.withObject("/resources").set("requests", least);
    }

    /** The operator's own template. */
    WithSecret original() {
        return new WithSecret((ObjectNode) workload.template(), names().servers(), Map.of());
    }

    /** For dry runs: the template that comes between the operator's and the target's. */
    WithSecret interim(ContainerSettings settings, Replacement job) {
        if (job.hasMembers()) {
            return transitional(Map.of("any", settings), "any", Optional.empty());
        }
        return job.hasOutage() ? idle() : ReleaseGuard.addTo(nacos2(settings), "any", this);
    }

    /** The template that stays. */
    WithSecret nacos2(ContainerSettings settings) {
        return nacos(settings, target.nacos2Image(), names().nacos2());
    }

    /** The template of a release that follows another Nacos directly. */
    WithSecret release(ContainerSettings settings, String image, String release) {
        WithSecret next = nacos(settings, image, names().settingsOf(target.nacos2Image()));
        if (!Trait.NACOS_3.test(release)) {
            return next;
        }
        ObjectNode nacos = nacos(next.template());
        for (String probe : PROBES) {
            if (nacos.at("/" + probe + "/httpGet") instanceof ObjectNode call) {
                call.put("path", ServerApi.healthPathOn3x(Json.text(call, "/path")));
            }
            HealthCommand.moveToNacos3(nacos.at("/" + probe + "/exec/command"));
        }
        if (!nacos.has("startupProbe")
                && nacos.get("livenessProbe") instanceof ObjectNode liveness) {
            // Nacos 3.x starts more slowly, and a delay that suited 2.x would have it killed
            int failures = 300 + liveness.path("initialDelaySeconds").asInt(0) / 2;
            ObjectNode startup = liveness.deepCopy().without("initialDelaySeconds");
            startup.put("periodSeconds", 2).put("failureThreshold", failures);
            nacos.set("startupProbe", startup);
        }
        return stamped(next.template(), next.secretName(), next.secret());
    }

    /** A pod in which no server runs, and Catamaran can work on the claim. It is never ready. */
    WithSecret idle() {
        ObjectNode template = base();
        ObjectNode nacos = nacos(template).put("image", target.image());
        nacos.remove(PROBES).remove("lifecycle");
        setCommand(nacos, List.of("sleep", "86400"));
        if (target.isDeployment()) {
            // its controller deletes the pod first, and the kubelet keeps to that grace period
            template.withObject("/spec").put("terminationGracePeriodSeconds", 1);
        }
        nacos.set("readinessProbe", portProbe());
        return stamped(template, names().servers(), Map.of());
    }

    /** An idle pod that is Ready, so that a StatefulSet that starts in order makes the next one. */
    WithSecret readyIdle() {
        ObjectNode template = idle().template();
        nacos(template).remove("readinessProbe");
        template.withObject("/spec").remove("readinessGates");
        return stamped(template, names().servers(), Map.of());
    }

    /** A template whose server starts only once this file exists among its data. */
    ObjectNode awaitingData(JsonNode server, String container, String file) {
        ObjectNode template = (ObjectNode) server.deepCopy();
        addDataVolume(template);
        String script = "until [ -f %s ]; do sleep 0.1; done; sleep 0.5".formatted(file);
        ObjectNode wait =
                helperContainer(container, target.image(), List.of("sh", "-c", script), "16Mi");
        Workload.mountsAt(nacos(template), DATA).forEach(wait.withArray("/volumeMounts")::add);
        template.withArray("/spec/initContainers").add(wait);
        return template;
    }

    private WithSecret nacos(ContainerSettings settings, String image, String secretName) {
        ObjectNode template = base();
        ObjectNode nacos = nacos(template).put("image", image);
        new PluginVolume(workload.name(), target.plugins()).addTo(template, nacos);
        if (!nacos.has("readinessProbe")) {
            nacos.set("readinessProbe", portProbe());
        }
        if (nacos.get("startupProbe") instanceof ObjectNode probe) {
            // as patient as before, but clients are not kept from a server that has started
            int period = probe.path("periodSeconds").asInt(10);
            int delay = probe.path("initialDelaySeconds").asInt(0);
            int failures = probe.path("failureThreshold").asInt(3) + (delay + period - 1) / period;
            probe.put("failureThreshold", failures).remove("initialDelaySeconds");
        }
        Map<String, String> variables = new TreeMap<>(settings.nacos2());
        if (addresses.size() > 1 && !workload.variable("JAVA_OPT").contains(SHORT_DNS_CACHE)) {
            shortenDnsCache(nacos, variables);
        }
        return stamped(template, secretName, overlay(nacos, secretName, variables, settings));
    }

    /**
     * A pod of Nacos 2.x that is set up like a server, but has none of its labels, data or peers.
     *
     * @param name of its Secret, and the value of its label {@code app}
     */
    WithSecret helper(String name, Map<String, String> variables, ContainerSettings settings) {
        ObjectNode template = likeServer(name);
        ObjectNode nacos = nacos(template).put("image", target.nacos2Image());
        nacos.set("resources", helperResources("512Mi"));
        new PluginVolume(workload.name(), target.plugins()).addTo(template, nacos);
        Map<String, String> secret = overlay(nacos, name, variables, settings);
        WorkloadEdits.useLocalImages(template);
        return stamped(template, name, secret);
    }

    /** A pod with the image, variables and files that a server would get, which only waits. */
    ObjectNode withoutServer() {
        ObjectNode template = likeServer(names().probe());
        template.withObject("/spec").put("restartPolicy", "Never");
        setCommand(
                nacos(template).set("resources", helperResources("16Mi")), List.of("sleep", "900"));
        return template;
    }

    private ObjectNode likeServer(String name) {
        ObjectNode template = helperPod(name);
        ObjectNode nacos = (ObjectNode) workload.nacos().deepCopy();
        nacos.retain(
                "name",
                "image",
                "env",
                "envFrom",
                "imagePullPolicy",
                "volumeMounts",
                "securityContext");
        Optional<JsonNode> conf = workload.mountAt(MountPoints.CONF);
        if (conf.isPresent() && !workload.volume(conf.get()).has("hostPath")) {
            JsonNode mount = conf.get();
            for (String file : MountPoints.CONF_FILES) {
                Json.addNamed(nacos, "volumeMounts", Json.text(mount, "/name"))
                        .put("mountPath", MountPoints.CONF + "/" + file)
                        .put("subPath", Path.of(Json.text(mount, "/subPath"), file).toString());
            }
        }
        Json.remove(nacos, "volumeMounts", workload::isClaim);
        Json.remove(nacos, "volumeMounts", workload::isPeerFinder);
        Json.remove(nacos, "volumeMounts", mount -> MountPoints.isWritten(mountPath(mount)));
        addVolumes(template, nacos);
        template.withArray("/spec/containers").add(nacos);
        return template;
    }

    /**
     * A pod that pulls the images to a node, and waits. The containers of these images are nacos-0
     * and so on, and those of the operator's are own-NAME.
     */
    ObjectNode probe(String node, List<String> nacosImages) {
        ObjectNode template = helperPod(names().probe());
        template.withObject("/spec").put("nodeName", node).put("restartPolicy", "Never");
        addSleeper(template, MEMBER, target.image());
        nacosImages.forEach(
                image -> addSleeper(template, "nacos-" + nacosImages.indexOf(image), image));
        for (JsonNode own : Workload.containers(workload.template())) {
            addSleeper(template, "own-" + Json.text(own, "/name"), Json.text(own, "/image"))
                    .put("imagePullPolicy", pullPolicy(own));
        }
        return template;
    }

    /**
     * A pod that mounts the server's new claim. It is scheduled, since only that binds some claims.
     */
    ObjectNode claimProbe(Set<String> nodes) {
        ObjectNode template = helperPod(names().probe());
        WorkloadEdits.requireNodes(template, nodes);
        ObjectNode sleeper = addSleeper(template, MEMBER, target.image());
        mount(template, sleeper, DATA, "data", claimVolume(names().data()));
        return template;
    }

    /** A pod that asks a node for this much room. */
    ObjectNode roomProbe(String node, JsonNode requests) {
        ObjectNode template = helperPod(names().probe());
        template.withObject("/spec").put("nodeName", node).put("restartPolicy", "Never");
        ObjectNode resources =
                addSleeper(template, MEMBER, target.image()).withObject("/resources");
        resources.set("requests", requests).set("limits", requests);
        WorkloadEdits.useLocalImages(template);
        return template;
    }

    private ObjectNode addSleeper(ObjectNode template, String name, String image) {
        ObjectNode container = helperContainer(name, image, List.of("sleep", "900"), "16Mi");
        if (container.path("resources").has("limits")) {
            // the servers' limits, once for each image, would take more of a quota than the upgrade
            ObjectNode limits = container.withObject("/resources").putObject("limits");
            limits.put("cpu", "250m").put("memory", "256Mi");
            limits.retain(workload.nacos().at("/resources/limits").propertyNames());
        }
        template.withArray("/spec/containers").add(container);
        return container;
    }

    /**
     * Adds the volumes that a helper mounts, and the init containers that fill them and touch no
     * lasting storage.
     */
    private void addVolumes(ObjectNode template, JsonNode helper) {
        Set<JsonNode> volumes = new LinkedHashSet<>(volumesOf(helper));
        for (JsonNode init : workload.template().at("/spec/initContainers")) {
            List<JsonNode> own = volumesOf(init);
            if (own.stream().anyMatch(one -> one.has("emptyDir") && volumes.contains(one))
                    && own.stream().allMatch(PodTemplates::isTransient)) {
                // with a server's requests, it would not fit on a full node
                ObjectNode small = (ObjectNode) init.deepCopy();
                template.withArray("/spec/initContainers")
                        .add(small.set("resources", helperResources("16Mi")));
                volumes.addAll(own);
            }
        }
        template.withArray("/spec/volumes").addAll(volumes);
    }

    private static boolean isTransient(JsonNode volume) {
        return Stream.of("emptyDir", "configMap", "secret", "projected").anyMatch(volume::has);
    }

    private List<JsonNode> volumesOf(JsonNode container) {
        return container.path("volumeMounts").valueStream().map(workload::volume).toList();
    }

    /** A template without containers. No selector of the operator's matches it. */
    ObjectNode helperPod(String name) {
        ObjectNode template = Json.object();
        template.withObject("/metadata")
                .set("annotations", helperMetadata("annotations", target.podAnnotations()));
        template.withObject("/metadata")
                .set(
                        "labels",
                        helperMetadata("labels", target.podLabels()).setAll(helperSelector(name)));
        ObjectNode spec = (ObjectNode) workload.template().path("spec").deepCopy();
        spec.retain(SHARED_WITH_HELPERS).put("automountServiceAccountToken", false);
        template.set("spec", spec);
        if (workload.template().at("/spec/affinity/nodeAffinity") instanceof ObjectNode nodes) {
            template.withObject("/spec/affinity").set("nodeAffinity", nodes.deepCopy());
        }
        return template;
    }

    /** The labels that tell a helper pod from all others. */
    ObjectNode helperSelector(String name) {
        return Json.object().put("app", name).put(HELPER_LABEL, workload.name());
    }

    /** A helper must be in a service mesh if the servers are, and outside it if they are not. */
    private ObjectNode helperMetadata(String kind, Map<String, String> ofFile) {
        ObjectNode entries = Json.object();
        workload.template().at("/metadata/" + kind).properties().stream()
                .filter(entry -> MESH_KEY.matcher(entry.getKey()).find())
                .forEach(entry -> entries.set(entry.getKey(), entry.getValue()));
        ofFile.forEach(entries::put);
        return entries;
    }

    ObjectNode helperContainer(String name, String image, List<String> command, String memory) {
        ObjectNode container = Json.object().put("name", name).put("image", image);
        container.put("imagePullPolicy", pullPolicy(workload.nacos()));
        setCommand(container, command);
        if (workload.nacos().get("securityContext") instanceof ObjectNode context) {
            container.set("securityContext", context);
        }
        return container.set("resources", helperResources(memory));
    }

    private static String pullPolicy(JsonNode container) {
        return container.path("imagePullPolicy").asString("IfNotPresent");
    }

    /** A quota may demand limits, and then the servers have them too. */
    private JsonNode helperResources(String memory) {
        ObjectNode resources = Json.object();
        ObjectNode requests = resources.putObject("requests").put("memory", memory);
        // a busy node shares its processors by these requests, so a higher one would starve the
        // server
        long millicores = Math.round(1000 * QuotaRoom.use(workload.template(), "requests.cpu"));
        if (millicores > 0) {
            requests.put("cpu", Math.min(100, millicores) + "m");
        }
        JsonNode limits = workload.nacos().at("/resources/limits");
        return limits.isMissingNode() ? resources : resources.set("limits", limits);
    }

    /**
     * The operator's template with a volume for data, and a member list that DNS cannot shorten.
     */
    private ObjectNode base() {
        ObjectNode template = (ObjectNode) workload.template().deepCopy();
        ObjectNode nacos = nacos(template);
        OperatorWorkload.removeWrapperAndHook(nacos);
        Json.remove(nacos, "volumeMounts", workload::isPeerFinder);
        Json.remove(
                template.withObject("/spec"),
                "initContainers",
                init -> Json.list(init, "/volumeMounts").stream().anyMatch(workload::isPeerFinder));
        if (addresses.size() > 1) {
            String servers = String.join(" ", addresses);
            if (target.handover()) {
                // a copy in another namespace must not join these servers
                Json.remove(nacos, "env", entry -> Json.text(entry, "/name").equals(NAMESPACE));
                Json.addNamed(nacos, "env", NAMESPACE)
                        .withObject("/valueFrom/fieldRef")
                        .put("apiVersion", "v1")
                        .put("fieldPath", "metadata.namespace");
                servers =
                        servers.replace(
                                "." + target.namespace() + ".svc", ".$(" + NAMESPACE + ").svc");
            }
            setVariable(nacos, "NACOS_SERVERS", servers);
        }
        addDataVolume(template);
        return template;
    }

    private void addDataVolume(ObjectNode template) {
        if (Workload.mountsAt(nacos(template), DATA).findAny().isEmpty()) {
            mount(template, nacos(template), DATA, "nacos-data", Map.of("emptyDir", Map.of()));
        }
    }

    private ObjectNode nacos(ObjectNode template) {
        return (ObjectNode) Json.container(template, workload.container());
    }

    /** A probe that needs a quorum would keep OrderedReady from ever starting the second pod. */
    private JsonNode portProbe() {
        ObjectNode probe = Json.object().put("periodSeconds", 1).put("failureThreshold", 2);
        probe.putObject("tcpSocket").put("port", port());
        return probe;
    }

    private static void supervise(ObjectNode container, ChosenServer server) {
        String script = Resources.text("kubernetes/supervise.sh");
        setCommand(
                container,
                List.of("sh", "-c", script, "supervise", server.key(), "" + server.stopSeconds));
    }

    static void setCommand(ObjectNode container, List<String> words) {
        container.set("command", Json.of(words.stream().map(Json::literal).toList()));
    }

    /**
     * Lays variables over a container's by a Secret, and returns its content. What the operator's
     * sources or a Service already give the same value stays with them, so that changing it there
     * works.
     */
    private Map<String, String> overlay(
            ObjectNode container,
            String secretName,
            Map<String, String> variables,
            ContainerSettings settings) {
        Map<String, String> secret = new TreeMap<>();
        String json = variables.getOrDefault(SETTINGS_JSON, "");
        for (Map.Entry<String, String> variable : renameSecrets(container, variables).entrySet()) {
            String name = variable.getKey();
            String value = variable.getValue();
            JsonNode entry = Json.named(container.path("env"), name);
            boolean given =
                    workload.gives(name)
                            || !entry.isMissingNode()
                            || name.matches(".*_SERVICE_(HOST|PORT)");
            Map<String, String> running = settings.process().environment();
            String now =
                    workload.gives(name)
                            ? workload.variable(name)
                            : running.getOrDefault(name, entry.path("value").asString(null));
            String reference = "${" + name + "}";
            if (given && value.equals(now)) {
                continue;
            }
            // Helm restores the entries of env, which beat the Secret
            String own = workload.gives(name) ? workload.variable(name) : "";
            if (!own.isEmpty() && json.contains(reference)) {
                boolean appends = name.endsWith("_PARAM") && value.startsWith(own);
                secret.put(OWN_PREFIX + name, appends ? value.substring(own.length()) : value);
                String standIn = "${" + OWN_PREFIX + name + "}";
                json = json.replace(reference, appends ? reference + standIn : standIn);
            } else {
                secret.put(name, value);
            }
        }
        if (!json.isEmpty()) {
            secret.put(SETTINGS_JSON, json);
        }
        Json.remove(container, "env", entry -> secret.containsKey(Json.text(entry, "/name")));
        ObjectNode source = container.withArrayProperty("envFrom").addObject();
        source.putObject("secretRef").put("name", secretName);
        return secret;
    }

    /**
     * Has the operator's own source fill each {@link ImageVariables#PRIVATE private} variable, so
     * that changing the secret there still works. A value in the template itself moves to the
     * driver's Secret, since the changes to the template go to Git. Returns the variables that
     * remain to be set.
     */
    private Map<String, String> renameSecrets(ObjectNode container, Map<String, String> variables) {
        Map<String, String> rest = new TreeMap<>(variables);
        for (String name : ImageVariables.TRACED) {
            String renamed = ImageVariables.PRIVATE + name;
            if (!workload.gives(name)
                    || !workload.variable(name).equals(variables.get(renamed))
                    || Json.named(container.path("env"), name).has("value")) {
                continue;
            }
            rest.remove(renamed);
            if (Json.named(container.path("env"), name) instanceof ObjectNode entry) {
                entry.put("name", renamed);
            } else {
                // the value comes from envFrom, where the driver's Secret would hide it
                setVariable(container, renamed, "$(" + name + ")");
                setVariable(container, name, ImageVariables.PLACEHOLDER);
                rest.remove(name);
            }
        }
        return rest;
    }

    /**
     * Adds {@link #SHORT_DNS_CACHE} to JAVA_OPT, whose value stays in the operator's ConfigMap or
     * Secret if it is there.
     */
    private void shortenDnsCache(ObjectNode nacos, Map<String, String> variables) {
        JsonNode entry = Json.named(nacos.path("env"), "JAVA_OPT");
        if (entry.has("valueFrom")) {
            ((ObjectNode) entry).put("name", "OWN_JAVA_OPT");
            setVariable(nacos, "JAVA_OPT", "$(OWN_JAVA_OPT) " + SHORT_DNS_CACHE);
        } else if (entry.isMissingNode() && workload.gives("JAVA_OPT")) {
            setVariable(nacos, "JAVA_OPT", "$(JAVA_OPT) " + SHORT_DNS_CACHE);
        } else {
            variables.put(
                    "JAVA_OPT", (workload.variable("JAVA_OPT") + " " + SHORT_DNS_CACHE).strip());
        }
    }

    static void setVariable(ObjectNode container, String name, String value) {
        Json.remove(container, "env", entry -> Json.text(entry, "/name").equals(name));
        Json.addNamed(container, "env", name).put("value", value);
    }

    static Map<String, ?> claimVolume(String claim) {
        return Map.of("persistentVolumeClaim", Map.of("claimName", claim));
    }

    static Map<String, ?> secretVolume(String secret) {
        return Map.of("secret", Map.of("secretName", secret));
    }

    static void mount(
            ObjectNode template,
            ObjectNode container,
            String path,
            String volume,
            Map<String, ?> source) {
        template.withArray("/spec/volumes").add(((ObjectNode) Json.of(source)).put("name", volume));
        Json.addNamed(container, "volumeMounts", volume).put("mountPath", path);
    }

    /** The digest covers the Secret, because a running pod does not follow its changes. */
    private static WithSecret stamped(
            ObjectNode template, String name, Map<String, String> secret) {
        String text = Json.canonical(Json.of(List.of(template, secret)));
        String digest = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
        // a part is enough to tell templates apart, and too little to confirm a guessed secret
        template.withObject("/metadata/annotations").put(DIGEST, digest.substring(0, 8));
        return new WithSecret(template, name, secret);
    }

    static boolean isHelper(JsonNode object) {
        return object.at("/metadata/labels").has(HELPER_LABEL);
    }

    static String digest(JsonNode template) {
        return template.at("/metadata/annotations").path(DIGEST).asString("");
    }

    /** What a pod of the {@link #transitional transitional template} runs. */
    enum ChosenServer {
        NONE(0),
        /**
         * It closes its port and its raft at once, and then waits half a minute for idle threads.
         */
        NACOS1(3),
        CATAMARAN(60);

        /** How long it may take to end before it is killed. */
        final int stopSeconds;

        ChosenServer(int stopSeconds) {
            this.stopSeconds = stopSeconds;
        }

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}

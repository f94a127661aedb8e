package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.YamlText;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What the operator applies from now on, because the old files would restore 1.x. Pure. */
final class FinalFiles {

    static final String MANIFEST = "nacos2.yaml";
    static final String WITH_CONFIG_MAPS = "manifest.yaml";
    static final String SECRET = "nacos2-secret.yaml";
    static final String VALUES = "values.yaml";

    /** Not named .yaml, so that kubectl can apply the folder. */
    static final String PATCH = "manifest.patch";

    private static final String SEPARATOR = "---\n";

    /** The annotations that Kubernetes and kubectl write. */
    private static final String NOTED =
            "(deployment|kubectl|pv|volume|volume\\.beta)\\.kubernetes\\.io/.*";

    private FinalFiles() {}

    /** Where the operator finds a final file or folder. */
    static String path(Kubernetes target, String name) {
        return target.dir() + "/" + Workspace.FINAL + "/" + name;
    }

    /** The files' texts by their names. The StatefulSet and its Services are the upgraded ones. */
    static Map<String, String> of(
            JsonNode statefulSet, List<JsonNode> services, JsonNode secret, String image) {
        List<JsonNode> objects = new ArrayList<>();
        services.forEach(service -> objects.add(declared(Kind.SERVICE, service)));
        objects.add(declared(new Workload(statefulSet, "").kind(), statefulSet));
        Map<String, String> files = new LinkedHashMap<>();
        String head = "# Nacos as it runs now. It needs the Secret of %s, and %s/volumes.yaml.\n";
        files.put(MANIFEST, head.formatted(SECRET, ForGit.FOLDER) + documents(objects));
        files.put(SECRET, secretFile(secret, statefulSet));
        if (isOfHelm(statefulSet)) {
            files.put(VALUES, values(image));
        }
        return files;
    }

    private static String secretFile(JsonNode secret, JsonNode workload) {
        ObjectNode placed = (ObjectNode) secret.deepCopy();
        placed.withObject("/metadata").set("namespace", workload.at("/metadata/namespace"));
        return "# The variables of Nacos, with its secrets.\n" + YamlText.of(placed);
    }

    static String documents(List<JsonNode> objects) {
        return objects.stream().map(YamlText::of).collect(Collectors.joining(SEPARATOR));
    }

    /** Adds the Secrets of an earlier job's file that the template still refers to. */
    static String withEarlierSecrets(String file, String earlier, JsonNode template) {
        StringBuilder all = new StringBuilder(file);
        for (String name : ForGit.referred(template, "secret")) {
            String line = "\n  name: " + name + "\n";
            Stream.of(earlier.split("(?m)^" + SEPARATOR, -1))
                    .filter(document -> document.contains(line) && !file.contains(line))
                    .forEach(document -> all.append(SEPARATOR).append(document));
        }
        return all.toString();
    }

    static String values(String image) {
        // charts join repository and tag with a colon, which also suits NAME@sha256:DIGEST
        int colon = image.lastIndexOf(':');
        boolean hasTag = colon > image.lastIndexOf('/');
        ObjectNode named =
                Json.object().put("repository", hasTag ? image.substring(0, colon) : image);
        named.put("tag", hasTag ? image.substring(colon + 1) : "latest");
        ObjectNode values = Json.object().set("image", named);
        values.putObject("nacos").set("image", named);
        return """
        # Add this to every helm upgrade, with -f. The charts of nacos-k8s have either key.
        # They have no values for the other changes, which git/helm/post-render.sh adds.
        """
                + YamlText.of(values);
    }

    /**
     * Helm restores a mount that the chart declares, and no value is known that would name the new
     * claim.
     */
    static Optional<String> chartWarning(Workload workload) {
        JsonNode declared = Json.object().set("spec", WorkloadEdits.declaredSpec(workload));
        if (new Workload(declared, workload.container()).mountAt(Workload.DATA).isEmpty()
                || !isOfHelm(workload.json())
                || !WorkloadEdits.hasAddedClaim(workload.template())) {
            return Optional.empty();
        }
        return Optional.of(
                "The data is not durable yet: the next helm upgrade would start the server on the chart's empty volume. Use the driver's post-renderer, or make the chart mount the claim %s at %s."
                        .formatted(new ObjectNames(workload.name()).data(), Workload.DATA));
    }

    /**
     * Helm restores the probes that a chart declares, and Nacos 3.x fails those of older charts.
     */
    static Optional<String> probeWarning(Workload before, JsonNode upgraded) {
        return isOfHelm(before.json())
                        && probesOldRoute(before)
                        && !probesOldRoute(new Workload(upgraded, before.container()))
                ? Optional.of(
                        "Change the chart before the next helm upgrade, which would restore probes"
                                + " that Nacos 3.x fails. In its probes, "
                                + ServerApi.healthPathAdvice()
                                + ", or use the driver's post-renderer.")
                : Optional.empty();
    }

    private static boolean probesOldRoute(Workload workload) {
        return PodTemplates.PROBES.stream()
                .map(probe -> workload.nacos().path(probe).toString())
                .anyMatch(probe -> !probe.equals(ServerApi.healthPathOn3x(probe)));
    }

    static boolean isOfHelm(JsonNode statefulSet) {
        return statefulSet.at("/metadata/annotations").has("meta.helm.sh/release-name");
    }

    /** An object without what Kubernetes has noted in it. */
    static JsonNode declared(Kind kind, JsonNode live) {
        ObjectNode object = kind.named(Json.name(live));
        ObjectNode metadata =
                ((ObjectNode) live.path("metadata").deepCopy())
                        .retain("name", "namespace", "labels", "annotations");
        if (metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove(
                    annotations.propertyNames().stream()
                            .filter(key -> key.matches(NOTED))
                            .toList());
        }
        object.set("metadata", metadata);
        if (kind == Kind.CONFIG_MAP) {
            return object.setAll(((ObjectNode) live.deepCopy()).retain("data", "binaryData"));
        }
        ObjectNode spec = (ObjectNode) live.path("spec").deepCopy();
        if (!spec.path("clusterIP").asString("").equals("None")) {
            spec.remove(List.of("clusterIP", "clusterIPs"));
        }
        spec.remove("volumeName");
        if (spec.has("template")) {
            metadata.withObject("/annotations")
                    .put(RolloutHold.APPLIED, PodTemplates.digest(spec.path("template")));
        }
        // a declared partition would end the hold of an open handover
        if (spec.at("/updateStrategy/rollingUpdate") instanceof ObjectNode rolling
                && rolling.path("partition").asInt(0) == 0) {
            rolling.remove("partition");
        }
        return object.set("spec", spec);
    }

    /** The smallest change to the operator's manifest that gives it this template. */
    static String patch(Workload workload, JsonNode template) {
        return """
        # What the upgrade has changed, as a strategic merge patch for kustomize or kubectl patch.
        # It needs the Secret of %s. %s shows any ports that the Services have got.
        """
                        .formatted(SECRET, MANIFEST)
                + YamlText.of(changes(workload, template));
    }

    /** The same as an object. */
    static ObjectNode changes(Workload workload, JsonNode template) {
        ObjectNode spec =
                ((ObjectNode) workload.json().path("spec").deepCopy()).set("template", template);
        return workload.kind()
                .named(workload.name())
                .set("spec", difference("spec", WorkloadEdits.declaredSpec(workload), spec));
    }

    private static JsonNode difference(String field, JsonNode before, JsonNode after) {
        if (before.isObject() && after.isObject()) {
            ObjectNode changed = Json.object();
            before.propertyNames().stream()
                    .filter(key -> !after.has(key))
                    .forEach(changed::putNull);
            for (String key : after.propertyNames()) {
                if (!after.path(key).equals(before.path(key))) {
                    changed.set(key, difference(key, before.path(key), after.path(key)));
                }
            }
            return changed;
        }
        if (!field.matches("containers|initContainers|env|volumes|volumeMounts")) {
            return after;
        }
        String key = field.equals("volumeMounts") ? "mountPath" : "name";
        Map<JsonNode, JsonNode> earlier = new LinkedHashMap<>();
        before.forEach(entry -> earlier.put(entry.path(key), entry));
        ArrayNode changed = Json.object().arrayNode();
        for (JsonNode entry : after) {
            JsonNode old =
                    Objects.requireNonNullElse(earlier.remove(entry.path(key)), Json.object());
            if (!entry.equals(old)) {
                changed.addObject()
                        .set(key, entry.path(key))
                        .setAll((ObjectNode) difference("", old, entry));
            }
        }
        earlier.keySet()
                .forEach(name -> changed.addObject().set(key, name).put("$patch", "delete"));
        return changed;
    }

    /**
     * The files that describe the upgraded pods without the driver's Secret. Those in {@link
     * #FOLDER} are for Git. They hold only the driver's changes, because any of the operator's own
     * values may be a secret. Pure.
     */
    static final class ForGit {

        static final String FOLDER = "git";

        /** The names that {@link Workload#servicePatch} and {@link Workload#consolePatch} give. */
        private static final String ADDED_PORT = "(client|server)-grpc|console-\\d+";

        private ForGit() {}

        /**
         * The files' texts by their paths below the final folder.
         *
         * @param before the workload that ran the earlier release
         * @param after the workload as it is now, without the hold
         * @param configMaps those that its template refers to
         * @param claims the one that the driver has added, if any
         */
        static Map<String, String> of(
                Workload before,
                String earlierRelease,
                Workload after,
                List<JsonNode> services,
                List<JsonNode> configMaps,
                List<JsonNode> claims) {
            List<JsonNode> own = new ArrayList<>();
            List<JsonNode> added = new ArrayList<>();
            for (JsonNode map : configMaps) {
                (PluginVolume.isPart(Json.name(map), after.name()) ? added : own)
                        .add(declared(Kind.CONFIG_MAP, map));
            }
            claims.forEach(claim -> added.add(declared(Kind.CLAIM, claim)));
            services.forEach(service -> own.add(declared(Kind.SERVICE, service)));
            own.add(declared(after.kind(), after.json()));

            Map<String, String> files = new LinkedHashMap<>();
            files.put(
                    WITH_CONFIG_MAPS,
                    """
                    # Nacos as it runs now, in place of your manifest. It needs git/volumes.yaml, and these Secrets: %s.
                    # Keep it out of Git: it has any password that a ConfigMap or the template holds.
                    """
                                    .formatted(
                                            String.join(", ", referred(after.template(), "secret")))
                            + documents(own));
            files.put(
                    FOLDER + "/volumes.yaml",
                    """
                    # The plugins and the claim that the driver has added, if any. A new installation needs them first.
                    # Apply them with kubectl apply --server-side, since plugins are too large for an annotation or a Helm release.
                    """
                            + documents(added.isEmpty() ? List.of(Json.listOf(added)) : added));
            files.put(
                    FOLDER + "/from-" + earlierRelease + "/kustomization.yaml",
                    component(before, after, services));
            files.put(FOLDER + "/helm/values.yaml", values(Json.text(after.nacos(), "/image")));
            files.put(FOLDER + "/helm/plugin.yaml", Resources.text("kubernetes/helm-plugin.yaml"));
            files.put(
                    FOLDER + "/helm/post-render.sh",
                    Resources.text("kubernetes/post-render.sh")
                            .replace(
                                    "kind=KIND name=NAME namespace=NAMESPACE",
                                    "kind=%s name=%s namespace=%s"
                                            .formatted(
                                                    after.kind().title,
                                                    Bash.quoted(after.name()),
                                                    Bash.quoted(
                                                            Json.text(
                                                                    after.json(),
                                                                    "/metadata/namespace")))));
            return files;
        }

        /** The names of the objects that a template refers to. The kind is configMap or secret. */
        static Set<String> referred(JsonNode template, String kind) {
            Set<String> names = new TreeSet<>();
            for (String field : List.of(kind, kind + "Ref", kind + "KeyRef")) {
                for (JsonNode one : template.findValues(field)) {
                    names.add(one.path("secretName").asString(Json.text(one, "/name")));
                }
            }
            names.remove("");
            return names;
        }

        private static String component(Workload before, Workload after, List<JsonNode> services) {
            ObjectNode component =
                    Json.object()
                            .put("apiVersion", "kustomize.config.k8s.io/v1alpha1")
                            .put("kind", "Component");
            ArrayNode patches = component.putArray("patches");
            ObjectNode workload = changes(before, after.template());
            workload.withObject("/metadata/annotations")
                    .put(RolloutHold.APPLIED, PodTemplates.digest(after.template()));
            // a declared value would end the hold at the first apply
            RolloutHold.declaredField(before)
                    .ifPresent(
                            field ->
                                    workload.withObject(field.head())
                                            .putNull(field.last().getMatchingProperty()));
            addPatch(patches, workload);
            for (JsonNode service : services) {
                ObjectNode patch = Kind.SERVICE.named(Json.name(service));
                List<JsonNode> ports = Json.list(service, "/spec/ports");
                if (ports.stream().anyMatch(port -> Json.text(port, "/name").matches(ADDED_PORT))) {
                    for (JsonNode port : ports) {
                        // clients derive the node port of gRPC, and Kubernetes may choose the
                        // others
                        ObjectNode copy = (ObjectNode) port.deepCopy();
                        patch.withArray("/spec/ports")
                                .add(
                                        Json.text(port, "/name").equals("client-grpc")
                                                ? copy
                                                : copy.without("nodePort"));
                    }
                }
                if (service.at("/spec/publishNotReadyAddresses").asBoolean(false)) {
                    patch.withObject("/spec").put("publishNotReadyAddresses", true);
                }
                if (patch.has("spec")) {
                    addPatch(patches, patch);
                }
            }
            return """
            # What the upgrade has changed, as a kustomize component. It overrides the chart's values, also the image.
            # Apply the folders of several upgrades in the order of their releases.
            """
                    + YamlText.of(component);
        }

        private static void addPatch(ArrayNode patches, ObjectNode patch) {
            ObjectNode entry = patches.addObject();
            entry.putObject("target")
                    .put("kind", Json.text(patch, "/kind"))
                    .put("name", Json.name(patch));
            entry.put("patch", YamlText.of(patch));
        }
    }

    /** The driver's Secret with the servers' variables, which its final file follows. */
    record SettingsSecret(ApiClient api, Workspace workspace, Kubernetes target)
            implements StoredVariables {

        @Override
        public void edit(Edit edit) throws IOException, InterruptedException {
            Workload workload = api.workload(target);
            String name =
                    workload.nacos().path("envFrom").findValuesAsString("name").stream()
                            .filter(
                                    one ->
                                            one.matches(
                                                    workload.name() + "-nacos(2|-\\p{XDigit}{8})"))
                            .reduce((earlier, later) -> later)
                            .orElseThrow(
                                    () ->
                                            new IOException(
                                                    "the pods lack the Secret that an upgrade by"
                                                            + " Catamaran adds"));
            // the Role may not get a Secret, but the answer to an empty patch has it
            JsonNode secret = api.patch(Kind.SECRET, name, Json.of(List.of()), true);
            Map<String, String> variables = new TreeMap<>();
            for (Map.Entry<String, JsonNode> entry : secret.path("data").properties()) {
                byte[] value = Base64.getDecoder().decode(entry.getValue().asString());
                variables.put(entry.getKey(), new String(value, UTF_8));
            }
            Map<String, String> changes = edit.changes(variables);
            if (!changes.isEmpty()) {
                variables.putAll(changes);
                ObjectNode changed = Json.secret(name, variables);
                api.apply(Kind.SECRET, changed);
                String file = secretFile(changed, workload.json());
                file = withEarlierSecrets(file, workspace.readFinal(SECRET), workload.template());
                workspace.writeFinal(Map.of(SECRET, file));
            }
        }

        @Override
        public List<String> finish() {
            return List.of(
                    "the Secret of %s has the new settings. Replace any copy that you keep, since it would restore the old secrets."
                            .formatted(path(target, SECRET)));
        }
    }
}

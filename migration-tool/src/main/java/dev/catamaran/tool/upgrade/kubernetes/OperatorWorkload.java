package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.YamlText;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adapts the upgrade to a StatefulSet that the Kubernetes operator of nacos-k8s has created. */
final class OperatorWorkload {
    /** Not named .yaml, so that kubectl can apply the folder. */
    static final String PATCH = "nacos-resource.patch";

    /** The command waits until every pod answers a ping, and then runs the image's entry point. */
    private static final Pattern WRAPPER =
            Pattern.compile(
                    "(?s)(for element in |array=\\().*ping .*\"init success\"\\s*&&\\s*(exec"
                            + " )?bin/docker-startup\\.sh");

    private static final String RAFT = Workload.DATA + "/protocol/raft";

    private OperatorWorkload() {}

    /** The labels stay when the owner reference is removed. */
    static boolean made(Workload workload) {
        ObjectNode labels = Json.object().put("app", workload.name());
        return workload.hasLabels(labels.put("middleware", "nacos").put("component", "nacos"));
    }

    static boolean hasWrapper(JsonNode container) {
        return container.path("command").size() == 3
                && WRAPPER.matcher(Json.text(container, "/command/2")).matches();
    }

    private static boolean deletesRaftAtStop(JsonNode container) {
        return Json.text(container, "/lifecycle/preStop/exec/command/2").equals("rm -rf " + RAFT);
    }

    /** The next image may lack ping, and the next server needs the raft data. */
    static void removeWrapperAndHook(ObjectNode container) {
        if (hasWrapper(container)) {
            container.remove("command");
        }
        if (deletesRaftAtStop(container)) {
            container.withObject("/lifecycle").remove("preStop");
        }
    }

    /** Keeps the preStop hook of a pod that is about to be deleted from deleting its records. */
    static void protectRaftData(ApiClient api, Pod pod, Workload workload)
            throws IOException, InterruptedException {
        // a single server that is moving to a claim has been copied, and its container is ending
        boolean isMoving = WorkloadEdits.hasAddedClaim(workload.template()) && !pod.hasAddedClaim();
        if (workload.keepsData()
                && !isMoving
                && pod.runs(workload.container())
                && deletesRaftAtStop(Json.container(pod.json(), workload.container()))) {
            api.shell(pod.name(), workload.container())
                    .text(Bash.script("kubernetes/protect-folder.sh", RAFT, "/usr/local/bin"));
        }
    }

    /**
     * The merge patch with which the Nacos resource describes the upgraded pods. The resource has
     * no envFrom, so each variable refers to its Secret.
     *
     * @param needed the names of the target's variables, which a Secret of an earlier job may hold
     */
    static String resourcePatch(
            Workload before, PodTemplates.WithSecret upgraded, Set<String> needed) {
        JsonNode nacos = Json.container(upgraded.template(), before.container());
        ObjectNode spec =
                ((ObjectNode) nacos.deepCopy()).retain("image", "livenessProbe", "readinessProbe");
        ArrayNode env = spec.putArray("env");
        List<String> secrets = nacos.path("envFrom").findValuesAsString("name");
        Set<String> names = new TreeSet<>(needed);
        names.add("JAVA_OPT");
        names.addAll(upgraded.secret().keySet());
        for (String name : names) {
            boolean isNew = upgraded.secret().containsKey(name);
            boolean isInEnv = !Json.named(nacos.path("env"), name).isMissingNode();
            if (isNew || (secrets.size() > 1 && !isInEnv)) {
                env.addObject()
                        .put("name", name)
                        .withObject("/valueFrom/secretKeyRef")
                        .put("name", secrets.get(secrets.size() - (isNew ? 1 : 2)))
                        .put("key", name)
                        .put("optional", !isNew);
            }
        }
        List<String> generated = generatedVariables(nacos);
        Json.list(nacos, "/env").stream()
                .filter(entry -> !generated.contains(Json.text(entry, "/name")))
                .forEach(env::add);
        return "# A merge patch for the Nacos resource. It repeats the values of its spec.env.\n"
                + YamlText.of(Json.object().set("spec", spec));
    }

    /** The operator appends its own variables to spec.env, and begins with one of two names. */
    private static List<String> generatedVariables(JsonNode container) {
        List<String> names = Json.names(container, "/env");
        int first =
                Math.max(names.lastIndexOf("PREFER_HOST_MODE"), names.lastIndexOf("FUNCTION_MODE"));
        return names.stream()
                .skip(first < 0 ? names.size() : first)
                .filter(name -> !name.equals("JAVA_OPT"))
                .toList();
    }

    static String advice(Kubernetes target) {
        if (!target.plugins().jars().isEmpty()) {
            return "Leave the Nacos operator stopped. Its resource cannot describe the plugins, so it would restart the pods without them. Use %s from now on."
                    .formatted(FinalFiles.path(target, FinalFiles.WITH_CONFIG_MAPS));
        }
        return ("Before you start the Nacos operator again, change its resource, or it restores the"
                    + " old release: kubectl -n %s patch nacos %s --type=merge --patch-file %s. The"
                    + " operator then restarts the pods, and restores its preStop hook, which"
                    + " deletes a pod's raft data. Leave it stopped for a single server, which"
                    + " would lose data, and for Nacos 3.x, which lacks the route of its status"
                    + " check. Use %s in that case.")
                .formatted(
                        target.namespace(),
                        target.workload(),
                        Bash.quoted(FinalFiles.path(target, PATCH)),
                        FinalFiles.MANIFEST);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.upgrade.container.ImageName;
import dev.catamaran.tool.upgrade.container.MountPoints;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Decides from a StatefulSet and the objects around it what would stop the upgrade. */
record WorkloadFindings(Workload workload, List<Finding> findings) {

    /** The driver cannot see whether these are settled, so the operator says so by --accept. */
    static final Set<String> ACCEPTABLE = Set.of("gitops", "network-policy");

    /** The labels, annotations and field managers of Argo CD, Flux and Fleet. */
    private static final Pattern GITOPS =
            Pattern.compile(
                    "argocd\\.argoproj\\.io/(instance|tracking-id)|(kustomize|helm)\\.toolkit\\.fluxcd\\.io/name"
                        + "|objectset\\.rio\\.cattle\\.io/id|(argocd.*|kustomize|helm)-controller");

    /** The names that the driver adds must fit into 63 characters. */
    private static final int MAX_NAME = 40;

    static List<Finding> of(
            Workload workload,
            Kubernetes target,
            ObjectReader objects,
            boolean offline,
            Set<String> accepted)
            throws IOException, InterruptedException {
        WorkloadFindings all = new WorkloadFindings(workload, new ArrayList<>());
        all.controllers(objects.list(Kind.AUTOSCALER));
        all.networkPolicies(objects.list(Kind.NETWORK_POLICY));
        all.shape(offline);
        Stream.of(target.image(), target.nacos2Image())
                .filter(ImageName::floats)
                .map(ImageName::floatingFinding)
                .forEach(all.findings::add);
        if (objects.find(Kind.DISRUPTION_BUDGET, "").isEmpty()) {
            all.add(
                    "kubernetes-version",
                    "the cluster has no policy/v1, so it is older than Kubernetes 1.21",
                    "upgrade Kubernetes first, or " + Finding.OTHER_WAYS);
        }
        all.findings.removeIf(
                one -> ACCEPTABLE.contains(one.check()) && accepted.contains(one.check()));
        return all.findings;
    }

    private void controllers(List<JsonNode> autoscalers) {
        JsonNode metadata = workload.json().path("metadata");
        for (JsonNode owner : metadata.path("ownerReferences")) {
            add(
                    "operator",
                    "the workload belongs to the %s %s, whose operator would undo each step"
                            .formatted(Json.text(owner, "/kind"), Json.text(owner, "/name")),
                    ("scale the operator's Deployment to 0, and then run: kubectl -n %s patch %s %s"
                         + " --type=merge -p '{\"metadata\":{\"ownerReferences\":null}}'")
                            .formatted(
                                    Json.text(metadata, "/namespace"),
                                    workload.kind().resource,
                                    workload.name()));
        }
        List<String> marks = new ArrayList<>(metadata.path("labels").propertyNames());
        marks.addAll(metadata.path("annotations").propertyNames());
        metadata.path("managedFields").forEach(one -> marks.add(Json.text(one, "/manager")));
        marks.removeIf(GITOPS.asMatchPredicate().negate());
        if (!marks.isEmpty()) {
            add(
                    "gitops",
                    "a GitOps controller manages the workload (%s), and a sync would restore the old release"
                            .formatted(marks.get(0)),
                    "suspend its sync until the final manifest is in Git, and"
                            + " say so with --accept gitops");
        }
        for (JsonNode autoscaler : autoscalers) {
            JsonNode target = autoscaler.at("/spec/scaleTargetRef");
            if (Json.text(target, "/kind").equals(workload.kind().title)
                    && Json.text(target, "/name").equals(workload.name())) {
                String name = Json.name(autoscaler);
                String evidence = name + " may add or remove servers during a step";
                add("autoscaler", evidence, "kubectl delete hpa " + name);
            }
        }
    }

    private void networkPolicies(List<JsonNode> policies) {
        for (JsonNode policy : policies) {
            // a policy of the database selects the servers among its sources
            if (policy.path("spec").findValues("podSelector").stream()
                    .anyMatch(selector -> workload.hasLabels(selector.path("matchLabels")))) {
                add(
                        "network-policy",
                        "the NetworkPolicy %s may apply to the servers"
                                .formatted(Json.name(policy)),
                        ("allow clients to reach the servers at 9848, and at 8080 for the console"
                             + " of 3.x. Allow 7848 and 9849 between the servers. Allow the pods"
                             + " labelled %s=%s all traffic with each other and with the servers,"
                             + " and let them reach DNS, the API server and the database, also in"
                             + " another namespace. Then give --accept network-policy")
                                .formatted(PodTemplates.HELPER_LABEL, workload.name()));
            }
        }
    }

    private void shape(boolean offline) {
        JsonNode set = workload.json();
        boolean isDeployment = workload.isDeployment();
        if (!workload.isSingleServer()
                && (isDeployment
                        || workload.replicas() < (offline ? 2 : 3)
                        || workload.variable("MODE").equals("standalone"))) {
            add(
                    "no-cluster",
                    isDeployment
                            ? "the Deployment is not one server with MODE=standalone, and its pods"
                                    + " have no lasting names"
                            : "the StatefulSet is neither one standalone server nor a cluster of"
                                    + " three or more",
                    !isDeployment && workload.replicas() == 2 && !offline
                            ? UpgradePolicy.OFFLINE_OFFER
                            : Finding.OTHER_WAYS);
        }
        if (isDeployment
                && (set.at("/spec/paused").asBoolean(false)
                        || set.at("/status/replicas").asInt(0) > workload.replicas())) {
            String evidence = "a rollout of the Deployment is paused or has not ended";
            add("rollout", evidence, "finish it, or undo it");
        }
        if (!workload.isSingleServer()
                && !offline
                && workload.variable("EMBEDDED_STORAGE").equals("embedded")
                && !workload.variable("SPRING_DATASOURCE_PLATFORM").equalsIgnoreCase("mysql")) {
            String evidence = "the cluster keeps its configuration in embedded Derby";
            add("embedded-storage", evidence, UpgradePolicy.EMBEDDED_STORAGE.remedy());
        }
        // the current revision lags until the last pod is ready, which a chart may delay by minutes
        if (!Json.text(workload.strategy(), "/type").equals("OnDelete")
                && !set.at("/status/currentRevision").equals(set.at("/status/updateRevision"))
                && workload.hasOutdatedPods()) {
            add("rollout", "a rollout of the StatefulSet has not ended", "finish it, or undo it");
        }
        JsonNode pod = workload.template().path("spec");
        JsonNode nacos = workload.nacos();
        unsupported(nacos.isMissingNode(), "has no container " + workload.container());
        unsupported(workload.name().length() > MAX_NAME, "has too long a name");
        unsupported(set.at("/spec/ordinals/start").asInt(0) != 0, "sets ordinals");
        unsupported(nacos.has("command") && !OperatorWorkload.hasWrapper(nacos), "sets command");
        unsupported(nacos.has("args"), "sets args");
        // the trial has a network of its own, but members would be called by their pods' names
        unsupported(
                !workload.isSingleServer() && pod.path("hostNetwork").asBoolean(false),
                "sets hostNetwork");
        for (String key : List.of("hostPID", "shareProcessNamespace")) {
            unsupported(pod.path(key).asBoolean(false), "sets " + key);
        }
        unsupported(
                restricts(pod) || restricts(nacos),
                "does not run Nacos as root in a writable container, as the images need");
        for (JsonNode mount : nacos.path("volumeMounts")) {
            String path = Workload.mountPath(mount);
            unsupported(
                    MountPoints.isUnsupported(path),
                    "mounts %s, which the next images cannot share".formatted(path));
        }
    }

    private static boolean restricts(JsonNode podOrContainer) {
        JsonNode securityContext = podOrContainer.path("securityContext");
        return securityContext.path("runAsUser").asInt(0) != 0
                || securityContext.path("readOnlyRootFilesystem").asBoolean(false);
    }

    private void unsupported(boolean applies, String what) {
        if (applies) {
            add("unsupported", "the " + workload.kind().title + " " + what, Finding.OTHER_WAYS);
        }
    }

    private void add(String check, String evidence, String remedy) {
        findings.add(new Finding("", check, evidence, remedy));
    }
}

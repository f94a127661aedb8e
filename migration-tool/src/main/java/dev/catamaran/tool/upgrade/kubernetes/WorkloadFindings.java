package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.upgrade.container.ImageName;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Decides from a StatefulSet and the objects around it what would stop the upgrade. */
final class WorkloadFindings {

    /** The driver cannot see whether these are settled, so the operator says so by --accept. */
    static final Set<String> ACCEPTABLE = Set.of("gitops", "network-policy");

    /** The labels, annotations and field managers of Argo CD, Flux and Fleet. */
    private static final Pattern GITOPS =
            Pattern.compile(
                    "argocd\\.argoproj\\.io/(instance|tracking-id)|(kustomize|helm)\\.toolkit\\.fluxcd\\.io/name"
                        + "|objectset\\.rio\\.cattle\\.io/id|(argocd.*|kustomize|helm)-controller");

    /** Mounts that would hide the next image's programs, or hold a part of the records. */
    private static final Pattern UNSUPPORTED_MOUNT =
            Pattern.compile(
                    "/home|/opt|" + HOME + "(/conf|/plugins|/(bin|target)(/.*)?|/data/.+)?");

    /** The names that the driver adds must fit into 63 characters. */
    private static final int MAX_NAME = 40;

    private final Workload workload;
    private final List<Finding> findings = new ArrayList<>();

    private WorkloadFindings(Workload workload) {
        this.workload = workload;
    }

    static List<Finding> of(
            Workload workload, Kubernetes target, ObjectReader objects, Set<String> accepted)
            throws IOException, InterruptedException {
        WorkloadFindings all = new WorkloadFindings(workload);
        all.controllers(objects.list(Kind.AUTOSCALER));
        all.networkPolicies(objects.list(Kind.NETWORK_POLICY));
        all.shape();
        all.images(target, objects);
        all.findings.removeIf(
                one -> ACCEPTABLE.contains(one.check()) && accepted.contains(one.check()));
        return all.findings;
    }

    private void controllers(List<JsonNode> autoscalers) {
        JsonNode metadata = workload.statefulSet().path("metadata");
        for (JsonNode owner : metadata.path("ownerReferences")) {
            add(
                    "operator",
                    "the StatefulSet belongs to the %s %s, whose operator would undo each step"
                            .formatted(Json.text(owner, "/kind"), Json.text(owner, "/name")),
                    "scale the operator to 0, and remove metadata.ownerReferences of the"
                            + " StatefulSet");
        }
        Stream.of(
                        metadata.path("labels").propertyNames().stream(),
                        metadata.path("annotations").propertyNames().stream(),
                        Json.list(metadata, "/managedFields").stream()
                                .map(one -> Json.text(one, "/manager")))
                .flatMap(names -> names)
                .filter(GITOPS.asMatchPredicate())
                .findFirst()
                .ifPresent(
                        mark ->
                                add(
                                        "gitops",
                                        "a GitOps controller manages the StatefulSet (%s), and a sync would restore the old release"
                                                .formatted(mark),
                                        "suspend its sync until the final manifest is in Git, and"
                                                + " say so with --accept gitops"));
        for (JsonNode autoscaler : autoscalers) {
            JsonNode target = autoscaler.at("/spec/scaleTargetRef");
            if (Json.text(target, "/kind").equals("StatefulSet")
                    && Json.text(target, "/name").equals(workload.name())) {
                add(
                        "autoscaler",
                        "%s may add or remove servers during a step"
                                .formatted(Json.name(autoscaler)),
                        "kubectl delete hpa " + Json.name(autoscaler));
            }
        }
    }

    private void networkPolicies(List<JsonNode> policies) {
        for (JsonNode policy : policies) {
            if (workload.hasLabels(policy.at("/spec/podSelector/matchLabels"))) {
                add(
                        "network-policy",
                        "the NetworkPolicy %s may apply to the servers"
                                .formatted(Json.name(policy)),
                        ("allow 9848 from clients, 9849 between the servers, and all traffic"
                                        + " between them and the pods labelled %s=%s. Then give"
                                        + " --accept network-policy")
                                .formatted(PodTemplates.HELPER_LABEL, workload.name()));
            }
        }
    }

    private void shape() {
        JsonNode set = workload.statefulSet();
        if (workload.isSingleServer()) {
            if (!workload.keepsData()) {
                add(
                        "no-claim",
                        "no claim keeps %s, so a new pod would have none of this server's data"
                                .formatted(Workload.DATA),
                        "start a server with a claim, and carry everything to it with catamaran"
                                + " migrate --include all");
            }
        } else if (workload.replicas() < 3 || workload.variable("MODE").equals("standalone")) {
            add(
                    "no-cluster",
                    "the StatefulSet is neither one standalone server nor a cluster of three or"
                            + " more",
                    "see catamaran plan");
        }
        if (!workload.isSingleServer()
                && workload.variable("EMBEDDED_STORAGE").equals("embedded")) {
            add(
                    "embedded-storage",
                    "the servers keep their configuration in embedded storage",
                    "move it to MySQL first, with catamaran schema import-derby");
        }
        // the current revision lags until the last pod is ready, which a chart may delay by minutes
        if (!Json.text(workload.strategy(), "/type").equals("OnDelete")
                && !set.at("/status/currentRevision").equals(set.at("/status/updateRevision"))
                && set.at("/status/updatedReplicas").asInt(0) < workload.replicas()) {
            add("rollout", "a rollout of the StatefulSet has not ended", "finish it, or undo it");
        }
        JsonNode pod = workload.template().path("spec");
        JsonNode nacos = workload.nacos();
        unsupported(nacos.isMissingNode(), "has no container " + workload.container());
        unsupported(workload.name().length() > MAX_NAME, "has too long a name");
        unsupported(set.at("/spec/ordinals/start").asInt(0) != 0, "sets ordinals");
        for (String key : List.of("command", "args")) {
            unsupported(nacos.has(key), "sets " + key);
        }
        for (String key : List.of("hostNetwork", "hostPID", "shareProcessNamespace")) {
            unsupported(pod.path(key).asBoolean(false), "sets " + key);
        }
        unsupported(
                Stream.of(pod, nacos)
                        .map(one -> one.path("securityContext"))
                        .anyMatch(
                                context ->
                                        context.path("runAsUser").asInt(0) != 0
                                                || context.path("readOnlyRootFilesystem")
                                                        .asBoolean(false)),
                "does not run Nacos as root in a writable container, as the images need");
        for (JsonNode mount : nacos.path("volumeMounts")) {
            String path = Workload.mountPath(mount);
            unsupported(
                    UNSUPPORTED_MOUNT.matcher(path).matches(),
                    "mounts %s, which the next images cannot share".formatted(path));
        }
    }

    private void images(Kubernetes target, ObjectReader objects)
            throws IOException, InterruptedException {
        String image = Json.text(workload.nacos(), "/image");
        if (!image.isEmpty() && ImageName.floats(image)) {
            String running =
                    objects.find(Kind.POD, workload.name() + "-0")
                            .map(pod -> pod.at("/status/containerStatuses"))
                            .map(all -> Json.named(all, workload.container()))
                            .map(one -> Json.text(one, "/imageID").replaceFirst(".*://", ""))
                            .filter(id -> id.contains("@"))
                            .orElse("NAME:VERSION");
            add(
                    "floating-image",
                    "the image is '%s', so a new pod could start another release".formatted(image),
                    ("name the running image, which restarts nothing: kubectl -n %1$s patch"
                         + " statefulset %2$s -p"
                         + " '{\"spec\":{\"updateStrategy\":{\"type\":\"OnDelete\",\"rollingUpdate\":null}}}'"
                         + " && kubectl -n %1$s set image statefulset/%2$s %3$s=%4$s")
                            .formatted(
                                    target.namespace(),
                                    workload.name(),
                                    workload.container(),
                                    running));
        }
        for (String next : List.of(target.image(), target.nacos2Image())) {
            if (ImageName.floats(next)) {
                add(
                        "floating-image",
                        next + " may become another release at the next pull",
                        "name the image with a version as its tag, or with a digest");
            }
        }
    }

    private void unsupported(boolean applies, String what) {
        if (applies) {
            add("unsupported", "the StatefulSet " + what, Finding.OTHER_WAYS);
        }
    }

    private void add(String check, String evidence, String remedy) {
        findings.add(new Finding("", check, evidence, remedy));
    }
}

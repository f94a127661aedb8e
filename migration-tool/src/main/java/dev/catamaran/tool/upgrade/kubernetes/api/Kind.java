package dev.catamaran.tool.upgrade.kubernetes.api;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import tools.jackson.databind.node.ObjectNode;

/** The kinds of object that the upgrade reads or writes. */
public enum Kind {
    POD("Pod", "v1", "pods"),
    SERVICE("Service", "v1", "services"),
    SECRET("Secret", "v1", "secrets"),
    CONFIG_MAP("ConfigMap", "v1", "configmaps"),
    CLAIM("PersistentVolumeClaim", "v1", "persistentvolumeclaims"),
    QUOTA("ResourceQuota", "v1", "resourcequotas"),
    SERVICE_ACCOUNT("ServiceAccount", "v1", "serviceaccounts"),
    STATEFUL_SET("StatefulSet", "apps/v1", "statefulsets"),
    DEPLOYMENT("Deployment", "apps/v1", "deployments"),
    JOB("Job", "batch/v1", "jobs"),
    DISRUPTION_BUDGET("PodDisruptionBudget", "policy/v1", "poddisruptionbudgets"),
    AUTOSCALER("HorizontalPodAutoscaler", "autoscaling/v1", "horizontalpodautoscalers"),
    NETWORK_POLICY("NetworkPolicy", "networking.k8s.io/v1", "networkpolicies"),
    ROLE("Role", "rbac.authorization.k8s.io/v1", "roles"),
    ROLE_BINDING("RoleBinding", "rbac.authorization.k8s.io/v1", "rolebindings");

    public final String title;
    public final String apiVersion;
    public final String resource;

    Kind(String title, String apiVersion, String resource) {
        this.title = title;
        this.apiVersion = apiVersion;
        this.resource = resource;
    }

    public static Kind of(Kubernetes target) {
        return target.isDeployment() ? DEPLOYMENT : STATEFUL_SET;
    }

    public String group() {
        return apiVersion.replaceFirst("/?v1$", "");
    }

    /** The API's path of an object; of the list if the name is empty or a query. */
    public String path(String namespace, String name) {
        String root = group().isEmpty() ? "api" : "apis";
        String rest = name.isEmpty() || name.startsWith("?") ? name : "/" + name;
        return "/%s/%s/namespaces/%s/%s%s".formatted(root, apiVersion, namespace, resource, rest);
    }

    /** An object with nothing but its name. */
    public ObjectNode named(String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", title);
        object.putObject("metadata").put("name", name);
        return object;
    }
}

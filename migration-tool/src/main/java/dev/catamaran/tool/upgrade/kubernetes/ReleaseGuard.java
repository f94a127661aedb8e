package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.WithSecret;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.process.Resources;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The init container of every pod that is created during a roll. It waits until the driver's
 * ConfigMap names its release for that pod, and the driver changes the pod's data in it meanwhile.
 * Pure.
 */
final class ReleaseGuard {

    static final String CONTAINER = "catamaran-await-release";

    /** The script that ends the wait at once. */
    static final String START = "touch /tmp/start";

    private ReleaseGuard() {}

    /** The key of a pod in the ConfigMap. */
    static String key(String pod) {
        return pod + ".release";
    }

    static boolean isIn(JsonNode template) {
        return !Json.named(template.at("/spec/initContainers"), CONTAINER).isMissingNode();
    }

    /** Returns the variant of a server's template that has this container. */
    static WithSecret addTo(WithSecret server, String release, PodTemplates templates) {
        ObjectNode template = server.template().deepCopy();
        // with the server's resources, the pod needs no more room and keeps its class of service
        ObjectNode guard =
                ((ObjectNode) Json.container(template, templates.workload().container()))
                        .deepCopy()
                        .retain(
                                "env",
                                "envFrom",
                                "volumeMounts",
                                "imagePullPolicy",
                                "securityContext",
                                "resources")
                        .put("name", CONTAINER)
                        .put("image", templates.target().image());
        String script = Resources.text("kubernetes/await-release.sh");
        PodTemplates.setCommand(guard, List.of("sh", "-c", script, "await-release", release));
        // the pod may outlive the job, and with it the ConfigMap
        Map<String, ?> choices = Map.of("name", templates.names().servers(), "optional", true);
        PodTemplates.mount(
                template,
                guard,
                "/etc/catamaran-servers",
                "catamaran-servers",
                Map.of("configMap", choices));
        template.withArray("/spec/initContainers").add(guard);
        return server.with(template);
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** StatefulSets of the two common shapes, as the API server returns them. */
final class Fixtures {

    static final String TOKEN = "a-token-secret-that-must-not-show";

    static final Kubernetes TARGET =
            new Kubernetes(
                    "",
                    "prod",
                    "nacos",
                    false,
                    "server",
                    "",
                    "",
                    "out",
                    "catamaran:1",
                    "nacos:2.5.1",
                    Map.of(),
                    Map.of(),
                    new TargetPlugins("nacos:2.5.1", List.of()),
                    false);

    static final List<String> NODES =
            IntStream.range(0, 3).mapToObj(n -> "nacos-" + n + ".peers.prod.svc:8848").toList();

    static final ContainerSettings SETTINGS =
            new ContainerSettings(
                    new ProcessSettings(
                            "1.4.2",
                            List.of(),
                            new JavaCommand(Map.of(), Map.of(), List.of(), "nacos-server.jar"),
                            Map.of(
                                    "MYSQL_SERVICE_PASSWORD",
                                    "from-a-config-map",
                                    "MYSQL_SERVICE_HOST",
                                    "10.96.0.7")),
                    new SettingsReport(true, List.of(), List.of(), Map.of(), 512, List.of()),
                    Map.of("JVM_XMX", "512m"),
                    Map.of(
                            "NACOS_AUTH_TOKEN", TOKEN,
                            "SPRING_DATASOURCE_PLATFORM", "mysql",
                            "MYSQL_SERVICE_PASSWORD", "from-a-config-map",
                            "MYSQL_SERVICE_HOST", "10.96.0.7",
                            "JVM_XMS", "256m"),
                    Map.of("NACOS_SERVERS", "127.0.0.1:8848", "FUNCTION_MODE", "config"),
                    Map.of());

    private Fixtures() {}

    static ObjectNode yaml(String text) {
        return (ObjectNode) Json.of(new Yaml().<Map<String, Object>>load(text));
    }

    /** No volumes and no probes. */
    static ObjectNode plain() {
        return yaml(
                """
                metadata: {name: nacos, namespace: prod, uid: abc, resourceVersion: "7"}
                status: {currentRevision: a, updateRevision: a}
                spec:
                  replicas: 3
                  serviceName: peers
                  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
                  selector: {matchLabels: {app: nacos}}
                  template:
                    metadata: {labels: {app: nacos}}
                    spec:
                      tolerations: [{key: registry, operator: Exists}]
                      containers:
                        - {name: log-shipper, image: "shipper:1"}
                        - name: server
                          image: nacos:1.4.2
                          ports: [{name: http, containerPort: 8848}]
                          resources: {requests: {cpu: 500m, memory: 2Gi}}
                          env:
                            - {name: PREFER_HOST_MODE, value: hostname}
                            - {name: NACOS_SERVERS, value: "a b c"}
                            - {name: JVM_XMS, value: 1g}
                            - name: MYSQL_SERVICE_PASSWORD
                              valueFrom: {configMapKeyRef: {name: db, key: password}}
                """);
    }

    /** Installed by Helm, with peer-finder, a claim and probes. */
    static ObjectNode chart() {
        ObjectNode set = plain();
        set.withObject("/metadata/annotations").put("meta.helm.sh/release-name", "nacos");
        set.withArray("/spec/volumeClaimTemplates").add(yaml("metadata: {name: store}"));
        set.withArray("/spec/template/spec/initContainers")
                .add(
                        yaml(
                                "{name: finder, volumeMounts: [{name: store, mountPath:"
                                        + " /home/nacos/plugins/peer-finder}]}"))
                .add(yaml("{name: wait-for-database}"));
        server(set)
                .setAll(
                        yaml(
                                """
                                startupProbe: {initialDelaySeconds: 180, periodSeconds: 5, failureThreshold: 3}
                                livenessProbe: {periodSeconds: 5}
                                volumeMounts:
                                  - {name: store, mountPath: /home/nacos/plugins/peer-finder, subPath: finder}
                                  - {name: store, mountPath: /home/nacos/data/, subPath: data}
                                """));
        return set;
    }

    static ObjectNode server(ObjectNode set) {
        return (ObjectNode) Json.named(set.at("/spec/template/spec/containers"), "server");
    }

    static boolean selects(JsonNode service, JsonNode pod) {
        return pod.at("/metadata/labels")
                .properties()
                .containsAll(service.at("/spec/selector").properties());
    }

    static PodTemplates templates(ObjectNode set) {
        return new PodTemplates(new Workload(set, "server"), TARGET, NODES);
    }

    /** A single server without a claim. */
    static ObjectNode deployment() {
        ObjectNode deployment = plain().put("kind", "Deployment");
        ObjectNode spec = deployment.withObject("/spec").put("replicas", 1);
        spec.set("strategy", spec.remove("updateStrategy"));
        server(deployment).withArrayProperty("envFrom").add(yaml("configMapRef: {name: nacos}"));
        return deployment;
    }
}

package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.platform.FakePrograms;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.PlatformContract;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A cluster is a chart's StatefulSet, and a single server is a Deployment without a claim. */
class KubernetesContractTest extends PlatformContract {
    private FakeKubernetes cluster;

    @Override
    protected String describe(int count) {
        return
"""
platform: kubernetes
kubernetes: {namespace: prod, %s: nacos, container: server, dir: ., image: "%s", nacos2-image: "%s"}
"""
                        .formatted(count == 1 ? "deployment" : "statefulset", CATAMARAN, TARGET)
                + nodes(count, "nacos-#.peers:8848");
    }

    @Override
    protected void install() throws Exception {
        Kubernetes target = file.deployment(Kubernetes.class).orElseThrow();
        ObjectNode object = target.isDeployment() ? Fixtures.deployment() : Fixtures.chart();
        Fixtures.server(object).put("image", OLD);
        Workload workload = new Workload(object, "server");
        Workspace workspace = new Workspace(folder);
        workspace.saveStatefulSet(
                (target.isDeployment() ? WorkloadEdits.withClaim(workload, "data") : workload)
                        .json());
        workspace.save(new ReleaseImages(Map.of(TARGET, "2.5.1")));
        for (String address : file.addresses()) {
            workspace.saved().save(Kubernetes.pod(address), Fixtures.SETTINGS);
        }
        cluster = new FakeKubernetes(target, object);
        HostNames.askFirst(
                host ->
                        host.endsWith(".peers")
                                ? Optional.of(InetAddress.getByName("127.0.0.2"))
                                : Optional.empty());
    }

    @Override
    protected FakePrograms programs() {
        return (command, input) -> {
            assertThat(command).containsSequence("catamaran", "schema");
            return new byte[0];
        };
    }

    @Override
    protected ServerControl open(PlatformContext context) {
        return new KubernetesPlatform(context, new Workspace(folder), cluster);
    }

    @Override
    protected String running(String address) {
        return address.equals(companion())
                ? Json.text(
                        cluster.objects.get("statefulsets/nacos-companion"),
                        "/spec/template/spec/containers/0/image")
                : cluster.running(Kubernetes.pod(address));
    }

    @Override
    protected String data(String address) {
        return cluster.data(Kubernetes.pod(address));
    }

    @Override
    protected void assertHandedBack() {
        assertThat(cluster.objects.keySet())
                .noneMatch(key -> key.matches(".*(companion|trial|budgets).*"));
        if (file.nodes().size() == 1) {
            assertThat(cluster.data("nacos-0")).contains(FakeKubernetes.LAST_WRITE);
        }
        JsonNode live =
                cluster.objects.getOrDefault(
                        "statefulsets/nacos", cluster.objects.get("deployments/nacos"));
        assertThat(Json.text(new Workload(live, "server").nacos(), "/image"))
                .isEqualTo(running(file.addresses().get(0)));
    }

    @Test
    void aServerThatRestartsEmptyAfterAnInterruptedStopGetsItsDataBack() throws Exception {
        begin(Way.SINGLE);
        String server = file.addresses().get(0);
        run(server, "backup-running");
        Workspace workspace = new Workspace(folder);
        new PodData(cluster, workspace, new Workload(workspace.statefulSet(), "server"))
                .stopAndSaveChanges("nacos-0", new InstantTicker(), line -> {});
        cluster.restartEmpty("nacos-0");

        replace(server, "backup-running stop-old", "prepare-new start-new", TARGET);

        assertThat(data(server)).contains(FakeKubernetes.LAST_WRITE);
    }
}

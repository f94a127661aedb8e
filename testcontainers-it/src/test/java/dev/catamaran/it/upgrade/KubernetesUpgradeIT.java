package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ContainerRun.CATAMARAN_IMAGE;
import static dev.catamaran.it.upgrade.HostsDriver.FILE;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.ReleasedBuild;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code catamaran upgrade} from the release archive, on the manifest and the chart of nacos-k8s;
 * see {@code docs/how-to/test-the-whole-upgrade.md}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class KubernetesUpgradeIT {

    private static final String VERSION = "1.4.2";
    private static final List<String> PROGRAMS =
            List.of(
                    "kubelet",
                    "kube-apiserver",
                    "kubectl",
                    "etcd",
                    "coredns",
                    "helm",
                    "containerd",
                    "dockerd",
                    "runc",
                    "iptables",
                    "conntrack",
                    "curl");

    private static final String PODS =
            "kubectl get pods -o 'custom-columns=:metadata.name,:metadata.uid'";

    /** No volume for data, a fixed member list, and OrderedReady. */
    @Test
    @Upgrades(
            value = {"staged, 1.4.2 to 2.5", "rollback to 1.4"},
            on = UpgradePlatform.KUBERNETES)
    void quickStartWithUndoLostPodsAndRollback() throws IOException {
        play(
                "quick-start",
                "nacos-headless",
                run -> {
                    run.undoAMemberOf("localhost/catamaran:wrong-secret");
                    deleteAStoppedPod(run);
                    deleteAMemberDuringTheNextStep(run);
                    run.driver.expect(0, "upgrade", FILE, "--until", "jraft");
                    run.audit();
                    run.driver.expect(0, "upgrade", "rollback", FILE);
                    run.probe("after the rollback");
                    run.audit();
                    run.assertVersion(1);
                    long from = System.currentTimeMillis();
                    run.upgradeToTheEnd();
                    run.assertVersion(2);
                    HostsFigures upgrade = run.figures().since(from);
                    upgrade.summary().forEach(line -> run.note("the upgrade alone: " + line));
                    run.assertUndisturbed(upgrade);
                    applyTheFinalManifest(run);
                });
    }

    /** Claims, peer-finder, and startup and liveness probes. */
    @Test
    @Upgrades(value = "staged, 1.4.2 to 2.5", on = UpgradePlatform.KUBERNETES)
    void chartWithAKilledDriver() throws IOException {
        play(
                "chart",
                "nacos-hs",
                run -> {
                    killTheDriversPod(run);
                    run.upgradeToTheEnd();
                    run.assertVersion(2);
                    run.assertUndisturbed(run.figures());
                    upgradeTheRelease(run);
                });
    }

    @Test
    @Upgrades(value = "rolling, 2.3.2 to 2.5", on = UpgradePlatform.KUBERNETES)
    void chartRolledWithARollback() throws IOException {
        Path manifests = HostsSupplies.path("catamaran.it.nacos-k8s", "");
        ContainerRun.play(
                "kubernetes-roll",
                "2.3.2",
                PROGRAMS,
                run -> {
                    start(run, "chart", manifests);
                    run.connect(pods("nacos-hs"));
                    run.rollWithARollback("2.3.2", "2.5.1", "--statefulset=nacos");
                    run.softly
                            .assertThat(
                                    run.node.shell("kubectl get jobs,roles,pdb,configmaps -o name"))
                            .as("what the driver leaves")
                            .doesNotContain("upgrade");
                },
                KubernetesUpgradeIT::saveLogs);
    }

    @Test
    @Upgrades(value = "rolling, 2.2.3 to 2.5", on = UpgradePlatform.KUBERNETES)
    void rollBehindAClusterIp() throws IOException {
        Path manifests = HostsSupplies.path("catamaran.it.nacos-k8s", "");
        ContainerRun.play(
                "kubernetes-cluster-ip",
                "2.2.3",
                PROGRAMS,
                run -> {
                    start(run, "chart", manifests);
                    run.node.shell("kubectl rollout status statefulset/nacos --timeout=10m");
                    String ip =
                            run.node.shell(
                                    "kubectl get service nacos-cs -o 'jsonpath={.spec.clusterIP}'");
                    run.connect(pods("nacos-hs"), List.of(ip + ":8848"));
                    run.initRoll("2.5.1", "--statefulset=nacos");
                    run.roll("2.5.1");
                },
                KubernetesUpgradeIT::saveLogs);
    }

    @Test
    @Upgrades(value = "single, 1.4.2 to 2.5", on = UpgradePlatform.KUBERNETES)
    void singleServerOfTheChart() throws IOException {
        Path manifests = HostsSupplies.path("catamaran.it.nacos-k8s", "");
        ContainerRun.play(
                "kubernetes-single",
                VERSION,
                PROGRAMS,
                run -> {
                    String server = "nacos-cs.default.svc.cluster.local:8848";
                    start(run, "standalone", manifests);
                    run.connect(List.of(server));
                    new SingleServerScenario(run, server, VERSION)
                            .play(
                                    "--statefulset=nacos",
                                    "--image=" + CATAMARAN_IMAGE,
                                    "--nacos2-image=" + run.nacos2Image());
                },
                KubernetesUpgradeIT::saveLogs);
    }

    @Test
    @Upgrades(value = "single, 2.0.3 to 2.5", on = UpgradePlatform.KUBERNETES)
    void deploymentWithoutAClaim() throws IOException {
        Path manifests = HostsSupplies.path("catamaran.it.nacos-k8s", "");
        ContainerRun.play(
                "kubernetes-deployment",
                "2.0.3",
                PROGRAMS,
                run -> {
                    String server = "nacos.default.svc.cluster.local:8848";
                    String[] options = {
                        "--deployment=nacos",
                        "--image=" + CATAMARAN_IMAGE,
                        "--nacos2-image=" + run.nacos2Image()
                    };
                    start(run, "deployment", manifests);
                    run.driver.init(options);
                    refuseALostImageAndATightQuota(run);
                    Files.delete(run.driver.folder().resolve(FILE));
                    run.connect(List.of(server));
                    new SingleServerScenario(run, server, "2.0.3").play(options);
                    run.driver.expect(
                            0, "upgrade", "cleanup", FILE, "--backups", "--old-release", "--yes");
                    run.note("a restart, after an edit of the operator's ConfigMap");
                    run.node.shell(
                            """
                            kubectl patch configmap nacos -p '{"data":{"JVM_XMX":"640m"}}'
                            kubectl delete pod -l app=nacos --grace-period=3
                            kubectl wait pod -l app=nacos --for=condition=Ready --timeout=5m
                            kubectl exec deployment/nacos -- grep -qa Xmx640m /proc/1/cmdline
                            """);
                    run.audit();
                    run.assertNothingLost();
                },
                KubernetesUpgradeIT::saveLogs);
    }

    /** The driver runs in Catamaran's image, so the image changes with the release. */
    @Test
    void finishesAJobOfTheLastRelease() throws IOException, InterruptedException {
        Path manifests = HostsSupplies.path("catamaran.it.nacos-k8s", "");
        Path released = ReleasedBuild.THIRD.checkout();
        ContainerRun.play(
                "kubernetes-paused-job",
                "1.4.1",
                PROGRAMS,
                run -> {
                    start(run, "standalone", manifests);
                    PausedJobScenario job = new PausedJobScenario(run, released);
                    load(run, job.releasedImage());
                    job.pause("nacos-cs.default.svc.cluster.local:8848", "--statefulset=nacos");
                    load(run, ContainerRun.IMAGE_CACHE.resolve("catamaran.tar"));
                    job.finish();
                },
                KubernetesUpgradeIT::saveLogs);
    }

    private static void load(ContainerRun run, Path image) throws IOException {
        Hosts.execute(ContainerNode.script("node.sh", "load", run.folder.resolve("node"), image));
    }

    /** The quota has room for the server, the driver and its probe, but not for the trial. */
    private static void refuseALostImageAndATightQuota(ContainerRun run) throws IOException {
        String before = run.node.shell(PODS + " -l app=nacos");
        String rename =
                "ctr -n k8s.io images tag localhost/nacos-server:%s localhost/nacos-server:%s; ctr"
                        + " -n k8s.io images rm localhost/nacos-server:%1$s";
        run.node.shell(
                rename.formatted("2.0.3", "hidden")
                        + "; kubectl create quota tight --hard=limits.memory=5Gi");
        run.softly
                .assertThat(run.driver.expect(3, "upgrade", FILE, "--yes").text())
                .contains("nacos-server:2.0.3", "raise it to 6144Mi");
        run.softly.assertThat(run.node.shell(PODS + " -l app=nacos")).isEqualTo(before);
        run.node.shell(rename.formatted("hidden", "2.0.3") + "; kubectl delete quota tight");
    }

    private static List<String> pods(String service) {
        return IntStream.range(0, 3)
                .mapToObj(n -> "nacos-%d.%s.default.svc.cluster.local:8848".formatted(n, service))
                .toList();
    }

    private static void start(ContainerRun run, String example, Path manifests) throws IOException {
        run.note("starting the %s with %s".formatted(example, run.supplies.nacos1().getFileName()));
        Hosts.execute(
                ContainerNode.script(
                        "kubernetes.sh",
                        run.folder,
                        example,
                        ContainerRun.IMAGE_CACHE,
                        HostsSupplies.root(),
                        run.nacosDocker,
                        run.supplies.nacos1(),
                        run.supplies.nacos2(),
                        run.supplies.java8(),
                        System.getProperty("java.home"),
                        run.supplies.mysql(),
                        manifests));
        run.keepLogsOfReplacedPods();
    }

    private static void play(String example, String service, ContainerRun.Scenario scenario)
            throws IOException {
        Path manifests = HostsSupplies.path("catamaran.it.nacos-k8s", "");
        ContainerRun.play(
                "kubernetes-" + example,
                VERSION,
                PROGRAMS,
                run -> {
                    start(run, example, manifests);
                    run.connect(pods(service));
                    run.probe("before");
                    run.driver.init(
                            "--statefulset=nacos",
                            "--image=" + CATAMARAN_IMAGE,
                            "--nacos2-image=" + run.nacos2Image());
                    run.driver.expect(0, "upgrade", "check", FILE);
                    scenario.play(run);
                    run.assertNothingLost();
                    run.softly.assertThat(run.figures().failed(Kind.PROBE)).as("probes").isEmpty();
                    run.softly
                            .assertThat(
                                    run.node.shell(
                                            "kubectl get jobs,roles,pdb,configmaps,statefulsets -o"
                                                    + " name"))
                            .as("what the driver leaves")
                            .doesNotContain("upgrade", "companion");
                },
                KubernetesUpgradeIT::saveLogs);
    }

    private static void saveLogs(ContainerRun run) throws IOException {
        run.node.shell(
                """
                cd '%s'
                kubectl get events >events.txt
                for pod in nacos-0 nacos-1 nacos-2; do
                    kubectl logs --all-containers $pod >$pod.log 2>&1 || true
                    mkdir $pod
                    kubectl exec $pod -- tar -c logs | tar -x -C $pod || true
                done
                """
                        .formatted(run.logs()));
    }

    /** Runs a script once, when the driver's output matches; {@code $1} is the first group. */
    private static HostsDriver.Watcher when(
            ContainerRun run, String output, String script, AtomicBoolean done) {
        Pattern pattern = Pattern.compile(output, Pattern.DOTALL);
        return running -> {
            Matcher found = pattern.matcher(running.text());
            if (found.find() && !done.getAndSet(true)) {
                run.note("fault: " + script.replace("$1", found.group(1)));
                run.node.run("sh", "-ec", script, "sh", found.group(1));
            }
        };
    }

    /** Its data is then only on the driver's claim. */
    private static void deleteAStoppedPod(ContainerRun run) throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        run.driver.expect(
                0,
                when(
                        run,
                        "start-catamaran (nacos-\\d).*waiting until Nacos has",
                        "kubectl delete pod $1",
                        done),
                "upgrade",
                FILE,
                "--until",
                "catamaran-1");
        run.softly.assertThat(done).as("a stopped pod was deleted").isTrue();
        run.audit();
    }

    /** The member returns on an empty home, and only the last Nacos server can fill it. */
    private static void deleteAMemberDuringTheNextStep(ContainerRun run) throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        String member =
                "$(kubectl get pods -o name | grep 'nacos-[0-9]' | while read -r pod; do kubectl"
                        + " exec $pod -c catamaran -- test -f /run/catamaran/catamaran.running"
                        + " 2>/dev/null && echo $pod; done)";
        // whether the step survives depends on how fast the pod returns; the next run goes on
        run.driver.run(
                Map.of(),
                when(
                        run,
                        "stop-nacos1 (nacos-\\d).*start-catamaran",
                        "kubectl delete " + member,
                        done),
                "upgrade",
                FILE,
                "--until",
                "catamaran-2");
        run.softly.assertThat(done).as("a member's pod was deleted").isTrue();
    }

    /** While a server is stopped. The command on the operator's machine must not notice. */
    private static void killTheDriversPod(ContainerRun run) throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        Tool ended =
                run.driver.expect(
                        0,
                        when(
                                run,
                                "catamaran-2: .*start-catamaran (nacos-\\d)",
                                "kubectl delete pod -l job-name=nacos-upgrade --force"
                                        + " --grace-period=0",
                                done),
                        "upgrade",
                        FILE,
                        "--until",
                        "catamaran-2");
        run.softly
                .assertThat(ended.text())
                .as("the second pod's progress")
                .contains("resuming job");
    }

    /** It must describe what runs, and a deleted pod must return as Nacos 2.x with the records. */
    private static void applyTheFinalManifest(ContainerRun run) throws IOException {
        Path folder = run.driver.folder().resolve(ContainerRun.WORKSPACE + "/final");
        String before = run.node.shell(PODS + " -l app=nacos");
        run.note("kubectl apply on the final files");
        run.node.shell(
                "kubectl apply -f '%s' && kubectl rollout status statefulset/nacos"
                        .formatted(folder));
        run.softly
                .assertThat(run.node.shell(PODS + " -l app=nacos"))
                .as("the pods")
                .isEqualTo(before);
        run.node.shell("kubectl delete pod nacos-0");
        awaitServing(run, "nacos-0");
    }

    /** The chart's own template returns, with peer-finder; the first pod of its roll is judged. */
    private static void upgradeTheRelease(ContainerRun run) throws IOException {
        Path values = run.driver.folder().resolve(ContainerRun.WORKSPACE + "/final/values.yaml");
        String before = run.node.shell(PODS + " --field-selector metadata.name=nacos-2");
        run.note("helm upgrade with the final values");
        run.node.shell(
                "helm upgrade nacos '%s/chart' --reuse-values -f '%s'"
                        .formatted(run.folder, values));
        await("a new pod")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () ->
                                !run.node
                                        .shell(PODS + " --field-selector metadata.name=nacos-2")
                                        .equals(before));
        awaitServing(run, "nacos-2");
    }

    private static void awaitServing(ContainerRun run, String pod) throws IOException {
        await(pod + " to be ready")
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                run.node.run(
                                        "kubectl",
                                        "exec",
                                        pod,
                                        "--",
                                        "curl",
                                        "-fsm",
                                        "5",
                                        "http://127.0.0.1:8848/nacos/v1/console/health/readiness"));
        run.audit();
        run.assertVersion(2);
    }
}

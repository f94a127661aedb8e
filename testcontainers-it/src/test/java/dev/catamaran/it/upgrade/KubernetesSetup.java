package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A StatefulSet or Deployment, started by {@code node/kubernetes.sh}. */
final class KubernetesSetup extends ContainerSetup {

    private static final String OPERATOR = "operator-kubeconfig";
    static final String PODS = "kubectl get pods -o 'custom-columns=:metadata.name,:metadata.uid'";

    /** The image of Nacos 3.x prints its secrets, and the driver has not started these pods. */
    private final List<Path> outputOfOriginalPods = new ArrayList<>();

    KubernetesSetup(Scenario row) throws IOException {
        super(row, row.isSingle() ? "standalone" : "chart", "kubeconfig");
        variables.put("NACOS_K8S", Supplies.path("catamaran.it.nacos-k8s", "").toString());
        if (!given) {
            Supplies.requireRootAnd(
                    "kubelet",
                    "kube-apiserver",
                    "kubectl",
                    "etcd",
                    "coredns",
                    "helm",
                    "conntrack",
                    "nft");
            if (row.has("hostile")) {
                Supplies.requireRootAnd("docker-registry");
            }
            return;
        }
        Supplies.assume(!row.has("hostile"), row + " needs the harness's own node");
        variables.put("NODE_KUBECONFIG", Supplies.path("catamaran.it.kubeconfig", "").toString());
        for (String image : List.of("nacos-image", "catamaran-image", "mysql-image")) {
            if (property(image, "").isEmpty()) {
                throw new IllegalArgumentException(
                        "-Dcatamaran.it.kubeconfig needs -Dcatamaran.it.%s, an image that the cluster can pull"
                                .formatted(image));
            }
        }
    }

    @Override
    void start() throws IOException {
        super.start();
        if (!given) {
            // a pod's logs go with the pod, and a lost write could not be traced without them
            background.repeat(
                    Duration.ofSeconds(2), () -> node.linkPodLogs(logs().resolve("containers")));
            background.repeat(Duration.ofSeconds(2), () -> node.linkPodOutput(podOutput()));
        }
        if (row.has("cluster-ip")) {
            node.shell("kubectl rollout status statefulset/nacos --timeout=10m");
        }
        if (!given && row.from().startsWith("3.")) {
            node.linkPodOutput(podOutput());
            outputOfOriginalPods.addAll(filesIn(podOutput()));
        }
    }

    @Override
    List<Path> filesWithoutSecrets() throws IOException {
        return super.filesWithoutSecrets().stream()
                .filter(file -> !outputOfOriginalPods.contains(file))
                .toList();
    }

    /** The Service that selects the pods for clients. */
    private String service() {
        return switch (example) {
            case "deployment" -> "nacos";
            case "quick-start" -> "nacos-headless";
            default -> "nacos-cs";
        };
    }

    @Override
    List<String> servers() {
        String domain = (given ? ".catamaran-it" : ".default") + ".svc.cluster.local:8848";
        String headless = example.equals("chart") ? ".nacos-hs" : ".nacos-headless";
        return row.isSingle()
                ? List.of(service() + domain)
                : Stream.of(0, 1, 2).map(n -> "nacos-" + n + headless + domain).toList();
    }

    @Override
    List<String> endpoints() throws IOException {
        return row.has("cluster-ip")
                ? List.of(
                        node.run(
                                        "kubectl",
                                        "get",
                                        "service",
                                        service(),
                                        "-o=jsonpath={.spec.clusterIP}")
                                + ":8848")
                : servers();
    }

    @Override
    List<String> deployment() {
        return List.of(example.equals("deployment") ? "--deployment=nacos" : "--statefulset=nacos");
    }

    /** The other rows end as the files of earlier releases do. */
    @Override
    void init(String target) throws IOException {
        if (row.has("admin-role")) {
            becomeNamespaceAdmin();
        }
        super.init(target);
        if (!row.has("handover")) {
            Path file = driver.folder().resolve(FILE);
            Files.writeString(file, Files.readString(file).replace("  handover: true\n", ""));
        }
    }

    @Override
    void changeSetting() throws IOException {
        node.run(
                "kubectl",
                "patch",
                "statefulset/nacos",
                "-p",
                "{\"spec\":{\"updateStrategy\":{\"type\":\"OnDelete\",\"rollingUpdate\":null}}}");
        node.run("kubectl", "set", "env", "statefulset/nacos", CHANGED_VARIABLE);
    }

    @Override
    ProcessBuilder asDriver(Path release, List<String> arguments) {
        Path account = folder.resolve(OPERATOR);
        if (!Files.exists(account)) {
            return super.asDriver(release, arguments);
        }
        return asOperator(
                Stream.concat(
                                Stream.of(
                                        "env", "KUBECONFIG=" + account, release + "/bin/catamaran"),
                                arguments.stream())
                        .toList());
    }

    /** From now on, the driver runs with no more than the namespace's role admin. */
    private void becomeNamespaceAdmin() throws IOException {
        node.shell(
                """
                kubectl create serviceaccount operator
                kubectl create rolebinding operator --clusterrole=admin --serviceaccount=default:operator
                token=$(kubectl create token operator --duration=5h)
                cp "$KUBECONFIG" %1$s
                export KUBECONFIG=%1$s
                kubectl config set-credentials operator --token="$token"
                kubectl config set-context --current --user=operator
                """
                        .formatted(folder.resolve(OPERATOR)));
    }

    /** The check must refuse, and print a grant that a cluster administrator can run as it is. */
    private void followTheGrant() throws IOException {
        String output = driver.expect(3, "upgrade", "check", FILE).text();
        Matcher grant =
                Pattern.compile("no-packet-filter(?s:.*?)administrator run: (.*?)\\. To go on")
                        .matcher(output);
        assertThat(grant.find()).as("the check prints a grant").isTrue();
        note(node.shell(grant.group(1)));
    }

    @Override
    void beforeUpgrade() throws IOException {
        if (row.has("admin-role")) {
            followTheGrant();
        }
        if (row.has("faults") && row.isSingle()) {
            refuseALostImageAndATightQuota();
        } else if (row.has("faults")) {
            deleteAStoppedPod();
            deleteAMemberDuringTheNextStep();
            driver.expect(0, "upgrade", FILE, "--until", "jraft");
            audit();
            driver.expect(0, "upgrade", "rollback", FILE);
            assertRelease(row.from());
            judge("deleted pods and a rollback", Judge.Period.OUTAGE, 0);
        }
    }

    @Override
    void afterUpgrade() throws IOException {
        attempt(this::assertReadyAndInService);
        if (row.has("admin-role")) {
            // the test has granted these, as a cluster's administrator would
            node.shell("kubectl delete role,rolebinding nacos-upgrade-filter");
        }
        softly.assertThat(node.shell("kubectl get jobs,roles,pdb,configmaps,statefulsets -o name"))
                .as("what the driver leaves")
                .doesNotContain("upgrade", "companion");
        if (row.has(LostJournal.OPTION)) {
            softly.assertThat(node.shell("kubectl get services,pods,secrets -o yaml"))
                    .as("selectors, labels and the copy of the progress")
                    .doesNotContain("catamaran-serving:", "name: nacos-upgrade-saved\n");
        }
        if (row.has("hostile")) {
            softly.assertThat(node.folder().resolve("log/hostile.log"))
                    .content()
                    .contains("the registry is off");
            deleteEveryPod();
        }
        if (row.has("handover")) {
            new ChartHandover(this).play();
        } else if (row.has(Securing.OPTION)) {
            new Securing(this).play();
        }
        if (row.has("final-files")) {
            switch (example) {
                case "chart" -> upgradeTheRelease();
                case "deployment" -> restartWithAnEditedConfigMap();
                default -> applyTheFinalManifest();
            }
        }
    }

    /** The pods must be those that the driver left, and each must return as the new release. */
    private void deleteEveryPod() throws IOException {
        // a plain restart may lose a write, which is not the driver's doing
        endWrites();
        audit();
        softly.assertThat(
                        node.run(
                                "kubectl",
                                "get",
                                "statefulset/nacos",
                                "-o=jsonpath={.spec.updateStrategy.type} {.status.updatedReplicas}"
                                        + " {..containers[*].imagePullPolicy}"))
                .as("the StatefulSet's strategy, its current pods and its pull policy")
                .isEqualTo("RollingUpdate 3 Always");
        for (int n = 0; n < servers().size(); n++) {
            note("deleting the pod nacos-" + n);
            node.shell(
                    """
                    kubectl delete pod nacos-%1$d
                    until kubectl get pod nacos-%1$d; do sleep 1; done
                    kubectl wait pod nacos-%1$d --for=condition=Ready --timeout=5m
                    """
                            .formatted(n));
            awaitRoute(
                    servers().get(n),
                    row.last().startsWith("3.")
                            ? "/nacos/v3/admin/core/state/readiness"
                            : "/nacos/v1/console/health/readiness");
        }
        assertRelease(row.last());
        // a server is ready before its raft leaders have reached its new address
        await("an audit that finds the operator's edits at every server")
                .atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(5))
                .until(this::auditFindsEdits);
    }

    /** At a plain restart, Nacos itself deletes weights and offline flags of gRPC instances. */
    private boolean auditFindsEdits() throws IOException {
        long from = System.currentTimeMillis();
        audit();
        return figures().since(from).failed(Observation.Kind.EDITS).stream()
                .flatMap(audit -> audit.problems().stream())
                .allMatch(Workload::isEditOfGrpcInstance);
    }

    /** Does not wait, because the driver must not have ended before this holds. */
    private void assertReadyAndInService() throws IOException {
        note(node.shell("kubectl get pods,endpointslices -o wide"));
        List<String> pods =
                node.run(
                                "kubectl",
                                "get",
                                "endpointslices",
                                "-l",
                                "kubernetes.io/service-name=" + service(),
                                "-o=jsonpath={range"
                                    + " .items[*].endpoints[?(@.conditions.ready==true)]}{.targetRef.name}{'\\n"
                                    + "'}{end}")
                        .lines()
                        .toList();
        softly.assertThat(pods).as("the ready endpoints of %s", service()).hasSameSizeAs(servers());
        for (String pod : pods) {
            softly.assertThat(
                            node.run(
                                    "kubectl",
                                    "get",
                                    "pod",
                                    pod,
                                    "-o=jsonpath={.status.conditions[?(@.type=='Ready')].status}"))
                    .as("%s is Ready", pod)
                    .isEqualTo("True");
            if (example.equals("actuator")) {
                softly.assertThat(
                                node.run(
                                        "kubectl",
                                        "get",
                                        "pod",
                                        pod,
                                        "-o=jsonpath={..readinessProbe.httpGet.path}"
                                                + " {..livenessProbe.httpGet.path}"))
                        .as("the probes of %s", pod)
                        .isEqualTo("/nacos/actuator/health /nacos/actuator/health");
            }
        }
    }

    private void restartWithAnEditedConfigMap() throws IOException {
        cleanUp();
        note("a restart, after an edit of the operator's ConfigMap");
        node.shell(
                """
                kubectl patch configmap nacos -p '{"data":{"JVM_XMX":"640m"}}'
                kubectl delete pod -l app=nacos --grace-period=3
                kubectl wait pod -l app=nacos --for=condition=Ready --timeout=5m
                kubectl exec deployment/nacos -- grep -qa Xmx640m /proc/1/cmdline
                """);
        assertServersReturn();
    }

    @Override
    void saveLogs() throws IOException {
        node.shell(
                """
                cd '%s'
                kubectl get events >events.txt
                for pod in nacos-0 nacos-1 nacos-2; do
                    kubectl logs --all-containers $pod >$pod.log 2>&1 || true
                    mkdir $pod
                    kubectl exec $pod %s -- tar -c logs | tar -x -C $pod || true
                done
                """
                        .formatted(logs(), row.has("hostile") ? "-c nacos" : ""));
    }

    /** While a server is stopped. The command on the operator's machine must not notice. */
    @Override
    void killDriver() throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        Tool ended =
                driver.expect(
                        0,
                        when(
                                row.isOffline()
                                        ? "prepare-new (nacos-\\d)"
                                        : "catamaran-2: .*start-catamaran (nacos-\\d)",
                                "kubectl delete pod -l job-name=nacos-upgrade --force"
                                        + " --grace-period=0",
                                done),
                        "upgrade",
                        FILE,
                        "--until",
                        row.isOffline() ? "compare" : "catamaran-2");
        softly.assertThat(ended.text()).as("the second pod's progress").contains("resuming job");
    }

    @Override
    void loseJournal(Pattern output, String... command) throws IOException {
        driver.killWhen(output.asPredicate(), command);
        node.shell(
                """
                kubectl delete job nacos-upgrade --cascade=orphan
                # a deletion alone would give the driver time to release its holds
                id=$(kubectl get pod -l job-name=nacos-upgrade -o 'jsonpath={..containerStatuses[0].containerID}')
                ctr -n k8s.io tasks kill -s KILL "${id##*/}"
                kubectl delete pod -l job-name=nacos-upgrade
                kubectl delete pvc nacos-upgrade
                """);
        if (row.has(LostJournal.OPTION)) {
            softly.assertThat(node.shell("kubectl get services -o wide"))
                    .as("the killed driver's selector")
                    .contains("catamaran-serving");
        }
    }

    /** Kills all servers, whose Java then refuses to start. Their pods stay. */
    void crashServers() throws IOException {
        // long enough for some writes that only the pods have
        new Recorder().idle(Duration.ofSeconds(10));
        note("crashing all servers");
        node.shell(
                """
                secret=$(kubectl get pod nacos-0 -o 'jsonpath={.spec.containers[0].envFrom[-1:].secretRef.name}')
                kubectl patch secret "$secret" -p '{"stringData":{"JAVA_TOOL_OPTIONS":"-Xunknown"}}'
                for id in $(kubectl get pod nacos-0 nacos-1 nacos-2 -o 'jsonpath={..containerStatuses[0].containerID}'); do
                    ctr -n k8s.io tasks kill -s KILL "${id##*/}"
                done
                kubectl wait pod nacos-0 nacos-1 nacos-2 --timeout=3m '--for=jsonpath={.status.containerStatuses[0].restartCount}=2'
                """);
    }

    /** The quota has room for the server, the driver and its probe, but not for the trial. */
    private void refuseALostImageAndATightQuota() throws IOException {
        String before = node.shell(PODS + " -l app=nacos");
        String image = artifact(row.from());
        String hidden = artifact("hidden");
        String rename = "ctr -n k8s.io images tag %s %s; ctr -n k8s.io images rm %1$s";
        node.shell(
                rename.formatted(image, hidden)
                        + "; kubectl create quota tight --hard=limits.memory=5Gi");
        softly.assertThat(driver.expect(3, "upgrade", FILE, "--yes").text())
                .contains(image, "raise it to 6144Mi");
        softly.assertThat(node.shell(PODS + " -l app=nacos")).isEqualTo(before);
        node.shell(rename.formatted(hidden, image) + "; kubectl delete quota tight");
    }

    /** Runs a script once, when the driver's output matches; {@code $1} is the first group. */
    private DriverCli.Watcher when(String output, String script, AtomicBoolean done) {
        Pattern pattern = Pattern.compile(output, Pattern.DOTALL);
        return running -> {
            Matcher found = pattern.matcher(running.text());
            if (found.find() && !done.getAndSet(true)) {
                note("fault: " + script.replace("$1", found.group(1)));
                node.run("sh", "-ec", script, "sh", found.group(1));
            }
        };
    }

    /** Its data is then only on the driver's claim. */
    private void deleteAStoppedPod() throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        driver.expect(
                0,
                when(
                        "start-catamaran (nacos-\\d).*waiting until Nacos",
                        "kubectl delete pod $1",
                        done),
                "upgrade",
                FILE,
                "--until",
                "catamaran-1");
        softly.assertThat(done).as("a stopped pod was deleted").isTrue();
        audit();
    }

    /** The member returns on an empty home, and only the last Nacos server can fill it. */
    private void deleteAMemberDuringTheNextStep() throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        String member =
                "$(kubectl get pods -o name | grep 'nacos-[0-9]' | while read -r pod; do kubectl"
                        + " exec $pod -c catamaran -- test -f /run/catamaran/catamaran.running"
                        + " 2>/dev/null && echo $pod; done)";
        // whether the step survives depends on how fast the pod returns; the next run goes on
        driver.run(
                Map.of(),
                when("stop-nacos1 (nacos-\\d).*start-catamaran", "kubectl delete " + member, done),
                "upgrade",
                FILE,
                "--until",
                "catamaran-2");
        softly.assertThat(done).as("a member's pod was deleted").isTrue();
    }

    /** It must describe what runs, and a deleted pod must return as Nacos 2.x with the records. */
    private void applyTheFinalManifest() throws IOException {
        Path folder = driver.folder().resolve(WORKSPACE + "/final");
        String before = node.shell(PODS + " -l app=nacos");
        note("kubectl apply on the final files");
        node.shell(
                "kubectl apply -f '%s' && kubectl rollout status statefulset/nacos"
                        .formatted(folder));
        softly.assertThat(node.shell(PODS + " -l app=nacos")).as("the pods").isEqualTo(before);
        node.shell("kubectl delete pod nacos-0");
        assertServersReturn();
    }

    /** The chart's own template returns, with peer-finder; the first pod of its roll is judged. */
    private void upgradeTheRelease() throws IOException {
        Path values = driver.folder().resolve(WORKSPACE + "/final/values.yaml");
        String before = node.shell(PODS + " --field-selector metadata.name=nacos-2");
        note("helm upgrade with the final values");
        node.shell(
                "helm upgrade nacos '%s/chart' --reuse-values -f '%s'".formatted(folder, values));
        await("a new pod")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () ->
                                !node.shell(PODS + " --field-selector metadata.name=nacos-2")
                                        .equals(before));
        assertServersReturn();
    }
}

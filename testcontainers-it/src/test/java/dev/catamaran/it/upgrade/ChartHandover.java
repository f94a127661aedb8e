package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;

import java.io.IOException;
import java.util.Optional;

/**
 * Follows "Hand over" of {@code docs/runbooks/kubernetes.md} with the chart. With the option {@code
 * argo}, helm template and a server-side apply play the part of Argo CD.
 */
record ChartHandover(KubernetesSetup run) {

    private static final String APPLY =
            "kubectl apply --server-side --force-conflicts --field-manager=argocd-controller -f -";

    private String shell(String script) throws IOException {
        String files = run.driver.folder().resolve(ContainerSetup.WORKSPACE + "/final").toString();
        return run.node.shell(
                "cd '%s'; final='%s'; export HELM_PLUGINS=$final/git\n%s"
                        .formatted(run.folder, files, script));
    }

    private String pods() throws IOException {
        return shell(KubernetesSetup.PODS + " -l app.kubernetes.io/name=nacos");
    }

    private String generation() throws IOException {
        return shell("kubectl get statefulset nacos -o 'jsonpath={.metadata.generation}'");
    }

    /** Applies the chart as the operator's tool does, with or without the driver's changes. */
    private void sync(String values, boolean withChanges) throws IOException {
        run.note(
                "syncing the chart with '%s'%s"
                        .formatted(values, withChanges ? " and the post-renderer" : ""));
        if (run.row.has("argo")) {
            String changes = withChanges ? "$final/git/helm/post-render.sh" : "cat";
            shell(
                    "helm template nacos chart -f values.yaml %s | %s >rendered.yaml; %s <rendered.yaml"
                            .formatted(values, changes, APPLY));
        } else {
            shell(
                    "helm upgrade nacos chart --atomic -f values.yaml %s %s"
                            .formatted(values, withChanges ? "--post-renderer catamaran" : ""));
        }
    }

    private void expectRefusal(String... findings) throws IOException {
        run.softly
                .assertThat(run.driver.expect(3, "upgrade", "handover", FILE).text())
                .contains(findings);
    }

    void play() throws IOException {
        String values = "-f $final/git/helm/values.yaml";
        String upgraded = pods();
        expectRefusal("not-applied");
        sync("", false);
        expectRefusal("definition-image");
        if (run.row.has("argo")) {
            // the adapter serves the chart's own probes, but not this one, which is common on 2.x
            sync(values, false);
            shell(
                    "sed s,/v1/console/health/liveness,/v1/ns/operator/metrics, rendered.yaml | "
                            + APPLY);
            expectRefusal("definition-probe");
        }
        sync(values, true);
        run.softly.assertThat(pods()).as("the pods before the handover").isEqualTo(upgraded);

        run.handOver();
        run.softly
                .assertThat(
                        shell(
                                "kubectl get statefulset nacos -o"
                                        + " 'jsonpath={.spec.updateStrategy.type} {..partition}"
                                        + " {.status.updatedReplicas} {..manager}'"))
                .startsWith("RollingUpdate 0 3 ")
                .doesNotContain("catamaran");
        String handedOver = pods() + generation();
        sync(values, true);
        sync(values, true);
        run.softly
                .assertThat(pods() + generation())
                .as("after two more syncs")
                .isEqualTo(handedOver);
        Optional<Securing> securing =
                Optional.of(new Securing(run)).filter(any -> run.row.has(Securing.OPTION));
        if (securing.isPresent()) {
            // the test deletes the driver's claim, and has one spare volume
            securing.get().play("every server has the new secrets");
            sync(values, true);
        }
        run.endWrites();
        run.audit();
        run.stopApplications();
        if (securing.isPresent()) {
            run.note("deleting every pod");
            shell(
                    "kubectl delete pod -l app.kubernetes.io/name=nacos --grace-period=3"
                            + " --wait=false; sleep 10;"
                            + " kubectl rollout status statefulset/nacos --timeout=6m");
            securing.get().assertOldCredentialsAreRefused();
        }
        if (run.row.from().startsWith("1.")) {
            startTheOldRelease();
        }
        installInAnEmptyNamespace(values);
    }

    /** Helm's first revision has the old image. */
    private void startTheOldRelease() throws IOException {
        run.note("helm rollback to the old release");
        shell(
                """
                helm rollback nacos 1
                for i in $(seq 120); do
                    ! { kubectl logs nacos-2; kubectl logs nacos-2 --previous; } 2>&1 | grep -q 'meta.properties (Is a directory)' || exit 0
                    sleep 2
                done
                exit 1
                """);
    }

    /** The chart is installed for Argo CD, and the plain manifest otherwise. */
    private void installInAnEmptyNamespace(String values) throws IOException {
        run.note("installing the final files in an empty namespace");
        String workload =
                run.row.has("argo")
                        ? "helm template nacos chart -f values.yaml %s | $final/git/helm/post-render.sh"
                                .formatted(values)
                        : "cat $final/manifest.yaml";
        shell(
                """
                kubectl delete statefulset nacos --cascade=orphan
                kubectl delete pod -l app.kubernetes.io/name=nacos --grace-period=1
                kubectl delete service nacos-cs
                kubectl create namespace empty
                kubectl -n empty create service externalname mysql --external-name=mysql.default.svc.cluster.local
                # the manifest's first line names the Secrets that it needs, also the chart's own
                for name in $(sed -n '1s/.*these Secrets://p' $final/manifest.yaml | sed 's/,//g; s/[.]$//'); do
                    grep -q "name: $name$" $final/nacos2-secret.yaml || kubectl get secret $name -o yaml |
                        sed '/^  resourceVersion:/d; /^  uid:/d; s/^  namespace: default/  namespace: empty/' | kubectl create -f -
                done
                for n in 0 1 2; do
                    printf -- '---\\n%%s' "{apiVersion: v1, kind: PersistentVolume, metadata: {name: empty-$n}, spec: {capacity: {storage: 5Gi},
                        accessModes: [ReadWriteOnce], hostPath: {path: $PWD/volumes/empty-$n, type: DirectoryOrCreate}}}" | kubectl apply -f -
                done
                { cat $final/nacos2-secret.yaml; echo ---; cat $final/git/volumes.yaml; echo ---; %s; } |
                    sed 's/^  namespace: default/  namespace: empty/' | kubectl apply --server-side -f -
                kubectl -n empty rollout status statefulset/nacos --timeout=6m
                """
                        .formatted(workload));
        run.softly
                .assertThat(shell("kubectl -n empty exec nacos-0 -- cat conf/cluster.conf"))
                .contains("nacos-2.nacos-hs.empty.svc")
                .doesNotContain(".default.");
        run.asAdmin("nacos-cs.empty.svc.cluster.local:8848", run.row.last(), "GET");
    }
}

package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.KubernetesInit;
import dev.catamaran.tool.upgrade.kubernetes.KubernetesPlatform;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** What the verbs of {@code upgrade} do for the platform {@code kubernetes}. */
final class KubernetesOptions {

    @Option(
            names = "--statefulset",
            paramLabel = "NAME",
            description = "The StatefulSet of a cluster, in the current context of kubectl.")
    private @Nullable String statefulSet;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "With --statefulset: its namespace; default that of the context.")
    private @Nullable String namespace;

    /** Whether {@code upgrade init} was asked for this platform. */
    boolean given() {
        return statefulSet != null || namespace != null;
    }

    /** Writes the upgrade file, and returns the exit code. */
    int init(InitRequest request) throws IOException, InterruptedException {
        if (statefulSet == null
                || !statefulSet.matches(Kubernetes.NAME)
                || (namespace != null && !namespace.matches(Kubernetes.NAME))) {
            throw new ParameterException(
                    request.spec().commandLine(),
                    "Give --statefulset and --namespace a name as kubectl get statefulsets -A shows"
                            + " it");
        }
        return request.write(
                new KubernetesInit(
                        statefulSet,
                        Optional.ofNullable(namespace),
                        request.image(),
                        request.nacos2Image(),
                        request.via()));
    }

    static Platform platform(UpgradeOptions.Session session, Path folder) {
        return new KubernetesPlatform(
                session.file(),
                new CommandProcess(session.directory(), folder, session.file().times().command()),
                session.admin(),
                session.trialComparesContent(),
                session.printer()::progress);
    }
}

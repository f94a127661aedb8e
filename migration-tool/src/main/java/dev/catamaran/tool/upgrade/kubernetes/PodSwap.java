package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.WithSecret;
import dev.catamaran.tool.upgrade.platform.DataChange;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Swaps the Nacos release of one pod, by changing the template and deleting that pod. Where a claim
 * keeps the data, an idle pod comes in between, in which the data is copied. Without one, the next
 * server starts empty and takes the records from the leader. Every command can be repeated.
 */
record PodSwap(
        WorkloadControl set,
        PodControl pods,
        PodData data,
        FormerAddresses former,
        Consumer<String> log,
        ContainerSettings settings,
        ReleaseImages images) {

    private PodTemplates templates() {
        return set.templates();
    }

    private String container() {
        return templates().workload().container();
    }

    private boolean keepsData() {
        return templates().workload().keepsData();
    }

    WithSecret template(String release) throws IOException {
        String image = images.requireImageOf(release);
        return templates()
                .release(data.workspace().saved().forImage(settings, image), image, release);
    }

    private WithSecret earlier(Request request) throws IOException {
        return images.imageOf(request.from()).isPresent()
                ? template(request.from())
                : templates().original();
    }

    void stop(Request request, ServerRole server) throws IOException, InterruptedException {
        set.prepare();
        // it would take a pod that is being replaced off the member list
        pods.signalPeerFinders("STOP");
        WithSecret next = server == ServerRole.OLD ? template(request.to()) : earlier(request);
        String pod = Kubernetes.pod(request.address());
        if (keepsData()
                && set.waiter().forPod(pod, one -> !one.isDeleted()).isRunning()
                && data.losesData(pod)) {
            data.stopAndSaveChanges(pod, set.waiter().ticker(), log);
        }
        Pod old = set.waiter().forPod(pod, one -> !one.isDeleted());
        if (request.involvesNacos3()
                && !next.made(old)
                && !templates().idle().made(old)
                && !former.retire(old)) {
            OperatorWorkload.protectRaftData(set.api(), old, templates().workload());
            new InPlaceStop(set.api(), set.waiter(), templates().addresses().size(), log)
                    .stop(old, container());
        }
        replace(pod, keepsData() ? templates().idle() : next);
    }

    void start(Request request, ServerRole server) throws IOException, InterruptedException {
        String pod = Kubernetes.pod(request.address());
        WithSecret later = template(request.to());
        replace(pod, server == ServerRole.NEW ? later : earlier(request));
        former.forwardTo(set.waiter().untilStarted(pod));
        if (pods.all().stream().anyMatch(one -> releaseOf(one).equals(Optional.of(request.to())))) {
            // a deleted pod of the later release must return as such, to read its data
            set.use(later);
        }
    }

    void onClaim(String pod, String script, Optional<Path> input)
            throws IOException, InterruptedException {
        if (keepsData()) {
            replace(pod, templates().idle());
            set.waiter().forPod(pod, Pod::isRunning);
            data.fillClaim(pod);

            // the verb reads its input only for Nacos 1.3, and the sender must not be cut off
            String whole =
                    input.isEmpty() ? script : "cat >/tmp/records && " + script + " </tmp/records";
            set.api().exec(pod, container(), whole, input, OutputStream.nullOutputStream());
        }
    }

    private void replace(String name, WithSecret template)
            throws IOException, InterruptedException {
        while (true) {
            Pod pod = set.waiter().forPod(name, one -> !one.isDeleted());
            if (template.made(pod) && !InPlaceStop.hasStopped(pod, container())) {
                return;
            }
            OperatorWorkload.protectRaftData(set.api(), pod, templates().workload());
            set.use(template);
            if (templates().target().isDeployment()) {
                // until then, its ReplicaSet would make another pod of the old template
                Waiter.Condition ended =
                        () ->
                                set.api().findPod(pod.name()).stream().allMatch(Pod::isDeleted)
                                        ? ""
                                        : "it has not been deleted";
                set.waiter().until("the Deployment to end its pod", ended);
            }
            former.retire(pod);
            set.api().delete(pod, templates().idle().made(pod) ? 1 : PodRestart.STOP_SECONDS);
        }
    }

    /** The release of the file that this pod runs; empty for the operator's own. */
    Optional<String> releaseOf(Pod pod) {
        return Optional.ofNullable(images.releases().get(pod.requestedImage(container())))
                .filter(release -> !templates().original().made(pod));
    }

    /**
     * Swaps the release of all pods at once. The first call usually does the work for all pods.
     *
     * <p>A StatefulSet with OrderedReady makes a pod only while the lower ones are Ready, and a
     * server on Derby is Ready only beside a majority. So idle pods come in between, which are
     * Ready, and are replaced from the highest down. Without claims, the driver's own claim holds
     * the data meanwhile, and each new pod waits for its copy.
     */
    record AllPods(PodSwap swap, PlatformContext context, int threads) {

        private static final String AWAIT_DATA = "catamaran-await-data";
        private static final String FILLED = Workload.DATA + "/.catamaran-filled";

        private static final String UNPACK =
                "mkdir -p data && cd data && find . -mindepth 1 -maxdepth 1 ! -name"
                    + " catamaran-releases -exec rm -rf {} + && tar -xzf \"$1\" && tar -xf \"$2\""
                    + " && rm -f .copied && sync -f .";

        private static final String PACK =
                "tar -C data --exclude=./catamaran-releases -cf \"$1\" .";

        private List<String> names() {
            return context.file().addresses().stream().map(Kubernetes::pod).toList();
        }

        boolean isIdle(String pod) throws IOException, InterruptedException {
            return swap.templates().readyIdle().made(swap.set.api().pod(pod));
        }

        void stop(ServerRole server) throws IOException, InterruptedException {
            synchronized (swap) {
                WithSecret idle = swap.templates().readyIdle();
                List<Pod> servers =
                        swap.pods.all().stream()
                                .filter(pod -> !idle.made(pod) && !pod.isDeleted())
                                .toList();
                if (!servers.isEmpty()) {
                    swap.set.prepare();
                    swap.pods.signalPeerFinders("STOP");
                }
                if (!swap.keepsData()) {
                    Parallel.map(servers, threads, pod -> copyOut(pod, server));
                }
                swap.set.use(idle);
                for (Pod pod : swap.pods.all()) {
                    if (!idle.made(pod)) {
                        OperatorWorkload.protectRaftData(
                                swap.set.api(), pod, swap.templates().workload());
                        swap.set.api().delete(pod, swap.keepsData() ? PodRestart.STOP_SECONDS : 1);
                    }
                }
                for (String name : names()) {
                    swap.set.waiter().forPod(name, pod -> idle.made(pod) && pod.isRunning());
                    // a later stop would take these copies for those of an interrupted one
                    Files.deleteIfExists(swap.data.workspace().changedData(name));
                    Files.deleteIfExists(swap.data.workspace().runningData(name));
                }
            }
        }

        private Pod copyOut(Pod pod, ServerRole server) throws IOException, InterruptedException {
            Workspace workspace = swap.data.workspace();
            String name = pod.name();
            try {
                if (server == ServerRole.NEW || Files.notExists(workspace.runningData(name))) {
                    swap.data.backUp(name);
                }
                swap.data.freezeAndSaveChanges(name, swap.set.waiter().ticker(), swap.log);
            } catch (IOException e) {
                Pod now = swap.set.api().pod(name);
                if (server == ServerRole.OLD
                        || (now.isRunning() && !now.hasCrashed(swap.container()))) {
                    throw e;
                }
                swap.log.accept(
                        "  warning: the server in %s does not run, so its data cannot be copied"
                                .formatted(name));
                return pod;
            }
            inHome(name, UNPACK, workspace.runningData(name), workspace.changedData(name));
            return pod;
        }

        private void inHome(String pod, String script, Path... files)
                throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && " + script));
            command.add(swap.data.workspace().home(pod).toString());
            Stream.of(files).map(Path::toString).forEach(command::add);
            context.programs().ask(command, Input.NONE).outOrFail("the data of " + pod + ": ");
        }

        void changeData(
                Request request, DataChange change, List<String> options, Optional<Path> input)
                throws IOException, StepFailedException, InterruptedException {
            String pod = Kubernetes.pod(request.address());
            if (!swap.keepsData()) {
                List<String> command = new ArrayList<>(List.of("catamaran"));
                command.addAll(change.verb(swap.data.workspace().home(pod).toString(), options));
                context.programs()
                        .run(
                                request.command(),
                                request.address(),
                                List.of(command),
                                Input.of(input));
                return;
            }
            if (!isIdle(pod)) {
                throw new IOException(pod + " runs a server again, so its data cannot be changed");
            }
            String script =
                    (input.isEmpty() ? ":" : "cat")
                            + " >/tmp/input && unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS && catamaran "
                            + Bash.line(change.verb(ContainerShell.HOME, options))
                            + " </tmp/input";
            try (OutputStream out =
                    change == DataChange.PACK_OLD || change == DataChange.PACK_NEW
                            ? Files.newOutputStream(
                                    CommandProcess.packedFile(context.job(), request.address()))
                            : OutputStream.nullOutputStream()) {
                swap.set.api().exec(pod, swap.container(), script, input, out);
            }
        }

        void start(Request request, ServerRole server) throws IOException, InterruptedException {
            synchronized (swap) {
                WithSecret next =
                        server == ServerRole.NEW
                                ? swap.template(request.to())
                                : swap.earlier(request);
                Waiter waiter = swap.set.waiter();
                List<String> names = namesToStart(request, server);
                swap.set.use(next);
                if (!swap.keepsData() && !swap.pods.all().stream().allMatch(next::made)) {
                    swap.set.useVariant(
                            swap.templates().awaitingData(next.template(), AWAIT_DATA, FILLED));
                }
                for (int i = names.size() - 1; i >= 0; i--) {
                    String name = names.get(i);
                    Pod pod = waiter.forPod(name, one -> !one.isDeleted());
                    if (!next.made(pod)) {
                        swap.set.api().delete(pod, 1);
                        waiter.forPod(name, one -> next.made(one) && !one.isDeleted());
                    }
                }
                if (!swap.keepsData()) {
                    Parallel.map(names, threads, this::fill);
                    swap.set.useVariant(next.template());
                }
                for (String name : names) {
                    waiter.forPod(name, pod -> pod.hasImages() || pod.hasCrashed(swap.container()));
                }
            }
        }

        /** The driver starts the last pod on its own, so that it converts an external database. */
        private List<String> namesToStart(Request request, ServerRole server) {
            String last = names().get(names().size() - 1);
            return server == ServerRole.NEW
                            && !Boolean.TRUE.equals(swap.settings.report().derby())
                            && Kubernetes.pod(request.address()).equals(last)
                    ? List.of(last)
                    : names();
        }

        private Pod fill(String name) throws IOException, InterruptedException {
            Function<Pod, JsonNode> state =
                    pod ->
                            Json.named(pod.json().at("/status/initContainerStatuses"), AWAIT_DATA)
                                    .path("state");
            Pod pod =
                    swap.set
                            .waiter()
                            .forPod(
                                    name,
                                    one ->
                                            Json.named(
                                                                    one.json()
                                                                            .at(
                                                                                    "/spec/initContainers"),
                                                                    AWAIT_DATA)
                                                            .isMissingNode()
                                                    || state.apply(one).has("running")
                                                    || state.apply(one).has("terminated"));
            if (state.apply(pod).has("running")) {
                Path archive = swap.data.workspace().home(name).resolve("next.tar");
                inHome(name, PACK, archive);
                String script =
                        "if [ -f %2$s ]; then cat >/dev/null; else tar -C %1$s -xf - && cat >/dev/null; fi"
                                .formatted(Workload.DATA, FILLED);
                swap.set
                        .api()
                        .exec(
                                name,
                                AWAIT_DATA,
                                script,
                                Optional.of(archive),
                                OutputStream.nullOutputStream());
                swap.set.api().shell(name, AWAIT_DATA).text("touch " + FILLED);
            }
            return pod;
        }
    }
}

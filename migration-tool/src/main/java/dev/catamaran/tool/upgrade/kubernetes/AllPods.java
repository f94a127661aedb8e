package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.WithSecret;
import dev.catamaran.tool.upgrade.platform.DataChange;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Swaps the release of all pods at once, in an offline upgrade. The first call usually does the
 * work for all pods.
 *
 * <p>A StatefulSet with OrderedReady makes a pod only while the lower ones are Ready, and a server
 * on Derby is Ready only beside a majority. So idle pods come in between, which are Ready, and are
 * replaced from the highest down. Without claims, {@link PodHomes} hold the data meanwhile.
 *
 * @param threads how many pods are copied at once
 */
record AllPods(PodSwap swap, PlatformContext context, int threads) {

    private ApiClient api() {
        return swap.set().api();
    }

    private WithSecret idle() {
        return swap.templates().readyIdle();
    }

    private PodHomes homes() {
        return new PodHomes(swap.set(), swap.data(), context);
    }

    private List<String> names() {
        return context.file().addresses().stream().map(Kubernetes::pod).toList();
    }

    boolean isIdle(String pod) throws IOException, InterruptedException {
        return idle().made(api().pod(pod));
    }

    /**
     * A pod whose data could not be copied stays until the old data is put back. By then, the
     * driver has found its writes at the other servers, or the operator has given them up.
     */
    void stop(Request request, ServerRole server) throws IOException, InterruptedException {
        synchronized (swap) {
            WithSecret idle = idle();
            List<Pod> servers =
                    swap.pods().all().stream()
                            .filter(pod -> !idle.made(pod) && !pod.isDeleted())
                            .toList();
            if (!servers.isEmpty()) {
                swap.set().prepare();
                swap.pods().peerFinders().pause();
            }
            replaceWithIdlePods(swap.keepsData() ? Set.of() : copyData(request, server, servers));
        }
    }

    /** Returns the pods of crashed servers whose data could not be copied. */
    private Set<String> copyData(Request request, ServerRole server, List<Pod> pods)
            throws IOException, InterruptedException {
        for (String name : names()) {
            homes().beginStop(name);
        }
        Map<String, IOException> failures = new ConcurrentSkipListMap<>();
        Parallel.map(
                pods.stream().filter(pod -> !PodHomes.awaitsData(pod)).toList(),
                threads,
                pod -> {
                    try {
                        homes().copyFrom(pod, server);
                    } catch (IOException e) {
                        failures.put(pod.name(), e);
                    }
                    return pod;
                });
        Set<String> crashed = new TreeSet<>();
        for (Map.Entry<String, IOException> failure : failures.entrySet()) {
            Pod pod = api().pod(failure.getKey());
            if (pod.runs(swap.container())) {
                throw failure.getValue();
            }
            String why =
                    "the server in %s does not run, and its data cannot be copied: %s"
                            .formatted(pod.name(), failure.getValue().getMessage());
            if (pod.hasCrashed(swap.container())) {
                if (swap.earlier(request).made(pod)) {
                    throw new IOException(why + ". To go on without that data, delete the pod");
                }
                crashed.add(pod.name());
            }
            homes().markOutdated(pod.name(), why);
        }
        return crashed;
    }

    private void replaceWithIdlePods(Set<String> except) throws IOException, InterruptedException {
        WithSecret idle = idle();
        swap.set().use(idle);
        for (Pod pod : swap.pods().all()) {
            if (!idle.made(pod) && !except.contains(pod.name())) {
                OperatorWorkload.protectRaftData(api(), pod, swap.templates().workload());
                api().delete(pod, swap.keepsData() ? PodRestart.STOP_SECONDS : 1);
            }
        }
        for (String name : names()) {
            homes().endStop(name);
        }
        // with OrderedReady, a crashed pod keeps the higher ones from being made
        for (String name : except.isEmpty() ? names() : List.<String>of()) {
            swap.set().waiter().forPod(name, pod -> idle.made(pod) && pod.isRunning());
        }
    }

    void changeData(Request request, DataChange change, List<String> options, Optional<Path> input)
            throws IOException, StepFailedException, InterruptedException {
        String pod = Kubernetes.pod(request.address());
        boolean packs = change == DataChange.PACK_OLD || change == DataChange.PACK_NEW;
        if (!swap.keepsData()) {
            if (packs) {
                requireCurrentHome(
                        request, change == DataChange.PACK_OLD ? ServerRole.OLD : ServerRole.NEW);
            } else if (change == DataChange.PUT_BACK) {
                deleteCrashedPods(request);
            }
            List<String> command = new ArrayList<>(List.of("catamaran"));
            command.addAll(change.verb(homes().of(pod).toString(), options));
            context.programs()
                    .run(request.command(), request.address(), List.of(command), Input.of(input));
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
                packs
                        ? Files.newOutputStream(
                                CommandProcess.packedFile(context.job(), request.address()))
                        : OutputStream.nullOutputStream()) {
            api().exec(pod, swap.container(), script, input, out);
        }
    }

    private void requireCurrentHome(Request request, ServerRole server)
            throws IOException, InterruptedException {
        String pod = Kubernetes.pod(request.address());
        if (homes().whyOutdated(pod).isPresent()) {
            // the pod may have become readable since the stop
            stop(request, server);
        }
        Optional<String> why = homes().whyOutdated(pod);
        if (why.isPresent()) {
            throw new IOException(why.get());
        }
    }

    private void deleteCrashedPods(Request request) throws IOException, InterruptedException {
        synchronized (swap) {
            // a server of the earlier release may have the only copy of its writes
            if (swap.pods().all().stream().noneMatch(swap.earlier(request)::made)) {
                replaceWithIdlePods(Set.of());
            }
        }
    }

    void start(Request request, ServerRole server) throws IOException, InterruptedException {
        synchronized (swap) {
            WithSecret next =
                    server == ServerRole.NEW ? swap.template(request.to()) : swap.earlier(request);
            Waiter waiter = swap.set().waiter();
            List<String> names = namesToStart(request, server);
            if (swap.keepsData()) {
                swap.set().use(next);
            } else if (!areAllOf(next)) {
                swap.set().useVariant(homes().awaitingData(next));
            }
            for (int i = names.size() - 1; i >= 0; i--) {
                String name = names.get(i);
                Pod pod = waiter.forPod(name, one -> !one.isDeleted());
                if (!next.made(pod)) {
                    api().delete(pod, 1);
                    waiter.forPod(name, one -> next.made(one) && !one.isDeleted());
                }
            }
            if (!swap.keepsData()) {
                Parallel.map(names, threads, homes()::fill);
                // until then, a deleted idle pod must not return as a server without data
                if (names.equals(names())) {
                    swap.set().useVariant(next);
                }
            }
            for (String name : names) {
                waiter.forPod(name, pod -> pod.hasImages() || pod.hasCrashed(swap.container()));
            }
        }
    }

    private boolean areAllOf(WithSecret template) throws IOException, InterruptedException {
        return swap.pods().all().stream().filter(template::made).count() == names().size();
    }

    /** The driver starts the last pod on its own, so that it converts an external database. */
    private List<String> namesToStart(Request request, ServerRole server) {
        String last = names().get(names().size() - 1);
        return server == ServerRole.NEW
                        && !Boolean.TRUE.equals(swap.settings().report().derby())
                        && Kubernetes.pod(request.address()).equals(last)
                ? List.of(last)
                : names();
    }
}

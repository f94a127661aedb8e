package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * In an offline upgrade of pods without claims, each pod has a home on the driver's claim. A stop
 * copies the pod's data there, and the next pod waits until it has got that data.
 *
 * <p>A home is out of date from then on, until the next stop has succeeded in copying the data
 * back.
 */
record PodHomes(WorkloadControl set, PodData data, PlatformContext context) {

    private static final int ATTEMPTS = 3;
    private static final Duration STATUS_DELAY = Duration.ofSeconds(2);
    private static final String AWAIT_DATA = "catamaran-await-data";
    private static final String FILLED = Workload.DATA + "/.catamaran-filled";

    /** In a home: the archive on which its pod's server has started. */
    private static final String HANDED_OUT = "next.tar";

    /** In a home: why it lacks what its pod's server has written. */
    private static final String OUTDATED = "outdated";

    private static final String UNPACK =
            "mkdir -p data && cd data && find . -mindepth 1 -maxdepth 1 ! -name"
                    + " catamaran-releases -exec rm -rf {} + && tar -xzf \"$1\""
                    + " && { [ $# = 1 ] || tar -xf \"$2\"; } && rm -f .copied && sync -f .";
    private static final String PACK = "tar -C data --exclude=./catamaran-releases -cf \"$1\" .";

    Path of(String pod) throws IOException {
        return data.workspace().home(pod);
    }

    /** The variant of a template whose pods wait for {@link #fill}. */
    PodTemplates.WithSecret awaitingData(PodTemplates.WithSecret server) {
        return server.with(set.templates().awaitingData(server.template(), AWAIT_DATA, FILLED));
    }

    /** Whether no server has started in this pod, so that it has no data of its own. */
    static boolean awaitsData(Pod pod) {
        return pod.awaitsInit(AWAIT_DATA);
    }

    /** Why a home must not stand for its stopped server. */
    Optional<String> whyOutdated(String pod) throws IOException {
        Path file = of(pod).resolve(OUTDATED);
        return Files.notExists(file) ? Optional.empty() : Optional.of(Files.readString(file));
    }

    void markOutdated(String pod, String why) throws IOException {
        DurableFiles.replace(of(pod).resolve(OUTDATED), why.getBytes(UTF_8));
    }

    /** To be called as a stop begins, also if the pod is gone. */
    void beginStop(String pod) throws IOException {
        Path archive = of(pod).resolve(HANDED_OUT);
        // with that file, an interrupted stop has got past this point
        if (Files.exists(archive) && Files.notExists(data.workspace().changedData(pod))) {
            markOutdated(pod, "the pod %s was lost with its data".formatted(pod));
        }
        Files.deleteIfExists(archive);
    }

    /** A later stop would take these copies for those of an interrupted one. */
    void endStop(String pod) throws IOException {
        Files.deleteIfExists(data.workspace().changedData(pod));
        Files.deleteIfExists(data.workspace().runningData(pod));
    }

    /** Stops the server of a pod, if it runs, and copies its data to its home. */
    void copyFrom(Pod pod, ServerRole server) throws IOException, InterruptedException {
        run(pod.name(), UNPACK, fetch(pod.name(), server));
        Files.deleteIfExists(of(pod.name()).resolve(OUTDATED));
    }

    /** A server that keeps crashing may end or start during any attempt. */
    private List<Path> fetch(String name, ServerRole server)
            throws IOException, InterruptedException {
        String container = data.workload().container();
        for (int attempt = 1; ; attempt++) {
            Pod pod = set.api().pod(name);
            try {
                return pod.hasCrashed(container) && !pod.runs(container)
                        ? fetchFromVolume(pod)
                        : fetchFromServer(name, server);
            } catch (IOException failed) {
                // the kubelet reports the end of a container late
                context.ticker().pause(STATUS_DELAY);
                if (attempt == ATTEMPTS || !set.api().pod(name).hasCrashed(container)) {
                    throw failed;
                }
            }
        }
    }

    private List<Path> fetchFromServer(String pod, ServerRole server)
            throws IOException, InterruptedException {
        Workspace workspace = data.workspace();
        if (server == ServerRole.NEW || Files.notExists(workspace.runningData(pod))) {
            data.backUp(pod);
        }
        data.freezeAndSaveChanges(pod, context.ticker(), context.log());
        return List.of(workspace.runningData(pod), workspace.changedData(pod));
    }

    private List<Path> fetchFromVolume(Pod pod) throws IOException, InterruptedException {
        Path archive = data.workspace().backup(pod.name() + "-crashed", ".tar.gz");
        new VolumeReader(set.api(), set.waiter(), set.templates()).save(pod, archive);
        return List.of(archive);
    }

    /** Gives a new pod the data of its home, unless its server has started already. */
    Pod fill(String name) throws IOException, InterruptedException {
        Pod pod = set.waiter().forPod(name, one -> !awaitsData(one) || one.runsInit(AWAIT_DATA));
        if (awaitsData(pod)) {
            Path archive = of(name).resolve(HANDED_OUT + ".partial");
            run(name, PACK, List.of(archive));
            String script =
                    "if [ -f %2$s ]; then cat >/dev/null; else tar -C %1$s -xf - && cat >/dev/null; fi"
                            .formatted(Workload.DATA, FILLED);
            set.api().exec(name, AWAIT_DATA, script, Optional.of(archive));
            Files.move(archive, of(name).resolve(HANDED_OUT), StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(of(name));
            set.api().shell(name, AWAIT_DATA).text("touch " + FILLED);
        }
        return pod;
    }

    private void run(String pod, String script, List<Path> files)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && " + script));
        command.add(of(pod).toString());
        files.stream().map(Path::toString).forEach(command::add);
        context.programs().ask(command, Input.NONE).outOrFail("the data of " + pod + ": ");
    }
}

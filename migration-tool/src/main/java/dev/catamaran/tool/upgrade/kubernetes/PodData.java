package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Workload.DATA;

import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Backs up the data of the pods. Where no claim keeps it, it is copied to the driver's claim at
 * each stop, and from there into the next pod.
 */
record PodData(ApiClient api, Workspace workspace, Workload workload) {

    /** Exists in a transitional pod that a server has run in, or that was filled. */
    private static final String HAS_DATA = "/run/catamaran/has-data";

    static final String PACK = pack(DATA);

    /** Is missing in a container that has restarted since its backup, and so has lost its data. */
    static final String BACKED_UP = DATA + "/.catamaran-backed-up";

    /** Long after the signal at which a server stops taking requests. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(8);

    private static final String UNPACK = "cd " + DATA + " && tar -xz -f - && touch " + HAS_DATA;

    /**
     * The config cache is not needed, and the raft log repeats a whole service for each write, so
     * it compresses well. Some builds of BusyBox have a tar without --exclude.
     */
    static String pack(String folder) {
        return "cd "
                + Bash.quoted(folder)
                + " && files=$(find . -mindepth 1 -maxdepth 1 ! -name '.catamaran-*'"
                + " ! -name config-data ! -name tenant-config-data)"
                + " && set -f && IFS='\n' && "
                + ContainerShell.tar("-cz -f - ${files:-.}");
    }

    /** Backs up a running server, with which a new replacement begins. */
    void backUp(String pod) throws IOException, InterruptedException {
        Path backup = workspace.backup(pod + "-running", ".tar.gz");
        if (!losesData(pod) || hasRestartedEmpty(pod)) {
            save(pod, workload.container(), PACK, backup);
            return;
        }
        // BusyBox compares times in whole seconds
        save(pod, workload.container(), "touch " + BACKED_UP + " && sleep 1 && " + PACK, backup);
        Files.copy(backup, workspace.runningData(pod), StandardCopyOption.REPLACE_EXISTING);
        Files.deleteIfExists(workspace.stoppedData(pod));
        Files.deleteIfExists(workspace.changedData(pod));
    }

    /**
     * Whether an interrupted stop has cost a single server its data, so that only the driver's copy
     * has it.
     */
    boolean hasRestartedEmpty(String pod) throws IOException, InterruptedException {
        return Files.exists(workspace.changedData(pod))
                && Files.exists(workspace.runningData(pod))
                && !api.shell(pod, workload.container())
                        .text("[ -f " + BACKED_UP + " ] || echo lost")
                        .isBlank();
    }

    /** Copies the data of the operator's pod, unless an interrupted stop has done so. */
    void saveOriginal(String pod) throws IOException, InterruptedException {
        if (losesData(pod) && !Files.exists(workspace.stoppedData(pod))) {
            String script = "test -f " + BACKED_UP + " && " + PACK;
            save(pod, workload.container(), script, workspace.stoppedData(pod));
        }
    }

    /** Copies the data of a transitional pod in which no server runs. */
    void saveStopped(String pod) throws IOException, InterruptedException {
        if (!workload.keepsData() && hasData(pod)) {
            save(pod, PodTemplates.MEMBER, PACK, workspace.stoppedData(pod));
        }
    }

    /** Fills a transitional pod that is still empty. */
    void restore(String pod) throws IOException, InterruptedException {
        if (workload.keepsData() || hasData(pod)) {
            return;
        }
        Path stopped = workspace.stoppedData(pod);
        Path copy = Files.exists(stopped) ? stopped : workspace.runningData(pod);
        api.exec(pod, PodTemplates.MEMBER, UNPACK, Optional.of(copy));
    }

    /**
     * Whether the data ends with this pod, as that of a single server does until it has its new
     * claim.
     */
    boolean losesData(String pod) throws IOException, InterruptedException {
        return !workload.keepsData()
                || (WorkloadEdits.hasAddedClaim(workload.template())
                        && !api.pod(pod).hasAddedClaim());
    }

    /**
     * Stops a single server whose data ends with its container, and copies what it has written
     * since its backup.
     *
     * <p>As process 1 it cannot be frozen, and the container may end as soon as its ports are
     * closed. So the changed files are copied again and again while it shuts down, and the last
     * whole copy counts.
     */
    void stopAndSaveChanges(String pod, Ticker ticker, Consumer<String> log)
            throws IOException, InterruptedException {
        stopAndSaveChanges(pod, SHUTDOWN, ticker, log);
    }

    private void stopAndSaveChanges(
            String pod, Duration shutdown, Ticker ticker, Consumer<String> log)
            throws IOException, InterruptedException {
        String pack = Bash.script("kubernetes/pack-changes.sh", BACKED_UP);
        String stop = PodControl.signal("java", "STOP") + PodControl.signal("java", "TERM");
        if (hasRestartedEmpty(pod)) {
            log.accept(
                    "  warning: the container has restarted empty, so the data from its earlier"
                            + " stop is used. What it has stored since is only in the backups");
            return;
        }
        // if this fails, the server has not been touched
        save(pod, workload.container(), pack, workspace.changedData(pod));
        long began = ticker.nowMs();
        long copiedAt = -1;
        int failures = 0;
        // a file that is deleted during a copy fails that one alone
        while (failures < 3 && ticker.nowMs() - began < shutdown.toMillis()) {
            long now = ticker.nowMs();
            try {
                api.shell(pod, workload.container())
                        .saveWhole((copiedAt < 0 ? stop : "") + pack, workspace.changedData(pod));
                copiedAt = now - began;
                failures = 0;
            } catch (IOException ended) {
                failures++;
            }
            ticker.pause(Duration.ofMillis(10));
        }
        log.accept(
                copiedAt < 0
                        ? "  warning: the container has ended early, so the last writes before its"
                                + " stop may be lost"
                        : "  the last copy of the data began %d ms after the signal to stop"
                                .formatted(copiedAt));
    }

    /** Stops a server of a cluster, and copies what it has written since its backup. */
    void freezeAndSaveChanges(String pod, Ticker ticker, Consumer<String> log)
            throws IOException, InterruptedException {
        String freeze =
                PodControl.signal("java", "STOP")
                        + "sleep 0.1; ! grep -qs '(java) T' /proc/[0-9]*/stat || echo frozen";
        if (hasRestartedEmpty(pod) || api.shell(pod, workload.container()).text(freeze).isBlank()) {
            // its raft groups close at once, and its clients have been cut off
            stopAndSaveChanges(pod, SHUTDOWN.dividedBy(3), ticker, log);
        } else {
            String pack = Bash.script("kubernetes/pack-changes.sh", BACKED_UP);
            save(pod, workload.container(), pack, workspace.changedData(pod));
        }
    }

    /** Fills the new claim of a single server through its idle pod, unless that was done. */
    void fillClaim(String pod) throws IOException, InterruptedException {
        Path backup = workspace.runningData(pod);
        if (!WorkloadEdits.hasAddedClaim(workload.template()) || Files.notExists(backup)) {
            return;
        }

        String fill = Bash.script("container/fill-volume.sh", "-z");
        api.exec(pod, workload.container(), fill, Optional.of(backup));
        Path changes = workspace.changedData(pod);
        if (!Files.notExists(changes)) {
            String script = "cd " + DATA + " && tar -x -f - && sync -f .";
            api.exec(pod, workload.container(), script, Optional.of(changes));
        }
        Files.delete(backup);
        DurableFiles.sync(backup.resolveSibling("."));
    }

    private boolean hasData(String pod) throws IOException, InterruptedException {
        String script = "[ ! -f %s ] || echo yes".formatted(HAS_DATA);
        return !api.shell(pod, PodTemplates.MEMBER).text(script).isBlank();
    }

    /** Saves a script's output whole, or not at all. */
    void save(String pod, String container, String script, Path file)
            throws IOException, InterruptedException {
        api.shell(pod, container).saveArchive(script, file);
    }
}

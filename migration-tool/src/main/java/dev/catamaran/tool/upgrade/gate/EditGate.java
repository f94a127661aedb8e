package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.HealthCheckLog;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Compares and restores the weights, offline flags and service settings that operators have set.
 */
public record EditGate(Observer observer, RunningJob job, Set<String> accepted) {

    /**
     * Nacos 2.x also drops edits by itself, so a roll compares each reading with the one before.
     */
    boolean areTracked() {
        return observer.file().replacement().mixesReleases() && !job.progress().rollback();
    }

    /** Compares and saves the edits in a step that takes no baseline. */
    public void track() throws IOException, StepFailedException, InterruptedException {
        if (areTracked()) {
            require(List.of(observer.inventory(observer.addresses().get(0))));
        }
    }

    private void saveEdits(Edits edits) throws IOException {
        Baseline saved = job.store().baseline();
        if (!saved.edits().equals(edits)) {
            job.store()
                    .save(
                            Saved.BASELINE,
                            new Baseline(saved.ephemeral(), saved.persistent(), edits));
        }
    }

    /** Returns what the summary should add. */
    String require(Collection<Inventory> now) throws IOException, StepFailedException {
        Edits before = job.store().baseline().edits();
        List<String> lost = before.lostIn(now);
        if (!lost.isEmpty() && !accepted.contains(Edits.CHANGED)) {
            saveEdits(before.withLossReported(now));
            throw new StepFailedException.UndoWouldNotHelp(lossMessage(lost));
        }
        if (areTracked()) {
            saveEdits(Edits.of(now));
        }
        if (lost.isEmpty()) {
            return summary(before);
        }
        return "; " + Baseline.some(Set.copyOf(lost));
    }

    private static String summary(Edits compared) {
        String health =
                compared.health().isEmpty()
                        ? ""
                        : "; the health flags of %s were compared"
                                .formatted(count(compared.health().size(), "unchecked instance"));
        return compared.instances().isEmpty() && compared.services().isEmpty()
                ? health
                : health
                        + "; the weights and offline flags of %s and the settings of %s were compared"
                                .formatted(
                                        count(compared.instances().size(), "instance"),
                                        count(compared.services().size(), "service"));
    }

    private static String lossMessage(List<String> lost) {
        return "weights, offline flags or service settings have returned to their defaults, or the health of unchecked instances has changed:\n  %s\nTo restore these values and continue, repeat the command with --restore-edits. If your operators or applications changed them, add --accept %s instead"
                .formatted(String.join("\n  ", lost), Edits.CHANGED);
    }

    /** Sets the edits again that the last stop has named, unless they have been changed since. */
    public void restoreReported() throws IOException, StepFailedException, InterruptedException {
        Edits saved = job.store().baseline().edits();
        Edits reported = saved.onlyReported();
        String node = observer.addresses().get(0);
        if (!saved.reported().isEmpty()) {
            observer.await(
                    "the saved edits to be in force",
                    () -> {
                        Inventory now = observer.cluster().inventory(node);
                        job.cluster()
                                .restarts()
                                .edit(node, reported.toRestoreAmong(now.instances()));
                        RecordChanges services =
                                new RecordChanges(
                                        reported.servicesToRestoreAt(now),
                                        List.of(),
                                        List.of(),
                                        List.of());
                        if (services.size() > 0) {
                            job.cluster().swaps().write(node, services);
                        }
                        job.cluster().restarts().setHealth(node, reported.healthToRestoreAt(now));
                        return reported.lostIn(List.of(now));
                    });
            saveEdits(saved.withLossReported(List.of()));
            observer.say("restored the edits that the last run named as lost");
        }
    }

    /** What an undo should add to its result. */
    public String describeLost() {
        try {
            Edits before = job.store().baseline().edits();
            Collection<Inventory> now = observer.inventories();
            saveEdits(before.withLossReported(now));
            List<String> lost = before.lostIn(now);
            return lost.isEmpty() ? "" : "\nMeanwhile, " + lossMessage(lost);
        } catch (IOException e) {
            return "\nWeights and offline flags could not be compared: " + e.getMessage();
        }
    }

    /**
     * Sets the edits of ephemeral instances again as their clients return, after a stop of all
     * servers. Nacos 1.x keeps these edits only in memory.
     */
    public void restoreAfterOutage(String node)
            throws IOException, StepFailedException, InterruptedException {
        Edits before = job.store().baseline().edits();
        if (before.instances().isEmpty()) {
            return;
        }
        // instances that ended during the outage never return, so running out of time is no failure
        observer.poll(
                "edited instances to register again",
                Duration.ofSeconds(20),
                () -> {
                    Inventory now = observer.cluster().inventory(node);
                    job.cluster().restarts().edit(node, before.toRestoreAt(now));
                    Set<String> waiting = new HashSet<>(before.instances().keySet());
                    waiting.removeAll(Edits.of(List.of(now)).instances().keySet());
                    return List.copyOf(waiting);
                });
    }

    /** Saves the health from the last reading before a stop of all servers. */
    public void saveHealth(Inventory last) throws IOException {
        saveEdits(job.store().baseline().edits().withHealthAt(last));
    }

    /**
     * Sets the saved health again after a stop of all servers. Before 3.3, a starting Nacos probes
     * instances by TCP until it has read that their checker is NONE, and Nacos 1.x keeps a change
     * of health only in memory.
     */
    public void restoreHealth() throws IOException, StepFailedException, InterruptedException {
        restoreHealth(
                any -> true,
                services ->
                        observer.cluster()
                                .recordsInOutage(observer.addresses(), Optional.of(services)));
    }

    /**
     * Takes back the probes of a server that has just started. Applications may have set a health
     * meanwhile, so only the changes that the server has logged as its own count.
     */
    public void undoProbes(String node)
            throws IOException, StepFailedException, InterruptedException {
        Edits saved = job.store().baseline().edits();
        if (!saved.health().isEmpty()
                && !saved.healthToRestoreAt(observer.inventory(node)).isEmpty()) {
            HealthCheckLog log =
                    new HealthCheckLog(
                            observer.retry(
                                    "the probes of " + node,
                                    () -> job.inspector().healthCheckLog(node)));
            restoreHealth(
                    log::hasChanged,
                    services -> observer.cluster().inventories(observer.addresses(), services));
        }
    }

    private void restoreHealth(
            Predicate<InstanceRecord> wanted,
            Parallel.Request<Set<ServiceKey>, Map<String, Inventory>> reader)
            throws IOException, StepFailedException, InterruptedException {
        Edits saved = job.store().baseline().edits();
        Set<InstanceKey> restored = new HashSet<>();
        Observer.Check same =
                () -> {
                    Map<InstanceKey, InstanceRecord> changed = new TreeMap<>();
                    for (Inventory node : reader.ask(saved.servicesWithHealth()).values()) {
                        saved.healthToRestoreAt(node).stream()
                                .filter(wanted)
                                .forEach(one -> changed.put(one.key(), one));
                    }
                    setHealth(List.copyOf(changed.values()));
                    restored.addAll(changed.keySet());
                    return changed.keySet().stream()
                            .map(key -> key + " has another health")
                            .toList();
                };
        if (!saved.health().isEmpty()) {
            observer.await("the unchecked instances to have their health again", same);
        }
        if (!restored.isEmpty()) {
            observer.say("restored the health of " + count(restored.size(), "unchecked instance"));
        }
    }

    /** A refusal lasts, and waiting for its end would keep clients away for minutes. */
    private void setHealth(List<InstanceRecord> instances) throws IOException, StepFailedException {
        try {
            job.cluster().restarts().setHealth(observer.addresses().get(0), instances);
        } catch (RefusedException refused) {
            throw new StepFailedException(
                    "Nacos refuses to set the health of %s. Deregister them, and register them again: %s"
                            .formatted(
                                    Baseline.some(
                                            instances.stream().map(InstanceRecord::key).toList()),
                                    refused.getMessage()));
        }
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}

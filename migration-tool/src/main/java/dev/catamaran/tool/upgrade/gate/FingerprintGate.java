package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.SettingEffects;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Requires that every node treats its clients as the cluster did before the first step.
 *
 * @param accepted the probes whose outcome may change
 */
public record FingerprintGate(Observer observer, RunningJob job, Set<String> accepted) {

    /** Records how the cluster treats its clients, for every later gate. */
    public void take() throws StepFailedException, InterruptedException {
        job.perform(
                "every node's fingerprint",
                () -> {
                    List<Fingerprint> nodes = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        nodes.add(fingerprint(address));
                    }
                    job.store().save(Saved.FINGERPRINT, Fingerprint.sharedBy(nodes));
                });
    }

    private Fingerprint fingerprint(String address) throws IOException, InterruptedException {
        return job.cluster().fingerprint(address, observer.file().hasConfigs());
    }

    /** Gives the nodes 20 s from the time since which they are ready, and at least 10 s. */
    public void require(long readySinceMs)
            throws IOException, StepFailedException, InterruptedException {
        Fingerprint saved = job.store().read(Saved.FINGERPRINT).orElse(Fingerprint.NONE);
        // a member that deviates may be the reason for a rollback
        if (saved.probes().isEmpty() || job.progress().rollback()) {
            return;
        }
        Fingerprint before =
                job.progress().step(Step.Kind.ADMIN_LOGIN).isPresent()
                        ? saved.withProtectedAdminApi()
                        : saved;
        Set<String> ignored = new HashSet<>(accepted);
        if (job.spec().keepsRelease()) {
            // a restart is how an operator changes a setting
            before.probes().keySet().stream()
                    .filter(probe -> probe.startsWith(SettingEffects.PREFIX))
                    .forEach(ignored::add);
        }
        if (job.progress().restartsWithoutAuthentication()) {
            before.probes().keySet().stream()
                    .filter(probe -> probe.startsWith(Fingerprint.ANONYMOUS))
                    .forEach(ignored::add);
        }
        if (job.progress().pausesChecks()) {
            ignored.add(Fingerprint.HEALTH_CHECKS);
        }
        // clients are affected meanwhile, so this does not wait as long as the other checks
        observer.await(
                "every node to behave as before the upgrade",
                Duration.ofMillis(Math.max(10_000, readySinceMs + 20_000 - observer.nowMs())),
                () -> {
                    List<String> deviations = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        Fingerprint now = fingerprint(address);
                        deviations.addAll(before.deviations(address, now, ignored));
                        restoreSwitches(address, before.switchesChangedIn(now, ignored));
                        if (before.checksAre(true)
                                && now.checksAre(false)
                                && !ignored.contains(Fingerprint.HEALTH_CHECKS)
                                && job.mark(Mark.NODE).equals(Optional.of(address))) {
                            // a Nacos 1.3 leader hands its paused switch to a new member for good
                            job.cluster().storeChecks(address, true);
                        }
                    }
                    return deviations;
                });
    }

    /**
     * Some releases store switches without applying them. Their successor must not suddenly obey
     * those.
     */
    private void restoreSwitches(String address, Map<String, String> inForce) throws IOException {
        if (job.mark(Mark.NODE).equals(Optional.of(address))
                && job.mark(Mark.FROM)
                        .flatMap(MemberVersion::parse)
                        .filter(Trait.IGNORES_STORED_SWITCHES)
                        .isPresent()) {
            for (Map.Entry<String, String> one : inForce.entrySet()) {
                observer.say("storing the switch " + one + ", which was in force before");
                job.cluster().swaps().storeSwitch(address, one.getKey(), one.getValue());
            }
        }
    }
}

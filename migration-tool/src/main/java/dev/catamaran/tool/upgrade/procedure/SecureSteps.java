package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.companion.SuccessorSettings;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.hold.LiveSettings;
import dev.catamaran.tool.upgrade.hold.TokenLifetimeHold;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Takes the steps of {@code upgrade secure} before and after the change of the secrets. Each can be
 * repeated.
 */
record SecureSteps(Run run, Observer observer, RunningJob job, LiveSettings live) {

    private static final Duration REPORT_INTERVAL = Duration.ofMinutes(5);

    SecureSteps(Run run) {
        this(run, run.observer(), run.job(), new LiveSettings(run.context()));
    }

    /** The settings that need no care beyond a restart, with their new values. */
    static Map<String, String> plainSettings(SecurityState state) {
        Map<String, String> settings = new TreeMap<>();
        if (state.has(Exposure.USER_AGENT)) {
            settings.put(SecuritySettings.TRUSTED_AGENT, "false");
        }
        if (state.has(Exposure.USER_ROUTES)) {
            settings.put(SecuritySettings.OLD_CONSOLE_ROUTES, "false");
        }
        if (state.has(Exposure.ACTUATOR)) {
            // Spring takes an empty list for its default, which is health
            settings.put(
                    SecuritySettings.ACTUATOR,
                    state.monitoringRoutes().isEmpty()
                            ? "health"
                            : String.join(",", state.monitoringRoutes()));
        }
        return settings;
    }

    /** The settings that must change at all servers at once. */
    static List<String> liveKeys(SecurityState state, boolean pauses) {
        List<String> keys = new ArrayList<>();
        if (state.has(Exposure.TOKEN_SECRET)) {
            keys.add(SecuritySettings.TOKEN_SECRET);
        }
        // without authentication, only Nacos 3.x has an identity
        boolean hasIdentity =
                !state.has(Exposure.NO_AUTHENTICATION) || Trait.NACOS_3.test(state.release());
        if (hasIdentity
                && (state.has(Exposure.SERVER_IDENTITY) || state.has(Exposure.TOKEN_SECRET))) {
            keys.add(SecuritySettings.IDENTITY);
        }
        if (pauses) {
            keys.add(SecuritySettings.ENABLED);
        }
        return keys;
    }

    /** What the job must close, as far as requests show it now. */
    SecurityState state() throws StepFailedException, InterruptedException {
        SecurityState found = observer.retry("the servers' security", observer::security);
        return job.spec().accepted().contains(SecuritySettings.NEW_SECRETS)
                ? found.withLeakedSecrets()
                : found;
    }

    boolean replacesTokens() {
        return job.progress().step(Step.Kind.AWAIT_TOKENS).isPresent();
    }

    boolean usesCache() {
        return job.progress().step(Step.Kind.CACHE_TOKENS).isPresent();
    }

    boolean pauses() {
        return replacesTokens() && !usesCache();
    }

    void changeSettings() throws IOException, StepFailedException, InterruptedException {
        SecurityState state = state();
        Map<String, String> settings = plainSettings(state);
        if (observer.addresses().size() > 1) {
            settings.put(SuccessorSettings.PEER_LOG_LEVEL, "OFF");
        }
        if (Trait.NACOS_3.test(state.release())) {
            // the upgrade sets the log level too, but the operator may have installed these servers
            settings.put(Nacos3Settings.CORE_LOG_LEVEL, Nacos3Settings.LEVEL_WITHOUT_SECRETS);
            if (pauses()) {
                // these may refer to the clients' switch, and must not follow it into the pause
                settings.putAll(
                        live.read(observer.addresses().get(0), SecuritySettings.ADMIN_SWITCHES));
            }
        }
        Optional<StoredVariables> stored = job.inspector().storedVariables();
        if (stored.isPresent()) {
            stored.get()
                    .edit(
                            variables ->
                                    SecuritySettings.makeLive(
                                            variables, liveKeys(state, pauses())));
        } else if (pauses()) {
            settings.put(
                    SecuritySettings.ENABLED,
                    SecuritySettings.reference(SecuritySettings.ENABLED, "true"));
        }
        live.store(settings);
        if (replacesTokens()) {
            TokenLifetimeHold.HOLD.take(run.context());
        }
        if (stored.isEmpty()) {
            live.awaitClosed(List.of(Exposure.USER_AGENT));
        }
    }

    /** Counts from the end of the step before, so a paused job waits no longer for its pause. */
    String awaitTokens() throws IOException, StepFailedException, InterruptedException {
        run.releaseHolds();
        observer.await(
                "every server to issue short-lived tokens",
                LiveSettings.RELOAD_LIMIT,
                this::lateServers);
        long since = job.progress().done().get(job.progress().done().size() - 1).endedMs();
        boolean skips = run.gate().accepts(SecurePlan.RENEWED);
        // a long token does no harm once no more of it is left than of a new one
        Duration wait =
                TokenLifetimeHold.former(live, job.progress().holds()).minus(live.tokenLifetime());
        long end = skips ? 0 : since + wait.toMillis();
        for (long left = end - observer.nowMs(); left > 0; left = end - observer.nowMs()) {
            observer.say(
                    "%d min are left. You may stop this run, and resume it later. If every application has restarted since the last step, resume it with --accept %s"
                            .formatted((left + 59_999) / 60_000, SecurePlan.RENEWED));
            observer.pause(Duration.ofMillis(Math.min(left, REPORT_INTERVAL.toMillis())));
        }
        return skips
                ? "skipped by --accept " + SecurePlan.RENEWED
                : "no application has a long-lived token";
    }

    private List<String> lateServers() throws IOException, InterruptedException {
        List<String> late = new ArrayList<>();
        for (String address : observer.addresses()) {
            String configured =
                    live.read(address, List.of(SecuritySettings.TOKEN_LIFETIME))
                            .getOrDefault(SecuritySettings.TOKEN_LIFETIME, "");
            if (!configured.matches("\\d{1,18}")
                    || observer.cluster().tokenLifetime(address).toSeconds()
                            > Long.parseLong(configured)) {
                late.add(address + " has not taken " + SecuritySettings.TOKEN_LIFETIME);
            }
        }
        return late;
    }

    /** Notes in the timeline what the operator must do now. */
    String verify() throws IOException, StepFailedException, InterruptedException {
        run.gate().awaitReady(run.step());
        live.awaitClosed(Stream.of(Exposure.values()).filter(Exposure::isClosedBySecure).toList());
        Optional<StoredVariables> stored = job.inspector().storedVariables();
        List<String> tasks =
                stored.isPresent()
                        ? stored.get().finish()
                        : List.of(
                                "The new settings are in conf/application.properties of each"
                                        + " server. If a tool deploys that file, copy them there.");
        tasks.forEach(line -> run.timeline().record(Event.Kind.TO_DO, line));
        return "every server refuses the published credentials";
    }
}

package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.hold.AuthenticationHold;
import dev.catamaran.tool.upgrade.hold.LiveSettings;
import dev.catamaran.tool.upgrade.hold.TokenLifetimeHold;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Takes the steps of {@code upgrade secure} that restart no server. Each can be repeated, and none
 * reads or saves a secret: a repeated change makes new ones.
 */
record SecureSteps(Run run, Observer observer, RunningJob job, LiveSettings live) {

    /**
     * The word by which the operator says that all applications have restarted since the first
     * step.
     */
    private static final String RENEWED = "tokens-renewed";

    private static final Duration REPORT_INTERVAL = Duration.ofMinutes(5);
    private static final SecureRandom RANDOM = new SecureRandom();

    SecureSteps(Run run) {
        this(run, run.observer(), run.job(), new LiveSettings(run.context()));
    }

    /** The settings that need no care beyond a restart, with their new values. */
    static Map<String, String> plainSettings(SecurityState state) {
        Map<String, String> settings = new TreeMap<>();
        if (state.has(Exposure.USER_AGENT)) {
            settings.put(SecuritySettings.TRUSTED_AGENT, "false");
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
    static List<String> liveKeys(SecurityState state) {
        List<String> keys = new ArrayList<>();
        if (state.has(Exposure.TOKEN_SECRET)) {
            keys.add(SecuritySettings.TOKEN_SECRET);
        }
        boolean pauses = state.has(Exposure.TOKEN_SECRET) && !state.has(Exposure.NO_AUTHENTICATION);
        // without authentication, only Nacos 3.x has an identity
        if (pauses
                || state.has(Exposure.SERVER_IDENTITY)
                || (state.has(Exposure.TOKEN_SECRET) && Trait.NACOS_3.test(state.release()))) {
            keys.add(SecuritySettings.IDENTITY);
        }
        if (pauses) {
            keys.add(SecuritySettings.ENABLED);
        }
        return keys;
    }

    /** The upgrade sets the log level too, but the operator may have installed these servers. */
    private static boolean logsSecrets(SecurityState state) {
        return Trait.NACOS_3.test(state.release());
    }

    private SecurityState state() throws StepFailedException, InterruptedException {
        return observer.retry("the servers' security", observer::security);
    }

    private boolean disablesAuthentication() {
        return job.progress().step(Step.Kind.AWAIT_TOKENS).isPresent();
    }

    void changeSettings() throws IOException, StepFailedException, InterruptedException {
        SecurityState state = state();
        Map<String, String> settings = plainSettings(state);
        if (logsSecrets(state)) {
            settings.put(Nacos3Settings.CORE_LOG_LEVEL, Nacos3Settings.LEVEL_WITHOUT_SECRETS);
        }
        Optional<StoredVariables> stored = job.inspector().storedVariables();
        if (stored.isPresent()) {
            stored.get().edit(variables -> SecuritySettings.makeLive(variables, liveKeys(state)));
        } else if (disablesAuthentication()) {
            settings.put(
                    SecuritySettings.ENABLED,
                    SecuritySettings.reference(SecuritySettings.ENABLED, "true"));
        }
        live.store(settings);
        if (disablesAuthentication()) {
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
                () -> {
                    List<String> late = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        if (observer.cluster()
                                        .tokenLifetime(address)
                                        .compareTo(TokenLifetimeHold.SHORT)
                                > 0) {
                            late.add(address + " has not taken " + SecuritySettings.TOKEN_LIFETIME);
                        }
                    }
                    return late;
                });
        long since = job.progress().done().get(job.progress().done().size() - 1).endedMs();
        boolean skips = run.gate().accepts(RENEWED);
        long end =
                skips
                        ? 0
                        : since
                                + TokenLifetimeHold.former(observer, job.progress().holds())
                                        .toMillis();
        for (long left = end - observer.nowMs(); left > 0; left = end - observer.nowMs()) {
            observer.say(
                    "%d min are left. You may stop this run, and resume it later. If every application has restarted since the last step, resume it with --accept %s"
                            .formatted((left + 59_999) / 60_000, RENEWED));
            observer.pause(Duration.ofMillis(Math.min(left, REPORT_INTERVAL.toMillis())));
        }
        return skips ? "skipped by --accept " + RENEWED : "every earlier token has expired";
    }

    /** Returns what the step's summary says about authentication. */
    String changeSecrets() throws IOException, StepFailedException, InterruptedException {
        boolean pauses = disablesAuthentication();
        if (!job.has(Mark.SECRETS_CHANGED_AT)) {
            SecurityState state = state();
            if (logsSecrets(state)) {
                // Nacos reads the level from its settings only at its start
                live.everywhere(
                        "a log level that hides its secrets, which needs an administrator's"
                                + " credentials",
                        (control, address) -> {
                            job.cluster().stopLoggingSecrets(address);
                            return SettingsControl.Result.RELOADED;
                        });
            }
            Map<String, String> secrets = new TreeMap<>();
            // while authentication is paused, no request shows the exposures of an earlier attempt
            if (pauses || state.has(Exposure.TOKEN_SECRET)) {
                secrets.put(
                        SecuritySettings.TOKEN_SECRET,
                        Base64.getEncoder().encodeToString(random(48)));
            }
            secrets.put(SecuritySettings.IDENTITY, HexFormat.of().formatHex(random(32)));
            if (pauses) {
                AuthenticationHold.HOLD.take(run.context());
            }
            live.change(secrets);
            job.markTime(Mark.SECRETS_CHANGED_AT);
            job.share();
            observer.say("every server has the new secrets");
        }
        if (!pauses) {
            live.awaitClosed(List.of(Exposure.TOKEN_SECRET, Exposure.SERVER_IDENTITY));
            return "";
        }
        long left =
                job.number(Mark.SECRETS_CHANGED_AT)
                        + TokenLifetimeHold.RENEWAL.toMillis()
                        - observer.nowMs();
        if (left > 0) {
            observer.say(
                    "waiting %d s, while the applications fetch new tokens".formatted(left / 1000));
            observer.pause(Duration.ofMillis(left));
        }
        run.releaseHolds();
        long end =
                Math.min(
                        observer.nowMs(),
                        job.number(Mark.SECRETS_CHANGED_AT) + AuthenticationHold.LEASE.toMillis());
        long seconds = (end - job.number(Mark.OPENED_AT) + 999) / 1000;
        live.awaitClosed(List.of(Exposure.TOKEN_SECRET, Exposure.SERVER_IDENTITY));
        return "; authentication was disabled for at most %d s".formatted(seconds);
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
        return "every server refuses the old credentials";
    }

    private static byte[] random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return random;
    }
}

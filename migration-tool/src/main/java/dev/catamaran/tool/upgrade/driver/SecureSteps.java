package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.Mark;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.RunningJob;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.restart.AuthenticationHold;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Takes the steps of {@code upgrade secure} that restart no server. Each can be repeated, and none
 * reads or saves a secret: a repeated change makes new ones.
 */
record SecureSteps(Observer observer, RunningJob job, Set<String> accepted) {

    /**
     * The word by which the operator says that all applications have restarted since the first
     * step.
     */
    private static final String RENEWED = "tokens-renewed";

    private static final Duration RELOAD_LIMIT = Duration.ofSeconds(15);
    private static final Duration REPORT_INTERVAL = Duration.ofMinutes(5);
    private static final SecureRandom RANDOM = new SecureRandom();

    private interface Change {
        SettingsControl.Result at(String address) throws IOException, InterruptedException;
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
                || (state.has(Exposure.TOKEN_SECRET) && state.release().startsWith("3."))) {
            keys.add(SecuritySettings.IDENTITY);
        }
        if (pauses) {
            keys.add(SecuritySettings.ENABLED);
        }
        return keys;
    }

    /** The upgrade sets the log level too, but the operator may have installed these servers. */
    private static boolean logsSecrets(SecurityState state) {
        return NacosReleases.is(state.release(), NacosReleases::isNacos3);
    }

    private SettingsControl control() {
        return job.inspector().settingsControl();
    }

    private SecurityState state() throws StepFailedException, InterruptedException {
        return observer.retry("the servers' security", observer::security);
    }

    /** Present if the job disables authentication. Its number is the operator's token lifetime. */
    private Optional<Step> tokenWait() {
        return job.progress().step(Step.Kind.AWAIT_TOKENS);
    }

    void changeSettings() throws IOException, StepFailedException, InterruptedException {
        SecurityState state = state();
        Map<String, String> settings = plainSettings(state);
        if (logsSecrets(state)) {
            settings.put(Nacos3Settings.CORE_LOG_LEVEL, Nacos3Settings.LEVEL_WITHOUT_SECRETS);
        }
        if (tokenWait().isPresent()) {
            settings.put(
                    SecuritySettings.TOKEN_LIFETIME,
                    Long.toString(SecurePlan.SHORT_LIFETIME.toSeconds()));
        }
        Optional<StoredVariables> stored = job.inspector().storedVariables();
        if (stored.isPresent()) {
            stored.get().edit(variables -> SecuritySettings.makeLive(variables, liveKeys(state)));
            stored.get().edit(variables -> SecuritySettings.set(variables, settings));
            return;
        }
        if (tokenWait().isPresent()) {
            settings.put(
                    SecuritySettings.ENABLED,
                    SecuritySettings.reference(SecuritySettings.ENABLED, "true"));
        }
        if (!settings.isEmpty()) {
            everywhere("the new settings", address -> control().edit(address, settings));
        }
        awaitClosed(List.of(Exposure.USER_AGENT));
    }

    /** Counts from the end of the step before, so a paused job waits no longer for its pause. */
    String awaitTokens(Step step) throws StepFailedException, InterruptedException {
        observer.await(
                "every server to issue short-lived tokens",
                RELOAD_LIMIT,
                () -> {
                    List<String> late = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        if (observer.cluster()
                                        .tokenLifetime(address)
                                        .compareTo(SecurePlan.SHORT_LIFETIME)
                                > 0) {
                            late.add(address + " has not taken " + SecuritySettings.TOKEN_LIFETIME);
                        }
                    }
                    return late;
                });
        long since = job.progress().done().get(job.progress().done().size() - 1).endedMs();
        long end = accepted.contains(RENEWED) ? 0 : since + step.number() * 1000L;
        for (long left = end - observer.nowMs(); left > 0; left = end - observer.nowMs()) {
            observer.say(
                    "%d min are left. You may stop this run, and resume it later. If every application has restarted since the last step, resume it with --accept %s"
                            .formatted((left + 59_999) / 60_000, RENEWED));
            observer.pause(Duration.ofMillis(Math.min(left, REPORT_INTERVAL.toMillis())));
        }
        return accepted.contains(RENEWED)
                ? "skipped by --accept " + RENEWED
                : "every earlier token has expired";
    }

    /** Returns what the step's summary says about authentication. */
    String changeSecrets() throws IOException, StepFailedException, InterruptedException {
        boolean pauses = tokenWait().isPresent();
        if (!job.has(Mark.SECRETS_CHANGED_AT)) {
            SecurityState state = state();
            if (logsSecrets(state)) {
                // Nacos reads the level from its settings only at its start
                everywhere(
                        "a log level that hides its secrets, which needs an administrator's"
                                + " credentials",
                        address -> {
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
            store(secrets);
            if (pauses) {
                job.markTime(Mark.OPENED_AT);
                job.share();
                pause();
            }
            applyNow(secrets);
            job.markTime(Mark.SECRETS_CHANGED_AT);
            job.share();
            observer.say("every server has the new secrets");
        }
        if (!pauses) {
            awaitClosed(List.of(Exposure.TOKEN_SECRET, Exposure.SERVER_IDENTITY));
            return "";
        }
        long left =
                job.number(Mark.SECRETS_CHANGED_AT)
                        + SecurePlan.RENEWAL.toMillis()
                        - observer.nowMs();
        if (left > 0) {
            observer.say(
                    "waiting %d s, while the applications fetch new tokens".formatted(left / 1000));
            observer.pause(Duration.ofMillis(left));
        }
        everywhere(
                "authentication", address -> control().pauseAuthentication(address, Duration.ZERO));
        awaitClosed(List.of(Exposure.NO_AUTHENTICATION));
        long end =
                Math.min(
                        observer.nowMs(),
                        job.number(Mark.SECRETS_CHANGED_AT) + AuthenticationHold.LEASE.toMillis());
        long seconds = (end - job.number(Mark.OPENED_AT) + 999) / 1000;
        observer.say("authentication is enabled again");
        restoreSettings();
        awaitClosed(List.of(Exposure.TOKEN_SECRET, Exposure.SERVER_IDENTITY));
        return "; authentication was disabled for at most %d s".formatted(seconds);
    }

    private void pause() throws StepFailedException, InterruptedException {
        everywhere(
                "the pause of authentication",
                address -> control().pauseAuthentication(address, AuthenticationHold.LEASE));
        observer.say(
                "authentication is disabled, and each server enables it by itself in %d s"
                        .formatted(AuthenticationHold.LEASE.toSeconds()));
        observer.await(
                "every server to serve without a token",
                RELOAD_LIMIT,
                () -> {
                    List<String> late = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        if (!observer.cluster().security(address).has(Exposure.NO_AUTHENTICATION)) {
                            late.add(address + " has not taken the change");
                        }
                    }
                    return late;
                });
    }

    private void restoreSettings() throws IOException, StepFailedException, InterruptedException {
        Map<String, String> settings =
                new TreeMap<>(
                        Map.of(
                                SecuritySettings.TOKEN_LIFETIME,
                                Integer.toString(tokenWait().orElseThrow().number())));
        store(settings);
        if (job.inspector().storedVariables().isEmpty()) {
            settings.put(SecuritySettings.ENABLED, "true");
        }
        applyNow(settings);
    }

    /**
     * A container that starts from now on gets these values. On a host, {@link #applyNow} stores
     * them.
     */
    private void store(Map<String, String> settings) throws IOException, InterruptedException {
        Optional<StoredVariables> stored = job.inspector().storedVariables();
        if (stored.isPresent()) {
            stored.get().edit(variables -> SecuritySettings.set(variables, settings));
        }
    }

    private void applyNow(Map<String, String> settings)
            throws IOException, StepFailedException, InterruptedException {
        boolean byReference = job.inspector().storedVariables().isPresent();
        Map<String, String> entries = new TreeMap<>();
        settings.forEach(
                (key, value) ->
                        entries.put(byReference ? SecuritySettings.liveKey(key) : key, value));
        everywhere("the new settings", address -> control().edit(address, entries));
    }

    /** Returns what the operator must do now. */
    List<String> verify() throws IOException, StepFailedException, InterruptedException {
        awaitClosed(
                List.of(Exposure.values()).stream().filter(Exposure::isClosedBySecure).toList());
        Optional<StoredVariables> stored = job.inspector().storedVariables();
        return stored.isPresent()
                ? stored.get().finish()
                : List.of(
                        "The new settings are in conf/application.properties of each server. If a"
                                + " tool deploys that file, copy them there.");
    }

    /** At the same moment, because servers with different identities refuse each other's calls. */
    private void everywhere(String what, Change change)
            throws StepFailedException, InterruptedException {
        List<String> addresses = observer.addresses();
        observer.await(
                "every server to take " + what,
                RELOAD_LIMIT,
                () ->
                        Parallel.map(
                                        addresses,
                                        addresses.size(),
                                        address -> problemAt(address, change))
                                .stream()
                                .flatMap(Optional::stream)
                                .toList());
    }

    private static Optional<String> problemAt(String address, Change change) throws IOException {
        try {
            SettingsControl.Result result = change.at(address);
            // a request confirms the reload afterwards
            boolean taken =
                    result == SettingsControl.Result.RELOADED
                            || result == SettingsControl.Result.UNCONFIRMED;
            return Optional.of(address + ": " + result.reason).filter(any -> !taken);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private void awaitClosed(List<Exposure> exposures)
            throws StepFailedException, InterruptedException {
        observer.await(
                "every server to follow its new settings",
                RELOAD_LIMIT,
                () -> {
                    List<String> open = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        SecurityState state = observer.cluster().security(address);
                        exposures.stream()
                                .filter(state::has)
                                .forEach(
                                        one ->
                                                open.add(
                                                        "%s still has %s"
                                                                .formatted(address, one.title())));
                    }
                    return open;
                });
    }

    private static byte[] random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return random;
    }
}

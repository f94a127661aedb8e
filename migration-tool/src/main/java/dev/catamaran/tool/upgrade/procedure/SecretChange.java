package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.upgrade.hold.AuthenticationHold;
import dev.catamaran.tool.upgrade.hold.LiveSettings;
import dev.catamaran.tool.upgrade.hold.ShortTokens;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.LoginClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.Secrets;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.task.Run;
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

/**
 * Gives all servers new secrets, and keeps the applications served until they have new tokens. The
 * journal holds no secret: a repeated change takes them from a server that has them already.
 */
record SecretChange(Run run, Observer observer, RunningJob job, SecureSteps steps) {
    /** Java SDKs look at their token this often. */
    private static final Duration LOOK = Duration.ofSeconds(5);

    /** A timer that ended before the applications have their new tokens would lock them out. */
    private static final Duration LEASE_MARGIN = Duration.ofSeconds(30);

    private static final Duration REPORT_INTERVAL = Duration.ofMinutes(2);
    private static final SecureRandom RANDOM = new SecureRandom();

    SecretChange(Run run) {
        this(run, run.observer(), run.job(), new SecureSteps(run));
    }

    /** Returns the step's summary. */
    String change() throws IOException, StepFailedException, InterruptedException {
        // servers with different identities refuse each other, and so never become ready
        boolean resumes = job.has(Mark.NEW_SECRETS);
        if (!resumes) {
            run.begin();
        }
        boolean pausesNow =
                steps.pauses() && !job.progress().awaits(Step.Kind.ENABLE_AUTHENTICATION);
        if (!job.has(Mark.SECRETS_CHANGED_AT)) {
            apply(pausesNow);
        }
        if (resumes) {
            run.begin();
        }
        String detail = "";
        if (steps.usesCache()) {
            // from now on, applications fetch tokens of the operator's lifetime
            run.releaseHolds();
            awaitRenewal();
            detail = "; authentication stayed enabled";
        } else if (pausesNow) {
            awaitRenewal();
            run.releaseHolds();
            long end =
                    Math.min(
                            observer.nowMs(),
                            job.number(Mark.SECRETS_CHANGED_AT)
                                    + shortLifetime().plus(LEASE_MARGIN).toMillis());
            detail = "; " + describePause(end - job.number(Mark.OPENED_AT));
        }
        steps.live().awaitClosed(List.of(Exposure.SERVER_IDENTITY));
        return run.pass() + detail;
    }

    private void apply(boolean pausesNow)
            throws IOException, StepFailedException, InterruptedException {
        LiveSettings live = steps.live();
        String release = job.spec().to();
        if (Trait.NACOS_3.test(release)) {
            // Nacos reads the level from its settings only at its start
            live.everywhere(
                    "a log level that hides its secrets, which needs an administrator's"
                            + " credentials",
                    (control, address) -> {
                        job.cluster().stopLoggingSecrets(address);
                        return SettingsControl.Result.RELOADED;
                    });
        }
        Map<String, Secrets> present = new TreeMap<>();
        for (String address : observer.addresses()) {
            present.put(
                    address,
                    observer.retry(
                            "the secrets of " + address,
                            () ->
                                    Secrets.read(
                                            job.inspector().settingsControl(), address, release)));
        }
        Optional<Secrets> begun =
                present.values().stream()
                        .filter(
                                one ->
                                        job.mark(Mark.NEW_SECRETS)
                                                .equals(Optional.of(one.identityDigest())))
                        .findFirst();
        boolean changesToken = steps.replacesTokens() || steps.state().has(Exposure.TOKEN_SECRET);
        Secrets next =
                begun.orElseGet(
                        () ->
                                new Secrets(
                                        Base64.getEncoder().encodeToString(random(48)),
                                        "",
                                        HexFormat.of().formatHex(random(32))));
        if (steps.replacesTokens() && !job.has(Mark.SHORT_LIFETIME)) {
            job.set(Mark.SHORT_LIFETIME, live.tokenLifetime().toSeconds());
        }
        if (steps.usesCache()) {
            present.values().removeIf(one -> one.identity().equals(next.identity()));
            cacheTokens(present);
        } else if (pausesNow) {
            AuthenticationHold.HOLD.pause(run.context(), shortLifetime().plus(LEASE_MARGIN));
        }
        job.set(Mark.NEW_SECRETS, next.identityDigest());
        job.share();
        Map<String, String> settings =
                new TreeMap<>(Map.of(SecuritySettings.IDENTITY, next.identity()));
        if (changesToken) {
            settings.put(SecuritySettings.TOKEN_SECRET, next.token());
        }
        live.change(settings);
        if (changesToken && !Trait.KEEPS_TOKEN_SECRET.test(release)) {
            requireOfAll(
                    "every server to take the new token secret",
                    address -> job.cluster().logins().takesTokenOf(address, next.token()));
        }
        if (changesToken && steps.usesCache()) {
            requireOfAll(
                    "every server to refuse the replaced token secret",
                    address -> {
                        String replaced = present.getOrDefault(address, next).token();
                        return replaced.equals(next.token())
                                || !job.cluster().logins().takesUncachedTokenOf(address, replaced);
                    });
        }
        job.markTime(Mark.SECRETS_CHANGED_AT);
        job.share();
        observer.say("every server has the new secrets");
    }

    private interface Test {
        boolean at(String address) throws IOException, InterruptedException;
    }

    private void requireOfAll(String what, Test test)
            throws StepFailedException, InterruptedException {
        observer.await(
                what,
                LiveSettings.RELOAD_LIMIT,
                () -> {
                    List<String> failing = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        if (!test.at(address)) {
                            failing.add(address + " does not");
                        }
                    }
                    return failing;
                });
    }

    /**
     * A token depends only on the secret, the user and the second of its expiry. So the driver can
     * show each server every token that an application may have fetched from another.
     */
    private void cacheTokens(Map<String, Secrets> servers)
            throws IOException, StepFailedException, InterruptedException {
        LoginClient logins = job.cluster().logins();
        requireOfAll("every server to cache its tokens", logins::cachesTokens);
        observer.say("showing each server the tokens that applications may hold");
        Duration lifetime = shortLifetime();
        List<Long> counts =
                Parallel.map(
                        List.copyOf(servers.entrySet()),
                        Math.max(1, servers.size()),
                        server ->
                                logins.cacheTokens(
                                        server.getKey(), server.getValue().token(), lifetime));
        observer.say(
                "the servers have cached %d tokens"
                        .formatted(counts.stream().mapToLong(Long::longValue).sum()));
    }

    /** The step after the restarts of a release that takes its token secret only at a start. */
    String enableAuthentication() throws IOException, StepFailedException, InterruptedException {
        run.begin();
        if (!job.has(Mark.SHORT_LIFETIME)) {
            job.set(Mark.SHORT_LIFETIME, steps.live().tokenLifetime().toSeconds());
        }
        job.markTime(Mark.SECRETS_CHANGED_AT);
        awaitRenewal();
        job.set(Mark.RENEWED);
        job.share();
        run.releaseHolds();
        long opened =
                job.progress()
                        .done()
                        .get(job.progress().position(Step.Kind.CHANGE_SECRETS.key()).orElseThrow())
                        .endedMs();
        String pause = describePause(observer.nowMs() - opened);
        return run.pass() + "; " + pause;
    }

    private static String describePause(long ms) {
        return "authentication was disabled for at most %d s".formatted((ms + 999) / 1000);
    }

    /** The jobs of release 0.6.0 have no such mark. */
    private Duration shortLifetime() {
        return job.has(Mark.SHORT_LIFETIME)
                ? Duration.ofSeconds(job.number(Mark.SHORT_LIFETIME))
                : ShortTokens.LEAST;
    }

    private void awaitRenewal() throws IOException, StepFailedException, InterruptedException {
        long end = job.number(Mark.SECRETS_CHANGED_AT) + shortLifetime().plus(LOOK).toMillis();
        for (long left = end - observer.nowMs(); left > 0; left = end - observer.nowMs()) {
            observer.say(
                    "waiting %d s, while the applications fetch new tokens"
                            .formatted((left + 999) / 1000));
            observer.pause(Duration.ofMillis(Math.min(left, REPORT_INTERVAL.toMillis())));
            if (left > REPORT_INTERVAL.toMillis()) {
                AuthenticationHold.HOLD.take(run.context());
            }
        }
    }

    private static byte[] random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return random;
    }
}

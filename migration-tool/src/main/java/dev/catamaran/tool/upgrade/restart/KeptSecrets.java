package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Gives the earlier release of a rollback the secrets that were changed since the upgrade. Its own
 * settings would admit forged tokens again, and refuse those of the applications.
 */
final class KeptSecrets {
    private static final Duration RELOAD_LIMIT = Duration.ofSeconds(4);

    /** Nacos reads its roles every 15 s. */
    private static final Duration LOGIN_LIMIT = Duration.ofSeconds(20);

    static final Action SAVE =
            Action.whileServing("save-secrets", KeptSecrets::save)
                    .orWarn(restart -> "the earlier release returns with its own secrets");

    static final Action RESTORE = Action.always("restore-secrets", KeptSecrets::restore);

    private KeptSecrets() {}

    /** Only a secret that the server is seen to use may replace another. */
    private static void save(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Secrets current = read(restart, restart.node());
        if (!current.token().isEmpty()) {
            restart.observer()
                    .await(
                            "the token secret of the settings to be in force",
                            RELOAD_LIMIT,
                            takes(restart, restart.node(), current));
            restart.job().store().save(Saved.SECRETS, current);
        }
    }

    private static Secrets read(Restart restart, String node)
            throws StepFailedException, InterruptedException {
        return restart.observer()
                .retry(
                        "the secrets of " + node,
                        RELOAD_LIMIT,
                        () ->
                                Secrets.read(
                                        restart.job().inspector().settingsControl(),
                                        node,
                                        restart.cluster().node(node).version()));
    }

    private static Observer.Check takes(Restart restart, String node, Secrets secrets) {
        return () ->
                restart.cluster().logins().takesTokenOf(node, secrets.token())
                        ? List.of()
                        : List.of(node + " refuses a token of that secret");
    }

    private static void restore(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        Observer observer = restart.observer();
        Secrets current = job.store().read(Saved.SECRETS).orElse(Secrets.NONE);
        if (current.token().isEmpty()) {
            return;
        }
        String release = restart.cluster().node(restart.node()).version();
        boolean edited = false;
        for (String node : observer.addresses()) {
            Map<String, String> changes = current.changesTo(read(restart, node), release);
            if (!changes.isEmpty() && checksSecrets(observer, node, release)) {
                observer.say("giving %s the current secrets".formatted(node));
                job.inspector().settingsControl().edit(node, changes);
                edited = true;
            }
        }
        for (String node : observer.addresses()) {
            confirm(restart, node, current, edited);
        }
        if (edited && job.inspector().storedVariables().isPresent()) {
            restart.recordDifferences(
                    List.of(
                            "the current secrets are only in conf/application.properties of the"
                                    + " container. Put them into your own definition, or a new"
                                    + " container has the earlier ones again"));
        }
        job.store().save(Saved.SECRETS, Secrets.NONE);
    }

    /** Without authentication, only Nacos 3.x checks any. */
    private static boolean checksSecrets(Observer observer, String node, String release)
            throws StepFailedException, InterruptedException {
        return Trait.NACOS_3.test(release)
                || !observer.retry("the server's security", () -> observer.cluster().security(node))
                        .has(Exposure.NO_AUTHENTICATION);
    }

    /** Older releases read the token secret only at their start. */
    private static void confirm(Restart restart, String node, Secrets current, boolean edited)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        String what = node + " to take the current token secret";
        if (observer.poll(what, edited ? RELOAD_LIMIT : LOGIN_LIMIT, takes(restart, node, current))
                .isEmpty()) {
            return;
        }
        ManagedServer server = restart.facts().coming();
        restart.watcher().alarm().unfollow();
        restart.job().stopIfRunning(server.stop(), node, true);
        restart.job().startAgain(server.start(), node);
        restart.barrier().renew();
        restart.job().awaitStart(server.start(), node, server.answersAt(observer, node));
        restart.gate().awaitReady(restart.step());
        if (!observer.poll(what, LOGIN_LIMIT, takes(restart, node, current)).isEmpty()) {
            restart.recordDifferences(
                    List.of(
                            node
                                    + " has its earlier token secret again, because its settings"
                                    + " file does not decide that. Set the current secret where the"
                                    + " server takes it from, and restart the server"));
        }
    }
}

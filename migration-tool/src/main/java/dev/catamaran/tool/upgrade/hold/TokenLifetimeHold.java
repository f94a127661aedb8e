package dev.catamaran.tool.upgrade.hold;

import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Shortens the lifetime of tokens before the token secret changes. The operator's lifetime is kept
 * in the journal and in the cluster's lock, since the servers no longer know it.
 */
public final class TokenLifetimeHold implements Hold {

    public static final TokenLifetimeHold HOLD = new TokenLifetimeHold();

    private TokenLifetimeHold() {}

    @Override
    public String name() {
        return "token-lifetime";
    }

    @Override
    public String description() {
        return "Tokens have a shortened lifetime at";
    }

    @Override
    public boolean isInForce(Observer observer, PlatformInspector platform, NodeState node) {
        return observer.locks().stream().anyMatch(lock -> lock.before().containsKey(name()));
    }

    @Override
    public Optional<Held> adopt(String formerValue) {
        return Optional.of(new Held.TokenLifetime(Long.parseLong(formerValue)));
    }

    /** The operator's lifetime, which an earlier run may have shortened. */
    public static Duration former(LiveSettings settings, List<Held> holds)
            throws IOException, InterruptedException {
        for (Held held : holds) {
            if (held instanceof Held.TokenLifetime lifetime) {
                return Duration.ofSeconds(lifetime.formerSeconds());
            }
        }
        return settings.tokenLifetime();
    }

    /** A container takes the short lifetime at its next start. */
    @Override
    public void take(RunContext context)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        Observer observer = context.observer();
        LiveSettings settings = new LiveSettings(context);
        Duration former =
                observer.retry(
                        "the token lifetime", () -> former(settings, job.progress().holds()));
        ShortTokens tokens =
                ShortTokens.choose(
                        former,
                        observer.retry(
                                "the applications",
                                () -> observer.cluster().logins().sessions(observer.addresses())),
                        job.progress().step(Step.Kind.CACHE_TOKENS).isPresent()
                                || settings.cachesTokens());
        long seconds = former.toSeconds();
        job.setHeld(new Held.TokenLifetime(seconds), true);
        job.share();
        context.gate().canaries().noteInLock(name(), Optional.of(Long.toString(seconds)));
        settings.store(
                Map.of(
                        SecuritySettings.TOKEN_LIFETIME,
                        Long.toString(tokens.lifetime().toSeconds())));
    }

    /** It lasts across paused runs, until the job has no change of the secrets ahead. */
    @Override
    public void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        if (occasion != Occasion.CALM || job.progress().needsShortTokens()) {
            return;
        }
        for (Held.TokenLifetime held : job.holds(Held.TokenLifetime.class)) {
            new LiveSettings(context)
                    .change(
                            Map.of(
                                    SecuritySettings.TOKEN_LIFETIME,
                                    Long.toString(held.formerSeconds())));
            context.gate().canaries().noteInLock(name(), Optional.empty());
            job.setHeld(held, false);
        }
    }
}

package dev.catamaran.tool.upgrade.hold;

import dev.catamaran.tool.upgrade.job.Mark;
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

    /**
     * Java SDKs look at their token every 5 s, and renew it in the last fifteenth of its life at
     * the latest. They would let a shorter one expire.
     */
    public static final Duration SHORT = Duration.ofSeconds(90);

    /** The time in which every Java SDK replaces a short-lived token. */
    public static final Duration RENEWAL = SHORT.plusSeconds(5);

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
    public static Duration former(Observer observer, List<Held> holds) throws IOException {
        for (Held held : holds) {
            if (held instanceof Held.TokenLifetime lifetime) {
                return Duration.ofSeconds(lifetime.formerSeconds());
            }
        }
        long longest = 0;
        for (String address : observer.addresses()) {
            // a server reports what is left of the token, which may be a second less
            longest =
                    Math.max(
                            longest,
                            (observer.cluster().tokenLifetime(address).toSeconds() + 9) / 10 * 10);
        }
        return Duration.ofSeconds(longest);
    }

    /** A container takes the short lifetime at its next start. */
    @Override
    public void take(RunContext context)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        long seconds =
                context.observer()
                        .retry(
                                "the token lifetime",
                                () -> former(context.observer(), job.progress().holds()))
                        .toSeconds();
        job.setHeld(new Held.TokenLifetime(seconds), true);
        job.share();
        context.gate().canaries().noteInLock(name(), Optional.of(Long.toString(seconds)));
        new LiveSettings(context)
                .store(Map.of(SecuritySettings.TOKEN_LIFETIME, Long.toString(SHORT.toSeconds())));
    }

    /** It lasts across paused runs, until the job has no change of the secrets ahead. */
    @Override
    public void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        boolean isNeeded =
                !job.has(Mark.SECRETS_CHANGED_AT)
                        && job.progress().remaining().stream()
                                .anyMatch(step -> step.kind() == Step.Kind.CHANGE_SECRETS);
        if (occasion != Occasion.CALM || isNeeded) {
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

package dev.catamaran.tool.upgrade.hold;

import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Turns on Nacos's token cache, which admits the tokens of a secret that has been replaced. Nacos
 * reads the switch at its start, so taking and releasing the hold each take effect at a restart.
 */
public final class TokenCacheHold implements Hold {
    public static final TokenCacheHold HOLD = new TokenCacheHold();

    private TokenCacheHold() {}

    @Override
    public String name() {
        return "token-cache";
    }

    @Override
    public String description() {
        return "The token cache is turned on for";
    }

    @Override
    public boolean isInForce(Observer observer, PlatformInspector platform, NodeState node) {
        return observer.locks().stream().anyMatch(lock -> lock.before().containsKey(name()));
    }

    @Override
    public Optional<Held> adopt(String formerValue) {
        return Optional.of(new Held.TokenCache());
    }

    /** A cache that the operator has turned on is no hold. */
    @Override
    public void take(RunContext context)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        LiveSettings settings = new LiveSettings(context);
        if (!job.holds(Held.TokenCache.class).isEmpty() || !settings.cachesTokens()) {
            job.setHeld(new Held.TokenCache(), true);
            job.share();
            context.gate().canaries().noteInLock(name(), Optional.of("false"));
        }
        settings.store(Map.of(SecuritySettings.TOKEN_CACHE, "true"));
    }

    @Override
    public void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        if (occasion == Occasion.CALM
                && !job.progress().needsShortTokens()
                && !job.holds(Held.TokenCache.class).isEmpty()) {
            new LiveSettings(context).store(Map.of(SecuritySettings.TOKEN_CACHE, "false"));
            context.gate().canaries().noteInLock(name(), Optional.empty());
            job.setHeld(new Held.TokenCache(), false);
        }
    }
}

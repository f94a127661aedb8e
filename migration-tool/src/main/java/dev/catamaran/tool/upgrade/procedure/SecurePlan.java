package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.hold.ShortTokens;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;

/**
 * Decides the steps of {@code upgrade secure}, and describes them. Pure.
 *
 * @param inContainers whether the settings are variables, which only a restart changes
 * @param hasCache whether the operator has Nacos's token cache on, which only a restart empties
 * @param mayPause whether the operator consents to a time without authentication
 */
record SecurePlan(
        SecurityState state,
        int servers,
        boolean inContainers,
        boolean hasCache,
        boolean mayPause) {
    /** The word for that consent. */
    static final String PAUSE = "authentication-pause";

    /**
     * The word by which the operator says that all applications have restarted since the first
     * step.
     */
    static final String RENEWED = "tokens-renewed";

    boolean changesSecrets() {
        return state.has(Exposure.TOKEN_SECRET) || state.has(Exposure.SERVER_IDENTITY);
    }

    /** Whether applications hold tokens that the change makes invalid. */
    boolean replacesTokens() {
        return state.has(Exposure.TOKEN_SECRET) && !state.has(Exposure.NO_AUTHENTICATION);
    }

    /** Whether the token cache admits the old tokens meanwhile, so that authentication stays on. */
    boolean usesCache() {
        return replacesTokens() && !mayPause;
    }

    boolean pauses() {
        return replacesTokens() && mayPause;
    }

    boolean needsStartForSecret() {
        return state.has(Exposure.TOKEN_SECRET) && Trait.KEEPS_TOKEN_SECRET.test(state.release());
    }

    private int restartsBefore() {
        return inContainers || state.has(Exposure.ACTUATOR) || usesCache() || (hasCache && pauses())
                ? servers
                : 0;
    }

    private int restartsAfter() {
        return (inContainers && changesSecrets())
                        || usesCache()
                        || needsStartForSecret()
                        || (hasCache && state.has(Exposure.TOKEN_SECRET))
                ? servers
                : 0;
    }

    int restarts() {
        return restartsBefore() + restartsAfter();
    }

    List<Step> steps() {
        String release = state.release();
        List<Step> steps = new ArrayList<>();
        BiConsumer<Boolean, Kind> addIf =
                (needed, kind) -> {
                    if (needed) {
                        steps.add(new Step(kind, 0, release, release));
                    }
                };
        addIf.accept(true, Kind.PREFLIGHT);
        addIf.accept(true, Kind.SECURE_SETTINGS);
        addIf.accept(usesCache(), Kind.CACHE_TOKENS);
        steps.addAll(Step.numbered(Kind.RESTART, 1, restartsBefore(), release, release));
        addIf.accept(replacesTokens(), Kind.AWAIT_TOKENS);
        addIf.accept(changesSecrets(), Kind.CHANGE_SECRETS);
        steps.addAll(
                Step.numbered(Kind.RESTART, restartsBefore() + 1, restarts(), release, release));
        addIf.accept(pauses() && needsStartForSecret(), Kind.ENABLE_AUTHENTICATION);
        addIf.accept(restarts() > 0 && servers > 1, Kind.REBALANCE);
        addIf.accept(true, Kind.VERIFY_SECURITY);
        return steps;
    }

    List<String> describeRestarts() {
        return List.of(
                "  Restarts: "
                        + (restarts() == 0
                                ? "none"
                                : restarts()
                                        + (servers > 1
                                                ? ", one server at a time"
                                                : ", each with an outage of 20 s to a minute")));
    }

    /** Takes the operator's token lifetime, and the one during the change. */
    List<String> describeTokens(Duration former, ShortTokens tokens) {
        long seconds = tokens.lifetime().toSeconds();
        long wait = former.toSeconds() - seconds;
        return List.of(
                String.format(
                        Locale.ROOT,
                        "  Logins:   about %.1f a second instead of %.1f, while the applications'"
                                + " %d tokens last %d s. Each login costs a server up to 0.2 s of"
                                + " processor time",
                        tokens.loginsPerSecond(),
                        new ShortTokens(former, tokens.sessions()).loginsPerSecond(),
                        tokens.sessions(),
                        seconds),
                wait == 0
                        ? "  Wait:     none before the change, since your tokens are that short"
                                + " already"
                        : "  Wait:     %d min, until the present tokens are that short, unless you add --accept %s. You may stop the run meanwhile, and resume it"
                                .formatted((wait + 59) / 60, RENEWED),
                usesCache()
                        ? "  Then:     the secret changes with authentication enabled, and applications fetch new tokens within %d s. Restart no server yourself in that time"
                                .formatted(seconds)
                        : "  Then:     authentication of clients is disabled %sfor about %d s, while the applications log in again"
                                .formatted(
                                        needsStartForSecret()
                                                ? "during the last restarts, and then "
                                                : "",
                                        seconds + 5));
    }
}

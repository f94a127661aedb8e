package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides the steps of {@code upgrade secure}. Pure.
 *
 * @param lifetime that of the tokens which the applications may hold now
 * @param inContainers whether the settings are variables, which only a restart changes
 */
record SecurePlan(SecurityState state, Duration lifetime, int servers, boolean inContainers) {

    /**
     * Java SDKs look at their token every 5 s, and renew it in the last fifteenth of its life at
     * the latest. They would let a shorter one expire.
     */
    static final Duration SHORT_LIFETIME = Duration.ofSeconds(90);

    /** The time in which every Java SDK replaces a short-lived token. */
    static final Duration RENEWAL = SHORT_LIFETIME.plusSeconds(5);

    boolean changesSecrets() {
        return state.has(Exposure.TOKEN_SECRET) || state.has(Exposure.SERVER_IDENTITY);
    }

    /**
     * Nacos accepts one secret at a time, and only a published one justifies a time without any.
     */
    boolean disablesAuthentication() {
        return state.has(Exposure.TOKEN_SECRET) && !state.has(Exposure.NO_AUTHENTICATION);
    }

    private int roundsOfRestarts() {
        return inContainers ? (changesSecrets() ? 2 : 1) : state.has(Exposure.ACTUATOR) ? 1 : 0;
    }

    List<Step> steps() {
        List<Step> steps =
                new ArrayList<>(List.of(step(Kind.PREFLIGHT, 0), step(Kind.SECURE_SETTINGS, 0)));
        addRestarts(steps, 1);
        if (disablesAuthentication()) {
            steps.add(step(Kind.AWAIT_TOKENS, Math.toIntExact(lifetime.toSeconds())));
        }
        if (changesSecrets()) {
            steps.add(step(Kind.CHANGE_SECRETS, 0));
        }
        addRestarts(steps, 2);
        if (roundsOfRestarts() > 0 && servers > 1) {
            steps.add(step(Kind.REBALANCE, 0));
        }
        steps.add(step(Kind.VERIFY_SECURITY, 0));
        return steps;
    }

    private void addRestarts(List<Step> steps, int round) {
        for (int number = 1; number <= servers && round <= roundsOfRestarts(); number++) {
            steps.add(step(Kind.RESTART, (round - 1) * servers + number));
        }
    }

    private Step step(Kind kind, int number) {
        return new Step(kind, number, state.release(), state.release());
    }

    List<String> lines() {
        int restarts = roundsOfRestarts() * servers;
        List<String> lines = new ArrayList<>();
        lines.add(
                "Plan: close "
                        + state.closable().stream()
                                .map(Exposure::title)
                                .collect(Collectors.joining("; ")));
        lines.add(
                "  Restarts: "
                        + (restarts == 0
                                ? "none"
                                : restarts
                                        + (servers > 1
                                                ? ", one server at a time"
                                                : ", each with an outage of 20 s to a minute")));
        if (disablesAuthentication()) {
            lines.add(
                    "  Wait:     %d min, until the present tokens have expired, unless you add --accept tokens-renewed. You may stop the run meanwhile, and resume it"
                            .formatted((lifetime.toSeconds() + 59) / 60));
            lines.add(
                    "  Then:     authentication is disabled for about %d s, while the applications log in again"
                            .formatted(RENEWAL.toSeconds() + 5));
        }
        if (changesSecrets()) {
            lines.add(
                    "  Callers:  console users must log in again, and scripts lose the old tokens"
                            + " and the old identity");
        }
        return lines;
    }
}

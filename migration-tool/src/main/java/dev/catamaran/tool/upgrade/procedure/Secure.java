package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.hold.TokenLifetimeHold;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.task.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Closes the security holes that an upgrade carries over. */
final class Secure implements Procedure {

    private static final List<Task> TASKS =
            Stream.concat(
                            Restart.TASKS.stream(),
                            Stream.of(
                                    Task.gated(
                                            Kind.SECURE_SETTINGS,
                                            run -> new SecureSteps(run).changeSettings()),
                                    Task.of(
                                            Kind.AWAIT_TOKENS,
                                            run -> new SecureSteps(run).awaitTokens()),
                                    Task.of(
                                            Kind.CHANGE_SECRETS,
                                            run -> {
                                                run.begin();
                                                String pause = new SecureSteps(run).changeSecrets();
                                                return run.pass() + pause;
                                            }),
                                    Task.of(
                                            Kind.VERIFY_SECURITY,
                                            run -> new SecureSteps(run).verify())))
                    .toList();

    @Override
    public List<Task> tasks() {
        return TASKS;
    }

    @Override
    public Optional<String> question(UpgradeFile file) {
        return Optional.of("The plan above changes the servers' security settings.");
    }

    @Override
    public Optional<JobProgress> plan(Planning planning)
            throws IOException, StepFailedException, InterruptedException {
        Handover.refuseIfOpen(planning);
        Restart.requireHealthy(planning, "secure needs a healthy Nacos 2.x or 3.x");
        Observer observer = planning.observer();
        SecurityState state = observer.retry("the servers' security", observer::security);
        if (state.closable().isEmpty()) {
            return Optional.empty();
        }

        Duration lifetime =
                new SecureCheck(observer, planning.platform(), planning.accepted())
                        .run(state, planning.inherited());
        int servers = planning.file().nodes().size();
        // the settings of containers are variables, which only a restart changes
        int rounds =
                planning.platform().storedVariables().isPresent()
                        ? (changesSecrets(state) ? 2 : 1)
                        : state.has(Exposure.ACTUATOR) ? 1 : 0;
        if (rounds > 0) {
            Restart.requireSafe(planning);
        }
        planning.print(describe(state, rounds * servers, servers, lifetime));
        return Optional.of(
                JobProgress.of(
                        planning.spec(
                                Purpose.SECURE, state.release(), state.release(), Database.NONE),
                        steps(state, rounds, servers)));
    }

    static boolean changesSecrets(SecurityState state) {
        return state.has(Exposure.TOKEN_SECRET) || state.has(Exposure.SERVER_IDENTITY);
    }

    /**
     * Nacos accepts one secret at a time, and only a published one justifies a time without any.
     */
    static boolean disablesAuthentication(SecurityState state) {
        return state.has(Exposure.TOKEN_SECRET) && !state.has(Exposure.NO_AUTHENTICATION);
    }

    private static List<Step> steps(SecurityState state, int rounds, int servers) {
        String release = state.release();
        List<Step> steps = new ArrayList<>();
        Consumer<Kind> add = kind -> steps.add(new Step(kind, 0, release, release));
        add.accept(Kind.PREFLIGHT);
        add.accept(Kind.SECURE_SETTINGS);
        steps.addAll(
                Step.numbered(Kind.RESTART, 1, Math.min(rounds, 1) * servers, release, release));
        if (disablesAuthentication(state)) {
            add.accept(Kind.AWAIT_TOKENS);
        }
        if (changesSecrets(state)) {
            add.accept(Kind.CHANGE_SECRETS);
        }
        steps.addAll(Step.numbered(Kind.RESTART, servers + 1, rounds * servers, release, release));
        if (rounds > 0 && servers > 1) {
            add.accept(Kind.REBALANCE);
        }
        add.accept(Kind.VERIFY_SECURITY);
        return steps;
    }

    private static List<String> describe(
            SecurityState state, int restarts, int servers, Duration lifetime) {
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
        if (disablesAuthentication(state)) {
            lines.add(
                    "  Wait:     %d min, until the present tokens have expired, unless you add --accept tokens-renewed. You may stop the run meanwhile, and resume it"
                            .formatted((lifetime.toSeconds() + 59) / 60));
            lines.add(
                    "  Then:     authentication is disabled for about %d s, while the applications log in again"
                            .formatted(TokenLifetimeHold.RENEWAL.toSeconds() + 5));
        }
        if (changesSecrets(state)) {
            lines.add(
                    "  Callers:  console users must log in again, and scripts lose the old tokens"
                            + " and the old identity");
        }
        return lines;
    }
}

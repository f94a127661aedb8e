package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.hold.AuthenticationHold;
import dev.catamaran.tool.upgrade.hold.LiveSettings;
import dev.catamaran.tool.upgrade.hold.ShortTokens;
import dev.catamaran.tool.upgrade.hold.TokenCacheHold;
import dev.catamaran.tool.upgrade.hold.TokenLifetimeHold;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.task.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
                                    Task.gated(
                                            Kind.CACHE_TOKENS,
                                            run -> TokenCacheHold.HOLD.take(run.context())),
                                    Task.of(
                                            Kind.CHANGE_SECRETS,
                                            run -> new SecretChange(run).change()),
                                    Task.of(
                                            Kind.ENABLE_AUTHENTICATION,
                                            run -> new SecretChange(run).enableAuthentication()),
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
        SecurityState found = observer.retry("the servers' security", observer::security);
        boolean rotates = planning.accepted().contains(SecuritySettings.NEW_SECRETS);
        SecurityState state = rotates ? found.withLeakedSecrets() : found;
        if (state.closable().isEmpty()) {
            return Optional.empty();
        }
        LiveSettings live = new LiveSettings(observer, planning.platform());
        SecurePlan plan =
                new SecurePlan(
                        state,
                        planning.file().nodes().size(),
                        planning.platform().storedVariables().isPresent(),
                        observer.retry("the servers' settings", live::cachesTokens),
                        planning.accepted().contains(SecurePlan.PAUSE));
        new SecureCheck(observer, planning.platform(), planning.accepted()).run(plan);
        if (plan.restarts() > 0) {
            Restart.requireSafe(planning);
        }
        List<String> aims =
                new ArrayList<>(
                        rotates
                                ? List.of("replace the token secret and the server identity")
                                : List.of());
        if (!found.closable().isEmpty()) {
            aims.add(
                    "close "
                            + found.closable().stream()
                                    .map(Exposure::title)
                                    .collect(Collectors.joining("; ")));
        }
        List<String> lines = new ArrayList<>(List.of("Plan: " + String.join(", and ", aims)));
        lines.addAll(plan.describeRestarts());
        if (plan.replacesTokens()) {
            Duration former = TokenLifetimeHold.former(live, planning.inherited());
            int sessions =
                    observer.retry(
                            "the applications",
                            () -> observer.cluster().logins().sessions(observer.addresses()));
            lines.addAll(
                    plan.describeTokens(
                            former,
                            ShortTokens.choose(
                                    former, sessions, plan.usesCache() || plan.hasCache())));
        }
        if (plan.changesSecrets()) {
            lines.add(
                    "  Callers:  console users must log in again, and scripts lose the old tokens"
                            + " and the old identity");
        }
        planning.print(lines);
        return Optional.of(
                JobProgress.of(
                        planning.spec(
                                Purpose.SECURE, state.release(), state.release(), Database.NONE),
                        plan.steps()));
    }

    @Override
    public List<Hold> holds(UpgradeFile file) {
        return Stream.concat(
                        Procedure.super.holds(file).stream(), Stream.of(AuthenticationHold.HOLD))
                .toList();
    }
}

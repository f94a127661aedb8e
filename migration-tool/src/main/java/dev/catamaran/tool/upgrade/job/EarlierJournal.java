package dev.catamaran.tool.upgrade.job;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a job's progress, also as Catamaran wrote it up to 0.6.0. Those releases stored neither a
 * {@link JobSpec} nor typed holds, so this class alone deduces them from the steps.
 */
public final class EarlierJournal {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Pattern SETTING = Pattern.compile("setting (\\S+) at (\\S+)");

    private record Stored(
            boolean rollback,
            List<Step> steps,
            List<JobProgress.StepResult> done,
            Map<String, String> marks,
            List<String> paused,
            List<JobProgress.StepResult> failures,
            Optional<String> earlier,
            Optional<String> later) {

        boolean has(Kind... kinds) {
            return steps.stream().anyMatch(step -> List.of(kinds).contains(step.kind()));
        }
    }

    private EarlierJournal() {}

    /** Takes the number of the job's servers. */
    public static JobProgress read(JsonNode json, int servers) {
        if (json.has("spec")) {
            return JSON.treeToValue(json, JobProgress.class);
        }
        Stored job = JSON.treeToValue(json, Stored.class);
        List<Held> holds = new ArrayList<>(job.paused.stream().map(EarlierJournal::held).toList());
        List<Step> steps = new ArrayList<>();
        for (Step step : job.steps) {
            // this step's number was the operator's token lifetime
            boolean hasLifetime = step.kind() == Kind.AWAIT_TOKENS;
            if (hasLifetime) {
                holds.add(new Held.TokenLifetime(step.number()));
            }
            steps.add(hasLifetime ? new Step(step.kind(), 0, step.from(), step.to()) : step);
        }
        return new JobProgress(
                spec(job, servers), job.rollback, steps, job.done, job.marks, holds, job.failures);
    }

    private static JobSpec spec(Stored job, int servers) {
        Step first = job.steps.stream().findFirst().orElse(Step.of(Kind.PREFLIGHT));
        // a handover was stored as a restart
        Purpose purpose =
                job.has(Kind.SECURE_SETTINGS)
                        ? Purpose.SECURE
                        : job.has(Kind.RESTART) ? Purpose.RESTART : Purpose.UPGRADE;
        Database database =
                job.has(Kind.SCHEMA)
                        ? Database.MYSQL
                        : job.has(Kind.EXPORT) ? Database.OTHER : Database.NONE;
        String to = job.later.orElse(first.to());
        // the steps of a staged upgrade name no release
        Strategy strategy = Strategy.of(servers, first.to(), job.has(Kind.REPLACE, Kind.RETURN));
        return new JobSpec(
                purpose, strategy, job.earlier.orElse(first.from()), to, database, "", Set.of());
    }

    private static Held held(String entry) {
        Matcher setting = SETTING.matcher(entry);
        if (setting.matches()) {
            return TemporarySetting.withKey(setting.group(1)).heldAt(setting.group(2));
        }
        if (entry.startsWith("pushes of ")) {
            return new Held.Pushes(entry.substring("pushes of ".length()));
        }
        return entry.equals("the cluster") ? new Held.StoredChecks() : new Held.Checks(entry);
    }

    /** Whether the job rolls through releases before its target, as those with {@code via} did. */
    public static boolean passesOtherReleases(JobProgress job) {
        return job.steps().stream()
                .anyMatch(step -> !step.to().isEmpty() && !step.to().equals(job.spec().to()));
    }
}

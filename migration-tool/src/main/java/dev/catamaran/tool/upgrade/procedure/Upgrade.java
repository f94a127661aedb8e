package dev.catamaran.tool.upgrade.procedure;

import static dev.catamaran.tool.upgrade.plan.Step.Property.ENDS_ROLLBACK;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.check.UpgradeCheck;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.task.Task;
import dev.catamaran.tool.upgrade.task.Tasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the procedures of all strategies share. */
public abstract class Upgrade implements Procedure, UpgradeCheck.OfStrategy {

    public static Upgrade of(Strategy strategy) {
        return switch (strategy) {
            case STAGED -> new Staged();
            case ROLLING -> new Rolling();
            case SINGLE -> new Single();
            case OFFLINE -> new Offline();
        };
    }

    /** The steps for a ready cluster whose check has passed. */
    abstract List<Step> steps(Planning planning, ClusterState cluster, JobSpec spec)
            throws StepFailedException, InterruptedException;

    /** The job that takes the servers back, which may continue the unfinished upgrade. */
    abstract JobProgress turnBack(
            Planning planning, ClusterState cluster, Optional<JobProgress> upgrade)
            throws StepFailedException, InterruptedException;

    /** What applications notice of these steps, of which some restart a server. */
    abstract String gaps(UpgradeFile file, List<Step> steps);

    abstract boolean stopsAllServers(List<Step> steps);

    /** Until when a rollback is possible. */
    String rollbackLimit(List<Step> steps) {
        return steps.stream()
                .filter(step -> step.has(ENDS_ROLLBACK))
                .findFirst()
                .map(
                        step ->
                                "possible until the step %s, which asks for your confirmation"
                                        .formatted(step.name()))
                .orElse("no longer possible");
    }

    /** Finds all that would stop the file's route, and changes no server. */
    public CheckResult check(Observer observer, PlatformInspector platform, Set<String> accepted)
            throws StepFailedException, InterruptedException {
        return new UpgradeCheck(observer, platform, this).run(accepted);
    }

    @Override
    public Optional<JobProgress> plan(Planning planning)
            throws StepFailedException, InterruptedException {
        CheckResult result = check(planning.observer(), planning.platform(), planning.accepted());
        planning.print(CheckText.notes(CheckText.withoutRoutine(result.notes())));
        if (!result.findings().isEmpty()) {
            throw StepFailedException.of("the upgrade cannot begin", result.findings());
        }

        ClusterState cluster =
                planning.observer().awaitState("a healthy cluster", now -> now.unready(Step.ANY));
        String from = cluster.oldestRelease().map(MemberVersion::text).orElse("");
        JobSpec spec =
                planning.spec(
                        Purpose.UPGRADE, from, result.target(), database(planning.file(), result));
        Map<Boolean, String> notes =
                result.notes().stream()
                        .map(note -> note.replace('\n', ' '))
                        .collect(
                                Collectors.partitioningBy(
                                        note -> note.contains(SecurityNotes.PREFIX),
                                        Collectors.joining("\n")));
        JobProgress job =
                JobProgress.of(spec, steps(planning, cluster, spec))
                        .with(Mark.EXPOSURES, notes.getOrDefault(true, ""))
                        .with(Mark.NOTES, notes.getOrDefault(false, ""));
        planning.print(
                new PlanText(this, planning.file(), job).ofUpgrade(cluster, result.releases()));
        return Optional.of(job);
    }

    Database database(UpgradeFile file, CheckResult result) {
        if (result.extensions().database().isPresent()) {
            return Database.OTHER;
        }
        return result.usesMysql() ? Database.MYSQL : Database.NONE;
    }

    @Override
    public JobProgress resume(Planning planning, JobProgress job)
            throws StepFailedException, InterruptedException {
        if (job.rollback()) {
            throw new StepFailedException(
                    "a rollback of this cluster has not ended. Finish it with catamaran upgrade"
                            + " rollback, or add --take-over to upgrade from here");
        }
        List<String> releases = new ArrayList<>(List.of(job.spec().to()));
        // only the plan needs these, so a name will do
        planning.file()
                .then()
                .forEach(
                        later ->
                                NacosReleases.inName(later.release())
                                        .map(MemberVersion::text)
                                        .ifPresent(releases::add));
        planning.print(
                new PlanText(this, planning.file(), job)
                        .ofUpgrade(planning.observer().state(), releases));
        return job;
    }

    /**
     * Prints the plan of a rollback, and returns the progress with which it begins or goes on.
     *
     * @param own the unfinished upgrade or rollback that this run continues
     */
    public JobProgress rollback(Planning planning, Optional<JobProgress> own)
            throws StepFailedException, InterruptedException {
        JobProgress back =
                own.filter(JobProgress::rollback).isPresent()
                        ? own.get()
                        : turnBack(planning, planning.observer().state(), own);
        planning.print(new PlanText(this, planning.file(), back).ofRollback());
        return back;
    }

    /**
     * The unfinished upgrade with these steps in place of its remaining ones, or else a new job.
     */
    static JobProgress withStepsBack(
            Planning planning, Optional<JobProgress> upgrade, List<Step> steps) {
        if (upgrade.isEmpty()) {
            Step first = steps.stream().findFirst().orElse(Step.of(Kind.PREFLIGHT));
            return JobProgress.of(
                            planning.spec(Purpose.UPGRADE, first.from(), first.to(), Database.NONE),
                            List.of())
                    .turnedBack(steps);
        }
        JobProgress back = upgrade.get().turnedBack(steps);
        List<String> unsettled =
                planning.file().addresses().stream()
                        .filter(upgrade.get()::leftEarlierServerUnsettled)
                        .toList();
        return unsettled.isEmpty() ? back : back.with(Mark.UNSETTLED, String.join(" ", unsettled));
    }

    /** The tasks of every upgrade, and these. */
    static List<Task> with(Task... own) {
        return Stream.concat(Tasks.OF_UPGRADE.stream(), Stream.of(own)).toList();
    }

    @Override
    public void finish(Run run) throws IOException, StepFailedException, InterruptedException {
        RunningJob job = run.job();
        job.once(CommandName.HAND_BACK, run.file().addresses().get(0));
        // another tool may still know the old release, as helm rollback does
        for (String node : job.progress().rollback() ? List.<String>of() : run.file().addresses()) {
            try {
                job.inspector().settingsControl().blockOldReleases(node);
            } catch (IOException e) {
                run.observer()
                        .warn(
                                "an old release could still start on the data of %s: %s"
                                        .formatted(node, e.getMessage()));
            }
        }
    }
}

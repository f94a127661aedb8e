package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.JournalOptions;
import dev.catamaran.tool.command.common.OrderlyExit;
import dev.catamaran.tool.command.common.ToolVersion;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalException;
import dev.catamaran.tool.job.NoJournalException;
import dev.catamaran.tool.job.Worker;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.live.admin.StatusText;
import dev.catamaran.tool.upgrade.Handover;
import dev.catamaran.tool.upgrade.JobProgress;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.driver.Admission;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.InheritedJob;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.kubernetes.JobLauncher;
import dev.catamaran.tool.upgrade.live.MemberTokens;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.plan.Planner;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.process.ProgressTimer;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of the verbs that drive a cluster, and the run that they describe. */
final class UpgradeRun {

    /** The verbs that drive a cluster. */
    enum Goal {
        UPGRADE,
        ROLLBACK,
        RESTART,
        HANDOVER,
        SECURE
    }

    private static final String FINALIZE = "After FINALIZED there is no rollback.";
    private static final String THIS_STEP = "This step cannot be undone.";
    private static final String OUTAGE =
            "The server must restart, and is down for 20 s to a minute.";
    private static final String SECURE = "The plan above changes the servers' security settings.";
    private static final String REMAINING_STEPS =
            "The next step cannot be undone. Your confirmation also covers all later steps.";

    @Mixin private UpgradeOptions common;

    @Option(
            names = "--dry-run",
            description =
                    "Run upgrade check, and print the steps, with your commands if the file has"
                            + " any.")
    private boolean dryRun;

    @Option(
            names = "--until",
            paramLabel = "STEP",
            description =
                    "Pause after this step, such as prove, roll-1 in a cluster of 2.x, or soak in a"
                            + " cluster of 1.x. --dry-run lists the steps.")
    private @Nullable String until;

    @Option(
            names = "--yes",
            description =
                    "Take the steps that cannot be undone, such as FINALIZED, without asking.")
    private boolean yes;

    @Option(
            names = "--accept-missing",
            description =
                    "Continue even if more instances have stopped than allow-missing permits.")
    private boolean acceptMissing;

    @Option(
            names = "--restore-edits",
            description =
                    "Put back the weights, offline flags and service settings that the last run"
                            + " named as lost.")
    private boolean restoreEdits;

    @Option(
            names = "--take-over",
            description =
                    "Replace any other job of this cluster: release what it holds, and continue"
                            + " from the present state.")
    private boolean takeOver;

    @Option(
            names = "--work-dir",
            paramLabel = "DIR",
            description =
                    "Where a new job keeps its export, logs and report; default: upgrade-jobs"
                            + " beside FILE.")
    private @Nullable Path workDir;

    @Mixin private JournalOptions journals;

    int drive(CommandSpec verb, Goal goal) throws IOException, InterruptedException {
        try (UpgradeOptions.Session session = common.open(verb)) {
            return JobLauncher.isNeeded(session.file())
                    ? launch(session, verb, goal)
                    : drive(
                            goal == Goal.UPGRADE || goal == Goal.ROLLBACK
                                    ? session
                                    : session.forRestart(),
                            verb,
                            goal);
        }
    }

    /** The Job has no terminal, so it pauses before FINALIZED, and the question is asked here. */
    private int launch(UpgradeOptions.Session session, CommandSpec verb, Goal goal)
            throws IOException, InterruptedException {
        if (workDir != null || !journals.again().isEmpty()) {
            throw new ParameterException(
                    verb.commandLine(),
                    "On Kubernetes the journal and the job's folder are on the driver's"
                            + " PersistentVolumeClaim. Leave out --work-dir, --journal and"
                            + " --journal-url");
        }
        try {
            JobLauncher.Result result = common.launch(session, words(goal));
            if (result.exitCode() == UpgradePrinter.UNCONFIRMED
                    && typesYes(question(session.file(), goal))) {
                yes = true;
                takeOver = false;
                acceptMissing = false;
                result = common.launch(session, words(goal));
            }
            return session.printer().relay(result);
        } catch (StepFailedException refusal) {
            return session.printer().refusal(String.valueOf(refusal.getMessage()));
        }
    }

    private static String question(UpgradeFile file, Goal goal) {
        if (goal == Goal.HANDOVER || goal == Goal.SECURE) {
            return goal == Goal.SECURE ? SECURE : OUTAGE;
        }
        return file.way() == Way.STAGED && file.then().isEmpty() ? FINALIZE : REMAINING_STEPS;
    }

    /** This run's verb and options, for a Job. */
    private List<String> words(Goal goal) {
        return Stream.of(
                        "upgrade",
                        goal == Goal.UPGRADE ? "" : goal.name().toLowerCase(Locale.ROOT),
                        dryRun ? "--dry-run" : "",
                        until == null ? "" : "--until=" + until,
                        yes ? "--yes" : "",
                        acceptMissing ? "--accept-missing" : "",
                        restoreEdits ? "--restore-edits" : "",
                        takeOver ? "--take-over" : "")
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private int drive(UpgradeOptions.Session session, CommandSpec verb, Goal goal)
            throws IOException, InterruptedException {
        Path folders = workDir == null ? session.jobs() : workDir;
        UpgradePrinter printer = session.printer();
        try {
            session.requireLogin();
            UpgradeJob job =
                    new UpgradeJob(
                            session.observer(),
                            session.cluster(),
                            session.source(),
                            folders,
                            new ToolVersion().getVersion()[0]);
            Optional<Job> unfinished = unfinished(journals, job);
            // before any server is read, since the platform resolves the names of containers
            Platform platform = session.platformForCheck();
            MemberTokens tokens = new MemberTokens(platform.inspector());
            session.cluster().useJobToken(tokens);
            Optional<InheritedJob> inherited =
                    takeOver
                            ? Optional.of(job.inheritance(unfinished, platform, common.accepted()))
                            : Optional.empty();
            UpgradeOptions.Session due =
                    session.current(
                            takeOver
                                    ? inherited.flatMap(InheritedJob::job).map(JobProgress::target)
                                    : UpgradeJob.target(unfinished));
            if (!due.file().equals(session.file())) {
                return drive(due, verb, goal);
            }
            Admission admission = job.admission(unfinished, inherited);
            Optional<Handover> handover = platform.inspector().handover();
            if ((goal == Goal.RESTART || goal == Goal.SECURE)
                    && handover.isPresent()
                    && handover.get().blocksRestart()) {
                throw new StepFailedException(
                        "the handover is open, and the template has not been checked. Run catamaran"
                                + " upgrade handover first, which also restarts the servers");
            }
            Optional<JobProgress> planned =
                    switch (goal) {
                        case UPGRADE -> Optional.of(admission.upgrade(platform, common.accepted()));
                        case ROLLBACK ->
                                Optional.of(
                                        admission.rollback(platform.inspector()::targetRelease));
                        case RESTART -> Optional.of(admission.restart(platform, common.accepted()));
                        case HANDOVER -> admission.handover(platform, common.accepted());
                        case SECURE -> admission.secure(platform, common.accepted());
                    };
            if (planned.isEmpty() && goal == Goal.SECURE) {
                return printer.nothingToSecure(job.securityLines(Optional.empty()));
            }
            if (planned.isEmpty()) {
                if (!dryRun && handover.isPresent()) {
                    handover.get().complete();
                }
                return printer.handedOver(handover.isPresent(), dryRun);
            }
            JobProgress progress = planned.get();
            if (goal == Goal.ROLLBACK
                    && unfinished.isEmpty()
                    && progress.steps().get(0).kind() == Step.Kind.RETURN
                    && inherited.flatMap(InheritedJob::job).isEmpty()
                    && session.file().way().hasOutage()) {
                requireWayBack(session, platform, progress.target());
            }
            List<Step> steps = steps(progress, verb);
            if (dryRun) {
                return printer.plan(session.file(), steps);
            }
            boolean needsConsent =
                    goal == Goal.SECURE
                            || (goal == Goal.HANDOVER && session.file().way() == Way.SINGLE);
            if (needsConsent
                    && progress.done().isEmpty()
                    && !yes
                    && !typesYes(question(session.file(), goal))) {
                return printer.unconfirmed(question(session.file(), goal));
            }
            if (unfinished.isEmpty() || takeOver) {
                requireWritable(folders);
                if (goal == Goal.UPGRADE && session.file().hasMembers()) {
                    tokens.issue(session.observer().state(), session.token());
                }
            }
            try (Journal journal = journals.open(System.getenv());
                    OrderlyExit exit = new OrderlyExit()) {
                exit.watch();
                if (goal == Goal.HANDOVER) {
                    handover.orElseThrow().begin();
                }
                UpgradeJob.Ending ending =
                        job.run(journal, unfinished, progress, session::platform, options(printer));
                if (goal == Goal.HANDOVER
                        && ending.result().outcome() == Driver.Outcome.RESTARTED) {
                    handover.orElseThrow().complete();
                    ending = ending.with("Handover:  complete. " + UpgradePrinter.HANDED_OVER);
                }
                if (ending.result().outcome() != Driver.Outcome.UPGRADED
                        || session.file().then().isEmpty()
                        || until != null
                        || !ending.harm().isEmpty()) {
                    if (ending.result().outcome() == Driver.Outcome.UPGRADED) {
                        session.file()
                                .then()
                                .ifPresent(
                                        next ->
                                                printer.progress(
                                                        "The job to %s has not begun. Read the report, and run the command again"
                                                                .formatted(next)));
                    }
                    return printer.ending(
                            ending,
                            goal.name().toLowerCase(Locale.ROOT) + " ",
                            session.source()
                                    + journals.again()
                                    + common.accepted().stream()
                                            .sorted()
                                            .map(key -> " --accept " + key)
                                            .collect(Collectors.joining()));
                }
                printer.firstJobEnded(ending);
            }
            takeOver = false;
            acceptMissing = false;
            return drive(session.onward(), verb, goal);
        } catch (StepFailedException refusal) {
            return printer.refusal(String.valueOf(refusal.getMessage()));
        }
    }

    private static void requireWayBack(
            UpgradeOptions.Session session, Platform platform, String release)
            throws StepFailedException, InterruptedException {
        try {
            platform.inspector().requireWayBack(release);
        } catch (IOException e) {
            throw new StepFailedException("the rollback cannot begin: " + e.getMessage());
        }
        Optional<String> other = session.target().filter(target -> !target.equals(release));
        if (other.isPresent()) {
            throw new StepFailedException(
                    "the server runs Nacos %s, and this file leads to %s. To leave %1$s, use the file that led to it"
                            .formatted(release, other.get()));
        }
    }

    private static void requireWritable(Path folders) throws StepFailedException {
        Path existing = folders.toAbsolutePath();
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (existing == null || !Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new StepFailedException(
                    folders + " cannot be written. Name another folder with --work-dir");
        }
    }

    /** Makes no journal, so that a dry run or a refusal leaves nothing behind. */
    static Optional<Job> unfinished(JournalOptions journals, UpgradeJob job)
            throws IOException, StepFailedException {
        try (Journal journal = journals.openExisting(System.getenv())) {
            return job.unfinished(journal);
        } catch (NoJournalException none) {
            return Optional.empty();
        } catch (JournalException broken) {
            throw new StepFailedException(String.valueOf(broken.getMessage()));
        }
    }

    /** The steps that this run would take. */
    private List<Step> steps(JobProgress progress, CommandSpec verb) {
        if (until == null) {
            return progress.remaining();
        }
        List<String> names = progress.steps().stream().map(Step::name).toList();
        int last =
                Planner.position(progress.steps(), until)
                        .orElseThrow(
                                () ->
                                        new ParameterException(
                                                verb.commandLine(),
                                                "--until %s is not a step of this run: %s"
                                                        .formatted(
                                                                until, String.join(", ", names))));
        return progress.remaining().subList(0, Math.max(0, last + 1 - progress.done().size()));
    }

    private Driver.Options options(UpgradePrinter printer) {
        return new Driver.Options(
                Optional.ofNullable(until),
                acceptMissing,
                takeOver,
                preview -> confirms(preview, printer),
                System.getProperty("user.name", "unknown"),
                Worker.here().host(),
                common.accepted(),
                step -> yes || typesYes(THIS_STEP),
                restoreEdits);
    }

    private boolean confirms(OrderResult preview, UpgradePrinter printer) {
        StatusText.losses(preview).forEach(printer::progress);
        return yes || typesYes(FINALIZE);
    }

    // from Java 22 on there may be a console without a terminal, whose input then simply ends
    @SuppressWarnings("SystemConsoleNull")
    static boolean typesYes(String warning) {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        ProgressTimer.asking();
        // on another thread, because Ctrl-C does not interrupt a read from the terminal
        try {
            String answer =
                    CompletableFuture.supplyAsync(
                                    () -> console.readLine("%s Type yes to continue: ", warning))
                            .get();
            return answer != null && answer.strip().equalsIgnoreCase("yes");
        } catch (InterruptedException | ExecutionException noAnswer) {
            return false;
        } finally {
            ProgressTimer.answered();
        }
    }
}
